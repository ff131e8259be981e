//! The thread for requests to object stores. Code that reads files synchronously can wait for it,
//! and an upload hashes and encrypts there while the next bytes arrive.

use std::sync::{OnceLock, mpsc};
use std::thread;

use etcdtool_client::{Error, Result};
use tokio::runtime::{Builder, Handle};
use tokio::task::JoinHandle;

static RUNTIME: OnceLock<Result<Handle>> = OnceLock::new();

fn start() -> anyhow::Result<Handle> {
    let runtime = Builder::new_current_thread().enable_all().build()?;
    let handle = runtime.handle().clone();
    thread::Builder::new().spawn(move || runtime.block_on(std::future::pending::<()>()))?;
    Ok(handle)
}

pub(super) fn spawn<T: Send + 'static>(
    work: impl Future<Output = T> + Send + 'static,
) -> Result<JoinHandle<T>> {
    let runtime = RUNTIME.get_or_init(|| Ok(start()?)).clone()?;
    Ok(runtime.spawn(work))
}

/// Blocks this thread until the work is done.
pub(super) fn wait<T: Send + 'static>(work: impl Future<Output = T> + Send + 'static) -> Result<T> {
    let (sender, result) = mpsc::channel();
    spawn(async move { drop(sender.send(work.await)) })?;
    let lost = |_| Error::failed("a request to the object store ended without a result");
    result.recv().map_err(lost)
}
