//! Counts writes with a watch of all keys.
//!
//! A watch cannot leave out values, so the member sends everything that is written.

use std::time::Duration;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{Event, Message, RetryPolicy, WatchRequest, Watcher};
use etcdtool_client::{Deadline, Endpoint, denied_keys, identify, refusal};
use etcdtool_cluster::Survey;
use tokio::time::Instant;

use super::output::Writes;
use super::prefixes::PrefixCounts;
use crate::settings::context::Context;

/// After this many bytes in one interval, the watch stops until the next interval, to limit the
/// load on the cluster.
const MAX_BYTES: u64 = 16 << 20;
/// Number of prefixes in the output.
const MAX_LISTED: usize = 20;

pub(super) struct WriteCounter<'c> {
    cx: &'c Context,
    watcher: Option<Watcher>,
    /// Why there is no watch. The watch starts again in the next interval, unless it was refused.
    problem: Option<String>,
    is_refused: bool,
    since: Instant,
    /// When the watch ended because of [`MAX_BYTES`].
    until: Option<Instant>,
    writes: u64,
    bytes: u64,
    levels: usize,
    prefixes: PrefixCounts,
}

impl<'c> WriteCounter<'c> {
    pub(super) fn new(cx: &'c Context) -> Self {
        Self {
            cx,
            watcher: None,
            problem: None,
            is_refused: false,
            since: Instant::now(),
            until: None,
            writes: 0,
            bytes: 0,
            levels: 0,
            prefixes: PrefixCounts::default(),
        }
    }

    /// Starts the watch, unless it is already running on a healthy member.
    pub(super) fn start(&mut self, survey: &Survey) {
        self.start_at(healthy(survey));
    }

    fn start_at(&mut self, endpoints: Vec<Endpoint>) {
        let is_healthy = |at: String| endpoints.iter().any(|endpoint| endpoint.as_str() == at);
        let watcher = self.watcher.as_ref();
        // A watcher without an endpoint is still connecting, so leave it alone.
        if watcher.is_some_and(|it| it.endpoint().is_none_or(is_healthy)) || self.is_refused {
            return;
        }
        if endpoints.is_empty() {
            self.fail("no voter is healthy".to_owned());
            return;
        }
        // Users for monitoring often may not read all keys, and each interval would look up their
        // roles again.
        let connection = self.cx.connector().connection_to(endpoints, Deadline::never());
        let connection = connection.expecting_denials();
        let reporter = self.cx.reporter().clone();
        let mut watcher = Watcher::new(connection, reporter, RetryPolicy::BRIEFLY);
        watcher.add(WatchRequest {
            range: KeyRange::prefix(""),
            revision: 0,
            prev_kv: false,
            progress_notify: false,
            only: None,
        });
        self.watcher = Some(watcher);
        self.problem = None;
        self.since = Instant::now();
    }

    pub(super) fn stop(&mut self) {
        *self = Self::new(self.cx);
    }

    /// Counts writes until the future is dropped. Cancel-safe: no write is lost.
    pub(super) async fn count(&mut self, levels: usize) -> ! {
        if std::mem::replace(&mut self.levels, levels) != levels {
            self.prefixes = PrefixCounts::default();
        }
        while let Some(watcher) = &mut self.watcher {
            match watcher.next().await {
                Ok(message) if message.response.canceled => self.refused(&message),
                Ok(message) => self.add(&message.response.events),
                Err(error) => self.fail(error.reason()),
            }
        }
        std::future::pending().await
    }

    fn add(&mut self, events: &[Event]) {
        for kv in events.iter().filter_map(|event| event.kv.as_ref()) {
            let bytes = (kv.key.len() + kv.value.len()) as u64;
            self.writes += 1;
            self.bytes += bytes;
            self.prefixes.add(&kv.key, self.levels, bytes);
        }
        if self.bytes > MAX_BYTES {
            self.watcher = None;
            self.until = Some(Instant::now());
        }
    }

    fn refused(&mut self, message: &Message) {
        let reason = message.failure.as_ref().unwrap_or(&message.response.cancel_reason);
        let failed = "the watch on all keys ended";
        self.is_refused = identify(reason) == Some(ServerError::PermissionDenied);
        let error = if self.is_refused {
            let settings = &self.cx.settings().connection;
            denied_keys(failed, None, settings, &KeyRange::prefix(""))
        } else {
            refusal(failed, None, reason)
        };
        self.fail(error.reason());
    }

    fn fail(&mut self, reason: String) {
        self.watcher = None;
        self.problem = Some(reason);
    }

    /// The writes since the last call.
    pub(super) fn take(&mut self) -> Writes {
        let now = Instant::now();
        let time = self.until.take().unwrap_or(now).duration_since(self.since);
        // Prevents a division by zero.
        let seconds = time.as_secs_f64().max(0.001);
        let writes = Writes {
            error: self.problem.clone(),
            writes_per_second: self.writes as f64 / seconds,
            bytes_per_second: self.bytes as f64 / seconds,
            prefixes: self.prefixes.most(MAX_LISTED, seconds),
        };
        (self.since, self.writes, self.bytes) = (now, 0, 0);
        self.prefixes = PrefixCounts::default();
        writes
    }
}

/// Counts the writes for this time, at any of the given endpoints.
pub(in crate::commands::maintenance) async fn sample(
    cx: &Context,
    time: Duration,
    levels: usize,
) -> Writes {
    let mut counter = WriteCounter::new(cx);
    counter.start_at(cx.connector().settings().endpoints.clone());
    Deadline::after(time).limit(counter.count(levels)).await;
    counter.take()
}

/// The endpoints of the healthy voters. The leader comes last, because it is the busiest.
fn healthy(survey: &Survey) -> Vec<Endpoint> {
    let leader = survey.leader();
    let mut endpoints = survey.others(leader.map_or(0, |it| it.member.id));
    endpoints.extend(leader.and_then(|it| Some(it.answer.as_ref().ok()?.0.clone())));
    endpoints
}
