//! Writes the data directories. Nothing is left behind after a failure or a signal.

use std::io;
use std::path::{Path, PathBuf, absolute};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use etcd_files::{EarlyCopy, MappedFile, NewCluster, Restore, RestoreError};
use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::files::sync_folder_of;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Message, Reporter, Unit};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::in_place::{InPlace, OldData, unfinished_restore_hint, wrong_level};

use super::output::RestoredMember;

/// What to write.
pub(super) struct Job {
    pub(super) snapshot: Arc<MappedFile>,
    /// A partial copy of the database, which is resumed for the first member.
    pub(super) early_copy: Option<EarlyCopy>,
    pub(super) reporter: Reporter,
    pub(super) cluster: NewCluster,
    pub(super) members: Vec<RestoredMember>,
    /// The directory given by --into, which receives the data directories of all members.
    pub(super) into: Option<PathBuf>,
    /// The directories of the only member, if its data is replaced.
    pub(super) in_place: Option<InPlace>,
    pub(super) bump: u64,
}

impl Job {
    /// Writes the data directories. Returns the old data if --in-place replaced any.
    pub(super) fn run(mut self, is_cancelled: &AtomicBool) -> Result<Option<OldData>> {
        let mut in_place = self.in_place.take();
        self.write_all(in_place.as_mut(), is_cancelled)?;
        in_place.map_or(Ok(None), InPlace::swap)
    }

    fn write_all(
        mut self,
        in_place: Option<&mut InPlace>,
        is_cancelled: &AtomicBool,
    ) -> Result<()> {
        let mut early_copy = self.early_copy.take();
        let size = self.snapshot.len() as u64 * self.members.len() as u64;
        let progress = self.reporter.progress("restoring", Some(size), Unit::Bytes);
        let proceed = |copied| {
            progress.advance(copied);
            !is_cancelled.load(Ordering::Relaxed)
        };

        if let (Some(in_place), Some(member)) = (in_place, self.members.first()) {
            return in_place.stage(|data_dir, wal_dir| {
                self.write(member, data_dir, Some(wal_dir), early_copy, proceed)
            });
        }
        let Some(into) = &self.into else {
            for member in &self.members {
                let wal_dir = member.wal_dir.as_deref();
                self.write(member, &member.data_dir, wal_dir, early_copy.take(), proceed)?;
            }
            return Ok(());
        };

        let fail = |error| unwritten(into, &error);
        let into = &absolute(into).map_err(fail)?;
        // An existing directory may be a mount point, which can't be replaced, so stage the files
        // inside it.
        let exists = into.is_dir();
        let folder = if exists { into } else { into.parent().unwrap_or(into) };
        let draft = tempfile::Builder::new()
            .prefix(".restore")
            .suffix(".part")
            .tempdir_in(folder)
            .map_err(fail)?;
        for member in &self.members {
            let data_dir = draft.path().join(&member.member.name);
            self.write(member, &data_dir, None, early_copy.take(), proceed)?;
        }

        let publish = |from: &Path, to: &Path| {
            std::fs::rename(from, to).map_err(fail)?;
            sync_folder_of(to).map_err(fail)
        };
        if !exists {
            return publish(draft.path(), into);
        }
        for member in &self.members {
            let name = &member.member.name;
            publish(&draft.path().join(name), &into.join(name))?;
        }
        Ok(())
    }

    fn write(
        &self,
        member: &RestoredMember,
        data_dir: &Path,
        wal_dir: Option<&Path>,
        early_copy: Option<EarlyCopy>,
        proceed: impl Fn(u64) -> bool,
    ) -> Result<()> {
        let restore = Restore {
            cluster: &self.cluster,
            name: &member.member.name,
            data_dir,
            wal_dir,
            // `Backup::read` has already verified the checksum.
            skip_hash_check: true,
            bump_revision: self.bump,
            disable_auth: false,
        };
        restore
            .run_with(&self.snapshot, early_copy, proceed)
            .map_err(|error| explain(error, &member.data_dir))
    }
}

pub fn explain(error: RestoreError, data_dir: &Path) -> Error {
    match error {
        RestoreError::NotEmpty(directory) => not_empty(&directory),
        RestoreError::RevisionTooHigh => Error::usage("--bump-revision is too high"),
        RestoreError::Io(error) => unwritten(data_dir, &error),
        other => Error::failed(format!("cannot restore to {}", data_dir.display()))
            .local_cause(other.to_string()),
    }
}

fn not_empty(directory: &Path) -> Error {
    let mut error = Error::usage(format!("{} exists and is not empty", directory.display()));
    let unfinished = unfinished_restore_hint(directory).map(Message::from);
    let wrong = wrong_level(directory);
    // Without other data below, `wrong_level` names the unfinished restore, so skip that duplicate.
    let level = wrong.as_ref().and_then(Error::hint_message);
    let level = level.filter(|it| Some(*it) != unfinished.as_ref());
    if let Some(hint) = unfinished {
        error = error.hint(hint);
        if level.is_none() && !directory.join("member").exists() {
            return error;
        }
    }
    match level {
        Some(level) => {
            error.add_hint(level).add_hint("to replace its data, stop etcd and add --in-place")
        }
        None => error.add_hint(
            "choose another directory, or stop etcd and replace its data with --in-place",
        ),
    }
}

pub(super) fn unwritten(directory: &Path, error: &io::Error) -> Error {
    let message = format!("cannot restore to {}; nothing was written", directory.display());
    Error::failed(message).local_cause(system_reason(error))
}

pub fn check_empty(directory: &Path) -> Result<()> {
    match Restore::check_empty(directory) {
        Err(error @ RestoreError::NotEmpty(_)) => Err(explain(error, directory)),
        _ => Ok(()),
    }
}

/// Runs blocking work in another thread. A signal sets the work's flag, and the work must then stop
/// soon. If it then fails, the signal's error is returned instead.
pub async fn cancellable<T: Send + 'static>(
    work: impl FnOnce(&AtomicBool) -> Result<T> + Send + 'static,
) -> Result<T> {
    let mut signals = Signals::for_command()?;
    let is_cancelled = Arc::new(AtomicBool::new(false));
    let seen_by_work = Arc::clone(&is_cancelled);
    let mut work = tokio::task::spawn_blocking(move || work(&seen_by_work));
    let (done, signal) = tokio::select! {
        done = &mut work => (done, None),
        signal = signals.next() => {
            is_cancelled.store(true, Ordering::Relaxed);
            (work.await, Some(signal))
        }
    };
    let done = done.map_err(|error| Error::failed(error.to_string()))?;
    match (done, signal) {
        (Err(_), Some(signal)) => Err(signal.into()),
        (done, _) => done,
    }
}
