//! If several files have the same list, only one of them counts: the last, or with `--if-absent`
//! the first. Each item is a key, so a shorter list would otherwise get the other's last items.

use std::collections::{BTreeSet, HashSet};
use std::time::Duration;

use etcdtool_client::base::Refusal;
use etcdtool_client::kv::Pair;
use etcdtool_client::{Connection, Result};
use tokio_util::sync::CancellationToken;

use super::{Feed, ImportOptions, WriteIf};
use crate::records::RecordFormat;
use crate::{CountedKeys, ScanOptions, read_keys};

/// The keys and lists of one file. Empty for a format without lists.
#[derive(Debug, Default)]
pub struct FileLists {
    keys: BTreeSet<Vec<u8>>,
    folders: HashSet<Vec<u8>>,
    is_part_of_export: bool,
}

impl FileLists {
    /// Reads a tree to its end. Ignores errors, because the check of the file reports them.
    pub async fn read(mut feed: Feed, stop: &CancellationToken) -> Self {
        let is_part_of_export = feed.header().is_some_and(|header| header.part.is_some());
        let mut lists = Self { is_part_of_export, ..Self::default() };
        if matches!(feed.format(), RecordFormat::Tree | RecordFormat::Toml) {
            while let Some(chunk) = feed.next(stop).await {
                lists.keys.extend(chunk.into_iter().flatten().map(|record| record.key));
            }
            lists.folders.extend(feed.list_folders().iter().cloned());
        }
        lists
    }
}

/// The keys of the lists that another file replaces.
#[derive(Debug, Default)]
pub struct ReplacedLists {
    /// The keys that are not imported, for each file.
    pub by_file: Vec<HashSet<Vec<u8>>>,
    /// The keys in `by_file` that no other file writes.
    surplus: BTreeSet<Vec<u8>>,
    /// Whether two files can have the same key, which the parts of an export cannot.
    pub can_overlap: bool,
}

impl ReplacedLists {
    /// `files` are in the order of the import.
    pub fn find(files: &[FileLists], write_if: WriteIf) -> Self {
        let mut by_file = Vec::new();
        for (index, file) in files.iter().enumerate() {
            let winners = if write_if == WriteIf::Absent {
                files.get(..index)
            } else {
                files.get(index + 1..)
            };
            let mut replaced = HashSet::new();
            for folder in &file.folders {
                if winners.into_iter().flatten().any(|other| other.folders.contains(folder)) {
                    let items = file.keys.range(folder.clone()..);
                    replaced.extend(items.take_while(|key| key.starts_with(folder)).cloned());
                }
            }
            by_file.push(replaced);
        }

        let mut surplus: BTreeSet<_> = by_file.iter().flatten().cloned().collect();
        for (file, replaced) in files.iter().zip(&by_file) {
            surplus.retain(|key| !file.keys.contains(key) || replaced.contains(key));
        }
        Self { by_file, surplus, can_overlap: files.iter().any(|file| !file.is_part_of_export) }
    }

    /// Refuses an import that leaves items of a replaced list in the cluster, where an import of
    /// the earlier file has put them.
    pub async fn refusal(
        &self,
        options: &ImportOptions,
        connection: &Connection,
        timeout: Duration,
    ) -> Result<Option<Refusal>> {
        if options.prune.is_some() || options.write_if == WriteIf::Absent {
            return Ok(None);
        }
        let mut keys = Vec::new();
        for key in &self.surplus {
            if key.starts_with(&options.prefix) && key.starts_with(options.rewrite.from()) {
                keys.push(options.rewrite.apply(key));
            }
        }

        let mut remaining = CountedKeys::default();
        let each = |key: &Vec<u8>, current: Result<Option<Pair<'_>>>| {
            // Ignore a refused read, because an import needs no read permission.
            if let Ok(Some(_)) = current {
                remaining.add(key);
            }
            Ok(())
        };
        read_keys(connection, ScanOptions::new(timeout), &keys, Vec::as_slice, each).await?;
        Ok((remaining.count > 0).then(|| {
            let danger = format!(
                "a later file replaces a list, but {remaining} of the earlier list would remain in the cluster"
            );
            Refusal::new(danger, "delete the earlier list first, or use apply with --prune")
        }))
    }
}
