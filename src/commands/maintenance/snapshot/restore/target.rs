//! The cluster that a restore creates: its identity, its first revision, and the directories of its
//! members.

use std::path::{Path, PathBuf, absolute};

use etcd_files::{Member, NewCluster, RestoreError};
use etcdtool_client::base::{Refusal, Reporter};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::in_place::InPlace;
use etcdtool_cluster::new_members::start_command;

use super::backup::{Backup, RUN_ONCE};
use super::bump::{Bump, BumpKind};
use super::options::RestoreOptions;
use super::output::RestoredMember;
use super::write::{explain, unwritten};

pub(super) struct Target {
    pub(super) cluster: NewCluster,
    pub(super) token: String,
    pub(super) bump: Bump,
    /// The backup's revision plus the bump.
    pub(super) revision: i64,
}

impl Target {
    /// `members` are the names and peer URLs of the new cluster, and `file` is the backup's path.
    pub(super) fn new(
        args: &RestoreOptions,
        members: Vec<(String, Vec<String>)>,
        backup: &Backup,
        file: &Path,
        reporter: &Reporter,
    ) -> Result<Self> {
        // Separate runs must agree on the revision of several members, so the clock is used for
        // them only if one run describes them all. Kubernetes needs it to outrun earlier restores.
        let is_one_run = args.members.is_some() && backup.is_kubernetes;
        let bump = match args.bump_revision {
            Some(revisions) => Bump::of(revisions),
            None if members.len() == 1 || is_one_run => Bump::rising(backup.summary.revision),
            None => Bump::fixed(),
        };
        let mut token = args.token(backup.summary.hash, reporter);
        // Put the clock's bump into the token, so that members with different revisions cannot form
        // one cluster.
        if is_one_run && bump.kind == BumpKind::Rising {
            token += &format!("-{:08x}", bump.revisions);
        }
        let cluster = NewCluster::new(members, &token);
        let cluster = cluster.ok_or_else(|| Error::usage("a peer URL is listed twice"))?;
        if bump.kind == BumpKind::Rising && cluster.members().len() > 1 {
            reporter.warn_always(RUN_ONCE);
        }
        let revision = backup.summary.revision.checked_add_unsigned(bump.revisions);
        let revision = revision.ok_or_else(|| explain(RestoreError::RevisionTooHigh, file))?;
        Ok(Self { cluster, token, bump, revision })
    }

    /// The members that this run restores or plans, sorted by name. `old` are the members in the
    /// backup. Another machine reads the backup with `arguments` and the identity files
    /// `identities`.
    pub(super) fn members(
        &self,
        args: &RestoreOptions,
        old: &[Member],
        arguments: &[String],
        identities: &[PathBuf],
    ) -> Result<Vec<RestoredMember>> {
        let all = self.cluster.members();
        let mut restored = Vec::new();
        for member in all {
            if args.members.is_none() && member.name != args.name {
                continue;
            }

            let mut data_dir = args.data_dir_of(&member.name)?;
            let mut wal_dir = args.wal_dir.clone();
            // A plan's paths are for other machines, so make paths absolute only for a local
            // restore.
            if !args.is_plan() {
                let resolve = |path: &Path| absolute(path).map_err(|error| unwritten(path, &error));
                data_dir = resolve(&data_dir)?;
                wal_dir = wal_dir.as_deref().map(resolve).transpose()?;
            }

            let command = || {
                args.restore_command(
                    arguments,
                    identities,
                    &self.cluster,
                    &self.token,
                    member,
                    self.bump,
                )
            };
            restored.push(RestoredMember {
                restore: args.is_plan().then(command),
                start: start_command(member, all, old, &data_dir, wal_dir.as_deref()),
                member: member.clone(),
                old: None,
                data_dir,
                wal_dir,
            });
        }

        restored.sort_by(|a, b| a.member.name.cmp(&b.member.name));
        Ok(restored)
    }

    /// Checks the restored member against the data that it replaces, and returns notes for the
    /// user.
    pub(super) fn check_old_data(
        &self,
        in_place: &InPlace,
        args: &RestoreOptions,
        reporter: &Reporter,
    ) -> Result<Vec<String>> {
        in_place.check_new(&self.cluster, &args.name)?;
        let mut notes = in_place.repetition_notes();
        notes.extend(in_place.doubt.clone());
        if let Some(old) = in_place.old_revision()
            && self.bump.revisions > 0
            && old > self.revision
        {
            let danger = format!(
                "watches can miss writes, because the old data has reached revision {old}, and the new data starts at {}",
                self.revision
            );
            let remedy = format!(
                "use --bump-revision {} instead; all members need the same value, including those that you have already restored",
                self.bump.raised_by(old.abs_diff(self.revision))
            );
            if in_place.has_never_run() {
                // No client has seen that revision, but the data before it may have had one as
                // high.
                notes.push(format!("{danger}: {remedy}"));
            } else {
                Refusal::new(danger, remedy).unless_forced(args.force, reporter)?;
            }
        }
        Ok(notes)
    }
}
