//! Compares the keys of both clusters side by side, and writes the differences.

use std::collections::HashSet;
use std::sync::{Arc, Mutex};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::Progress;
use etcdtool_client::cluster::{Position, Witness};
use etcdtool_client::concurrency::lease_of_key;
use etcdtool_client::kv::{Compare, GetRequest, KeyRange, Pair, Write};
use etcdtool_client::{Connection, Error, Result};
use schemars::JsonSchema;
use serde::Serialize;

use super::checkpoint::is_checkpoint;
use super::leases::{CONCURRENT_CALLS, Counterpart, Leases};
use super::{CHECKPOINT_PREFIX, SharedStats, source_error, write_error};
use crate::CountedKeys;
use crate::past::deletion::arrange_for_deletion;
use crate::write::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};
use crate::write::expiry::LeaseChanges;
use crate::write::pruning::{PrefixCheck, PrefixMistake};
use crate::{PrefixRewrite, ScanOptions, SortedKeys};

/// The maximum size of the keys that wait for the grant of their leases, in bytes.
const MAX_WAITING: usize = 4 << 20;

/// The number of keys by difference.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct Differences {
    /// Source revision at which the keys were compared.
    pub revision: i64,
    /// Number of keys that the destination lacks.
    pub new: u64,
    /// Number of keys with another value or lease at the destination.
    pub changed: u64,
    /// Number of equal keys.
    pub equal: u64,
    /// Number of keys that only the destination has.
    pub extra: u64,
    /// Number of the extra keys that the mirror would delete. Without `--once` and `--prune`, it
    /// can delete more of them.
    #[serde(rename = "deletes")]
    pub removed: u64,
    /// Differences that were not written, because the key has changed since it was read.
    #[serde(skip)]
    pub unmet: u64,
    /// Number of keys that have a lease at the source but end up without one at the destination.
    #[serde(skip)]
    pub leases_dropped: u64,
    /// The keys at the destination that begin or cease to expire.
    #[serde(skip)]
    pub lease_changes: LeaseChanges,
    /// The extra keys that expire by themselves, because their counterpart is no longer renewed.
    #[serde(skip)]
    pub(super) expiring: u64,
    /// The checkpoint's number of extra keys, if more remain after deletions may have been missed.
    #[serde(skip)]
    pub(super) earlier_extra: Option<u64>,
    /// Set if a wrong prefix is the likely reason for the deletions of `--prune`.
    #[serde(skip)]
    pub(super) mistake: Option<PrefixMistake>,
}

impl Differences {
    /// The number of extra keys that stay at the destination.
    pub(super) fn kept(&self) -> u64 {
        self.extra - self.removed
    }

    /// The number of extra keys that stay at the destination, and do not expire.
    pub(super) fn lasting(&self) -> u64 {
        self.kept() - self.expiring
    }
}

/// Which of the extra keys are deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Delete {
    None,
    /// Only keys that the source had in this revision range, which means that the mirror wrote
    /// them.
    Mirrored {
        first: i64,
        last: i64,
    },
    All,
}

pub(super) struct Comparison<'a> {
    pub(super) source: &'a Connection,
    pub(super) destination: &'a Connection,
    pub(super) rewrite: &'a PrefixRewrite,
    pub(super) leases: &'a Leases,
    pub(super) delete: Delete,
    /// Whether to write a key only if it is unchanged since it was read. Set with a checkpoint
    /// file, where no checkpoint key guards the transactions, so a late copy of one could
    /// otherwise overwrite a newer value.
    pub(super) is_conditional: bool,
    pub(super) bulk_options: BulkOptions,
    /// The newest write among the keys of the source.
    pub(super) newest: Arc<Mutex<Option<Witness>>>,
    pub(super) stats: &'a SharedStats,
    pub(super) progress: Progress,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct WriteSize {
    is_put: bool,
    bytes: usize,
}

impl WriteSize {
    pub(super) fn of(write: &Write<'_>) -> Self {
        Self { is_put: matches!(write, Write::Put { .. }), bytes: write.size() }
    }

    /// Counts the write as done.
    pub(super) fn count(self, begins_transaction: bool, stats: &SharedStats) {
        stats.update(|stats| {
            stats.transactions += u64::from(begins_transaction);
            stats.bytes += self.bytes as u64;
            stats.puts += u64::from(self.is_put);
            stats.deletes += u64::from(!self.is_put);
        });
    }
}

/// The keys that wait for the grant of their leases, so that many grants share a round trip.
#[derive(Default)]
struct Waiting {
    keys: Vec<(PbKeyValue, Counterpart)>,
    bytes: usize,
}

