//! What a restore needs to know about a backup, and when it refuses one.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use etcd_files::{Backend, Checksum, EarlyCopy, MappedFile, Member, NewCluster, Summary};
use etcdtool_backups::snapshot::error::{damaged, in_use};
use etcdtool_backups::snapshot::{Snapshot, Verify, summarize_with};
use etcdtool_client::base::{Message, Reporter, Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::space::contents::is_kubernetes;

use super::bump::{Bump, BumpKind};
use super::output::RestoredMember;

pub(super) const RUN_ONCE: &str = "run --members only once, and use its result on all machines: the revision depends on the time, so each run creates a different cluster";

/// The default prefix of Kubernetes' keys.
const KUBERNETES: &[u8; 10] = b"/registry/";

pub(super) struct Backup {
    pub(super) summary: Summary,
    /// How many of the last revisions have no record, because old etcd versions compact away a
    /// deletion at the latest revision.
    pub(super) compacted_revisions: u64,
    /// Whether the backup contains Kubernetes data.
    pub(super) is_kubernetes: bool,
    pub(super) members: Vec<Member>,
    /// The copy of the database that was started during the check.
    pub(super) early_copy: Option<EarlyCopy>,
    checksum: Checksum,
    has_alarms: bool,
}

impl Backup {
    /// Checks a backup, and refuses one that would lead to a cluster with damaged data. Meanwhile,
    /// copies it to the file system of `directory`, if there is one.
    pub(super) fn read(
        snapshot: &Snapshot,
        directory: Option<&Path>,
        skip_hash_check: bool,
    ) -> Result<(Self, Arc<MappedFile>)> {
        let path = snapshot.path();
        let file = snapshot.file()?;
        if file.is_in_use() {
            return Err(in_use(path));
        }

        let check =
            |backend: &Backend<'_>| Self::check(&file, backend, directory, snapshot.reporter());
        // Don't verify the checksum here, because `check` does that in parallel with its copy.
        let backup = snapshot.read(Verify::PagesRead, check)?;

        match backup.checksum {
            Checksum::Wrong if !skip_hash_check => Err(damaged(path, "the checksum is wrong")
                .hint("restore another backup, or use --skip-hash-check to restore this one despite the damage")),
            Checksum::Missing if !skip_hash_check => {
                Err(Error::usage(format!("{} has no checksum", path.display())).hint(
                    "it is either incomplete or a stopped member's database: use --skip-hash-check to restore it anyway",
                ))
            }
            Checksum::Wrong => {
                snapshot.reporter().warn_always(&format!(
                    "the checksum of {} is wrong, so the restored values may be damaged",
                    path.display()
                ));
                Ok((backup, file))
            }
            Checksum::Correct | Checksum::Missing => Ok((backup, file)),
        }
    }

    /// Checks the pages and the checksum while copying. The copy runs until both are done, because
    /// with large values the checksum takes much longer.
    fn check(
        file: &MappedFile,
        backend: &Backend<'_>,
        directory: Option<&Path>,
        reporter: &Reporter,
    ) -> std::result::Result<Self, etcd_files::Error> {
        let is_checked = AtomicBool::new(false);
        thread::scope(|scope| {
            let early_copy = scope.spawn(|| EarlyCopy::new(file, directory?, &is_checked).ok());
            let mut checksum = Checksum::Missing;
            let mut is_kubernetes = false;
            let summary = thread::scope(|scope| {
                scope.spawn(|| checksum = Checksum::verify(file));
                summarize_with(backend, reporter, |record| {
                    is_kubernetes = is_kubernetes
                        || record.key.first_chunk() == Some(KUBERNETES)
                        || self::is_kubernetes(record.value);
                })
            });
            is_checked.store(true, Ordering::Relaxed);

            let mut summary = summary?;
            let compacted_revisions = (backend.compact_revision()? - summary.revision).max(0);
            summary.revision += compacted_revisions;
            Ok(Self {
                summary,
                compacted_revisions: compacted_revisions.unsigned_abs(),
                is_kubernetes,
                members: backend.members()?,
                early_copy: early_copy.join().ok().flatten(),
                checksum,
                has_alarms: !backend.alarms()?.is_empty(),
            })
        })
    }
}

/// The notes that the user should read before starting the members.
pub(super) fn notes(
    is_file: bool,
    backup: &Backup,
    bump: Bump,
    cluster: &NewCluster,
    restored: &[RestoredMember],
) -> Vec<Message> {
    let members = cluster.members();
    let mut notes = Vec::new();
    let is_rising = bump.kind == BumpKind::Rising;
    if is_rising && restored.len() > 1 {
        notes.push(RUN_ONCE.into());
    }

    if bump.revisions > 0 {
        let reason = if backup.is_kubernetes {
            "so that Kubernetes does not keep using newer data from its caches"
        } else {
            "so that clients do not keep using newer data"
        };
        let compared = if is_rising { ", beyond earlier restores," } else { "" };
        notes.push(format!(
            "the revision is raised by {}{compared} and marked as compacted, {reason}; --bump-revision 0 turns this off",
            bump.revisions
        ).into());
        // Name a number only in a plan for all members, because each machine would name another.
        if bump.kind == BumpKind::Fixed && restored.len() > 1 {
            notes.push(format!(
                "if this cluster has been restored before, use --bump-revision {} for all members",
                Bump::rising(backup.summary.revision).revisions
            ).into());
        }
    }

    if restored.len() > 1 && restored.iter().any(|it| it.restore.is_some()) && is_file {
        notes.push("copy this file to each machine".into());
    }
    if restored.len() > 1 && !is_rising {
        notes.push(
            "if this backup has been restored before, use a different --initial-cluster-token, so that no old member can join".into(),
        );
    }
    if restored.len() < members.len() {
        notes.push(format!(
            "this is one of {} members of a new cluster: restore the others from the same snapshot. If that snapshot has been restored before, use a different --initial-cluster-token for all members, so that no old member can join",
            members.len()
        ).into());
    }

    let old = backup.members.iter().filter(|member| !member.is_learner).count();
    let count = members.len();
    if count < old {
        notes.push(message!(
            "the new cluster has {count} of {old} members: add the others with `{}`, or restore again with all {old} in --members",
            Suggestion::on_cluster("member add")
        ));
    }

    if backup.has_alarms {
        notes.push(message!(
            "the backup has an alarm, which may block writes: see `{}`",
            Suggestion::on_cluster("alarm list")
        ));
    }
    let mut urls = members.iter().flat_map(|member| &member.peer_urls);
    if urls.any(|url| url.starts_with("https:")) {
        notes.push(
            "add the old members' TLS flags, such as --peer-cert-file, to the commands".into(),
        );
    }
    notes
}

/// The note for new files that belong to root.
#[cfg(unix)]
pub fn owner_note(data_dir: &Path) -> Option<String> {
    let owner = std::os::unix::fs::MetadataExt::uid(&data_dir.join("member").metadata().ok()?);
    let note = "the files belong to root: if etcd runs as another user, change that with chown -R";
    (owner == 0).then(|| note.to_owned())
}

#[cfg(not(unix))]
pub fn owner_note(_: &Path) -> Option<String> {
    None
}
