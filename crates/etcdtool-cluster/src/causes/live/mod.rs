//! The rules for a running cluster. They depend only on the observation, so a saved observation
//! yields the same causes.

mod disk;
pub(super) mod gaps;
mod load;
mod network;
mod outages;
mod process;
mod subject;

use self::SymptomOf::{Leader, Nothing, Own};
use self::process::DEFRAGMENTATION;
use self::subject::Subject;
use super::{Cause, Diagnosis, MEMBER_DOWN, separate};
use crate::health::{Compared, Member, Observation, judge, leader};

/// Which earlier causes suppress a rule, because its finding would only be their symptom.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SymptomOf {
    Nothing,
    /// A cause at the same member, or in all members.
    Own,
    /// Like `Own`, plus a cause at the leader.
    Leader,
}

type Rule = (&'static str, fn(&Subject<'_>) -> Option<Cause>, SymptomOf);

/// The order matters: overload also looks like a CPU shortage, which in turn looks like a slow disk
/// and a slow network.
#[rustfmt::skip]
const RULES: &[Rule] = &[
    (MEMBER_DOWN,         outages::member_down,     Nothing),
    (DEFRAGMENTATION,     process::defragmentation, Own),
    ("disk-hangs",        disk::hangs,              Own),
    ("link-cut",          network::link_cut,        Leader),
    ("peer-port-blocked", network::port_blocked,    Leader),
    ("disk-slow",         disk::very_slow,          Own),
    ("login-storm",       load::logins,             Nothing),
    ("many-watchers",     load::watchers,           Nothing),
    ("large-ranges",      load::ranges,             Nothing),
    ("lease-flood",       load::leases,             Nothing),
    ("write-flood",       load::writes,             Leader),
    ("compaction",        process::compaction,      Leader),
    ("cpu-shortage",      process::cpu,             Own),
    ("disk-slow",         disk::slow,               Leader),
    ("peer-delay",        network::delay,           Leader),
    ("peer-loss",         network::loss,            Leader),
    ("slow-watcher",      load::slow_watcher,       Own),
    ("disk-stalled",      disk::stalled,            Own),
    ("clock-drift",       process::clock,           Nothing),
    ("peer-link-missing", network::link_missing,    Nothing),
];

#[cfg(test)]
pub(super) fn ids() -> impl Iterator<Item = &'static str> {
    RULES.iter().map(|(id, ..)| *id)
}

/// Causes that load every member, not only the one that they name.
const IN_ALL_MEMBERS: [&str; 3] = ["lease-flood", "write-flood", "compaction"];

pub(super) fn diagnose(seen: &Observation) -> Diagnosis {
    let findings = judge(seen);
    let lost_quorum = outages::no_quorum(seen);
    let has_rules = lost_quorum.is_none() && seen.proxy.is_none() && !seen.is_kine;
    let mut causes = Vec::new();
    causes.extend(lost_quorum);
    causes.extend(process::defragmenting_endpoint(seen));
    causes.extend(separate::of_endpoints(seen));
    causes.extend(outages::alarms(&findings));
    if has_rules {
        causes.extend(apply_rules(seen));
    } else {
        // A member that runs apart can be the reason for a lost quorum, and starting it would not
        // help.
        let members = seen.members.as_deref().unwrap_or_default();
        causes.splice(..0, members.iter().filter_map(separate::of_member));
    }
    let gaps = gaps::find(seen, &findings, &causes);
    Diagnosis { causes, gaps, notes: Vec::new(), findings }
}

fn apply_rules(seen: &Observation) -> Vec<Cause> {
    let members = seen.members.as_deref().unwrap_or_default();
    let leader = leader(members).map(|(leader, _)| leader);
    let compare = |member| Compared { member, members, leader };
    let mut all: Vec<_> = members.iter().map(compare).collect();
    // Every write waits for the leader, so its causes come first.
    all.sort_by_key(|it| !it.leads());
    let mut causes: Vec<Cause> = Vec::new();
    for &(id, rule, symptom_of) in RULES {
        for &compared in &all {
            let explains = |cause: &Cause| {
                let is_at = |it: &Member| cause.member == Some(it.shown_name());
                is_at(compared.member)
                    || IN_ALL_MEMBERS.contains(&cause.id)
                    || symptom_of == Leader && leader.is_some_and(is_at)
            };
            if symptom_of == Nothing || !causes.iter().any(explains) {
                causes.extend(rule(&Subject::new(id, compared, seen.taken)));
            }
        }
    }
    causes
}
