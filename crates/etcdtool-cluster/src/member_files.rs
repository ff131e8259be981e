//! What the data directory of a member shows about its next start. Nothing is written.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use etcd_files::{
    Backend, DataDir, Database, FileError, Log, LogContent, LogRecord, MappedFile, Member, Mismatch,
};
use etcdtool_client::base::error::system_reason;
use etcdtool_client::cluster::Minor;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Error, Result};
use prost::Message;

/// The files of one member.
#[derive(Debug)]
pub struct MemberFiles {
    pub data_dir: PathBuf,
    /// `None` if the write-ahead log is in the data directory.
    pub wal_dir: Option<PathBuf>,
    pub ids: Option<Ids>,
    /// The members as the database lists them.
    pub members: Vec<Member>,
    /// Index of the last entry that the database has applied; 0 without a database.
    pub applied_index: u64,
    pub state: State,
    pub disk: Disk,
    /// The types of the alarms in the database.
    pub alarms: Vec<AlarmKind>,
    pub write_verdict: WriteVerdict,
    /// A path that does not fit etcd's layout, which suggests that `member/` or the log directory
    /// is really something else.
    pub stray_path: Option<PathBuf>,
}

/// Whether a cluster has the writes in the files, with the evidence or the reason.
#[derive(Debug)]
pub enum WriteVerdict {
    /// The cluster has each of the newest writes.
    Shared(String),
    /// The cluster has some of the newest writes. The rest cannot be compared, for example after a
    /// compaction.
    Incomplete(String),
    /// The cluster lacks a write from the write-ahead log, but the files do not show whether that
    /// request succeeded.
    Unconfirmed(String),
    /// The member has applied a write that the cluster lacks.
    Differs(String),
    /// The files were not compared, or the result suggests another timeline.
    Unknown(String),
}

impl Default for WriteVerdict {
    fn default() -> Self {
        Self::Unknown("the files were not compared with a running cluster".to_owned())
    }
}

/// The first record of the write-ahead log.
#[derive(Clone, Copy, PartialEq, Message)]
pub struct Ids {
    #[prost(uint64, tag = "1")]
    pub member: u64,
    #[prost(uint64, tag = "2")]
    pub cluster: u64,
}

#[derive(Debug, PartialEq, Eq)]
pub enum State {
    Sound,
    /// etcd is running on the files, so they did not prevent its start.
    InUse,
    /// Why a file can't be read.
    Unreadable(String),
    /// No `member/`.
    Empty,
    /// The write-ahead log's directory is missing; the log may be stored elsewhere.
    NoWalDir,
    NoWalFiles,
    WalDamaged(String),
    DatabaseDamaged(String),
    Mismatch(Mismatch),
}

/// Free space and ownership of a member's files. Not available on Windows.
#[derive(Debug, Default)]
pub struct Disk {
    /// The bytes that the owner of the files may still write.
    pub free: Option<u64>,
    /// User and group of `member/`.
    pub owner: (u32, u32),
    /// A file that `owner` cannot write, and the ID of the user who owns it.
    pub foreign_file: Option<(PathBuf, u32)>,
}

impl MemberFiles {
    /// Reads and checks the files. Fails only if a path cannot be opened as a directory; damage is
    /// reported in `state`.
    pub fn read(data_dir: &Path, wal_dir: Option<&Path>) -> Result<Self> {
        let mut data_dir = directory(data_dir)?;
        if data_dir.ends_with("member") && !data_dir.join("member").exists() {
            data_dir.pop();
        }
        let wal_dir = wal_dir.map(directory).transpose()?;
        let wal = wal_dir.clone().unwrap_or_else(|| data_dir.join("member/wal"));
        let mut files = Self {
            ids: read_ids(&wal),
            disk: Disk::read(&data_dir, &wal).unwrap_or_default(),
            data_dir,
            wal_dir,
            members: Vec::new(),
            applied_index: 0,
            state: State::Sound,
            alarms: Vec::new(),
            write_verdict: WriteVerdict::default(),
            stray_path: None,
        };
        files.stray_path = files.find_stray_path();
        files.state = match files.read_database() {
            Ok(()) => files.compare(&wal),
            Err(state) => state,
        };
        Ok(files)
    }

