//! Imports files: compares them with the cluster, or writes their records.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use etcdtool_client::base::Progress;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::{Pair, Write};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Result};

use super::atomic::Changes;
use super::feed::RecordChunk;
use super::inspect::valid_records;
use super::leases::{LeaseMode, Leases};
use super::line_writer::{Decision, LineChange, LineWriter, unless_stopped};
use super::live_leases::LiveLeases;
use super::options::{ImportOptions, WriteIf};
use super::repeated::SharedKeys;
use super::stats::{ImportStats, LineProblem};
use super::{Feed, UndoLog, prune};
use crate::WriteChecksum;
use crate::bulk::Stop;
use crate::diff::KeyDifference;
use crate::expiry::LeaseChanges;
use crate::kubernetes::BrokenObjects;
use crate::lookup::{read_keys, without_duplicates};
use crate::records::{Header, Record, RecordError, RecordFormat};
use crate::scan::ScanOptions;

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
    pub equal: u64,
    /// Records that the options leave out, because the key exists, has a lease, or is overridden by
    /// a later record.
    pub skipped: u64,
    /// Records that could not be compared, and keys that are not written because they have changed.
    pub failed: ImportStats,
    pub broken_objects: BrokenObjects,
    pub lease_changes: LeaseChanges,
    /// The leases that the import attaches without granting them, so that they must exist.
    pub needed_leases: HashSet<i64>,
    pub shared_keys: SharedKeys,
    pub first_keys: Vec<Vec<u8>>,
    /// The first keys that would be overwritten, with both values. A lease that the import would
    /// replace still has its ID from the file.
    pub first_changes: Vec<KeyDifference>,
    /// The new and changed keys. Collected only for `--atomic`.
    pub changes: Changes,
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
            self.first_changes.push(KeyDifference {
                old: Some(current.into()),
                new: Some(Pair { lease, ..Pair::from(record) }.into()),
            });
        }
    }
}

