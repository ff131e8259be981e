//! A model of a cluster, and what `health` would measure in it.

use std::time::{Duration, Instant};

use crate::activity::{Activity, WAL_FSYNC};
use crate::failed_calls::REQUESTS;
use crate::health::observation::WriteAttempt;
use crate::health::timing::Latency;
use crate::health::{Check, Finding, Member, Metrics, Observation, Problem, Status, judge};
use crate::metrics::Sample;
use crate::quorum::majority;
use crate::{Id, Presence};

const SAMPLE: Duration = Duration::from_secs(2);
const NOW: i64 = 1_800_000_000;
pub(super) const DAY: i64 = 24 * 3600;
pub(super) const QUOTA: u64 = 2_000_000_000;

/// A member. All times are in seconds.
#[derive(Clone, Debug)]
pub(super) struct Machine {
    pub(super) is_learner: bool,
    pub(super) is_dead: bool,
    /// Whether no sync ever ends. The member still serves reads, because the cluster is idle.
    pub(super) has_hung_disk: bool,
    /// The duration of each sync during the sample.
    pub(super) syncs: Vec<f64>,
    /// To a majority for the leader, and to the leader for a follower.
    pub(super) round_trip: f64,
    /// Whether etcd's own probe of the round trip, which is rare, falls into the sample.
    pub(super) has_probed: bool,
    /// How long a shortage of CPU delays the responses.
    pub(super) delay: f64,
    pub(super) good_requests: u32,
    pub(super) failed_requests: u32,
    pub(super) uptime: f64,
    /// The changes that the member has seen after its first leader.
    pub(super) leader_changes: u32,
    pub(super) applied_index: u64,
    pub(super) revision: i64,
    pub(super) size: u64,
    pub(super) certificate_lifetime: i64,
    pub(super) certificate_left: i64,
}

/// The first living member leads, if there is a quorum.
#[derive(Clone, Debug)]
pub(super) struct Cluster(pub(super) Vec<Machine>);

impl Cluster {
    pub(super) fn sound(voters: usize) -> Self {
        let machine = Machine {
            is_learner: false,
            is_dead: false,
            has_hung_disk: false,
            syncs: vec![0.002; 20],
            round_trip: 0.001,
            has_probed: false,
            delay: 0.001,
            good_requests: 100,
            failed_requests: 0,
            uptime: 600.0,
            leader_changes: 0,
            applied_index: 100,
            revision: 50,
            size: QUOTA / 10,
            certificate_lifetime: 365 * DAY,
            certificate_left: 300 * DAY,
        };
        Self(vec![machine; voters])
    }

    /// Sets the syncs that a client causes which waits for each write, and then pauses. `times` has
    /// each member's time for a sync.
    pub(super) fn write(&mut self, times: &[f64], pause: f64) {
        let mut sorted = times.to_vec();
        sorted.sort_by(f64::total_cmp);
        let write = times[0].max(sorted[majority(times.len()) - 1]);
        for (machine, time) in self.0.iter_mut().zip(times) {
            let count = SAMPLE.as_secs_f64() / time.max(write + pause);
            machine.syncs = vec![*time; (count as usize).clamp(2, 40)];
        }
    }

    pub(super) fn findings(&self) -> Vec<Finding> {
        let mut members = Err(Problem::failed("connection refused"));
        if self.0.iter().any(|machine| !machine.is_dead) {
            members = Ok((0..self.0.len()).map(|place| self.member(place)).collect());
        }
        judge(&Observation {
            taken: NOW,
            writes: self.writes(),
            ..Observation::new(members, SAMPLE)
        })
    }

    /// The attempts at the first two living voters. A write needs the disks of a majority, and the
    /// disk of the member that was asked.
    fn writes(&self) -> Vec<WriteAttempt> {
        let voters = self.0.iter().filter(|machine| !machine.is_learner);
        let living = voters.clone().filter(|machine| !machine.is_dead);
        let syncing = living.clone().filter(|machine| !machine.has_hung_disk);
        let can_commit = syncing.count() >= majority(voters.count());

        let mut attempts = Vec::new();
        for (number, machine) in (1..=2).zip(living) {
            let fails = !can_commit || machine.has_hung_disk;
            let failure = fails.then(|| "no response".to_owned());
            attempts.push(WriteAttempt { member: format!("voter {number}"), failure });
            if !fails {
                break;
            }
        }
        attempts
    }

