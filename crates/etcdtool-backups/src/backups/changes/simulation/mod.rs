//! Random histories of a cluster, its followers and their store. After each step, a restore gives the true state of its time or
//! names the gap, and `backup status` claims only what a restore delivers.
//!
//! `tests/cli/maintenance/backup/follow/` shows that etcd behaves as `cluster.rs` does.

mod checks;
mod cluster;
mod follower;
mod service;
mod store;

use fastrand::Rng;

use self::checks::{Checks, Outcomes};
use self::cluster::Cluster;
use self::follower::Follower;
use self::store::{Store, StoredSnapshot, policy};
use crate::backups::catalog::{BackupName, RetentionPolicy};
use crate::backups::changes::ChangeFile;
use crate::base::simulation::for_each_seed_in_parallel;

const START: i64 = 1_800_000_000_000;
const STEPS: usize = 30;
/// In milliseconds.
const CLOCK_ERRORS: [i64; 9] = [0, 0, 0, 500, -5_000, 40_000, -40_000, 300_000, 3_600_000];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    Compaction,
    Restore,
    Kill,
    Disconnect,
    SecondFollower,
    ClockJump,
    StoreOutage,
    LostFile,
    DamagedFile,
    Expiry,
    OtherBackup,
    Prune,
}

#[rustfmt::skip]
const FAULTS: [Fault; 12] = [
    Fault::Compaction, Fault::Restore, Fault::Kill, Fault::Disconnect, Fault::SecondFollower, Fault::ClockJump,
    Fault::StoreOutage, Fault::LostFile, Fault::DamagedFile, Fault::Expiry, Fault::OtherBackup, Fault::Prune,
];

struct World {
    cluster: Cluster,
    store: Store,
    followers: [Option<Follower>; 2],
    /// For each follower, the true time up to which it does nothing.
    paused_until: [i64; 2],
    /// The --keep options of the followers.
    policy: Option<RetentionPolicy>,
    /// The faults so far.
    faults: Vec<Fault>,
}

impl World {
    fn new(rng: &mut Rng) -> Self {
        Self {
            cluster: Cluster::new(START),
            store: Store::default(),
            followers: [Some(Follower::new()), None],
            paused_until: [0; 2],
            policy: rng.bool().then(|| random_policy(rng)),
            faults: Vec::new(),
        }
    }

