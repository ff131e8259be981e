//! After a compaction: reports the gap, then the changes since then as synthetic events, from a list of the keys.

use std::ffi::OsString;

use super::exec::{self, Delivery, FailedCommand};
use super::known_keys::Keys;
use super::output::{Gap, WatchOutput};
use super::tracker::Tracker;
use crate::base::error::{Result, ServerError};
use crate::client::request::GetRequest;
use crate::client::watcher::RetryPolicy;
use crate::client::{DELETE, Event, KeyValue, WatchResponse};
use crate::keys::{Scan, ScanOptions};
use crate::output::Show;
use crate::settings::context::Context;

/// Revisions that the watch did not get.
#[derive(Clone, Copy, Debug)]
pub(super) struct Missing {
    pub(super) from: i64,
    /// The oldest revision that still exists; 0 if unknown.
    pub(super) oldest: i64,
}

pub(super) struct Resync<'a, 'b> {
    pub(super) cx: &'a Context,
    pub(super) show: &'a mut Show<'b, WatchOutput>,
    pub(super) command: &'a [OsString],
    pub(super) delivery: Delivery,
    pub(super) retry_policy: RetryPolicy,
    pub(super) missing: Missing,
}

impl Resync<'_, '_> {
    /// Reports the changes and moves the tracker on. A list that is interrupted by another compaction starts over. Returns the
    /// exit code of a command that failed.
    pub(super) async fn run(mut self, tracker: &mut Tracker) -> Result<Option<FailedCommand>> {
        let deletes_known = tracker.keys.is_some();
        let mut known = tracker.keys.take().unwrap_or_default();
        loop {
            let mut listed = Keys::new();
            let list = self.list(tracker, deletes_known, &mut known, &mut listed);
            match list.await {
                Err(error) if error.is(ServerError::Compacted) => known.append(&mut listed),
                Err(error) => return Err(error),
                Ok(Listed::Failed(failed)) => return Ok(Some(failed)),
                Ok(Listed::At(revision)) => {
                    tracker.resume_after(revision, listed)?;
                    return Ok(None);
                }
            }
        }
    }

    /// Moves the keys that still exist from `known` to `listed`.
    async fn list(
        &mut self,
        tracker: &Tracker,
        deletes_known: bool,
        known: &mut Keys,
        listed: &mut Keys,
    ) -> Result<Listed> {
        let connection = self.cx.endless_connection();
        let options = ScanOptions {
            retry_policy: Some(self.retry_policy),
            ..ScanOptions::relaxed(&connection)
        };
        let request = GetRequest::of(tracker.range.for_reading());
        let mut scan = Scan::start(connection, request, options).await?;
        let header = *scan.header();
        let revision = header.revision;
        let response = |events| WatchResponse {
            header: Some(header),
            events,
            ..WatchResponse::default()
        };
        self.show.next(&WatchOutput {
            gap: Some(Gap {
                from_revision: self.missing.from,
                to_revision: revision,
                compact_revision: self.missing.oldest,
                deletes_known,
            }),
            ..WatchOutput::seen(response(Vec::new()))
        })?;
        loop {
            let piece = scan.next().await?;
            let mut events = Vec::new();
            for pair in piece.iter().flat_map(|piece| piece.pairs()) {
                let pair = pair?;
                // Both lists are sorted: known keys before this one do not exist any more.
                events.extend(take_deleted(known, Some(pair.key), revision));
                let key = known.take(pair.key);
                listed.insert(key.unwrap_or_else(|| pair.key.into()));
                if pair.mod_revision >= self.missing.from {
                    events.push(Event {
                        kv: Some(pair.into()),
                        ..Event::default()
                    });
                }
            }
            if piece.is_none() {
                events.extend(take_deleted(known, None, revision));
            }
            if !events.is_empty() {
                let watched = WatchOutput {
                    synthetic: true,
                    ..WatchOutput::seen(response(events))
                };
                self.show.next(&watched)?;
                let outputs = [&watched];
                let ran = exec::run(self.command, &outputs, self.delivery, self.cx.reporter());
                if let Some(failed) = ran.await? {
                    return Ok(Listed::Failed(failed));
                }
            }
            if piece.is_none() {
                return Ok(Listed::At(revision));
            }
        }
    }
}

enum Listed {
    /// All changes up to this revision are reported.
    At(i64),
    /// A command failed with this code.
    Failed(FailedCommand),
}

/// Removes the keys before `end`, or all, and returns their deletions. The revisions of the deletions are unknown; they get
/// that of the list.
fn take_deleted(keys: &mut Keys, end: Option<&[u8]>, revision: i64) -> impl Iterator<Item = Event> {
    std::iter::from_fn(move || {
        let is_deleted = keys
            .first()
            .is_some_and(|key| end.is_none_or(|end| **key < *end));
        let key = is_deleted.then(|| keys.pop_first()).flatten()?;
        Some(Event {
            r#type: DELETE,
            kv: Some(KeyValue {
                key: key.into_vec().into(),
                mod_revision: revision,
                ..KeyValue::default()
            }),
            prev_kv: None,
        })
    })
}
