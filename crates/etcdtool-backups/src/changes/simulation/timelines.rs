//! Ordinary events are not taken for a restore, and a rollback is not taken for an ordinary event.

use std::collections::BTreeSet;
use std::time::Duration;

use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::checks::Outcomes;
use super::cluster::Origin;
use super::follower::Follower;
use super::job::Job;
use super::store::policy;
use super::{Fault, World};

const MINUTE: Duration = Duration::from_mins(1);

impl World {
    /// A world in which only `back_up` makes backups.
    fn without_follower(rng: &mut Rng) -> Self {
        let mut world = Self::new(rng);
        world.followers[0] = None;
        world.store.compares_writes = true;
        world
    }

    fn write(&mut self, count: usize) {
        (0..count).for_each(|_| self.cluster.write(0));
    }

    /// Runs `backup create` with the world's policy, at a time when no other job overlaps with it.
    fn back_up(&mut self, rng: &mut Rng) {
        self.cluster.clock.real += 3_600_000;
        let job = Job::begin(&self.cluster, &mut self.store, rng);
        self.cluster.clock.real += 10_000;
        assert!(job.finish(&self.cluster, &mut self.store));
        if let Some(policy) = self.policy.clone() {
            self.prune(&policy, Some(job.backup.name), &mut Outcomes::default());
        }
    }

    /// Restores an earlier state. False if the restored cluster has another ID.
    fn restore(&mut self, rng: &mut Rng) -> bool {
        self.followers.iter_mut().flatten().for_each(|follower| follower.disconnect(&self.cluster));
        self.cluster.replace(Origin::Restore, rng);
        self.cluster.id() == 1
    }

    fn count_timelines(&self) -> usize {
        let view = self.store.view(1, self.cluster.clock.read());
        BTreeSet::from_iter(view.catalog.backups().iter().map(|it| it.timeline)).len()
    }
}

#[test]
fn member_that_has_caught_up_from_a_snapshot_is_no_restore() {
    for_each_seed(100, |rng| {
        let mut world = World::without_follower(rng);
        for _ in 0..6 {
            world.write(rng.usize(..5));
            world.cluster.elect();
            if rng.bool() {
                world.cluster.catch_up_from_snapshot();
            }
            world.back_up(rng);
            assert_eq!(world.count_timelines(), 1);
        }
    });
}

#[test]
fn restored_cluster_that_overtakes_the_old_one_stays_one_timeline() {
    for_each_seed(100, |rng| {
        let mut world = World::without_follower(rng);
        world.policy = rng.bool().then(|| policy(rng.usize(1..4).try_into().unwrap(), None));
        world.write(rng.usize(1..20));
        world.cluster.grant_leases(rng.i64(10..40));
        world.back_up(rng);
        if !world.restore(rng) {
            return;
        }
        // The first two backups stay behind the old cluster, since they have no write in common
        // that could serve as evidence.
        world.back_up(rng);
        for round in 0..8 {
            world.write(rng.usize(2..12));
            if round > 0 {
                world.cluster.grant_leases(rng.i64(0..25));
                world.cluster.elect();
            }
            if rng.bool() {
                world.cluster.compact(world.cluster.state().revision);
            }
            world.back_up(rng);
            assert_eq!(world.count_timelines(), 2);
        }
    });
}

#[test]
fn follower_shows_that_a_restored_cluster_has_overtaken_the_old_one() {
    for_each_seed(50, |rng| {
        let mut world = World::new(rng);
        world.followers[0] = Some(Follower::with_snapshots_every(MINUTE));
        world.cluster.grant_leases(40);
        world.run(MINUTE, &[], rng);
        if !world.restore(rng) {
            return;
        }
        for _ in 0..6 {
            world.run(MINUTE, &[], rng);
            world.cluster.grant_leases(25);
            world.cluster.elect();
        }
        assert!(world.count_timelines() <= 2);
    });
}

#[test]
fn rollback_keeps_the_last_backup_of_the_restored_cluster() {
    for_each_seed(100, |rng| {
        let mut world = World::without_follower(rng);
        world.policy = Some(policy(1, None));
        world.write(rng.usize(1..30));
        world.cluster.grant_leases(50);
        // The compaction leaves nothing under the revisions that only the restored cluster has
        // written.
        world.write(rng.usize(30..60));
        world.cluster.compact(world.cluster.state().revision);
        world.back_up(rng);
        if !world.restore(rng) {
            return;
        }
        for _ in 0..rng.usize(1..4) {
            world.back_up(rng);
            world.write(rng.usize(..4));
        }
        let last = *world.store.snapshots.keys().next_back().unwrap();
        world.cluster.replace(Origin::WayBack, rng);
        for _ in 0..3 {
            world.back_up(rng);
            world.write(rng.usize(..4));
            assert!(world.store.snapshots.contains_key(&last));
        }
    });
}

#[test]
fn backup_that_is_deleted_by_hand_hides_no_rollback() {
    for_each_seed(50, |rng| {
        let mut world = World::without_follower(rng);
        world.policy = None;
        world.cluster.grant_leases(50);
        world.write(rng.usize(30..60));
        world.cluster.compact(world.cluster.state().revision);
        world.back_up(rng);
        if !world.restore(rng) {
            return;
        }
        world.back_up(rng);
        world.cluster.replace(Origin::WayBack, rng);
        world.back_up(rng);
        let first = *world.store.snapshots.keys().next_back().unwrap();
        world.write(3);
        world.back_up(rng);
        world.store.snapshots.remove(&first);
        assert_eq!(world.count_timelines(), 3);
    });
}

#[test]
fn files_after_a_rollback_do_not_continue_those_of_the_restored_cluster() {
    for_each_seed(100, |rng| {
        let mut world = World::new(rng);
        world.policy = None;
        world.followers[0] = Some(Follower::with_snapshots_every(Duration::MAX));
        world.run(MINUTE / 2, &[], rng);
        world.cluster.grant_leases(30);
        world.run(MINUTE, &[], rng);
        if !world.restore(rng) {
            return;
        }
        world.run(MINUTE, &[], rng);
        world.inject(Fault::Replaced(Origin::WayBack), &mut Outcomes::default(), rng);
        let abandoned = world.followers[0]
            .iter()
            .flat_map(|it| &it.outbox)
            .chain(&world.store.files)
            .map(|it| it.name.id);
        let abandoned = BTreeSet::from_iter(abandoned);
        world.write(40);
        world.cluster.compact(world.cluster.state().revision);
        if rng.bool() {
            world.followers[0] = Some(Follower::with_snapshots_every(Duration::MAX));
        }
        world.run(3 * MINUTE, &[], rng);
        let view = world.store.view(1, world.cluster.clock.read());
        let files = view.changes.present_lineage(None).files;
        assert!(!files.is_empty() && files.iter().all(|it| !abandoned.contains(&it.id)));
    });
}

#[test]
fn files_after_an_ordinary_gap_continue_those_of_a_restored_cluster() {
    for_each_seed(50, |rng| {
        let mut world = World::new(rng);
        world.policy = None;
        world.cluster.grant_leases(30);
        world.run(MINUTE, &[], rng);
        if !world.restore(rng) {
            return;
        }
        world.run(MINUTE, &[], rng);
        let before = world.store.files.last().unwrap().name;
        world.followers[0] = Some(Follower::new());
        world.write(40);
        world.cluster.compact(world.cluster.state().revision);
        world.run(MINUTE, &[], rng);
        let view = world.store.view(1, world.cluster.clock.read());
        assert!(view.changes.present_lineage(None).files.contains(&before));
    });
}
