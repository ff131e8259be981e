//! Follows symbolic links.

use std::io;
use std::path::{Path, PathBuf};

use super::private::{check_owner, folder_of};

/// Maximum number of links to follow, as in the operating system.
const LINKS: usize = 40;

/// Follows symbolic links to the final path, which need not exist. Fails on a cycle, and on another
/// user's link in a shared folder.
pub fn behind_links(path: &Path) -> io::Result<PathBuf> {
    let mut resolved = PathBuf::new();
    for next in link_chain(path) {
        if next.is_symlink() {
            check_owner(&next)?;
        }
        resolved = next;
    }
    if resolved.is_symlink() { resolved.metadata().map(|_| resolved) } else { Ok(resolved) }
}

/// Yields the path, and then the target of each link in the chain.
pub(super) fn link_chain(path: &Path) -> impl Iterator<Item = PathBuf> {
    let next = |resolved: &PathBuf| Some(folder_of(resolved).join(resolved.read_link().ok()?));
    std::iter::successors(Some(path.to_owned()), next).take(LINKS + 1)
}
