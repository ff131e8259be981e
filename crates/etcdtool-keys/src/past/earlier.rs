//! Finds keys whose earlier state differs from the current one.

use std::collections::HashSet;
use std::time::Duration;

use etcdtool_client::base::Progress;
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use etcdtool_client::{Connection, Result};

use super::restoration::{LeftOut, take_unleased};
use crate::KeyChange;
use crate::write::expiry::missing_leases;
use crate::{KeySource, SortedKeys};

pub struct Changes {
    /// The writes that would restore the earlier state.
    pub writes: Vec<KeyChange>,
    /// The number of keys in the range, as (then, now).
    pub keys: (usize, usize),
}

/// Compares the range in `source` at `revision` (0 for the latest) with the cluster's current
/// state.
pub async fn changes_since(
    source: KeySource,
    revision: i64,
    cluster: &Connection,
    range: &KeyRange,
    timeout: Duration,
    progress: &Progress,
) -> Result<Changes> {
    let read = async |source: KeySource, revision| {
        let request = GetRequest { revision, ..GetRequest::of(range.clone()) };
        let convert = Box::new(|pair: Pair<'_>| Some(pair.into()));
        SortedKeys::start(source, request, timeout, convert).await
    };
    let (mut old, mut new) =
        tokio::try_join!(read(source, revision), read(KeySource::Cluster(cluster.clone()), 0))?;

    let mut writes = Vec::new();
    let mut keys_then = 0;
    let mut keys_now = 0;
    loop {
        old.peek().await?;
        new.peek().await?;
        let (then, now) = old.take_first(&mut new);
        if then.is_none() && now.is_none() {
            return Ok(Changes { writes, keys: (keys_then, keys_now) });
        }

        keys_then += usize::from(then.is_some());
        keys_now += usize::from(now.is_some());
        progress.advance(1);
        let change = KeyChange { current: now, wanted: then };
        if change.is_needed() {
            writes.push(change);
        }
    }
}

/// The leases of the wanted states that have expired or were revoked.
pub(crate) async fn ended_leases(
    writes: impl Iterator<Item = &KeyChange>,
    cluster: &Connection,
) -> Result<HashSet<i64>> {
    let leases: HashSet<_> = writes
        .filter_map(|it| it.wanted.as_ref())
        .map(|kv| kv.lease)
        .filter(|it| *it != 0)
        .collect();
    missing_leases(leases, cluster).await
}

/// Counts the keys by whether their old lease still exists.
pub async fn count_by_lease(keys: &[KeyChange], cluster: &Connection) -> Result<LeftOut> {
    let leases = ended_leases(keys.iter(), cluster).await?;
    let states = keys.iter().filter_map(|key| key.wanted.as_ref());
    let ended = states.filter(|old| leases.contains(&old.lease)).count();
    Ok(LeftOut { alive: keys.len() - ended, ended })
}

/// Checks which of the old leases have ended, and passes them to `take_unleased`.
pub async fn replace_ended_leases(
    writes: &mut Vec<KeyChange>,
    cluster: &Connection,
) -> Result<Vec<KeyChange>> {
    let ended = ended_leases(writes.iter(), cluster).await?;
    Ok(take_unleased(writes, &ended))
}
