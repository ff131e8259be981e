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
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::{Error, Result};

use crate::member_files::{MemberFiles, State};
use crate::{naming, peer_urls};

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
pub enum OldData {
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
    pub data: OldData,
}

impl Facts<'_> {
    pub fn plan(&self) -> Result<Join> {
        let is_at_urls =
            |it: &&PbMember| BTreeSet::from_iter(&it.peer_ur_ls) == BTreeSet::from_iter(self.urls);
        let is_own = |it: &&PbMember| it.name.is_empty() || it.name == self.name;
        let at_urls = self.members.iter().filter(is_own).find(is_at_urls);
        let new = at_urls.filter(|it| self.is_new(it));
        let mut named = self.members.iter().filter(|it| it.name == self.name && Some(*it) != new);
        let old = named.next().or(at_urls.filter(|_| new.is_none()));
        if named.next().is_some() || old.is_some() && new.is_some() {
            let message =
                format!("the cluster has several members for {}", printable(self.name.as_bytes()));
            return Err(Error::new(Kind::ConditionNotMet, message)
                .hint("remove the old members with 'member remove' first"));
        }
        let others = self.members.iter().filter(|it| ![old, new].contains(&Some(it)));
        peer_urls::check_unused(self.urls, others)?;
        // The settings list only the members at the time of the first start, so also check the
        // later ones in the files.
        let stored: Vec<_> =
            self.files.iter().flat_map(|it| &it.members).flat_map(|it| &it.peer_urls).collect();
        let mut configured =
            self.configured_urls.iter().filter(|url| !self.urls.contains(url)).peekable();
        let is_current = |url: &String| self.members.iter().any(|it| it.peer_ur_ls.contains(url));
        if at_urls.is_none()
            && configured.peek().is_some()
            && !configured.chain(stored).any(is_current)
            && !self.is_forced
        {
            let message =
                "the cluster has none of the members in the settings; nothing was changed";
            return Err(Error::new(Kind::ConditionNotMet, message)
                .hint("check --endpoints; if they are right, add a current member to initial-cluster in the settings"));
        }
        let data = self.files.map(|files| self.judge(files, old, new)).transpose()?;
        Ok(Join { old: old.cloned(), new: new.cloned(), data: data.unwrap_or(OldData::Stays) })
    }

    /// The ID of the member that wrote the files, if they belong to this cluster.
    fn owner(&self) -> Option<u64> {
        let ids = self.files?.ids.filter(|ids| ids.cluster == self.cluster_id);
        Some(ids?.member)
    }

    /// Whether `member` is the replacement that an earlier run added. A learner can resume from its
    /// own files. A voter counts only while it is running on them, because otherwise it is the dead
    /// member.
    fn is_new(&self, member: &PbMember) -> bool {
        let state =
            self.files.filter(|_| self.owner() == Some(member.id)).map(|files| &files.state);
        state == Some(&State::InUse)
            || member.is_learner && (member.name.is_empty() || state == Some(&State::Sound))
    }

    fn judge(
        &self,
        files: &MemberFiles,
        old: Option<&PbMember>,
        new: Option<&PbMember>,
    ) -> Result<OldData> {
        let is_starting = files.state == State::InUse && files.ids.is_none();
        if new.is_some_and(|new| self.owner() == Some(new.id) || is_starting) {
            return Ok(OldData::Stays);
        }
        let id = files.ids.map(|ids| ids.member);
        let directory = files.data_dir.display();
        let is_separate = files.ids.is_some() && self.owner().is_none() && files.members.len() <= 1;
        if is_separate && self.is_unwritten {
            return Ok(OldData::Blank);
        }
        let listed = files.members.iter().find(|it| Some(it.id) == id).map(|it| &it.name);
        if let Some(other) = listed.filter(|it| !it.is_empty() && *it != self.name) {
            let names = [other, self.name].map(|name| printable(name.as_bytes()).into_owned());
            let reason = format!("{directory} belongs to {}, not to {}", names[0], names[1]);
            return Err(self.other_member(&reason, files));
        }
        let mut others = self.members.iter().filter(|it| Some(*it) != old);
        if let Some(other) = others.find(|it| Some(it.id) == self.owner()) {
            let reason = format!("{directory} belongs to {}", naming::name(other));
            return Err(self.other_member(&reason, files));
        }
        let has_no_log = matches!(files.state, State::NoWalDir | State::NoWalFiles);
        if has_no_log && files.applied_index == 0 && self.own_revision <= 1 {
            return Ok(OldData::Blank);
        }
        let is_current = |id| self.members.iter().any(|it| it.id == id);
        let is_foreign = match files.ids {
            Some(ids) => ids.cluster != self.cluster_id,
            None => !files.members.is_empty() && !files.members.iter().any(|it| is_current(it.id)),
        };
        Ok(if is_foreign && self.is_successor_of(files) {
            OldData::OfEarlierCluster
        } else {
            OldData::OfMember(id.or(old.map(|it| it.id)).unwrap_or_default())
        })
    }

    /// Builds the error for files that belong to another member, whether of this cluster or of
    /// another one.
    fn other_member(&self, reason: &str, files: &MemberFiles) -> Error {
        let name = printable(self.name.as_bytes());
        let error = Error::new(Kind::ConditionNotMet, format!("{reason}; nothing was changed"))
            .hint(format!(
                "run the command on the machine of {name}, with the --data-dir of {name}"
            ));
        let Some(ids) = files.ids.filter(|ids| ids.cluster != self.cluster_id) else {
            return error;
        };
        if files.state == State::InUse {
            return error.add_hint(
                "if this is that machine, an etcd of another cluster runs on the directory, as after the installation of a package: stop that etcd, and run the same command again",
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
            "if this is that machine, the directory has the data of another cluster: check that its keys are not needed, and move it aside with `{}`",
            set_aside.words("--force")
        ))
    }

    /// Whether this cluster can be the successor of the cluster in the files: one of the old
    /// machines is a voter in it, and it has reached the files' revision.
    fn is_successor_of(&self, files: &MemberFiles) -> bool {
        let known: BTreeSet<_> = files
            .members
            .iter()
            .flat_map(|it| &it.peer_urls)
            .chain(&self.configured_urls)
            .filter(|url| !self.urls.contains(url))
            .collect();
        let mut urls =
            self.members.iter().filter(|it| !it.is_learner).flat_map(|it| &it.peer_ur_ls);
        self.revision >= self.own_revision && urls.any(|url| known.contains(url))
    }
}
