//! Files that only their owner can read, also in folders that all users share, such as /tmp.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io;
use std::path::Path;

/// Options that create a file which only its owner can read, and open it for writing.
pub fn private() -> OpenOptions {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.write(true).create(true);
    options
}

/// Creates a folder that only its owner can enter, and its parents, unless it exists.
pub fn create_private_folder(path: &Path) -> io::Result<()> {
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(path)
}

/// Opens a file for reading and writing, or creates it. Other users can't read it afterwards, even
/// if they could before.
pub fn open_private(path: &Path) -> io::Result<File> {
    if path.symlink_metadata().is_ok() {
        check_owner(path)?;
    }
    let file = private().read(true).truncate(false).open(path)?;
    hide(&file)?;
    Ok(file)
}

#[cfg(unix)]
fn hide(file: &File) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt;
    let metadata = file.metadata()?;
    if metadata.is_file() && metadata.permissions().mode() & 0o077 != 0 {
        file.set_permissions(PermissionsExt::from_mode(0o600))
    } else {
        Ok(())
    }
}

#[cfg(not(unix))]
fn hide(_: &File) -> io::Result<()> {
    Ok(())
}

/// Fails if another user put the file or link into a shared folder, because it could redirect data
/// to that user or overwrite another file. Linux has the same rule, but not for links that a
/// program resolves itself, and some systems turn it off.
#[cfg(unix)]
pub(super) fn check_owner(entry: &Path) -> io::Result<()> {
    use std::os::unix::fs::MetadataExt;
    let folder = folder_of(entry).metadata()?;
    let user = rustix::process::geteuid().as_raw();
    if is_foreign(folder.mode(), folder.uid(), entry.symlink_metadata()?.uid(), user) {
        Err(io::Error::other(format!(
            "another user has put {} into a shared directory",
            entry.display()
        )))
    } else {
        Ok(())
    }
}

#[cfg(not(unix))]
pub(super) fn check_owner(_: &Path) -> io::Result<()> {
    Ok(())
}

/// Whether an entry of a folder belongs to neither the user nor the folder's owner, and all users
/// can write to the folder.
#[cfg(unix)]
fn is_foreign(folder_mode: u32, folder_owner: u32, owner: u32, user: u32) -> bool {
    /// World-writable with the sticky bit, like /tmp.
    const SHARED: u32 = 0o1002;
    folder_mode & SHARED == SHARED && owner != user && owner != folder_owner
}

pub(super) fn folder_of(path: &Path) -> &Path {
    let folder = path.parent().filter(|folder| !folder.is_empty());
    folder.unwrap_or(Path::new("."))
}

#[cfg(all(test, unix))]
mod tests {
    use std::os::unix::fs::{PermissionsExt, chown, lchown, symlink};

    use super::*;
    use crate::base::files::behind_links;

    #[test]
    fn entries_of_other_users_are_refused_in_shared_folders_only() {
        for (mode, folder_owner, owner, user, expected) in [
            (0o1777, 0, 7, 0, true),
            (0o1777, 0, 7, 8, true),
            (0o1777, 0, 7, 7, false),
            (0o1777, 0, 0, 7, false),
            (0o755, 0, 7, 0, false),
            (0o777, 0, 7, 0, false),
        ] {
            let foreign = is_foreign(mode, folder_owner, owner, user);
            assert_eq!(foreign, expected, "{mode:o} {folder_owner} {owner} {user}");
        }
    }

    #[test]
    fn own_links_are_followed_in_a_shared_folder() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::set_permissions(folder.path(), PermissionsExt::from_mode(0o1777)).unwrap();
        let [link, target] = ["link", "target"].map(|name| folder.path().join(name));
        symlink("target", &link).unwrap();
        assert_eq!(behind_links(&link).unwrap(), target);
        // Only root can give files away.
        if lchown(&link, Some(12345), None).is_ok() {
            assert!(behind_links(&link).is_err());
            std::fs::write(&target, "").unwrap();
            chown(&target, Some(12345), None).unwrap();
            assert!(open_private(&target).is_err());
        }
    }

    #[test]
    fn existing_file_becomes_private() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("file");
        std::fs::write(&path, "kept").unwrap();
        std::fs::set_permissions(&path, PermissionsExt::from_mode(0o644)).unwrap();
        let file = open_private(&path).unwrap();
        assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600);
        assert_eq!(std::fs::read(&path).unwrap(), b"kept");
    }
}