    pub fn database(&self) -> PathBuf {
        self.data_dir.join("member/snap/db")
    }

    /// The revision of the database; 0 if that cannot be read.
    pub fn revision(&self) -> i64 {
        let read =
            || Backend::parse(&MappedFile::open(self.database()).ok()?).ok()?.revision().ok();
        read().unwrap_or(0)
    }

    /// The directory of the write-ahead log.
    pub fn wal(&self) -> PathBuf {
        let inside = || self.data_dir.join("member/wal");
        self.wal_dir.clone().unwrap_or_else(inside)
    }

    fn find_stray_path(&self) -> Option<PathBuf> {
        let member = self.data_dir.join("member");
        let is_member = ["snap", "wal"].iter().any(|it| member.join(it).is_dir());
        if !is_member && let Some(stray) = paths(&member).next() {
            return Some(stray);
        }
        let wal = self.wal_dir.as_ref()?;
        let is_of_log = |path: &PathBuf| {
            let extension = path.extension().and_then(|it| it.to_str());
            // Allow `wal.old`, where `--in-place` keeps an earlier log.
            let is_aside = path.is_dir() && path.file_stem().is_some_and(|it| it == "wal");
            path.ends_with("lost+found")
                || is_aside
                || (path.is_file() && matches!(extension, Some("wal" | "tmp" | "broken")))
        };
        if let Some(stray) = paths(wal).find(|path| !is_of_log(path)) {
            return Some(stray);
        }
        // Also report a second log in `member/wal`, because its ID and writes would go unchecked.
        let inside = member.join("wal");
        if inside.canonicalize().is_ok_and(|real| real == *wal) {
            return None;
        }
        paths(&inside).next()
    }

    /// Reads and checks the database. A missing or empty one is not an error, because etcd can
    /// rebuild it from the write-ahead log.
    fn read_database(&mut self) -> std::result::Result<(), State> {
        let path = self.database();
        let file = match MappedFile::open(&path) {
            Ok(file) if file.is_empty() => return Ok(()),
            Ok(file) => file,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            Err(error) => return Err(unreadable(&path, &error)),
        };
        if let Ok(backend) = Backend::parse(&file) {
            let alarms = backend.alarms().unwrap_or_default();
            self.alarms = alarms.iter().map(|it| AlarmKind::of_number(it.kind)).collect();
            self.members = backend.members().unwrap_or_default();
            self.applied_index = backend.applied_index().unwrap_or_default();
        }
        if file.is_in_use() {
            return Err(State::InUse);
        }
        let checked = Database::parse(&file).and_then(|database| database.check());
        file.check_complete().map_err(|error| unreadable(&path, &error))?;
        checked
            .map(drop)
            .map_err(|damage| State::DatabaseDamaged(format!("{}: {damage}", path.display())))
    }

    fn compare(&self, wal: &Path) -> State {
        let mismatch = if self.applied_index > 0 {
            DataDir::check(&self.data_dir, Some(wal)).map(|it| it.mismatch)
        } else {
            let snapshot = LogContent::read(wal).map(|log| log.last_snapshot().index);
            snapshot.map(|index| (index > 0).then_some(Mismatch::DatabaseBehind(index)))
        };
        match mismatch {
            Ok(None) => State::Sound,
            Ok(Some(mismatch)) => State::Mismatch(mismatch),
            Err(error) => self.state_for_error(&error, wal),
        }
    }

    fn state_for_error(&self, error: &FileError, wal: &Path) -> State {
        match &error.error {
            etcd_files::Error::Damage(_) if error.path.starts_with(wal) => {
                State::WalDamaged(error.to_string())
            }
            etcd_files::Error::Damage(_) => State::DatabaseDamaged(error.to_string()),
            etcd_files::Error::Io(cause) => {
                let is_wal_missing = cause.kind() == ErrorKind::NotFound && error.path == wal;
                if !is_wal_missing {
                    unreadable(&error.path, cause)
                } else if wal.exists() {
                    State::NoWalFiles
                } else if self.data_dir.join("member").exists() {
                    State::NoWalDir
                } else {
                    State::Empty
                }
            }
        }
    }
}

