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
mod remedy;
mod resets;
mod running;
mod slow_start;
mod slowness;
mod transfers;

use self::case::Case;
pub use self::case::Sources;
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
const OF_OTHER_CLUSTER: [&str; 3] = ["cluster-id-mismatch", "empty-start", "forced-new-cluster"];

impl Diagnosis {
    /// Adds what logs and files show to the diagnosis of the cluster.
    pub fn add(&mut self, sources: Sources<'_>) {
        let cases = sources.cases();
        let mut found = Vec::new();
        let mut unexplained = Vec::new();
        for case in &cases {
            match first_cause(case) {
                Some((rank, mut cause)) => {
                    cause.evidence.extend(resets::loss_beside_peers(case));
                    self.causes.retain(|live| !explains(&cause, case, live));
                    found.push((rank, cause));
                }
                None => unexplained.push(case),
            }
        }
        found.sort_by_key(|(rank, _)| *rank);
        let mut causes: Vec<_> = found.into_iter().map(|(_, cause)| cause).collect();

        // Use only the logs of members without a cause, because a broken member's errors about its
        // peers are symptoms.
        let mut of_others: Vec<_> =
            unexplained.iter().flat_map(|it| peers::of_others(it)).collect();
        of_others.sort_by_key(|it| it.id == peers::UNREACHABLE);
        for cause in of_others {
            let is_about = |it: &Cause| it.member == cause.member;
            if causes.iter().any(is_about) {
                continue;
            }
            if cause.id != peers::UNREACHABLE {
                self.causes.retain(|it| !is_about(it));
            }
            match self.causes.iter_mut().find(|it| is_about(it)) {
                Some(live) => live.evidence.extend(cause.evidence),
                // List an unreachable peer last, because it may be stale or a symptom of a cause in
                // the cluster.
                None if cause.id == peers::UNREACHABLE => self.causes.push(cause),
                None => causes.push(cause),
            }
        }
        self.causes.splice(..0, causes);

        for case in &unexplained {
            transfers::add(case, &mut self.causes);
        }
        let is_receiver = |case: &Case<'_>| {
            self.causes.iter().any(|it| it.id == transfers::ID && it.member == case.name)
        };
        unexplained.retain(|case| !is_receiver(case));

        if let Some(seen) = sources.seen {
            self.gaps = live::gaps::find(seen, &self.findings, &self.causes);
        }
        for case in &cases {
            self.add_log(case);
            self.gaps.extend(gaps::of_loss(case));
            self.gaps.extend(open::order(case));
            self.gaps.extend(case.log.into_iter().flat_map(open::of_log));
        }

        transfers::put_full_disks_first(&mut self.causes);
        if sources.seen.is_none() {
            self.causes.extend(separate::of_logs(sources.logs));
        }
        for case in &unexplained {
            self.causes.extend(running::last_resort(case, &self.causes));
        }

        // List a forced start first, because it explains the removed members. It does not explain a
        // failed start, so then list it last.
        for case in &cases {
            let has_failed = case.log.is_some_and(LogOutput::has_failed);
            let position = if has_failed { self.causes.len() } else { 0 };
            self.causes.splice(position..position, resets::forced_start(case));
            self.gaps.extend(resets::earlier(case));
        }
        let empty = unexplained.iter().filter_map(|it| resets::empty_start(it));
        self.causes.splice(..0, empty);

        if self.causes.is_empty() {
            self.causes.extend(open::connection(sources));
            self.gaps.extend(cases.iter().flat_map(open::symptoms));
        }
        self.gaps.extend(unexplained.into_iter().flat_map(gaps::of_case));
        self.gaps.extend(gaps::of_sources(sources));

        self.drop_repetitions();
        self.notes = cases.iter().flat_map(|it| notes::of_case(it, self)).collect();
    }

    /// Drops the causes and gaps that a more specific cause already covers.
    fn drop_repetitions(&mut self) {
        let causes = &mut self.causes;
        if causes.iter().any(|it| OF_OTHER_CLUSTER.contains(&it.id)) {
            causes.retain(|it| it.id != separate::ID);
        }
        let transfers = causes.iter().filter(|it| it.id == transfers::ID);
        let lines: Vec<_> = transfers.flat_map(|it| &it.evidence).collect();
        self.gaps.retain(|gap| !lines.iter().any(|line| gap.subject.ends_with(*line)));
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

/// Returns the first matching cause, with the rank of its rule.
fn first_cause(case: &Case<'_>) -> Option<(usize, Cause)> {
    if case.is_contradicted() {
        return None;
    }
    if let Some(cause) = data::of_other_member(case) {
        return Some((0, cause));
    }
    if !case.works() {
        return RULES.iter().enumerate().find_map(|(rank, rule)| Some((rank, rule(case)?)));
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
    let is_same_member =
        case.listed.is_some_and(|it| live.member.as_deref() == Some(it.shown_name()));
    match cause.id {
        data::COPIED => live.member == cause.member,
        peers::ALONE => live.id == NO_QUORUM || (is_same_member && live.id == MEMBER_DOWN),
        _ => is_same_member,
    }
}
