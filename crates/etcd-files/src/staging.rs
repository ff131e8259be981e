//! Files and directories that appear under their names only once they are complete.

use std::fs::{self, File};
use std::io;
use std::path::{Component, Path, PathBuf};

use tempfile::TempDir;

/// A temporary location in which to build a path that does not exist yet.
#[derive(Debug)]
pub(crate) struct Staging {
    /// The first missing directory of the path, or the path itself.
    target: PathBuf,
    /// The temporary counterpart of `target`, inside `_folder`.
    root: PathBuf,
    /// The temporary counterpart of the whole path.
    draft: PathBuf,
    /// The temporary folder, removed on drop. It is next to `target`, so that a rename can move
    /// `root` into place.
    _folder: TempDir,
}

impl Staging {
    pub(crate) fn new(path: &Path) -> io::Result<Self> {
        let missing = path.ancestors().take_while(|it| !it.exists());
        let target = missing.last().ok_or(io::ErrorKind::AlreadyExists)?;
        let rest = path.strip_prefix(target).unwrap_or(path).components();
        let (Some(parent), Some(name)) = (target.parent(), target.file_name()) else {
            return Err(io::ErrorKind::NotFound.into());
        };
        if rest.clone().any(|it| it == Component::ParentDir) {
            return Err(io::ErrorKind::NotFound.into());
        }
        let mut prefix = std::ffi::OsString::from(".");
        prefix.push(name);
        let mut builder = tempfile::Builder::new();
        let folder = builder.prefix(&prefix).suffix(".part").tempdir_in(parent)?;
        let root = folder.path().join(name);
        Ok(Self {
            draft: root.components().chain(rest).collect(),
            target: target.to_owned(),
            root,
            _folder: folder,
        })
    }

    /// The temporary path to write to.
    pub(crate) fn draft(&self) -> &Path {
        &self.draft
    }

    /// The temporary counterpart of another path, if that path is under the same missing directory.
    pub(crate) fn draft_of(&self, path: &Path) -> Option<PathBuf> {
        let rest = path.strip_prefix(&self.target).ok()?;
        Some(self.root.join(rest))
    }

    /// Syncs the staged directories, but not the files in them, and renames `root` into place.
    /// Fails if something has appeared at the target in the meantime.
    pub(crate) fn finish(&self) -> io::Result<()> {
        sync_folders(&self.root)?;
        fs::rename(&self.root, &self.target)?;
        let synced = self.target.parent().map_or(Ok(()), sync_folder);
        synced.inspect_err(|_| self.revert())
    }

    /// Undoes `finish`, so that the files are removed on drop.
    pub(crate) fn revert(&self) {
        // Ignore an error: if this rename fails too, the files that remain are at least complete.
        let _ = fs::rename(&self.target, &self.root);
    }
}

/// Creates a folder that only its owner can enter, and its parents.
pub(crate) fn create_folder(path: &Path) -> io::Result<()> {
    let mut builder = fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(path)
}

/// Creates a file that only its owner can read.
pub(crate) fn create_file(path: &Path) -> io::Result<File> {
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.write(true).create_new(true).open(path)
}

/// Creates a file that has no name in the folder yet. Only its owner can read it.
#[cfg(target_os = "linux")]
pub(crate) fn create_nameless(folder: &Path) -> io::Result<File> {
    use std::os::unix::fs::OpenOptionsExt;
    let mut options = File::options();
    options.read(true).write(true).mode(0o600);
    options.custom_flags(libc::O_TMPFILE).open(folder)
}

#[cfg(not(target_os = "linux"))]
pub(crate) fn create_nameless(_: &Path) -> io::Result<File> {
    Err(io::ErrorKind::Unsupported.into())
}

/// Links a file from [`create_nameless`] to `path`.
#[cfg(target_os = "linux")]
pub(crate) fn give_name(file: &File, path: &Path) -> io::Result<()> {
    use rustix::fs::{AtFlags, CWD, linkat};
    use std::os::fd::AsRawFd;
    let file = format!("/proc/self/fd/{}", file.as_raw_fd());
    Ok(linkat(CWD, file, CWD, path, AtFlags::SYMLINK_FOLLOW)?)
}

#[cfg(not(target_os = "linux"))]
pub(crate) fn give_name(_: &File, _: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

fn sync_folders(path: &Path) -> io::Result<()> {
    if !path.is_dir() {
        return Ok(());
    }
    for entry in fs::read_dir(path)? {
        sync_folders(&entry?.path())?;
    }
    sync_folder(path)
}

#[cfg(unix)]
pub(crate) fn sync_folder(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

#[cfg(not(unix))]
pub(crate) fn sync_folder(_: &Path) -> io::Result<()> {
    Ok(())
}