    /// The findings of one check, the worst first.
    pub(super) fn findings_of(&self, check: Check) -> Vec<Finding> {
        self.findings().into_iter().filter(|finding| finding.check == check).collect()
    }

    fn leader(&self) -> Option<usize> {
        let voters = self.0.iter().filter(|machine| !machine.is_learner);
        let living = voters.clone().filter(|machine| !machine.is_dead);
        if living.count() < majority(voters.count()) {
            return None;
        }
        self.0.iter().position(|machine| !machine.is_dead)
    }

    fn member(&self, place: usize) -> Member {
        let machine = &self.0[place];
        let leader = self.leader();
        let status = Status {
            version: "3.7.3".to_owned(),
            leader: leader.map(|leader| Id(leader as u64)),
            raft_term: 2,
            raft_index: machine.applied_index,
            raft_applied_index: machine.applied_index,
            revision: Some(machine.revision),
            db_size: machine.size,
            db_size_in_use: machine.size,
            db_size_quota: QUOTA,
            downgrade_target: None,
        };
        let metrics = Metrics {
            started: Some(NOW as f64 - machine.uptime),
            leader_changes: Some(f64::from(machine.leader_changes + 1)),
            activity: machine.activity(),
            ..Metrics::default()
        };
        let mut confirmation = machine.round_trip;
        if let Some(leader) = leader
            && leader != place
        {
            confirmation += self.0[leader].round_trip;
        }

        let mut member = Member {
            id: Id(place as u64),
            name: format!("m{}", place + 1),
            is_learner: machine.is_learner,
            client_urls: Vec::new(),
            peer_urls: Vec::new(),
            status: Ok(status),
            alarms: Vec::new(),
            read_seconds: leader.map(|_| confirmation).ok_or(Problem::failed("no leader")),
            metrics: Ok(metrics),
            certificate_end: Some(NOW + machine.certificate_left),
            certificate_start: Some(NOW + machine.certificate_left - machine.certificate_lifetime),
            has_unverified_auto_tls: false,
            delay_seconds: Some(machine.delay),
            confirmation_seconds: Some(confirmation),
            latency: Latency::default(),
            presence: Presence::Down,
            distance_seconds: 0.0,
        };
        if machine.is_dead {
            let refused = Problem::failed("connection refused");
            member.status = Err(refused.clone());
            member.read_seconds = Err(refused.clone());
            member.metrics = Err(refused);
        }
        member
    }
}

impl Machine {
    /// Goes through the text of the metrics, because the minimum counts of samples apply there.
    fn activity(&self) -> Activity {
        let start = Instant::now();
        let first = Sample::new(metrics_text(&[], 0, 0), start);
        let last = metrics_text(&self.syncs, self.good_requests, self.failed_requests);
        Activity {
            peer_round_trip_p99: self.has_probed.then_some(self.round_trip),
            ..Activity::new(&Sample::new(last, start + SAMPLE), Some(&first))
        }
    }
}

fn metrics_text(syncs: &[f64], good_requests: u32, failed_requests: u32) -> String {
    let mut text = String::new();
    for limit in (0..14).map(|power| f64::from(1 << power) / 1e3).chain([f64::INFINITY]) {
        let count = syncs.iter().filter(|time| **time <= limit).count();
        text += &format!("{WAL_FSYNC}_bucket{{le=\"{limit}\"}} {count}\n");
    }
    text += &format!("{WAL_FSYNC}_sum {}\n", syncs.iter().sum::<f64>());
    text += &format!("{WAL_FSYNC}_count {}\n", syncs.len());
    for (code, count) in [("OK", good_requests), ("Unavailable", failed_requests)] {
        text += &format!("{REQUESTS}{{grpc_code=\"{code}\",grpc_type=\"unary\"}} {count}\n");
    }
    text
}
