use std::fmt;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf, absolute};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use crate::cluster::{hex_id, member_json};
use crate::staging::{Staging, create_file, create_folder, create_nameless, give_name};
use crate::{Backend, Checksum, Damage, Edit, MappedFile, NewCluster, Revision};

/// Options for restoring a snapshot into the data directory of one member of a new cluster.
///
/// Every member needs its own directory, from the same snapshot and with the same `bump_revision`.
#[derive(Clone, Copy, Debug)]
pub struct Restore<'a> {
    /// All members.
    pub cluster: &'a NewCluster,
    /// Name of the member.
    pub name: &'a str,
    /// Data directory, which must be empty or missing.
    pub data_dir: &'a Path,
    /// Directory of the write-ahead log, if it is not in the data directory.
    pub wal_dir: Option<&'a Path>,
    /// Whether to accept a snapshot with a wrong checksum or without one.
    pub skip_hash_check: bool,
    /// Amount to add to the latest revision, or 0. The new revision is marked as compacted, so that
    /// watchers start over and no old revision is reused for different data.
    pub bump_revision: u64,
    /// Whether to turn authentication off. Users, roles and passwords are kept.
    pub disable_auth: bool,
}

/// Why nothing was restored.
#[derive(Debug)]
pub enum RestoreError {
    /// The cluster has no member with this name.
    UnknownMember,
    /// The snapshot has no checksum.
    NoChecksum,
    /// The checksum of the snapshot is wrong.
    WrongChecksum,
    /// The snapshot is damaged.
    Damaged(Damage),
    /// The file belongs to a running member, which changes it.
    InUse,
    /// The directory is not empty.
    NotEmpty(PathBuf),
    /// The bumped revision would overflow.
    RevisionTooHigh,
    /// The caller cancelled the restore.
    Cancelled,
    /// Reading or writing failed.
    Io(io::Error),
}

/// The name of a new write-ahead log's only file.
pub(crate) const LOG_NAME: &str = "0000000000000000-0000000000000000.wal";
/// The size that etcd preallocates for a log file.
const LOG_SIZE: u64 = 64_000_000;
/// How much is copied between two calls of `proceed`.
const CHUNK: u64 = 16 << 20;
/// The pause between background syncs during the copy.
const SYNC_PAUSE: Duration = Duration::from_millis(2);

/// A partial copy of the database in an anonymous file, which disappears when the process exits.
///
/// It lets copying start while the snapshot is still being checked.
#[derive(Debug)]
pub struct EarlyCopy {
    file: File,
    /// Number of bytes that are copied.
    size: u64,
}

impl EarlyCopy {
    /// Copies the database to the file system of `data_dir`, which need not exist yet, until
    /// `is_enough` is set. Fails without `O_TMPFILE`, which only some Linux file systems support.
    pub fn new(snapshot: &MappedFile, data_dir: &Path, is_enough: &AtomicBool) -> io::Result<Self> {
        let path = absolute(data_dir)?;
        let folder = path.ancestors().find(|it| it.is_dir());
        let file = create_nameless(folder.ok_or(io::ErrorKind::NotFound)?)?;
        let size = copy(snapshot, &file, 0, |_| !is_enough.load(Ordering::Relaxed))?;
        if !is_enough.load(Ordering::Relaxed) {
            // Sync now, because the disk would otherwise be idle for the rest of the check.
            file.sync_data()?;
        }
        Ok(Self { file, size })
    }
}

