//! The checks that apply to a cluster, but have no measurement.

use super::findings::{Finding, LEADER, VERSIONS};
use super::observation::Observation;

/// Checks that produce a finding even if all is well.
const OF_EACH_CLUSTER: [&str; 10] = [
    LEADER,
    "alarms",
    "space",
    "fragmentation",
    "raft_lag",
    "disk",
    "cpu",
    "reads",
    "requests",
    VERSIONS,
];
const OF_SEVERAL_MEMBERS: [&str; 2] = ["network", "clock"];

/// Returns the names of the applicable checks that produced no finding.
pub fn unmeasured(seen: &Observation, findings: &[Finding]) -> Vec<&'static str> {
    let members = seen.members.as_deref().unwrap_or_default();
    let of_several = OF_SEVERAL_MEMBERS.into_iter().filter(|_| members.len() > 1);
    OF_EACH_CLUSTER
        .into_iter()
        .chain(of_several)
        .filter(|check| !seen.is_kine && findings.iter().all(|finding| finding.check != *check))
        .collect()
}
