//! Sends a plan as one transaction, or as several.

use etcdtool_client::base::counted;
use etcdtool_client::base::error::ServerError;
use etcdtool_client::kv::{Batch, Compare, OPERATIONS};
use etcdtool_client::{Connection, Error, Result};
use tokio_util::sync::CancellationToken;

use super::Plan;
use crate::KeyChange;
use crate::past::deletion::arrange_for_deletion;
use crate::write::request_size::{DEFAULT_BYTES, RequestSize};
use crate::{Revisions, WriteChecksum};

/// A transaction with nested ones has half of the servers' limit for itself, and half for each of
/// those.
const NESTED_OPERATIONS: usize = OPERATIONS / 2;
/// The first write is not nested.
const MAX_NESTED_WRITES: usize = NESTED_OPERATIONS * (NESTED_OPERATIONS - 1);
/// A transaction of `--batched` takes no further write above this size.
const BATCH_BYTES: usize = 1 << 20;

const BATCHED: &str = "add --batched, which writes in several revisions";
const NO_NESTING: &str = "more changes need nested transactions, which a logged-in user can use only if all members report etcd 3.4.42, 3.5.28, 3.6.9 or later";

/// The writes that the cluster has confirmed.
#[derive(Debug, Default)]
pub struct ConfirmedWrites {
    pub keys: u64,
    pub revisions: Revisions,
    pub checksum: WriteChecksum,
}

impl ConfirmedWrites {
    fn add(&mut self, revision: i64, changes: &[&KeyChange]) {
        for change in changes {
            let value = change.wanted.as_ref().map(|new| new.value.as_slice());
            self.checksum.add(revision, change.key(), value);
        }
        self.keys += changes.len() as u64;
        self.revisions.add(revision);
    }
}

fn size_of<'a>(changes: impl IntoIterator<Item = &'a KeyChange>) -> RequestSize {
    let mut size = RequestSize::default();
    for change in changes {
        size.add(&change.write());
    }
    size
}

impl Plan {
    /// Whether the writes need nested transactions, and may use them.
    async fn nests(&self, connection: &Connection) -> bool {
        self.changes.len() > OPERATIONS && connection.may_nest().await
    }

    /// Warnings about the default limits that the plan exceeds.
    pub async fn size_warnings(&self, is_batched: bool, connection: &Connection) -> Vec<String> {
        let size = size_of(&self.changes);
        if let Some(oversized) = size.oversized() {
            return vec![format!("{oversized}, unless the servers' --max-request-bytes is raised")];
        }
        if is_batched {
            return Vec::new();
        }

        let mut warnings = Vec::new();
        let nests = self.nests(connection).await;
        let limit = if nests { MAX_NESTED_WRITES } else { OPERATIONS };
        if self.changes.len() > limit {
            let changes = counted(self.changes.len(), "change", "changes");
            let why = if nests { String::new() } else { format!("; {NO_NESTING}") };
            warnings.push(format!(
                "the plan has {changes}, but a transaction holds only {limit} unless the servers' --max-txn-ops is raised: {BATCHED}{why}"
            ));
        }
        let payload: usize = self.changes.iter().map(|change| change.write().size()).sum();
        if payload > DEFAULT_BYTES
            || (size.bytes > DEFAULT_BYTES && self.transaction(nests, None).bytes() > DEFAULT_BYTES)
        {
            warnings.push(format!(
                "the plan is larger than 1.5 MiB, so it fails unless the servers' --max-request-bytes is raised: {BATCHED}"
            ));
        }
        warnings
    }

    /// The puts and the deletions, each in the order of their keys.
    fn puts_and_deletions(&self) -> (Vec<&KeyChange>, Vec<&KeyChange>) {
        self.changes.iter().partition(|change| change.wanted.is_some())
    }

    fn transaction(&self, nests: bool, fence: Option<&Compare>) -> Batch {
        let fence = Vec::from_iter(fence.cloned());
        let limit = if nests { NESTED_OPERATIONS } else { OPERATIONS };
        let ranges = self.stretches.ranges(limit - fence.len());
        let mut batch = Batch::unwritten_since(self.revision, &ranges, &fence);
        // Begin with a put, because many versions of etcd ignore their quota if all puts are
        // nested.
        let (puts, deletions) = self.puts_and_deletions();
        for change in puts.into_iter().chain(deletions) {
            batch.add(&[], &[change.write()]);
        }
        batch
    }

    /// Sends one transaction, and returns whether its conditions held. `fence` is a further
    /// condition. The connection must have no deadline.
    pub async fn send(
        &self,
        fence: Option<&Compare>,
        connection: &Connection,
        written: &mut ConfirmedWrites,
    ) -> Result<bool> {
        let size = size_of(&self.changes);
        size.check(BATCHED)?;
        let nests = self.nests(connection).await;
        let batch = self.transaction(nests, fence);
        let connection = connection.with_command_timeout();
        let sent = if nests {
            connection.write_atomically(&batch).await
        } else {
            connection.write(&batch).await
        };
        let answer = sent.map_err(|error| {
            let lacks_nesting = error.is(ServerError::TooManyOperations)
                && !nests
                && self.changes.len() > OPERATIONS;
            let error = size.explain(error.into(), BATCHED);
            if lacks_nesting { error.add_hint(NO_NESTING) } else { error }
        })?;
        if answer.succeeded {
            written.add(answer.revision, &Vec::from_iter(&self.changes));
        }
        Ok(answer.succeeded)
    }

    /// Like [`Self::send`], but with one transaction after the other, until a condition fails or a
    /// stop arrives. Each key has a condition of its own.
    pub async fn send_in_batches(
        &self,
        fence: Option<&Compare>,
        connection: &Connection,
        stop: &CancellationToken,
        written: &mut ConfirmedWrites,
    ) -> Result<bool> {
        // A value that the servers refuse must fail before anything is written. The deletions come
        // last, so that no key is missing before its replacement exists.
        let (mut puts, mut deletions) = self.puts_and_deletions();
        puts.sort_by_key(|put| std::cmp::Reverse(put.write().size().max(BATCH_BYTES)));
        arrange_for_deletion(&mut deletions);

        let fence = Vec::from_iter(fence.cloned());
        let mut limit = OPERATIONS - fence.len();
        for mut rest in [puts.as_slice(), &deletions] {
            while !rest.is_empty() && !stop.is_cancelled() {
                let batch = first_batch(rest, limit, &fence);
                let (sent, later) = rest.split_at(batch.len());
                match connection.with_command_timeout().write(&batch).await {
                    Ok(answer) if !answer.succeeded => return Ok(false),
                    Ok(answer) => {
                        written.add(answer.revision, sent);
                        rest = later;
                    }
                    Err(error) if sent.len() > 1 && error.is_request_too_large() => {
                        limit = sent.len() / 2;
                    }
                    Err(error) if written.keys == 0 && error.is(ServerError::TooLarge) => {
                        return Err(size_of(sent.iter().copied())
                            .explain(error.into(), "make the largest value smaller"));
                    }
                    Err(error) => return Err(Error::from(error).after_writing(written.keys)),
                }
            }
        }
        Ok(true)
    }
}

/// The first changes that fit into one transaction, and at least one.
fn first_batch(changes: &[&KeyChange], limit: usize, fence: &[Compare]) -> Batch {
    let mut batch = Batch::guarded(fence);
    for change in changes.iter().take(limit) {
        let write = change.write();
        if !batch.is_empty() && batch.bytes() + write.size() > BATCH_BYTES {
            break;
        }
        batch.add(&[change.condition()], &[write]);
    }
    batch
}
