//! Replaces the data of a stopped member, and keeps the old data aside.

mod checks;
mod leftovers;
mod plan;
mod swap;
#[cfg(test)]
mod tests;

use std::fs::{self, File, TryLockError};
use std::io;
use std::path::{Path, PathBuf, absolute};
use std::time::Duration;

use etcd_files::{Backend, MappedFile, Member, NewCluster};

use self::checks::{check_layout, check_unopened, check_unused};
pub use self::checks::{inside_data_dir, wrong_level};
use self::leftovers::{has_never_run, joined, repetition_notes, revision_of};
pub use self::leftovers::{unfinished_restore_hint, unfinished_restore_note};
use self::plan::Layout;
pub use self::plan::OldData;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::files::create_private_folder;
use etcdtool_client::{Error, Result};

use self::swap::exists;
use crate::member_files::{read_ids, read_members};

/// How long to wait before checking the database. A waiting etcd retries the lock every 50 ms, and
/// must get it while the blocker is still there.
const LOCK_RETRY: Duration = Duration::from_millis(120);

/// The directories of a member whose data is going to be replaced. Dropping it removes the files
/// that were only staged.
#[derive(Debug)]
pub struct InPlace {
    layout: Layout,
    /// The member as its old files describe it.
    pub member: Option<Member>,
    /// All members of the old cluster.
    pub members: Vec<Member>,
    /// A reason to suspect that etcd uses a different data directory.
    pub doubt: Option<String>,
    /// The directories that this run created, parents first.
    created: Vec<PathBuf>,
    /// A lock on the data directory that prevents a concurrent run.
    lock: Option<File>,
}

impl InPlace {
    /// Rolls back an interrupted replacement, and checks that the directories are unused or belong
    /// to a single stopped member.
    pub fn open(data_dir: &Path, wal_dir: Option<&Path>, reporter: &Reporter) -> Result<Self> {
        let fail = |error| refusal(data_dir, &error);
        let real = |path: &Path| path.canonicalize().or_else(|_| absolute(path));
        let data_dir = real(data_dir).map_err(fail)?;
        let lock = lock(&data_dir)?;
        if let Some(plan) = swap::interrupted(&data_dir).map_err(fail)? {
            swap::roll_back(&plan, &mut swap::rename).map_err(|it| blocked(&data_dir, &it))?;
            swap::clean_up(&plan.layout).map_err(fail)?;
            reporter.status("an earlier run was interrupted: undoing its changes first");
        }
        let inside = real(&data_dir.join("member/wal")).map_err(fail)?;
        let wal_dir = match wal_dir {
            Some(wal_dir) => real(wal_dir).map_err(fail)?,
            None => inside.clone(),
        };
        let layout = Layout { data_dir, wal_dir };
        let doubt = check_layout(&layout, &inside)?;
        check_unused(&layout).map_err(|it| refusal(&layout.data_dir, &it))?;
        swap::clean_up(&layout).map_err(fail)?;
        let (member, members) = old_members(&layout)?;
        Ok(Self { member, members, doubt, layout, created: Vec::new(), lock })
    }

    /// Whether a run has left the directory in a state in which etcd refuses to start.
    pub(crate) fn is_interrupted(data_dir: &Path) -> bool {
        let plan = data_dir.canonicalize().and_then(|it| swap::interrupted(&it));
        plan.is_ok_and(|plan| plan.is_some())
    }

    /// The revision of the old database, if that can be read.
    pub fn old_revision(&self) -> Option<i64> {
        revision_of(&self.layout.snap_dir())
    }

    /// Whether the old data comes from a restore, and etcd has not run on it.
    pub fn has_never_run(&self) -> bool {
        has_never_run(&self.layout.wal_dir)
    }

    /// Notes on how to get older data back, if the current data has never run.
    pub fn repetition_notes(&self) -> Vec<String> {
        if !self.has_never_run() {
            return Vec::new();
        }
        repetition_notes(&self.layout)
    }

