//! A file that only one process at a time may use.

use std::fs::{File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};

use super::{Draft, LARGE, behind_links, open_private, read_at_most};
use crate::base::error::Result;

#[derive(Debug)]
pub struct Locked {
    path: PathBuf,
    /// The lock is a file of its own, since each save replaces the file.
    lock: File,
}

#[derive(Debug)]
pub struct NotLocked {
    pub lock: PathBuf,
    /// The system's error; `None` if another process holds the lock.
    pub error: Option<io::Error>,
}

impl Locked {
    pub fn take(path: &Path) -> std::result::Result<Self, NotLocked> {
        // Follow links first, so that all paths to the file share one lock.
        let path = &behind_links(path)
            .map_err(|error| NotLocked { lock: path.to_owned(), error: Some(error) })?;
        let lock = beside(path, ".lock");
        // Make the lock file private, because any user who can read it could hold the lock.
        let locked = open_private(&lock).map_err(TryLockError::Error).and_then(|file| {
            file.try_lock()?;
            Ok(file)
        });
        match locked {
            Ok(file) => Ok(Self { path: path.to_owned(), lock: file }),
            Err(TryLockError::WouldBlock) => Err(NotLocked { lock, error: None }),
            Err(TryLockError::Error(error)) => Err(NotLocked { lock, error: Some(error) }),
        }
    }

    pub fn read(&self) -> io::Result<Option<Vec<u8>>> {
        Self::peek(&self.path)
    }

    /// Like [`Self::read`], without the lock. That is safe because [`Self::save`] is atomic.
    pub fn peek(path: &Path) -> io::Result<Option<Vec<u8>>> {
        match File::open(path).and_then(|file| read_at_most(LARGE, file)) {
            Ok(bytes) => Ok(Some(bytes)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    }

    pub fn save(&self, bytes: &[u8]) -> Result<()> {
        let mut draft = Draft::beside(&self.path)?;
        draft.write(bytes)?;
        draft.finish()
    }

    /// The path with a suffix, for a file that belongs to this one.
    pub fn beside(&self, suffix: &str) -> PathBuf {
        beside(&self.path, suffix)
    }

    pub fn path(&self) -> &Path {
        &self.path
    }
}

impl Drop for Locked {
    fn drop(&mut self) {
        // Unlock explicitly. Closing is not enough, because a newly forked child may still have the
        // lock file open.
        let _ = self.lock.unlock();
    }
}

fn beside(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn drop_releases_the_lock_even_if_a_child_inherited_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("file");
        let locked = Locked::take(&path).unwrap();
        #[cfg(unix)]
        {
            // Otherwise other users could hold the lock.
            use std::os::unix::fs::PermissionsExt;
            let mode = locked.lock.metadata().unwrap().permissions().mode();
            assert_eq!(mode & 0o777, 0o600);
        }
        let inherited = locked.lock.try_clone().unwrap();
        assert!(Locked::take(&path).is_err_and(|not| not.error.is_none()));
        drop(locked);
        Locked::take(&path).unwrap();
        drop(inherited);
    }
}