impl Comparison<'_> {
    /// Compares all keys. With `bulk`, the differences are written.
    pub(super) async fn run(
        &self,
        bulk: Option<&mut BulkWriter<WriteSize>>,
    ) -> Result<Differences> {
        self.compare(self.open().await?, bulk).await
    }

    /// Like `run`, but returns `None` if the source no longer continues the timeline of `known`.
    /// The source may restart during the first read, so only a check after that read shows which
    /// timeline the keys belong to.
    pub(super) async fn run_in(
        &self,
        known: &Position,
        bulk: &mut BulkWriter<WriteSize>,
    ) -> Result<Option<Differences>> {
        let keys = self.open().await?;
        let now = Position::ask_for(self.source, &KeyRange::single(self.rewrite.from())).await;
        if now.map_err(source_error)?.has_left(known) {
            return Ok(None);
        }
        self.compare(keys, Some(bulk)).await.map(Some)
    }

    pub(super) fn newest_write(&self) -> Option<Witness> {
        self.newest.lock().ok()?.clone()
    }

    async fn compare(
        &self,
        mut keys: BothKeys,
        mut bulk: Option<&mut BulkWriter<WriteSize>>,
    ) -> Result<Differences> {
        let revision = keys.source.revision();
        self.stats.see_source(revision);
        let mut differences = Differences { revision, ..Differences::default() };

        let mut prefixes = PrefixCheck::new(self.rewrite.from(), self.rewrite.to());
        let mut waiting = Waiting::default();
        let mut stale = Vec::new();
        let mut locks = CountedKeys::default();
        let mut used_leases = HashSet::new();
        // The counterpart of each extra key that has one, and is not deleted.
        let mut extra_leases = Vec::new();
        let read_at = keys.destination.revision();

        loop {
            match keys.next().await? {
                (None, None) => break,
                (Some(new), old) => {
                    prefixes.add_source_key(&new.key);
                    let lease = self.leases.ids.counterpart(new.lease);
                    if lease.id != 0 {
                        used_leases.insert(lease.id);
                    }
                    let is_equal = self.count(&new, old.as_ref(), lease, &mut differences);
                    let Some(bulk) = &mut bulk else {
                        continue;
                    };

                    self.leases.set_copy(&new.key, self.own_lease(old.as_ref()));
                    if is_equal {
                        continue;
                    }
                    if self.leases.note_use(lease.id) {
                        let put = Write::Put { key: &new.key, value: &new.value, lease: lease.id };
                        differences.unmet += self.write(bulk, put, read_at).await?;
                        continue;
                    }
                    waiting.bytes += new.key.len() + new.value.len();
                    waiting.keys.push((new, lease));
                    if waiting.keys.len() >= CONCURRENT_CALLS || waiting.bytes >= MAX_WAITING {
                        differences.unmet +=
                            self.write_waiting(&mut waiting, bulk, read_at).await?;
                    }
                }
                (None, Some(old)) => {
                    let is_mirrored = keys.was_mirrored(&old.key).await?;
                    // Keep other mirrors' checkpoints. They can have any key, so recognize them by
                    // their value.
                    if is_checkpoint(&old.value) && !is_mirrored {
                        continue;
                    }
                    // Deleting a lock or a candidate would give it to a second client. Other leased
                    // keys are deleted, because a revoked token must not survive.
                    if !is_mirrored
                        && self.delete == Delete::All
                        && lease_of_key(&old.key) == Some(old.lease)
                    {
                        locks.add(&old.key);
                        continue;
                    }
                    let is_deleted = is_mirrored || self.delete == Delete::All;
                    differences.extra += 1;
                    if is_deleted {
                        differences.removed += 1;
                        prefixes.add_deleted_key(&old.key);
                    } else if self.leases.ids.is_own(old.lease) {
                        extra_leases.push(old.lease);
                    }

                    if bulk.is_none() {
                        continue;
                    }
                    if is_deleted {
                        self.leases.set_copy(&old.key, self.own_lease(Some(&old)));
                        stale.push(old.key);
                    } else {
                        // The original is gone, so do not keep this copy from expiring.
                        self.leases.set_copy(&old.key, 0);
                    }
                }
            }
        }

        if locks.count > 0 {
            let warning =
                format!("--prune keeps {locks} used by locks or elections at the destination");
            self.source.reporter().warn_once(&warning);
        }
        extra_leases.retain(|id| !used_leases.contains(id));
        differences.expiring = extra_leases.len() as u64;
        differences.mistake = prefixes.mistake().filter(|_| self.delete == Delete::All);
        if let Some(bulk) = bulk {
            differences.unmet += self.write_waiting(&mut waiting, bulk, read_at).await?;
            bulk.finish().await.map_err(write_error)?;
            differences.unmet += self.count_results(bulk)?;

            if let Some(mistake) = &differences.mistake {
                self.source.reporter().warn_always_once(&mistake.danger);
            }
            differences.unmet += self.delete(stale, bulk, read_at).await?;
        }
        Ok(differences)
    }

    /// Counts a key of the source whose copy should have `lease`. Returns whether the copy `old` is
    /// equal to it.
    fn count(
        &self,
        new: &PbKeyValue,
        old: Option<&PbKeyValue>,
        lease: Counterpart,
        differences: &mut Differences,
    ) -> bool {
        let equal =
            old.filter(|old| old.value == new.value && self.leases.ids.is_right(old.lease, lease));
        let final_lease = equal.map_or(lease.id, |old| old.lease);
        differences.leases_dropped += u64::from(new.lease != 0 && final_lease == 0);
        if equal.is_some() {
            differences.equal += 1;
            return true;
        }

        match old {
            Some(_) => differences.changed += 1,
            None => differences.new += 1,
        }
        differences.lease_changes.add(&new.key, old.map(|old| old.lease), lease.id != 0);
        self.rewrite.warn_if_undecryptable(&new.key, &new.value, self.source.reporter());
        false
    }

    /// The copy's lease if it is a counterpart of this mirror, and otherwise 0.
    fn own_lease(&self, copy: Option<&PbKeyValue>) -> i64 {
        copy.map(|copy| copy.lease).filter(|id| self.leases.ids.is_own(*id)).unwrap_or(0)
    }

    /// Grants the leases of the waiting keys, and then passes each key to [`Self::write`].
    async fn write_waiting(
        &self,
        waiting: &mut Waiting,
        bulk: &mut BulkWriter<WriteSize>,
        revision: i64,
    ) -> Result<u64> {
        let keys = std::mem::take(waiting).keys;
        let wanted = keys.iter().map(|(_, lease)| *lease);
        self.leases.grant(wanted, self.source.command_timeout()).await?;

        let mut unmet = 0;
        for (PbKeyValue { key, value, .. }, lease) in &keys {
            unmet += self.write(bulk, Write::Put { key, value, lease: lease.id }, revision).await?;
        }
        Ok(unmet)
    }

    /// Deletes the keys in the order by which `undelete` recognizes one deletion. Returns the
    /// number of keys that have changed since `revision`.
    async fn delete(
        &self,
        mut keys: Vec<Vec<u8>>,
        bulk: &mut BulkWriter<WriteSize>,
        revision: i64,
    ) -> Result<u64> {
        arrange_for_deletion(&mut keys);
        // A new writer finishes its first transaction before it sends others, as that order needs.
        *bulk = BulkWriter::new(self.destination.clone(), self.bulk_options.clone());

        let mut unmet = 0;
        for key in &keys {
            unmet += self.write(bulk, Write::Delete { key }, revision).await?;
        }
        bulk.finish().await.map_err(write_error)?;
        Ok(unmet + self.count_results(bulk)?)
    }

    async fn open(&self) -> Result<BothKeys> {
        let source = async |revision| {
            let newest = (revision == 0).then(|| Arc::clone(&self.newest));
            let keys = read(self.source, self.rewrite.clone(), revision, newest).await;
            keys.map_err(source_error)
        };
        let current = source(0).await?;
        let mut mirrored = Vec::new();
        if let Delete::Mirrored { first, last } = self.delete {
            for revision in first..=last {
                mirrored.push(source(revision).await?);
            }
        }
        let destination = read_destination(self.destination, self.rewrite, 0).await?;
        Ok(BothKeys { source: current, mirrored, destination })
    }

    /// Adds a write. Returns the number of earlier writes whose condition did not hold.
    async fn write(
        &self,
        bulk: &mut BulkWriter<WriteSize>,
        write: Write<'_>,
        revision: i64,
    ) -> Result<u64> {
        let unchanged = [Compare::unchanged_since(write.key(), revision)];
        let entry = Entry {
            conditions: if self.is_conditional { &unchanged } else { &[] },
            writes: &[write],
        };
        let lease = match write {
            Write::Put { lease, .. } => lease,
            Write::Delete { .. } => 0,
        };
        self.leases.set_copy(write.key(), lease);
        bulk.write(entry, WriteSize::of(&write)).await.map_err(write_error)?;
        self.count_results(bulk)
    }

    /// Counts the writes of a comparison that has failed.
    pub(super) fn count_after_error(&self, bulk: &mut BulkWriter<WriteSize>) {
        // Ignore further errors, because the first one is already reported.
        let _ = self.count_results(bulk);
        if bulk.has_unknown_results() {
            self.stats.update(|stats| stats.is_lower_bound = true);
        }
    }

    /// Returns the number of writes whose condition did not hold.
    fn count_results(&self, bulk: &mut BulkWriter<WriteSize>) -> Result<u64> {
        // Writes from one transaction are adjacent and share a revision, so a new revision means a
        // new transaction.
        let mut last = None;
        let mut unmet = 0;
        for (size, result) in bulk.results() {
            match result {
                WriteResult::Refused(error) => return Err(write_error(*error)),
                WriteResult::Unmet { may_be_written } => {
                    unmet += 1;
                    self.stats.update(|stats| stats.is_lower_bound |= may_be_written);
                }
                WriteResult::Written(revision) => {
                    size.count(last.replace(revision) != Some(revision), self.stats);
                    self.progress.advance(1);
                }
            }
        }
        Ok(unmet)
    }
}

