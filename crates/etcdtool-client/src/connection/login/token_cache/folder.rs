//! Checks that only the current user can access folder and files of the cache.

use std::fs::{self, DirBuilder, Metadata};
use std::io;
use std::path::Path;

use super::Unusable;

/// Creates the folder for the current user only.
pub(super) fn make(folder: &Path) -> Result<(), Unusable> {
    let mut builder = DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    let made = builder.create(folder);
    // The next check has the better message for other problems.
    if is_there(folder)? {
        return Ok(());
    }
    made.map_err(|error| Unusable::io(folder, &error))
}

pub(super) fn is_there(folder: &Path) -> Result<bool, Unusable> {
    let Some(found) = look(folder)? else {
        return Ok(false);
    };
    if !found.is_dir() {
        return Err(in_the_way(folder, "is not a directory"));
    }
    only_ours(folder, &found, "chmod 700")?;
    Ok(true)
}

/// Whether the file exists. Nobody else can replace it later, since the folder belongs to the user.
pub(super) fn is_own_file(path: &Path) -> Result<bool, Unusable> {
    let Some(found) = look(path)? else {
        return Ok(false);
    };
    if !found.is_file() {
        return Err(in_the_way(path, "is not a regular file"));
    }
    only_ours(path, &found, "rm")?;
    Ok(true)
}

fn look(path: &Path) -> Result<Option<Metadata>, Unusable> {
    match fs::symlink_metadata(path) {
        Ok(found) if found.is_symlink() => Err(in_the_way(path, "is a symbolic link")),
        Ok(found) => Ok(Some(found)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(Unusable::io(path, &error)),
    }
}

fn in_the_way(path: &Path, what: &str) -> Unusable {
    let remove = if cfg!(windows) { "del" } else { "rm" };
    let path = path.display();
    Unusable {
        reason: format!("{path} {what}"),
        remedy: format!("{remove} {path}"),
    }
}

#[cfg(unix)]
fn only_ours(path: &Path, found: &Metadata, remedy: &str) -> Result<(), Unusable> {
    use std::os::unix::fs::MetadataExt;
    let path = path.display();
    if found.uid() != rustix::process::geteuid().as_raw() {
        return Err(Unusable {
            reason: format!("{path} belongs to another user"),
            remedy: "XDG_RUNTIME_DIR names another place for it".to_owned(),
        });
    }
    if found.mode() & 0o077 != 0 {
        return Err(Unusable {
            reason: format!("{path} is open to others"),
            remedy: format!("{remedy} {path}"),
        });
    }
    Ok(())
}

/// On Windows a user's folder is private by default.
#[cfg(not(unix))]
fn only_ours(_: &Path, _: &Metadata, _: &str) -> Result<(), Unusable> {
    Ok(())
}
