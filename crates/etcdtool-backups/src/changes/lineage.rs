//! The saved changes of one timeline of a cluster, with their times.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use etcdtool_client::Result;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::time::date_and_time;
use etcdtool_client::kv::{KeyRange, KeyValue, Pair};
use etcdtool_client::watch::Event;

use super::name::RECEIVED_LATE;
use super::{ChangeFile, ChangeFolder, Route};
use crate::{Address, Storage};

/// When a follower received a revision, in Unix milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Receipt {
    pub time: i64,
    /// Whether the revision can be much older, because it was received after an outage.
    pub is_late: bool,
}

impl Receipt {
    pub fn timestamp(&self) -> String {
        date_and_time(self.time / 1000)
    }
}

/// The change files of one timeline: a file and its predecessors, back to a restore.
#[derive(Clone)]
pub struct Lineage {
    pub(super) folder: ChangeFolder,
    /// The oldest first.
    pub(super) files: Vec<ChangeFile>,
    /// The snapshots that the files continue, with their revisions.
    pub(super) snapshots: Vec<(i64, Address)>,
    /// The timeline number of the last snapshot.
    pub timeline: Option<u32>,
    pub(super) left_out: Option<LeftOut>,
    /// The files up to this revision are not read.
    pub(super) skipped: i64,
}

/// The files that precede a [`Lineage`], and do not belong to it.
#[derive(Clone, Copy)]
pub(super) struct LeftOut {
    pub(super) last: ChangeFile,
    /// Whether the names show a restore after `last`.
    pub(super) is_restored: bool,
}

/// The changes of a range of keys.
#[derive(Default)]
pub struct SavedEvents {
    /// The oldest first.
    pub events: Vec<Event>,
    /// When each event was received, by revision.
    pub receipts: BTreeMap<i64, Receipt>,
    /// Whether a file could not be read.
    pub has_damage: bool,
}

impl SavedEvents {
    /// Returns the first revision received at or after Unix second `at`, or the revision after the
    /// end of `route` if there is none. `route` must be the route to `at`.
    pub fn first_since(&self, at: i64, route: &Route) -> i64 {
        let mut receipts = self.receipts.range(..=route.end.last);
        let first = receipts.find(|(_, it)| it.time >= at.saturating_mul(1000));
        first.map_or(route.end.last.saturating_add(1), |(revision, _)| *revision)
    }
}

fn warn_of_gap(after: i64, last: i64, reason: &str, reporter: &Reporter) {
    reporter.warn_always(&format!(
        "the saved changes have a gap: revisions {} to {last} {reason}",
        after.saturating_add(1)
    ));
}

impl Lineage {
    /// Warns about gaps and unverified links after revision `after`. Unless `has_start` is set,
    /// also warns about the files that were left out before this timeline.
    pub fn warn(&self, after: i64, has_start: bool, reporter: &Reporter) {
        if !has_start && let Some(LeftOut { last, is_restored }) = self.left_out {
            let verb = if is_restored { "was" } else { "may have been" };
            reporter.warn(&format!(
                "skipping some saved changes, because the cluster {verb} restored after them: {}",
                last.choice()
            ));
        }
        let pairs = self.files.iter().zip(self.files.iter().skip(1));
        for (file, next) in pairs.filter(|(_, next)| next.after > after) {
            if file.last < next.after {
                warn_of_gap(file.last, next.after, "are missing", reporter);
            } else if next.parent == 0 {
                reporter.warn(&format!(
                    "`backup follow` could not verify that the cluster had the same history at {}; its revision was still {}",
                    date_and_time(next.until / 1000),
                    file.last
                ));
            }
        }
    }

    /// A copy that skips the files up to revision `skipped` when reading.
    #[must_use]
    pub fn after(&self, skipped: i64) -> Self {
        Self { skipped, ..self.clone() }
    }

    pub fn last_file(&self) -> Option<ChangeFile> {
        self.files.last().copied()
    }

    /// The Unix second of the last file before a restore that precedes these files.
    pub fn restored_after(&self) -> Option<i64> {
        let left_out = self.left_out.filter(|it| it.is_restored)?;
        // Subtract a second, because the new timeline's first snapshot can be from the same second.
        Some(left_out.last.until / 1000 - 1)
    }

