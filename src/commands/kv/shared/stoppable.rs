//! Long writes that a signal stops.

use etcdtool_client::Result;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, grouped};
use tokio_util::sync::CancellationToken;

use crate::settings::context::Context;

/// Waits for the writes to finish. The first signal cancels `stop`, so that only the writes in
/// flight complete; a second one exits at once. Show any prompt before calling this, because a
/// prompt would delay the signals.
pub(crate) async fn run_until_signal(
    writes: impl Future<Output = Result<()>>,
    stop: &CancellationToken,
    cx: &Context,
) -> Result<Outcome> {
    let mut signals = Signals::for_command()?;
    let mut writes = std::pin::pin!(writes);
    let mut first = None;
    loop {
        tokio::select! {
            done = &mut writes => return match first {
                Some(code) if done.is_ok() => Ok(Outcome::exit_code(code)),
                _ => done.map(|()| Outcome::DONE),
            },
            signal = signals.next() => {
                if first.replace(signal.exit_code()).is_some() {
                    return Ok(Outcome::exit_code(signal.exit_code()));
                }
                cx.reporter().status("waiting for the writes in progress to finish");
                stop.cancel();
            }
        }
    }
}

/// Reports how far the writes got, even with `--quiet`. `done` is the verb for the message, such as
/// "copied".
pub(crate) fn report_interruption(keys: u64, total: Option<u64>, done: &str, cx: &Context) {
    let keys = grouped(keys);
    let total = total.map(|total| format!(" of {}", grouped(total))).unwrap_or_default();
    cx.reporter().problem(&format!(
        "interrupted: {keys}{total} keys {done}; run the same command again to finish"
    ));
}
