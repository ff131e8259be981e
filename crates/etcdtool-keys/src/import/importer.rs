//! Imports files: compares them with the cluster, or writes their records.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use etcdtool_client::base::Progress;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::{Pair, Write};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Result};
use tokio_util::sync::CancellationToken;

use super::atomic::CollectedChanges;
use super::feed::RecordChunk;
use super::inspect::valid_records;
use super::leases::{LeaseMode, Leases};
use super::live_leases::LiveLeases;
use super::object_probes::ObjectProbes;
use super::options::{ImportOptions, WriteIf};
use super::repeated::SharedKeys;
use super::rule::Rule;
use super::{Feed, prune};
use crate::KeyChange;
use crate::WriteChecksum;
use crate::kubernetes::BrokenObjects;
use crate::read::lookup::{read_keys, without_duplicates};
use crate::read::scan::ScanOptions;
use crate::records::{Header, Record, RecordError, RecordFormat};
use crate::undo::file::UndoLog;
use crate::write::decision::{Decision, LeaseProblem};
use crate::write::expiry::LeaseChanges;
use crate::write::line_writer::{LineChange, LineWriter};
use crate::write::stats::{ImportStats, LineProblem};

impl LineChange for Record {
    fn line(&self) -> u64 {
        self.line
    }

    fn key(&self) -> &[u8] {
        &self.key
    }

    fn write(&self) -> Write<'_> {
        Write::Put { key: &self.key, value: &self.value, lease: self.lease }
    }

    fn is_applied(&self, current: Option<Pair<'_>>) -> bool {
        current.is_some_and(|current| current.value == self.value && current.lease == self.lease)
    }
}

/// The result of a dry run.
#[derive(Clone, Debug, Default)]
pub struct ImportPreview {
    /// Keys that don't exist.
    pub new: u64,
    /// Keys that have another value or lease.
    pub changed: u64,
    /// The records that would not be written, or could not be compared.
    pub stats: ImportStats,
    pub broken_objects: BrokenObjects,
    pub lease_changes: LeaseChanges,
    /// The leases that the import attaches without granting them, so that they must exist.
    pub needed_leases: HashSet<i64>,
    pub shared_keys: SharedKeys,
    /// The first keys that would be created or changed.
    pub first_keys: Vec<Vec<u8>>,
    /// The first keys that would be overwritten, with both values. A lease that the import would
    /// replace still has its ID from the file.
    pub first_changes: Vec<KeyChange>,
    /// The new and changed keys. Collected only for `--atomic`.
    pub changes: CollectedChanges,
    /// Keys that would be deleted.
    pub pruned: u64,
    pub first_pruned: Vec<Vec<u8>>,
    /// The format of each file.
    pub formats: Vec<RecordFormat>,
}

impl ImportPreview {
    /// Counts a record that changes its key, or creates it.
    fn add_write(&mut self, record: &Record, current: Option<Pair<'_>>, options: &ImportOptions) {
        if options.is_atomic {
            self.changes.put(record, current);
        }
        if self.first_keys.len() < FIRST_KEYS {
            self.first_keys.push(record.key.clone());
        }
        let leases = options.leases;
        let lease = if leases == LeaseMode::Drop { 0 } else { record.lease };
        self.lease_changes.add(&record.key, current.map(|current| current.lease), lease != 0);
        if lease != 0 && leases == LeaseMode::Keep(None) {
            self.needed_leases.insert(lease);
        }

        let Some(current) = current else {
            self.new += 1;
            return;
        };
        self.changed += 1;
        self.broken_objects.check(&record.key, current.value, &record.value);
        if self.first_changes.len() < FIRST_KEYS {
            self.first_changes.push(KeyChange {
                current: Some(current.into()),
                wanted: Some(Pair { lease, ..Pair::from(record) }.into()),
            });
        }
    }
}

/// The maximum number of [`ImportPreview::first_keys`] and [`ImportPreview::first_changes`].
const FIRST_KEYS: usize = 5;

/// Decides whether Kubernetes objects may be replaced with other data.
type ObjectCheck<'a> = &'a dyn Fn(&BrokenObjects) -> Result<()>;

