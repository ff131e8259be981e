//! Finds keys whose earlier state differs from the current one.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use super::diff::KeyDifference;
use super::{History, KeySource, SortedKeys};
use crate::base::error::Result;
use crate::client::request::{GetRequest, KeyRange};
use crate::client::{Connection, DELETE, Pair};

/// Compares the range in `source` as of `revision`, or the current one if that is 0, with the cluster's current state.
pub async fn changes_since(
    source: KeySource,
    revision: i64,
    cluster: &Connection,
    range: &KeyRange,
    timeout: Duration,
) -> Result<Vec<KeyDifference>> {
    let read = async |source: KeySource, revision| {
        let request = GetRequest {
            revision,
            ..GetRequest::of(range.clone())
        };
        let convert = Box::new(|pair: Pair<'_>| Some(pair.into()));
        SortedKeys::start(source, request, timeout, convert).await
    };
    let (mut old, mut new) = tokio::try_join!(
        read(source, revision),
        read(KeySource::Cluster(cluster.clone()), 0)
    )?;
    let mut differences = Vec::new();
    loop {
        old.peek().await?;
        new.peek().await?;
        let (old, new) = old.take_first(&mut new);
        match (&old, &new) {
            (None, None) => return Ok(differences),
            (Some(old), Some(new)) if old.value == new.value => {}
            _ => differences.push(KeyDifference { old, new }),
        }
    }
}

/// A revision that has deleted keys.
#[derive(Clone, Copy, Debug)]
pub struct Deletion {
    pub revision: i64,
    /// The number of keys of the range that earlier revisions have deleted, and that are still missing.
    pub earlier: u64,
    pub previous: Option<PreviousDeletion>,
}

#[derive(Clone, Copy, Debug)]
pub struct PreviousDeletion {
    pub revision: i64,
    /// The revision before it. Some commands delete keys in several transactions: it is before the first one of these.
    pub before: i64,
}

/// The deletions in a range.
#[derive(Clone, Copy, Debug)]
pub enum Deletions {
    None,
    /// The last revision that has deleted keys, all of which had a lease.
    OnlyWithLease(i64),
    Last(Deletion),
}

/// Finds the last deletion in the range. In a range of several keys, those with a lease do not count: most of them have
/// expired.
pub async fn last_deletion(cluster: Connection, range: &KeyRange) -> Result<Deletions> {
    let mut history = History::start(cluster, range.clone(), 0, true).await?;
    // The missing keys, and the revisions that have deleted them.
    let (mut last, mut last_with_lease, mut missing) = (None, None, HashMap::new());
    while let Some(events) = history.next().await? {
        for event in events {
            let Some(kv) = event.kv else {
                continue;
            };
            if event.r#type != DELETE {
                missing.remove(&kv.key);
                continue;
            }
            let has_lease = event.prev_kv.is_none_or(|before| before.lease != 0);
            if has_lease && !range.is_single() {
                last_with_lease = Some(kv.mod_revision);
                continue;
            }
            last = Some(kv.mod_revision);
            missing.insert(kv.key, kv.mod_revision);
        }
    }
    let Some(revision) = last else {
        return Ok(last_with_lease.map_or(Deletions::None, Deletions::OnlyWithLease));
    };
    missing.retain(|_, deletion| *deletion < revision);
    let earlier = missing.len() as u64;
    let revisions: HashSet<_> = missing.into_values().collect();
    let previous = revisions.iter().max().map(|&revision| {
        let mut before = revision - 1;
        while revisions.contains(&before) {
            before -= 1;
        }
        PreviousDeletion { revision, before }
    });
    Ok(Deletions::Last(Deletion {
        revision,
        earlier,
        previous,
    }))
}