impl Restore<'_> {
    /// Writes the directories. They appear once they are complete; after a failure nothing is left
    /// of them.
    pub fn run(
        &self,
        snapshot: &MappedFile,
        is_cancelled: &AtomicBool,
    ) -> Result<(), RestoreError> {
        self.run_with(snapshot, None, |_| !is_cancelled.load(Ordering::Relaxed))
    }

    /// Like [`run`](Self::run), but resumes `early_copy`, which must be a copy of the same
    /// snapshot. `proceed` receives the size of each copied chunk, starting with the early copy's
    /// size or 0, and returns false to cancel.
    pub fn run_with(
        &self,
        snapshot: &MappedFile,
        early_copy: Option<EarlyCopy>,
        proceed: impl Fn(u64) -> bool,
    ) -> Result<(), RestoreError> {
        let member = self.cluster.members().iter().find(|member| member.name == self.name);
        let member = member.ok_or(RestoreError::UnknownMember)?;
        if snapshot.is_in_use() {
            return Err(RestoreError::InUse);
        }
        let edit = self.edit(&Backend::parse(snapshot)?)?;
        Self::check_empty(self.data_dir)?;
        let member_dir = absolute(self.data_dir)?.join("member");
        let wal_dir = match self.wal_dir {
            Some(wal_dir) => {
                Self::check_empty(wal_dir)?;
                absolute(wal_dir)?
            }
            None => member_dir.join("wal"),
        };

        let data = Staging::new(&member_dir)?;
        let log_file = wal_dir.join(LOG_NAME);
        let (log_draft, log) = match data.draft_of(&log_file) {
            Some(draft) => (draft, None),
            None => {
                let log = Staging::new(&log_file)?;
                (log.draft().to_owned(), Some(log))
            }
        };
        let snap_dir = data.draft().join("snap");
        create_folder(&snap_dir)?;
        let path = snap_dir.join("db");
        let early_copy = early_copy.filter(|copy| give_name(&copy.file, &path).is_ok());
        let (database, size) = match early_copy {
            Some(EarlyCopy { file, size }) => (file, size),
            None => (create_file(&path)?, 0),
        };
        let mut verified = Ok(());
        thread::scope(|scope| {
            scope.spawn(|| verified = self.verify(snapshot));
            if copy(snapshot, &database, size, proceed)? < database_size(snapshot) {
                return Err(RestoreError::Cancelled);
            }
            Ok::<_, RestoreError>(edit.write(&database)?)
        })?;
        // Close the file, because Windows can't rename a folder that contains open files.
        drop(database);
        verified?;
        snapshot.check_complete()?;
        let raft_snapshot = snap_dir.join(self.cluster.log_end().file_name());
        write_file(&raft_snapshot, &self.cluster.raft_snapshot(), None)?;
        log_draft.parent().map_or(Ok(()), create_folder)?;
        write_file(&log_draft, &self.cluster.log(member), Some(LOG_SIZE))?;

        log.as_ref().map_or(Ok(()), Staging::finish)?;
        let finished = data.finish();
        Ok(finished.inspect_err(|_| log.iter().for_each(Staging::revert))?)
    }

    /// Fails unless the directory is missing or empty. It may have the `lost+found` of a new file
    /// system.
    pub fn check_empty(directory: &Path) -> Result<(), RestoreError> {
        let entries = match directory.read_dir() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            entries => entries?,
        };
        for entry in entries {
            if entry?.file_name() != "lost+found" {
                return Err(RestoreError::NotEmpty(directory.to_owned()));
            }
        }
        Ok(())
    }

    fn verify(&self, snapshot: &[u8]) -> Result<(), RestoreError> {
        if self.skip_hash_check {
            return Ok(());
        }
        match Checksum::verify(snapshot) {
            Checksum::Correct => Ok(()),
            Checksum::Wrong => Err(RestoreError::WrongChecksum),
            Checksum::Missing => Err(RestoreError::NoChecksum),
        }
    }

    /// Prepares the edits that turn the snapshot into a new cluster's database.
    fn edit<'a>(&self, backend: &Backend<'a>) -> Result<Edit<'a>, RestoreError> {
        let mut edit = Edit::new(backend.database())?;
        edit.update("members", |members| {
            let new = self.cluster.members().iter();
            members.clear();
            members.extend(new.map(|it| (hex_id(it).into_bytes(), member_json(it).into_bytes())));
        })?;
        edit.update("members_removed", |members| members.clear())?;

        let bumped = match self.bump_revision {
            0 => None,
            bump => {
                let latest = backend.latest_revision()?.main.checked_add_unsigned(bump);
                let main = latest.ok_or(RestoreError::RevisionTooHigh)?;
                Some(Revision { main, sub: 0 }.encode())
            }
        };
        if let Some(revision) = &bumped {
            edit.append("key", revision, b"")?;
        }

        if self.disable_auth {
            edit.update("auth", |auth| drop(auth.remove(&b"authEnabled"[..])))?;
        }

        edit.update("meta", |meta| {
            let end = self.cluster.log_end();
            for (key, value) in [("consistent_index", end.index), ("term", end.term)] {
                meta.insert(key.into(), value.to_be_bytes().into());
            }
            if let Some(revision) = bumped {
                meta.insert("scheduledCompactRev".into(), revision);
            }
        })?;
        Ok(edit)
    }
}

