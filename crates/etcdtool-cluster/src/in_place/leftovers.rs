//! Recognises the directories that earlier restores have left. Nothing here removes them.

use std::path::{Path, PathBuf, absolute};

use etcd_files::{Backend, LogContent, MappedFile};

use super::plan::{Content, Layout, undo_command};
use super::swap::{exists, log_files};

/// How the temporary directories of a restore begin: in a data directory, in the `--into`
/// directory, and in the `--wal-dir` directory. Six random characters and `.part` follow.
const DRAFTS: [&str; 3] = [".member", ".restore", ".0000000000000000-0000000000000000.wal"];

/// Whether the path has the name of a restore's temporary directory.
pub(super) fn is_unfinished_restore(path: &Path) -> bool {
    DRAFTS.iter().any(|start| is_draft(path, start))
}

fn is_draft(path: &Path, start: &str) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let random = name.strip_prefix(start).and_then(|it| it.strip_suffix(".part"));
    random.is_some_and(|it| it.len() == 6 && it.bytes().all(|byte| byte.is_ascii_alphanumeric()))
}

/// A hint that names the unfinished restores in `directory`, if there are any.
pub fn unfinished_restore_hint(directory: &Path) -> Option<String> {
    let mut found = subdirectories(directory);
    found.retain(|path| is_unfinished_restore(path) && path.is_dir());
    describe_unfinished(&found)
}

/// A note that names the unfinished restores beside `targets`, if there are any. A restore into a
/// missing directory writes beside the first missing part of its path.
pub fn unfinished_restore_note<'a>(targets: impl IntoIterator<Item = &'a Path>) -> Option<String> {
    let mut found = Vec::new();
    for target in targets.into_iter().flat_map(absolute) {
        let first = target.ancestors().take_while(|it| !it.exists()).last().unwrap_or(&target);
        let (Some(parent), Some(name)) = (first.parent(), first.file_name()) else {
            continue;
        };
        let start = format!(".{}", name.to_string_lossy());
        let mut beside = subdirectories(parent);
        beside.retain(|it| (is_draft(it, &start) || is_unfinished_restore(it)) && it.is_dir());
        found.extend(beside);
    }
    found.sort();
    found.dedup();
    Some(format!("note: {}", describe_unfinished(&found)?))
}

fn describe_unfinished(found: &[PathBuf]) -> Option<String> {
    let found = joined(found)?;
    Some(format!(
        "an unfinished restore left behind {found}, which you can delete unless still in use by a restore or by etcd"
    ))
}

/// Whether a restore has written the log in `wal_dir`, and etcd has added nothing to it.
pub(super) fn has_never_run(wal_dir: &Path) -> bool {
    LogContent::read(wal_dir).is_ok_and(|log| log.restore_index() == Some(log.last_index))
}

/// The notes for replacing data that has never run. They name all older data that may have run,
/// because the numbers of the directories are reused, and so do not prove their order.
pub(super) fn repetition_notes(layout: &Layout) -> Vec<String> {
    let mut members = set_aside(&layout.data_dir, "member.old");
    members.retain(|path| path.join("snap").is_dir() && !has_never_run(&path.join("wal")));
    let mut logs = set_aside(&layout.wal_dir, "wal.old");
    logs.retain(|path| !has_never_run(path) && !subdirectories(path).is_empty());

    let note =
        "the replaced data comes from an earlier restore or recovery, and etcd has never run on it";
    let mut notes = vec![match joined(&[members.as_slice(), &logs].concat()) {
        Some(older) => format!(
            "{note}, so the command under 'To go back' only brings back that data; older data is in {older}"
        ),
        None => note.to_owned(),
    }];
    for aside in &members {
        if let Some(undo) = undo_command_for(layout, aside) {
            let mut name = aside.display().to_string();
            if let Some(revision) = revision_of(&aside.join("snap")) {
                name = format!("revision {revision} in {name}");
            }
            notes.push(format!("to go back to {name} instead, stop etcd, and run only: {undo}"));
        }
    }
    notes
}

/// The command that brings back the data in `aside`; `None` unless its log is known. A log on
/// another disk is known only if a single database and a single log have been set aside.
fn undo_command_for(layout: &Layout, aside: &Path) -> Option<String> {
    let mut logs = aside.join("wal");
    let is_on_one_mount = exists(&logs);
    if !is_on_one_mount {
        let [_] = set_aside(&layout.data_dir, "member.old").try_into().ok()?;
        [logs] = set_aside(&layout.wal_dir, "wal.old").try_into().ok()?;
    }
    let log_files = log_files(&logs).ok().filter(|files| !files.is_empty())?;
    let content = Content { has_snap_dir: true, log_files, is_on_one_mount };
    Some(undo_command(layout, &content, aside, &logs))
}

/// The revision of the database in `snap_dir`, if that can be read.
pub(super) fn revision_of(snap_dir: &Path) -> Option<i64> {
    let file = MappedFile::open(snap_dir.join("db")).ok()?;
    Backend::parse(&file).ok()?.revision().ok()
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
