//! Files that appear under their name only once they are complete.

use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use tempfile::TempPath;

use super::links::behind_links;
use super::private::{folder_of, private};
use crate::base::error::{Error, Kind, Reason, Result, Stage, system_reason};

/// A temporary file that becomes the target when finished. It is private to its owner, and removed
/// when dropped.
#[derive(Debug)]
pub struct Draft {
    file: File,
    /// The temporary name next to the target. `None` for an unnamed file, which vanishes even if
    /// the process is killed.
    name: Option<TempPath>,
    /// The path as the user wrote it.
    target: PathBuf,
    destination: PathBuf,
    may_replace: bool,
}

impl Draft {
    /// Starts a file that replaces `target`, or the file behind it if `target` is a link. A usage
    /// error if the folder is missing or if `target` is not a regular file.
    pub fn beside(target: &Path) -> Result<Self> {
        let destination = behind_links(target).map_err(|error| cannot_open(target, &error))?;
        Self::at(target, destination)
    }

    pub fn instead_of(target: &Path) -> Result<Self> {
        Self::at(target, target.to_owned())
    }

    fn at(target: &Path, destination: PathBuf) -> Result<Self> {
        if target.is_empty() {
            return Err(Error::usage("the file name is empty").etcdctl_message(
                "could not rename .part to  (rename .part : no such file or directory)",
            ));
        }
        if target.metadata().is_ok_and(|there| !there.is_file()) {
            let shown = target.display();
            let error = Error::usage(format!("{shown} exists and is not a regular file"));
            if !target.is_dir() {
                // There is no etcdctl message for this, because etcdctl replaces devices such as
                // /dev/null if it can.
                return Err(error);
            }
            return Err(error.etcdctl_message(format!(
                "could not rename {shown}.part to {shown} (rename {shown}.part {shown}: file exists)"
            )));
        }
        let created = match create_unnamed(folder_of(&destination)) {
            Some(file) => Ok((file, None)),
            None => {
                name_beside(&destination, |name| private().read(true).create_new(true).open(name))
                    .map(|(file, name)| (file, Some(name)))
            }
        };
        let (file, name) = created.map_err(|error| cannot_open(target, &error))?;
        Ok(Self { file, name, target: target.to_owned(), destination, may_replace: true })
    }

    /// Makes `finish` fail if the target exists at that point.
    #[must_use]
    pub fn without_replacing(mut self) -> Self {
        self.may_replace = false;
        self
    }

    /// Copies the owner and the permissions of `other` to the draft, as far as allowed.
    pub fn keep_access_of(&self, other: &Path) {
        let Ok(old) = other.metadata() else { return };
        #[cfg(unix)]
        {
            use std::os::unix::fs::{MetadataExt, fchown};
            // Avoid a needless call, because a systemd unit with a system call filter can kill the
            // process for it.
            let new = self.file.metadata();
            if !new.is_ok_and(|new| (new.uid(), new.gid()) == (old.uid(), old.gid())) {
                let _ = fchown(&self.file, Some(old.uid()), Some(old.gid()));
            }
        }
        let _ = self.file.set_permissions(old.permissions());
    }

    pub fn write(&mut self, bytes: &[u8]) -> Result<()> {
        let written = self.file.write_all(bytes);
        written.map_err(|error| self.unwritten(&error))
    }

    pub fn handle(&self) -> Result<File> {
        let handle = self.file.try_clone();
        handle.map_err(|error| self.unwritten(&error))
    }

