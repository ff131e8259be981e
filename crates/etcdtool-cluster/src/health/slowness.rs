//! Finds members that slow requests down. Each finding names a cause that was measured separately:
//! CPU, disk or network. The rules of `diagnose` use the same comparisons.
//!
//! Every write waits for the leader, so a slow leader is a warning. A follower slows only its own
//! clients, so it is a note unless its disk is very slow.

use etcdtool_client::base::Suggestion;

use super::check::Check;
use super::findings::{Finding, Level, readable};
use super::observation::{Member, Observation};
use super::replication;
use crate::thresholds::{
    DELAY, LEADER_WAL_FSYNC_FLOOR, Severity, Threshold, WAL_FSYNC_FLOOR, WAL_FSYNC_MEAN,
};

/// A member is an outlier if it is this many times slower than every other. This is a ratio because
/// all members are slow if they share a busy machine.
const MIN_RATIO: f64 = 4.0;
/// The number of unapplied log entries above which reads are assumed to wait for them.
const MAX_BACKLOG: u64 = 100;

type Measure = fn(&Member) -> Option<f64>;

const CPU: Measure = |member| member.delay_seconds;
const MEAN_SYNC: Measure = |member| member.metrics.as_ref().ok()?.activity.wal_fsync_mean;
/// The slower a disk is, the fewer syncs it completes, so this also works with too few for a mean.
const DISK: Measure =
    |member| MEAN_SYNC(member).or(member.metrics.as_ref().ok()?.activity.wal_fsync_typical);

pub(super) fn check(seen: &Observation, round_trip: Threshold) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let leader = replication::leader(members).map(|(leader, _)| leader);
    let mut findings = Vec::new();
    for member in members.iter().filter(|it| !it.is_learner) {
        let compared = Compared { member, members, leader };
        findings.extend(compared.cpu());
        findings.extend(compared.disk());
        findings.extend(compared.network(round_trip));
    }
    let learners = members.iter().filter(|it| it.is_learner);
    findings.extend(learners.filter_map(|it| very_slow_disk(it, WAL_FSYNC_FLOOR)));
    findings
}

/// A member together with the members that it is compared with.
#[derive(Clone, Copy)]
pub(crate) struct Compared<'a> {
    pub(crate) member: &'a Member,
    pub(crate) members: &'a [Member],
    pub(crate) leader: Option<&'a Member>,
}

