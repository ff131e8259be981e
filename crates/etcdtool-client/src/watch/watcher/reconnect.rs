//! Notices a failed stream or a silent member, and reconnects.

use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::{Instant, sleep, sleep_until};
use tonic::Status;

use super::message::Fragments;
use super::progress::Polling;
use super::{Message, Watch, Watcher};
use crate::base::error::Stage;
use crate::watch::WatchResponse;
use crate::{CallError, Connection, Deadline, Error, Failure, Result, rpc};

const PAUSE: Duration = Duration::from_millis(100);
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

/// While a watch is quiet, the member's status is probed at intervals. The interval is the retry
/// time limit divided by this number, clamped to the two bounds below.
const STATUS_REQUESTS: u32 = 4;
const SHORTEST_INTERVAL: Duration = Duration::from_millis(250);
const LONGEST_INTERVAL: Duration = Duration::from_secs(5);

/// A lost stream that has not been replaced yet.
#[derive(Debug)]
pub(super) struct Loss {
    since: Instant,
    attempts: u32,
    error: CallError,
}

impl Loss {
    fn new(since: Instant, error: &CallError) -> Self {
        Self { since, attempts: 0, error: error.clone() }
    }
}

impl Watcher {
    /// The next response. With a time limit, the member is asked for its status while the watch is
    /// quiet, which detects a silent member earlier than the pings of the connection.
    pub(super) async fn next_response(
        &mut self,
    ) -> std::result::Result<Option<WatchResponse>, CallError> {
        let Some(limit) = self.policy.limit(self.was_connected) else {
            return self.receive().await;
        };

        let end = |loss: &Loss| Some((loss.since.checked_add(limit)?, loss.error.clone()));
        let lost = self.loss.as_ref().and_then(end);
        let time_up = async {
            match lost {
                Some((end, error)) => {
                    sleep_until(end).await;
                    error
                }
                None => std::future::pending().await,
            }
        };

        let connection = self.connection.clone();
        let interval = (limit / STATUS_REQUESTS).clamp(SHORTEST_INTERVAL, LONGEST_INTERVAL);
        // Responses are read only here, so do not count the time before this call as silence.
        let earliest = Instant::now().checked_sub(interval);
        let mut last = earliest.map_or(self.last_response, |time| self.last_response.max(time));

        let response = tokio::select! {
            biased;
            response = self.receive() => response,
            error = time_up => Err(error),
            () = silence(&connection, &mut last, interval) => {
                let silence = last.elapsed().as_secs_f64();
                let error = CallError {
                    endpoint: connection.endpoint(),
                    ..lost_stream(format!("no response for {silence:.1} s"))
                };
                self.loss.get_or_insert_with(|| Loss::new(last, &error));
                return Err(error);
            }
        };
        self.last_response = Instant::now();
        response
    }

    /// Whether a member has confirmed all watches, and none has ended.
    pub fn is_confirmed(&self) -> bool {
        let is_confirmed = |watch: &Option<Watch>| watch.as_ref().is_some_and(|it| it.id.is_some());
        self.watches.iter().all(is_confirmed)
    }

    /// The cluster's revision, if one member serves all watches and applies that revision before
    /// `within` has passed. The error is the failure of the read, or the member's lack of a leader.
    pub async fn current_revision(&self, within: Duration) -> Option<Result<i64>> {
        let watch = self.watches.iter().flatten().next()?;
        let check = async {
            // Check this member first, because the read could fail over to another one.
            if !self.is_confirmed() || !self.connection.has_leader(within).await {
                return self.connection.missing_leader(within).await.map(Err);
            }
            let header = super::now(&self.connection, &watch.request.range).await;
            Some(header.map(|header| header.revision))
        };
        Deadline::after(within).limit(check).await?
    }

    /// The last failure, if a stream was lost and has not been replaced yet.
    pub fn last_failure(&self) -> Option<Error> {
        self.loss.as_ref().map(|loss| loss.error.clone().into())
    }

    pub(super) async fn reconnect(&mut self, error: CallError) -> Result<()> {
        self.leave_stream();
        self.is_proxy = None;
        self.proxy_check = None;
        if self.policy.ends_watches(&error) {
            self.end_all(&error);
            return Ok(());
        }

        let loss = self.loss.get_or_insert_with(|| Loss::new(Instant::now(), &error));
        loss.error = error.clone();
        let failing_for = loss.since.elapsed();
        let attempts = loss.attempts;
        loss.attempts += 1;
        // A new watch gives up at once if no member is reachable, so a second attempt implies that
        // a member was reached.
        let was_reached = self.was_connected || attempts > 0;
        if !self.policy.should_retry(&error, failing_for, self.was_connected, was_reached) {
            return Err(self.give_up(error));
        }

        let endpoint = error.endpoint.as_deref();
        if attempts == 0 {
            let at = endpoint.map(|endpoint| format!(" at {endpoint}")).unwrap_or_default();
            self.log(&format!("{error}{at}: reconnecting to any available member"));
        } else {
            self.all.report_wait_to(&self.reporter, &error.clone().into());
        }

        // Avoid a member that returned an error, because one that is cut off from the others still
        // accepts connections.
        self.connection = match &error.failure {
            Failure::Status(_) => self.all.elsewhere(endpoint),
            _ => self.all.clone(),
        };
        self.connection.leave_endpoint();

        let limit = self.policy.limit(self.was_connected);
        let left = limit.map_or(Duration::MAX, |limit| limit.saturating_sub(failing_for));
        sleep((PAUSE * attempts).min(LONGEST_PAUSE).min(left)).await;
        Ok(())
    }

