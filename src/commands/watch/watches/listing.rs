//! Lists keys as synthetic events, for `--initial` and `--resync`.

use std::ops::ControlFlow;

use etcdtool_client::base::Refusal;
use etcdtool_client::base::error::{Reason, Stage};
use etcdtool_client::base::process::{Signal, SpareSentinel};
use etcdtool_client::kv::Pair;
use etcdtool_client::watch::{WatchNumber, WatchRequest, WatchResponse};
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeyFilter;
use etcdtool_keys::watch::{Gap, Initial, Missing, Reported, Resync, Resynced, Tracker};
use jiff::Timestamp;
use tokio::sync::watch;

use super::{End, Watch, Watches};
use crate::commands::watch::burst::{Burst, Shown};
use crate::commands::watch::exec::{self, Delivery, FailedCommand};
use crate::commands::watch::output::WatchOutput;
use crate::output::Show;
use crate::settings::context::Context;

/// Why the keys of a watch have to be listed.
pub(super) enum Listing {
    Initial,
    Resync(Missing),
}

impl Watches<'_> {
    /// Reports all pending listings as one burst, and then lets their watches continue. The cursors
    /// move only after the command has succeeded.
    pub(super) async fn list_keys(&mut self) -> Result<Option<End>> {
        self.save()?;
        let (connector, retry_policy) = (self.cx.connector(), self.listing_policy());
        let delivery = self.delivery();
        let Some(first) = self.watches.first() else {
            return Ok(None);
        };
        let mut receiver = Receiver {
            cx: self.cx,
            watch: first,
            show: &mut self.show,
            filter: &self.filter,
            shows_times: self.shows_times,
            burst: self.burst.as_mut(),
            delivery,
            stopper: &self.stopper,
            sentinel: &self.sentinel,
            has_events: false,
        };

        let mut has_initial = false;
        let mut resynced = Vec::new();
        while let Some((number, listing)) = self.listings.pop_front() {
            let Some(Watch { request, .. }) = self.watches.get(number) else {
                continue;
            };
            let mut tracker = self.trackers.get_mut(number).filter(|it| it.resync);
            let missing = match listing {
                Listing::Resync(missing) => {
                    self.watcher.check_timeline(&request.range).await?;
                    missing
                }
                Listing::Initial => {
                    has_initial = true;
                    let initial = Initial { connector, retry_policy, request };
                    let report = async |response| receiver.report(response, None).await;
                    let reported = initial.run(tracker.as_deref_mut(), report).await?;
                    match (reported, &mut tracker) {
                        (Reported::All, _) => continue,
                        (Reported::Ended(failed), _) => return Ok(Some(End::Command(failed))),
                        (Reported::UpTo(_), None) => {
                            return Err(compacted(request.revision - 1, self.is_filtered));
                        }
                        (Reported::UpTo(last), Some(tracker)) => {
                            tracker.resync_initial_keys_after(last);
                            Missing { from: request.revision, oldest: 0 }
                        }
                    }
                }
            };
            let Some(tracker) = tracker else {
                continue;
            };
            if !first.command.is_empty() && !tracker.knows_keys() {
                check_unknown_deletions(tracker, missing, self.is_forced, self.cx)?;
            }
            let resync = Resync { connector, retry_policy, missing };
            let report = async |response, gap| receiver.report(response, gap).await;
            match resync.run(tracker, report).await? {
                ControlFlow::Break(failed) => return Ok(Some(End::Command(failed))),
                ControlFlow::Continue(listed) => resynced.push((number, listed)),
            }
        }

        if let Some(failed) = receiver.finish(has_initial).await? {
            return Ok(Some(End::Command(failed)));
        }
        self.resume(resynced)
    }

    fn resume(&mut self, resynced: Vec<(WatchNumber, Resynced)>) -> Result<Option<End>> {
        for (number, listed) in resynced {
            if let Some(tracker) = self.trackers.get_mut(number)
                && let Some(watch) = self.watches.get(number)
            {
                tracker.resume_after(listed);
                let revision = tracker.next_revision();
                self.watcher.expect_write(tracker.last_writes());
                self.watcher.add_again(number, WatchRequest { revision, ..watch.request.clone() });
            }
        }
        for tracker in &mut self.trackers {
            tracker.awaits_initial_keys = false;
        }
        self.save()?;
        // Show the other watches' messages, which may have been held back meanwhile.
        self.show_waiting(0)
    }
}

