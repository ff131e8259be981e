//! Writes the changes of a file, and counts the result of each line.

use std::sync::Arc;
use std::time::Duration;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::kv::{Pair, Write};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Result};
use foldhash::{HashMap, HashSet};
use tokio_util::sync::CancellationToken;

use super::decision::{Decision, LeaseProblem};
use super::stats::{ImportStats, LineProblem};
use crate::at_revision;
use crate::read::lookup::read_keys;
use crate::read::scan::ScanOptions;
use crate::undo::file::{KeyState, Undoable};
use crate::write::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};

/// A change of one key.
pub(crate) trait LineChange: Send + Sync + 'static {
    fn line(&self) -> u64;
    fn key(&self) -> &[u8];
    fn write(&self) -> Write<'_>;
    /// Whether the key is already in the state that this change would produce.
    fn is_applied(&self, current: Option<Pair<'_>>) -> bool;

    fn removes_lease(&self, current: Option<Pair<'_>>) -> bool {
        let is_permanent = matches!(self.write(), Write::Put { lease: 0, .. });
        is_permanent && current.is_some_and(|current| current.lease != 0)
    }
}

impl LineChange for Undoable {
    fn line(&self) -> u64 {
        self.line
    }

    fn key(&self) -> &[u8] {
        &self.key
    }

    fn write(&self) -> Write<'_> {
        match &self.old {
            Some(old) => Write::Put { key: &self.key, value: &old.value, lease: old.lease },
            None => Write::Delete { key: &self.key },
        }
    }

    fn is_applied(&self, current: Option<Pair<'_>>) -> bool {
        KeyState::is_same(self.old.as_ref(), current)
    }
}

pub(crate) struct LineWriter<C> {
    pub(crate) connection: Connection,
    /// How long each response may take.
    pub(crate) timeout: Duration,
    pub(crate) stats: ImportStats,
    bulk: BulkWriter<Arc<C>>,
    /// Options for reads, which wait for unreachable members as long as writes do.
    pub(crate) reading: ScanOptions,
    pub(crate) stop: CancellationToken,
    /// Whether keys that were created meanwhile are skipped. Otherwise they are conflicts.
    skips_existing: bool,
    /// Whether a key whose lease ends before its write is skipped. Otherwise the write fails.
    pub(crate) skips_ended_leases: bool,
    /// The leases that have ended during the writes.
    ended_leases: HashSet<i64>,
    /// The keys whose pending write removes their lease.
    pub(crate) losing_lease: HashSet<Vec<u8>>,
}

impl<C: LineChange> LineWriter<C> {
    /// The connection must have no deadline.
    pub(crate) fn new(
        connection: Connection,
        timeout: Duration,
        options: BulkOptions,
        skips_existing: bool,
    ) -> Self {
        let retry_policy = RetryPolicy::Native { give_up_after: options.give_up_after };
        Self {
            reading: ScanOptions { retry_policy: Some(retry_policy), ..ScanOptions::new(timeout) },
            stop: options.stop.clone(),
            bulk: BulkWriter::new(connection.clone(), options),
            connection,
            timeout,
            stats: ImportStats::default(),
            skips_existing,
            skips_ended_leases: false,
            ended_leases: HashSet::default(),
            losing_lease: HashSet::default(),
        }
    }

    /// Reads the current keys, and returns the changes that `decide` accepts, each with its key's
    /// revision. Keys must be unique.
    pub(crate) async fn select(
        &mut self,
        changes: &[Arc<C>],
        mut decide: impl FnMut(&C, Option<Pair<'_>>) -> Result<Decision>,
    ) -> Result<Vec<(Arc<C>, i64)>> {
        // Wait for pending writes to these keys, so that the read sees them.
        if changes.iter().any(|change| self.bulk.is_writing(change.key())) {
            self.finish().await?;
        }

        let stats = &mut self.stats;
        let mut selected = Vec::new();
        let each = |change: &Arc<C>, current: Result<Option<Pair<'_>>>| {
            let line = change.line();
            let key = change.key();
            let current = match current {
                Ok(current) => current,
                Err(error) => {
                    let reason = format!("its key can't be read: {}", error.reason());
                    stats.add_problem(LineProblem::failed(line, key, reason));
                    return Ok(());
                }
            };

            if stats.is_write(decide(change, current)?, line, key, current) {
                if change.removes_lease(current) {
                    self.losing_lease.insert(key.to_vec());
                }
                let revision = current.map_or(0, |current| current.mod_revision);
                selected.push((Arc::clone(change), revision));
            }
            Ok(())
        };

        let read = read_keys(&self.connection, self.reading, changes, |change| change.key(), each);
        let Some(read) = self.stop.run_until_cancelled(read).await else {
            return Ok(Vec::new());
        };

        // Keep the key order of the reads, because `undelete` would mistake a descending order for
        // a filtered `del`.
        read.map(|()| selected)
    }

