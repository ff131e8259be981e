//! The end of a watch after a signal. A running command gets the same grace period as the command
//! of `lock`.

use std::pin::pin;
use std::thread;
use std::time::Duration;

use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::{Signal, Signals};
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::watch::ProxyHandling;
use etcdtool_client::{Error, Result};
use futures_util::StreamExt;
use tokio::sync::oneshot;
use tokio::time::{sleep, timeout};

use super::{OrderlyEnd, Watches};
use crate::commands::next_signal;

/// How long the watch may take to notice a signal, and again to save its cursor after its command
/// has ended.
const REACTION_TIME: Duration = Duration::from_secs(3);
/// Longer than the grace period of a command, together with the time for killing it.
const MAX_COMMAND_TIME: Duration = Duration::from_secs(15);

impl Watches<'_> {
    /// Runs until a watch or a command ends, or until the deadline. Handles signals only if there
    /// is a command to stop, a cursor to save or an output document to close.
    pub(in crate::commands::watch) async fn run(mut self) -> Result<Outcome> {
        self.watcher.follow_progress();
        self.watcher.expect_proxy(ProxyHandling::Warn);
        let needs_end = self.has_command() || self.is_tracked() || self.show.needs_end();
        let mut signals = if needs_end { Some(Signals::for_command()?) } else { None };
        let _watchdog = signals.is_some().then(|| self.start_watchdog());
        let ended = self.run_until_signal(&mut signals).await;
        self.stop_commands(Signal::Terminate).await;
        let saved = self.save();
        let outcome = ended?;
        if let Err(error) = saved
            && error.kind() != Kind::ClosedPipe
        {
            return Err(error);
        }
        self.end()?;
        outcome
    }

    /// Ends the process after a signal if the main thread is blocked in a write that nobody reads.
    /// The watchdog stops when the returned sender is dropped.
    pub(in crate::commands::watch) fn start_watchdog(&self) -> oneshot::Sender<()> {
        let (alive, stopped) = oneshot::channel::<()>();
        let stopper = self.stopper.clone();
        let watch = async move {
            let signal = Signals::for_command()?.next().await;
            sleep(REACTION_TIME).await;
            // Wait for a running command, which has a deadline of its own.
            let _ = timeout(MAX_COMMAND_TIME, stopper.closed()).await;
            sleep(REACTION_TIME).await;
            // The main thread is blocked, so it cannot return an exit code.
            std::process::exit(signal.exit_code().into())
        };
        let _ = thread::Builder::new().spawn(move || {
            block_on::<(), Error>(async {
                tokio::select! {
                    biased;
                    _ = stopped => Ok(()),
                    failed = watch => failed,
                }
            })
        });
        alive
    }

    /// Like [`Watches::run_to_end`], but also ends after a signal.
    async fn run_until_signal(&mut self, signals: &mut Option<Signals>) -> Result<OrderlyEnd> {
        let stopper = self.stopper.clone();
        let mut running = pin!(self.run_to_end());
        let signal = tokio::select! {
            biased;
            signal = next_signal(signals) => signal,
            ended = &mut running => return ended,
        };
        stopper.send_replace(Some(signal));
        // Keep the watch running while it has a command, because dropping a listing would kill that
        // command.
        if !stopper.is_closed() {
            tokio::select! {
                biased;
                _ = running => {}
                () = stopper.closed() => {}
            }
        }
        Ok(Ok(Outcome::exit_code(signal.exit_code())))
    }

    /// Stops the commands that are still running, with `signal` unless they have got one before.
    /// The cursors move only past the events whose command succeeds.
    pub(in crate::commands::watch) async fn stop_commands(&mut self, signal: Signal) {
        self.stopper.send_modify(|sent| *sent = sent.or(Some(signal)));
        while let Some(finished) = self.commands.next().await {
            // Ignore errors, because the watch already ends for another reason.
            let _ = finished.and_then(|finished| self.command_finished(finished));
        }
    }
}