/// The keys of both clusters, with their names at the destination.
pub(super) struct BothKeys {
    source: SortedKeys,
    /// The source's keys at the revisions of [`Delete::Mirrored`].
    mirrored: Vec<SortedKeys>,
    destination: SortedKeys,
}

impl BothKeys {
    /// Reads the source's newest keys, and the destination's at this revision; 0 for its newest.
    pub(super) async fn open(
        source: &Connection,
        destination: &Connection,
        rewrite: &PrefixRewrite,
        revision: i64,
    ) -> Result<Self> {
        let source = read(source, rewrite.clone(), 0, None).await.map_err(source_error)?;
        let destination = read_destination(destination, rewrite, revision).await?;
        Ok(Self { source, mirrored: Vec::new(), destination })
    }

    /// Returns the next key at the source, at the destination, or at both; none after the last one.
    pub(super) async fn next(&mut self) -> Result<(Option<PbKeyValue>, Option<PbKeyValue>)> {
        self.source.peek().await.map_err(source_error)?;
        let destination = self.destination.peek().await;
        destination.map_err(destination_error)?;
        Ok(self.source.take_first(&mut self.destination))
    }

    /// Whether the source had this key at one of the `Delete::Mirrored` revisions; always false in
    /// the other modes. Must be called in key order.
    async fn was_mirrored(&mut self, key: &[u8]) -> Result<bool> {
        let mut was_mirrored = false;
        for keys in &mut self.mirrored {
            was_mirrored |= keys.find(key).await.map_err(source_error)?.is_some();
        }
        Ok(was_mirrored)
    }
}

