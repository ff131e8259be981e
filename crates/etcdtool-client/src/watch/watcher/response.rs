//! Handles the responses on the stream.

use super::message::{Fragments, next_after, revision};
use super::{AtCompaction, Message, NO_ID, Watch, WatchNumber, Watcher, reconnect};
use crate::base::error::ServerError;
use crate::cluster::Position;
use crate::watch::{WatchRequest, WatchResponse};
use crate::{CallError, identify};

impl Watcher {
    /// Handles a response without a server, as if the first unconfirmed watch had been requested;
    /// for the fuzzer.
    pub fn feed(&mut self, response: WatchResponse) -> impl Iterator<Item = Message> {
        let unconfirmed = |watch: &Option<Watch>| watch.as_ref().is_some_and(|it| it.id.is_none());
        self.requested = self.watches.iter().position(unconfirmed);
        let _ = self.handle(response);
        self.ready.drain(..)
    }

    /// The cluster's revision when the first watch was created; 0 if it is not known yet.
    pub fn start_revision(&self) -> i64 {
        self.start_revision
    }

    /// Handles one response. An error means that the stream is unusable.
    pub(super) fn handle(&mut self, response: WatchResponse) -> Result<(), CallError> {
        if self.start_revision == 0 {
            self.start_revision = response.header.unwrap_or_default().revision;
        }
        if response.created {
            return match self.requested.take() {
                Some(number) => self.confirm(number, response),
                None => Ok(()),
            };
        }

        self.connected();
        self.furthest.advance(&Position::from(&response.header.unwrap_or_default()));
        if response.watch_id == NO_ID && response.events.is_empty() && !response.canceled {
            match self.polling {
                Some(_) => self.advance_all(&response.header.unwrap_or_default()),
                None => self.notify_all(&response),
            }
            return Ok(());
        }

        // Ignore unknown IDs, because a watch that has just ended may still get responses.
        let Some(number) = self.number_of(response.watch_id) else {
            return Ok(());
        };
        // Cancel the ended watch explicitly. Otherwise the gRPC proxy keeps it, and attaches the
        // range's next watch to it (etcd's server/proxy/grpcproxy/watch_broadcast.go, `add`).
        if response.canceled
            && let Some(stream) = &self.stream
        {
            stream.cancel(response.watch_id);
        }

        let divides_revisions = self.divides_revisions;
        let is_kine = self.is_kine;
        let is_polling = self.polling.is_some();
        let Some(watch) = self.watch(number) else {
            return Ok(());
        };
        let hides_progress = is_polling && !watch.request.progress_notify;
        let joined = if is_kine {
            watch.response_of_kine(response)
        } else if divides_revisions {
            Some(response)
        } else {
            watch.fragments.join(response)
        };
        let Some(response) = joined else {
            return Ok(());
        };

        if !is_kine && watch.is_at_compaction(&response) {
            self.at_compaction = Some(AtCompaction { watch: number, refusal: response });
        } else if response.canceled {
            self.end(number, response);
        } else if let Some(message) = watch.new_events(number, response) {
            self.keep_witness(&message);
            if !(hides_progress && message.response.events.is_empty()) {
                self.deliver(message);
            }
        }
        Ok(())
    }

    /// Handles the response to the request for a watch.
    fn confirm(&mut self, number: WatchNumber, response: WatchResponse) -> Result<(), CallError> {
        let header = response.header.unwrap_or_default();
        // The gRPC proxy fakes the confirmation of a shared watch (etcd's
        // server/proxy/grpcproxy/watch_broadcast.go, `add`), so that header must not be used to
        // check the cluster.
        let is_shared = header.cluster_id == 0;
        // Fail if the cluster has changed, because its revisions are unrelated to those already
        // seen.
        if !is_shared && self.policy.is_native() {
            let cluster = *self.cluster.get_or_insert(header.cluster_id);
            if cluster != header.cluster_id {
                self.is_other_cluster = true;
                return Err(reconnect::other_cluster(cluster, header.cluster_id));
            }
        }

        let is_refused = response.canceled || response.watch_id == NO_ID;
        if is_refused && self.may_log_in_again(number, &response.cancel_reason) {
            let refusal = reconnect::token_refused(&response.cancel_reason);
            return Err(self.connection.blame_token(refusal));
        }

        if !is_shared {
            self.note_state(&header);
        }
        self.connected();
        let has_polled = self.polling.as_ref().is_some_and(|it| it.ordered_member.is_some());
        let Some(watch) = self.watch(number) else {
            return Ok(());
        };
        if is_refused {
            self.end(number, WatchResponse { canceled: true, ..response });
            return Ok(());
        }

        watch.id = Some(response.watch_id);
        watch.was_confirmed = true;
        watch.uncovered_until = if has_polled { header.revision } else { 0 };
        if watch.began == 0 {
            // Include the header's revision: newer servers read it after creating the watch (etcd
            // 3.7's server/etcdserver/api/v3rpc/watch.go, `recvLoop`), so its event may still come.
            watch.began = header.revision;
        }
        Ok(())
    }

