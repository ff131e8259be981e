//! Answers range requests from a snapshot or a member's database, with the same results as a
//! server.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::io;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use etcd_client::proto::{PbKeyValue, PbResponseHeader};
use etcd_client::{SortOrder, SortTarget};
use etcd_files::{Backend, Index, Loss, MappedFile, Record, Salvage};
use etcdtool_backups::snapshot::error::{cannot_read, damaged, in_use};
use etcdtool_backups::snapshot::{Snapshot, Verify, check_complete};
use etcdtool_backups::{Address, Storage};
use etcdtool_client::base::error::{Reason, system_reason};
use etcdtool_client::kv::{Chunk, GetRequest, KeyRange, RangeSummary};
use etcdtool_client::{Error, Result};
use prost::Message;

/// The size of a [`Chunk`] in bytes.
const CHUNK: usize = 256 << 10;

/// A file that is read instead of a cluster.
pub struct KeyFile {
    snapshot: Snapshot,
    /// Cached, because commands request parts of the same range several times.
    opened: Mutex<Option<Arc<Opened>>>,
}

/// The file with an index of the keys that were asked for.
#[derive(Debug)]
struct Opened {
    path: PathBuf,
    file: Arc<MappedFile>,
    transaction: u64,
    range: KeyRange,
    index: Index,
    /// The revision of the index, and the latest one.
    revision: i64,
    latest: i64,
}

/// The keys that a request asks for.
#[derive(Debug)]
pub struct Found {
    opened: Arc<Opened>,
    /// The keys' positions in the index. `selected` overrides this if the keys are filtered or
    /// reordered.
    numbers: Range<usize>,
    selected: Option<Vec<usize>>,
    keys_only: bool,
    more: bool,
    count: i64,
}

impl KeyFile {
    /// Creates the source without reading the file yet.
    pub fn new(snapshot: Snapshot) -> Self {
        Self { snapshot, opened: Mutex::default() }
    }

    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// Verifies the file, and returns its bytes.
    pub(crate) fn verified(&self) -> Result<Arc<MappedFile>> {
        let inspected = self.snapshot.inspect(Verify::Checksum, |_: &Backend<'_>| Ok(()))?;
        Ok(inspected.sound()?.0)
    }

    /// Finds all keys that a damaged file still has.
    pub fn salvage(address: &Address, storage: &Storage) -> Result<(Self, Loss)> {
        let snapshot = Snapshot::open_damaged(address, storage)?;
        let path = snapshot.path().to_owned();
        let file = snapshot.file()?;
        let transfer = snapshot.transfer()?;
        if file.is_in_use() {
            return Err(in_use(&path));
        }
        let Salvage { index, revision, loss } =
            Salvage::read(&file).map_err(|error| cannot_read(&path, &error))?;
        check_complete(&path, &file)?;
        if index.is_empty() && loss.damaged > 0 {
            let reason = match &transfer.damage {
                Some(damage) => format!("no key can be read, because {damage}"),
                None => "no key can be read".to_owned(),
            };
            return Err(damaged(&path, &reason).hint("use another snapshot"));
        }
        if let Some(damage) = &transfer.damage {
            let warning =
                format!("values from {} may be damaged, because {damage}", snapshot.address());
            snapshot.reporter().warn_always(&warning);
        }
        snapshot.warn(&transfer);
        Ok((Self::indexed(snapshot, file, index, revision), loss))
    }

    /// Wraps a file whose keys are all indexed already. `snapshot` only supplies the name.
    fn indexed(snapshot: Snapshot, file: Arc<MappedFile>, index: Index, revision: i64) -> Self {
        let opened = Opened {
            path: snapshot.path().to_owned(),
            file,
            transaction: 0,
            range: KeyRange::prefix(""),
            revision,
            latest: revision,
            index,
        };
        Self { snapshot, opened: Mutex::new(Some(Arc::new(opened))) }
    }

    /// Finds the requested keys. Reuses the index from the previous request if that covers them.
    pub fn find(&self, request: &GetRequest) -> Result<Found> {
        if request.range.key().is_empty() {
            let error = Error::usage("the key is empty");
            return Err(error.hint("use --prefix to select all keys"));
        }
        let mut opened = self.opened.lock().unwrap_or_else(PoisonError::into_inner);
        let known = match &*opened {
            Some(opened) if opened.has(request) && !opened.is_outdated()? => Some(opened),
            _ => None,
        };
        let found = match known {
            Some(opened) => Arc::clone(opened),
            None => Arc::new(self.open(&request.range, request.revision)?),
        };
        *opened = Some(Arc::clone(&found));
        Ok(Found::new(found, request))
    }

    fn open(&self, range: &KeyRange, revision: i64) -> Result<Opened> {
        let read = |backend: &Backend<'_>| {
            let compacted = backend.compact_revision()?;
            let until = if revision == 0 { i64::MAX } else { revision };
            let index = Index::read(backend, until, |key| range.contains(key))?;
            let latest = backend.revision()?;
            Ok((backend.database().transaction(), compacted, latest, index))
        };
        let inspected = self.snapshot.inspect(Verify::Checksum, read)?;
        let (file, (transaction, compacted, latest, index)) = inspected.sound()?;
        if revision > latest || (revision > 0 && revision < compacted) {
            let message = format!("{} has no revision {revision}", self.snapshot.path().display());
            let hint = format!("it contains revisions {} to {latest}", compacted.max(1));
            let reason = if revision > latest { Reason::FutureRevision } else { Reason::Compacted };
            return Err(Error::failed(message).with_reason(reason).hint(hint));
        }
        Ok(Opened {
            path: self.snapshot.path().to_owned(),
            file,
            transaction,
            range: range.clone(),
            index,
            revision: if revision == 0 { latest } else { revision },
            latest,
        })
    }
}

