//! Checks that a cluster has the writes in the files of a stopped member.
//!
//! The IDs do not show that: a restore with the same peer URLs and token has the same ones. So the position of the files and their
//! newest writes are compared with the cluster.

use std::collections::{HashSet, VecDeque};
use std::hash::{DefaultHasher, Hasher};

use etcd_files::{Action, Backend, LogContent, MappedFile, Operation, Request};

use super::member_files::{History, MemberFiles, State};
use crate::base::error::{Error, Result, ServerError};
use crate::base::printable;
use crate::client::request::{GetRequest, KeyRange};
use crate::client::{self, Connection};

/// The number of changes that are taken from the end of the database, and of the write-ahead log.
const MAX_CHANGES: usize = 2000;
/// One equal key can be a coincidence, such as a heartbeat with a constant value.
const ENOUGH_MATCHES: usize = 16;

/// A put in the files.
struct Put {
    key: Vec<u8>,
    /// The hash of the value.
    value: u64,
    /// The write-ahead log has none.
    revision: Option<i64>,
    has_lease: bool,
}

/// The end of the history in the files.
#[derive(Default)]
struct Tail {
    /// 0 without a database that can be read.
    revision: i64,
    /// The last entry that is known to be committed.
    index: u64,
    /// The last puts of the keys in the database, the newest first.
    stored: Vec<Put>,
    /// The committed puts that only the write-ahead log has, the newest first.
    logged: Vec<Put>,
    /// Whether there can be further keys.
    is_partial: bool,
}

/// Compares the files with the cluster that has this ID, in hex. It only reads.
pub async fn compare(files: &MemberFiles, cluster_id: &str, connection: &Connection) -> History {
    if matches!(files.state, State::InUse | State::Unreadable(_)) {
        return History::default();
    }
    let Some(tail) = Tail::read(files) else {
        return History::Unknown("its newest writes cannot be read from the files".to_owned());
    };
    if tail.stored.is_empty() && tail.logged.is_empty() && !tail.is_partial {
        return History::Shared("its files have no keys".to_owned());
    }
    let own = files.ids.map(|it| format!("{:x}", it.cluster));
    if own.is_some_and(|it| it != cluster_id) {
        return History::Differs("its files have keys of another cluster".to_owned());
    }
    let compared = tail.compare(files.applied_index, cluster_id, connection);
    compared.await.unwrap_or_else(|error| {
        History::Unknown(format!("the cluster cannot be read: {}", error.reason()))
    })
}

impl Tail {
    /// `None` if neither the database nor the write-ahead log is intact.
    fn read(files: &MemberFiles) -> Option<Self> {
        let is_damaged = matches!(files.state, State::DatabaseDamaged(_));
        let mut tail = Self {
            index: files.applied_index,
            is_partial: is_damaged,
            ..Self::default()
        };
        let has_database = tail.read_database(files, is_damaged).is_some();
        if !has_database && !is_damaged && files.applied_index > 0 {
            return None;
        }
        let Ok(log) = LogContent::read_intact(&files.wal(), None) else {
            return Some(tail);
        };
        if log.damage.is_some() && (!has_database || files.applied_index == 0) {
            return None;
        }
        tail.index = tail.index.max(log.commit_index);
        let after = if has_database { files.applied_index } else { 0 };
        let mut puts = VecDeque::new();
        let read = log.entries_after(after, |entry| {
            if entry.index <= log.commit_index
                && let Some(Action::Write(write)) =
                    Request::decode(entry.request).map(|it| it.action)
            {
                apply(&write, &mut puts);
            }
        });
        tail.logged.extend(puts.into_iter().rev());
        (read.is_ok() || log.damage.is_some()).then_some(tail)
    }

    /// `None` if the database is missing or damaged.
    fn read_database(&mut self, files: &MemberFiles, is_damaged: bool) -> Option<()> {
        let file = MappedFile::open(files.database()).ok()?;
        let backend = Backend::parse(&file).ok()?;
        self.revision = backend.revision().ok()?;
        if is_damaged {
            return None;
        }
        let mut records = VecDeque::new();
        for record in backend.records() {
            records.push_back(record.ok()?);
            if records.len() > MAX_CHANGES {
                records.pop_front();
                self.is_partial = true;
            }
        }
        let mut keys = HashSet::new();
        let last = records.iter().rev().filter(|it| keys.insert(it.key));
        let last = last.filter(|it| !it.is_deletion && !it.key.is_empty());
        self.stored.extend(last.map(|it| Put {
            key: it.key.to_vec(),
            value: hash(it.value),
            revision: Some(it.revision.main),
            has_lease: it.lease != 0,
        }));
        file.check_complete().ok()
    }

