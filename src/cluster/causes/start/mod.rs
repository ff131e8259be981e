//! The causes that logs and a data directory show, above all why a member does not start or join.

mod case;
mod data;
mod environment;
mod gaps;
mod peers;
mod remedy;
mod slowness;

use self::case::Case;
pub use self::case::Sources;
use super::{Cause, Diagnosis, MEMBER_DOWN, NO_QUORUM};

type Rule = fn(&Case<'_>) -> Option<Cause>;

/// The first rule that applies names the cause of a member. Those whose remedy keeps the data come first: a full disk or a
/// wrong program also looks like damage.
const RULES: [Rule; 20] = [
    environment::unknown_flag,
    environment::port_in_use,
    environment::wrong_permissions,
    environment::newer_data,
    environment::wrong_list,
    environment::disk_full,
    data::removed,
    data::other_cluster,
    data::wal_corrupt,
    data::database_corrupt,
    data::snap_missing,
    data::database_behind,
    data::wal_missing,
    data::wiped,
    data::rolled_back,
    environment::other_error,
    peers::own_certificate,
    peers::url_changed,
    peers::alone,
    data::wal_torn,
];

impl Diagnosis {
    /// Adds what logs and files show to the diagnosis of the cluster.
    pub fn add(&mut self, sources: Sources<'_>) {
        let cases = sources.cases();
        let (mut found, mut of_others) = (Vec::new(), Vec::new());
        for case in &cases {
            // The errors that a broken member logs about its peers are symptoms.
            match first_cause(case) {
                Some(first) => found.push(first),
                None => {
                    self.gaps.extend(gaps::of_case(case));
                    of_others.extend(peers::of_others(case));
                }
            }
        }
        self.gaps.extend(gaps::of_sources(sources));
        found.sort_by_key(|(rank, _)| *rank);
        let mut causes = Vec::from_iter(found.into_iter().map(|(_, cause)| cause));
        of_others.sort_by_key(|it| it.id == peers::UNREACHABLE);
        for cause in of_others {
            if causes.iter().any(|it| it.member == cause.member) {
                continue;
            }
            match self.causes.iter_mut().find(|it| it.member == cause.member) {
                Some(live) if cause.id == peers::UNREACHABLE => {
                    live.evidence.extend(cause.evidence)
                }
                _ => causes.push(cause),
            }
        }
        self.causes
            .retain(|live| !causes.iter().any(|cause| explains(cause, live)));
        self.causes.splice(..0, causes);
        for case in &cases {
            slowness::add(case, &mut self.causes);
        }
    }
}

/// The cause with the place of its rule.
fn first_cause(case: &Case<'_>) -> Option<(usize, Cause)> {
    if !case.works() {
        return (0..)
            .zip(RULES)
            .find_map(|(rank, rule)| Some((rank, rule(case)?)));
    }
    // A member that has started a cluster of its own works, too.
    let cause = data::other_cluster(case).filter(|_| case.members.len() == 1)?;
    Some((0, cause))
}

/// Whether what the cluster shows is a symptom of the cause.
fn explains(cause: &Cause, live: &Cause) -> bool {
    let is_same_member = cause.member.is_some() && cause.member == live.member;
    match cause.id {
        peers::ALONE => live.id == NO_QUORUM || (is_same_member && live.id == MEMBER_DOWN),
        _ => is_same_member,
    }
}
