//! Reads a write-ahead log across all of its files.

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::protobuf::{self, Value, number};
use crate::{Damage, Error, FileError, Log, LogRecord, MappedFile, RaftSnapshot};

/// The state of a write-ahead log whose checksums are correct.
///
/// Only one file is in memory at a time. Nothing is written or locked, so the member may be
/// running. In that case a read can fail transiently and succeed when retried.
#[derive(Debug)]
pub struct LogContent {
    /// ID of the member that has written the log.
    pub member: u64,
    /// The damage at which [`read_intact`](Self::read_intact) stopped. The other fields describe
    /// the records before it.
    pub damage: Option<FileError>,
    /// Set if reading the last file stops early, for example at a block of zeros, although intact
    /// records follow. etcd treats that as an interrupted write, and starts without those records.
    pub early_end: Option<FileError>,
    /// The raft snapshots that the log can continue from, oldest first.
    pub snapshots: Vec<RaftSnapshot>,
    /// Index after which the log has all entries up to `last_index`.
    pub start_index: u64,
    /// Index of the last entry, or of a later snapshot.
    pub last_index: u64,
    /// Index of the last entry that is recorded as committed. Later entries can be committed, too.
    pub commit_index: u64,
    /// The log files, oldest first.
    files: Vec<PathBuf>,
    access: Access,
    /// Number of entries in the files, including replaced ones.
    written: u64,
    /// Where a new leader has replaced entries: the position among all written entries, and the
    /// first replaced index. Both numbers ascend.
    replacements: Vec<(u64, u64)>,
    /// The first known index of each term, and that term. The indexes ascend.
    terms: Vec<(u64, u64)>,
    /// An uncommitted snapshot from the leader. If etcd crashes before the commit, it continues
    /// with the old entries.
    received: Option<RaftSnapshot>,
}

/// How the files of a log are read.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Access {
    /// Copies each file to memory, because a running etcd may change or truncate it.
    Copy,
    /// Maps each file, which is several times faster. Only for a stopped member.
    Map,
}

/// An entry of the write-ahead log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEntry<'a> {
    /// Raft index.
    pub index: u64,
    /// Raft term.
    pub term: u64,
    /// etcd's `InternalRaftRequest`, which can contain hashes of passwords. Empty for a new leader
    /// and for changes of members.
    pub request: &'a [u8],
    /// ID of the member that the entry adds, changes or removes.
    pub changed_member: Option<u64>,
    /// Raft's `ConfChange` for that member, or empty.
    pub change: &'a [u8],
}

impl LogContent {
    /// Verifies all files in a directory. Fails with `NotFound` if it has no log.
    pub fn read(directory: &Path) -> Result<Self, FileError> {
        let mut log = Self::read_intact(directory, None)?;
        log.damage.take().map_or(Ok(log), Err)
    }

    /// Reads the log up to the first damage. With `needed`, files that contain only earlier entries
    /// are skipped, and a later gap counts as damage. Without it, the log starts after its last
    /// gap.
    pub fn read_intact(directory: &Path, needed: Option<u64>) -> Result<Self, FileError> {
        Self::read_with(directory, needed, Access::Copy)
    }

    /// Like [`read_intact`](Self::read_intact), with a choice of how the files are read.
    pub(crate) fn read_with(
        directory: &Path,
        needed: Option<u64>,
        access: Access,
    ) -> Result<Self, FileError> {
        let mut files = log_files(directory).map_err(|error| FileError::new(directory, error))?;
        let first = files.iter().rposition(|it| index_in_name(it) <= needed);
        files.drain(..first.unwrap_or(0));

        let mut log = Self {
            member: 0,
            damage: None,
            early_end: None,
            snapshots: Vec::new(),
            start_index: 0,
            last_index: 0,
            commit_index: 0,
            files: files.clone(),
            access,
            written: 0,
            replacements: Vec::new(),
            terms: Vec::new(),
            received: None,
        };

        match read_records(&files, access, |record| log.add(record, needed)) {
            Err(error) if matches!(error.error, Error::Io(_)) => return Err(error),
            Err(damage) => log.damage = Some(damage),
            Ok(early_end) => log.early_end = early_end,
        }
        log.snapshots.retain(|it| it.index <= log.commit_index);
        Ok(log)
    }

