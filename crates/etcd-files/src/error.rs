use std::path::{Path, PathBuf};
use std::{fmt, io};

use crate::Damage;

/// Why a file can't be read or changed.
#[derive(Debug)]
pub enum Error {
    /// The file is damaged.
    Damage(Damage),
    /// Reading or writing a file failed, possibly a temporary file.
    Io(io::Error),
}

impl Error {
    /// The error for a change that was made, but whose final sync has failed.
    pub(crate) fn unsynced(error: io::Error) -> Self {
        Self::Io(io::Error::other(Unsynced(error)))
    }

    /// The reason why the final sync failed, if the file was changed despite this error. A power
    /// failure can then undo the change.
    pub fn failed_sync(&self) -> Option<&io::Error> {
        let Self::Io(error) = self else { return None };
        let Unsynced(reason) = error.get_ref()?.downcast_ref()?;
        Some(reason)
    }
}

/// The content of an [`Error::Io`] that [`Error::failed_sync`] recognises.
#[derive(Debug)]
struct Unsynced(io::Error);

impl fmt::Display for Unsynced {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the change may not have reached the disk: {}", self.0)
    }
}

impl std::error::Error for Unsynced {}

impl From<Damage> for Error {
    fn from(damage: Damage) -> Self {
        Self::Damage(damage)
    }
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Damage(damage) => damage.fmt(f),
            Self::Io(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for Error {}

/// An error with the path of its file or directory.
#[derive(Debug)]
pub struct FileError {
    /// The file, or the directory in which files are missing.
    pub path: PathBuf,
    /// Why it can't be read.
    pub error: Error,
}

impl FileError {
    pub(crate) fn new(path: &Path, error: Error) -> Self {
        Self { path: path.to_owned(), error }
    }
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.path.display(), self.error)
    }
}

impl std::error::Error for FileError {}
