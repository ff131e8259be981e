//! The causes that logs and a data directory show, above all why a member does not start or join.

mod case;
mod checked;
mod data;
mod deployment;
mod environment;
mod gaps;
mod handshakes;
mod messages;
mod notes;
mod open;
mod peers;
mod rank;
mod remedy;
mod resets;
mod running;
mod slow_start;
mod slowness;
mod transfers;

use std::cmp::Reverse;

use self::case::Case;
pub use self::case::Sources;
use self::rank::Rank;
use super::{Cause, Diagnosis, MEMBER_DOWN, NO_QUORUM, live, separate};
use crate::logs::{LogEvent, LogOutput};

type Rule = fn(&Case<'_>) -> Option<Cause>;

/// The first matching rule determines a member's cause. Rules whose remedy keeps the data come
/// first, because a full disk or the wrong etcd binary can also look like damage.
const RULES: &[Rule] = &[
    environment::unknown_flag,
    environment::port_in_use,
    environment::wrong_permissions,
    environment::newer_data,
    messages::unresolved,
    environment::wrong_list,
    environment::disk_full,
    messages::failure,
    data::removed,
    data::other_cluster,
    data::wal_corrupt,
    data::database_corrupt,
    messages::inconsistent,
    data::snap_missing,
    data::database_behind,
    data::wal_missing,
    data::wiped,
    data::rolled_back,
    handshakes::of_start,
    messages::other_failure,
    environment::other_error,
    peers::own_certificate,
    peers::url_changed,
    peers::alone,
    messages::blocker,
    data::wal_torn,
    data::other_timeline,
    slow_start::opens_database,
];

/// The causes that explain why a member has a different cluster ID.
const OF_OTHER_CLUSTER: [&str; 3] =
    [data::OTHER_CLUSTER, resets::EMPTY_START, resets::FORCED_START];

impl Diagnosis {
    /// Adds what logs and files show to the diagnosis of the cluster.
    pub fn add(&mut self, sources: Sources<'_>) {
        let cases = sources.cases();
        let mut unexplained = self.add_member_causes(&cases);

        for case in &unexplained {
            transfers::add(case, &mut self.causes);
        }
        unexplained.retain(|case| !transfers::is_receiver(case, &self.causes));

        if let Some(seen) = sources.seen {
            self.gaps = live::gaps::find(seen, &self.findings, &self.causes);
        }
        for case in &cases {
            self.add_log(case);
            self.gaps.extend(gaps::of_loss(case));
            self.gaps.extend(open::order(case));
            if let Some(log) = case.log {
                self.gaps.extend(open::of_log(log, &self.causes));
            }
        }

        transfers::put_full_disks_first(&mut self.causes);
        if sources.seen.is_none() {
            self.causes.extend(separate::of_logs(sources.logs));
        }
        for case in &unexplained {
            self.causes.extend(running::last_resort(case, &self.causes));
        }
        self.add_resets(&cases, &unexplained);

        if self.causes.is_empty() {
            self.causes.extend(open::connection(sources));
            self.gaps.extend(cases.iter().flat_map(open::symptoms));
        }
        self.gaps.extend(unexplained.into_iter().flat_map(gaps::of_case));
        self.gaps.extend(gaps::of_sources(sources));

        self.drop_explained_split();
        self.notes = cases.iter().flat_map(|it| notes::of_case(it, self)).collect();
    }

    /// Adds the reasons why members do not start or join, and drops the symptoms that they explain.
    /// Returns the members whose own log and files show no cause.
    fn add_member_causes<'a>(&mut self, cases: &'a [Case<'a>]) -> Vec<&'a Case<'a>> {
        let mut found = Vec::new();
        let mut unexplained = Vec::new();
        for case in cases {
            let Some((rule, mut cause)) = first_cause(case) else {
                unexplained.push(case);
                continue;
            };
            cause.evidence.extend(resets::loss_beside_peers(case));
            self.causes.retain(|live| !explains(&cause, case, live));
            found.push((Rank::OwnSources { rule }, cause));
        }

        // Use only the logs of members without a cause, because a broken member's errors about its
        // peers are symptoms.
        let (unreachable, faults): (Vec<_>, Vec<_>) = unexplained
            .iter()
            .flat_map(|case| peers::of_others(case))
            .partition(|cause| cause.id == peers::UNREACHABLE);
        for cause in faults {
            if !has_same_member(&found, &cause) {
                self.causes.retain(|live| live.member != cause.member);
                found.push((Rank::PeerLog, cause));
            }
        }
        for cause in unreachable {
            if !has_same_member(&found, &cause) {
                self.add_unreachable_peer(cause);
            }
        }

        rank::insert(&mut self.causes, found);
        unexplained
    }

    /// Adds the evidence to the peer's known cause. Without one, lists the peer last, because the
    /// report may be stale or a symptom of a cause in the cluster.
    fn add_unreachable_peer(&mut self, cause: Cause) {
        match self.causes.iter_mut().find(|known| known.member == cause.member) {
            Some(known) => known.evidence.extend(cause.evidence),
            None => self.causes.push(cause),
        }
    }

    /// Adds the starts with `--force-new-cluster` or without data.
    fn add_resets(&mut self, cases: &[Case<'_>], unexplained: &[&Case<'_>]) {
        let mut found = Vec::new();
        for (index, case) in cases.iter().enumerate() {
            if let Some(cause) = resets::forced_start(case) {
                let rank = if case.log.is_some_and(LogOutput::has_failed) {
                    Rank::FailedForcedStart
                } else {
                    Rank::ForcedStart { log: Reverse(index) }
                };
                found.push((rank, cause));
            }
            self.gaps.extend(resets::earlier(case));
        }

        for case in unexplained {
            if let Some(cause) = resets::empty_start(case) {
                found.push((Rank::EmptyStart, cause));
            }
        }
        rank::insert(&mut self.causes, found);
    }

    /// Drops the general cause that members form separate clusters, if another cause explains why.
    fn drop_explained_split(&mut self) {
        if self.causes.iter().any(|cause| OF_OTHER_CLUSTER.contains(&cause.id)) {
            self.causes.retain(|cause| cause.id != separate::ID);
        }
    }

    /// Adds the causes in a running member's log, and drops the gaps that ask for that log.
    fn add_log(&mut self, case: &Case<'_>) {
        running::add(case, &mut self.causes);
        slowness::add(case, &mut self.causes);
        if case.log.is_none() {
            return;
        }
        for cause in self.causes.iter_mut().filter(|it| it.member == case.name) {
            let request = live::gaps::details(cause);
            self.gaps.retain(|gap| Some(gap) != request.as_ref());
            if cause.id == MEMBER_DOWN {
                cause.evidence.extend(case.line(LogEvent::Stop));
            }
        }
    }
}

/// Whether `found` already has a cause about the member that `cause` is about.
fn has_same_member(found: &[(Rank, Cause)], cause: &Cause) -> bool {
    found.iter().any(|(_, known)| known.member == cause.member)
}

/// Returns the first matching cause, with the index of its rule.
fn first_cause(case: &Case<'_>) -> Option<(usize, Cause)> {
    if case.is_contradicted() {
        return None;
    }
    if let Some(cause) = data::of_other_member(case) {
        return Some((0, cause));
    }
    if !case.works() {
        return RULES.iter().enumerate().find_map(|(index, rule)| Some((index, rule(case)?)));
    }
    // A member that has bootstrapped its own cluster also appears to work, so still check for that.
    if case.members.len() != 1 {
        return None;
    }
    Some((0, data::other_cluster(case)?))
}

/// Whether `live`, a cause found in the running cluster, is only a symptom of `cause`.
fn explains(cause: &Cause, case: &Case<'_>, live: &Cause) -> bool {
    // Compare by `shown_name`, because the cluster has no name for a member that never started.
    let is_same_member = case.listed.is_some_and(|it| live.member == Some(it.shown_name()));
    match cause.id {
        data::COPIED => live.member == cause.member,
        peers::ALONE => live.id == NO_QUORUM || (is_same_member && live.id == MEMBER_DOWN),
        _ => is_same_member,
    }
}
