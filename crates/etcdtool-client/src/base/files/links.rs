//! The links of a path.

use std::io;
use std::path::{Path, PathBuf};

use super::private::{check_owner, folder_of};

/// Maximum number of links to follow, as in the operating system.
const LINKS: usize = 40;

/// The file behind a path that is a link. The file need not exist; a cycle of links is an error, and so is the link of
/// another user in a shared folder.
pub fn behind_links(path: &Path) -> io::Result<PathBuf> {
    let mut place = PathBuf::new();
    for next in places(path) {
        if next.is_symlink() {
            check_owner(&next)?;
        }
        place = next;
    }
    if place.is_symlink() {
        place.metadata().map(|_| place)
    } else {
        Ok(place)
    }
}

/// The path and the target of each link, one after the other.
pub(super) fn places(path: &Path) -> impl Iterator<Item = PathBuf> {
    let next = |place: &PathBuf| Some(folder_of(place).join(place.read_link().ok()?));
    std::iter::successors(Some(path.to_owned()), next).take(LINKS + 1)
}
