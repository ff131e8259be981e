//! How far a downgrade has come, and its next step.

use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::cluster::Minor;
use schemars::JsonSchema;
use serde::Serialize;

use crate::{MemberStatus, Survey, naming};

/// The first version whose members can convert their data.
pub const FIRST_VERSION: Minor = Minor::new(3, 6);
pub const WAY_TO_3_4: &str = "to downgrade to etcd 3.4.32 or later, follow https://etcd.io/docs/v3.5/downgrades/downgrade_3_5/";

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
            let step = message!(
                "do not restart any other member yet: {missing} must first respond and have a leader"
            );
            return in_phase(Phase::Unknown, step);
        }
        let Some(target) = target else {
            return in_phase(Phase::None, first_step(survey));
        };
        if let Some(left) = names(survey, |it| !has_converted(it, target)) {
            let step = message!(
                "wait until the data of {left} has been converted: etcd {target} will not start until then"
            );
            return in_phase(Phase::Converting, step);
        }

        // Followers come first, so that the leader changes only once.
        let leader = survey.leader().map(|it| it.member.id);
        let left = survey.members.iter().filter(|it| version(it) > Some(target));
        let Some(next) = left.min_by_key(|it| (Some(it.member.id) == leader, &it.member.name))
        else {
            let step = "wait a few seconds for etcd to finish the downgrade".into();
            return in_phase(Phase::Finishing, step);
        };
        let name = naming::short_name(&next.member);
        let step =
            message!("on the machine of {name}, install etcd {target} and restart the member");
        Self { next_member: Some(name), ..in_phase(Phase::Replacing, step) }
    }
}

/// Returns the next step when no downgrade is enabled. etcd keeps no record of a finished or
/// cancelled downgrade, so the direction is unknown.
fn first_step(survey: &Survey) -> Message {
    let versions = survey.members.iter().filter_map(version);
    let (Some(oldest), Some(newest)) = (versions.clone().min(), versions.max()) else {
        return "check --endpoints, because the cluster does not list any members".into();
    };
    if oldest < newest {
        let [older, newer] = [newest, oldest]
            .map(|goal| names(survey, |it| version(it) != Some(goal)).unwrap_or_default());
        return message!(
            "the versions differ, which happens during an upgrade or after a cancelled downgrade: either restart {older} with etcd {newest}, or restart {newer} with etcd {oldest}, one member at a time"
        );
    }

    let finished = format!(
        "all members run etcd {oldest}: if you were downgrading to it, the downgrade is finished"
    );
    let target = Minor::new(oldest.major, oldest.minor.saturating_sub(1));
    if oldest >= FIRST_VERSION {
        let command = Suggestion::on_cluster("downgrade enable").arg(target);
        message!(
            "{finished}. Otherwise, to downgrade to {target}, save a snapshot and run `{}`",
            command
        )
    } else if oldest.next() == FIRST_VERSION {
        message!("{finished}. Otherwise, {WAY_TO_3_4}")
    } else {
        message!(
            "{finished}. Otherwise, to downgrade to {target}, restore a snapshot taken with {target}"
        )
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

pub fn version(member: &MemberStatus) -> Option<Minor> {
    member.status()?.version.parse().ok()
}

/// Whether etcd of the target version can start on the member's data.
pub fn has_converted(member: &MemberStatus, target: Minor) -> bool {
    let is_reached = |version: &str| version.parse().is_ok_and(|version: Minor| version <= target);
    let status = member.status();
    status.is_some_and(|it| is_reached(&it.storage_version) || is_reached(&it.version))
}
