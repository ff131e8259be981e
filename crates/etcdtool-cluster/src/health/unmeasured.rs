//! The checks that apply to a cluster, but have no measurement.

use super::check::{Check, Measured};
use super::findings::Finding;
use super::observation::Observation;

/// Returns the names of the applicable checks that produced no finding.
pub fn unmeasured(seen: &Observation, findings: &[Finding]) -> Vec<&'static str> {
    if seen.is_kine {
        return Vec::new();
    }
    let members = seen.members.as_deref().unwrap_or_default();
    let of = |measured| Check::all().filter(move |check| check.measured() == measured);
    let mut checks: Vec<_> = of(Measured::InEachCluster).collect();
    if members.len() > 1 {
        checks.extend(of(Measured::WithSeveralMembers));
    }
    checks.retain(|check| findings.iter().all(|finding| finding.check != *check));
    checks.into_iter().map(Check::name).collect()
}
