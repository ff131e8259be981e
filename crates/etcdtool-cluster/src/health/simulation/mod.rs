//! A worse cluster never gets a better verdict: each test makes one value of one member worse, and
//! its check must not go from failing to passing.
//!
//! Comparisons between members can improve by design, so there are three exceptions:
//!
//! - A follower's disk becomes slower, and the leader's disk no longer stands out.
//! - The leader's round trip becomes longer, and explains a part of a follower's slow reads.
//! - A disk becomes so slow that it can explain half of a round trip.
//!
//! A restart resets a member's metrics, which these tests leave out: if the only member that has
//! counted many changes of the leader crashes too, that evidence is gone.

mod cluster;
mod limits;

use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use self::cluster::{Cluster, DAY, QUOTA};
use super::{Check, Finding, Level};

/// A cluster before and after one of its members has become worse.
struct Case {
    before: Cluster,
    after: Cluster,
    /// The index of that member. 0 is the leader.
    place: usize,
}

impl Case {
    fn new(before: Cluster, rng: &mut Rng) -> Self {
        Self { after: before.clone(), place: rng.usize(..before.0.len()), before }
    }
}

fn sound_cluster(rng: &mut Rng) -> Cluster {
    Cluster::sound([1, 3, 3, 5][rng.usize(..4)])
}

/// A number for which each order of magnitude is equally likely.
fn between(low: f64, high: f64, rng: &mut Rng) -> f64 {
    low * (high / low).powf(rng.f64())
}

fn failures(cluster: &Cluster, check: Check) -> Vec<Finding> {
    let mut findings = cluster.findings_of(check);
    findings.retain(|finding| finding.level >= Level::Unknown);
    findings
}

/// Fails if a case passes the check only after it has become worse, unless `may_vanish` accepts all
/// of its earlier failures.
fn assert_never_better(
    check: Check,
    new_case: impl Fn(&mut Rng) -> Case,
    may_vanish: fn(&Case, &Finding) -> bool,
) {
    let mut has_crossed_limit = false;
    for_each_seed(300, |rng| {
        let case = new_case(rng);
        let before = failures(&case.before, check);
        if failures(&case.after, check).is_empty() {
            let lost = before.iter().find(|finding| !may_vanish(&case, finding));
            assert!(lost.is_none(), "{lost:?} has vanished in {:#?}", case.after);
        } else {
            has_crossed_limit |= before.is_empty();
        }
    });
    assert!(has_crossed_limit, "no case makes the check {} fail", check.name());
}

fn no_exception(_: &Case, _: &Finding) -> bool {
    false
}

#[test]
fn slower_syncs() {
    let new_case = |rng: &mut Rng| {
        let mut case = Case::new(sound_cluster(rng), rng);
        let usual = between(0.001, 0.1, rng);
        let mut times =
            Vec::from_iter(case.before.0.iter().map(|_| usual * between(1.0, 2.0, rng)));
        if rng.bool() {
            times[0] = between(0.01, 0.5, rng);
        }
        let pause = 0.5 * rng.f64();
        case.before.write(&times, pause);
        times[case.place] *= between(1.0, 20.0, rng);
        case.after.write(&times, pause);
        case
    };
    let is_comparison =
        |case: &Case, finding: &Finding| case.place != 0 && finding.message.contains("the others");
    assert_never_better(Check::Disk, new_case, is_comparison);
}

#[test]
fn longer_round_trips_or_a_slower_disk_beside_them() {
    let new_case = |rng: &mut Rng| {
        let mut cluster = sound_cluster(rng);
        for machine in &mut cluster.0 {
            machine.round_trip = between(0.001, 0.5, rng);
            machine.has_probed = rng.u8(..4) == 0;
        }
        let mut case = Case::new(cluster, rng);
        let machine = &mut case.after.0[case.place];
        if rng.bool() {
            machine.round_trip *= between(1.0, 20.0, rng);
        } else {
            machine.syncs.fill(between(0.01, 0.3, rng));
        }
        case
    };
    let is_explained = |case: &Case, finding: &Finding| {
        let changed = &case.after.0[case.place];
        if changed.round_trip > case.before.0[case.place].round_trip {
            return case.place == 0 && finding.message.ends_with("the leader");
        }
        let number: usize = finding.member.as_ref().unwrap()[1..].parse().unwrap();
        let passes = if case.place == 0 { 2.0 } else { 1.0 };
        passes * changed.syncs[0] > case.after.0[number - 1].round_trip / 2.0
    };
    assert_never_better(Check::Network, new_case, is_explained);
}

