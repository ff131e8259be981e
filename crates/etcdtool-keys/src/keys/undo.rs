//! Reads the history and the leases that decide how the changes of some revisions are taken back.

use super::past::earlier::ended_leases;
use super::past::revert::changes::{Undo, WrittenKeys};
use super::{History, Revisions, WriteChecksum};
use crate::base::Progress;
use crate::base::error::{Error, Kind, Result};
use crate::client::Connection;
use crate::client::request::KeyRange;

/// The connection must have no deadline. Fails if the writes of the revisions do not have the `expected` checksum.
pub async fn find_undo(
    cluster: &Connection,
    range: &KeyRange,
    revisions: &Revisions,
    expected: Option<WriteChecksum>,
    progress: &Progress,
) -> Result<Undo> {
    // The previous values of the first revision are compacted with the revision before it.
    let start = revisions.first() - 1;
    let mut history = History::uncompacted(cluster.clone(), range.clone(), start).await?;
    let (last, current) = (revisions.last(), history.header().revision);
    if last > current {
        let message = format!("revision {last} does not exist: the current one is {current}");
        let kind = expected.map_or(Kind::NotFound, |_| Kind::ConditionNotMet);
        return Err(Error::new(kind, message).hint("check the cluster"));
    }
    let mut keys = WrittenKeys::new(revisions);
    while let Some(events) = history.next().await? {
        progress.advance(events.len() as u64);
        events.iter().try_for_each(|event| keys.add(event))?;
    }
    keys.check(history.compact_revision(), expected)?;
    let ended = ended_leases(keys.changes(), cluster).await?;
    Ok(keys.plan(&ended))
}