    /// Where to start reading for `revision`: the last snapshot up to it with the files after that
    /// snapshot, or else the first snapshot with all files.
    pub fn start_for(&self, revision: i64) -> Option<(&Address, Self)> {
        match self.snapshots.iter().rfind(|(own, _)| *own <= revision) {
            Some((revision, address)) => Some((address, self.after(*revision))),
            None => Some((&self.snapshots.first()?.1, self.clone())),
        }
    }

    /// A revision that was certainly received before Unix second `at`, to which `route` leads. A
    /// file can contain revisions newer than its own time, so this goes back two confirmed files.
    pub fn revision_before(&self, at: i64, route: &Route) -> i64 {
        let mut confirmed =
            self.files.iter().zip(self.files.iter().skip(1)).rev().filter(|(before, file)| {
                file.until > before.until + RECEIVED_LATE
                    && file.until < at.saturating_mul(1000)
                    && file.after <= route.end.last
            });
        let file = confirmed.nth(1).map(|(_, file)| file).or(self.files.first());
        file.map_or(0, |it| it.after)
    }

    /// Whether the files contain every revision after `after`, at least up to `last`.
    pub fn covers(&self, after: i64, last: i64) -> bool {
        let mut pairs = self.files.iter().zip(self.files.iter().skip(1));
        let ends = self.files.first().zip(self.files.last());
        ends.is_some_and(|(first, end)| first.after <= after && last <= end.last)
            && pairs.all(|(file, next)| next.after <= after.max(file.last))
    }

    /// Whether the files begin before a Unix second.
    pub fn reaches(&self, at: i64) -> bool {
        let first = self.files.first();
        first.is_some_and(|it| it.until <= at.saturating_mul(1000))
    }

    pub fn file_with(&self, revision: i64) -> Option<&ChangeFile> {
        let index = self.files.partition_point(|it| it.last < revision);
        self.files.get(index).filter(|it| it.after < revision)
    }

    pub fn has(&self, revision: i64) -> bool {
        self.file_with(revision).is_some()
    }

    /// Passes each change of the range to `handle`, the oldest first. A damaged or removed file is
    /// a gap, with a warning. Returns whether there was one.
    pub fn each(
        &self,
        range: &KeyRange,
        storage: &Storage,
        mut handle: impl FnMut(Event, Receipt) -> Result<()>,
    ) -> Result<bool> {
        let files: Vec<_> =
            self.files.iter().filter(|it| it.last > it.after.max(self.skipped)).copied().collect();

        let mut done = 0;
        let mut has_damage = false;
        loop {
            let rest = files.get(done..).unwrap_or_default();
            let read = self.folder.read_each(rest, storage, |content| {
                for revision in content.revisions() {
                    let receipt =
                        Receipt { time: revision.time, is_late: revision.late_since != 0 };
                    for mut event in revision.events {
                        if let Some(kv) = event.kv.take().filter(|it| range.contains(&it.key)) {
                            // Copy the key and the value, because a slice would keep the whole file
                            // in memory.
                            event.kv = Some(KeyValue::from(Pair::from(&kv)));
                            handle(event, receipt)?;
                        }
                    }
                }
                done += 1;
                Ok(ControlFlow::Continue(()))
            });

            match (read, files.get(done)) {
                (Err(error), Some(file)) if error.kind() == Kind::Unhealthy => {
                    let reason = format!("cannot be read: {}", error.message());
                    warn_of_gap(file.after, file.last, &reason, storage.reporter());
                    done += 1;
                    has_damage = true;
                }
                (Err(_), Some(first)) if self.folder.is_gone(first, storage) => {
                    let gone: Vec<_> = files
                        .iter()
                        .skip(done)
                        .take_while(|it| self.folder.is_gone(it, storage))
                        .collect();
                    let last = gone.last().copied().unwrap_or(first);
                    let reason = "were removed in the meantime";
                    warn_of_gap(first.after, last.last, reason, storage.reporter());
                    done += gone.len().max(1);
                    has_damage = true;
                }
                (read, _) => return read.map(|()| has_damage),
            }
        }
    }

    pub fn read(&self, range: &KeyRange, storage: &Storage) -> Result<SavedEvents> {
        let mut saved = SavedEvents::default();
        saved.has_damage = self.each(range, storage, |event, receipt| {
            if let Some(kv) = &event.kv {
                saved.receipts.insert(kv.mod_revision, receipt);
            }
            saved.events.push(event);
            Ok(())
        })?;
        Ok(saved)
    }
}