/// Reads the keys with `rewrite`'s source prefix, and returns them under its destination prefix.
/// Leaves out checkpoints and any key whose new name would be empty.
async fn read(
    connection: &Connection,
    rewrite: PrefixRewrite,
    revision: i64,
    newest: Option<Arc<Mutex<Option<Witness>>>>,
) -> Result<SortedKeys> {
    let request = GetRequest { revision, ..GetRequest::of(KeyRange::prefix(rewrite.from())) };
    let timeout = ScanOptions::relaxed(connection).timeout;
    let convert = move |pair: Pair<'_>| {
        if let Some(Ok(mut newest)) = newest.as_deref().map(Mutex::lock) {
            Witness::note_pair(&mut newest, &pair);
        }
        let key = rewrite.apply(pair.key);
        let keys = [pair.key, &key];
        let is_checkpoint = keys.iter().any(|key| key.starts_with(CHECKPOINT_PREFIX));
        (!is_checkpoint && !key.is_empty()).then(|| PbKeyValue {
            value: pair.value.to_vec(),
            lease: pair.lease,
            mod_revision: pair.mod_revision,
            key,
            ..PbKeyValue::default()
        })
    };
    SortedKeys::start(connection.clone(), request, timeout, Box::new(convert)).await
}

async fn read_destination(
    destination: &Connection,
    rewrite: &PrefixRewrite,
    revision: i64,
) -> Result<SortedKeys> {
    let unchanged = PrefixRewrite::new(rewrite.to(), rewrite.to());
    read(destination, unchanged, revision, None).await.map_err(destination_error)
}

fn destination_error(error: Error) -> Error {
    error.about("reading the destination")
}
