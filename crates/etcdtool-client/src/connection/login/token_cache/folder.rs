//! Checks that only the current user can access the cache's folder and files.

use std::fs::{self, Metadata};
use std::io;
use std::path::Path;

use super::Unusable;
use crate::base::files::create_private_folder;

/// Creates the folder for the current user only.
pub(super) fn make(folder: &Path) -> Result<(), Unusable> {
    let made = create_private_folder(folder);
    // Check the folder before reporting a failure to create it, because the check has better
    // messages.
    if is_there(folder)? {
        return Ok(());
    }
    made.map_err(|error| Unusable::io(folder, &error))
}

pub(super) fn is_there(folder: &Path) -> Result<bool, Unusable> {
    let Some(found) = metadata_of(folder)? else {
        return Ok(false);
    };
    if !found.is_dir() {
        return Err(blocked_by(folder, "is not a directory"));
    }
    check_private(folder, &found, "chmod 700")?;
    Ok(true)
}

/// Whether the file exists; fails unless it is private. Other users cannot swap it later, because
/// the folder is private too.
pub(super) fn is_own_file(path: &Path) -> Result<bool, Unusable> {
    let Some(found) = metadata_of(path)? else {
        return Ok(false);
    };
    if !found.is_file() {
        return Err(blocked_by(path, "is not a regular file"));
    }
    check_private(path, &found, "rm")?;
    Ok(true)
}

fn metadata_of(path: &Path) -> Result<Option<Metadata>, Unusable> {
    match fs::symlink_metadata(path) {
        Ok(found) if found.is_symlink() => Err(blocked_by(path, "is a symbolic link")),
        Ok(found) => Ok(Some(found)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(Unusable::io(path, &error)),
    }
}

fn blocked_by(path: &Path, what: &str) -> Unusable {
    let remove = if cfg!(windows) { "del" } else { "rm" };
    let path = path.display();
    Unusable { reason: format!("{path} {what}"), remedy: format!("{remove} {path}") }
}

#[cfg(unix)]
fn check_private(path: &Path, found: &Metadata, remedy: &str) -> Result<(), Unusable> {
    use std::os::unix::fs::MetadataExt;
    let path = path.display();
    if found.uid() != rustix::process::geteuid().as_raw() {
        return Err(Unusable {
            reason: format!("{path} belongs to another user"),
            remedy: "set XDG_RUNTIME_DIR to use another directory".to_owned(),
        });
    }
    if found.mode() & 0o077 != 0 {
        return Err(Unusable {
            reason: format!("{path} is accessible to other users"),
            remedy: format!("{remedy} {path}"),
        });
    }
    Ok(())
}

/// On Windows a user's folder is private by default.
#[cfg(not(unix))]
fn check_private(_: &Path, _: &Metadata, _: &str) -> Result<(), Unusable> {
    Ok(())
}
