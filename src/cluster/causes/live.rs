//! The rules for a running cluster.

use super::{Cause, Diagnosis, Gap, MEMBER_DOWN, NO_QUORUM, Step};
use crate::cluster::health::{Observation, has_quorum};

pub(super) fn diagnose(seen: &Observation) -> Diagnosis {
    let mut diagnosis = Diagnosis::default();
    let members = match &seen.members {
        Ok(members) => members,
        Err(problem) => {
            diagnosis.gaps.push(Gap {
                subject: format!("the cluster: {}", problem.reason),
                needs: "set --endpoints to a member that runs".to_owned(),
                is_essential: true,
            });
            return diagnosis;
        }
    };
    if !has_quorum(members) {
        let cause = Cause::new(NO_QUORUM, None, "the cluster has no quorum");
        diagnosis
            .causes
            .push(cause.now(Step::advice("start the members that are down")));
    }
    for member in members.iter().filter(|it| !it.is_up()) {
        let name = member.shown_name();
        let cause = Cause::new(MEMBER_DOWN, Some(name), format!("{name} does not respond"));
        diagnosis
            .causes
            .push(cause.now(Step::advice(format!("start {name}"))));
    }
    diagnosis
}