/// Refuses a resync that cannot report deletions to a command, which gets no gap record. Without a
/// cursor, no run could know them, so that is only a warning.
fn check_unknown_deletions(
    tracker: &Tracker,
    missing: Missing,
    is_forced: bool,
    cx: &Context,
) -> Result<()> {
    let danger = format!(
        "the command cannot get the deletions since revision {}, because the keys from before that gap are not known",
        missing.from
    );
    if !tracker.has_cursor() {
        cx.reporter().warn(&danger);
        return Ok(());
    }
    let remedy = "compare the data that the command keeps with the current keys, and keep --resync in every run, so that it saves the keys";
    Refusal::new(danger, remedy).unless_forced(is_forced, cx.reporter())
}

fn compacted(revision: i64, is_filtered: bool) -> Error {
    let cause = format!("revision {revision} was compacted before all of its keys were read");
    let hint = if is_filtered {
        "run the command again"
    } else {
        "use --resync to continue after a compaction"
    };
    Error::failed("the watch ended")
        .with_headline(format!("the watch ended, because revision {revision} has been compacted"))
        .with_reason(Reason::Compacted)
        .cause(Stage::ServerRefusal, None, cause)
        .hint(hint)
}

/// Prints synthetic events, and runs the command for them.
struct Receiver<'w, 'a> {
    cx: &'a Context,
    /// Any of the watches. Only `watch -i` has several commands, and it lists no keys.
    watch: &'w Watch,
    show: &'w mut Show<'a, WatchOutput>,
    filter: &'w KeyFilter,
    shows_times: bool,
    burst: Option<&'w mut Burst>,
    delivery: Delivery,
    stopper: &'w watch::Sender<Option<Signal>>,
    sentinel: &'w SpareSentinel,
    has_events: bool,
}

impl Receiver<'_, '_> {
    async fn report(
        &mut self,
        mut response: WatchResponse,
        gap: Option<Gap>,
    ) -> Result<Option<FailedCommand>> {
        exec::check_not_stopped(&self.stopper.subscribe())?;
        response.events.retain(|event| {
            event.kv.as_ref().is_none_or(|kv| self.filter.accepts(&Pair::from(kv)))
        });
        if response.events.is_empty() && gap.is_none() {
            return Ok(None);
        }

        let time = self.shows_times.then(Timestamp::now);
        let output = WatchOutput { response, synthetic: gap.is_none(), gap, time };
        if self.watch.prints_events {
            self.show.next(&output)?;
        } else if let Some(Gap { from_revision, to_revision, .. }) = gap {
            self.cx.reporter().warn(&format!(
                "the events in revisions {from_revision} to {to_revision} are missing, so the command gets the keys that have changed"
            ));
        }
        if gap.is_some() {
            return Ok(None);
        }

        self.has_events = true;
        let Some(burst) = &mut self.burst else {
            return self.run(&[&output]).await;
        };
        burst.add(Shown { watch: 0, output, next_revision: 0 });
        if burst.is_full() { self.end_burst().await } else { Ok(None) }
    }

    /// Runs a debounced command for the rest. After `--initial` it also runs without any key, so
    /// that it always sees the first state.
    async fn finish(&mut self, has_initial: bool) -> Result<Option<FailedCommand>> {
        if has_initial && !self.has_events && self.burst.is_some() {
            let (command, mut stop) = (&self.watch.command, self.stopper.subscribe());
            let input = Some(Vec::new());
            return exec::run_once(command, None, input, &mut stop, self.sentinel, self.cx).await;
        }
        self.end_burst().await
    }

    async fn end_burst(&mut self) -> Result<Option<FailedCommand>> {
        let messages = self.burst.as_mut().map(|burst| burst.take()).unwrap_or_default();
        let outputs: Vec<_> = messages.iter().map(|shown| &shown.output).collect();
        self.run(&outputs).await
    }

    async fn run(&self, outputs: &[&WatchOutput]) -> Result<Option<FailedCommand>> {
        let stop = self.stopper.subscribe();
        exec::run(&self.watch.command, outputs, self.delivery, stop, self.sentinel, self.cx).await
    }
}