    /// Returns the keys that would lose their lease, with their current states. A refused read only
    /// sets `has_unchecked_leases`, because writing does not require read permission.
    pub(crate) async fn find_leased(
        &mut self,
        changes: &[Arc<C>],
    ) -> Result<HashMap<Vec<u8>, PbKeyValue>> {
        let mut leased = HashMap::default();
        let each = |change: &Arc<C>, current: Result<Option<Pair<'_>>>| {
            if let Some(current) = current?
                && change.removes_lease(Some(current))
            {
                leased.insert(change.key().to_vec(), current.into());
            }
            Ok(())
        };
        let read = read_keys(&self.connection, self.reading, changes, |it| it.key(), each);
        match self.stop.run_until_cancelled(read).await {
            Some(Err(error)) if error.kind() == Kind::Unreachable => return Err(error),
            Some(Err(_)) => self.stats.has_unchecked_leases = true,
            _ => {}
        }
        Ok(leased)
    }

    /// Writes the change. If `revision` is given, writes only if the key was last modified at that
    /// revision.
    pub(crate) async fn write(&mut self, change: &Arc<C>, revision: Option<i64>) -> Result<()> {
        // The cluster would refuse the whole transaction, which is then sent again in parts.
        if matches!(change.write(), Write::Put { lease, .. } if self.ended_leases.contains(&lease))
        {
            self.stats.leave_out(change.key(), LeaseProblem::Ended);
            return Ok(());
        }
        let unchanged = revision.map(|revision| at_revision(change.key(), revision));
        let entry = Entry { conditions: unchanged.as_slice(), writes: &[change.write()] };
        self.bulk.write(entry, Arc::clone(change)).await
    }

    /// Waits for all writes.
    pub(crate) async fn finish(&mut self) -> Result<()> {
        let finished = self.bulk.finish().await;
        self.stats.has_unknown_revisions |= self.bulk.has_unknown_revisions();
        let counted = self.count_results().await;
        finished.and(counted)
    }

    /// Counts the writes that were answered.
    pub(crate) async fn count_results(&mut self) -> Result<()> {
        let mut unmet = Vec::new();
        for (change, result) in self.bulk.results() {
            let may_be_applied = matches!(
                result,
                WriteResult::Written(_) | WriteResult::Unmet { may_be_written: true }
            );
            if self.losing_lease.remove(change.key()) && may_be_applied {
                self.stats.removed_leases.add(change.key());
            }
            match result {
                WriteResult::Written(revision) => self.stats.add_written(revision, &change.write()),
                WriteResult::Unmet { may_be_written } => unmet.push((change, may_be_written)),
                WriteResult::Refused(error)
                    if self.skips_ended_leases && error.is(ServerError::LeaseNotFound) =>
                {
                    self.stats.leave_out(change.key(), LeaseProblem::Ended);
                    if let Write::Put { lease, .. } = change.write() {
                        self.ended_leases.insert(lease);
                    }
                }
                WriteResult::Refused(error) => {
                    if error.kind() == Kind::Refused {
                        self.stats.denied += 1;
                        self.stats.has_denied_lease |=
                            matches!(change.write(), Write::Put { lease, .. } if lease != 0);
                    }
                    self.stats.without_lease += u64::from(error.is(ServerError::LeaseNotFound));
                    let reason = error.reason();
                    let problem = LineProblem::failed(change.line(), change.key(), reason);
                    self.stats.add_problem(problem);
                }
            }
        }

        // Re-read keys whose condition failed: they may already have the right state, perhaps from
        // a transaction whose response was lost.
        let stats = &mut self.stats;
        let skips_existing = self.skips_existing;
        let each = |(change, may_be_written): &(Arc<C>, bool),
                    current: Result<Option<Pair<'_>>>| {
            match current {
                Ok(current) if change.is_applied(current) => {
                    stats.equal += 1;
                    stats.perhaps_written += u64::from(*may_be_written);
                }
                _ if skips_existing => stats.skipped += 1,
                current => {
                    let current = current.ok().flatten();
                    stats.add_problem(LineProblem::changed(change.line(), change.key(), current));
                }
            }
            Ok(())
        };
        read_keys(&self.connection, self.reading, &unmet, |(change, _)| change.key(), each).await
    }
}
