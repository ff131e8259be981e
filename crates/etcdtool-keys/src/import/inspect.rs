//! Reads a file before anything is written.

use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use etcdtool_client::base::Progress;
use tokio_util::sync::CancellationToken;

use super::feed::{Feed, RecordChunk};
use super::object_probes::{MAX_FOLDERS, first_folder};
use super::options::ImportOptions;
use super::overridden::KeyHash;
use super::repeated::RepeatedKeys;
use crate::PrefixUse;
use crate::kubernetes::is_suspicious;
use crate::records::{Directory, FileWarning, Header, Record, RecordError, RecordFormat};
use crate::write::stats::{ImportStats, LineProblem};

/// The result of reading a file without writing anything.
#[derive(Debug, Default)]
pub struct Inspected {
    pub header: Option<Header>,
    pub format: Option<RecordFormat>,
    /// Set for the format `files`.
    pub directory: Option<Arc<Directory>>,
    /// Whether the file is a page of a result that has more keys.
    pub has_more: bool,
    /// The number of valid records.
    pub keys: u64,
    /// The keys under the names they will have in the cluster. Collected only for `--prune`.
    pub names: HashSet<Vec<u8>>,
    /// The key of each record, if only one value of a key is written and there can be several.
    pub key_hashes: Vec<KeyHash>,
    /// The first few top-level folders whose keys could overwrite Kubernetes objects with other
    /// data.
    pub suspicious_folders: BTreeSet<Vec<u8>>,
    pub repeated: RepeatedKeys,
    /// Invalid records, and those that are left out.
    pub invalid: ImportStats,
    /// The error that stopped the file from being read to the end.
    pub file_error: Option<RecordError>,
}

impl Inspected {
    pub fn is_truncated(&self) -> bool {
        let error = self.file_error.as_ref();
        error.is_some_and(RecordError::is_truncated)
    }
}

/// Reads a whole file. `label` names the file in problem reports when there are several files.
pub async fn inspect(
    feed: &mut Feed,
    label: Option<Arc<str>>,
    options: &ImportOptions,
    stop: &CancellationToken,
    progress: &Progress,
) -> Inspected {
    let mut inspected = Inspected { header: feed.header().cloned(), ..Inspected::default() };
    // A single export or snapshot has each key once, so it needs no memory for its keys.
    let is_unique = label.is_none() && feed.has_whole_keys();
    if feed.has_whole_keys() {
        inspected.invalid.prefix_use = PrefixUse::WHOLE_KEYS;
    }
    let collects_hashes = options.merges_duplicates && !is_unique;
    inspected.invalid.begin_file(label);

    while let Some(chunk) = feed.next(stop).await {
        progress.advance(chunk.len() as u64);
        let stats = &mut inspected.invalid;
        let error = &mut inspected.file_error;
        let records = valid_records(chunk, options, stats, error);
        inspected.keys += records.len() as u64;
        for record in records {
            inspected.repeated.add(&record);
            if inspected.suspicious_folders.len() < MAX_FOLDERS
                && is_suspicious(&record.key, &record.value)
                && let Some(folder) = first_folder(&record.key)
                && !inspected.suspicious_folders.contains(folder)
            {
                inspected.suspicious_folders.insert(folder.to_vec());
            }
            if collects_hashes && !options.skips(&record) {
                inspected.key_hashes.push(KeyHash::of(&record.key));
            }
            if options.prune.is_some() {
                inspected.names.insert(record.key);
            }
        }
    }
    inspected.format = Some(feed.format());
    inspected.has_more = feed.warnings().contains(&FileWarning::Partial);
    inspected
}

/// Returns the records to import, and adds the problems with all other records to `stats`.
pub(super) fn valid_records(
    chunk: RecordChunk,
    options: &ImportOptions,
    stats: &mut ImportStats,
    file_error: &mut Option<RecordError>,
) -> Vec<Record> {
    let mut records = Vec::with_capacity(chunk.len());
    for item in chunk {
        if let Ok(record) = &item {
            stats.prefix_use.add(&record.key, &options.prefix);
        }
        let record = match item {
            Ok(record) if !record.key.starts_with(&options.prefix) => {
                stats.left_out.add(&record.key);
                continue;
            }
            Ok(record) => {
                stats.selected += 1;
                options.apply(record)
            }
            Err(error) if error.affects_one_record() => Err(LineProblem::from(&error)),
            Err(error) => {
                *file_error = Some(error);
                continue;
            }
        };
        match record {
            Ok(record) => records.push(record),
            Err(problem) => stats.add_problem(problem),
        }
    }
    records
}
