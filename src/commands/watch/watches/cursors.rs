//! The position of each watch, for `--cursor` and `--resync`.

use etcdtool_client::Result;
use etcdtool_client::cluster::Position;
use etcdtool_client::watch::WatchResponse;
use etcdtool_keys::watch::{Missing, Tracker};

use super::Watches;
use super::listing::Listing;
use crate::commands::watch::burst::Shown;

impl Watches<'_> {
    /// Tracks the position of the next watch. Either all watches are tracked, or none.
    pub(in crate::commands::watch) fn track(&mut self, tracker: Tracker) {
        self.watcher.expect_cluster(&tracker.start);
        self.watcher.expect_write(tracker.last_writes());
        self.watcher.require_all_events();
        if tracker.is_restored {
            let missing = Missing { from: 1, oldest: 0 };
            self.listings.push_back((self.trackers.len(), Listing::Resync(missing)));
        } else if tracker.awaits_initial_keys {
            self.listings.push_back((self.trackers.len(), Listing::Initial));
        }
        self.trackers.push(tracker);
    }

    /// Begins `count` watches that are not tracked with the keys at `start`.
    pub(in crate::commands::watch) fn begin_with_keys(&mut self, count: usize, start: &Position) {
        self.watcher.expect_cluster(start);
        self.watcher.require_all_events();
        self.listings.extend((0..count).map(|number| (number, Listing::Initial)));
    }

    pub(super) fn is_tracked(&self) -> bool {
        !self.trackers.is_empty()
    }

    pub(super) fn has_cursor(&self) -> bool {
        self.trackers.iter().any(|tracker| tracker.has_cursor())
    }

    /// Records that a message is delivered.
    pub(super) fn advance(&mut self, shown: &Shown) {
        if let Some(tracker) = self.trackers.get_mut(shown.watch) {
            tracker.advance(&shown.output.response, shown.next_revision);
        }
    }

    /// Moves the cursors past revisions without events, so that the next run is not affected if
    /// they are compacted. Call this only after handling every message from the watcher.
    pub(super) fn advance_cursors(&mut self) {
        for (number, tracker) in self.trackers.iter_mut().enumerate() {
            if let Some(next) = self.watcher.next_revision(number) {
                tracker.advance(&WatchResponse::default(), next);
            }
        }
    }

    /// Saves the cursors. Flushes the output first, so that a cursor is never ahead of the printed
    /// events.
    pub(super) fn save(&mut self) -> Result<()> {
        self.flush()?;
        self.show.require_written()?;

        for tracker in &mut self.trackers {
            tracker.note_timeline(&self.watcher);
            tracker.save()?;
        }
        Ok(())
    }
}