    pub fn writer(&self) -> Result<impl FnMut(&[u8]) -> Result<()> + Send + 'static> {
        let mut handle = self.handle()?;
        let target = self.target.clone();
        Ok(move |bytes: &[u8]| {
            let written = handle.write_all(bytes);
            written.map_err(|error| unwritten(&target, &error))
        })
    }

    /// Reserves disk space, if the file system supports it. Fails if the disk is full.
    pub fn reserve(&self, bytes: u64) -> Result<()> {
        match reserve(&self.file, bytes) {
            // Ignore other errors: if reserving is unsupported, a full disk is noticed while
            // writing.
            Err(error) if error.kind() == io::ErrorKind::StorageFull => Err(self.unwritten(&error)),
            _ => Ok(()),
        }
    }

    pub fn unwritten(&self, error: &io::Error) -> Error {
        unwritten(&self.target, error)
    }

    /// Moves the file to its target atomically and durably: after a power failure there is either
    /// all of it or the previous file.
    pub fn finish(self) -> Result<()> {
        let synced = self.file.sync_all();
        synced.map_err(|error| failed(&self.target, "fsync snapshot", &error))?;
        let Self { file, name, target, destination, may_replace } = self;
        let name = match name {
            Some(name) => Ok(name),
            None => name_beside(&destination, |name| link(&file, name)).map(|((), name)| name),
        };
        let moved = name.and_then(|name| {
            if may_replace {
                Ok(name.persist(&destination)?)
            } else {
                Ok(name.persist_noclobber(&destination)?)
            }
        });
        moved.map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => exists(&target),
            _ => failed(&target, "rename snapshot", &error),
        })?;
        sync_folder(folder_of(&destination)).map_err(|error| {
            let message = format!("syncing the directory of {} failed", target.display());
            Error::failed(message).local_cause(error.to_string())
        })
    }
}

/// The error for an existing file that must not be replaced.
pub fn exists(target: &Path) -> Error {
    let message = format!("{} exists, and was not replaced", target.display());
    Error::new(Kind::ConditionNotMet, message).with_reason(Reason::AlreadyExists)
}

/// Calls `make` with random names next to `destination` until one is free.
fn name_beside<T>(
    destination: &Path,
    make: impl FnMut(&Path) -> io::Result<T>,
) -> io::Result<(T, TempPath)> {
    let mut prefix = destination.file_name().unwrap_or_default().to_os_string();
    prefix.push(".");
    let mut builder = tempfile::Builder::new();
    let named = builder.prefix(&prefix).suffix(".part");
    Ok(named.make_in(folder_of(destination), make)?.into_parts())
}

/// Creates a file without a name. Returns none if the file system or the kernel does not support
/// that.
#[cfg(target_os = "linux")]
fn create_unnamed(folder: &Path) -> Option<File> {
    use rustix::fs::{CWD, Mode, OFlags, openat};
    let flags = OFlags::TMPFILE | OFlags::RDWR | OFlags::CLOEXEC;
    let file = File::from(openat(CWD, folder, flags, Mode::RUSR | Mode::WUSR).ok()?);
    // Use the file only if /proc is mounted, because it cannot be linked to a name otherwise.
    descriptor_path(&file).exists().then_some(file)
}

#[cfg(target_os = "linux")]
fn link(file: &File, name: &Path) -> io::Result<()> {
    use rustix::fs::{AtFlags, CWD, linkat};
    let file = descriptor_path(file);
    Ok(linkat(CWD, file, CWD, name, AtFlags::SYMLINK_FOLLOW)?)
}

#[cfg(target_os = "linux")]
fn descriptor_path(file: &File) -> PathBuf {
    use std::os::fd::AsRawFd;
    format!("/proc/self/fd/{}", file.as_raw_fd()).into()
}

#[cfg(not(target_os = "linux"))]
fn create_unnamed(_: &Path) -> Option<File> {
    None
}

