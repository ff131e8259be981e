//! Detects the empty folder that a clone has in place of a Git submodule that was not fetched.

use std::path::Path;

use etcdtool_client::base::files::SavedFile;

/// Whether the folder is empty, and a `.gitmodules` above it lists it.
pub(super) fn is_unfetched(folder: &Path) -> bool {
    if !folder.read_dir().is_ok_and(|mut entries| entries.next().is_none()) {
        return false;
    }
    let folder = folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    for parent in folder.ancestors().skip(1) {
        let Ok(file) = SavedFile::open(&parent.join(".gitmodules")) else {
            continue;
        };
        for line in file.lossy_text().lines() {
            if let Some((name, path)) = line.split_once('=')
                && name.trim() == "path"
                && parent.join(path.trim().trim_matches('"')) == folder
            {
                return true;
            }
        }
    }
    false
}
