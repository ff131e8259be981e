//! Repairs the copies of leased keys that have expired or have the wrong kind of lease, while the
//! mirror goes on following the source.

use std::collections::HashSet;

use etcdtool_client::base::counted;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::kv::Write;
use etcdtool_client::{Connection, Result};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::{Duration, sleep};

use super::{ContinuousMirror, is_transient};
use crate::mirror::checkpoint::Checkpoint;
use crate::mirror::comparison::{BothKeys, WriteSize};
use crate::mirror::leases::{
    Action, CONCURRENT_CALLS, Finding, LeaseState, Leases, Rules, renew_listed,
};
use crate::mirror::write_error;
use crate::write::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};
use crate::{PrefixRewrite, at_revision};

/// The limits of a batch of findings, in keys that were read and in bytes to write. Changes wait
/// while a batch is written.
const MAX_KEYS: usize = 10_000;
const MAX_BYTES: usize = 1 << 20;
/// The time before the keys are read again after a transient error.
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Reads both clusters in a task of its own, so that a slow or dead source delays no change.
struct Reader {
    source: Connection,
    destination: Connection,
    rewrite: PrefixRewrite,
    rules: Rules,
    findings: mpsc::Sender<Result<Vec<Finding>>>,
}

impl Reader {
    async fn run(self, destination_revision: i64) {
        tokio::select! {
            () = self.read_with_retry(destination_revision) => {}
            never = Box::pin(renew_listed(&self.destination, &self.rules.ids)) => never,
        }
    }

    async fn read_with_retry(&self, mut destination_revision: i64) {
        while let Err(error) = Box::pin(self.read(destination_revision)).await {
            if !is_transient(&error) {
                let _ = self.findings.send(Err(error)).await;
                return;
            }
            destination_revision = 0;
            sleep(RETRY_DELAY).await;
        }
    }

    /// Reads the source's present keys, because an old revision would bring ended locks back.
    async fn read(&self, revision: i64) -> Result<()> {
        let mut keys =
            BothKeys::open(&self.source, &self.destination, &self.rewrite, revision).await?;
        let mut is_complete = false;
        while !is_complete {
            let mut findings = Vec::new();
            let (mut writes, mut bytes) = (0, 0);
            for _ in 0..MAX_KEYS {
                let (original, copy) = keys.next().await?;
                is_complete = original.is_none() && copy.is_none();
                if let Some(finding) = self.rules.finding(original, copy) {
                    writes += usize::from(finding.action == Action::Write);
                    bytes += finding.value.len();
                    findings.push(finding);
                }
                if is_complete || writes >= CONCURRENT_CALLS || bytes >= MAX_BYTES {
                    break;
                }
            }
            // The send fails only if the repair was dropped, which also aborts this task.
            let _ = self.findings.send(Ok(findings)).await;
        }
        Ok(())
    }
}

pub(super) struct Repair<'a> {
    mirror: &'a ContinuousMirror,
    leases: &'a Leases,
    findings: mpsc::Receiver<Result<Vec<Finding>>>,
    /// Aborts the reader when it is dropped.
    _reader: JoinSet<()>,
    /// The keys with a change since the repair began, whose findings can be outdated.
    changed: HashSet<Vec<u8>>,
    written: u64,
    spared: u64,
}

impl<'a> Repair<'a> {
    /// Begins to read both clusters. A `destination_revision` of 0 means the newest.
    pub(super) fn start(
        mirror: &'a ContinuousMirror,
        leases: &'a Leases,
        checkpoint: &Checkpoint,
        destination_revision: i64,
    ) -> Self {
        // After an outage, most leases can have expired. A write with such a lease fails, and is
        // then split into single writes, which would hold up all changes.
        leases.doubt_all();
        let position = checkpoint.data();
        let (sender, findings) = mpsc::channel(1);
        let reader = Reader {
            source: mirror.source.clone(),
            destination: mirror.destination.clone(),
            rewrite: mirror.options.rewrite.clone(),
            rules: Rules {
                ids: leases.ids.clone(),
                applied: position.revision.saturating_add(i64::from(position.within > 0)),
                has_permanent_copies: position.leases == LeaseState::Mixed,
            },
            findings: sender,
        };
        let mut task = JoinSet::new();
        task.spawn(reader.run(destination_revision));
        Self {
            mirror,
            leases,
            findings,
            _reader: task,
            changed: HashSet::new(),
            written: 0,
            spared: 0,
        }
    }

