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
    if seen.is_kine {
        return Vec::new();
    }
    let members = seen.members.as_deref().unwrap_or_default();
    let mut checks = OF_EACH_CLUSTER.to_vec();
    if members.len() > 1 {
        checks.extend(OF_SEVERAL_MEMBERS);
    }
    checks.retain(|check| findings.iter().all(|finding| finding.check != *check));
    checks
}
