//! The saved changes of a range of keys, with their times.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use super::{Changes, Position};
use crate::backups::Storage;
use crate::base::error::Result;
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

/// The changes in the newest file and in those before it, back to the last restore.
#[derive(Default)]
pub struct Lineage {
    /// The oldest first.
    pub events: Vec<Event>,
    /// For the revisions of the events.
    pub receipts: BTreeMap<i64, Receipt>,
    /// The last revision of the files; 0 without any.
    pub last: i64,
}

impl Lineage {
    /// The first revision of these keys from a Unix second on.
    pub fn first_since(&self, at: i64) -> i64 {
        let mut receipts = self.receipts.iter();
        let first = receipts.find(|(_, it)| it.time >= at.saturating_mul(1000));
        first.map_or(self.last.saturating_add(1), |(revision, _)| *revision)
    }
}

impl Changes {
    /// Empty, with a warning, if the cluster was restored after the newest file.
    pub async fn lineage(
        &self,
        range: &KeyRange,
        cluster: &Connection,
        storage: &Storage,
    ) -> Result<Lineage> {
        let (mut lineage, reporter) = (Lineage::default(), storage.reporter());
        let Some(newest) = self.nodes.last() else {
            return Ok(lineage);
        };
        // Some versions allow the status only for root.
        if Position::ask(cluster)
            .await
            .is_ok_and(|it| !it.can_follow(&newest.file))
        {
            reporter.warn(
                "leaving out the saved changes: they are from before a restore of the cluster",
            );
            return Ok(lineage);
        }
        let nodes = std::iter::successors(Some(newest), |it| self.node(it.parent?));
        let mut files = Vec::from_iter(nodes.map(|it| it.file));
        files.reverse();
        lineage.last = newest.file.last;
        for (file, next) in files.iter().zip(files.iter().skip(1)) {
            if file.last < next.after {
                let (first, last) = (file.last + 1, next.after);
                reporter.warn(&format!(
                    "the saved changes have a gap: the revisions {first} to {last} are missing"
                ));
            }
        }
        files.retain(|it| it.last > it.after);
        self.folder.read_each(&files, storage, |content| {
            for revision in content.revisions {
                let receipt = Receipt {
                    time: revision.time,
                    is_late: revision.late_since != 0,
                };
                for event in revision.events {
                    if let Some(kv) = event.kv.as_ref().filter(|it| range.contains(&it.key)) {
                        // A copy does not keep the whole file in memory.
                        let kv = Some(KeyValue::from(Pair::from(kv)));
                        lineage.events.push(Event {
                            kv,
                            r#type: event.r#type,
                            prev_kv: None,
                        });
                        lineage.receipts.insert(revision.revision, receipt);
                    }
                }
            }
            Ok(ControlFlow::Continue(()))
        })?;
        Ok(lineage)
    }
}