    pub(super) fn note_change(&mut self, key: &[u8]) {
        self.changed.insert(key.to_vec());
    }

    /// The next batch of findings; `None` after the last one.
    pub(super) async fn next(&mut self) -> Option<Result<Vec<Finding>>> {
        self.findings.recv().await
    }

    pub(super) async fn apply(
        &mut self,
        findings: Vec<Finding>,
        checkpoint: &Checkpoint,
    ) -> Result<()> {
        let mut broken = Vec::new();
        for finding in findings {
            // Record every counterpart, so that it is revoked if no copy keeps it.
            self.leases.note_use(finding.current);
            match finding.action {
                _ if self.changed.contains(&finding.key) => {}
                Action::Skip => {}
                Action::Keep => self.leases.set_copy(&finding.key, finding.current),
                Action::Write => broken.push(finding),
                Action::Spare => {
                    self.leases.set_copy(&finding.key, 0);
                    self.spared += 1;
                }
            }
        }
        if broken.is_empty() {
            return Ok(());
        }

        let wanted = broken.iter().map(|finding| finding.wanted);
        self.leases.grant(wanted, self.mirror.short_source_timeout()).await?;
        match Box::pin(self.write(&broken, checkpoint)).await {
            // The checkpoint at the end of the repair fences the lost write.
            Err(error) if error.kind() == Kind::OutcomeUnknown => {
                checkpoint.note_error(&error);
                self.leases.request_repair();
                Ok(())
            }
            written => written.map_err(write_error),
        }
    }

    /// Writes each key unless it has changed at the destination since it was read.
    async fn write(&mut self, broken: &[Finding], checkpoint: &Checkpoint) -> Result<()> {
        // A writer with a guard fails at any unmet condition, so each entry has the guard instead.
        let options = BulkOptions {
            guard: Vec::new(),
            give_up_after: self.mirror.options.retry_policy.time_left(Duration::ZERO),
            ..self.mirror.bulk_options(checkpoint)
        };
        let mut bulk = BulkWriter::new(self.mirror.destination.clone(), options);
        for (index, Finding { key, value, wanted, mod_revision, .. }) in broken.iter().enumerate() {
            let mut conditions = checkpoint.guard();
            conditions.push(at_revision(key, *mod_revision));
            let write = Write::Put { key, value, lease: wanted.id };
            let entry = Entry { conditions: &conditions, writes: &[write] };
            bulk.write(entry, (index, WriteSize::of(&write))).await?;
        }
        bulk.finish().await?;

        let mut last_revision = None;
        for ((index, size), result) in bulk.results() {
            match (result, broken.get(index)) {
                (WriteResult::Written(revision), Some(finding)) => {
                    self.leases.set_copy(&finding.key, finding.wanted.id);
                    size.count(
                        last_revision.replace(revision) != Some(revision),
                        &self.mirror.stats,
                    );
                    self.written += 1;
                }
                (WriteResult::Refused(error), _) if !error.is(ServerError::LeaseNotFound) => {
                    return Err(*error);
                }
                // The copy or its counterpart has changed or expired meanwhile, so look again.
                _ => self.leases.request_repair(),
            }
        }
        if self.leases.needs_repair() {
            self.leases.doubt_all();
        }
        Ok(())
    }

    pub(super) fn report(&self) {
        let reporter = &self.mirror.reporter;
        if self.written > 0 {
            let copies = counted(self.written, "copy of a leased key", "copies of leased keys");
            reporter.status(&format!("repaired {copies}"));
        }
        if self.spared > 0 {
            let keys = counted(self.spared, "leased key has", "leased keys have");
            reporter.warn(&format!(
                "{keys} a different value or lease at the destination, which is kept until the source changes the key; after a failover, stop the mirror"
            ));
        }
    }
}