/// The size of the snapshot without its checksum.
fn database_size(snapshot: &[u8]) -> u64 {
    let (database, _) = Checksum::split(snapshot);
    database.len() as u64
}

/// Copies the database from offset `start`, and syncs in the background. Returns the offset
/// reached, which is short of the end if `proceed` returned false.
fn copy(
    snapshot: &MappedFile,
    copy: &File,
    start: u64,
    proceed: impl Fn(u64) -> bool,
) -> io::Result<u64> {
    let is_done = AtomicBool::new(false);
    thread::scope(|scope| {
        // Sync in the background while copying, so that the final sync has little left to do.
        let synced = scope.spawn(|| -> io::Result<()> {
            while !is_done.load(Ordering::Relaxed) {
                copy.sync_data()?;
                thread::park_timeout(SYNC_PAUSE);
            }
            Ok(())
        });
        let copied = copy_chunks(snapshot, copy, start, proceed);
        is_done.store(true, Ordering::Relaxed);
        synced.thread().unpark();
        // Report a failed sync now, because a later fsync would not return the error again.
        synced.join().unwrap_or(Ok(()))?;
        copied
    })
}

fn copy_chunks(
    snapshot: &MappedFile,
    mut copy: &File,
    start: u64,
    proceed: impl Fn(u64) -> bool,
) -> io::Result<u64> {
    let size = database_size(snapshot);
    let mut file = snapshot.file();
    file.seek(SeekFrom::Start(start))?;
    copy.seek(SeekFrom::Start(start))?;
    let mut end = start;
    let mut copied = start;
    while proceed(copied) && end < size {
        // On Linux, `io::copy` between files needs no user-space buffer.
        copied = io::copy(&mut file.take((size - end).min(CHUNK)), &mut copy)?;
        if copied == 0 {
            snapshot.check_complete()?;
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        end += copied;
    }
    Ok(end)
}

/// Creates and syncs a file. With `size`, the file is padded with zeros to that length.
fn write_file(path: &Path, content: &[u8], size: Option<u64>) -> io::Result<()> {
    let mut file = create_file(path)?;
    file.write_all(content)?;
    size.map_or(Ok(()), |size| file.set_len(size))?;
    file.sync_all()
}

impl From<Damage> for RestoreError {
    fn from(damage: Damage) -> Self {
        Self::Damaged(damage)
    }
}

impl From<io::Error> for RestoreError {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}

impl fmt::Display for RestoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownMember => f.write_str("the cluster has no member with this name"),
            Self::NoChecksum => f.write_str("the snapshot has no checksum"),
            Self::WrongChecksum => f.write_str("the checksum of the snapshot is wrong"),
            Self::Damaged(damage) => write!(f, "the snapshot is damaged: {damage}"),
            Self::InUse => f.write_str("etcd is running on the file"),
            Self::NotEmpty(directory) => write!(f, "{} is not empty", directory.display()),
            Self::RevisionTooHigh => f.write_str("the bumped revision would be too high"),
            Self::Cancelled => f.write_str("cancelled"),
            Self::Io(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for RestoreError {}