    fn checks(&self, cluster: u64) -> Checks<'_> {
        let has = |faults: &[Fault]| self.faults.iter().any(|fault| faults.contains(fault));
        Checks {
            truth: &self.cluster,
            store: &self.store,
            cluster,
            view: self.store.view(cluster, self.cluster.clock.read()),
            is_one_chain: !has(&[Fault::SecondFollower, Fault::LostFile, Fault::Expiry])
                && !self.cluster.clock.was_far_ahead(),
        }
    }

    fn step(&mut self, faults: &[Fault], outcomes: &mut Outcomes, rng: &mut Rng) {
        for _ in 0..rng.u8(..3) {
            self.cluster.clock.real += rng.i64(1..3000);
            self.cluster.write(rng.i64(0..2));
        }
        self.cluster.clock.real += rng.i64(1..3000);
        if rng.u8(..4) == 0
            && let Some(&fault) = rng.choice(faults)
        {
            self.faults.push(fault);
            self.inject(fault, outcomes, rng);
        }
        for place in 0..2 {
            self.cluster.clock.real += rng.i64(1..2000);
            if self.cluster.clock.real >= self.paused_until[place]
                && let Some(follower) = &mut self.followers[place]
                && let Some(named) = follower.work(&self.cluster, &mut self.store, rng)
                && let Some(policy) = self.policy.clone()
            {
                self.prune(&policy, Some(named), outcomes);
            }
        }
    }

    fn inject(&mut self, fault: Fault, outcomes: &mut Outcomes, rng: &mut Rng) {
        let (cluster, store) = (&mut self.cluster, &mut self.store);
        let revision = rng.i64(1..=cluster.state().revision);
        let (file, snapshot) = (rng.choice(0..store.files.len()), rng.usize(..8));
        let pause = cluster.clock.real + rng.i64(0..60_000);
        match fault {
            Fault::Compaction if rng.bool() => cluster.compact(revision),
            Fault::Compaction => cluster.compact(cluster.state().revision),
            Fault::Restore => {
                let followers = self.followers.iter_mut().flatten();
                followers.for_each(|follower| follower.disconnect(cluster));
                cluster.restore(revision, cluster.id + u64::from(rng.u8(..4) == 0));
                self.paused_until[0] = pause;
            }
            Fault::Kill | Fault::Disconnect => {
                let follower = self.followers[0].get_or_insert_with(Follower::new);
                follower.disconnect(cluster);
                if fault == Fault::Kill {
                    // After SIGTERM, it stores the rest.
                    if rng.bool() && !store.is_away {
                        store.files.extend(follower.outbox.drain(..));
                    }
                    *follower = Follower::new();
                }
                self.paused_until[0] = pause;
            }
            Fault::SecondFollower => {
                self.followers[1] = self.followers[1].is_none().then(Follower::new);
            }
            Fault::ClockJump => {
                let error = rng.choice(CLOCK_ERRORS).unwrap();
                cluster.clock.errors.push((cluster.clock.real, error));
            }
            Fault::StoreOutage => store.is_away = !store.is_away,
            Fault::LostFile | Fault::DamagedFile => {
                let is_lost = fault == Fault::LostFile;
                match (store.snapshots.values_mut().nth(snapshot), file) {
                    (Some(snapshot), _) if is_lost => {
                        snapshot.backup.problem = Some("the snapshot is missing".to_owned());
                    }
                    (Some(snapshot), _) => snapshot.state = None,
                    (None, Some(file)) if is_lost => drop(store.files.remove(file)),
                    (None, Some(file)) => store.files[file].content = None,
                    (None, None) => {}
                }
                if rng.bool() {
                    store.check();
                }
            }
            // A lifecycle rule removes the oldest objects.
            Fault::Expiry => {
                let last = store.files.drain(..file.unwrap_or(0)).next_back();
                let time = last.map_or(0, |file| file.name.until);
                store
                    .snapshots
                    .retain(|name, _| name.time.as_millisecond() > time);
            }
            Fault::OtherBackup => drop(store.save(cluster)),
            Fault::Prune => self.prune(&random_policy(rng), None, outcomes),
        }
    }

    fn prune(
        &mut self,
        policy: &RetentionPolicy,
        new: Option<BackupName>,
        outcomes: &mut Outcomes,
    ) {
        let cluster = new.map_or(self.cluster.id, |name| name.cluster);
        let checks = self.checks(cluster);
        let plan = match new {
            Some(new) => checks.view.prune_after(new, policy).ok(),
            None => Some(checks.view.prune(policy)),
        };
        let Some(plan) = plan else { return };
        let before = checks.before_prune(&plan, policy);
        self.store.remove(&plan);
        outcomes.removed_files += plan.changes.len();
        // Only `backup prune` verifies the snapshots that it keeps.
        if new.is_none() || !self.faults.contains(&Fault::DamagedFile) {
            self.checks(cluster).after_prune(&before);
        }
    }
}

/// Prints the history of a failure, with milliseconds since the start.
impl Drop for World {
    #[expect(clippy::print_stderr)]
    fn drop(&mut self) {
        if !std::thread::panicking() {
            return;
        }
        let clock = &self.cluster.clock;
        eprintln!(
            "{:?}, now {}, clock errors {:?}",
            self.faults,
            clock.read() - START,
            clock.errors
        );
        for file in &self.store.files {
            let ChangeFile {
                until,
                after,
                last,
                parent,
                id,
                snapshot,
                ..
            } = file.name;
            let snapshot = snapshot.map(|name| name.time.as_millisecond() - START);
            eprintln!(
                "{} {after}..{last} {parent:x} > {id:x} {snapshot:?}",
                until - START
            );
        }
        for (name, StoredSnapshot { backup, state }) in &self.store.snapshots {
            let (time, history) = (name.time.as_millisecond() - START, backup.recorded_history);
            eprintln!(
                "{time} {name} {state:?}, history {history}, {:?}",
                backup.problem
            );
        }
    }
}

fn random_policy(rng: &mut Rng) -> RetentionPolicy {
    policy(rng.u32(1..4), rng.bool().then(|| rng.u64(1..120)))
}

#[test]
fn restore_gives_the_true_state_or_names_the_gap() {
    let outcomes = for_each_seed_in_parallel(2000, |rng, outcomes| {
        // With few kinds of faults in a history, each kind meets itself and the others more often.
        let count = rng.usize(1..=5);
        let faults = rng.choose_multiple(FAULTS, count);
        let mut world = World::new(rng);
        for _ in 0..STEPS {
            world.step(&faults, outcomes, rng);
            let cluster = rng.u64(1..=world.cluster.id);
            world.checks(cluster).run(outcomes, rng);
        }
    });
    Outcomes::sum(&outcomes).assert_varied();
}
