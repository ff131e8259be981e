//! Undo files: the state of each key before an import, saved before the key is written.

use std::fs::{File, TryLockError};
use std::io::{self, BufRead, BufReader, BufWriter, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::files::{
    LARGE, behind_links, open_private, read_line_at_most, sync_folder_of,
};
use etcdtool_client::kv::Pair;
use etcdtool_client::lease::{hex_id, lease_id};
use etcdtool_client::{Error, Result};
use serde::ser::SerializeMap as _;
use serde::{Deserialize, Serialize, Serializer};

use crate::KeyChange;
use crate::records::{UNDO_FORMAT, bytes_of_fields, hex, serialize_bytes};

/// Increased when an older version would misread a file.
const FORMAT_VERSION: u64 = 1;
/// How every undo file begins.
const START: &[u8] = b"{\"format\":\"etcdtool-undo\",";
/// About this number of bytes is read at once.
const PART: u64 = 1 << 20;

#[derive(Deserialize, Serialize)]
struct Header {
    format: String,
    format_version: u64,
    #[serde(with = "hex")]
    cluster_id: u64,
}

/// One line of an undo file: a key's state before and after the write. `None` means that the key is
/// absent.
struct Line<'a> {
    key: &'a [u8],
    old: Option<Pair<'a>>,
    new: Option<Pair<'a>>,
}

impl Serialize for Line<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        let Self { key, old, new } = self;
        let lease = |lease: i64| (lease != 0).then(|| hex_id(lease));
        let mut map = serializer.serialize_map(None)?;
        serialize_bytes(&mut map, "key", key)?;
        map.serialize_entry("existed", &old.is_some())?;
        if let Some(old) = old {
            serialize_bytes(&mut map, "old_value", old.value)?;
        }
        map.serialize_entry("old_lease", &old.and_then(|old| lease(old.lease)))?;
        match new {
            Some(new) => {
                serialize_bytes(&mut map, "new_value", new.value)?;
                map.serialize_entry("new_lease", &lease(new.lease))?;
            }
            None => map.serialize_entry("deleted", &true)?,
        }
        map.end()
    }
}

#[derive(Deserialize)]
struct Fields {
    key: Option<String>,
    key_base64: Option<String>,
    existed: bool,
    old_value: Option<String>,
    old_value_base64: Option<String>,
    old_lease: Option<String>,
    #[serde(default)]
    deleted: bool,
    new_value: Option<String>,
    new_value_base64: Option<String>,
    new_lease: Option<String>,
}

#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub(crate) struct KeyState {
    pub(crate) value: Vec<u8>,
    pub(crate) lease: i64,
}

impl From<Pair<'_>> for KeyState {
    fn from(pair: Pair<'_>) -> Self {
        Self { value: pair.value.to_vec(), lease: pair.lease }
    }
}

impl KeyState {
    /// The state without its key.
    pub(crate) fn pair(&self) -> Pair<'_> {
        Pair { value: &self.value, lease: self.lease, ..Pair::default() }
    }

    pub(crate) fn is_same(state: Option<&Self>, current: Option<Pair<'_>>) -> bool {
        match (state, current) {
            (Some(state), Some(current)) => state.equals(current),
            (state, current) => state.is_none() && current.is_none(),
        }
    }

    pub(crate) fn equals(&self, current: Pair<'_>) -> bool {
        self.value == current.value && self.lease == current.lease
    }
}

/// A write that can be undone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Undoable {
    pub(crate) line: u64,
    pub(crate) key: Vec<u8>,
    /// None if the key did not exist.
    pub(crate) old: Option<KeyState>,
    /// None if the write has deleted the key.
    pub(crate) new: Option<KeyState>,
}

/// An undo file has the state to restore in `old`, and the state that it replaces in `new`.
impl From<KeyChange> for Undoable {
    fn from(change: KeyChange) -> Self {
        let state = |kv: &Option<PbKeyValue>| kv.as_ref().map(|kv| KeyState::from(Pair::from(kv)));
        Self {
            line: 0,
            key: change.key().to_vec(),
            old: state(&change.wanted),
            new: state(&change.current),
        }
    }
}

