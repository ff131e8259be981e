//! Runs watches on one stream. If the member fails, they resume at another one without losing or
//! repeating events.

mod kine;
mod message;
mod missed_changes;
mod policy;
mod progress;
mod proxy;
mod reconnect;
mod response;

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use etcd_client::GetOptions;
use etcd_client::proto::PbResponseHeader;
use tokio::task::JoinHandle;
use tokio::time::{Instant, timeout_at};

use self::message::Fragments;
pub use self::message::Message;
use self::missed_changes::AtCompaction;
pub use self::policy::RetryPolicy;
use self::progress::Polling;
pub use self::proxy::ProxyHandling;
use self::reconnect::Loss;
use crate::auth::permission;
use crate::base::Reporter;
use crate::cluster::{Position, Witness};
use crate::kv::KeyRange;
use crate::watch::{MAX_FRAGMENT, WatchRequest, WatchResponse, WatchStream};
use crate::{CallError, Connection, Cuts, Failure, Result, rpc};

/// The number of a watch in its [`Watcher`], from 0.
pub type WatchNumber = usize;

/// The server's ID for a refused watch, and for progress notifications to all watches.
const NO_ID: i64 = -1;

/// Larger messages are split at revision boundaries.
const MAX_MESSAGE: usize = 32 << 20;

pub struct Watcher {
    /// A connection to all endpoints, from which `connection` is renewed.
    all: Connection,
    connection: Connection,
    cluster: Option<u64>,
    /// The cluster's revision in the first response that had one; 0 until then.
    start_revision: i64,
    /// The furthest cluster position seen so far.
    furthest: Position,
    /// Set if the member may be behind `furthest`: it lags, or the cluster was restored from a
    /// snapshot.
    needs_rollback_check: bool,
    is_rolled_back: bool,
    is_other_cluster: bool,
    witness: Option<Witness>,
    /// Behind a proxy, the oldest witness that has been replaced without being checked.
    unchecked: Option<Witness>,
    /// When the cluster was last compared with `furthest`.
    checked: Instant,
    is_kine: bool,
    /// What to do behind etcd's gRPC proxy (`proxy.rs`).
    proxy_care: ProxyHandling,
    /// Whether the server is etcd's gRPC proxy; `None` until checked.
    is_proxy: Option<bool>,
    /// The running check for the proxy. It is a task, so that it continues if [`Watcher::next`] is
    /// cancelled.
    proxy_check: Option<JoinHandle<bool>>,
    /// Whether watches end rather than miss a deletion (`missed_changes.rs`).
    needs_all_events: bool,
    at_compaction: Option<AtCompaction>,
    reporter: Reporter,
    policy: RetryPolicy,
    stream: Option<WatchStream>,
    /// `None` for watches that have ended.
    watches: Vec<Option<Watch>>,
    /// All watches before this one are confirmed or have ended. It saves a search through thousands
    /// of watches for each message.
    confirmed_before: WatchNumber,
    /// The watch that awaits confirmation. Only one is requested at a time, because a confirmation
    /// does not identify its request.
    requested: Option<WatchNumber>,
    /// Number of progress requests to send.
    progress_requests: usize,
    polling: Option<Polling>,
    ready: VecDeque<Message>,
    loss: Option<Loss>,
    /// The cuts since the last event.
    cuts: Cuts,
    last_response: Instant,
    was_connected: bool,
    resumable_at: Option<i64>,
    /// Whether a message can end inside a revision.
    divides_revisions: bool,
    reconnects: Arc<AtomicU64>,
}

struct Watch {
    request: WatchRequest,
    /// The server's ID; `None` before the watch is confirmed.
    id: Option<i64>,
    /// The first revision that has not been seen; 0 for a watch of new events without any event
    /// yet.
    next_revision: i64,
    /// The revision at which a watch of new events began.
    began: i64,
    was_confirmed: bool,
    /// Ignore progress up to this revision, because it may answer a request sent before this watch
    /// existed (`progress.rs`).
    uncovered_until: i64,
    /// Whether the member sends all events of the next revision (`missed_changes.rs`).
    is_exact: bool,
    /// Whether a "permission denied" was already retried once, in case it meant an expired token.
    was_denied: bool,
    fragments: Fragments,
    /// How many events of `next_revision` were already returned, if revisions are divided.
    returned: usize,
    /// How many already returned events a new stream will send again. They are skipped.
    repeated: usize,
}