    async fn compare(
        &self,
        applied_index: u64,
        cluster_id: &str,
        connection: &Connection,
    ) -> Result<History> {
        // After this read the member's status is current.
        client::read_from_majority(&connection.with_command_timeout()).await?;
        let status = client::status(&connection.with_command_timeout()).await?;
        let header = status.header.unwrap_or_default();
        if format!("{:x}", header.cluster_id) != cluster_id {
            return Err(Error::failed("the endpoints belong to several clusters"));
        }
        let (own, revision, index) = (self.revision, header.revision, status.raft_index);
        if revision < own {
            return Ok(History::Differs(format!(
                "its files have revision {own}, and the cluster only {revision}"
            )));
        }
        // Each revision needs a log entry. A restore keeps the revision, and counts the entries from 1 again.
        let since = if own > 0 { revision.abs_diff(own) } else { 0 };
        if index < self.index.max(applied_index.saturating_add(since)) {
            return Ok(History::Differs(format!(
                "the cluster's revision {revision} at log entry {index} does not continue its entry {}, as after a restore",
                self.index
            )));
        }
        let logged = find(&self.logged, 0, connection).await?;
        let stored = match find(&self.stored, own, connection).await {
            Err(error) if error.is(ServerError::Compacted) => {
                find(&self.stored, 0, connection).await
            }
            found => found,
        };
        Ok(match (stored?, logged) {
            (Err(objection), _) | (_, Err(objection)) => objection,
            (Ok(0), Ok(0)) => History::Unknown(
                "the cluster has none of its newest writes, or has overwritten them".to_owned(),
            ),
            _ => History::Shared(format!(
                "the cluster is at revision {revision}, and has the newest writes in its files"
            )),
        })
    }
}

/// The number of puts that the cluster has at a revision, 0 for the current one; or the objection to a shared history.
///
/// A put that the cluster has shows that it has the earlier ones, too. So only the puts after the first match need an explanation.
async fn find(
    puts: &[Put],
    revision: i64,
    connection: &Connection,
) -> Result<std::result::Result<usize, History>> {
    let (mut matches, mut overwritten) = (0, HashSet::new());
    for put in puts {
        let request = GetRequest {
            revision,
            ..GetRequest::of(KeyRange::single(put.key.clone()))
        };
        let mut kv = connection.with_command_timeout().kv().await?;
        let response = kv.get(put.key.clone(), Some(request.options())).await?;
        let found = response.kvs().first();
        let is_equal = found.is_some_and(|it| {
            hash(it.value()) == put.value && put.revision.is_none_or(|own| own == it.mod_revision())
        });
        let is_not_newer = found.is_some_and(|it| put.revision >= Some(it.mod_revision()));
        let key = printable(&put.key);
        if !is_equal && (revision > 0 || is_not_newer) {
            let reason = format!("the cluster lacks its last write of the key {key}");
            return Ok(Err(History::Differs(reason)));
        }
        let is_missing = found.is_none() && !put.has_lease;
        if matches == 0 && (is_missing || (is_equal && overwritten.contains(&put.key))) {
            let reason =
                format!("its last write of the key {key} was undone, or never reached the cluster");
            return Ok(Err(History::Unknown(reason)));
        }
        if is_equal {
            matches += 1;
        } else {
            overwritten.insert(&put.key);
        }
        if matches == ENOUGH_MATCHES {
            break;
        }
    }
    Ok(Ok(matches))
}

/// Keeps the last puts whose keys were not deleted. A transaction is taken to succeed.
fn apply(write: &Operation<'_>, puts: &mut VecDeque<Put>) {
    match write {
        Operation::Put {
            key,
            value: Some(value),
            lease,
        } => {
            if puts.len() == MAX_CHANGES {
                puts.pop_front();
            }
            puts.push_back(Put {
                key: key.to_vec(),
                value: hash(value),
                revision: None,
                has_lease: *lease != Some(0),
            });
        }
        Operation::Delete { key, end } => {
            let range = match *end {
                [] => KeyRange::single(*key),
                [0] => KeyRange::from_key(*key),
                end => KeyRange::between(*key, end),
            };
            puts.retain(|it| !range.contains(&it.key));
        }
        Operation::Txn { success, .. } => success.iter().for_each(|it| apply(it, puts)),
        Operation::Put { .. } | Operation::ReadRevision => {}
    }
}

fn hash(value: &[u8]) -> u64 {
    let mut hasher = DefaultHasher::new();
    hasher.write(value);
    hasher.finish()
}
