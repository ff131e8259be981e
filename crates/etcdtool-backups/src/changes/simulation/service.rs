//! A follower that keeps running saves the present again by itself: its backup is complete, and its
//! status is good.

use std::time::Duration;

use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::checks::Outcomes;
use super::follower::{Follower, INTERVAL};
use super::store::policy;
use super::{Fault, World};
use crate::changes::{ChangeStatus, RouteTarget};

/// Only the first snapshot is a regular one.
fn world(rng: &mut Rng) -> World {
    let mut world = World::new(rng);
    world.followers[0] = Some(Follower::with_snapshots_every(Duration::MAX));
    world.policy = None;
    world.run(Duration::from_mins(1), &[], rng);
    world
}

impl World {
    pub(super) fn run(&mut self, time: Duration, faults: &[Fault], rng: &mut Rng) {
        let end = self.cluster.clock.real + time.as_millis() as i64;
        while self.cluster.clock.real < end {
            self.step(faults, &mut Outcomes::default(), rng);
        }
    }

    /// Lets the follower work without new writes. The status must be good then, and a restore must
    /// have the last write.
    fn settle(&mut self, rng: &mut Rng) -> ChangeStatus {
        for _ in 0..100 {
            self.pass(1000, rng);
            let follower = self.followers[0].as_mut().unwrap();
            follower.work(&self.cluster, &mut self.store, rng);
        }
        let now = self.cluster.clock.read();
        let view = self.store.view(self.cluster.id(), now);
        let max_lag = Duration::from_millis(2 * INTERVAL as u64);
        let status = view.changes.status(now / 1000, Some(max_lag)).unwrap();
        assert!(status.is_ok, "{status:?}");
        assert_eq!(view.restore(RouteTarget::default()).unwrap().state, self.cluster.state());
        status
    }
}

#[test]
fn store_that_is_away_for_an_hour_leaves_no_gap() {
    for_each_seed(10, |rng| {
        let mut world = world(rng);
        let start = world.cluster.clock.real;
        world.store.is_away = true;
        for _ in 0..12 {
            world.run(Duration::from_mins(5), &[], rng);
            // As Kubernetes does, so that a follower could not read these changes again.
            world.cluster.compact(world.cluster.state().revision - 50);
        }
        let end = world.cluster.clock.real;
        let status = world.store.view(1, end).changes.status(end / 1000, None);
        assert!(!status.unwrap().is_ok);
        world.store.is_away = false;
        let periods = world.settle(rng).periods;
        assert!(
            matches!(periods[..], [period] if period.from < start && end < period.to),
            "{periods:?}"
        );
        for _ in 0..20 {
            world.checks(1).run(&mut Outcomes::default(), rng);
        }
    });
}

#[test]
fn follower_mends_a_chain_with_lost_or_damaged_files() {
    let mut snapshots = 0;
    for_each_seed(200, |rng| {
        let mut world = world(rng);
        let faults = [Fault::LostFile, Fault::DamagedFile, Fault::Expiry];
        world.run(Duration::from_secs(90), &faults, rng);
        world.store.check();
        world.settle(rng);
        snapshots += world.store.snapshots.len();
    });
    assert!(snapshots > 300, "{snapshots}");
}

#[test]
fn whole_chain_needs_no_further_snapshot() {
    for_each_seed(50, |rng| {
        let mut world = world(rng);
        world.settle(rng);
        assert_eq!(world.store.snapshots.len(), 1);
    });
}

#[test]
fn limit_for_changes_also_limits_the_files() {
    for_each_seed(10, |rng| {
        let mut world = World::new(rng);
        world.followers[0] = Some(Follower::with_snapshots_every(Duration::from_secs(20)));
        world.policy = Some(policy(1, Some(300)));
        world.run(Duration::from_secs(1000), &[], rng);
        let from = world.settle(rng).periods[0].from;
        let age = (world.cluster.clock.real - from) / 1000;
        assert!((300..600).contains(&age), "{age}");
    });
}
