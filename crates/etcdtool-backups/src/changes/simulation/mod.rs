//! Random scenarios of a cluster, its followers and their store. After each step, a restore gives
//! the true state of its time or names the gap, and `backup status` claims only what a restore
//! delivers.
//!
//! `tests/cli/maintenance/backup/follow/` shows that etcd behaves as `cluster.rs` does.

mod checks;
mod cluster;
mod follower;
mod job;
mod retention;
mod service;
mod store;
mod timelines;

use etcdtool_client::base::simulation::for_each_seed_in_parallel;
use fastrand::Rng;

use self::checks::{Checks, Outcomes};
use self::cluster::{Cluster, Origin};
use self::follower::Follower;
use self::job::Job;
use self::store::{Store, StoredSnapshot, policy};
use crate::catalog::{BackupName, RetentionPolicy};
use crate::changes::ChangeFile;

/// In 2020, so that the real clock has no effect.
const START: i64 = 1_600_000_000_000;
const STEPS: usize = 30;
/// In milliseconds.
const CLOCK_ERRORS: [i64; 9] = [0, 0, 0, 500, -5_000, 40_000, -40_000, 300_000, 3_600_000];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    Compaction,
    Replaced(Origin),
    Lag,
    Stall,
    Users,
    Election,
    RaftSnapshot,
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
const FAULTS: [Fault; 20] = [
    Fault::Replaced(Origin::Empty), Fault::Replaced(Origin::Restore), Fault::Replaced(Origin::RaisedRestore),
    Fault::Replaced(Origin::WayBack), Fault::Compaction, Fault::Lag, Fault::Stall, Fault::Users, Fault::Election, Fault::Kill,
    Fault::Disconnect, Fault::SecondFollower, Fault::ClockJump, Fault::StoreOutage, Fault::LostFile, Fault::DamagedFile,
    Fault::Expiry, Fault::OtherBackup, Fault::Prune, Fault::RaftSnapshot,
];

const HARM_TO_FILES: [Fault; 4] =
    [Fault::LostFile, Fault::DamagedFile, Fault::Expiry, Fault::ClockJump];

struct World {
    cluster: Cluster,
    store: Store,
    followers: [Option<Follower>; 2],
    /// For each follower, the true time up to which it does nothing.
    paused_until: [i64; 2],
    /// A run of `backup create` beside the followers.
    job: Option<Job>,
    /// The --keep options of all jobs.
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
            job: None,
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

    /// Lets some milliseconds pass, in which the followers read their watches.
    fn pass(&mut self, time: i64, rng: &mut Rng) {
        let end = self.cluster.clock.real + time;
        while self.cluster.clock.real < end {
            self.cluster.clock.real = end.min(self.cluster.clock.real + rng.i64(1..300));
            for (follower, paused_until) in self.followers.iter_mut().zip(self.paused_until) {
                if let Some(follower) =
                    follower.as_mut().filter(|_| self.cluster.clock.real >= paused_until)
                {
                    follower.listen(&self.cluster);
                }
            }
        }
    }

    fn step(&mut self, faults: &[Fault], outcomes: &mut Outcomes, rng: &mut Rng) {
        for _ in 0..rng.u8(..3) {
            self.pass(rng.i64(1..3000), rng);
            self.cluster.write(rng.i64(0..2));
        }
        self.pass(rng.i64(1..3000), rng);
        if rng.u8(..4) == 0
            && let Some(&fault) = rng.choice(faults)
        {
            self.faults.push(fault);
            self.inject(fault, outcomes, rng);
        }
        let cluster = &self.cluster;
        let store = &mut self.store;
        let job = self.job.take_if(|job| job.is_due(cluster, store));
        let mut new =
            Vec::from_iter(job.filter(|job| job.finish(cluster, store)).map(|job| job.backup.name));
        for place in 0..2 {
            self.pass(rng.i64(1..2000), rng);
            if self.cluster.clock.real >= self.paused_until[place]
                && let Some(follower) = &mut self.followers[place]
            {
                new.extend(follower.work(&self.cluster, &mut self.store, rng));
            }
        }
        for (name, policy) in new.into_iter().zip(self.policy.clone().into_iter().cycle()) {
            self.prune(&policy, Some(name), outcomes);
        }
    }

