//! The runtime of asynchronous work.

use super::error::Error;
use super::process::survive_full_files;

/// Runs the work to its end on this thread.
pub fn block_on<T, E: From<Error>>(
    work: impl Future<Output = std::result::Result<T, E>>,
) -> std::result::Result<T, E> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|error| Error::failed("cannot start").local_cause(error.to_string()))?;
    let outcome = runtime.block_on(async {
        survive_full_files();
        work.await
    });
    // Do not wait for background tasks, because a pending DNS lookup would block the exit.
    runtime.shutdown_background();
    outcome
}
