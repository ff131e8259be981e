//! Plans the renames that replace a member's data, and their undo.
//!
//! The database and the write-ahead log can be on different disks, so no single rename replaces
//! both. The first rename therefore puts a blocker into the log directory, which keeps etcd from
//! starting, and the last rename removes it.

use std::path::{Path, PathBuf};

use etcdtool_client::base::shell_bytes;
use serde::{Deserialize, Serialize};

use crate::set_aside::free_name;

/// A directory that is named like a log file. etcd can neither read nor repair it, and does not
/// bootstrap a new cluster while it exists.
const BLOCKER: &str = "ffffffffffffffff-ffffffffffffffff.wal";
pub(super) const STAGING: &str = ".in-place";
const LOG_STAGING: &str = ".in-place-wal";
/// The only file of a restored log.
const NEW_LOG: &str = "0000000000000000-0000000000000000.wal";

/// The directories of a member. Neither is renamed, so both can be mount points.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Layout {
    pub data_dir: PathBuf,
    pub wal_dir: PathBuf,
}

/// The files that the member has.
pub(super) struct Content {
    pub has_snap_dir: bool,
    pub log_files: Vec<PathBuf>,
    /// Whether the log files can be renamed into the data directory.
    pub is_on_one_mount: bool,
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Move {
    pub from: PathBuf,
    pub to: PathBuf,
}

/// The renames of one replacement. The plan is saved before the first rename, so that a later run
/// can undo them.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Plan {
    pub layout: Layout,
    /// The renames to make while the blocker is in place.
    pub moves: Vec<Move>,
    pub old: Option<OldData>,
}

/// The data that was replaced.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OldData {
    /// The first directory holds `snap`. If the log is on another disk, a second directory holds
    /// the log.
    pub directories: Vec<PathBuf>,
    /// A Unix shell command that brings the old data back. It deletes nothing and is safe to
    /// repeat.
    pub undo: String,
}

impl Layout {
    pub(crate) fn snap_dir(&self) -> PathBuf {
        self.data_dir.join("member/snap")
    }

    /// A private staging directory on the database's disk.
    pub(super) fn staging(&self) -> PathBuf {
        self.data_dir.join(STAGING)
    }

    /// A private staging directory on the log's disk.
    pub(crate) fn log_staging(&self) -> PathBuf {
        self.wal_dir.join(LOG_STAGING)
    }

    /// Where the new data is written first.
    pub(crate) fn new_data(&self) -> Self {
        Self {
            data_dir: self.staging().join("new/data"),
            wal_dir: self.log_staging().join("new/wal"),
        }
    }

    pub(super) fn block(&self) -> Move {
        Move { from: self.log_staging().join("blocker"), to: self.wal_dir.join(BLOCKER) }
    }

    fn is_staged(&self, path: &Path) -> bool {
        path.starts_with(self.staging()) || path.starts_with(self.log_staging())
    }
}

impl Plan {
    /// Plans the renames. `exists` checks whether a path is taken. Expects an empty `old` in each
    /// staging directory; on a single mount, the log's `old` must already have been moved to
    /// `old/wal` in the other staging directory.
    pub(super) fn new(layout: &Layout, content: &Content, exists: impl Fn(&Path) -> bool) -> Self {
        let mut moves = Vec::new();
        let mut old = None;
        if content.has_snap_dir || !content.log_files.is_empty() {
            old = Some(plan_set_aside(layout, content, exists, &mut moves));
        }
        let new = layout.new_data();
        moves.push(Move { from: new.snap_dir(), to: layout.snap_dir() });
        moves.push(Move { from: new.wal_dir.join(NEW_LOG), to: layout.wal_dir.join(NEW_LOG) });
        Self { layout: layout.clone(), moves, old }
    }

    /// Returns the renames that undo one move, or none if the move never happened. All later moves
    /// must be undone first.
    pub(super) fn undo(
        &self,
        Move { from, to }: &Move,
        exists: impl Fn(&Path) -> bool,
    ) -> Vec<Move> {
        let renamed = |from: &Path, to: &Path| Move { from: from.to_owned(), to: to.to_owned() };
        match (exists(from), exists(to)) {
            (_, false) => Vec::new(),
            (false, true) => vec![renamed(to, from)],
            // Nothing else recreates a staged path, so the move never happened.
            (true, true) if self.layout.is_staged(from) => Vec::new(),
            // Move whatever is in the way aside first: etcd creates an empty database before it
            // finds the blocker, and a user may have put something there.
            (true, true) => vec![renamed(from, &free_name(from, &exists)), renamed(to, from)],
        }
    }
}

/// Appends the renames that set the old data aside to `moves`. The directories that receive the
/// data are the staged `old` directories, renamed to free names.
fn plan_set_aside(
    layout: &Layout,
    content: &Content,
    exists: impl Fn(&Path) -> bool,
    moves: &mut Vec<Move>,
) -> OldData {
    let aside = free_name(&layout.data_dir.join("member"), &exists);
    moves.push(Move { from: layout.staging().join("old"), to: aside.clone() });
    let mut directories = vec![aside.clone()];
    let logs = if content.is_on_one_mount {
        aside.join("wal")
    } else {
        // A rename cannot cross mounts, so the old log needs a directory on its own disk.
        let logs = free_name(&layout.wal_dir.join("wal"), &exists);
        moves.push(Move { from: layout.log_staging().join("old"), to: logs.clone() });
        directories.push(logs.clone());
        logs
    };
    if content.has_snap_dir {
        moves.push(Move { from: layout.snap_dir(), to: aside.join("snap") });
    }
    for file in &content.log_files {
        let name = file.file_name().unwrap_or_default();
        moves.push(Move { from: file.clone(), to: logs.join(name) });
    }
    OldData { directories, undo: undo_command(layout, content, &aside, &logs) }
}

/// Builds [`OldData::undo`]. `aside` holds the old `snap`, and `logs` the old log files.
pub(super) fn undo_command(
    layout: &Layout,
    content: &Content,
    aside: &Path,
    logs: &Path,
) -> String {
    let word = |path: &Path| shell_bytes(path.as_os_str().as_encoded_bytes());
    let snap = word(&layout.snap_dir());
    let wal = word(&layout.wal_dir);
    let mut sources = Vec::new();
    let mut moves_back = Vec::new();
    if content.has_snap_dir {
        let old_snap = word(&aside.join("snap"));
        moves_back.push(format!("mv {old_snap} {snap}"));
        sources.push(old_snap);
    }
    if !content.log_files.is_empty() {
        let old_logs = format!("{}/*.wal", word(logs));
        moves_back.push(format!("mv {old_logs} {wal}"));
        sources.push(old_logs);
    }
    let undone = word(&aside.join("undone"));
    // `ls` fails once the old data is back, and `flock` fails while etcd runs, so the command stops
    // before it moves anything.
    let mut commands = vec![
        format!("ls {} >/dev/null", sources.join(" ")),
        format!("{{ flock -n {snap}/db true || ! echo 'stop etcd first'; }}"),
        format!("mkdir {undone}"),
        format!("mv {snap} {wal}/*.wal {undone}"),
    ];
    commands.extend(moves_back);
    commands.join(" && ")
}
