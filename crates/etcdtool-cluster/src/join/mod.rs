//! Rules for running `member replace` on the member's own machine: which member to replace, what to
//! do with its old files, and which settings to change.

mod listener;
mod settings;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::path::Path;

use etcd_client::proto::PbMember;

pub use self::listener::ClosedPeerPort;
pub use self::settings::{Change, Settings};
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::{Error, Result};

use crate::member_files::{MemberFiles, State};
use crate::{Id, naming, peer_urls};

pub struct Facts<'a> {
    pub name: &'a str,
    pub urls: &'a [String],
    pub cluster_id: u64,
    pub revision: i64,
    pub members: &'a [PbMember],
    /// The member's existing files; `None` if the directories hold no data.
    pub files: Option<&'a MemberFiles>,
    /// The revision of the database in `files`, or 0 if it cannot be read.
    pub own_revision: i64,
    /// Whether the database and the write-ahead log in `files` are known to contain no writes.
    pub is_unwritten: bool,
    /// The peer URLs of the cluster that the settings describe.
    pub configured_urls: Vec<String>,
    pub is_forced: bool,
}

#[derive(Debug, PartialEq, Eq)]
pub enum OldFiles {
    /// Nothing to move: there are no files, or they belong to the new member.
    Stays,
    /// Files without any write, such as those left by a failed start or by the first start of
    /// Debian's package.
    Blank,
    /// Files of another cluster, which a recovery may have replaced with this one. Their writes
    /// cannot be compared, so the user must confirm.
    OfEarlierCluster,
    /// Files of the member with this ID. The checks of `member set-aside` decide whether they may
    /// be moved.
    OfMember(u64),
}

#[derive(Debug)]
pub struct Join {
    /// The member to remove.
    pub old: Option<PbMember>,
    /// The member that an earlier run has added.
    pub new: Option<PbMember>,
    pub data: OldFiles,
}

