//! Finds the writes that take the changes of some revisions back.

use std::collections::BTreeMap;

use etcd_client::proto::PbKeyValue;

use super::diff::KeyDifference;
use super::past::earlier::{differs, ended_leases};
use super::{History, Revisions, WriteChecksum};
use crate::base::Progress;
use crate::base::error::{Error, Kind, Result};
use crate::base::{Suggestion, message};
use crate::client::request::KeyRange;
use crate::client::{Connection, DELETE, Event, Pair};

/// Each difference has the key's state before the revisions as the old one, and the current state as the new one.
#[derive(Default)]
pub struct Undo {
    /// The keys that no other revision has written since.
    pub differences: Vec<KeyDifference>,
    /// The keys that were written or deleted since.
    pub conflicts: Vec<KeyDifference>,
    /// The number of keys whose earlier lease has ended. They would not exist any more, so they have no old state.
    pub expired: usize,
    /// Whether the revisions have written any key of the range.
    pub has_writes: bool,
}

/// A key that the revisions have written.
struct Written {
    /// From the state before the revisions to the state after them.
    change: KeyDifference,
    /// The state after the last write of another revision, if one follows.
    later: Option<Option<PbKeyValue>>,
}

impl Undo {
    /// The connection must have no deadline. Fails if the writes of the revisions do not have the `expected` checksum.
    pub async fn find(
        cluster: &Connection,
        range: &KeyRange,
        revisions: &Revisions,
        expected: Option<WriteChecksum>,
        progress: &Progress,
    ) -> Result<Self> {
        let keys = written_keys(cluster, range, revisions, expected, progress).await?;
        let ended = ended_leases(keys.values().map(|key| &key.change), cluster).await?;
        let mut undo = Self {
            has_writes: !keys.is_empty(),
            ..Self::default()
        };
        for Written { mut change, later } in keys.into_values() {
            if !differs(&change) {
                continue;
            }
            let expired = change.old.take_if(|old| ended.contains(&old.lease));
            undo.expired += usize::from(expired.is_some() && later.is_none());
            match later {
                _ if !differs(&change) => {}
                None => undo.differences.push(change),
                Some(current) => {
                    change.new = current;
                    undo.conflicts.extend(Some(change).filter(differs));
                }
            }
        }
        Ok(undo)
    }
}

async fn written_keys(
    cluster: &Connection,
    range: &KeyRange,
    revisions: &Revisions,
    expected: Option<WriteChecksum>,
    progress: &Progress,
) -> Result<BTreeMap<Vec<u8>, Written>> {
    // The previous values of the first revision are compacted with the revision before it.
    let start = revisions.first() - 1;
    let mut history = History::uncompacted(cluster.clone(), range.clone(), start).await?;
    let (last, current) = (revisions.last(), history.header().revision);
    if last > current {
        let message = format!("revision {last} does not exist: the current one is {current}");
        let kind = expected.map_or(Kind::NotFound, |_| Kind::ConditionNotMet);
        return Err(Error::new(kind, message).hint("check the cluster"));
    }
    let compacted = || {
        Error::failed(format!(
            "the state before revision {} is compacted",
            start + 1
        ))
        .hint(message!(
            "`{}` with --from FILE restores missing keys from a snapshot",
            Suggestion::on_cluster("undelete")
        ))
    };
    let mut keys: BTreeMap<Vec<u8>, Written> = BTreeMap::new();
    let mut checksum = WriteChecksum::default();
    while let Some(events) = history.next().await? {
        progress.advance(events.len() as u64);
        for Event {
            r#type,
            kv,
            prev_kv,
        } in events
        {
            let Some(kv) = kv else {
                continue;
            };
            let new = (r#type != DELETE).then(|| Pair::from(&kv).into());
            let is_selected = revisions.contains(kv.mod_revision);
            if is_selected {
                checksum.add(
                    kv.mod_revision,
                    &kv.key,
                    (r#type != DELETE).then_some(&*kv.value),
                );
            }
            let known = keys.get_mut(&*kv.key);
            if !is_selected {
                if let Some(known) = known {
                    known.later = Some(new);
                }
            } else if let Some(known) = known.filter(|known| known.later.is_none()) {
                known.change.new = new;
            } else if prev_kv.is_some() || new.is_some() && kv.create_revision == kv.mod_revision {
                // If another revision has written the key in between, its write stays.
                let old = prev_kv.as_ref().map(|kv| Pair::from(kv).into());
                let (change, later) = (KeyDifference { old, new }, None);
                keys.insert(kv.key.to_vec(), Written { change, later });
            } else {
                return Err(compacted());
            }
        }
    }
    if history.compact_revision() > start {
        return Err(compacted());
    }
    if expected.is_some_and(|expected| expected != checksum) {
        let message = "nothing was written: the writes of these revisions do not match --checksum";
        return Err(Error::new(Kind::ConditionNotMet, message).hint(
            "the undo command belongs to another cluster, the cluster was restored since, or the command was edited",
        ));
    }
    Ok(keys)
}
