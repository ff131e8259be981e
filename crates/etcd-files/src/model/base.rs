//! The backup to which requests are applied.

use std::collections::{BTreeSet, HashMap};
use std::io;
use std::sync::Arc;

use crate::{Alarm, Backend, Error, Index, MappedFile, Record};

/// A backup. Its keys and values stay in the file.
#[derive(Debug)]
pub struct Base {
    file: Arc<MappedFile>,
    keys: Index,
    /// The revision of the last change.
    pub revision: i64,
    /// The time to live of each lease.
    pub(super) ttls: HashMap<i64, i64>,
    /// For each lease, the positions of its keys in `keys`.
    attached: HashMap<i64, Vec<usize>>,
    /// The active alarms.
    pub alarms: Vec<Alarm>,
    /// Whether authentication is enabled.
    pub has_auth: bool,
}

impl Base {
    /// Reads a database that does not change.
    pub fn read(file: Arc<MappedFile>) -> Result<Self, Error> {
        let backend = Backend::parse(&file)?;
        let keys = Index::read(&backend, i64::MAX, |_| true)?;
        let mut attached: HashMap<_, Vec<_>> = HashMap::new();
        for number in 0..keys.len() {
            if let Some(record) = keys.record(&file, number).filter(|it| it.lease != 0) {
                attached.entry(record.lease).or_default().push(number);
            }
        }
        let ttls = backend.leases().map(|it| it.map(|it| (it.id, it.ttl)));
        Ok(Self {
            keys,
            revision: backend.revision()?,
            ttls: ttls.collect::<Result<_, _>>()?,
            attached,
            alarms: backend.alarms()?,
            has_auth: backend.is_auth_enabled()?,
            file: Arc::clone(&file),
        })
    }

    /// Fails if part of the file was unreadable when it was accessed. In that case, discard
    /// everything read from it.
    pub fn check_complete(&self) -> io::Result<()> {
        self.keys.check_complete()?;
        self.file.check_complete()
    }

    /// Whether the backup's history contains each given (revision, key) change. Compacted revisions
    /// are ignored.
    pub fn has_changes(&self, mut changes: BTreeSet<(i64, Vec<u8>)>) -> Result<bool, Error> {
        let backend = Backend::parse(&self.file)?;
        let compacted = backend.compact_revision()?;
        changes.retain(|(revision, _)| *revision > compacted);
        for record in backend.records() {
            let record = record?;
            changes.remove(&(record.revision.main, record.key.to_vec()));
        }
        Ok(changes.is_empty())
    }

    /// The record of a key.
    pub fn get(&self, key: &[u8]) -> Option<Record<'_>> {
        self.records_from(key).next().filter(|it| it.key == key)
    }

    /// The records from a key on, in the order of their keys.
    pub fn records_from(&self, key: &[u8]) -> impl Iterator<Item = Record<'_>> + use<'_> {
        let numbers = self.keys.position(&self.file, key)..self.keys.len();
        numbers.filter_map(|number| self.keys.record(&self.file, number))
    }

    pub(super) fn keys_of(&self, lease: i64) -> impl Iterator<Item = &[u8]> {
        self.attached
            .get(&lease)
            .into_iter()
            .flatten()
            .filter_map(|number| Some(self.keys.record(&self.file, *number)?.key))
    }
}
