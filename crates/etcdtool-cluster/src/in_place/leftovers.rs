//! Recognises the directories that earlier restores have left. Nothing here removes them.

use std::path::{Path, PathBuf};

use etcd_files::LogContent;

use super::plan::Layout;

/// How the temporary directories of a restore begin: in a data directory, in the directory of
/// `--into`, and in that of `--wal-dir`. Six random characters and `.part` follow.
const DRAFTS: [&str; 3] = [".member", ".restore", ".0000000000000000-0000000000000000.wal"];

/// Whether the path has the name of a restore's temporary directory.
pub(super) fn is_unfinished_restore(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let Some(name) = name.strip_suffix(".part") else {
        return false;
    };
    let mut random_parts = DRAFTS.iter().filter_map(|start| name.strip_prefix(start));
    random_parts.any(|it| it.len() == 6 && it.bytes().all(|byte| byte.is_ascii_alphanumeric()))
}

/// A hint that names the unfinished restores in `directory`, if there are any.
pub fn unfinished_restore_hint(directory: &Path) -> Option<String> {
    let mut found = subdirectories(directory);
    found.retain(|path| is_unfinished_restore(path) && path.is_dir());
    let found = joined(&found)?;
    Some(format!(
        "an unfinished restore has left {found}, which you can delete unless a restore or an etcd still uses it"
    ))
}

/// Whether a restore has written the log in `wal_dir`, and etcd has added nothing to it.
pub(super) fn has_never_run(wal_dir: &Path) -> bool {
    LogContent::read(wal_dir).is_ok_and(|log| log.restore_index() == Some(log.last_index))
}

/// The note for replacing data that has never run. It names all older data that may have run,
/// because the numbers of the directories are reused, and so do not prove their order.
pub(super) fn repetition_note(layout: &Layout) -> String {
    let mut older = set_aside(&layout.data_dir, "member.old");
    older.retain(|path| path.join("snap").is_dir() && !has_never_run(&path.join("wal")));
    let mut logs = set_aside(&layout.wal_dir, "wal.old");
    logs.retain(|path| !has_never_run(path) && !subdirectories(path).is_empty());
    older.extend(logs);

    let note = "the replaced data is that of an earlier restore, and has never run";
    match joined(&older) {
        Some(older) => format!(
            "{note}; older data is in {older}: to go back to it, use the line that the earlier run has printed"
        ),
        None => note.to_owned(),
    }
}

fn set_aside(directory: &Path, name: &str) -> Vec<PathBuf> {
    let mut paths = subdirectories(directory);
    paths.retain(|path| path.file_name().is_some_and(|it| it.to_string_lossy().starts_with(name)));
    paths
}

pub(super) fn subdirectories(directory: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> =
        directory.read_dir().into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// Lists paths for a message; `None` if there are none.
pub(super) fn joined(paths: &[PathBuf]) -> Option<String> {
    let shown: Vec<_> = paths.iter().map(|path| path.display().to_string()).collect();
    (!shown.is_empty()).then(|| shown.join(" and "))
}