    fn add(&mut self, record: LogRecord<'_>, needed: Option<u64>) -> Result<(), Damage> {
        match record {
            LogRecord::Snapshot(message) => {
                let Some(snapshot) = snapshot(message) else {
                    return Ok(());
                };
                // A member's own snapshot ends at one of its entries, and raft accepts the leader's
                // snapshot only if it does not. So a snapshot that matches no entry came from the
                // leader.
                let RaftSnapshot { index, term } = snapshot;
                if index > self.start_index && self.term_of(index) != Some(term) {
                    self.received = Some(snapshot);
                    if index <= self.commit_index {
                        self.accept_received(index, needed)?;
                    }
                }
                self.snapshots.push(snapshot);
            }
            LogRecord::Entry(message) => {
                let LogEntry { index, term, .. } = entry(message);
                let previous = index.saturating_sub(1);
                self.received.take_if(|it| it.index != previous);
                self.accept_received(previous, needed)?;
                if !(self.start_index..=self.last_index).contains(&previous) {
                    self.begin_after(previous, needed)?;
                }

                self.end_with(previous);
                if self.term_of(previous) != Some(term) {
                    self.terms.push((index, term));
                }
                self.last_index = index;
                self.written += 1;
            }
            LogRecord::State(message) => {
                let commit_index = number(message, 3);
                self.accept_received(commit_index, needed)?;
                self.commit_index = commit_index;
            }
            LogRecord::Metadata(message) => self.member = number(message, 1),
        }
        Ok(())
    }

    /// Replaces all entries with the leader's snapshot if that snapshot is committed; otherwise
    /// discards the snapshot.
    fn accept_received(&mut self, committed: u64, needed: Option<u64>) -> Result<(), Damage> {
        if let Some(snapshot) = self.received.take().filter(|it| it.index <= committed) {
            self.begin_after(snapshot.index, needed)?;
            self.terms.push((snapshot.index, snapshot.term));
        }
        Ok(())
    }

    /// Drops all entries, so that the log starts after `index`. Fails if that leaves a gap after
    /// the `needed` entry.
    fn begin_after(&mut self, index: u64, needed: Option<u64>) -> Result<(), Damage> {
        let range = self.start_index..=self.last_index;
        if self.written > 0 && needed.is_some_and(|it| range.contains(&it) && it < index) {
            let problem = "the log has a gap where the member received a whole database";
            return Err(Damage::of_file(problem));
        }
        self.end_with(index);
        self.terms.clear();
        self.start_index = index;
        self.last_index = index;
        Ok(())
    }

    /// Drops the entries after an index.
    fn end_with(&mut self, index: u64) {
        if index < self.last_index {
            self.replacements.retain(|(_, first)| *first <= index);
            self.replacements.push((self.written, index + 1));
            self.terms.retain(|(first, _)| *first <= index);
            self.last_index = index;
        }
    }

    /// The term of the entry with this index, if the log has it.
    pub fn term_of(&self, index: u64) -> Option<u64> {
        let later = self.terms.partition_point(|(first, _)| *first <= index);
        let (_, term) = self.terms.get(later.checked_sub(1)?)?;
        (index <= self.last_index).then_some(*term)
    }

    /// The index of the last entry that a restore wrote, if the log starts with those entries. It
    /// is recognised by a snapshot in term 1: that term ends with the first election, before a
    /// member takes any snapshot of its own.
    pub fn restore_index(&self) -> Option<u64> {
        let first = self.snapshots.first().filter(|it| it.term == 1);
        first.map(|it| it.index)
    }

    /// The newest raft snapshot; index 0 if there is none.
    pub fn last_snapshot(&self) -> RaftSnapshot {
        self.snapshots.last().copied().unwrap_or_default()
    }

    /// The index in the oldest log file's name. etcd finds no log file for a snapshot with a lower
    /// index.
    pub(crate) fn first_file_index(&self) -> u64 {
        let first = self.files.first();
        first.and_then(|path| index_in_name(path)).unwrap_or(0)
    }

