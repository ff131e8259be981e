//! Appends the events of a watch to a snapshot, with their original revisions.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fs::File;
use std::io::{self, BufWriter, Write};

use crate::backend::COMPACTION_KEYS;
use crate::defragment::write_database;
use crate::leaf::EntryKind;
use crate::protobuf::Message;
use crate::tree_writer::TreeWriter;
use crate::{Backend, Error, MappedFile, Record, Revision};

const BUFFER: usize = 1 << 20;

type Entries = BTreeMap<Vec<u8>, Vec<u8>>;

/// Key changes to append to a database. They are buffered in an anonymous temporary file.
#[derive(Debug)]
pub struct Extension {
    /// The key and value of each entry, each prefixed with its length.
    entries: BufWriter<File>,
    last: Revision,
    /// The current lease of each changed key that has one.
    leases: HashMap<Vec<u8>, i64>,
    /// Leases to add even if no key is attached to them.
    kept_leases: HashSet<i64>,
    message: Vec<u8>,
}

impl Extension {
    /// Starts after the last revision of the database.
    pub fn new(base: &Backend<'_>) -> Result<Self, Error> {
        Ok(Self {
            entries: BufWriter::with_capacity(BUFFER, tempfile::tempfile()?),
            last: Revision { main: base.revision()?, sub: i64::MAX },
            leases: HashMap::new(),
            kept_leases: HashSet::new(),
            message: Vec::new(),
        })
    }

    /// The last revision so far.
    pub fn revision(&self) -> i64 {
        self.last.main
    }

    /// Sets whether to add a lease even if no changed key is attached to it. The base database's
    /// leases are always kept.
    pub fn keep_lease(&mut self, id: i64, is_kept: bool) {
        if is_kept {
            self.kept_leases.insert(id);
        } else {
            self.kept_leases.remove(&id);
        }
    }

    /// Adds the next change. Fails with `InvalidData` if a change before it is missing.
    pub fn add(&mut self, record: &Record<'_>) -> io::Result<()> {
        let Revision { main, sub } = record.revision;
        let is_next = match sub {
            0 => self.last.main.checked_add(1) == Some(main),
            _ => self.last.main == main && self.last.sub.checked_add(1) == Some(sub),
        };
        if !is_next {
            let message = format!("revision {main} does not follow {}", self.last.main);
            return Err(io::Error::new(io::ErrorKind::InvalidData, message));
        }
        self.last = record.revision;

        let mut key = record.revision.encode();
        self.message.clear();
        let mut message = Message(std::mem::take(&mut self.message)).bytes(1, record.key);
        // Omit empty fields as etcd does, because the member's hash covers these exact bytes.
        if record.is_deletion {
            key.push(b't');
        } else {
            message = message
                .number(2, record.create_revision.cast_unsigned())
                .number(3, main.cast_unsigned())
                .number(4, record.version.cast_unsigned());
            if !record.value.is_empty() {
                message = message.bytes(5, record.value);
            }
            if record.lease != 0 {
                message = message.number(6, record.lease.cast_unsigned());
            }
        }

        if record.lease != 0 && !record.is_deletion {
            self.leases.insert(record.key.to_vec(), record.lease);
        } else if !self.leases.is_empty() {
            self.leases.remove(record.key);
        }

        self.message = message.0;
        for bytes in [&key, &self.message] {
            let length = u32::try_from(bytes.len()).map_err(io::Error::other)?;
            self.entries.write_all(&length.to_ne_bytes())?;
            self.entries.write_all(bytes)?;
        }
        Ok(())
    }

    /// Writes `base` plus the changes to a temporary file without a checksum. The lease TTLs in
    /// `ttls` override the TTLs in `base`, because a lease ID can be granted again. Leases in
    /// neither get `default_ttl`, because a key whose lease is missing would never expire.
    pub fn finish(
        self,
        base: &Backend<'_>,
        ttls: &HashMap<i64, i64>,
        default_ttl: i64,
    ) -> Result<MappedFile, Error> {
        let entries = self.entries.into_inner().map_err(io::Error::from)?;
        let entries = MappedFile::of_temporary(entries)?;
        let mut leases = base.entries_of("lease")?;
        for id in self.leases.into_values().chain(self.kept_leases) {
            let key = id.to_be_bytes().to_vec();
            let ttl = ttls.get(&id).copied();
            if ttl.is_some() || !leases.contains_key(&key) {
                let lease = Message::default().number(1, id.cast_unsigned());
                leases.insert(key, lease.number(2, ttl.unwrap_or(default_ttl).cast_unsigned()).0);
            }
        }
        let file = base.rewrite(|_| true, &entries, ("lease", &leases))?;
        entries.check_complete()?;
        Ok(file)
    }
}

impl Backend<'_> {
    /// Writes a copy to a temporary file, compacted at the last revision and defragmented.
    pub fn compacted(&self) -> Result<MappedFile, Error> {
        let main = self.revision()?;
        let latest = self.latest_at(main)?;
        let mut meta = self.entries_of("meta")?;
        for key in COMPACTION_KEYS {
            meta.insert(key.into(), Revision { main, sub: 0 }.encode());
        }
        // Keep the last record even if it is a deletion, because a restore bumps the revision
        // starting from that record.
        let last = (0..).zip(self.records()).last().map(|(number, _)| number);
        let is_kept = |number| latest.contains(number) || Some(number) == last;
        self.rewrite(is_kept, &[], ("meta", &meta))
    }

    fn entries_of(&self, bucket: &str) -> Result<Entries, Error> {
        let entries = self.decode(bucket, |key, value| Some((key.to_vec(), value.to_vec())));
        Ok(entries.collect::<Result<_, _>>()?)
    }

    /// Copies the database to a temporary file. Keeps the records that `is_kept` selects, adds the
    /// `appended` records, and replaces the entries of the bucket `replaced`.
    fn rewrite(
        &self,
        is_kept: impl Fn(u64) -> bool,
        mut appended: &[u8],
        (replaced, entries): (&str, &Entries),
    ) -> Result<MappedFile, Error> {
        let mut file = tempfile::tempfile()?;
        write_database(&mut file, self.database().page_size(), |pages| {
            let mut roots = BTreeMap::new();
            for bucket in self.database().buckets()? {
                if bucket.name() == replaced.as_bytes() {
                    continue;
                }
                let has_records = bucket.name() == b"key";
                let mut tree = TreeWriter::new(EntryKind::Value);
                for (number, entry) in (0..).zip(bucket.entries()) {
                    let (key, value) = entry?;
                    if !has_records || is_kept(number) {
                        tree.add(key, value, pages)?;
                    }
                }
                while has_records
                    && let Some((key, value)) = take(&mut appended).zip(take(&mut appended))
                {
                    tree.add(key, value, pages)?;
                }
                roots.insert(bucket.name(), tree.finish_bucket(pages)?);
            }

            let mut tree = TreeWriter::new(EntryKind::Value);
            for (key, value) in entries {
                tree.add(key, value, pages)?;
            }
            roots.insert(replaced.as_bytes(), tree.finish_bucket(pages)?);
            Ok(roots.into_iter().collect())
        })?;
        Ok(MappedFile::of_temporary(file)?)
    }
}

/// Splits one length-prefixed byte string off the front of `bytes`.
fn take<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = u32::from_ne_bytes(*bytes.split_off(..4)?.first_chunk()?);
    bytes.split_off(..length as usize)
}