/// Writes an undo file.
#[derive(Debug)]
pub struct UndoLog {
    file: BufWriter<File>,
    path: PathBuf,
    /// The number of writes already in the file when it was opened.
    pub earlier: u64,
}

impl UndoLog {
    /// Fails if the path has another file, or is in no directory.
    pub fn check(path: &Path) -> Result<()> {
        let is_other = path.metadata().is_ok_and(|it| it.is_file() && it.len() > 0)
            && !UndoFile::is_undo_file(path);
        if is_other {
            return Err(cannot_read(path, "it exists, but is not an undo file"));
        }
        if path.is_dir() {
            return Err(cannot_write(path, &io::ErrorKind::IsADirectory.into()));
        }
        let folder = path.parent().filter(|folder| !folder.is_empty()).unwrap_or(Path::new("."));
        folder.metadata().map(drop).map_err(|error| cannot_write(path, &error))
    }

    /// Creates a file that only its owner can read, or continues the file of an interrupted import
    /// into the same cluster.
    pub fn open(path: &Path, cluster_id: u64) -> Result<Self> {
        let failed = |error: io::Error| cannot_write(path, &error);
        Self::check(path)?;

        let opened = behind_links(path).and_then(|path| open_private(&path));
        let mut file = opened.map_err(failed)?;
        if let Err(TryLockError::WouldBlock) = file.try_lock() {
            let message = format!("another import is writing {}", path.display());
            return Err(Error::usage(message));
        }

        let is_new = file.metadata().map_err(failed)?.len() == 0;
        let mut earlier = 0;
        if !is_new {
            let undo = UndoFile::read(file, path)?;
            undo.check_cluster(cluster_id)?;
            earlier = undo.lines;
            file = undo.file;
            // Drop an incomplete last line. That is safe, because its key was never written.
            file.set_len(undo.end).map_err(failed)?;
            file.seek(SeekFrom::End(0)).map_err(failed)?;
        }

        let mut log = Self { file: BufWriter::new(file), path: path.to_owned(), earlier };
        if is_new {
            log.write_line(&Header {
                format: UNDO_FORMAT.to_owned(),
                format_version: FORMAT_VERSION,
                cluster_id,
            })?;
            log.sync()?;
            sync_folder_of(path).map_err(failed)?;
        }
        Ok(log)
    }

    /// Records a key's current state and the state it is about to get.
    pub(crate) fn add(
        &mut self,
        key: &[u8],
        current: Option<Pair<'_>>,
        new: Option<Pair<'_>>,
    ) -> Result<()> {
        let old = current;
        self.write_line(&Line { key, old, new })
    }

    /// Writes all lines to the disk, so that they survive a power failure.
    pub(crate) fn sync(&mut self) -> Result<()> {
        let flushed = self.file.flush();
        let synced = flushed.and_then(|()| self.file.get_ref().sync_data());
        synced.map_err(|error| cannot_write(&self.path, &error))
    }

    fn write_line(&mut self, line: &impl Serialize) -> Result<()> {
        let written = serde_json::to_writer(&mut self.file, line).map_err(io::Error::from);
        let written = written.and_then(|()| self.file.write_all(b"\n"));
        written.map_err(|error| cannot_write(&self.path, &error))
    }
}

/// Reads an undo file from its end.
#[derive(Debug)]
pub struct UndoFile {
    file: File,
    path: PathBuf,
    cluster_id: u64,
    /// The offset and first line number of each part that is still to be read.
    parts: Vec<(u64, u64)>,
    /// The end offset of the last unread part.
    end: u64,
    lines: u64,
    is_cut: bool,
}

impl UndoFile {
    /// Whether the file begins like an undo file. Streams are not read.
    pub fn is_undo_file(path: &Path) -> bool {
        let mut start = Vec::new();
        path.is_file()
            && File::open(path)
                .and_then(|file| file.take(START.len() as u64).read_to_end(&mut start))
                .is_ok()
            && start == START
    }

    pub fn open(path: &Path) -> Result<Self> {
        let file = File::open(path).map_err(|error| cannot_read(path, error))?;
        Self::read(file, path)
    }