impl Watcher {
    /// Creates a watcher. Nothing is sent until [`Watcher::next`] is called.
    pub fn new(connection: Connection, reporter: Reporter, policy: RetryPolicy) -> Self {
        Self {
            all: connection.clone(),
            connection,
            cluster: None,
            start_revision: 0,
            furthest: Position::default(),
            needs_rollback_check: false,
            is_rolled_back: false,
            is_other_cluster: false,
            witness: None,
            unchecked: None,
            checked: Instant::now(),
            is_kine: false,
            proxy_care: ProxyHandling::None,
            is_proxy: None,
            proxy_check: None,
            needs_all_events: false,
            at_compaction: None,
            reporter,
            policy,
            stream: None,
            watches: Vec::new(),
            confirmed_before: 0,
            requested: None,
            progress_requests: 0,
            polling: None,
            ready: VecDeque::new(),
            loss: None,
            cuts: Cuts::default(),
            last_response: Instant::now(),
            was_connected: false,
            resumable_at: None,
            divides_revisions: false,
            reconnects: Arc::default(),
        }
    }

    pub fn add(&mut self, request: WatchRequest) -> WatchNumber {
        self.watches.push(Some(Watch::new(request)));
        self.watches.len() - 1
    }

    pub fn add_again(&mut self, number: WatchNumber, request: WatchRequest) {
        if let Some(slot) = self.watches.get_mut(number) {
            *slot = Some(Watch::new(request));
            self.confirmed_before = self.confirmed_before.min(number);
        }
    }

    pub fn endpoint(&self) -> Option<String> {
        self.connection.endpoint()
    }

    /// Resumes an earlier watch or read that saw the cluster at `position`. The first connection is
    /// then retried like a reconnect.
    pub fn expect_cluster(&mut self, position: &Position) {
        self.was_connected = true;
        self.furthest.advance(position);
    }

    /// Lets a revision span several messages, so that any size needs constant memory. All parts of
    /// a server message except the last have `fragment` set.
    pub fn divide_revisions(&mut self) {
        self.divides_revisions = true;
    }

    pub fn count_reconnects(&mut self, counter: Arc<AtomicU64>) {
        self.reconnects = counter;
    }

    pub fn request_progress(&mut self) {
        self.progress_requests += 1;
    }

    pub fn is_idle(&self) -> bool {
        self.ready.is_empty() && self.watches.iter().all(Option::is_none)
    }

    /// The next message; waits forever without a watch. Cancelling the call loses no message.
    pub async fn next(&mut self) -> Result<Message> {
        loop {
            if let Some(message) = self.ready.pop_front() {
                if !message.response.events.is_empty() {
                    self.cuts = Cuts::default();
                }
                return Ok(message);
            }
            if self.is_idle() {
                std::future::pending::<()>().await;
            }
            if self.at_compaction.is_some() {
                self.resolve_compaction().await?;
                continue;
            }
            let error = match self.next_response().await {
                Ok(Some(response)) => match self.handle(response) {
                    Ok(()) => continue,
                    Err(error) => error,
                },
                Ok(None) => reconnect::ended(),
                Err(error) => self.cuts.count(error),
            };
            self.reconnect(error).await?;
        }
    }

    fn watch(&mut self, number: WatchNumber) -> Option<&mut Watch> {
        self.watches.get_mut(number)?.as_mut()
    }

