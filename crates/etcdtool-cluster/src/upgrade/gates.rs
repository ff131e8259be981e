//! The conditions of an upgrade.

use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::cluster::{Minor, Release, version_numbers};

use crate::health::{Check, Finding, Level, Member, Observation, Status, judge};

/// For each target minor version, the oldest release from which a rolling upgrade works.
const FIRST_PATCHES: &[(Minor, [u32; 3])] =
    &[(Minor::new(3, 6), [3, 5, 32]), (Minor::new(3, 7), [3, 6, 11])];

/// The versions of an upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Upgrade {
    /// The lowest version of a member.
    pub from: Minor,
    pub to: Minor,
    /// The patch of `to`, if the user has named one.
    pub patch: Option<u32>,
    /// Whether no member that responds is older than the target.
    pub is_complete: bool,
}

impl Upgrade {
    /// An upgrade of this cluster to a version, by default to the next one. An upgrade in progress
    /// goes to the highest version of a member. `None` if no member has returned its version.
    pub fn new(seen: &Observation, to: Option<Release>) -> Option<Self> {
        let versions = || members(seen).filter_map(|(_, status)| status.version.parse().ok());
        let from: Minor = versions().min()?;
        let highest: Minor = versions().max()?;
        let next = if highest > from { highest } else { from.next() };
        let mut upgrade = Self {
            from,
            to: to.map_or(next, |it| it.minor),
            patch: to.and_then(|it| it.patch),
            is_complete: false,
        };
        upgrade.is_complete = !members(seen).any(|(_, status)| upgrade.is_pending(status));
        Some(upgrade)
    }

    /// The target as the user has named it: 3.7 or 3.7.5.
    pub fn target(self) -> String {
        let patch = self.patch.map(|it| format!(".{it}")).unwrap_or_default();
        format!("{}{patch}", self.to)
    }

    /// Whether the member still has to be upgraded, if only to a later patch.
    pub(super) fn is_pending(self, status: &Status) -> bool {
        let version = status.version.parse::<Release>();
        version.is_ok_and(|it| (it.minor, it.patch) < (self.to, self.patch))
    }

    /// Whether the member still has an earlier minor version.
    pub(super) fn concerns(self, status: &Status) -> bool {
        status.version.parse().is_ok_and(|version: Minor| version < self.to)
    }
}

/// The members that have returned their status.
pub(super) fn members(seen: &Observation) -> impl Iterator<Item = (&Member, &Status)> {
    seen.members
        .as_deref()
        .unwrap_or_default()
        .iter()
        .filter_map(|member| Some((member, member.status.as_ref().ok()?)))
}

/// Returns the findings that block the upgrade (level `critical`) or need attention.
pub fn gates(seen: &Observation, upgrade: Option<Upgrade>) -> Vec<Finding> {
    let mut findings = Vec::new();
    if let Some(upgrade) = upgrade {
        findings.extend(path(upgrade));
        let patches = members(seen).filter_map(|(member, status)| patch(member, status, upgrade));
        findings.extend(patches);
    }
    findings.extend(members(seen).filter_map(|(member, _)| learner(member)));
    findings.extend(downgrade(seen));
    for mut finding in judge(seen) {
        // Skip the version findings, because versions were checked above.
        if finding.level == Level::Ok || finding.check == Check::Versions {
            continue;
        }
        if finding.check.is_needed_for_upgrade() && finding.level > Level::Note {
            finding.level = Level::Critical;
        }
        findings.push(finding);
    }
    findings
}

fn path(Upgrade { from, to, .. }: Upgrade) -> Option<Finding> {
    if to < from {
        let message = format!("the members run etcd {from}, so {to} would be a downgrade");
        let finding = Finding::new(Level::Critical, Check::Versions, message);
        return Some(finding.command(Suggestion::on_cluster("downgrade validate").arg(to)));
    }
    if FIRST_PATCHES.iter().all(|(known, _)| *known < to) && to == from.next() {
        let message = format!(
            "this version of etcdtool does not know the requirements for upgrading to {to}: read the release notes of that etcd version"
        );
        return Some(Finding::new(Level::Critical, Check::Versions, message));
    }
    if to <= from.next() {
        return None;
    }
    let next = from.next();
    let message = format!(
        "etcd can only be upgraded one minor version at a time: upgrade from {from} to {next} first"
    );
    let finding = Finding::new(Level::Critical, Check::Versions, message);
    Some(finding.command(Suggestion::on_cluster("upgrade check --to").arg(next)))
}

fn patch(member: &Member, status: &Status, upgrade: Upgrade) -> Option<Finding> {
    let (_, first) = FIRST_PATCHES.iter().find(|(to, _)| *to == upgrade.to)?;
    if version_numbers(&status.version).as_slice() >= first.as_slice() {
        return None;
    }
    let first = first.map(|number| number.to_string()).join(".");
    let message = format!(
        "runs etcd {}, but the upgrade to {} needs {first} or later: install that first, one member at a time",
        status.version, upgrade.to
    );
    Some(Finding::of(member, Level::Critical, Check::Versions, message))
}

fn learner(member: &Member) -> Option<Finding> {
    if !member.is_learner {
        return None;
    }
    let message = "is a learner: promote or remove it first";
    let finding = Finding::of(member, Level::Critical, Check::Members, message);
    let promote = Suggestion::on_cluster("member promote").arg(member.shown_name());
    Some(finding.command(promote.words("--wait")))
}

/// Returns a critical finding if a downgrade is in progress. It may be intended, so the finding
/// also explains how to finish it.
fn downgrade(seen: &Observation) -> Option<Finding> {
    let target = members(seen).find_map(|(_, status)| status.downgrade_target.as_deref())?;
    let target: Minor = target.parse().ok()?;
    let is_left = |status: &Status| status.version.parse().is_ok_and(|it: Minor| it > target);
    let left: Vec<_> = members(seen)
        .filter(|(_, status)| is_left(status))
        .map(|(member, _)| member.shown_name())
        .collect();
    let finding = |message| Finding::new(Level::Critical, Check::Versions, message);
    if left.is_empty() {
        return Some(finding(format!("a downgrade to {target} will finish in a few seconds")));
    }
    let message = format!(
        "the cluster is being downgraded to {target}. To continue, install etcd {target} on {} once the data is converted, and restart one member at a time",
        left.join(", ")
    );
    let cancel = Suggestion::on_cluster("downgrade cancel");
    Some(finding(message).advice(message!("to upgrade instead, run `{}` first", cancel)))
}
