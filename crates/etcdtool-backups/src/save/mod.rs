//! Snapshots of a member's database, with the checksum verified.

mod checksum;
mod encoded;
mod spool;
mod writer;

use bytes::Bytes;
use etcd_client::proto::PbStatusResponse;

use self::checksum::{Checksum, Damage};
pub use self::encoded::{Check, Destination, Encoded, Stored, damaged_database, encode};
pub use self::spool::{Spool, check_room, spooled};
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::Draft;
use etcdtool_client::base::{Progress, Reporter, Unit};
use etcdtool_client::maintenance::{self, SnapshotChunk};
use etcdtool_client::{Connection, Error, Messages, Result};

use self::writer::Writer;

/// A complete snapshot.
#[derive(Clone, Debug)]
pub struct Fetched {
    /// In bytes, with the 32 of the checksum.
    pub size: u64,
    pub sha256: [u8; 32],
    /// Version of the storage format; empty before etcd 3.6.
    pub version: String,
}

/// Fetches a snapshot and passes each chunk to `write`, with the checksum at the end.
pub async fn copy(
    connection: &Connection,
    reporter: &Reporter,
    mut write: impl AsyncFnMut(&[u8]) -> Result<()>,
) -> Result<Fetched> {
    let mut stream = Stream::open(connection, reporter).await?;
    let mut checksum = Checksum::default();
    while let Some((chunk, _)) = stream.next().await? {
        write(&chunk).await?;
        checksum.add(&chunk);
        // Let the caller notice a signal, because behind a slow reader the next chunk is always
        // ready.
        tokio::task::yield_now().await;
    }
    stream.finish(checksum)
}

/// Fetches a snapshot into a file. The caller finishes the file.
pub async fn save(connection: &Connection, reporter: &Reporter, draft: &Draft) -> Result<Fetched> {
    let mut stream = Stream::open(connection, reporter).await?;
    let mut writer = Writer::start(draft)?;
    let mut is_reserved = false;
    while let Some((chunk, total)) = stream.next().await? {
        if !is_reserved {
            draft.reserve(total)?;
            is_reserved = true;
        }
        if !writer.add(chunk).await {
            break;
        }
    }
    stream.finish(writer.finish().await?)
}

struct Stream {
    chunks: Messages<SnapshotChunk>,
    reporter: Reporter,
    progress: Option<Progress>,
    version: String,
}

impl Stream {
    async fn open(connection: &Connection, reporter: &Reporter) -> Result<Self> {
        Ok(Self {
            chunks: maintenance::snapshot(connection).await?,
            reporter: reporter.clone(),
            progress: None,
            version: String::new(),
        })
    }

    /// Returns the next chunk, and the number of bytes from its start to the end of the snapshot.
    async fn next(&mut self) -> Result<Option<(Bytes, u64)>> {
        let Some(chunk) = self.chunks.message().await? else {
            return Ok(None);
        };
        let length = chunk.blob.len() as u64;
        let total = chunk.remaining_bytes.saturating_add(length);
        let reporter = &self.reporter;
        self.progress
            .get_or_insert_with(|| reporter.progress("saving", Some(total), Unit::Bytes))
            .advance(length);
        self.version = chunk.version;
        Ok(Some((chunk.blob, total)))
    }

    fn finish(self, checksum: Checksum) -> Result<Fetched> {
        let size = checksum.size();
        let sha256 = checksum.verify().map_err(|damage| damaged(damage, size))?;
        Ok(Fetched { size, sha256, version: self.version })
    }
}

fn damaged(damage: Damage, size: u64) -> Error {
    let (cause, etcdctl_message) = match damage {
        Damage::NoChecksum => {
            ("it ends without a checksum", format!("sha256 checksum not found [bytes: {size}]"))
        }
        Damage::WrongChecksum => (
            "its SHA-256 checksum does not match its content",
            "the sha256 checksum does not match".to_owned(),
        ),
    };
    Error::failed("the snapshot is damaged")
        .cause(Stage::Transport, None, cause)
        .hint("try again, or use another member")
        .etcdctl_message(etcdctl_message)
}

/// How many log entries a member may lag and still count as up to date, because members are not
/// queried at the same moment.
const NEAR: u64 = 1000;

/// Chooses the member to take a snapshot from: one with a leader that is up to date, preferably a
/// follower, which the work disturbs least. If no member has a leader, the one with the most data.
pub fn choose<'a, T>(
    answers: impl Iterator<Item = (T, &'a PbStatusResponse)> + Clone,
) -> Option<T> {
    let last = answers.clone().map(|(_, status)| status.raft_index).max().unwrap_or(0);
    let rank = |status: &PbStatusResponse| {
        let has_no_leader = status.leader == 0;
        let behind = last.saturating_sub(status.raft_applied_index);
        let behind = if has_no_leader || behind > NEAR { behind } else { 0 };
        let id = status.header.as_ref().map_or(0, |header| header.member_id);
        (has_no_leader, behind, status.is_learner, id == status.leader)
    };
    let best = answers.min_by_key(|(_, status)| rank(status));
    best.map(|(member, _)| member)
}

#[cfg(test)]
mod tests {
    use etcd_client::proto::PbResponseHeader;

    use super::*;

    /// `members` are the ID, the leader and the last log entry of each; 9 is a learner.
    fn chosen(members: &[(u64, u64, u64)]) -> Option<u64> {
        let status = |&(id, leader, index): &(u64, u64, u64)| PbStatusResponse {
            header: Some(PbResponseHeader { member_id: id, ..PbResponseHeader::default() }),
            leader,
            raft_index: index,
            raft_applied_index: index,
            is_learner: id == 9,
            ..PbStatusResponse::default()
        };
        let statuses: Vec<_> = members.iter().map(|it| (it.0, status(it))).collect();
        choose(statuses.iter().map(|(id, status)| (*id, status)))
    }

    #[test]
    fn an_up_to_date_follower_is_chosen() {
        for (members, expected) in [
            (&[(1, 1, 5000), (2, 1, 4990), (3, 1, 5000)][..], Some(2)),
            (&[(1, 1, 5000), (2, 1, 100), (9, 1, 5000)], Some(1)),
            (&[(3, 0, 5000), (9, 1, 5000), (1, 1, 5000)], Some(1)),
            (&[(1, 0, 5000), (9, 1, 5000)], Some(9)),
            (&[(1, 0, 9000), (2, 1, 200), (3, 1, 300)], Some(3)),
            (&[(1, 0, 5000), (2, 0, 5001)], Some(2)),
            (&[], None),
        ] {
            assert_eq!(chosen(members), expected, "{members:?}");
        }
    }
}