    /// Sends the next request, then waits for a response.
    async fn receive(&mut self) -> std::result::Result<Option<WatchResponse>, CallError> {
        if self.needs_rollback_check {
            self.check_rollback().await?;
        }
        if self.requested.is_none() && self.policy.is_native() {
            self.find_start().await?;
        }
        self.check_for_kine().await;
        self.check_for_proxy().await;

        let unconfirmed = if self.requested.is_none() { self.unconfirmed() } else { None };
        let request = match unconfirmed {
            Some((number, request)) if self.is_kine => {
                Some((number, Box::pin(self.request_for_kine(number, request)).await?))
            }
            request => request,
        };
        // Request progress only once all watches are confirmed, because an unconfirmed watch would
        // get no notification.
        let may_request_progress = self.requested.is_none() && request.is_none();

        let fragment_bytes = if self.divides_revisions {
            Some(MAX_FRAGMENT)
        } else {
            // Do not split in drop-in mode, which prints each message as it was sent.
            self.policy.is_native().then_some(MAX_MESSAGE)
        };
        let stream = match (&mut self.stream, request) {
            (Some(stream), Some((number, request))) => {
                self.requested = Some(number);
                stream.add(&request);
                stream
            }
            (Some(stream), None) => stream,
            (None, Some((number, request))) => {
                let opened = self.connection.watch(&request, fragment_bytes).await?;
                self.requested = Some(number);
                self.stream.insert(opened)
            }
            // Not expected, because confirmed watches always have a stream.
            (None, None) => return Ok(None),
        };

        while may_request_progress && self.progress_requests > 0 {
            stream.ask_progress();
            self.progress_requests -= 1;
        }
        self.next_of_stream().await
    }

    /// Waits for a response. Meanwhile, it requests progress and checks the timeline.
    async fn next_of_stream(&mut self) -> std::result::Result<Option<WatchResponse>, CallError> {
        loop {
            self.check_if_due().await?;
            let next_poll = match &self.polling {
                Some(polling) if !self.is_kine => Some(polling.due),
                _ => None,
            };
            let due = next_poll.into_iter().chain(self.next_check()).min();
            let Some(stream) = &mut self.stream else {
                return Ok(None);
            };
            let Some(due) = due else {
                return stream.next().await;
            };
            if let Ok(response) = timeout_at(due, stream.next()).await {
                return response;
            }
            if next_poll == Some(due) {
                Box::pin(self.poll_progress()).await;
            }
        }
    }

    /// The first unconfirmed watch, and its request.
    fn unconfirmed(&mut self) -> Option<(WatchNumber, WatchRequest)> {
        while let Some(slot) = self.watches.get(self.confirmed_before) {
            if let Some(watch) = slot
                && watch.id.is_none()
            {
                // A new watch for future events requests revision 0. Given the next revision
                // instead, newer servers would send no progress until that revision exists (etcd
                // 3.7's server/storage/mvcc/watchable_store.go, `progressIfSync`).
                let revision =
                    if watch.was_confirmed { watch.resume_revision() } else { watch.next_revision };
                let starts_earlier =
                    watch.starts_earlier(self.needs_all_events, self.policy.is_native());
                let follows_progress = self.polling.is_some() && !self.is_kine;
                let request = WatchRequest {
                    revision: revision - i64::from(starts_earlier),
                    progress_notify: watch.request.progress_notify || follows_progress,
                    only: if self.is_proxy == Some(true) { None } else { watch.request.only },
                    ..watch.request.clone()
                };
                return Some((self.confirmed_before, request));
            }
            self.confirmed_before += 1;
        }
        None
    }

    /// Reads the current revision for a watch of new events, so that a reconnect does not deliver
    /// older events. The revision in the server's confirmation is only approximate.
    async fn find_start(&mut self) -> std::result::Result<(), CallError> {
        let Some((number, request)) = self.unconfirmed() else {
            return Ok(());
        };
        if request.revision != 0 {
            return Ok(());
        }
        let now = current_state(&self.connection, &request.range).await?;
        if let Some(watch) = self.watch(number) {
            watch.began = now.revision + 1;
        }
        Ok(())
    }
}

/// The current revision of the cluster. The call needs only the permission to watch the range.
pub async fn now(connection: &Connection, range: &KeyRange) -> Result<PbResponseHeader> {
    Ok(current_state(connection, range).await?)
}

async fn current_state(
    connection: &Connection,
    range: &KeyRange,
) -> std::result::Result<PbResponseHeader, CallError> {
    let mut kv = connection.kv().await.map_err(reconnect::impossible)?;
    let options = GetOptions::new().with_count_only();
    let got = kv.get(range.for_reading().key(), Some(options)).await;
    let got = got.map_err(|error| {
        let mut error = CallError::of(rpc::RANGE, error);
        // Report the whole range as the missing permission, because the watch needs more than this
        // one key.
        if let Failure::Denied(denied) = &mut error.failure {
            denied.needs = permission::to_read(range);
        }
        error
    })?;
    Ok(got.0.header.unwrap_or_default())
}

#[cfg(test)]
mod tests;
