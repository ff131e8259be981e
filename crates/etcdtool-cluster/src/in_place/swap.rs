//! Carries out a plan, and undoes one that was interrupted.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::files::sync_folder_of;

use super::plan::{Content, Layout, Move, Plan, STAGING};
use crate::synced_rename::{RenameError, rename_and_sync};

const JOURNAL: &str = "moves.json";

/// The rename function: [`rename`], or a replacement in simulations.
pub(super) type Rename<'a> = &'a mut dyn FnMut(&Path, &Path) -> io::Result<()>;

/// Renames and syncs. A failed sync counts as a failed rename, because [`roll_back`] checks which
/// renames have happened.
pub(super) fn rename(from: &Path, to: &Path) -> io::Result<()> {
    rename_and_sync(from, to).map_err(|error| {
        let (RenameError::NotRenamed(error) | RenameError::NotSynced(error)) = error;
        let from = from.display();
        let to = to.display();
        let reason = system_reason(&error);
        io::Error::other(format!("cannot rename {from} to {to}: {reason}"))
    })
}

pub(super) fn exists(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}

/// Lists the `.wal` files in a directory, sorted by name.
pub(super) fn log_files(directory: &Path) -> io::Result<Vec<PathBuf>> {
    let entries = match directory.read_dir() {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let paths = entries.map(|entry| Ok(entry?.path()));
    let mut files = paths.collect::<io::Result<Vec<_>>>()?;
    files.retain(|path| path.extension().is_some_and(|suffix| suffix == "wal"));
    files.sort();
    Ok(files)
}

/// Creates the directories that the moves need, and saves the plan. The new data is staged already.
pub(super) fn prepare(layout: &Layout) -> io::Result<Plan> {
    let old = layout.staging().join("old");
    let old_log = layout.log_staging().join("old");
    for directory in [&old, &old_log, &layout.block().from] {
        fs::create_dir(directory)?;
    }
    let content = Content {
        has_snap_dir: exists(&layout.snap_dir()),
        log_files: log_files(&layout.wal_dir)?,
        // Test this with a rename, because two mounts of one file system report the same device.
        is_on_one_mount: fs::rename(&old_log, old.join("wal")).is_ok(),
    };
    let plan = Plan::new(layout, &content, exists);
    let draft = layout.staging().join("new").join(JOURNAL);
    let mut file = File::create_new(&draft)?;
    file.write_all(&serde_json::to_vec(&plan)?)?;
    file.sync_all()?;
    drop(file);
    rename(&draft, &layout.staging().join(JOURNAL))?;
    sync_folder_of(&layout.staging())?;
    Ok(plan)
}

/// Carries out the plan. `check` receives the old database's path before the first move and after
/// the last, while etcd is blocked from starting, and can abort the run.
pub(super) fn run(
    plan: &Plan,
    rename: Rename<'_>,
    check: impl Fn(&Path) -> io::Result<()>,
) -> io::Result<()> {
    let block = plan.layout.block();
    let mut snap_dir = plan.layout.snap_dir();
    rename(&block.from, &block.to)?;
    check(&snap_dir.join("db"))?;
    for Move { from, to } in &plan.moves {
        rename(from, to)?;
        if *from == plan.layout.snap_dir() {
            snap_dir.clone_from(to);
        }
    }
    check(&snap_dir.join("db"))?;
    rename(&block.to, &block.from)
}

/// Brings the old data back, unless the plan is complete or has not begun. It can be interrupted
/// and repeated.
pub(super) fn roll_back(plan: &Plan, rename: Rename<'_>) -> io::Result<()> {
    let block = plan.layout.block();
    if !exists(&block.to) {
        return Ok(());
    }
    for made in plan.moves.iter().rev() {
        for Move { from, to } in plan.undo(made, exists) {
            rename(&from, &to)?;
        }
    }
    rename(&block.to, &block.from)
}

/// Returns the saved plan if an earlier run was interrupted and left its blocker behind.
pub(super) fn interrupted(data_dir: &Path) -> io::Result<Option<Plan>> {
    let journal = match File::open(data_dir.join(STAGING).join(JOURNAL)) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        journal => journal?,
    };
    // Trust only a journal of the current user. Otherwise etcd's user could make root rename
    // arbitrary files.
    #[cfg(unix)]
    if std::os::unix::fs::MetadataExt::uid(&journal.metadata()?)
        != rustix::process::geteuid().as_raw()
    {
        let message = "another user started replacing the data, and must run the command again";
        return Err(io::Error::other(message));
    }
    let plan: Plan = serde_json::from_reader(io::BufReader::new(journal))?;
    if plan.layout.data_dir != data_dir {
        let path = plan.layout.data_dir.display();
        return Err(io::Error::other(format!(
            "a replacement was interrupted while the directory was at {path}: make the directory available at that path, and run the command again"
        )));
    }
    if !exists(&plan.layout.wal_dir) {
        let path = plan.layout.wal_dir.display();
        return Err(io::Error::other(format!(
            "a replacement was interrupted, and its write-ahead log directory {path} is missing"
        )));
    }
    Ok(exists(&plan.layout.block().to).then_some(plan))
}

/// Removes the staging directories. Only `new` is removed recursively, because it never held a
/// member's live data.
pub(super) fn clean_up(layout: &Layout) -> io::Result<()> {
    if exists(&layout.block().to) {
        return Err(io::Error::other(format!(
            "{} is left over from an interrupted replacement of another data directory",
            layout.block().to.display()
        )));
    }
    let done = |removed: io::Result<()>| match removed {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        removed => removed,
    };
    done(fs::remove_file(layout.staging().join(JOURNAL)))?;
    for staging in [layout.log_staging(), layout.staging()] {
        done(fs::remove_dir_all(staging.join("new")))?;
        for name in ["old/wal", "old", "blocker"] {
            done(fs::remove_dir(staging.join(name)))?;
        }
        done(fs::remove_dir(staging))?;
    }
    Ok(())
}
