//! Members that should be one cluster, but are each a cluster of their own.

use etcdtool_client::base::{Suggestion, message};

use super::{Cause, RemedyAction};
use crate::health::{Member, Observation};
use crate::logs::{LogEvent, LogOutput};
use crate::survey::OTHER_CLUSTER;

pub(super) const ID: &str = "separate-clusters";

/// Returns a cause if the endpoints lead to several clusters and the checked cluster has a single
/// member.
pub(super) fn of_endpoints(seen: &Observation) -> Option<Cause> {
    let [member] = seen.members.as_deref().ok()? else {
        return None;
    };
    // Include servers with equal IDs, because restores with the same name and peer URL produce the
    // same IDs.
    let copies = seen.copies.iter().map(|[_, other]| other.as_str());
    let others: Vec<_> = seen.other_clusters.iter().map(String::as_str).chain(copies).collect();
    if others.is_empty() {
        return None;
    }
    let name = member.shown_name();
    let cause = cause(&name)
        .evidence(format!("{name} is the only member of its cluster"))
        .evidence(format!("these endpoints belong to another cluster: {}", others.join(", ")))
        .now(RemedyAction::advice(
            "if the servers are meant to be separate, set --endpoints to only one of them",
        ));
    Some(with_remedy(cause))
}

/// Returns a cause if a server of another cluster responds at the address of this member, which is
/// missing from its own cluster.
pub(super) fn of_member(member: &Member) -> Option<Cause> {
    let reason = &member.status.as_ref().err()?.reason;
    if member.is_unreached() || !reason.contains(OTHER_CLUSTER) {
        return None;
    }
    let name = member.shown_name();
    let summary = format!(
        "a separate cluster is running at {name}'s address, which can happen after starting it without data or restoring only some members"
    );
    let cause = Cause::new(ID, Some(&name), summary)
        .evidence(reason)
        .now(RemedyAction::advice(
            "point all clients at just one of the two clusters, because neither receives the other's writes",
        ));
    Some(with_remedy(cause))
}

/// Returns a cause if a member runs without peers, although its flags list another member that also
/// runs alone.
pub(super) fn of_logs(logs: &[LogOutput]) -> Option<Cause> {
    let alone = logs
        .iter()
        .filter(|log| log.has(LogEvent::Ready) && log.others().next().is_none())
        .filter_map(|log| Some((log, log.flags.name.as_ref()?, log.cluster_id.as_ref()?)));
    for (log, name, id) in alone.clone() {
        for (other_log, other_name, other_id) in alone.clone() {
            if name != other_name && log.flags.lists(other_name) {
                let cause = cause(name)
                    .evidence(describe_alone(log, name, id))
                    .evidence(describe_alone(other_log, other_name, other_id));
                return Some(with_remedy(cause));
            }
        }
    }
    None
}

fn describe_alone(log: &LogOutput, name: &str, cluster_id: &str) -> String {
    format!("{}: {name} is the only member of cluster {cluster_id}", log.source)
}

fn cause(name: &str) -> Cause {
    let summary = format!(
        "{name} is a cluster of its own, which can happen after a restore with no other member in --initial-cluster"
    );
    Cause::new(ID, None, summary)
}

fn with_remedy(cause: Cause) -> Cause {
    cause
        .now(RemedyAction::advice(message!(
            "keep the files of all members, because each may have writes that the others are missing; run `{}` for each endpoint to see which members belong together",
            Suggestion::local("member list --endpoints").arg("ENDPOINT")
        )))
        .then(RemedyAction::advice(message!(
            "if the other members form a working cluster, keep the clients away from the stray member, save its keys with `{}`, and replace it: see `{}`",
            Suggestion::local("export --endpoints").arg("STRAY-MEMBER").arg("FILE"),
            Suggestion::local("help members")
        )))
        .then(RemedyAction::advice(message!(
            "only if each member is alone: stop the clients, save each member's keys in the same way, and restore all members from a snapshot of one of them, with the same --initial-cluster: see `{}`",
            Suggestion::local("help restore")
        )))
}