pub struct Importer {
    options: ImportOptions,
    leases: Leases,
    /// The cluster's leases, once they are needed.
    live: Option<LiveLeases>,
    writer: LineWriter<Record>,
    undo: Option<UndoLog>,
    file_error: Option<RecordError>,
}

impl Importer {
    /// The connection must have no deadline; `timeout` is the time for each response. `undo`
    /// receives the state of each key before it is overwritten.
    pub fn new(
        connection: Connection,
        timeout: Duration,
        options: ImportOptions,
        undo: Option<UndoLog>,
    ) -> Self {
        let skips_existing = options.write_if == WriteIf::Absent;
        let mut writer = LineWriter::new(connection, timeout, options.bulk.clone(), skips_existing);
        writer.stats.checksum = options.prune.is_some().then(WriteChecksum::default);
        writer.skips_ended_leases = options.leases == LeaseMode::Live;
        Self {
            leases: Leases::new(options.leases, &options.bulk),
            live: None,
            writer,
            options,
            undo,
            file_error: None,
        }
    }

    pub fn stats(&self) -> &ImportStats {
        &self.writer.stats
    }

    /// Starts the next file. `label` names the file in problem reports when there are several
    /// files.
    pub fn begin_file(&mut self, label: Option<Arc<str>>) {
        self.writer.stats.begin_file(label);
        self.file_error = None;
    }

    /// The error that stopped the current file from being read to the end.
    pub fn file_error(&self) -> Option<&RecordError> {
        self.file_error.as_ref()
    }

