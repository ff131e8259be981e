//! The runtime of asynchronous work.

use std::future::poll_fn;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker};

use futures_util::future::join;
use tokio::runtime::Runtime;
use tokio::sync::Notify;
use tokio::task::yield_now;

use super::error::Error;
use super::output::Standby;
use super::process::survive_full_files;

/// Runs the work to its end on this thread. The tasks that it spawns run here too, except while the
/// output is stalled.
pub fn block_on<T, E: From<Error>>(
    work: impl Future<Output = std::result::Result<T, E>>,
) -> std::result::Result<T, E> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|error| Error::failed("cannot start").local_cause(error.to_string()))?;
    let runtime = Arc::new(runtime);

    let standby = Standby::for_runtime(Arc::clone(&runtime));
    let outcome = run_in_turns(&runtime, async {
        survive_full_files();
        work.await
    });
    drop(standby);

    if let Some(runtime) = Arc::into_inner(runtime) {
        // Do not wait for background tasks, because a pending DNS lookup would block the exit.
        runtime.shutdown_background();
    }
    outcome
}

/// Polls the work and runs the spawned tasks in turns. `Runtime::block_on` does the same, but holds
/// the scheduler all the time, so the standby thread could not use it while the work is blocked.
fn run_in_turns<F: Future>(runtime: &Runtime, work: F) -> F::Output {
    let mut work = Box::pin(work);
    let wakeup = Arc::new(Wakeup(Notify::new()));
    let waker = Waker::from(Arc::clone(&wakeup));
    let mut context = Context::from_waker(&waker);

    loop {
        let poll_once = poll_fn(|_| Poll::Ready(work.as_mut().poll(&mut context)));
        if let Poll::Ready(outcome) = runtime.handle().block_on(poll_once) {
            return outcome;
        }
        // Yield even if the work can go on at once, because busy work would otherwise starve the
        // tasks, timers and signals.
        runtime.block_on(join(yield_now(), wakeup.0.notified()));
    }
}

struct Wakeup(Notify);

impl Wake for Wakeup {
    fn wake(self: Arc<Self>) {
        self.0.notify_one();
    }
}
