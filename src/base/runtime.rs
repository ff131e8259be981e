//! The runtime of asynchronous work.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::Poll;

use futures_util::future::maybe_done;

use super::error::{Error, Stage};
use super::process::survive_full_files;

/// Runs the work to its end on this thread.
pub fn block_on<T, E: From<Error>>(
    work: impl Future<Output = std::result::Result<T, E>>,
) -> std::result::Result<T, E> {
    let mut work = pin!(maybe_done(work));
    run(work.as_mut())?;
    let outcome = work.take_output();
    outcome.unwrap_or_else(|| Err(Error::failed("the work has no result").into()))
}

/// Not generic, so that the program has this code only once.
fn run(work: Pin<&mut (dyn Future<Output = ()> + '_)>) -> Result<(), Error> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|error| {
            Error::failed("cannot start").cause(Stage::Local, None, error.to_string())
        })?;
    runtime.block_on(async {
        survive_full_files();
        work.await;
    });
    // A name look-up may still be running, and would block the end.
    runtime.shutdown_background();
    Ok(())
}

/// Runs a few futures at the same time, such as one for each member, and returns their results in order.
///
/// Each event polls all of them. `futures_util` avoids that for long lists, with much more code for each use.
pub fn join_all<I: IntoIterator<Item = F>, F: Future>(
    futures: I,
) -> impl Future<Output = Vec<F::Output>> {
    let mut running = Vec::new();
    for future in futures {
        running.push(Box::pin(maybe_done(future)));
    }
    poll_fn(move |cx| {
        let mut is_done = true;
        for future in &mut running {
            is_done &= future.as_mut().poll(cx).is_ready();
        }
        if !is_done {
            return Poll::Pending;
        }
        let results = running
            .iter_mut()
            .filter_map(|it| it.as_mut().take_output());
        Poll::Ready(results.collect())
    })
}