    fn read(file: File, path: &Path) -> Result<Self> {
        let failed = |error: io::Error| cannot_read(path, error);
        let mut reader = BufReader::new(file);
        let mut line = Vec::new();
        read_line_at_most(LARGE, &mut reader, &mut line).map_err(failed)?;
        let header = serde_json::from_slice(&line).ok();
        let header = header
            .filter(|header: &Header| header.format == UNDO_FORMAT)
            .ok_or_else(|| cannot_read(path, "it exists, but is not an undo file"))?;
        if header.format_version != FORMAT_VERSION {
            let version = header.format_version;
            return Err(cannot_read(path, format!("version {version} is not supported")));
        }

        let mut end = line.len() as u64;
        let mut parts = vec![(end, 2)];
        let mut number = 2;
        let is_cut = loop {
            read_line_at_most(LARGE, &mut reader, &mut line).map_err(failed)?;
            if line.last() != Some(&b'\n') {
                break !line.is_empty();
            }
            if parts.last().is_some_and(|(start, _)| end - start >= PART) {
                parts.push((end, number));
            }
            end += line.len() as u64;
            number += 1;
        };

        Ok(Self {
            file: reader.into_inner(),
            path: path.to_owned(),
            cluster_id: header.cluster_id,
            parts,
            end,
            lines: number - 2,
            is_cut,
        })
    }

    /// Fails if the file belongs to another cluster.
    pub fn check_cluster(&self, cluster_id: u64) -> Result<()> {
        if self.cluster_id == cluster_id {
            return Ok(());
        }
        let path = self.path.display();
        let of = self.cluster_id;
        let message =
            format!("{path} belongs to cluster {of:x}, but this is cluster {cluster_id:x}");
        Err(Error::usage(message))
    }

    /// Whether the last line is incomplete: either a crash happened before its write was sent, or
    /// the file was truncated.
    pub fn is_cut(&self) -> bool {
        self.is_cut
    }

    /// The number of writes that the file can undo.
    pub fn lines(&self) -> u64 {
        self.lines
    }

    /// Returns the next batch of writes, going backwards through the file.
    pub(crate) fn next(&mut self) -> Result<Option<Vec<Undoable>>> {
        let Some((start, number)) = self.parts.pop() else {
            return Ok(None);
        };
        let failed = |error: io::Error| cannot_read(&self.path, error);
        self.file.seek(SeekFrom::Start(start)).map_err(failed)?;
        let part = (&mut self.file).take(self.end - start);
        let mut undoables = Vec::new();
        for (line, number) in BufReader::new(part).split(b'\n').zip(number..) {
            let undoable = Undoable::parse(&line.map_err(failed)?, number);
            let failed = |reason| cannot_read(&self.path, format!("line {number}: {reason}"));
            undoables.push(undoable.map_err(failed)?);
        }
        self.end = start;
        undoables.reverse();
        Ok(Some(undoables))
    }
}

impl Undoable {
    fn parse(line: &[u8], number: u64) -> std::result::Result<Self, String> {
        let fields: Fields = serde_json::from_slice(line).map_err(|error| error.to_string())?;
        let state = |name, value: Option<String>, base64: Option<String>, lease: Option<String>| {
            Ok::<_, String>(KeyState {
                value: bytes_of_fields(name, value, base64.as_deref())?,
                lease: lease.as_deref().map_or(Ok(0), lease_id)?,
            })
        };
        let value = fields.old_value;
        let base64 = fields.old_value_base64;
        let old = fields.existed.then(|| state("old_value", value, base64, fields.old_lease));
        let value = fields.new_value;
        let base64 = fields.new_value_base64;
        let new = (!fields.deleted).then(|| state("new_value", value, base64, fields.new_lease));
        Ok(Self {
            line: number,
            key: bytes_of_fields("key", fields.key, fields.key_base64.as_deref())?,
            old: old.transpose()?,
            new: new.transpose()?,
        })
    }
}

fn cannot_write(path: &Path, error: &io::Error) -> Error {
    let message = format!("cannot write {}", path.display());
    Error::failed(message).local_cause(error.to_string())
}

fn cannot_read(path: &Path, reason: impl ToString) -> Error {
    let message = format!("cannot read {}", path.display());
    Error::usage(message).local_cause(reason.to_string())
}

#[cfg(test)]
mod tests;
