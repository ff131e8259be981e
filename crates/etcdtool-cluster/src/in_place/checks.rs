//! Checks that the directories belong to a single stopped member.

use std::fs::{self, File, TryLockError};
use std::io;
use std::path::Path;

use etcd_files::is_member_dir;
use etcdtool_client::{Error, Result};

use super::leftovers::{is_unfinished_restore, joined, subdirectories, unfinished_restore_hint};
use super::plan::{Layout, STAGING};
use super::swap::{exists, log_files};

/// Lists the data directories inside `directory` for a message. Debian, for example, keeps the data
/// in `default`.
fn members_below(directory: &Path) -> Option<String> {
    let mut found = subdirectories(directory);
    found.retain(|path| has_member(path) && !is_unfinished_restore(path));
    joined(&found)
}

fn has_member(directory: &Path) -> bool {
    directory.join("member/snap").is_dir()
}

/// Returns an error if `directory` is not a data directory, but is inside one or contains one.
pub fn wrong_level(directory: &Path) -> Option<Error> {
    inside_data_dir(directory).or_else(|| member_below(directory))
}

/// Returns an error if `directory` is the `member` of a data directory, or a copy of it such as
/// `member.old`.
pub fn inside_data_dir(directory: &Path) -> Option<Error> {
    if !is_member_dir(directory) {
        return None;
    }
    let real = directory.canonicalize().ok()?;
    let parent = real.parent()?;
    let shown = parent.display();
    let copy = "copy it to NEW/member, and pass NEW";
    let hint = if real.ends_with("member") {
        format!("pass {shown}, the directory that etcd uses as --data-dir")
    } else if exists(&parent.join("member")) {
        format!("pass {shown} for the member's current data; to use this copy instead, {copy}")
    } else {
        format!("it looks like a `member` directory: {copy}")
    };
    let message = format!("{} is not an etcd data directory", directory.display());
    Some(Error::usage(message).hint(hint))
}

/// Returns an error if `directory` has no `member`, but one of its subdirectories is a data
/// directory, or an unfinished restore of one.
fn member_below(directory: &Path) -> Option<Error> {
    let has_member_below = subdirectories(directory).iter().any(|path| has_member(path));
    if !has_member_below || exists(&directory.join("member")) {
        return None;
    }
    let hint = match members_below(directory) {
        Some(found) => format!(
            "a member's data is in {found}: specify the directory that etcd uses as --data-dir or ETCD_DATA_DIR"
        ),
        None => unfinished_restore_hint(directory)?,
    };
    Some(Error::usage(format!("{} is not an etcd data directory", directory.display())).hint(hint))
}

/// Rejects directories in which etcd would start on other data, or on a mix of old and new files.
/// `inside` is the log's default directory. Returns a warning if the layout is accepted but
/// suspicious.
pub(super) fn check_layout(layout: &Layout, inside: &Path) -> Result<Option<String>> {
    let Layout { data_dir, wal_dir } = layout;
    let data = data_dir.display();
    let wal = wal_dir.display();
    if let Some(error) = wrong_level(data_dir) {
        return Err(error);
    }

    let member = data_dir.join("member");
    let is_foreign = |entry: fs::DirEntry| {
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_known = ["lost+found", STAGING].contains(&&*name) || name.starts_with("member.old");
        !is_known && !wal_dir.starts_with(entry.path())
    };
    let mut entries = data_dir.read_dir().into_iter().flatten().flatten();
    if !exists(&member) && entries.any(is_foreign) {
        let error = Error::usage(format!("{data} is not empty, but contains no etcd data"));
        if let Some(hint) = unfinished_restore_hint(data_dir) {
            return Err(error.hint(hint));
        }
        return Err(error.hint(
            "specify the directory that etcd uses as --data-dir or ETCD_DATA_DIR; if this is the right directory, create an empty `member` directory in it",
        ));
    }

    if let Some(link) = [member, layout.snap_dir()].iter().find(|it| it.is_symlink()) {
        let error = Error::usage(format!("{} is a symbolic link", link.display()));
        return Err(error.hint("omit --in-place, and run etcd with a new --data-dir"));
    }

    let has_log = |directory| log_files(directory).is_ok_and(|files| !files.is_empty());
    if wal_dir != inside && has_log(inside) {
        let error = Error::usage(format!("{data} has its own write-ahead log"));
        return Err(error.hint("pass --wal-dir only if etcd runs with it"));
    }
    if exists(&layout.snap_dir()) && !exists(wal_dir) {
        let message = format!("{data} has a database, but {wal} does not exist");
        return Err(Error::usage(message).hint(
            "if etcd runs with --wal-dir, pass the same directory here; if the write-ahead log is lost, create an empty directory in its place",
        ));
    }

    let other_data =
        members_below(data_dir).map(|found| format!("there is also member data in {found}"));
    let no_database = (has_log(wal_dir) && !exists(&layout.snap_dir()))
        .then(|| format!("there is a write-ahead log in {wal}, but no database"));
    let doubt = other_data.or(no_database);
    let doubt =
        doubt.map(|doubt| format!("{doubt}: check that etcd uses {data} as its --data-dir"));
    Ok(doubt.or_else(|| unfinished_restore_hint(data_dir)))
}

