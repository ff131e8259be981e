//! How far a downgrade has come, and its next step.

use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::cluster::Minor;
use schemars::JsonSchema;
use serde::Serialize;

use crate::{MemberStatus, Survey, naming};

/// The first version whose members can convert their data.
const FIRST: Minor = Minor::new(3, 6);

/// The phase of a downgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Phase {
    /// No downgrade is enabled, or it is complete.
    None,
    /// The members convert their data for the target version.
    Converting,
    /// The data is converted, and members still run the later version.
    Replacing,
    /// All members run the target version; etcd ends the downgrade.
    Finishing,
    /// A member does not respond, or has no leader.
    Unknown,
}

#[derive(Debug)]
pub struct Progress {
    pub phase: Phase,
    pub target: Option<Minor>,
    /// The name of the member to restart next.
    pub next_member: Option<String>,
    pub next_step: Message,
}

impl Progress {
    pub fn of(survey: &Survey) -> Self {
        let target = survey
            .answers()
            .filter_map(|(_, it)| it.downgrade_info.as_ref())
            .filter(|it| it.enabled)
            .find_map(|it| it.target_version.parse().ok());
        let in_phase = |phase, next_step| Self { phase, target, next_member: None, next_step };
        if let Some(missing) = names(survey, |it| version(it).is_none() || !it.is_healthy()) {
            let step =
                message!("restart no other member until {missing} responds and has a leader");
            return in_phase(Phase::Unknown, step);
        }
        let Some(target) = target else {
            return in_phase(Phase::None, first_step(survey));
        };
        if let Some(left) = names(survey, |it| !has_converted(it, target)) {
            let step = message!(
                "wait until {left} has converted its data: etcd {target} does not start before"
            );
            return in_phase(Phase::Converting, step);
        }
        // Followers come first, so that the leader changes only once.
        let leader = survey.leader().map(|it| it.member.id);
        let left = survey.members.iter().filter(|it| version(it) > Some(target));
        let Some(next) = left.min_by_key(|it| (Some(it.member.id) == leader, &it.member.name))
        else {
            let step = "wait a few seconds until etcd has ended the downgrade".into();
            return in_phase(Phase::Finishing, step);
        };
        let name = naming::short_name(&next.member);
        let step =
            message!("on the machine of {name}, install etcd {target} and restart the member");
        Self { next_member: Some(name), ..in_phase(Phase::Replacing, step) }
    }
}

/// Returns the next step when no downgrade is enabled.
fn first_step(survey: &Survey) -> Message {
    let versions = survey.members.iter().filter_map(version);
    match (versions.clone().min(), versions.max()) {
        (Some(oldest), Some(newest)) if oldest < newest => message!(
            "an upgrade is in progress: to go back, restart the members that run etcd {newest} with {oldest}, one at a time"
        ),
        (Some(present), _) if present >= FIRST => {
            let target = Minor::new(present.major, present.minor.saturating_sub(1));
            let command = Suggestion::on_cluster("downgrade enable").arg(target);
            message!(
                "all members run etcd {present}; to go to {target}, save a snapshot and run `{}`",
                command
            )
        }
        _ => message!(
            "a downgrade needs etcd {FIRST} or later: to go back, restore a snapshot that the earlier version has made"
        ),
    }
}

/// The names of the selected members; `None` if there are none.
fn names(survey: &Survey, is_selected: impl Fn(&MemberStatus) -> bool) -> Option<String> {
    let names: Vec<_> = survey
        .members
        .iter()
        .filter(|it| is_selected(it))
        .map(|it| naming::short_name(&it.member))
        .collect();
    (!names.is_empty()).then(|| names.join(", "))
}

fn version(member: &MemberStatus) -> Option<Minor> {
    member.status()?.version.parse().ok()
}

/// Whether etcd of the target version can start on the member's data.
pub fn has_converted(member: &MemberStatus, target: Minor) -> bool {
    let is_reached = |version: &str| version.parse().is_ok_and(|version: Minor| version <= target);
    let status = member.status();
    status.is_some_and(|it| is_reached(&it.storage_version) || is_reached(&it.version))
}