/// The maximum number of [`ImportPreview::first_keys`] and [`ImportPreview::first_changes`].
const FIRST_KEYS: usize = 5;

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
        stop: &mut Stop,
        progress: &Progress,
        preview: &mut ImportPreview,
    ) -> Result<()> {
        preview.formats.push(feed.format());
        let spares_leased = self.options.spares_leased(feed);
        while let Some(chunk) = feed.next(stop).await {
            let mut records = self.valid_records(chunk);
            for record in records.iter().filter(|record| !self.options.skips(record, None)) {
                preview.shared_keys.add(&record.key, preview.formats.len());
            }
            preview.skipped += self.remove_overridden(&mut records, progress);
            self.remove_without_lease(&mut records, feed.header(), progress).await?;
            let missing = FIRST_KEYS.saturating_sub(preview.first_keys.len());
            let first_keys = records.iter().take(missing).map(|record| record.key.clone());
            preview.first_keys.extend(first_keys);

            let LineWriter { connection, timeout, stats, .. } = &mut self.writer;
            let is_conditional = self.options.write_if == WriteIf::Unchanged;
            let each = |record: &Record, current: Result<Option<Pair<'_>>>| {
                progress.advance(1);
                match current {
                    Ok(current) if self.options.skips(record, current) => preview.skipped += 1,
                    Ok(Some(pair)) if self.options.is_imported(record, pair) => preview.equal += 1,
                    Ok(current)
                        if is_conditional
                            && current.map_or(0, |pair| pair.mod_revision)
                                != record.mod_revision =>
                    {
                        let line = record.line;
                        let key = &record.key;
                        stats.add_problem(LineProblem::changed(line, key, current));
                    }
                    Ok(Some(_)) if self.options.write_if == WriteIf::Absent => {
                        preview.skipped += 1;
                    }
                    Ok(Some(pair)) if spares_leased && record.removes_lease(Some(pair)) => {
                        stats.add_held(&record.key, pair.value == record.value);
                    }
                    Ok(current) => preview.add_write(record, current, &self.options),
                    Err(error) => {
                        let reason = error.reason();
                        stats.add_problem(LineProblem::failed(record.line, &record.key, reason));
                    }
                }
                Ok(())
            };

            let options = ScanOptions::new(*timeout);
            read_keys(connection, options, &records, Record::key, each).await?;
        }
        // The keys that are left out because of a lease were counted as in an import.
        preview.equal += std::mem::take(&mut self.writer.stats.unchanged);
        preview.skipped += std::mem::take(&mut self.writer.stats.skipped);
        Ok(())
    }

    /// Writes the records. After a stop, waits for the writes that were sent.
    pub async fn run(
        &mut self,
        feed: &mut Feed,
        stop: &mut Stop,
        progress: &Progress,
    ) -> Result<()> {
        let written = self.write_all(feed, stop, progress).await;
        let finished = self.writer.finish().await;
        written.and(finished)
    }

    /// Deletes the `stale` keys, except those whose value has changed since. Nothing can be
    /// imported afterwards.
    pub async fn prune(
        &mut self,
        stale: Vec<KeyDifference>,
        stop: &Stop,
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
        stop: &mut Stop,
        progress: &Progress,
    ) -> Result<()> {
        let reads_keys = self.undo.is_some()
            || self.options.confirmed_at.is_some()
            || self.options.skips_leased
            || self.options.write_if != WriteIf::Always;
        let spares_leased = self.options.spares_leased(feed);
        let mut checks_leases = !reads_keys && self.live_leases().await.may_have_any();

        while let Some(chunk) = feed.next(stop).await {
            let mut records = self.valid_records(chunk);
            self.writer.stats.skipped += self.remove_overridden(&mut records, progress);
            self.remove_without_lease(&mut records, feed.header(), progress).await?;
            let mut records = self.with_leases(records).await?;

            if reads_keys {
                for part in without_duplicates(&records, |record| record.key()) {
                    if *stop.borrow() {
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
                    if *stop.borrow() {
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
            self.live = unless_stopped(&mut self.writer.stop, list).await;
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
        let skips_existing = self.options.write_if == WriteIf::Absent;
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
                if current.is_some_and(|current| current.value == record.value) {
                    stats.unchanged += 1;
                    return Ok(());
                }
                stats.skipped += 1;
                if skips_existing && current.is_some() {
                    return Ok(());
                }
                if live.allows(record.lease) {
                    stats.leased.renamed.add(&record.key);
                } else if live.has_ended(record.lease, export) {
                    stats.leased.ended.add(&record.key);
                } else {
                    stats.leased.foreign.add(&record.key);
                }
                Ok(())
            };
            read_keys(connection, *reading, &removed, Record::key, count).await
        };
        unless_stopped(stop, remove).await.unwrap_or(Ok(()))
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
            records.retain(|record| {
                let Some(value) = leased.get(&record.key).filter(|_| record.lease == 0) else {
                    return true;
                };
                self.writer.stats.add_held(&record.key, *value == record.value);
                progress.advance(1);
                false
            });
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

    /// Removes the records that another record overrides, and returns their number.
    fn remove_overridden(&mut self, records: &mut Vec<Record>, progress: &Progress) -> u64 {
        let count = records.len();
        let first_wins = self.options.write_if == WriteIf::Absent;
        // A record that is skipped for its lease overrides nothing, and was not counted.
        records.retain(|record| {
            self.options.skips(record, None)
                || !self.options.overridden.is_overridden(&record.key, first_wins)
        });
        let removed = (count - records.len()) as u64;
        progress.advance(removed);
        removed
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
        let options = &self.options;
        let undo = &mut self.undo;
        let write_if = options.write_if;
        let last_revision = self.options.confirmed_at.unwrap_or(i64::MAX);
        let decide = |record: &Record, current: Option<Pair<'_>>| {
            let revision = current.map_or(0, |current| current.mod_revision);
            if write_if == WriteIf::Absent && current.is_some() || options.skips(record, current) {
                return Ok(Decision::Skip);
            }
            if record.is_applied(current) {
                return Ok(Decision::Unchanged);
            }
            let is_changed = write_if == WriteIf::Unchanged && revision != record.mod_revision;
            if is_changed || revision > last_revision {
                return Ok(Decision::Conflict);
            }
            if spares_leased && record.removes_lease(current) {
                let is_equal = current.is_some_and(|current| current.value == record.value);
                return Ok(Decision::Held { is_equal });
            }
            if let Some(undo) = undo {
                undo.add(&record.key, current, Some(record.into()))?;
            }
            Ok(Decision::Write)
        };
        let selected = self.writer.select(records, decide).await?;

        if let Some(undo) = &mut self.undo {
            undo.sync()?;
        }

        // `--skip-equal` alone needs no condition: it overwrites any different value, even one
        // written after the read.
        let is_conditional =
            write_if != WriteIf::Different || self.undo.is_some() || self.options.skips_leased;
        progress.advance((records.len() - selected.len()) as u64);
        for (record, revision) in selected {
            progress.advance(1);
            let revision = is_conditional.then_some(revision);
            self.writer.write(&record, revision).await?;
        }
        Ok(())
    }
}
