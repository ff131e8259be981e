//! Recovers from a compaction: reports the gap, then lists the keys and reports what changed as
//! synthetic events.

use std::ops::ControlFlow;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::cluster::Witness;
use etcdtool_client::kv::{GetRequest, Pair};
use etcdtool_client::watch::{Event, RetryPolicy, WatchResponse};
use etcdtool_client::{Connector, Result};
use schemars::JsonSchema;
use serde::Serialize;

use super::known_keys::{Keys, take_deleted};
use super::pages::{report_pages, start_scan};
use super::tracker::{Resynced, Tracker};

/// Revisions that the watch did not get.
#[derive(Clone, Copy, Debug)]
pub struct Missing {
    pub from: i64,
    /// The oldest revision that still exists; 0 if unknown.
    pub oldest: i64,
}

/// Revisions that the watch missed, because they were compacted or the cluster was restored from a
/// snapshot. Synthetic events follow, which show the resulting changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Gap {
    /// First missing revision.
    pub from_revision: i64,
    /// Last missing revision. The synthetic events show the state at this revision.
    pub to_revision: i64,
    /// Oldest revision that the cluster still has; 0 if it is not known.
    pub compact_revision: i64,
    /// Whether the synthetic events include deleted keys, which requires that the previous keys are
    /// known.
    pub deletes_known: bool,
}

pub struct Resync<'a> {
    pub connector: &'a Connector,
    pub retry_policy: RetryPolicy,
    pub missing: Missing,
}

impl Resync<'_> {
    /// Reports the changes. A list that is interrupted by another compaction starts over. Pass the
    /// result to [`Tracker::resume_after`] once the changes are handled.
    ///
    /// `report` receives a response with the gap, then responses with synthetic events. If `report`
    /// returns a value, the resync ends early with that value.
    pub async fn run<T>(
        &self,
        tracker: &mut Tracker,
        mut report: impl AsyncFnMut(WatchResponse, Option<Gap>) -> Result<Option<T>>,
    ) -> Result<ControlFlow<T, Resynced>> {
        let mut comparison = Comparison::new(tracker, self.missing.from);
        loop {
            match self.list(tracker, &mut comparison, &mut report).await {
                Err(error) if error.is(ServerError::Compacted) => comparison.start_over(),
                ended => return ended,
            }
        }
    }

    /// Scans the range, and reports the gap and then synthetic events for changed and deleted keys.
    async fn list<T>(
        &self,
        tracker: &mut Tracker,
        comparison: &mut Comparison,
        report: &mut impl AsyncFnMut(WatchResponse, Option<Gap>) -> Result<Option<T>>,
    ) -> Result<ControlFlow<T, Resynced>> {
        let request = GetRequest::of(tracker.range.for_reading());
        let mut scan = start_scan(self.connector, self.retry_policy, request).await?;
        let header = *scan.header();
        let revision = header.revision;

        let response =
            |events| WatchResponse { header: Some(header), events, ..WatchResponse::default() };
        let gap = Gap {
            from_revision: self.missing.from,
            to_revision: revision,
            compact_revision: self.missing.oldest,
            deletes_known: comparison.has_previous_keys,
        };
        if let Some(end) = report(response(Vec::new()), Some(gap)).await? {
            return Ok(ControlFlow::Break(end));
        }

        let mut newest = None;
        let add_events = |pair: Pair<'_>, events: &mut Vec<Event>| {
            Witness::note_pair(&mut newest, &pair);
            comparison.add(pair, revision, events);
        };
        let report_page = async |events: Vec<Event>| {
            tracker.announce(&events)?;
            report(response(events), None).await
        };
        let mut end = report_pages(&mut scan, add_events, report_page).await?;
        let deleted = comparison.last_deletions(revision);
        if end.is_none() && !deleted.is_empty() {
            end = report(response(deleted), None).await?;
        }

        let newest = newest.map(|write| write.read_at(revision));
        let listed = Resynced { revision, keys: std::mem::take(&mut comparison.listed), newest };
        Ok(end.map_or(ControlFlow::Continue(listed), ControlFlow::Break))
    }
}

/// Compares the cluster's keys, in their order, with the keys that the tracker had.
pub(super) struct Comparison {
    has_previous_keys: bool,
    /// The first missing revision.
    from: i64,
    /// The keys after this one are reported even if they have not changed.
    unchanged_after: Option<Vec<u8>>,
    /// The earlier keys that the list has not reached yet.
    known: Keys,
    pub(super) listed: Keys,
}

impl Comparison {
    pub(super) fn new(tracker: &mut Tracker, from: i64) -> Self {
        Self {
            has_previous_keys: tracker.knows_keys(),
            from,
            unchanged_after: tracker.repeated_up_to.take(),
            known: tracker.keys.take().unwrap_or_default(),
            listed: Keys::new(),
        }
    }

    /// Adds the events up to the next key of the list at `revision`.
    pub(super) fn add(&mut self, pair: Pair<'_>, revision: i64, events: &mut Vec<Event>) {
        // Both lists are sorted, so any known key before this one was deleted.
        events.extend(take_deleted(&mut self.known, Some(pair.key), revision));
        let key = self.known.take(pair.key);
        // Report an unknown key even if it is old, because it must come from another timeline.
        let is_unseen = self.has_previous_keys && key.is_none()
            || self.unchanged_after.as_deref().is_some_and(|last| pair.key > last);
        self.listed.insert(key.unwrap_or_else(|| pair.key.into()));
        if is_unseen || pair.mod_revision >= self.from {
            events.push(Event { kv: Some(pair.into()), ..Event::default() });
        }
    }

    /// The deletions of the known keys after the end of the list.
    pub(super) fn last_deletions(&mut self, revision: i64) -> Vec<Event> {
        take_deleted(&mut self.known, None, revision).collect()
    }

    /// Prepares for a new list, because a compaction has interrupted this one.
    pub(super) fn start_over(&mut self) {
        self.known.append(&mut self.listed);
    }
}