impl Compared<'_> {
    /// Returns the member's response delay and the others' median if it is short of CPU. Uses the
    /// median because two of five members can be slow at once.
    pub(crate) fn cpu_shortage(&self) -> Option<[f64; 2]> {
        let mut others: Vec<_> = self.others(CPU).map(|(_, it)| it).collect();
        others.sort_by(f64::total_cmp);
        self.delay_beyond(*others.get(others.len() / 2)?)
    }

    fn delay_beyond(&self, others: f64) -> Option<[f64; 2]> {
        let delay = CPU(self.member)?;
        let is_short = DELAY.severity(delay) != Severity::Normal && delay > others * MIN_RATIO;
        is_short.then_some([delay, others])
    }

    /// Returns the member's sync time if it is slow, and whether it is an outlier among the
    /// members.
    pub(crate) fn slow_syncs(&self) -> Option<(f64, bool)> {
        let sync = DISK(self.member).filter(|it| *it >= WAL_FSYNC_MEAN.warning)?;
        let stands_out = self.slowest_sync_of_others().is_some_and(|it| sync > it * MIN_RATIO);
        Some((sync, stands_out))
    }

    pub(crate) fn slowest_sync_of_others(&self) -> Option<f64> {
        self.slowest_other(DISK)
    }

    /// Estimates the round-trip time from read times, and names the other end. The leader confirms
    /// a read with one round trip to a majority, and a follower asks the leader. etcd's own metric
    /// is updated only every 30 seconds.
    pub(crate) fn round_trip(&self) -> Option<(f64, &'static str)> {
        let own = self.member.confirmation_seconds?;
        Some(if self.leads() {
            (own, "a majority of the members")
        } else {
            (own - self.leader?.confirmation_seconds?, "the leader")
        })
    }

    pub(crate) fn leads(&self) -> bool {
        self.leader.is_some_and(|it| it.id == self.member.id)
    }

    fn cpu(&self) -> Option<Finding> {
        if let Some([own, others]) = self.delay_beyond(self.slowest_other(CPU)?) {
            let own = readable(own);
            let others = readable(others);
            let message = format!(
                "is short of CPU: its responses are typically delayed by {own}, compared with at most {others} for the others"
            );
            return Some(self.outlier(Check::Cpu, &message, CPU));
        }
        if !self.leads() {
            return None;
        }
        let own = readable(CPU(self.member)?);
        let message = format!("is the leader, and its responses are typically delayed by {own}");
        Some(Finding::of(self.member, Level::Ok, Check::Cpu, message))
    }

    fn disk(&self) -> Option<Finding> {
        let limit = if self.leads() { LEADER_WAL_FSYNC_FLOOR } else { WAL_FSYNC_FLOOR };
        // Prefer the comparison's warning, because it names a faster member to move the leader to.
        match self.compare_disk() {
            Some(finding) if finding.level == Level::Warn => Some(finding),
            note => very_slow_disk(self.member, limit).or(note),
        }
    }

    fn compare_disk(&self) -> Option<Finding> {
        let (sync, stands_out) = self.slow_syncs()?;
        let message = format!("takes {} on average to sync its log to disk", readable(sync));
        let finding = if stands_out && let Some(slowest) = self.slowest_sync_of_others() {
            let message = format!("{message}, while the others take at most {}", readable(slowest));
            self.outlier(Check::Disk, &message, DISK)
        } else {
            Finding::of(self.member, Level::Note, Check::Disk, message)
                .command(Suggestion::on_cluster("diagnose"))
        };
        // A quiet cluster on modest disks has few syncs for good.
        Some(if MEAN_SYNC(self.member).is_none() { finding.aside() } else { finding })
    }

    fn network(&self, limit: Threshold) -> Option<Finding> {
        let own = self.member.confirmation_seconds?;
        let (time, partner) = self.round_trip()?;
        // A disk counts only if it explains half, because it would otherwise hide a slow network.
        if self.members.iter().any(is_slow_by_itself) || self.wait_for_disks() > time / 2.0 {
            return None;
        }

        let level = if self.leads() {
            Level::Warn
        } else {
            // Halve the time, because a read may also wait for an earlier read's round trip.
            Level::from(limit.severity(own / 2.0 - (own - time))).max(Level::Note)
        };
        let message = format!("takes about {} for a round trip to {partner}", readable(time));
        let finding = Finding::of(self.member, level, Check::Network, message);
        (time >= limit.warning).then(|| finding.command(Suggestion::on_cluster("diagnose")))
    }

    /// How long a round trip can wait for slow disks. A member handles no message during a sync,
    /// and a round trip passes the leader twice and a follower once.
    fn wait_for_disks(&self) -> f64 {
        let slow_sync = |member: &Member| {
            MEAN_SYNC(member).filter(|sync| *sync >= WAL_FSYNC_MEAN.warning).unwrap_or(0.0)
        };
        let leader_id = self.leader.map(|leader| leader.id);
        let followers = self.members.iter().filter(|it| Some(it.id) != leader_id);
        2.0 * self.leader.map_or(0.0, slow_sync) + followers.map(slow_sync).fold(0.0, f64::max)
    }

    fn others(&self, measure: Measure) -> impl Iterator<Item = (&Member, f64)> {
        let others = self.members.iter().filter(|it| it.id != self.member.id && !it.is_learner);
        others.filter_map(move |it| Some((it, measure(it)?)))
    }

    fn slowest_other(&self, measure: Measure) -> Option<f64> {
        self.others(measure).map(|(_, it)| it).reduce(f64::max)
    }

    fn outlier(&self, check: Check, message: &str, measure: Measure) -> Finding {
        let fastest = self.others(measure).min_by(|one, other| one.1.total_cmp(&other.1));
        match fastest {
            Some((fastest, _)) if self.leads() => {
                let message = format!("is the leader, but {message}");
                let finding = Finding::of(self.member, Level::Warn, check, message);
                finding.command(Suggestion::on_cluster("move-leader").arg(fastest.shown_name()))
            }
            _ => Finding::of(self.member, Level::Note, check, message)
                .command(Suggestion::on_cluster("diagnose")),
        }
    }
}

/// Warns if most syncs are so slow that the other members' disks do not matter.
fn very_slow_disk(member: &Member, limit: Threshold) -> Option<Finding> {
    let floor = member.metrics.as_ref().ok()?.activity.wal_fsync_floor?;
    if limit.severity(floor) == Severity::Normal {
        return None;
    }
    let message = format!("usually takes more than {} to sync its log", readable(floor));
    let finding = Finding::of(member, Level::Warn, Check::Disk, message);
    Some(finding.command(Suggestion::on_cluster("diagnose")))
}

/// Whether reads wait for log entries that the member has not applied.
pub(crate) fn has_backlog(member: &Member) -> bool {
    let status = member.status.as_ref();
    status.is_ok_and(|it| it.raft_index.saturating_sub(it.raft_applied_index) > MAX_BACKLOG)
}

/// Whether something other than the network and the disk may be delaying the member's reads.
fn is_slow_by_itself(member: &Member) -> bool {
    has_backlog(member)
        || (member.status.is_ok() && member.metrics.is_err())
        || CPU(member).is_some_and(|it| it >= DELAY.warning)
}