#[test]
fn more_failed_requests() {
    let new_case = |rng: &mut Rng| {
        let mut cluster = sound_cluster(rng);
        for machine in &mut cluster.0 {
            machine.good_requests = between(1.0, 10_000.0, rng) as u32;
            machine.failed_requests = between(0.1, 50.0, rng) as u32;
        }
        let mut case = Case::new(cluster, rng);
        let machine = &mut case.after.0[case.place];
        machine.failed_requests += rng.u32(1..50);
        // Clients that wait for failing requests complete fewer good ones.
        machine.good_requests = rng.u32(..=machine.good_requests);
        case
    };
    assert_never_better(Check::Requests, new_case, no_exception);
}

#[test]
fn more_changes_of_the_leader() {
    let new_case = |rng: &mut Rng| {
        let mut cluster = sound_cluster(rng);
        let changes = rng.u32(..8);
        for machine in &mut cluster.0 {
            machine.leader_changes = changes;
        }
        let mut case = Case::new(cluster, rng);
        // The chosen member sees every change. The others may have caused some by crashing.
        for (place, machine) in case.after.0.iter_mut().enumerate() {
            if place == case.place {
                machine.leader_changes += rng.u32(1..4);
            } else if rng.bool() {
                machine.uptime *= rng.f64();
                machine.leader_changes = 0;
            }
        }
        case
    };
    assert_never_better(Check::Leader, new_case, no_exception);
}

#[test]
fn larger_database() {
    let new_case = |rng: &mut Rng| {
        let mut cluster = sound_cluster(rng);
        for machine in &mut cluster.0 {
            machine.size = rng.u64(..QUOTA);
        }
        let mut case = Case::new(cluster, rng);
        case.after.0[case.place].size += rng.u64(..QUOTA / 2);
        case
    };
    assert_never_better(Check::Space, new_case, no_exception);
}

#[test]
fn nearer_expiry() {
    let new_case = |rng: &mut Rng| {
        let mut cluster = sound_cluster(rng);
        for machine in &mut cluster.0 {
            machine.certificate_lifetime = between(1.0, 3650.0, rng) as i64 * DAY;
            machine.certificate_left = rng.i64(0..machine.certificate_lifetime);
        }
        let mut case = Case::new(cluster, rng);
        let machine = &mut case.after.0[case.place];
        machine.certificate_left -= rng.i64(1..machine.certificate_lifetime);
        case
    };
    assert_never_better(Check::Certificates, new_case, no_exception);
}

#[test]
fn more_dead_members() {
    let new_case = |rng: &mut Rng| {
        let mut cluster = sound_cluster(rng);
        let dead_share = rng.f64();
        for machine in &mut cluster.0 {
            machine.is_dead = rng.f64() < dead_share;
        }
        let mut case = Case::new(cluster, rng);
        case.after.0[case.place].is_dead = true;
        case
    };
    assert_never_better(Check::Quorum, new_case, no_exception);
}

#[test]
fn more_hung_disks() {
    let new_case = |rng: &mut Rng| {
        let mut cluster = sound_cluster(rng);
        let hung_share = rng.f64();
        for machine in &mut cluster.0 {
            machine.has_hung_disk = rng.f64() < hung_share;
        }
        let mut case = Case::new(cluster, rng);
        case.after.0[case.place].has_hung_disk = true;
        case
    };
    assert_never_better(Check::Quorum, new_case, no_exception);
}