fn directory(path: &Path) -> Result<PathBuf> {
    let absolute = fs::canonicalize(path).and_then(|it| fs::metadata(it.join(".")).map(|_| it));
    absolute.map_err(|error| {
        let reason = system_reason(&error);
        Error::usage(format!(
            "cannot open the directory {}: {reason}",
            path.display()
        ))
        .hint("run this command as the user that runs etcd; if the directory is gone, pass only --log")
    })
}

fn unreadable(path: &Path, error: &io::Error) -> State {
    State::Unreadable(format!("cannot read {}: {}", path.display(), system_reason(error)))
}

fn paths(directory: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(directory).into_iter().flatten().flatten().map(|entry| entry.path())
}

/// Returns the cluster's members as the stopped member would load them at startup. `backend` is
/// `None` if the database is damaged.
pub(super) fn read_members(
    backend: Option<&Backend<'_>>,
    data_dir: &Path,
    wal: &Path,
) -> Vec<Member> {
    let version = backend.and_then(|it| it.cluster_version().ok()??.parse().ok());
    let in_database = || backend?.members().ok();
    let applied = backend.and_then(|it| it.applied_index().ok());
    let in_log = || Member::list_in_log(data_dir, wal, applied.unwrap_or(0));
    let members = if version >= Some(Minor::new(3, 6)) {
        in_database().or_else(in_log)
    } else {
        in_log().filter(|it| !it.is_empty()).or_else(in_database)
    };
    let mut members = members.unwrap_or_default();
    let stored = in_database().unwrap_or_default();
    // Until the first start after a restore, only the database has the names.
    for member in members.iter_mut().filter(|it| it.name.is_empty()) {
        if let Some(stored) = stored.iter().find(|it| it.id == member.id) {
            member.name.clone_from(&stored.name);
        }
    }
    members
}

/// Reads the member and cluster IDs. Every log file starts with them, so this also works on a
/// damaged log.
pub fn read_ids(wal: &Path) -> Option<Ids> {
    let mut files = paths(wal)
        .filter(|path| path.extension().is_some_and(|suffix| suffix == "wal") && path.is_file());
    files.find_map(|path| {
        let mut start = Vec::new();
        File::open(path).ok()?.take(512).read_to_end(&mut start).ok()?;
        match Log::new_last(&start).next()? {
            Ok(LogRecord::Metadata(message)) => Ids::decode(message).ok(),
            _ => None,
        }
    })
}

impl Disk {
    #[cfg(unix)]
    fn read(data_dir: &Path, wal: &Path) -> Option<Self> {
        use std::os::unix::fs::MetadataExt;

        let member = fs::metadata(data_dir.join("member")).ok()?;
        let user = member.uid();
        let group = member.gid();
        let free = [data_dir, wal].into_iter().filter_map(|path| {
            let stats = rustix::fs::statvfs(path).ok()?;
            let blocks = if user == 0 { stats.f_bfree } else { stats.f_bavail };
            // Ignore read-only media, because a copy stored there also has no free blocks.
            let is_writable = !stats.f_flag.contains(rustix::fs::StatVfsMountFlags::RDONLY);
            (is_writable && stats.f_blocks > 0).then_some(blocks.saturating_mul(stats.f_frsize))
        });
        let wal_files =
            paths(wal).filter(|path| path.extension().is_some_and(|suffix| suffix == "wal"));
        let mut files = wal_files.chain([data_dir.join("member/snap/db")]);
        let foreign_file = files.find_map(|path| {
            let file = fs::metadata(&path).ok()?;
            let is_shared =
                file.mode() & 0o002 != 0 || (file.gid() == group && file.mode() & 0o020 != 0);
            (user != 0 && file.uid() != user && !is_shared).then_some((path, file.uid()))
        });
        Some(Self { free: free.min(), owner: (user, group), foreign_file })
    }

    #[cfg(not(unix))]
    fn read(_: &Path, _: &Path) -> Option<Self> {
        None
    }
}