    /// Fails if writing member `name` here would break the cluster.
    pub fn check_new(&self, cluster: &NewCluster, name: &str) -> Result<()> {
        let data_dir = self.layout.data_dir.display();
        let wal_dir = &self.layout.wal_dir;
        let old_name = self.member.as_ref().map(|it| it.name.as_str());
        let is_listed = |old: &str| cluster.members().iter().any(|member| member.name == old);
        if let Some(old) = old_name
            && is_listed(old)
            && old != name
        {
            let message =
                format!("{data_dir} belongs to member {old}, not {name}; nothing was changed");
            let error = Error::new(Kind::ConditionNotMet, message);
            return Err(error.hint(format!("run the command for {old} on this machine; if this is {name}'s machine, omit --in-place, and run etcd with a new --data-dir")));
        }

        if self.has_never_run() {
            return Ok(());
        }

        // Refuse to reuse the cluster ID, because the member would rejoin the others with a
        // different timeline.
        let is_same = read_ids(wal_dir).is_some_and(|ids| ids.cluster == cluster.id());
        if !is_same || cluster.members().len() == 1 {
            return Ok(());
        }
        let message = format!(
            "{data_dir} has already been used by a member of cluster {:x}; nothing was changed",
            cluster.id()
        );
        Err(Error::new(Kind::ConditionNotMet, message).hint(
            "to restore again, restore all members with a new --initial-cluster-token; otherwise they would have different data under the same cluster ID",
        ))
    }

    /// Writes the new data to staging directories, leaving the member's files unchanged. `write`
    /// receives a data directory and a log directory, and must create both.
    pub fn stage(&mut self, write: impl FnOnce(&Path, &Path) -> Result<()>) -> Result<()> {
        let data_dir = self.layout.data_dir.clone();
        let new = self.layout.new_data();
        let fail = |error| refusal(&data_dir, &error);
        let places = [self.layout.snap_dir().join("db"), data_dir.join("member"), data_dir.clone()];
        // Prefer an owner other than root, because a manual restore may have left root's files in
        // another user's directory.
        let owner = places.iter().filter_map(|path| path.metadata().ok()).min_by_key(is_of_root);

        for directory in [data_dir.join("member"), self.layout.wal_dir.clone()] {
            let missing: Vec<_> = directory.ancestors().take_while(|it| !exists(it)).collect();
            self.created.extend(missing.into_iter().rev().map(Path::to_owned));
            create_private_folder(&directory).map_err(fail)?;
        }
        if self.lock.is_none() {
            self.lock = lock(&data_dir)?;
        }

        for staging in [self.layout.staging(), self.layout.log_staging()] {
            create_private_folder(&staging.join("new")).map_err(fail)?;
        }
        write(&new.data_dir, &new.wal_dir)?;

        let Some(owner) = owner else {
            return Ok(());
        };
        let mut paths = self.created.clone();
        for directory in [new.snap_dir(), new.wal_dir] {
            for entry in directory.read_dir().map_err(fail)? {
                paths.push(entry.map_err(fail)?.path());
            }
            paths.push(directory);
        }
        for path in &paths {
            set_owner(path, &owner).map_err(|error| {
                fail(error).hint("run the command as root, or as the user that runs etcd")
            })?;
        }
        Ok(())
    }

    /// Puts the staged data in the place of the old data. The caller must have closed the old
    /// database.
    pub fn swap(self) -> Result<Option<OldData>> {
        let data_dir = &self.layout.data_dir;
        let plan = swap::prepare(&self.layout).map_err(|it| refusal(data_dir, &it))?;
        let check = |database: &Path| {
            std::thread::sleep(LOCK_RETRY);
            check_unopened(database)
        };
        let Err(error) = swap::run(&plan, &mut swap::rename, check) else {
            return Ok(plan.old);
        };
        // If the blocker is not in the log directory, either the first rename or the final sync
        // failed. In the second case the new data is already in place.
        if exists(&plan.layout.block().from) && !exists(&plan.layout.new_data().snap_dir()) {
            let message = format!(
                "the new data is in {}, but may not have been flushed to disk",
                data_dir.display()
            );
            let mut error = Error::failed(message).local_cause(system_reason(&error));
            if let Some(OldData { directories, undo }) = &plan.old {
                let old = joined(directories).unwrap_or_default();
                error = error.hint(format!(
                    "the old data is now in {old}; to go back, stop etcd, and run `{undo}`"
                ));
            }
            return Err(error);
        }
        swap::roll_back(&plan, &mut swap::rename).map_err(|it| blocked(data_dir, &it))?;
        Err(refusal(data_dir, &error))
    }
}

impl Drop for InPlace {
    fn drop(&mut self) {
        // Ignore errors, because the next run also removes the staged files.
        let _ = swap::clean_up(&self.layout);
        for directory in self.created.iter().rev() {
            // `remove_dir` removes only empty directories, so no data is lost.
            let _ = fs::remove_dir(directory);
        }
    }
}