    /// Compares the file with the cluster, without writing anything.
    pub async fn preview(
        &mut self,
        feed: &mut Feed,
        stop: &CancellationToken,
        progress: &Progress,
        preview: &mut ImportPreview,
    ) -> Result<()> {
        preview.formats.push(feed.format());
        let spares_leased = self.options.spares_leased(feed);
        while let Some(chunk) = feed.next(stop).await {
            let mut records = self.valid_records(chunk);
            for record in records.iter().filter(|record| !self.options.skips(record)) {
                preview.shared_keys.add(&record.key, preview.formats.len());
            }
            self.remove_overridden(&mut records, progress);
            self.remove_without_lease(&mut records, feed.header(), progress).await?;

            let LineWriter { connection, timeout, stats, .. } = &mut self.writer;
            let rule = Rule { options: &self.options, spares_leased };
            let each = |record: &Record, current: Result<Option<Pair<'_>>>| {
                progress.advance(1);
                let Record { line, key, .. } = record;
                match current {
                    Ok(current) => {
                        if stats.is_write(rule.decide(record, None, current), *line, key, current) {
                            preview.add_write(record, current, rule.options);
                        }
                    }
                    Err(error) => {
                        stats.add_problem(LineProblem::failed(*line, key, error.reason()))
                    }
                }
                Ok(())
            };
            read_keys(connection, ScanOptions::new(*timeout), &records, Record::key, each).await?;
        }
        Ok(())
    }

    /// Writes the records. After a stop, waits for the writes that were sent. `check_objects` is
    /// for a feed that had no preview, and can refuse each chunk before it is written.
    pub async fn run(
        &mut self,
        feed: &mut Feed,
        check_objects: Option<ObjectCheck<'_>>,
        stop: &CancellationToken,
        progress: &Progress,
    ) -> Result<()> {
        let written = self.write_all(feed, check_objects, stop, progress).await;
        let finished = self.writer.finish().await;
        written.and(finished)
    }

    /// Deletes the `stale` keys, except those whose value has changed since. Nothing can be
    /// imported afterwards.
    pub async fn prune(
        &mut self,
        stale: Vec<KeyChange>,
        stop: &CancellationToken,
        progress: &Progress,
    ) -> Result<()> {
        self.begin_file(None);
        let connection = self.writer.connection.clone();
        let bulk = self.options.bulk.clone();
        let mut writer = LineWriter::new(connection, self.writer.timeout, bulk, false);
        writer.stats = std::mem::take(&mut self.writer.stats);
        let deleted = prune::delete(stale, &mut writer, self.undo.take(), stop, progress).await;
        self.writer.stats = writer.stats;
        deleted
    }

    async fn write_all(
        &mut self,
        feed: &mut Feed,
        check_objects: Option<ObjectCheck<'_>>,
        stop: &CancellationToken,
        progress: &Progress,
    ) -> Result<()> {
        let reads_keys = self.undo.is_some()
            || self.options.confirmed_at.is_some()
            || self.options.skips_leased
            || self.options.write_if != WriteIf::Always;
        let spares_leased = self.options.spares_leased(feed);
        let mut checks_leases = !reads_keys && self.live_leases().await.may_have_any();
        let mut probes = ObjectProbes::default();

        while let Some(chunk) = feed.next(stop).await {
            let mut records = self.valid_records(chunk);
            self.remove_overridden(&mut records, progress);
            self.remove_without_lease(&mut records, feed.header(), progress).await?;
            if let Some(check) = check_objects {
                let LineWriter { connection, reading, stop, .. } = &self.writer;
                let find = probes.find_broken(&records, connection, *reading);
                let found = stop.run_until_cancelled(Box::pin(find)).await;
                check(&found.transpose()?.unwrap_or_default())?;
            }
            let mut records = self.with_leases(records).await?;

            if reads_keys {
                for part in without_duplicates(&records, |record| record.key()) {
                    if stop.is_cancelled() {
                        return Ok(());
                    }
                    self.write_selected(part, spares_leased, progress).await?;
                }
            } else {
                if checks_leases {
                    checks_leases =
                        self.check_leases(&mut records, spares_leased, progress).await?;
                }
                for record in &records {
                    if stop.is_cancelled() {
                        return Ok(());
                    }
                    self.writer.write(record, None).await?;
                    progress.advance(1);
                }
            }
            self.writer.count_results().await?;
        }
        Ok(())
    }

    /// Lists the cluster's leases, unless that was done before.
    async fn live_leases(&mut self) -> &mut LiveLeases {
        if self.live.is_none() {
            let list = LiveLeases::list(&self.writer.connection);
            self.live = self.writer.stop.run_until_cancelled(list).await;
        }
        self.live.get_or_insert_default()
    }

    /// Removes and counts the records that cannot keep their lease. `export` is the
    /// header of their file.
    async fn remove_without_lease(
        &mut self,
        records: &mut Vec<Record>,
        export: Option<&Header>,
        progress: &Progress,
    ) -> Result<()> {
        if self.options.leases != LeaseMode::Live || records.iter().all(|record| record.lease == 0)
        {
            return Ok(());
        }
        self.live_leases().await;
        let live = self.live.get_or_insert_default();
        let LineWriter { connection, reading, stats, stop, .. } = &mut self.writer;
        let retry_policy = RetryPolicy::Native { give_up_after: self.options.bulk.give_up_after };
        let rule = Rule { options: &self.options, spares_leased: false };
        let rewrite = &self.options.rewrite;

        let remove = async {
            live.look_up(records, connection, retry_policy).await?;
            let has_live = records.iter().any(|it| it.lease != 0 && live.allows(it.lease));
            let may_share = has_live && rewrite.may_share_lease(connection).await?;
            let is_left_out = |record: &mut Record| {
                record.lease != 0 && !(may_share && live.allows(record.lease))
            };
            let removed: Vec<_> = records.extract_if(.., is_left_out).collect();
            if let Some(header) = export
                && let Some(record) = removed.iter().find(|it| live.has_ended(it.lease, export))
            {
                let key = rewrite.reversed().apply(&record.key);
                live.compare_past(key, record.lease, header, connection).await;
            }
            progress.advance(removed.len() as u64);
            let count = |record: &Record, current: Result<Option<Pair<'_>>>| {
                let current = current.ok().flatten();
                let problem = if live.allows(record.lease) {
                    LeaseProblem::Renamed
                } else if live.has_ended(record.lease, export) {
                    LeaseProblem::Ended
                } else {
                    LeaseProblem::Foreign
                };
                stats.is_write(
                    rule.decide(record, Some(problem), current),
                    record.line,
                    &record.key,
                    current,
                );
                Ok(())
            };
            read_keys(connection, *reading, &removed, Record::key, count).await
        };
        stop.run_until_cancelled(remove).await.unwrap_or(Ok(()))
    }

    /// Finds the records that would remove their key's lease. Removes them if `spares_leased`, and
    /// otherwise notes them for a warning. Returns false if the server refuses the reads.
    async fn check_leases(
        &mut self,
        records: &mut Vec<Arc<Record>>,
        spares_leased: bool,
        progress: &Progress,
    ) -> Result<bool> {
        let leased = self.writer.find_leased(records).await?;
        if spares_leased {
            let rule = Rule { options: &self.options, spares_leased };
            let count = records.len();
            records.retain(|record| {
                let Some(current) = leased.get(&record.key).filter(|_| record.lease == 0) else {
                    return true;
                };
                let current = Some(current.into());
                self.writer.stats.is_write(
                    rule.decide(record, None, current),
                    record.line,
                    &record.key,
                    current,
                )
            });
            progress.advance((count - records.len()) as u64);
        } else {
            self.writer.losing_lease.extend(leased.into_keys());
        }
        Ok(!self.writer.stats.has_unchecked_leases)
    }

    fn valid_records(&mut self, chunk: RecordChunk) -> Vec<Record> {
        let stats = &mut self.writer.stats;
        let file_error = &mut self.file_error;
        let records = valid_records(chunk, &self.options, stats, file_error);

        let reporter = self.writer.connection.reporter();
        for record in &records {
            self.options.rewrite.warn_if_undecryptable(&record.key, &record.value, reporter);
        }
        records
    }

    /// Removes and counts the records that another record overrides.
    fn remove_overridden(&mut self, records: &mut Vec<Record>, progress: &Progress) {
        let count = records.len();
        let first_wins = self.options.write_if == WriteIf::Absent;
        // A record that is skipped for its lease overrides nothing, and was not counted.
        records.retain(|record| {
            self.options.skips(record)
                || !self.options.overridden.is_overridden(&record.key, first_wins)
        });
        let removed = (count - records.len()) as u64;
        progress.advance(removed);
        self.writer.stats.skipped += removed;
    }

    async fn with_leases(&mut self, records: Vec<Record>) -> Result<Vec<Arc<Record>>> {
        let mut replaced = Vec::with_capacity(records.len());
        for mut record in records {
            let lease = self.leases.replace(&self.writer.connection, record.lease);
            match lease.await {
                Ok(lease) => {
                    record.lease = lease;
                    replaced.push(Arc::new(record));
                }
                Err(error) => match error.kind() {
                    Kind::Unreachable
                    | Kind::OutcomeUnknown
                    | Kind::ClosedPipe
                    | Kind::Interrupted => return Err(error),
                    _ => {
                        let reason = error.reason();
                        let problem = LineProblem::failed(record.line, &record.key, reason);
                        self.writer.stats.add_problem(problem);
                    }
                },
            }
        }
        Ok(replaced)
    }

    /// Reads the keys, and writes those records that the options select.
    async fn write_selected(
        &mut self,
        records: &[Arc<Record>],
        spares_leased: bool,
        progress: &Progress,
    ) -> Result<()> {
        let rule = Rule { options: &self.options, spares_leased };
        let undo = &mut self.undo;
        let decide = |record: &Record, current: Option<Pair<'_>>| {
            let decision = rule.decide(record, None, current);
            if decision == Decision::Write
                && let Some(undo) = undo
            {
                undo.add(&record.key, current, Some(record.into()))?;
            }
            Ok(decision)
        };
        let selected = self.writer.select(records, decide).await?;

        if let Some(undo) = &mut self.undo {
            undo.sync()?;
        }

        // `--skip-equal` alone needs no condition: it overwrites any different value, even one
        // written after the read.
        let is_conditional = self.options.write_if != WriteIf::Different
            || self.undo.is_some()
            || self.options.skips_leased;
        progress.advance((records.len() - selected.len()) as u64);
        for (record, revision) in selected {
            progress.advance(1);
            let revision = is_conditional.then_some(revision);
            self.writer.write(&record, revision).await?;
        }
        Ok(())
    }
}
