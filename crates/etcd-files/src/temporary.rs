use std::fs::File;
use std::io::{self, BufWriter, Write};

use crate::defragment::write_database;
use crate::leaf::EntryKind;
use crate::protobuf::Message;
use crate::tree_writer::TreeWriter;
use crate::{Error, MappedFile, Revision};

const PAGE_SIZE: u64 = 4096;

/// Writes changes of keys to a database in a temporary file without a name.
#[derive(Debug)]
pub struct TemporaryDatabase {
    /// The entries, buffered in a file because they may not fit into memory.
    entries: BufWriter<File>,
    /// The sizes of the key and the value of each entry.
    sizes: Vec<(usize, usize)>,
}

impl TemporaryDatabase {
    /// A database without keys.
    pub fn new() -> io::Result<Self> {
        Ok(Self { entries: BufWriter::new(tempfile::tempfile()?), sizes: Vec::new() })
    }

    /// Adds a put of a value with its lease, or a deletion if `value` is `None`. Revisions must not
    /// decrease.
    pub fn add(&mut self, main: i64, key: &[u8], value: Option<(&[u8], i64)>) -> io::Result<()> {
        let sub = self.sizes.len() as i64;
        let mut revision = Revision { main, sub }.encode();
        let mut record = Message::default().bytes(1, key);
        match value {
            Some((value, lease)) => {
                record = record.number(3, main.cast_unsigned()).bytes(5, value);
                record = record.number(6, lease.cast_unsigned());
            }
            None => revision.push(b't'),
        }
        self.sizes.push((revision.len(), record.0.len()));
        self.entries.write_all(&revision)?;
        self.entries.write_all(&record.0)
    }

    /// Returns the database.
    pub fn finish(self) -> Result<MappedFile, Error> {
        let entries = self.entries.into_inner().map_err(io::Error::from)?;
        let entries = MappedFile::of_temporary(entries)?;
        let mut file = tempfile::tempfile()?;
        write_database(&mut file, PAGE_SIZE, |pages| {
            let mut tree = TreeWriter::new(EntryKind::Value);
            let mut rest = &*entries;
            for &(revision, record) in &self.sizes {
                let mut take = |size| rest.split_off(..size).unwrap_or_default();
                tree.add(take(revision), take(record), pages)?;
            }
            Ok(vec![(&b"key"[..], tree.finish_bucket(pages)?)])
        })?;
        entries.check_complete()?;
        Ok(MappedFile::of_temporary(file)?)
    }
}
