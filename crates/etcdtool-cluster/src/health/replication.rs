//! Whether the members have the same log entries and the same data.

use etcdtool_client::base::{Suggestion, counted};

use super::check::Check;
use super::findings::{Finding, Level, notable};
use super::observation::{Data, Member, Observation, Status};
use crate::thresholds::RAFT_LAG;

/// How much more two revisions may differ than the applied indexes do. A member reads the two
/// values at different moments, so they need not match exactly.
const MAX_UNEXPLAINED_REVISIONS: u64 = 1_000_000;

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let mut findings = lags(members);
    findings.extend(different_revisions(members));
    findings.extend(seen.data.as_ref().map(|it| data(it, members)));
    findings
}

/// The leader of the latest term, if it has returned its status.
pub fn leader(members: &[Member]) -> Option<(&Member, &Status)> {
    members
        .iter()
        .filter_map(|member| Some((member, member.status.as_ref().ok()?)))
        .filter(|(member, status)| status.leader == Some(member.id))
        .max_by_key(|(_, status)| status.raft_term)
}

fn lags(members: &[Member]) -> Vec<Finding> {
    let Some((leading, leader)) = leader(members) else {
        return Vec::new();
    };
    let lag = |member: &Member| {
        let status = member.status.as_ref().ok()?;
        let lag = leader.raft_index.saturating_sub(status.raft_applied_index);
        let entries = counted(lag, "log entry", "log entries");
        let message = match lag {
            0 => "has applied all log entries".to_owned(),
            _ if member.id == leading.id => format!("is the leader, but has not applied {entries}"),
            _ => format!("is {entries} behind the leader"),
        };
        let level = RAFT_LAG.severity(lag as f64).into();
        let finding = Finding::of(member, level, Check::RaftLag, message);
        Some((lag as f64, finding.command(Suggestion::on_cluster("endpoint status --cluster"))))
    };
    notable(members.iter().filter_map(lag))
}

/// Finds two members whose revisions differ by more than their logs can explain. An entry raises
/// the revision by at most one, so only a restore can cause that.
fn different_revisions(members: &[Member]) -> Option<Finding> {
    let mut positions = Vec::new();
    for member in members {
        if let Ok(Status { revision: Some(revision), raft_applied_index, .. }) = member.status {
            positions.push((member.shown_name(), revision, raft_applied_index));
        }
    }

    for (name, revision, index) in &positions {
        for (other, other_revision, other_index) in &positions {
            let explained = index.abs_diff(*other_index).saturating_add(MAX_UNEXPLAINED_REVISIONS);
            if revision.abs_diff(*other_revision) > explained {
                let message = format!(
                    "{name} is at revision {revision}, but {other} is at {other_revision}, so they were restored differently"
                );
                let advice =
                    "restore all members from one snapshot, with the same program and flags";
                return Some(
                    Finding::new(Level::Critical, Check::Data, message).advice(advice.into()),
                );
            }
        }
    }
    None
}

fn data(data: &Data, members: &[Member]) -> Finding {
    let finding = |level, message: &str| Finding::new(level, Check::Data, message);
    match data {
        Data::Equal if members.iter().any(|it| it.is_learner) => {
            finding(Level::Ok, "all voters have the same data; learners cannot be compared")
        }
        Data::Equal => finding(Level::Ok, "all members have the same data"),
        Data::Differs => finding(Level::Critical, "the members have different data")
            .command(Suggestion::on_cluster("endpoint hashkv --compare --cluster")),
        Data::Unknown(reason) => {
            let message = format!("the members' data was not compared: {reason}");
            finding(Level::Unknown, &message)
                .command(Suggestion::on_cluster("endpoint hashkv --compare --cluster"))
        }
    }
}
