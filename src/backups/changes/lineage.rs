//! The saved changes since the last restore of a cluster, with their times.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use super::{ChangeFile, ChangeFolder, Changes, Position, Route};
use crate::backups::{Address, Storage};
use crate::base::Reporter;
use crate::base::error::{Kind, Result};
use crate::base::time::date_and_time;
use crate::client::request::KeyRange;
use crate::client::{Connection, Event, KeyValue, Pair};

/// When a follower has received a revision, in Unix milliseconds.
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

/// The newest file and those before it, back to the last restore.
pub struct Lineage {
    folder: ChangeFolder,
    /// The oldest first.
    files: Vec<ChangeFile>,
    /// The oldest snapshot that the files continue.
    pub first_snapshot: Option<Address>,
}

/// The changes of a range of keys.
#[derive(Default)]
pub struct SavedEvents {
    /// The oldest first.
    pub events: Vec<Event>,
    /// For the revisions of the events.
    pub receipts: BTreeMap<i64, Receipt>,
}

impl SavedEvents {
    /// The first revision from a Unix second on. `route` leads to that second.
    pub fn first_since(&self, at: i64, route: &Route) -> i64 {
        let mut receipts = self.receipts.range(..=route.end.last);
        let first = receipts.find(|(_, it)| it.time >= at.saturating_mul(1000));
        first.map_or(route.end.last.saturating_add(1), |(revision, _)| *revision)
    }
}

impl Changes {
    /// Warns of gaps, and of the files that are left out. Empty if the cluster was restored after the newest file.
    pub async fn lineage(&self, cluster: &Connection, reporter: &Reporter) -> Lineage {
        let mut newest = self.nodes.last();
        if let Some(node) = newest {
            let present = self.backups.iter().rfind(|it| it.has_record);
            let history = self.history_of(node);
            // Some versions allow the status only for root.
            let position = Position::ask(cluster).await;
            if position.is_ok_and(|it| !it.can_follow(&node.file))
                || history.is_some() && history < present.map(|it| it.history)
            {
                reporter.warn(
                    "leaving out the saved changes: they are from before a restore of the cluster",
                );
                newest = None;
            }
        }
        let nodes = std::iter::successors(newest, |it| match it.parent {
            Some(parent) => self.node(parent),
            None => self.before_loss(it),
        });
        let mut nodes = Vec::from_iter(nodes);
        nodes.reverse();
        let files = Vec::from_iter(nodes.iter().map(|it| it.file));
        if let Some(first) = nodes.first()
            && let mut earlier = self.nodes.iter().take_while(|it| it.time < first.time)
            && earlier.any(|it| it.file.last > it.file.after)
        {
            reporter.warn(&format!(
                "leaving out the changes that were saved before {}: the cluster may have been restored since then",
                date_and_time(first.file.until / 1000)
            ));
        }
        for (file, next) in files.iter().zip(files.iter().skip(1)) {
            if file.last < next.after {
                warn_of_gap(file.last, next.after, "are missing", reporter);
            }
        }
        let snapshot = nodes.iter().find_map(|it| self.snapshot_of(it));
        Lineage {
            folder: self.folder.clone(),
            files,
            first_snapshot: snapshot.map(|it| self.folder.backups().address_of(&it.file())),
        }
    }
}

fn warn_of_gap(after: i64, last: i64, reason: &str, reporter: &Reporter) {
    reporter.warn_always(&format!(
        "the saved changes have a gap: the revisions {} to {last} {reason}",
        after.saturating_add(1)
    ));
}

impl Lineage {
    /// Whether the files begin before a Unix second.
    pub fn reaches(&self, at: i64) -> bool {
        let first = self.files.first();
        first.is_some_and(|it| it.until <= at.saturating_mul(1000))
    }

    pub fn has(&self, revision: i64) -> bool {
        let place = self.files.partition_point(|it| it.last < revision);
        self.files.get(place).is_some_and(|it| it.after < revision)
    }

    /// Passes each change of the range to `handle`, the oldest first. A damaged file is a gap, with a warning.
    pub fn each(
        &self,
        range: &KeyRange,
        storage: &Storage,
        mut handle: impl FnMut(Event, Receipt) -> Result<()>,
    ) -> Result<()> {
        let files = Vec::from_iter(self.files.iter().filter(|it| it.last > it.after).copied());
        let mut done = 0;
        loop {
            let rest = files.get(done..).unwrap_or_default();
            let read = self.folder.read_each(rest, storage, |content| {
                for revision in content.revisions {
                    let receipt = Receipt {
                        time: revision.time,
                        is_late: revision.late_since != 0,
                    };
                    for mut event in revision.events {
                        if let Some(kv) = event.kv.take().filter(|it| range.contains(&it.key)) {
                            // A copy does not keep the whole file in memory.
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
                }
                (read, _) => return read,
            }
        }
    }

    pub fn read(&self, range: &KeyRange, storage: &Storage) -> Result<SavedEvents> {
        let mut saved = SavedEvents::default();
        self.each(range, storage, |event, receipt| {
            let revision = event.kv.as_ref().map(|it| it.mod_revision);
            saved.receipts.extend(revision.map(|it| (it, receipt)));
            saved.events.push(event);
            Ok(())
        })?;
        Ok(saved)
    }
}