#[cfg(not(target_os = "linux"))]
fn link(_: &File, _: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

fn unwritten(target: &Path, error: &io::Error) -> Error {
    failed(target, "write snapshot", error)
}

fn failed(target: &Path, what: &str, error: &io::Error) -> Error {
    let reason = system_reason(error);
    let target = target.display();
    Error::failed(format!("saving {target} failed; the incomplete file was removed"))
        .local_cause(&*reason)
        .etcdctl_message(format!("could not {what}: {reason}"))
}

#[cfg(target_os = "linux")]
fn reserve(file: &File, bytes: u64) -> io::Result<()> {
    // Keep the file's length, so that it needs no truncation if less is written.
    let how = rustix::fs::FallocateFlags::KEEP_SIZE;
    Ok(rustix::fs::fallocate(file, how, 0, bytes)?)
}

#[cfg(not(target_os = "linux"))]
fn reserve(_: &File, _: u64) -> io::Result<()> {
    Ok(())
}

pub(super) fn cannot_open(target: &Path, error: &io::Error) -> Error {
    let reason = match error.kind() {
        io::ErrorKind::NotFound => "no such file or directory".to_owned(),
        io::ErrorKind::PermissionDenied => "permission denied".to_owned(),
        io::ErrorKind::NotADirectory => "not a directory".to_owned(),
        _ => error.to_string(),
    };
    let part = format!("{}.part", target.display());
    Error::usage(format!("cannot write {}", target.display()))
        .cause(Stage::Settings, None, reason.clone())
        .etcdctl_message(format!("could not open {part} (open {part}: {reason})"))
}

/// Syncs the directory of the file that `path` leads to, behind any symbolic links.
pub fn sync_folder_of(path: &Path) -> io::Result<()> {
    sync_parent(&behind_links(path)?)
}

/// Syncs the directory that has the name `path`, even if that name is a symbolic link.
pub fn sync_parent(path: &Path) -> io::Result<()> {
    sync_folder(folder_of(path))
}

#[cfg(unix)]
fn sync_folder(folder: &Path) -> io::Result<()> {
    File::open(folder)?.sync_all()
}

#[cfg(not(unix))]
fn sync_folder(_: &Path) -> io::Result<()> {
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(folder: &Path) -> Vec<String> {
        let entries = std::fs::read_dir(folder).unwrap();
        let mut names: Vec<_> =
            entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
        names.sort();
        names
    }

    #[test]
    fn target_is_replaced_only_by_a_complete_file() {
        let folder = tempfile::tempdir().unwrap();
        let target = folder.path().join("it");
        std::fs::write(&target, "old").unwrap();
        let mut draft = Draft::beside(&target).unwrap();
        draft.write(b"new").unwrap();
        drop(draft);
        assert_eq!(names(folder.path()), ["it"]);
        assert_eq!(std::fs::read(&target).unwrap(), b"old");
        let mut draft = Draft::beside(&target).unwrap();
        draft.write(b"new").unwrap();
        draft.finish().unwrap();
        assert_eq!(names(folder.path()), ["it"]);
        assert_eq!(std::fs::read(&target).unwrap(), b"new");
        let draft = Draft::beside(&target).unwrap().without_replacing();
        assert_eq!(draft.finish().unwrap_err().kind(), Kind::ConditionNotMet);
        assert_eq!(names(folder.path()), ["it"]);
        assert_eq!(std::fs::read(&target).unwrap(), b"new");
    }

    #[cfg(unix)]
    #[test]
    fn links_are_followed_and_kept() {
        use std::os::unix::fs::symlink;
        let folder = tempfile::tempdir().unwrap();
        let at = |name: &str| folder.path().join(name);
        std::fs::create_dir(at("far")).unwrap();
        std::fs::write(at("far/old"), "old").unwrap();
        symlink("far/old", at("near")).unwrap();
        symlink("near", at("nearer")).unwrap();
        symlink("../new", at("far/dangling")).unwrap();
        for (link, destination) in [("nearer", "far/old"), ("far/dangling", "new")] {
            let mut draft = Draft::beside(&at(link)).unwrap();
            draft.write(b"whole").unwrap();
            draft.finish().unwrap();
            assert_eq!(std::fs::read(at(destination)).unwrap(), b"whole");
            assert!(at(link).is_symlink() && !at(destination).is_symlink());
        }
        assert_eq!(names(folder.path()), ["far", "near", "nearer", "new"]);
        assert_eq!(names(&at("far")), ["dangling", "old"]);
        symlink("ring", at("ring")).unwrap();
        assert!(Draft::beside(&at("ring")).is_err());
        Draft::instead_of(&at("near")).unwrap().finish().unwrap();
        assert!(!at("near").is_symlink());
        assert_eq!(std::fs::read(at("far/old")).unwrap(), b"whole");
    }
}
