//! The health of a cluster.
//!
//! [`collect`] makes an [`Observation`], the only step that needs the cluster. [`judge`] turns it
//! into findings: each check is a function of the observation alone, so that a saved one can be
//! judged on another machine.

mod availability;
mod backups;
mod bundle;
mod certificates;
mod check;
mod clock;
mod collect;
mod expiry;
mod findings;
mod kine;
mod metrics;
mod observation;
mod outage;
pub(crate) mod peers;
mod performance;
mod replication;
mod scrape;
#[cfg(test)]
mod simulation;
mod slowness;
mod space;
mod timing;
mod unmeasured;
mod unreached;
mod versions;
mod work;
mod write;

pub(crate) use availability::{UNCOUNTED, ask_others};
pub use bundle::{load, save};
pub use check::Check;
pub(crate) use clock::MAX_CLOCK_DIFFERENCE;
pub use collect::{HealthTarget, Scope, collect};
pub use findings::{Finding, Level, Verdict, is_working, not_excluded, verdict};
pub(crate) use findings::{login_advice, readable};
pub use metrics::Metrics;
pub use observation::{
    Member, Observation, Problem, ProblemKind, Reading, Status, count_quorum, has_quorum,
};
pub use peers::fault_tolerance;
pub use performance::failure_level;
pub use replication::leader;
pub(crate) use slowness::{Compared, has_backlog};
pub use unmeasured::unmeasured;
pub use unreached::{BlindSpot, blind_spot};
pub use versions::{has_different_versions, known_fault, risks_of_defragmenting};
pub use work::Work;

use etcdtool_client::base::counted;

use crate::thresholds::Limits;

/// The findings of all checks with the default limits, the worst first.
pub fn judge(seen: &Observation) -> Vec<Finding> {
    judge_with(seen, &Limits::default())
}

fn judge_with(seen: &Observation, limits: &Limits) -> Vec<Finding> {
    if seen.is_kine {
        return kine::check(seen);
    }
    let mut findings = [
        availability::check(seen),
        write::check(seen),
        peers::check(seen),
        space::check(seen, limits.space),
        replication::check(seen),
        performance::check(seen, limits.network),
        slowness::check(seen, limits.network),
        certificates::check(seen, limits.certificates),
        clock::check(seen),
        versions::check(seen),
        backups::check(seen, limits.backups),
    ]
    .concat();
    findings.sort_by_key(|finding| std::cmp::Reverse(finding.level));
    findings
}

/// Like [`judge`], but uses these `limits`, and marks the findings of the `excluded` checks. The
/// quorum check cannot be excluded. Neither can a failed read of kine, which has no quorum, or
/// endpoints of another cluster, whose quorum was not checked.
pub fn judge_excluding(seen: &Observation, limits: &Limits, excluded: &[String]) -> Vec<Finding> {
    let mut findings = judge_with(seen, limits);
    for finding in &mut findings {
        let is_critical = finding.level == Level::Critical;
        let is_essential = finding.check == Check::Quorum
            || (is_critical && (seen.is_kine || finding.check == Check::Members));
        finding.is_excluded = !is_essential && excluded.iter().any(|it| it == finding.check.name());
    }
    findings
}

/// Adds a finding unless the cluster is known to have exactly `expected` voters.
pub fn expect_voters(seen: &Observation, expected: usize, findings: &mut Vec<Finding>) {
    findings.extend(availability::check_voters(seen, expected));
    findings.sort_by_key(|finding| std::cmp::Reverse(finding.level));
}

/// Summarizes what was checked, as in `3 members: quorum, leader`. Counts the members that
/// responded, and lists the checks that completed and are not excluded.
pub fn describe_checks(seen: &Observation, findings: &[Finding]) -> String {
    let mut findings: Vec<_> = not_excluded(findings).collect();
    // The sort is stable, so checks without a problem stay in the order in which they ran.
    findings.sort_by_key(|it| it.level);
    let is_open = |check| findings.iter().any(|it| it.check == check && it.level == Level::Unknown);
    let mut checks = Vec::new();
    for finding in &findings {
        if !is_open(finding.check) && !checks.contains(&finding.check.name()) {
            checks.push(finding.check.name());
        }
    }
    let checks = checks.join(", ").replace('_', " ");
    if seen.is_kine {
        return format!("kine: {checks}");
    }
    let members = seen.members.as_deref().unwrap_or_default();
    let count = members.iter().filter(|it| it.status.is_ok()).count();
    format!("{}: {checks}", counted(count, "member", "members"))
}