    /// Reads the files again, and passes each entry after an index to `visit`, in their order. It
    /// skips entries that a new leader has replaced, and those outside of `start_index` and
    /// `last_index`.
    pub fn entries_after(
        &self,
        index: u64,
        mut visit: impl FnMut(LogEntry<'_>),
    ) -> Result<(), FileError> {
        let after = index.max(self.start_index);
        if after >= self.last_index {
            return Ok(());
        }

        let mut position = 0;
        let read = read_records(&self.files, self.access, |record| {
            let LogRecord::Entry(message) = record else {
                return Ok(());
            };
            let entry = entry(message);
            let next = self.replacements.partition_point(|(at, _)| *at <= position);
            let next = self.replacements.get(next);
            let is_replaced = next.is_some_and(|(_, first)| *first <= entry.index);
            if position < self.written && entry.index > after && !is_replaced {
                visit(entry);
            }
            position += 1;
            Ok(())
        });

        match self.files.last() {
            Some(last) if position < self.written => read.and_then(|_| {
                let damage = Damage::of_file("the file became shorter while it was being read");
                Err(FileError::new(last, damage.into()))
            }),
            // All known entries were read, so ignore any error after them.
            _ => Ok(()),
        }
    }
}

/// Passes each record of the files to `visit`. Returns the value for [`LogContent::early_end`].
fn read_records(
    files: &[PathBuf],
    access: Access,
    mut visit: impl FnMut(LogRecord<'_>) -> Result<(), Damage>,
) -> Result<Option<FileError>, FileError> {
    let mut checksum = 0;
    let mut early_end = None;
    for (file_number, path) in (1..).zip(files) {
        let is_last = file_number == files.len();
        // Returns the checksum that the next file continues.
        let mut read = || -> Result<u32, Error> {
            let mut copy = Vec::new();
            let mut map = None;
            match access {
                Access::Copy => copy = fs::read(path)?,
                Access::Map => map = Some(MappedFile::of_temporary(fs::File::open(path)?)?),
            }

            let file = map.as_deref().unwrap_or(&copy);
            let mut records = Log::continuing(file, checksum, is_last);
            records.try_for_each(|record| visit(record?))?;
            if is_last && records.has_later_records() {
                let problem =
                    "zeros or a broken record interrupt the log, and intact records follow";
                early_end = Some(FileError::new(path, Damage::of_file(problem).into()));
            }

            // An unreadable part of a map reads as zeros, which would look like the end of the log.
            if let Some(map) = &map {
                map.check_complete()?;
            }
            let new_checksum = records.checksum();
            // A valid file starts with the member and cluster IDs, so an unchanged checksum means
            // damage.
            if new_checksum == checksum {
                return Err(Damage::of_file("the log file has no records").into());
            }
            Ok(new_checksum)
        };
        checksum = read().map_err(|error| FileError::new(path, error))?;
    }
    Ok(early_end)
}

/// The files of a log, the oldest first. Like etcd, it ignores files with other names.
fn log_files(directory: &Path) -> Result<Vec<PathBuf>, Error> {
    let mut files =
        directory.read_dir()?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    files.retain(|path| index_in_name(path).is_some());
    files.sort();
    if files.is_empty() { Err(io::Error::from(io::ErrorKind::NotFound).into()) } else { Ok(files) }
}

/// The second number in `SEQUENCE-INDEX.wal`.
fn index_in_name(path: &Path) -> Option<u64> {
    let name = path.file_name()?.to_str()?.strip_suffix(".wal")?;
    let (sequence, index) = name.split_once('-')?;
    u64::from_str_radix(sequence, 16).ok()?;
    u64::from_str_radix(index, 16).ok()
}

fn snapshot(message: &[u8]) -> Option<RaftSnapshot> {
    let index = number(message, 1);
    let term = number(message, 2);
    (index > 0).then_some(RaftSnapshot { index, term })
}

fn entry(message: &[u8]) -> LogEntry<'_> {
    let mut is_request = true;
    let mut term = 0;
    let mut index = 0;
    let mut data = &[][..];
    protobuf::fields(message, |field, value| match (field, value) {
        (1, Value::Number(kind)) => is_request = kind == 0,
        (2, Value::Number(number)) => term = number,
        (3, Value::Number(number)) => index = number,
        (4, Value::Bytes(bytes)) => data = bytes,
        _ => (),
    });
    LogEntry {
        index,
        term,
        request: if is_request { data } else { &[] },
        changed_member: (!is_request).then(|| number(data, 3)),
        change: if is_request { &[] } else { data },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protobuf::Message;
    use crate::wal;

    /// Writes entries with the terms 1, 2 and so on; returns the indexes and terms that are read.
    fn read(indexes: &[u64], after: u64) -> Vec<(u64, u64)> {
        let entries = (1..).zip(indexes);
        let entries = entries.map(|(term, it)| Message::default().number(2, term).number(3, *it).0);
        let entries: Vec<_> = entries.collect();
        let file = wal::write(entries.iter().map(|entry| LogRecord::Entry(entry)));
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("0-0.wal"), file).unwrap();
        fs::write(folder.path().join("copy.wal"), "no part of the log").unwrap();
        let mut found = Vec::new();
        let log = LogContent::read(folder.path()).unwrap();
        let visit = |entry: LogEntry<'_>| found.push((entry.index, entry.term));
        log.entries_after(after, visit).unwrap();
        found
    }

    #[test]
    fn replaced_entries_are_skipped() {
        assert_eq!(read(&[1, 2, 3], 1), [(2, 2), (3, 3)]);
        assert_eq!(read(&[1, 2, 3, 4, 2], 0), [(1, 1), (2, 5)]);
        assert_eq!(read(&[1, 2, 2, 3, 3], 0), [(1, 1), (2, 3), (3, 5)]);
        assert_eq!(read(&[1, 2, 3, 3, 2, 3], 0), [(1, 1), (2, 5), (3, 6)]);
        assert_eq!(read(&[5, 6, 4], 0), [(4, 3)]);
    }

    #[test]
    fn a_gap_after_a_needed_entry_is_damage() {
        let entries = [1, 2, 7, 8].map(|index| Message::default().number(3, index).0);
        let file = wal::write(entries.iter().map(|entry| LogRecord::Entry(entry)));
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("0-0.wal"), file).unwrap();
        let read = |needed| {
            let log = LogContent::read_intact(folder.path(), needed).unwrap();
            (log.start_index, log.last_index, log.damage.is_some())
        };
        assert_eq!(read(Some(1)), (0, 2, true));
        assert_eq!(read(Some(7)), (6, 8, false));
        assert_eq!(read(None), (6, 8, false));
    }