/// Fails with `WouldBlock` if etcd is using the log or any database in the data directory. Other
/// databases are checked too, because etcd keeps using a file after it is renamed.
pub(super) fn check_unused(layout: &Layout) -> io::Result<()> {
    check_stopped(&layout.snap_dir().join("db"))?;
    let mut files = subdirectories(&layout.data_dir)
        .into_iter()
        .flat_map(|it| [it.join("snap/db"), it.join("member/snap/db")])
        .chain(log_files(&layout.wal_dir)?);
    if files.any(|file| File::open(file).is_ok_and(|file| is_locked(&file))) {
        return Err(io::ErrorKind::WouldBlock.into());
    }
    Ok(())
}

/// Fails with `WouldBlock` if etcd has locked the database.
fn check_stopped(database: &Path) -> io::Result<()> {
    match File::open(database) {
        Ok(file) if is_locked(&file) => Err(io::ErrorKind::WouldBlock.into()),
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Err(error),
        _ => Ok(()),
    }
}

/// Like [`check_stopped`], but also fails if a process has the database open for writing. An etcd
/// that stalled before taking the lock would later serve that file, wherever it was moved.
///
/// A database that is open but not locked yet is detected only on Linux, and not from another
/// container.
pub(super) fn check_unopened(database: &Path) -> io::Result<()> {
    #[cfg(target_os = "linux")]
    if let Ok(wanted) = database.metadata() {
        use std::os::unix::fs::MetadataExt;
        use std::path::PathBuf;

        let mut descriptors = subdirectories(Path::new("/proc"))
            .into_iter()
            .flat_map(|process| subdirectories(&process.join("fd")));
        // The link's permissions show how the file was opened. Compare the link's target name
        // first, because reading the file's metadata would block on a hung mount.
        let is_writer = |link: PathBuf| {
            link.read_link().is_ok_and(|it| it.file_name() == database.file_name())
                && link.symlink_metadata().is_ok_and(|it| it.mode() & 0o200 != 0)
                && link
                    .metadata()
                    .is_ok_and(|it| (it.dev(), it.ino()) == (wanted.dev(), wanted.ino()))
        };
        if descriptors.any(is_writer) {
            return Err(io::ErrorKind::WouldBlock.into());
        }
    }
    check_stopped(database)
}

fn is_locked(file: &File) -> bool {
    // On Linux, etcd locks its log with fcntl. flock does not detect those locks, so try both.
    #[cfg(target_os = "linux")]
    if rustix::fs::fcntl_lock(file, rustix::fs::FlockOperation::NonBlockingLockShared)
        == Err(rustix::io::Errno::AGAIN)
    {
        return true;
    }
    matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock))
}
