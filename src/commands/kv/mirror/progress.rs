//! Shows the progress of a mirror until it ends.

use std::time::Duration;

use etcdtool_client::Result;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_keys::mirror::{Phase, SharedStats};
use tokio::time::{Instant, MissedTickBehavior, interval_at};

use super::output::{MirrorOutput, Mirroring};
use crate::output::Show;
use crate::settings::context::Context;

/// The interval between two updates of the line on a terminal.
const TICK: Duration = Duration::from_secs(1);
/// The number of ticks between two outputs.
const TICKS_PER_OUTPUT: u64 = 30;

/// Shows the progress until the work ends or a signal arrives.
pub(crate) async fn show_until_end<T>(
    work: impl Future<Output = Result<T>>,
    stats: &SharedStats,
    mut show: Show<'_, MirrorOutput>,
    mirroring: Mirroring,
    cx: &Context,
) -> Result<Outcome> {
    let mut work = std::pin::pin!(work);
    let mut signals = Signals::for_command()?;
    let mut ticks = interval_at(Instant::now() + TICK, TICK);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let reporter = cx.reporter();
    let mut rate = Rate::new();
    let mut count = 0;
    let mut live = None;
    let mirrored = || MirrorOutput::written(stats, mirroring);

    let ended = loop {
        tokio::select! {
            ended = &mut work => break ended.map(|_| Outcome::DONE),
            signal = signals.next() => break Ok(Outcome::exit_code(signal.exit_code())),
            _ = ticks.tick() => {}
        }

        count += 1;
        let is_due = count % TICKS_PER_OUTPUT == 0;
        if is_due {
            show.next(&mirrored())?;
        }
        if stats.get().phase != Phase::Following {
            // Remove the live line, because the comparison shows its own progress.
            live = None;
        } else if reporter.is_terminal() {
            live.get_or_insert_with(|| reporter.live()).say(rate.line(stats));
        } else if is_due {
            reporter.detail(&rate.line(stats));
        }
    };
    drop(live);

    if ended.is_ok() {
        show.add(&mirrored())?;
    }
    show.end()?;

    if ended.as_ref().is_ok_and(|outcome| *outcome != Outcome::DONE) {
        let next = match (mirroring, stats.get().revision) {
            (Mirroring::Simple, revision @ 1..) => {
                format!("use --rev {} to continue", revision + 1)
            }
            _ => "run the same command again to continue".to_owned(),
        };
        reporter.status(&format!("interrupted; {next}"));
    }
    if stats.get().has_unfenced_write {
        reporter.warn_always(
            "the last write got no response: it may still arrive at the destination and undo newer changes there. Before other clients write to the destination, run the mirror again, or wait until all of its members and tunnels have been working for a minute",
        );
    }
    if stats.get().is_lower_bound {
        let keys = counted(stats.get().puts + stats.get().deletes, "key", "keys");
        reporter.warn(&format!(
            "at least {keys}: more may have been written by a request that failed or got no response"
        ));
    }
    ended
}

/// Keys per second since the last line.
struct Rate {
    keys: u64,
    at: Instant,
}

impl Rate {
    fn new() -> Self {
        Self { keys: 0, at: Instant::now() }
    }

    fn line(&mut self, stats: &SharedStats) -> String {
        let keys = stats.get().puts + stats.get().deletes;
        let time = self.at.elapsed().max(Duration::from_millis(1));
        let rate = keys.saturating_sub(self.keys) as f64 / time.as_secs_f64();
        self.keys = keys;
        self.at = Instant::now();
        let revision = stats.get().revision;
        let (revisions, lag) = stats.get().lag();
        format!(
            "following: {}, {rate:.0}/s, at revision {revision}, {} and {:.1} s behind",
            counted(keys, "key", "keys"),
            counted(revisions, "revision", "revisions"),
            lag.as_secs_f64()
        )
    }
}
