//! Runs the watches until `--timeout` expires, and then takes their last events.

use std::ops::ControlFlow;
use std::time::Duration;

use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::Pair;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Deadline, Error, Result};
use futures_util::StreamExt;

use super::{End, OrderlyEnd, Watches};
use crate::output::go_duration;

/// The minimum time that `--timeout` leaves after a listing, so that the watch restarts and the
/// next prefix gets its turn.
const AFTER_LISTING: Duration = Duration::from_secs(1);
/// The minimum timeout for the final check of the member, even if `--timeout` is shorter.
const MIN_CHECK: Duration = Duration::from_secs(1);
/// How long each round waits for more events after the final check. etcd sends past events every
/// 100 ms.
const ROUND: Duration = Duration::from_millis(250);
const WITHOUT_CURSOR: &str = "use a longer --timeout, or --cursor to continue in the next run";

impl Watches<'_> {
    /// Runs the watches until they end or time out.
    pub(super) async fn run_to_end(&mut self) -> Result<OrderlyEnd> {
        match self.run_until(self.deadline).await? {
            Some(end) => Ok(self.outcome(end)),
            None => Box::pin(self.end_at_timeout()).await,
        }
    }

    /// Handles messages until a watch or a command ends. Returns none if the deadline comes first.
    async fn run_until(&mut self, mut deadline: Deadline) -> Result<Option<End>> {
        let mut extensions_left = self.watches.len();
        loop {
            // Ignore the deadline during a listing, because an interruption would kill its command
            // and the next run would repeat the listing.
            let is_listing = self.commands.is_empty() && !self.listings.is_empty();
            let step = tokio::select! {
                // Check the deadline first, because during a flood of events the next step is
                // always ready.
                biased;
                () = deadline.over(), if !is_listing => return Ok(None),
                step = self.step() => step?,
            };
            if step.is_some() {
                return Ok(step);
            }
            let is_late = || deadline.left().is_some_and(|left| left < AFTER_LISTING);
            if is_listing && is_late() && extensions_left > 0 {
                extensions_left -= 1;
                deadline = Deadline::in_real_time(AFTER_LISTING);
            }
        }
    }

    fn outcome(&self, end: End) -> OrderlyEnd {
        match end {
            End::Command(failed) => Ok(failed.outcome(self.cx)),
            End::Watch(canceled) => Err(canceled.error),
        }
    }

    /// Takes the last events, and runs the command for all events that were shown.
    async fn end_at_timeout(&mut self) -> Result<OrderlyEnd> {
        self.flush()?;
        // Without this check, the silence of a dead or lagging member would look like a time
        // without changes.
        let shortest = self.cx.connector().side_timeout(MIN_CHECK);
        let limit = self.deadline.allowed().max(shortest).min(self.cx.command_timeout());
        let current = self.watcher.current_revision(limit).await;
        let is_behind = match current {
            Some(Ok(current)) => match self.catch_up(current).await? {
                ControlFlow::Break(end) => return Ok(self.outcome(end)),
                ControlFlow::Continue(is_behind) => is_behind,
            },
            Some(Err(_)) | None => false,
        };
        let is_established = matches!(current, Some(Ok(_))) && self.watcher.is_confirmed();

        let start = self.watcher.start_revision();
        let mut lacks_history = is_behind && self.is_behind(start);
        let mut has_backlog = false;
        for watch in &mut self.watches {
            for message in watch.waiting.drain() {
                has_backlog |= !message.response.events.is_empty();
                for kv in message.response.events.iter().filter_map(|event| event.kv.as_ref()) {
                    lacks_history |=
                        kv.mod_revision <= start && self.filter.accepts(&Pair::from(kv));
                }
            }
        }

        if self.has_burst() {
            self.end_burst()?;
        }
        if !self.commands.is_empty() {
            let message = "timeout reached: waiting for the command to finish";
            self.cx.reporter().status(message);
        }
        while let Some(finished) = self.commands.next().await {
            if let Some(end) = self.command_finished(finished?)? {
                return Ok(self.outcome(end));
            }
        }

        if !is_established {
            let failure = current.and_then(Result::err).or(self.watcher.last_failure());
            return Ok(Err(not_established(&self.deadline, failure)));
        }
        if !has_backlog && self.listings.is_empty() {
            self.advance_cursors();
        }

        // Newer events only cause a warning, because some are always waiting beside a busy writer.
        if lacks_history && self.reads_history && !self.has_cursor() {
            let message = "the timeout expired while events from before the start of the watch were still waiting";
            return Ok(Err(Error::timed_out(message).hint(WITHOUT_CURSOR)));
        }
        if has_backlog || is_behind {
            let advice = if self.has_cursor() {
                "the next run continues with them, unless they are compacted first"
            } else {
                WITHOUT_CURSOR
            };
            let warning =
                format!("the timeout expired while earlier events were still waiting: {advice}");
            self.cx.reporter().warn(&warning);
        }
        Ok(Ok(Outcome::DONE))
    }

    /// Keeps watching briefly, so that the events up to the revision `current` can arrive. Returns
    /// `Break` if the watch has ended meanwhile, and otherwise whether some of those events are
    /// still missing.
    async fn catch_up(&mut self, current: i64) -> Result<ControlFlow<End, bool>> {
        let limit = Deadline::in_real_time(self.cx.command_timeout());
        let mut is_first = true;
        loop {
            self.oldest_received = None;
            self.watcher.poll_progress_now();
            if let Some(end) = self.run_until(Deadline::in_real_time(ROUND)).await? {
                return Ok(ControlFlow::Break(end));
            }
            let has_received = self.oldest_received.is_some_and(|it| it <= current);
            let is_behind = self.is_behind(current);
            // A member can need seconds for its first events. Wait for them, or repeated short runs
            // would never get any.
            let is_stalled = !has_received && self.commands.is_empty() && !self.has_burst();
            let goes_on = is_first || is_stalled;
            if !is_behind || !goes_on || limit.left() == Some(Duration::ZERO) {
                return Ok(ControlFlow::Continue(is_behind));
            }
            is_first = false;
        }
    }

    /// Whether events up to `revision` have not arrived yet. Without a progress notification, this
    /// is assumed if the last round has received such events.
    fn is_behind(&self, revision: i64) -> bool {
        let has_received = self.oldest_received.is_some_and(|oldest| oldest <= revision);
        self.watcher.has_pending_events(revision).unwrap_or(has_received)
    }

    /// How long a resync waits for a member. It is not interrupted, so with `--timeout` it must
    /// give up by itself.
    pub(super) fn listing_policy(&self) -> RetryPolicy {
        match (self.retry_policy, self.deadline.left()) {
            (RetryPolicy::Native { give_up_after }, Some(left)) => {
                let limit = left.max(self.cx.command_timeout());
                let give_up_after = Some(give_up_after.map_or(limit, |own| own.min(limit)));
                RetryPolicy::Native { give_up_after }
            }
            (policy, _) => policy,
        }
    }
}

/// The error if the time is up before the watch could read where to start.
pub(in crate::commands::watch) async fn not_started(
    deadline: &Deadline,
    connection: &Connection,
) -> Error {
    let failure = Box::pin(connection.missing_leader(connection.side_timeout(ROUND))).await;
    not_established(deadline, failure)
}

/// The error if no member serves the watch when the time is up, with the last failure if there was
/// one.
fn not_established(deadline: &Deadline, failure: Option<Error>) -> Error {
    let after = go_duration(deadline.allowed());
    let message =
        format!("timed out after {after} without a working watch: changes may have been missed");
    let error = Error::new(Kind::Unreachable, message);

    let Some(failure) = failure else {
        return error
            .hint("the member is down or lagging behind, or the timeout is too short to connect");
    };
    let error = error.because(&failure);
    match failure.hint_message() {
        Some(hint) => error.hint(hint.clone()),
        None => error,
    }
}
