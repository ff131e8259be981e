//! The health of a cluster.
//!
//! [`collect`] makes an [`Observation`], the only step that needs the cluster. [`judge`] turns it into findings: each check
//! is a function of the observation alone, so that a saved one can be judged on another machine.

mod availability;
mod backups;
mod bundle;
mod certificates;
mod clock;
mod collect;
mod expiry;
mod findings;
mod kine;
mod metrics;
mod observation;
mod performance;
mod replication;
mod scrape;
mod slowness;
mod space;
mod timing;
mod unmeasured;
mod versions;
mod work;

pub(in crate::cluster) use backups::BACKUPS;
pub use bundle::{load, save};
pub(in crate::cluster) use clock::MAX_CLOCK_DIFFERENCE;
pub use collect::{Scope, Target, collect};
pub(crate) use findings::VERSIONS;
pub(in crate::cluster) use findings::readable;
pub use findings::{Finding, LOG_IN, Level, MEMBERS, QUORUM, Verdict, is_working, verdict};
pub use metrics::Metrics;
pub use observation::{Member, Observation, Problem, ProblemKind, Reading, Status, has_quorum};
pub use performance::failure_level;
pub use replication::leader;
pub(in crate::cluster) use slowness::{Compared, has_backlog};
pub use unmeasured::unmeasured;
pub use versions::risks_of_defragmenting;
pub use work::Work;

use crate::base::counted;

/// The findings of all checks, the worst first.
pub fn judge(seen: &Observation) -> Vec<Finding> {
    if seen.is_kine {
        return kine::check(seen);
    }
    let checks = [
        availability::check,
        space::check,
        replication::check,
        performance::check,
        slowness::check,
        certificates::check,
        clock::check,
        versions::check,
        backups::check,
    ];
    let mut findings: Vec<_> = checks.iter().flat_map(|check| check(seen)).collect();
    findings.sort_by_key(|finding| std::cmp::Reverse(finding.level));
    findings
}

/// The members that have responded, and the checks that have a complete result, as in `3 members: quorum, leader`.
pub fn describe_checks(seen: &Observation) -> String {
    let mut findings = judge(seen);
    // Stable: the checks without a problem keep the order in which they run.
    findings.sort_by_key(|it| it.level);
    let is_open = |check| {
        let mut findings = findings.iter();
        findings.any(|it| it.check == check && it.level == Level::Unknown)
    };
    let mut checks = Vec::new();
    for finding in &findings {
        if !is_open(finding.check) && !checks.contains(&finding.check) {
            checks.push(finding.check);
        }
    }
    let checks = checks.join(", ").replace('_', " ");
    if seen.is_kine {
        return format!("kine: {checks}");
    }
    let members = seen.members.as_deref().unwrap_or_default().iter();
    let count = members.filter(|it| it.status.is_ok()).count();
    format!("{}: {checks}", counted(count, "member", "members"))
}