    pub(super) fn leave_stream(&mut self) {
        self.stream = None;
        self.requested = None;
        self.confirmed_before = 0;
        self.at_compaction = None;
        if let Some(polling) = &mut self.polling {
            *polling = Polling::new();
        }
        for watch in self.watches.iter_mut().flatten() {
            watch.id = None;
            watch.is_exact = false;
            if watch.was_confirmed {
                watch.next_revision = watch.resume_revision();
            }
            watch.fragments = Fragments::default();
            watch.repeated = watch.returned;
        }
    }

    pub(super) fn connected(&mut self) {
        if self.loss.take().is_some() && self.was_connected {
            self.reconnects.fetch_add(1, Ordering::Relaxed);
            if self.policy.is_native() {
                self.all.report_recovery(&self.reporter, "watching again");
            } else {
                self.log("watching again");
            }
        }
        self.was_connected = true;
    }

    /// Prints a status line; in drop-in mode only with `--debug`.
    fn log(&self, message: &str) {
        if self.policy.is_native() {
            self.reporter.status(message)
        } else {
            self.reporter.detail(message)
        }
    }

    fn end_all(&mut self, error: &CallError) {
        for (number, slot) in self.watches.iter_mut().enumerate() {
            if let Some(watch) = slot.take() {
                let message = Message::failed(number, watch.resume_revision(), error);
                self.ready.push_back(message);
            }
        }
    }

    /// The revision at which a new watch can continue, if the watcher has given up on its only
    /// watch. The watcher has returned all events before that revision.
    pub fn resumable_at(&self) -> Option<i64> {
        self.resumable_at
    }

    /// Whether the watcher has failed because the cluster was restored or recreated. The revisions
    /// that it has returned mean nothing there.
    pub fn has_lost_timeline(&self) -> bool {
        self.is_rolled_back || self.is_other_cluster
    }

    fn give_up(&mut self, error: CallError) -> Error {
        if error.wrong_cluster().is_some() {
            self.is_other_cluster = true;
            return Error::from(error).hint(
                "was the cluster restored or recreated? If so, read the keys again: its revisions do not match the ones already seen",
            );
        }
        // Do not suggest resuming in a restored cluster, because the old revisions mean nothing
        // there.
        let is_impossible = matches!(error.failure, Failure::Local(_));
        let mut revisions = self.watches.iter().flatten().map(Watch::resume_revision);
        if self.was_connected
            && !is_impossible
            && let Some(revision @ 1..) = revisions.next()
            && revisions.next().is_none()
        {
            self.resumable_at = Some(revision);
        }
        error.into()
    }
}

/// Waits until the member leaves a status request unanswered. `last` is the time of its last
/// response.
async fn silence(connection: &Connection, last: &mut Instant, interval: Duration) {
    loop {
        sleep_until(*last + interval).await;
        // Boxed to keep the future of every watch small.
        match Box::pin(connection.is_answering(interval)).await {
            Some(true) => *last = Instant::now(),
            Some(false) => return,
            // There is no connection yet. Keep waiting, because dialling has its own timeout.
            None => sleep(interval).await,
        }
    }
}

fn lost_stream(message: String) -> CallError {
    CallError::local(rpc::WATCH, Failure::Lost { sent: true, message })
}

pub(super) fn ended() -> CallError {
    lost_stream("the server closed the stream".to_owned())
}

/// Turns a rejected token into `Unavailable`, so that the watcher reconnects and logs in again.
pub(super) fn token_refused(reason: &str) -> CallError {
    CallError::local(rpc::WATCH, Failure::Status(Status::unavailable(reason)))
}

pub(super) fn other_cluster(known: u64, other: u64) -> CallError {
    let reason = format!(
        "a member of cluster {other:x} responded, but the watch started on cluster {known:x}"
    );
    impossible(
        Error::failed("the watch cannot continue")
            .cause(Stage::ServerRefusal, None, reason)
            .hint("does an endpoint belong to another cluster, or was the cluster recreated?"),
    )
}

pub(super) fn rolled_back(seen: i64, now: i64) -> CallError {
    other_timeline(if now < seen {
        format!("the cluster is at revision {now}, but was at {seen} before")
    } else {
        format!("the cluster's raft log has started over since revision {seen}")
    })
}

pub(super) fn other_timeline(reason: String) -> CallError {
    impossible(
        Error::failed("the watch cannot continue").cause(Stage::ServerRefusal, None, reason).hint(
            "was it restored from a snapshot? Its revisions do not match the ones already seen",
        ),
    )
}

pub(super) fn impossible(error: Error) -> CallError {
    CallError::local(rpc::WATCH, Failure::Local(error))
}