    /// Reads a log of entries (`e`) and snapshots (`s`) with index and term, and of commit indexes
    /// (`c`). Returns the committed entries in the same notation, and `!` for damage.
    fn committed(records: &str, needed: Option<u64>) -> String {
        let records = records.split(' ').map(|record| {
            let (kind, numbers) = record.split_at(1);
            let (index, term) = numbers.split_once('.').unwrap_or((numbers, "0"));
            let (index, term) = (index.parse().unwrap(), term.parse().unwrap());
            let field = if kind == "s" { 1 } else { 3 };
            (kind, Message::default().number(field, index).number(2, term))
        });
        let records: Vec<_> = records.collect();
        let file = wal::write(records.iter().map(|(kind, message)| match *kind {
            "e" => LogRecord::Entry(&message.0),
            "s" => LogRecord::Snapshot(&message.0),
            _ => LogRecord::State(&message.0),
        }));
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("0-0.wal"), file).unwrap();
        let log = LogContent::read_intact(folder.path(), needed).unwrap();
        let mut found = Vec::new();
        let visit = |LogEntry { index, term, .. }: LogEntry<'_>| {
            assert_eq!(log.term_of(index), Some(term));
            found.extend((index <= log.commit_index).then(|| format!("e{index}.{term}")));
        };
        log.entries_after(0, visit).unwrap();
        found.extend(log.damage.map(|_| "!".to_owned()));
        found.join(" ")
    }

    #[test]
    fn a_snapshot_from_the_leader_ends_the_earlier_entries() {
        for (rest, needed, expected) in [
            // The snapshot ends among the entries that are not committed, with them, or behind
            // them.
            ("s3.3 c3 e4.3 c4", None, "e4.3"),
            ("s3.3 e4.3 c4", None, "e4.3"),
            ("s3.3 c3", None, ""),
            ("s4.3 c4 e5.3 c5", None, "e5.3"),
            ("s8.3 c8 e9.3 c9", None, "e9.3"),
            ("s3.3 c3 e4.3 c4", Some(1), "e1.2 !"),
            ("s3.3 e4.3 c4", Some(2), "e1.2 !"),
            ("s8.3 c8", Some(1), "e1.2 !"),
            ("s3.3 c3 e4.3 c4", Some(3), "e4.3"),
            ("s3.3 c3 e4.3 c4", Some(4), "e4.3"),
            // The member's own snapshot.
            ("c3 s3.2 c4", Some(1), "e1.2 e2.2 e3.2 e4.2"),
            // After a crash, the leader sends entries instead.
            ("s3.3", Some(1), "e1.2"),
            ("s3.3 e2.3 e3.3 e4.3 c4", Some(1), "e1.2 e2.3 e3.3 e4.3"),
            ("s8.2 c2 e5.2 c5", Some(1), "e1.2 e2.2 e3.2 e4.2 e5.2"),
        ] {
            let records = format!("e1.2 c1 e2.2 e3.2 e4.2 {rest}");
            assert_eq!(committed(&records, needed), expected, "{rest}, {needed:?}");
        }
    }

    #[test]
    fn entries_before_a_gap_are_skipped() {
        assert_eq!(read(&[1, 2, 7, 8], 0), [(7, 3), (8, 4)]);
        assert_eq!(read(&[u64::MAX, 0, 0], 0), []);
    }
}
