//! Temporary files for lists that do not fit into memory.

use std::fs::File;
use std::io::{self, Seek, SeekFrom, Write};
use std::ops::Range;

use crate::MappedFile;

pub(crate) type Entry = [u8; 16];

/// Lists of entries in a temporary file without a name. The file is created with the first list.
#[derive(Debug, Default)]
pub(crate) struct Scratch {
    file: Option<File>,
    /// Number of entries in the file.
    len: usize,
}

impl Scratch {
    /// Appends all lists, or none if a write fails. Returns each list's range in the file.
    pub(crate) fn add<'a>(
        &mut self,
        lists: impl Iterator<Item = &'a [Entry]>,
    ) -> io::Result<Vec<Range<usize>>> {
        let file = match &mut self.file {
            Some(file) => file,
            None => self.file.insert(tempfile::tempfile()?),
        };
        file.seek(SeekFrom::Start((self.len * size_of::<Entry>()) as u64))?;
        let mut ranges = Vec::new();
        let mut end = self.len;
        for list in lists {
            file.write_all(list.as_flattened())?;
            ranges.push(end..end + list.len());
            end += list.len();
        }
        self.len = end;
        Ok(ranges)
    }

    /// Maps the file for reading with [`entries`]. Returns `None` if no list was added.
    pub(crate) fn finish(self) -> io::Result<Option<MappedFile>> {
        self.file.map(MappedFile::of_temporary).transpose()
    }
}

pub(crate) fn entries(file: &[u8]) -> &[Entry] {
    let (entries, _) = file.as_chunks();
    entries
}