impl Facts<'_> {
    /// Finds the member to remove and the replacement that an earlier run may have added, and
    /// classifies the old files. Fails if the request seems to be for another member or cluster.
    pub fn plan(&self) -> Result<Join> {
        let at_urls = self.member_at_urls();
        let new = at_urls.filter(|member| self.is_new(member));
        let old = self.old_member(new)?;
        let others =
            self.members.iter().filter(|&member| Some(member) != old && Some(member) != new);
        peer_urls::check_unused(self.urls, others)?;
        if at_urls.is_none() && self.has_settings_of_another_cluster() && !self.is_forced {
            let message = "none of the members listed in the settings belong to this cluster; nothing was changed";
            return Err(Error::blocked(message)
                .hint("check --endpoints; if they are right, add a current member to initial-cluster in the settings"));
        }
        let data = match self.files {
            Some(files) => self.classify(files, old, new)?,
            None => OldFiles::Stays,
        };
        Ok(Join { old: old.cloned(), new: new.cloned(), data })
    }

    /// The member to remove, if it is still in the cluster. `new` is the replacement that an
    /// earlier run has added.
    fn old_member(&self, new: Option<&PbMember>) -> Result<Option<&PbMember>> {
        let with_name: Vec<_> = self
            .members
            .iter()
            .filter(|member| member.name == self.name && Some(*member) != new)
            .collect();
        match (with_name.as_slice(), new) {
            ([member], None) => Ok(Some(member)),
            // A voter that has never started has no name yet, so look for it by its peer URLs.
            ([], None) => Ok(self.member_at_urls()),
            // The earlier run has already removed the old member.
            ([], Some(_)) => Ok(None),
            // A run removes the old member before it adds the new one, so it never leaves both.
            ([_], Some(_)) | ([_, _, ..], _) => {
                let name = printable(self.name.as_bytes());
                let message = format!("the cluster has several members for {name}");
                // The others may be running, so advise nothing that removes them all.
                let hint = match self.member_at_urls() {
                    Some(own) if Some(own) != new => message!(
                        "to replace the one at these peer URLs, run `{}` without --data-dir",
                        Suggestion::on_cluster("member replace").arg(Id(own.id))
                    ),
                    _ => message!(
                        "`{}` shows their IDs and which of them respond: remove or replace only the dead one, by its ID",
                        Suggestion::on_cluster("member list --detail")
                    ),
                };
                Err(Error::blocked(message).hint(hint))
            }
        }
    }

    /// The member with exactly the given peer URLs, if it has the given name or none yet.
    fn member_at_urls(&self) -> Option<&PbMember> {
        let urls = BTreeSet::from_iter(self.urls);
        self.members.iter().find(|member| {
            let is_own = member.name.is_empty() || member.name == self.name;
            is_own && BTreeSet::from_iter(&member.peer_ur_ls) == urls
        })
    }

    /// Whether the settings list other members, and the cluster has none of them.
    fn has_settings_of_another_cluster(&self) -> bool {
        let configured: Vec<_> =
            self.configured_urls.iter().filter(|url| !self.urls.contains(url)).collect();
        if configured.is_empty() {
            return false;
        }
        // The settings list only the members at the time of the first start, so also check the
        // later ones in the files.
        let stored =
            self.files.iter().flat_map(|files| &files.members).flat_map(|member| &member.peer_urls);
        let is_current =
            |url: &String| self.members.iter().any(|member| member.peer_ur_ls.contains(url));
        !configured.into_iter().chain(stored).any(is_current)
    }

    /// The ID of the member that wrote the files, if they belong to this cluster.
    fn owner(&self) -> Option<u64> {
        let ids = self.files?.ids?;
        (ids.cluster == self.cluster_id).then_some(ids.member)
    }

    /// Whether `member` is the replacement that an earlier run added. A learner can resume from its
    /// own files. A voter counts only while it is running on them, because otherwise it is the dead
    /// member.
    fn is_new(&self, member: &PbMember) -> bool {
        let owns_files = self.owner() == Some(member.id);
        let state = self.files.map(|files| &files.state);
        let is_running = owns_files && state == Some(&State::InUse);
        let can_resume = owns_files && state == Some(&State::Sound);
        let has_never_started = member.name.is_empty();
        is_running || (member.is_learner && (has_never_started || can_resume))
    }

    /// Decides what the existing files are. Fails if they belong to a member that is not being
    /// replaced.
    fn classify(
        &self,
        files: &MemberFiles,
        old: Option<&PbMember>,
        new: Option<&PbMember>,
    ) -> Result<OldFiles> {
        let is_starting = files.state == State::InUse && files.ids.is_none();
        if new.is_some_and(|new| self.owner() == Some(new.id) || is_starting) {
            return Ok(OldFiles::Stays);
        }
        // The first start of a package creates a cluster of one member under a default name. Test
        // for that first, because `check_owner` would reject the name.
        let is_standalone =
            files.ids.is_some() && self.is_foreign(files) && files.members.len() <= 1;
        if is_standalone && self.is_unwritten {
            return Ok(OldFiles::Blank);
        }
        self.check_owner(files, old)?;
        let has_no_log = matches!(files.state, State::NoWalDir | State::NoWalFiles);
        let has_unused_database = files.applied_index == 0 && self.own_revision <= 1;
        if has_no_log && has_unused_database {
            return Ok(OldFiles::Blank);
        }
        if self.is_foreign(files) && self.is_successor_of(files) {
            return Ok(OldFiles::OfEarlierCluster);
        }
        let id_in_files = files.ids.map(|ids| ids.member);
        let old_id = old.map(|member| member.id);
        Ok(OldFiles::OfMember(id_in_files.or(old_id).unwrap_or_default()))
    }

    /// Fails if the files were written under another name, or by a current member other than `old`.
    fn check_owner(&self, files: &MemberFiles, old: Option<&PbMember>) -> Result<()> {
        let directory = files.data_dir.display();
        if let Some(ids) = files.ids
            && let Some(listed) = files.members.iter().find(|member| member.id == ids.member)
            && !listed.name.is_empty()
            && listed.name != self.name
        {
            let other = printable(listed.name.as_bytes());
            let name = printable(self.name.as_bytes());
            let reason = format!("{directory} belongs to {other}, not to {name}");
            return Err(self.other_member(&reason, files));
        }
        let mut others = self.members.iter().filter(|member| Some(*member) != old);
        if let Some(other) = others.find(|member| Some(member.id) == self.owner()) {
            let reason = format!("{directory} belongs to {}", naming::name(other));
            return Err(self.other_member(&reason, files));
        }
        Ok(())
    }

    /// Whether the files belong to another cluster. Files without a cluster ID do if they list
    /// members, and this cluster has none of those.
    fn is_foreign(&self, files: &MemberFiles) -> bool {
        if let Some(ids) = files.ids {
            return ids.cluster != self.cluster_id;
        }
        let is_current = |id| self.members.iter().any(|member| member.id == id);
        !files.members.is_empty() && !files.members.iter().any(|member| is_current(member.id))
    }

    /// Builds the error for files that belong to another member, whether of this cluster or of
    /// another one.
    fn other_member(&self, reason: &str, files: &MemberFiles) -> Error {
        let name = printable(self.name.as_bytes());
        let error = Error::blocked(format!("{reason}; nothing was changed"))
            .hint(format!("run the command on {name}'s machine, with that member's --data-dir"));
        let Some(ids) = files.ids.filter(|ids| ids.cluster != self.cluster_id) else {
            return error;
        };
        if files.state == State::InUse {
            return error.add_hint(
                "if this is the right machine, an etcd from another cluster is using the directory, which can happen after installing a package: stop that etcd, and run the same command again",
            );
        }
        let path = |path: &Path| path.as_os_str().as_encoded_bytes().to_vec();
        let mut set_aside = Suggestion::on_cluster("member set-aside")
            .arg(format!("{:x}", ids.member))
            .words("--data-dir")
            .bytes(path(&files.data_dir));
        if let Some(wal_dir) = &files.wal_dir {
            set_aside = set_aside.words("--wal-dir").bytes(path(wal_dir));
        }
        error.add_hint(message!(
            "if this is the right machine, the directory contains another cluster's data: check that its keys are not needed, and move it aside with `{}`",
            set_aside.words("--force")
        ))
    }

    /// Whether this cluster can be the successor of the cluster in the files: one of the old
    /// machines is a voter in it, and it has reached the files' revision.
    fn is_successor_of(&self, files: &MemberFiles) -> bool {
        let known: BTreeSet<_> = files
            .members
            .iter()
            .flat_map(|member| &member.peer_urls)
            .chain(&self.configured_urls)
            .filter(|url| !self.urls.contains(url))
            .collect();
        let has_old_voter = self
            .members
            .iter()
            .filter(|member| !member.is_learner)
            .flat_map(|voter| &voter.peer_ur_ls)
            .any(|url| known.contains(url));
        has_old_voter && self.revision >= self.own_revision
    }
}
