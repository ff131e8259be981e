//! Checks that the cluster can write. Reads need no disk, so an idle cluster serves them even if
//! all its disks hang.

use etcdtool_client::base::Suggestion;
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Connection, maintenance};

use super::check::Check;
use super::findings::{Finding, Level};
use super::observation::{Observation, WriteAttempt, has_quorum};

/// Asks the first voter, and the second one only if the first does not confirm the request.
pub(super) async fn attempt(voters: Vec<(String, &Connection)>) -> Vec<WriteAttempt> {
    let mut attempts = Vec::new();
    for (member, connection) in voters.into_iter().take(2) {
        let bounded = connection.with_fixed_timeout(connection.command_timeout());
        match maintenance::list_alarms(&bounded.expecting_denials()).await {
            Err(error) if error.kind() == Kind::Unreachable => {
                attempts.push(WriteAttempt { member, failure: Some(error.reason()) });
            }
            // A refusal, as for a missing permission, shows nothing about the disks.
            _ => {
                attempts.push(WriteAttempt { member, failure: None });
                break;
            }
        }
    }
    attempts
}

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    // A cluster that serves no read already has a finding for its quorum.
    if !seen.members.as_deref().is_ok_and(has_quorum) {
        return Vec::new();
    }
    let Some(WriteAttempt { member, failure: Some(reason) }) = seen.writes.first() else {
        return Vec::new();
    };

    let finding = match seen.writes.get(1) {
        Some(WriteAttempt { member: other, failure: None }) => {
            let message = format!("{member} did not confirm a write, but {other} did: {reason}");
            let finding = Finding::new(Level::Warn, Check::Requests, message);
            Finding { member: Some(member.clone()), ..finding }
        }
        // This is a finding of the quorum, so that `--exclude` cannot hide it.
        other => {
            let other = other.map(|it| format!(" or {}", it.member)).unwrap_or_default();
            let message =
                format!("the cluster did not confirm a write through {member}{other}: {reason}");
            Finding::new(Level::Critical, Check::Quorum, message)
        }
    };
    vec![finding.command(Suggestion::on_cluster("diagnose"))]
}
