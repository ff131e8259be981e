//! A job creates keys in several folders and cleans them up, up to three times. `undelete` of one
//! folder must restore exactly the keys of the last run, or offer a revision that does.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::base::simulation::for_each_seed;
use etcdtool_client::kv::KeyRange;
use fastrand::Rng;

use super::{Deleted, arrange_for_deletion, find};
use crate::past::undelete::{HISTORY, accept};

type Key = Vec<u8>;

const FOLDERS: [&str; 3] = ["done/", "failed/", "mail/"];

/// One life of a key.
struct Life {
    key: Key,
    created: i64,
    deleted: i64,
}

#[derive(Default)]
struct World {
    revision: i64,
    /// The lives that have ended, in the order of the history.
    lives: Vec<Life>,
}

impl World {
    /// Lets other clients write.
    fn pass(&mut self, rng: &mut Rng) {
        self.revision += rng.choice([0, 0, 0, 3, 90, 300, 2000]).unwrap();
    }

    /// Creates keys, and deletes them in batches. Returns the keys.
    fn run_job(&mut self, first_number: usize, rng: &mut Rng) -> BTreeSet<Key> {
        let mut created = BTreeMap::new();
        for folder in FOLDERS {
            for number in 0..rng.choice([3, 5, 20, 30, 130, 300]).unwrap() {
                self.revision += i64::from(number == 0 || rng.u8(..20) == 0);
                let key = format!("{folder}{:05}", first_number + number);
                created.insert(key.into_bytes(), self.revision);
            }
        }

        let mut keys = Vec::from_iter(created.keys().cloned());
        arrange_for_deletion(&mut keys);
        let mut batches = Vec::from_iter(keys.chunks(rng.choice([16, 64, 128]).unwrap()));
        // A few batches are in flight at once, but only after the first one has finished.
        for in_flight in batches[1..].chunks_mut(3) {
            if rng.bool() {
                rng.shuffle(in_flight);
            }
        }
        let is_busy = rng.bool();
        for batch in batches {
            if is_busy {
                self.pass(rng);
            }
            self.revision += 1;
            for key in batch {
                let life = Life { key: key.clone(), created: created[key], deleted: self.revision };
                self.lives.push(life);
            }
        }
        created.into_keys().collect()
    }
}

fn keys_at(lives: &[&Life], revision: i64) -> BTreeSet<Key> {
    let alive = lives.iter().filter(|life| (life.created..life.deleted).contains(&revision));
    alive.map(|life| life.key.clone()).collect()
}

fn transactions(lives: &[&Life]) -> Vec<Deleted> {
    let by_revision = lives.chunk_by(|one, next| one.deleted == next.deleted);
    let transaction = |lives: &[&Life]| Deleted {
        revision: lives[0].deleted,
        keys: lives.iter().map(|life| life.key.clone()).collect(),
        is_deliberate: true,
        last_created: lives.iter().map(|life| life.created).max().unwrap(),
    };
    by_revision.map(transaction).collect()
}

/// Whether the manual lists these transactions of one command as a limit of `undelete`.
fn is_known_limit(transactions: &[Deleted]) -> bool {
    let sizes = || transactions.iter().map(|deleted| deleted.keys.len());
    transactions.len() > 1 && (sizes().any(|size| size == 1) || sizes().all(|size| size < 8))
}

#[test]
fn last_clean_up_is_restored_or_offered() {
    let mut restored = 0;
    let mut offered = 0;
    for_each_seed(300, |rng| {
        let mut world = World::default();
        let mut last_run = BTreeSet::new();
        let mut last_start = 0;
        for _ in 0..rng.u8(1..=3) {
            world.pass(rng);
            last_start = world.revision;
            last_run = world.run_job(rng.choice([0, 0, 10, 1000, 2000]).unwrap(), rng);
        }

        for folder in FOLDERS {
            let is_inside = |key: &Key| key.starts_with(folder.as_bytes());
            let lives = Vec::from_iter(world.lives.iter().filter(|life| is_inside(&life.key)));
            let wanted = BTreeSet::from_iter(last_run.iter().filter(|it| is_inside(it)).cloned());
            let history = transactions(&lives);
            let own = history.partition_point(|deleted| deleted.revision <= last_start);
            if is_known_limit(&history[own..]) {
                continue;
            }

            match accept(find(history, 0).0, &KeyRange::prefix(folder), &HISTORY) {
                Ok((deletion, _)) => {
                    let mut keys = keys_at(&lives, deletion.revisions.0 - 1);
                    keys.retain(|key| deletion.keys.contains(key));
                    assert!(keys == wanted, "{folder}: {} of {} keys", keys.len(), wanted.len());
                    restored += 1;
                }
                Err(error) => {
                    let hint = error.hint_text().unwrap();
                    let mut revisions = hint.split("--rev ").skip(1).map(|rest| {
                        rest.split(|it: char| !it.is_ascii_digit()).next().unwrap().parse().unwrap()
                    });
                    assert!(revisions.any(|it| keys_at(&lives, it) == wanted), "{folder}: {hint}");
                    offered += 1;
                }
            }
        }
    });
    assert!(restored > 0 && offered > 0, "{restored} restored, {offered} offered");
}
