//! Whether the members have the same log entries and the same data.

use etcdtool_client::base::{Suggestion, counted};

use super::check::Check;
use super::findings::{Finding, Level, notable};
use super::observation::{Data, Member, Observation, Status};
use crate::thresholds::RAFT_LAG;

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let mut findings = lags(members);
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
            _ if member.id == leading.id => format!("leads, but has not applied {entries}"),
            _ => format!("is {entries} behind the leader"),
        };
        let level = RAFT_LAG.severity(lag as f64).into();
        let finding = Finding::of(member, level, Check::RaftLag, message);
        Some((lag as f64, finding.command(Suggestion::on_cluster("endpoint status --cluster"))))
    };
    notable(members.iter().filter_map(lag))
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
            let message = format!("the data of the members was not compared: {reason}");
            finding(Level::Unknown, &message)
                .command(Suggestion::on_cluster("endpoint hashkv --compare --cluster"))
        }
    }
}