/// Returns the member and all members of its cluster. Fails if a separate log belongs to a member
/// that the database does not list.
fn old_members(layout: &Layout) -> Result<(Option<Member>, Vec<Member>)> {
    let Layout { data_dir, wal_dir } = layout;
    let file = MappedFile::open(layout.snap_dir().join("db")).ok();
    let backend = file.as_ref().and_then(|file| Backend::parse(file).ok());
    let id = read_ids(wal_dir).map(|ids| ids.member);
    let is_own = |member: &Member| Some(member.id) == id;
    let listed = backend.as_ref().and_then(|it| it.members().ok());
    let is_foreign = listed.is_some_and(|it| !it.is_empty() && !it.iter().any(is_own));
    if is_foreign && id.is_some() && !wal_dir.starts_with(data_dir) {
        let data = data_dir.display();
        let wal = wal_dir.display();
        let message = format!("the write-ahead log in {wal} does not belong to {data}");
        return Err(Error::usage(message).hint("use the same --data-dir and --wal-dir as etcd"));
    }
    let members = read_members(backend.as_ref(), data_dir, wal_dir);
    let own = members.iter().find(|member| is_own(member)).cloned();
    Ok((own, members))
}

/// Locks the data directory against a concurrent run. Returns `None` if the directory does not
/// exist yet, or on Windows, which cannot open directories.
fn lock(data_dir: &Path) -> Result<Option<File>> {
    let directory = File::open(data_dir).ok();
    if let Some(Err(TryLockError::WouldBlock)) = directory.as_ref().map(File::try_lock) {
        let message = format!("another command is replacing {}", data_dir.display());
        return Err(Error::new(Kind::ConditionNotMet, message));
    }
    Ok(directory)
}

#[cfg(unix)]
fn set_owner(path: &Path, owner: &fs::Metadata) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt, PermissionsExt, lchown};

    // Change only the IDs that differ, because a systemd unit with a system call filter can kill
    // the process for a needless call.
    let current = path.symlink_metadata()?;
    let user = (current.uid() != owner.uid()).then_some(owner.uid());
    let group = (current.gid() != owner.gid()).then_some(owner.gid());
    let change = |user: Option<u32>, group: Option<u32>| match (user, group) {
        (None, None) => Ok(()),
        _ => lchown(path, user, group),
    };

    // Keep group access, because a pod with fsGroup or with a changing user has access only through
    // the group.
    if owner.mode() & 0o060 == 0o060 {
        let mode = if path.is_dir() { 0o770 } else { 0o660 };
        fs::set_permissions(path, fs::Permissions::from_mode(mode))?;
        return change(user, group).or_else(|_| change(None, group));
    }
    // The group has no access, so it is harmless if the group cannot be set.
    change(user, group).or_else(|_| change(user, None))
}

#[cfg(unix)]
fn is_of_root(metadata: &fs::Metadata) -> bool {
    std::os::unix::fs::MetadataExt::uid(metadata) == 0
}

#[cfg(not(unix))]
fn is_of_root(_: &fs::Metadata) -> bool {
    false
}

#[cfg(not(unix))]
fn set_owner(_: &Path, _: &fs::Metadata) -> io::Result<()> {
    Ok(())
}

pub fn running(data_dir: &Path) -> Error {
    let message = format!("etcd is running on {}; nothing was changed", data_dir.display());
    Error::new(Kind::ConditionNotMet, message).hint(
        "stop it, and make sure that nothing restarts it: run `systemctl stop etcd` or, with kubeadm, move etcd.yaml out of /etc/kubernetes/manifests",
    )
}

fn refusal(data_dir: &Path, error: &io::Error) -> Error {
    if error.kind() == io::ErrorKind::WouldBlock {
        return running(data_dir);
    }
    let message = format!("cannot replace the data in {}; nothing was changed", data_dir.display());
    Error::failed(message).local_cause(system_reason(error))
}

fn blocked(data_dir: &Path, error: &io::Error) -> Error {
    let message = format!(
        "the data in {} is only partly replaced, so etcd will refuse to start",
        data_dir.display()
    );
    let error = Error::failed(message).local_cause(system_reason(error));
    error.hint("nothing is lost: fix the cause, and run the same command again")
}
