//! Checks that a cluster has the writes in the files of a stopped member.
//!
//! Equal IDs do not prove this, because a restore with the same peer URLs and token produces the
//! same IDs. `files.rs` reads the newest writes into a `Tail`, this file reads their keys from the
//! cluster, and `verdict.rs` decides.

mod comparison;
mod files;
#[cfg(test)]
mod simulation;
mod suspicion;
mod tail;
mod verdict;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::kv::{self, GetRequest};
use etcdtool_client::{Connection, Error, Result, maintenance};
use futures_util::future::try_join_all;

use self::comparison::{KeyState, Reading, Readings, earlier_revision};
use self::tail::{Tail, Write, hash};
use self::verdict::Position;
use crate::Id;
use crate::member_files::{MemberFiles, State, WriteVerdict};

const CONCURRENT_READS: usize = 16;

/// Compares the files with the cluster that has this ID. Changes nothing.
pub async fn compare(files: &MemberFiles, cluster: Id, connection: &Connection) -> WriteVerdict {
    if matches!(files.state, State::InUse | State::Unreadable(_)) {
        return WriteVerdict::default();
    }
    let Some(tail) = files::read_tail(files) else {
        return WriteVerdict::Unknown(
            "the member's newest writes cannot be read from its files".to_owned(),
        );
    };
    let is_foreign = files.ids.is_some_and(|ids| Id(ids.cluster) != cluster);
    if let Some(verdict) = verdict::of_files(&tail, is_foreign) {
        return verdict;
    }
    match compare_tail(&tail, cluster, connection).await {
        Ok(verdict) => verdict,
        Err(error) => {
            WriteVerdict::Unknown(format!("the cluster cannot be read: {}", error.reason()))
        }
    }
}

/// Whether the database and the write-ahead log are both readable and contain no writes: no v2 or
/// v3 keys, users, roles or leases.
///
/// Debian's package leaves such data when it starts etcd during the installation.
pub fn is_unwritten(files: &MemberFiles) -> bool {
    let is_empty = |tail: Tail| {
        tail.revision <= 1 && tail.writes.is_empty() && !tail.is_partial && !tail.has_unread_entries
    };
    files.state == State::Sound
        && files::read_tail(files).is_some_and(is_empty)
        && files::has_other_data(files) == Some(false)
}

async fn compare_tail(tail: &Tail, cluster: Id, connection: &Connection) -> Result<WriteVerdict> {
    // Do a linearizable read first, so that the status below is up to date.
    kv::read_from_majority(&connection.with_command_timeout()).await?;
    let status = maintenance::status(&connection.with_command_timeout()).await?;
    let header = status.header.unwrap_or_default();
    if Id(header.cluster_id) != cluster {
        return Err(Error::failed("the endpoints belong to several clusters"));
    }
    let position = Position { revision: header.revision, index: status.raft_index };
    if let Some(verdict) = verdict::of_position(tail, position) {
        return Ok(verdict);
    }
    let mut readings = Vec::new();
    for writes in tail.writes.chunks(CONCURRENT_READS) {
        let reads: Vec<_> = writes.iter().map(|write| read(write, connection)).collect();
        readings.extend(try_join_all(reads).await?);
    }
    Ok(verdict::of_readings(tail, position, &readings))
}

/// Reads the written key from the cluster. Returns `None` if the user may not read it.
async fn read(write: &Write, connection: &Connection) -> Result<Option<Readings>> {
    let current = match read_at(write, 0, &connection.expecting_denials()).await {
        Err(error) if error.is(ServerError::PermissionDenied) => return Ok(None),
        current => current?,
    };
    let earlier = match earlier_revision(write, current) {
        Some(revision) => match read_at(write, revision, connection).await {
            Err(error) if error.is(ServerError::Compacted) => None,
            earlier => Some(earlier?),
        },
        None => None,
    };
    Ok(Some(Readings { current, earlier }))
}

/// Reads the written key at `revision`, or at the current revision if that is 0.
async fn read_at(write: &Write, revision: i64, connection: &Connection) -> Result<Reading> {
    let request = GetRequest { revision, limit: 1, ..GetRequest::of(write.keys.for_reading()) };
    let mut kv = connection.with_command_timeout().kv().await?;
    let response = kv.get(request.range.key(), Some(request.options())).await?;
    let current = response.header().map_or(i64::MAX, |header| header.revision());
    Ok(Reading {
        revision: if revision > 0 { revision } else { current },
        found: response.kvs().first().map(|key| KeyState {
            value: hash(key.value()),
            create_revision: key.create_revision(),
            mod_revision: key.mod_revision(),
        }),
    })
}