    fn inject(&mut self, fault: Fault, outcomes: &mut Outcomes, rng: &mut Rng) {
        let cluster = &mut self.cluster;
        let store = &mut self.store;
        let file = rng.choice(0..store.files.len());
        let snapshot = rng.usize(..8);
        let pause = cluster.clock.real + rng.i64(0..60_000);
        match fault {
            Fault::Compaction if rng.bool() => cluster.compact(cluster.any_revision(rng)),
            Fault::Compaction => cluster.compact(cluster.state().revision),
            Fault::Replaced(origin) => {
                self.followers
                    .iter_mut()
                    .flatten()
                    .for_each(|follower| follower.disconnect(cluster));
                cluster.replace(origin, rng);
                self.paused_until[0] = pause;
                // As the runbook advises.
                if rng.bool() && !store.is_away {
                    self.job = Some(Job::begin(cluster, store, rng));
                }
            }
            Fault::Lag => cluster.lags[rng.usize(1..3)] = rng.i64(0..2) * rng.i64(0..15_000),
            Fault::Stall => self.paused_until[0] = cluster.clock.real + rng.i64(0..20_000),
            Fault::Users => cluster.change_users(),
            Fault::Election => cluster.elect(),
            Fault::RaftSnapshot => cluster.catch_up_from_snapshot(),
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
                    (Some(snapshot), _) => snapshot.is_damaged = true,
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
                store.snapshots.retain(|name, _| name.time.as_millisecond() > time);
            }
            Fault::OtherBackup if store.is_away => {}
            Fault::OtherBackup => self.job = Some(Job::begin(cluster, store, rng)),
            Fault::Prune => self.prune(&random_policy(rng), None, outcomes),
        }
    }

    fn prune(
        &mut self,
        policy: &RetentionPolicy,
        new: Option<BackupName>,
        outcomes: &mut Outcomes,
    ) {
        let cluster = new.map_or(self.cluster.id(), |name| name.cluster);
        let checks = self.checks(cluster);
        let plan = match new {
            Some(new) => checks.view.prune_after(new, policy).ok(),
            None => Some(checks.view.prune(policy)),
        };
        let Some(plan) = plan else { return };
        if self.faults.iter().all(|fault| !HARM_TO_FILES.contains(fault)) {
            checks.check_last_backups(&plan, outcomes);
        }
        let before = checks.before_prune(&plan, policy);
        self.store.remove(&plan);
        outcomes.removed_files += plan.changes.len();
        // Only `backup prune` verifies the snapshots that it keeps.
        if new.is_none() || !self.faults.contains(&Fault::DamagedFile) {
            self.checks(cluster).after_prune(&before);
        }
    }
}

/// Prints the steps of a failure, with milliseconds since the start.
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
            let ChangeFile { until, after, last, parent, id, snapshot, .. } = file.name;
            let snapshot = snapshot.map(|name| name.time.as_millisecond() - START);
            eprintln!("{} {after}..{last} {parent:x} > {id:x} {snapshot:?}", until - START);
        }
        for (name, StoredSnapshot { backup, content, .. }) in &self.store.snapshots {
            let time = name.time.as_millisecond() - START;
            let timeline = backup.recorded_timeline;
            eprintln!("{time} {name} {content:?}, timeline {timeline}, {:?}", backup.problem);
        }
    }
}

fn random_policy(rng: &mut Rng) -> RetentionPolicy {
    policy(rng.u32(1..4), rng.bool().then(|| rng.u64(1..120)))
}

fn simulate(rng: &mut Rng, outcomes: &mut Outcomes) {
    // With few kinds of faults in a scenario, each kind meets itself and the others more often.
    let count = rng.usize(1..=5);
    let mut faults = rng.choose_multiple(FAULTS, count);
    if faults.contains(&Fault::Replaced(Origin::WayBack)) {
        faults.push(FAULTS[rng.usize(..3)]);
    }
    let mut world = World::new(rng);
    for _ in 0..STEPS {
        world.step(&faults, outcomes, rng);
        let cluster = rng.u64(1..=world.cluster.last_id);
        world.checks(cluster).run(outcomes, rng);
    }
}

#[test]
fn restore_gives_the_true_state_or_names_the_gap() {
    let outcomes = for_each_seed_in_parallel(2000, simulate);
    Outcomes::sum(&outcomes).assert_varied();
}

/// In this scenario, the clock is an hour ahead during an early backup, and again during a prune.
#[test]
fn restore_names_the_later_state_if_an_old_backup_has_the_newest_time() {
    simulate(&mut Rng::with_seed(7596), &mut Outcomes::default());
}
