//! Remedies that change a member or discard its data. They are built only here, and only if the
//! checks in `safety` pass.

use std::path::Path;

use etcd_client::proto::PbMember;
use etcdtool_client::base::{
    Message, Suggestion, joined_with_and, message, shell_bytes, shell_word,
};

use super::case::Case;
use super::deployment::{Deployment, real_data_dir};
use crate::Id;
use crate::causes::safety::{self, Blocker};
use crate::causes::{Cause, RemedyAction};
use crate::joining_member::{initial_cluster, list_for_joining};
use crate::logs::LogEvent;
use crate::member_files::{State, WriteVerdict};

const AGAIN: &str = "run this command again";

impl Case<'_> {
    /// Adds the steps that give the member a fresh copy of the data, or explains what must be
    /// checked first.
    pub(super) fn replace(&self, cause: Cause) -> Cause {
        let others = match self.check_change() {
            Ok(others) => others,
            Err(blocker) => return self.keep(cause, blocker),
        };
        let verb = if others.len() == 1 { "has" } else { "have" };
        let cause =
            cause.evidence(format!("{} {verb} a quorum without it", joined_with_and(&others)));
        let (set_aside, evidence) = match self.check_data() {
            Ok(checked) => checked,
            Err(blocker) => {
                let mut cause = self.keep(cause, blocker);
                cause.then.extend(self.later_steps());
                return cause;
            }
        };
        let mut cause = cause.evidence(evidence);
        let steps = self.procedure(set_aside);
        match self.check_join() {
            Ok(()) => cause.now.extend(steps),
            Err(blocker) => {
                cause = self.keep(cause, blocker);
                cause.then.extend(steps.into_iter().map(unchecked));
            }
        }
        cause
    }

    /// Checks that the sources are about this member and that the cluster works without it. Returns
    /// the other members' names.
    pub(super) fn check_change(&self) -> Result<Vec<String>, Blocker> {
        if let Some(doubt) = self.doubt() {
            let next = format!("{AGAIN} with its current log, or with its --data-dir");
            return Err(Blocker::new(doubt, next));
        }
        self.quorum().ok_or_else(|| {
            let has_peers = self.log.is_some_and(|log| log.has(LogEvent::ForeignRequest));
            let next = if self.members.len() <= 1 && has_peers {
                message!("{AGAIN} with --endpoints set to the other members")
            } else if self.members.len() <= 1 {
                let mut next = message!(
                    "{AGAIN} with --endpoints set to the other members; if it is the only member, "
                );
                next.push(self.restart_alone());
                next
            } else {
                message!("start the other members, and {AGAIN}")
            };
            Blocker::new("could not confirm that the other members have a quorum", next)
        })
    }

    /// How to bring back a cluster's only member. Its own files come before a backup, because a
    /// backup lacks the later writes.
    fn restart_alone(&self) -> Message {
        let backup = message!(
            "restore a backup with `{}`: see `{}`",
            Suggestion::local("snapshot restore --in-place"),
            Suggestion::local("help restore")
        );
        let mut recover = Suggestion::local("member recover");
        if let Some(files) = self.files {
            let is_damaged = matches!(files.state, State::Mismatch(_) | State::WalDamaged(_));
            // A recovery starts from the database, so it needs an intact one.
            if !is_damaged || files.applied_index == 0 {
                return backup;
            }
            recover = recover.bytes(files.data_dir.as_os_str().as_encoded_bytes());
            if let Some(wal_dir) = &files.wal_dir {
                recover = recover.words("--wal-dir").bytes(wal_dir.as_os_str().as_encoded_bytes());
            }
        } else {
            recover = recover.arg("DATA_DIR");
        }
        let mut advice = message!(
            "run `{}` to rebuild it with the writes in its own files. If that fails, ",
            recover.words("--in-place")
        );
        advice.push(backup);
        advice
    }

    /// Returns the command that moves the data aside, and the evidence that the other members have
    /// that data.
    fn check_data(&self) -> Result<(RemedyAction, &str), Blocker> {
        let flags = self.log.map(|it| &it.flags);
        let logged = flags
            .and_then(|it| it.data_dir.as_deref().map(real_data_dir))
            .filter(|it| it.is_absolute());
        let elsewhere = |reason: String| {
            let mut sources = "--data-dir".to_owned();
            if let Some(data_dir) = logged {
                sources += &format!(" {}", shell_path(data_dir));
            }
            if let Some(wal_dir) = flags.and_then(|it| it.wal_dir.as_deref()) {
                sources += &format!(" --wal-dir {}", shell_word(wal_dir));
            }
            let next = format!("{AGAIN} on {}'s machine, with {sources}", self.who());
            Blocker::new(reason, next)
        };

        let stored_id = self.files.and_then(|files| files.ids).map(|ids| Id(ids.member));
        let id = stored_id.or(self.listed.map(|listed| listed.id));
        let (Some(files), Some(id), Some(seen)) = (self.files, id, self.sources.seen) else {
            return Err(elsewhere(
                "its data directory was not compared with the cluster".to_owned(),
            ));
        };
        safety::check_member(files, id, seen, self.sources.now)?;

        // Compare the paths only if the logged one exists here, because a container's path does not
        // exist on its host.
        let used = logged.and_then(|it| it.canonicalize().ok());
        if used.is_some_and(|it| it != files.data_dir) {
            let given = files.data_dir.display();
            return Err(elsewhere(format!("its log shows a directory other than {given}")));
        }
        if flags.is_some_and(|it| it.wal_dir.is_some()) && files.wal_dir.is_none() {
            return Err(elsewhere("its write-ahead log was not checked".to_owned()));
        }
        let evidence = safety::check_writes(files)?;

        let mut command = Suggestion::on_cluster("member set-aside")
            .arg(id)
            .words("--data-dir")
            .bytes(files.data_dir.as_os_str().as_encoded_bytes());
        if let Some(wal_dir) = &files.wal_dir {
            command = command.words("--wal-dir").bytes(wal_dir.as_os_str().as_encoded_bytes());
        }
        Ok((RemedyAction::Tool(command), evidence))
    }

    /// Checks that a restart without data cannot bootstrap a new cluster, because a supervisor may
    /// restart etcd between any two steps.
    fn check_join(&self) -> Result<(), Blocker> {
        let deployment = self.deployment();
        let joins = self.log.and_then(|it| it.flags.joins());
        let reason = match (deployment, joins) {
            (Deployment::OpenShift, _) | (Deployment::Plain | Deployment::Kubeadm, Some(true)) => {
                return Ok(());
            }
            (Deployment::Plain | Deployment::Kubeadm, Some(false)) => {
                "without them, its flags would make it bootstrap a new, empty cluster"
            }
            _ => {
                "without them, it could bootstrap a new, empty cluster, as nothing shows that it is configured to join"
            }
        };
        let next = if deployment.has_own_flags() {
            format!("{}, start it, and {AGAIN} with that log", self.join_flags())
        } else {
            "configure it to join the existing cluster before you move its data".to_owned()
        };
        Err(Blocker::new(reason, next))
    }

    /// Adds the advice to keep the member's files, because they may hold the only copy of the
    /// latest writes.
    pub(super) fn keep(&self, cause: Cause, blocker: Blocker) -> Cause {
        let keep = format!("keep all of {}'s files: {}", self.who(), blocker.reason);
        let mut cause =
            cause.now(RemedyAction::advice(keep)).now(RemedyAction::advice(blocker.next));
        if self.quorum().is_none() {
            cause.then.push(RemedyAction::lost_majority());
        }
        cause
    }

    fn deployment(&self) -> Deployment {
        let given = self.files.map(|it| it.data_dir.as_path());
        Deployment::of(self.log, given)
    }

    /// The steps to take once it is clear that the member's data is not needed.
    fn later_steps(&self) -> Vec<RemedyAction> {
        let differs =
            matches!(self.files.map(|it| &it.write_verdict), Some(WriteVerdict::Differs(_)));
        let condition = if differs {
            "only if the other members have the correct data:"
        } else {
            "once you know that the other members have its data:"
        };
        let set_aside = Suggestion::on_cluster("member set-aside");
        let steps = if self.deployment().has_own_flags() {
            vec![RemedyAction::advice(message!(
                "{}, and use `{}` and `{}`",
                self.join_flags(),
                set_aside,
                Suggestion::on_cluster("member replace")
            ))]
        } else {
            let set_aside = message!("on {}, use `{}`", self.who(), set_aside);
            self.procedure(RemedyAction::advice(set_aside))
        };
        let mut all = vec![RemedyAction::advice(condition)];
        all.extend(steps.into_iter().map(unchecked));
        all
    }

    fn join_flags(&self) -> String {
        let members = self.initial_cluster();
        format!(
            "in {}, set --initial-cluster-state=existing --initial-cluster={members}",
            self.deployment().configuration(self.who())
        )
    }

    /// All steps that replace the member, adapted to its deployment.
    fn procedure(&self, set_aside: RemedyAction) -> Vec<RemedyAction> {
        let who = self.who();
        let deployment = self.deployment();
        if let Some(steps) = deployment.rejoin(who, self.listed.map(|it| it.id), set_aside.clone())
        {
            return steps;
        }
        let start = deployment.start(who);
        let mut steps =
            vec![deployment.stop(who), RemedyAction::advice(self.join_flags()), set_aside];
        match self.listed {
            Some(listed) if listed.name.is_empty() => steps.push(RemedyAction::advice(start)),
            // Use the ID, because the name would select the new member if the command were repeated
            // later.
            Some(listed) => steps.extend([
                RemedyAction::Tool(
                    Suggestion::on_cluster("member replace")
                        .arg(listed.id)
                        .words("--peer-urls")
                        .arg(listed.peer_urls.join(",")),
                ),
                RemedyAction::advice(format!("while that command is waiting, {start}")),
            ]),
            None => steps.extend(self.add_again(start)),
        }
        steps
    }

    /// The member's peer URLs from its files or its log, for use when the cluster does not list it.
    fn peer_urls(&self) -> &[String] {
        match self.stored_urls() {
            [] => self.log.map_or(&[], |it| it.flags.peer_urls.as_slice()),
            stored => stored,
        }
    }

    fn add_again(&self, start: String) -> Vec<RemedyAction> {
        let urls = self.peer_urls().join(",");
        let name = match &self.name {
            Some(name) if !urls.is_empty() => name.as_str(),
            _ => {
                return vec![RemedyAction::advice(message!(
                    "unless a new member has taken its place, add it again as a learner with `{}`",
                    Suggestion::on_cluster("member add")
                ))];
            }
        };
        let add = Suggestion::on_cluster("member add").arg(name);
        let promote = Suggestion::on_cluster("member promote").arg(name);
        vec![
            RemedyAction::Tool(add.words("--peer-urls").arg(urls).words("--learner")),
            RemedyAction::advice(start),
            RemedyAction::Tool(promote.words("--wait=10m")),
        ]
    }

    /// The value of `--initial-cluster` for this member.
    fn initial_cluster(&self) -> String {
        let mut members = Vec::new();
        for member in self.members {
            let is_own = self.listed.is_some_and(|it| it.id == member.id);
            members.push(PbMember {
                id: member.id.0,
                name: if is_own { self.who().to_owned() } else { member.shown_name() },
                peer_ur_ls: member.peer_urls.clone(),
                ..PbMember::default()
            });
        }
        match self.listed {
            Some(own) => list_for_joining(&members, own.id.0),
            None => initial_cluster(&members, self.who(), self.peer_urls()),
        }
    }
}

/// Marks a command as one whose preconditions were not all checked.
fn unchecked(step: RemedyAction) -> RemedyAction {
    match step {
        RemedyAction::Tool(command) => RemedyAction::Unchecked(command),
        step => step,
    }
}

pub(super) fn shell_path(path: &Path) -> String {
    shell_bytes(path.as_os_str().as_encoded_bytes())
}