impl Opened {
    /// Whether the keys of the request are in the index.
    fn has(&self, request: &GetRequest) -> bool {
        let revision = match request.revision {
            0 => self.latest,
            revision => revision,
        };
        revision == self.revision && self.range.includes(&request.range)
    }

    /// Whether a running etcd may have overwritten what was read. Fails if the file is not complete
    /// any more.
    fn is_outdated(&self) -> Result<bool> {
        check_complete(&self.path, &self.file)?;
        let is_outdated = || {
            self.index.check_complete()?;
            Ok(self.file.is_in_use() && self.file.has_changed(self.transaction)?)
        };
        is_outdated().map_err(|error: io::Error| {
            Error::failed("reading keys failed").local_cause(system_reason(&error))
        })
    }

    fn numbers(&self, range: &KeyRange) -> Range<usize> {
        let position = |key: &[u8]| self.index.position(&self.file, key);
        let start = position(range.key());
        match range.end() {
            _ if range.is_single() => start..position(&[range.key(), b"\0"].concat()),
            Some(b"\0") | None => start..self.index.len(),
            Some(end) => start..position(end).max(start),
        }
    }

    fn record(&self, number: usize) -> Option<Record<'_>> {
        self.index.record(&self.file, number)
    }

    fn is_wanted(&self, number: usize, request: &GetRequest) -> bool {
        let is_within = |revision: i64, (min, max): (i64, i64)| {
            revision >= min && (max == 0 || revision <= max)
        };
        self.record(number).is_some_and(|record| {
            is_within(record.revision.main, request.mod_revision)
                && is_within(record.create_revision, request.create_revision)
        })
    }
}

impl Found {
    /// Selects and sorts keys in the same steps as etcd.
    fn new(opened: Arc<Opened>, request: &GetRequest) -> Self {
        let mut numbers = opened.numbers(&request.range);
        let count = i64::try_from(numbers.len()).unwrap_or(i64::MAX);
        if request.count_only {
            numbers.end = numbers.start;
        }

        let target = request.sort.target;
        let sort_key = |number: &usize| {
            let record = opened.record(*number);
            record.map(|record| match target {
                SortTarget::Key => (0, record.key),
                SortTarget::Version => (record.version, &[][..]),
                SortTarget::Create => (record.create_revision, &[][..]),
                SortTarget::Mod => (record.revision.main, &[][..]),
                SortTarget::Value => (0, record.value),
            })
        };

        let is_filtered = request.mod_revision != (0, 0) || request.create_revision != (0, 0);
        let is_descending = request.sort.order == SortOrder::Descend;
        let needs_list = is_filtered || is_descending || target != SortTarget::Key;
        let mut selected: Option<Vec<_>> = if needs_list {
            Some(numbers.clone().filter(|number| opened.is_wanted(*number, request)).collect())
        } else {
            None
        };
        match &mut selected {
            Some(selected) if is_descending => {
                selected.sort_by_cached_key(|number| Reverse(sort_key(number)));
            }
            Some(selected) if target != SortTarget::Key => selected.sort_by_cached_key(sort_key),
            _ => {}
        }

        let limit = usize::try_from(request.limit).unwrap_or(0);
        let found = selected.as_ref().map_or(numbers.len(), Vec::len);
        let more = limit > 0 && found > limit;
        if more {
            numbers.end = numbers.start + limit;
            if let Some(selected) = &mut selected {
                selected.truncate(limit);
            }
        }
        Self { opened, numbers, selected, keys_only: request.keys_only, more, count }
    }

    /// The revision of the keys.
    pub fn revision(&self) -> i64 {
        self.opened.revision
    }

    /// A header without the IDs of a cluster and a member.
    pub fn header(&self) -> PbResponseHeader {
        PbResponseHeader { revision: self.opened.latest, ..PbResponseHeader::default() }
    }

    pub fn summary(&self) -> RangeSummary {
        RangeSummary { header: Some(self.header()), more: self.more, count: self.count }
    }

    /// Returns the next chunk of keys, skipping the first `known`. Returns `None` if a running etcd
    /// has changed the file; the caller must then look up the keys at this revision again.
    pub fn chunk(&self, known: usize) -> Result<Option<Chunk>> {
        let numbers: &mut dyn Iterator<Item = usize> = match &self.selected {
            Some(selected) => &mut selected.iter().copied().skip(known),
            None => &mut self.numbers.clone().skip(known),
        };
        let chunk = Chunk::join(numbers.map(|number| self.encoded(number)), CHUNK);
        Ok((!self.opened.is_outdated()?).then_some(chunk))
    }

    fn encoded(&self, number: usize) -> Cow<'_, [u8]> {
        let opened = &self.opened;
        if !self.keys_only {
            return opened.index.encoded(&opened.file, number).into();
        }
        let record = opened.record(number);
        let key = record.map(|record| PbKeyValue {
            key: record.key.to_vec(),
            create_revision: record.create_revision,
            mod_revision: record.revision.main,
            version: record.version,
            lease: record.lease,
            value: Vec::new(),
        });
        key.unwrap_or_default().encode_to_vec().into()
    }
}
