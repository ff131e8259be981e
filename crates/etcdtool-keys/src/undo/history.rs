//! Reads the history and leases needed to undo the changes of some revisions.

use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::{Progress, Unit};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Connection, Error, Result};

use crate::past::Access;
use crate::past::backups::Backups;
use crate::past::earlier::{changes_since, ended_leases};
use crate::past::history::{ChosenTimeline, Start, each_change_in};
use crate::past::revert::changes::{Undo, WrittenKeys};
use crate::{History, KeyFile, Revisions, WriteChecksum, count_keys};

/// Plans the undo of `revisions`. Fails if their writes do not match the `expected` checksum. The
/// connection must have no deadline.
pub async fn find_undo(
    cluster: &Connection,
    range: &KeyRange,
    revisions: &Revisions,
    expected: Option<WriteChecksum>,
    progress: &Progress,
) -> Result<Undo> {
    // Start one revision earlier, so that the watch also reports a compaction at the first
    // revision. That compaction removes the values which the first revision replaced.
    let start = revisions.first() - 1;
    let mut history = History::uncompacted(cluster.clone(), range.clone(), start).await?;
    let last = revisions.last();
    let current = history.header().revision;
    if last > current {
        let message = format!("revision {last} does not exist: the current one is {current}");
        let kind = expected.map_or(Kind::NotFound, |_| Kind::ConditionNotMet);
        return Err(Error::new(kind, message).with_reason(Reason::FutureRevision).hint(
            "check that this is the right cluster, and that it has not been restored since",
        ));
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

/// Like `find_undo`, for the writes that `history --backups` lists under these revisions.
pub async fn find_saved_undo(
    backups: &Backups,
    range: &KeyRange,
    revisions: &Revisions,
    expected: Option<WriteChecksum>,
    access: &Access<'_>,
) -> Result<Undo> {
    let first = revisions.first();
    let cluster = access.connector.endless_connection();
    let timeout = access.connector.settings().command_timeout;
    let start = Start { at: None, revision: first, selects: true };
    let chosen = Box::pin(ChosenTimeline::find(backups, start, access)).await?;
    access.refuse_other_cluster(chosen.backups.cluster).await?;

    let progress = || access.storage.reporter().progress("searching", None, Unit::Items);
    if chosen.is_live {
        let before = GetRequest {
            revision: (first - 1).max(1),
            ..GetRequest::of(KeyRange::single(range.for_reading().key()))
        };
        let read = count_keys(cluster.clone(), before, timeout).await;
        if !read.is_err_and(|error| error.is(ServerError::Compacted)) {
            return find_undo(&cluster, range, revisions, expected, &progress()).await;
        }
    }

    let file = KeyFile::new(chosen.database(first, revisions.last(), &access.storage)?);
    let mut keys = WrittenKeys::new(revisions);
    each_change_in(&file, range, |event| keys.add(&event))?;
    keys.check(0, expected)?;

    let since = changes_since(file.into(), 0, &cluster, range, timeout, &progress()).await?;
    for change in since.writes {
        keys.set_current(change.key(), change.current.clone());
    }
    let ended = ended_leases(keys.changes(), &cluster).await?;
    Ok(keys.plan(&ended))
}