    /// Whether logging in again may help. Older servers report an expired token as a missing
    /// permission (etcd 3.5.2's server/etcdserver/api/v3rpc/watch.go, `isWatchPermitted`), so that
    /// error is retried once per watch, but only if the token worked for another watch.
    fn may_log_in_again(&mut self, number: WatchNumber, reason: &str) -> bool {
        if !self.policy.is_native() {
            return false;
        }
        if self.connection.may_log_in_again(reason) {
            return true;
        }
        let was_valid = self.watches.iter().flatten().any(|watch| watch.id.is_some());
        let Some(watch) = self.watch(number) else {
            return false;
        };
        let is_new = was_valid
            && !watch.was_denied
            && identify(reason) == Some(ServerError::PermissionDenied);
        watch.was_denied |= is_new;
        is_new && self.connection.has_user()
    }

    /// Forwards a progress notification to all confirmed watches. It may have overtaken events, so
    /// positions are not advanced.
    fn notify_all(&mut self, response: &WatchResponse) {
        for (number, watch) in self.watches.iter().enumerate() {
            if let Some(watch) = watch
                && watch.id.is_some()
            {
                let revision = watch.resume_revision();
                let message = Message::without_events(number, revision, response.clone());
                self.ready.push_back(message);
            }
        }
    }

    pub(super) fn end(&mut self, number: WatchNumber, response: WatchResponse) {
        if let Some(watch) = self.watches.get_mut(number).and_then(Option::take) {
            let message = Message::without_events(number, watch.resume_revision(), response);
            self.ready.push_back(message);
        }
    }

    fn number_of(&self, id: i64) -> Option<WatchNumber> {
        let has_id =
            |watch: &Option<Watch>| watch.as_ref().is_some_and(|watch| watch.id == Some(id));
        // Try the ID as an index first, because the server numbers watches as we do, unless some
        // have ended.
        if let Ok(number) = WatchNumber::try_from(id)
            && self.watches.get(number).is_some_and(has_id)
        {
            return Some(number);
        }
        self.watches.iter().position(has_id)
    }
}

impl Watch {
    pub(super) fn new(request: WatchRequest) -> Self {
        Self {
            next_revision: request.revision,
            began: 0,
            was_confirmed: false,
            uncovered_until: 0,
            is_exact: false,
            was_denied: false,
            request,
            id: None,
            fragments: Fragments::default(),
            returned: 0,
            repeated: 0,
        }
    }

    /// The revision at which a new stream continues.
    pub(super) fn resume_revision(&self) -> i64 {
        match self.next_revision {
            0 => self.began,
            next => next,
        }
    }

    /// Removes events that were seen before: older servers send them if the member lagged when the
    /// watch was created.
    fn new_events(&mut self, watch: WatchNumber, mut response: WatchResponse) -> Option<Message> {
        let had_events = !response.events.is_empty();
        let seen = self.next_revision;
        response.events.retain(|event| revision(event) >= seen);
        let of_next = response.events.partition_point(|it| revision(it) == seen);
        let skipped = self.repeated.min(of_next);
        response.events.drain(..skipped);
        self.repeated -= skipped;
        if had_events && response.events.is_empty() {
            return None;
        }
        let next_revision = self.resume_revision();
        let earlier = std::mem::take(&mut self.returned);
        self.next_revision = next_after(&response).max(seen);
        if response.fragment {
            let last = response.events.last().map_or(seen, revision);
            let of_last = response.events.iter().filter(|it| revision(it) == last);
            self.returned = of_last.count() + if last == seen { earlier } else { 0 };
            self.next_revision = last;
        }
        Some(Message {
            watch,
            next_revision,
            next_after: self.next_revision,
            failure: None,
            response,
        })
    }
}
