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

/// How to make the data directory of one member of a new cluster from a snapshot.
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
    /// If it is not 0, it is added to the latest revision, which is then marked as compacted. So no revision means other
    /// data than before, and clients that watch start again.
    pub bump_revision: u64,
    /// Whether clients need not log in. Users, roles and passwords stay.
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
    /// There is no revision that is so much higher.
    RevisionTooHigh,
    /// The caller has cancelled it.
    Cancelled,
    /// Reading or writing failed.
    Io(io::Error),
}

/// The only file of a new write-ahead log.
pub(crate) const LOG_NAME: &str = "0000000000000000-0000000000000000.wal";
/// etcd reserves this many bytes for a file of the log.
const LOG_SIZE: u64 = 64_000_000;
/// How much is copied between two calls of `proceed`.
const CHUNK: u64 = 16 << 20;
/// Between two requests to write the copy to the disk.
const SYNC_PAUSE: Duration = Duration::from_millis(2);

/// The first part of a copy of the database, in a file without a name, which vanishes with the process.
///
/// So copying can begin while the snapshot is still being checked.
#[derive(Debug)]
pub struct EarlyCopy {
    file: File,
    /// Number of bytes that are copied.
    size: u64,
}

impl EarlyCopy {
    /// Copies on the file system of a data directory, which may not exist yet, until `is_enough`. It fails where files without
    /// a name can't get one later, which only some file systems of Linux support.
    pub fn new(snapshot: &MappedFile, data_dir: &Path, is_enough: &AtomicBool) -> io::Result<Self> {
        let path = absolute(data_dir)?;
        let folder = path.ancestors().find(|it| it.is_dir());
        let file = create_nameless(folder.ok_or(io::ErrorKind::NotFound)?)?;
        let size = copy(snapshot, &file, 0, |_| !is_enough.load(Ordering::Relaxed))?;
        if !is_enough.load(Ordering::Relaxed) {
            // The disk would be idle for the rest of the check.
            file.sync_data()?;
        }
        Ok(Self { file, size })
    }
}

impl Restore<'_> {
    /// Writes the directories. They appear once they are complete; after a failure nothing is left of them.
    pub fn run(
        &self,
        snapshot: &MappedFile,
        is_cancelled: &AtomicBool,
    ) -> Result<(), RestoreError> {
        self.run_with(snapshot, None, |_| !is_cancelled.load(Ordering::Relaxed))
    }

    /// Like [`run`](Self::run), and continues a copy of the same snapshot if there is one. `proceed` gets the size of each part
    /// that has been copied, first that of the early copy or 0, and cancels the work by returning false.
    pub fn run_with(
        &self,
        snapshot: &MappedFile,
        early_copy: Option<EarlyCopy>,
        proceed: impl Fn(u64) -> bool,
    ) -> Result<(), RestoreError> {
        let mut members = self.cluster.members().iter();
        let member = members.find(|member| member.name == self.name);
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
        let (log_draft, log) = match data.place(&log_file) {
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
        // Windows does not rename folders with open files.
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

    /// Fails unless the directory is missing or empty. It may have the `lost+found` of a new file system.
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

    /// Makes the database that of a new cluster.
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

/// Copies the database from `start` on, and writes it to the disk. Returns where it ended, which is earlier if `proceed`
/// returned false.
fn copy(
    snapshot: &MappedFile,
    copy: &File,
    start: u64,
    proceed: impl Fn(u64) -> bool,
) -> io::Result<u64> {
    let is_done = AtomicBool::new(false);
    thread::scope(|scope| {
        // The disk is busy from the beginning, so that little is left to do at the end.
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
        // A later call does not repeat the error.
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
    let (mut end, mut copied) = (start, start);
    while proceed(copied) && end < size {
        // Linux copies from file to file without a buffer.
        copied = io::copy(&mut file.take((size - end).min(CHUNK)), &mut copy)?;
        if copied == 0 {
            snapshot.check_complete()?;
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        end += copied;
    }
    Ok(end)
}

/// `size` is that of the file with zeros at its end.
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
            Self::RevisionTooHigh => f.write_str("there is no revision that is so much higher"),
            Self::Cancelled => f.write_str("cancelled"),
            Self::Io(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for RestoreError {}
