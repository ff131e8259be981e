//! Runs a watch with `--cursor` and `--resync` through puts, deletions, compactions and restores,
//! and kills it at random moments. After each write and each event, the next run must find every
//! key that the receiver still has.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use etcdtool_client::base::simulation::for_each_seed;
use etcdtool_client::cluster::Position;
use etcdtool_client::kv::{KeyRange, KeyValue, Pair};
use etcdtool_client::watch::{DELETE, Event, PUT, WatchRequest, WatchResponse};
use fastrand::Rng;
use tempfile::TempDir;

use super::known_keys::{Keys, take_deleted};
use super::resync::Comparison;
use super::{CursorFile, Resynced, Tracker};

/// A cluster in which each revision changes one key.
#[derive(Default)]
struct Cluster {
    /// The change of each revision from 2 on.
    history: Vec<Event>,
    /// The oldest revision that can still be read.
    oldest: i64,
    restores: u64,
}

impl Cluster {
    fn revision(&self) -> i64 {
        self.history.len() as i64 + 1
    }

    /// Each restore lowers the term, so the watch notices all of them.
    fn position(&self) -> Position {
        let term = Some(1000 - self.restores);
        Position { cluster: 1, revision: self.revision(), term, ..Position::default() }
    }

    fn keys_at(&self, revision: i64) -> Vec<KeyValue> {
        let mut keys = BTreeMap::new();
        for event in &self.history[..revision as usize - 1] {
            let kv = event.kv.clone().unwrap();
            if event.r#type == PUT {
                keys.insert(kv.key.to_vec(), kv);
            } else {
                keys.remove(&*kv.key);
            }
        }
        keys.into_values().collect()
    }

    /// Makes a few writes, and sometimes compacts the history afterwards.
    fn work(&mut self, rng: &mut Rng) {
        for _ in 0..rng.usize(..4) {
            let key = vec![rng.u8(b'a'..=b'f')];
            let exists = self.keys_at(self.revision()).iter().any(|kv| *kv.key == *key);
            let kv = KeyValue {
                key: key.into(),
                mod_revision: self.revision() + 1,
                ..KeyValue::default()
            };
            let r#type = if exists && rng.bool() { DELETE } else { PUT };
            self.history.push(Event { r#type, kv: Some(kv), prev_kv: None });
        }
        if rng.u8(..3) == 0 {
            self.oldest = self.revision();
        }
    }

    fn restore(&mut self, rng: &mut Rng) {
        self.history.truncate(rng.usize(..=self.history.len()));
        self.oldest = self.revision();
        self.restores += 1;
    }
}

struct World<'a> {
    rng: &'a mut Rng,
    cluster: Cluster,
    has_initial: bool,
    folder: TempDir,
    copy: TempDir,
    /// The keys whose last delivered event is a put.
    received: BTreeSet<Vec<u8>>,
    /// Whether the run is neither killed nor disturbed by other clients.
    is_calm: bool,
}

impl World<'_> {
    fn open(&self, folder: &Path) -> Tracker {
        let range = KeyRange::prefix("");
        let cursor = CursorFile::open(&folder.join("at"), &range).unwrap();
        let mut request =
            WatchRequest { range, revision: 0, prev_kv: false, progress_notify: false, only: None };
        let start = self.cluster.position();
        Tracker::open(Some(cursor), true, self.has_initial, &mut request, start, None).unwrap()
    }

    /// Checks a copy of the files as the next run would read them. Returns None to kill this run.
    fn check(&mut self) -> Option<()> {
        for name in ["at", "at.keys"] {
            let file = self.folder.path().join(name);
            if file.exists() {
                fs::copy(file, self.copy.path().join(name)).unwrap();
            }
        }
        let next = self.open(self.copy.path());
        let has_cursor = self.copy.path().join("at").exists();
        let known =
            if has_cursor { next.keys.expect("the file must fit the cursor") } else { next.gone };
        for key in &self.received {
            assert!(known.contains(key.as_slice()), "{key:?} is forgotten");
        }
        (self.is_calm || self.rng.u8(..12) != 0).then_some(())
    }

    fn let_others_work(&mut self) {
        if !self.is_calm {
            self.cluster.work(self.rng);
        }
    }

    fn save(&mut self, tracker: &mut Tracker) -> Option<()> {
        while tracker.write_next().unwrap() {
            self.check()?;
        }
        Some(())
    }

    fn deliver(&mut self, events: &[Event]) -> Option<()> {
        for event in events {
            let key = event.kv.as_ref().unwrap().key.to_vec();
            if event.r#type == PUT {
                self.received.insert(key);
            } else {
                self.received.remove(&key);
            }
            self.check()?;
        }
        Some(())
    }

    fn announce_and_deliver(&mut self, tracker: &mut Tracker, events: &[Event]) -> Option<()> {
        tracker.announce(events).unwrap();
        self.check()?;
        self.deliver(events)
    }

    /// One run of the watch, which ends early if it is killed.
    fn run(&mut self) -> Option<()> {
        let mut tracker = self.open(self.folder.path());
        let start = tracker.next_revision() - 1;
        if tracker.awaits_initial_keys {
            self.let_others_work();
        }
        if tracker.keys.is_none() && start >= self.cluster.oldest {
            let keys = self.cluster.keys_at(start);
            tracker.keys = Some(Keys::from_iter(keys.iter().map(|kv| (*kv.key).into())));
        }
        tracker.begin_keys_file().ok()?;
        self.check()?;
        self.save(&mut tracker)?;

        if tracker.is_restored {
            self.resync(&mut tracker, 1)?;
        } else if tracker.awaits_initial_keys {
            self.report_initial_keys(&mut tracker, start)?;
            tracker.awaits_initial_keys = false;
        }
        self.save(&mut tracker)?;

        for _ in 0..3 {
            self.let_others_work();
            self.catch_up(&mut tracker)?;
        }
        self.save(&mut tracker)
    }

    fn report_initial_keys(&mut self, tracker: &mut Tracker, revision: i64) -> Option<()> {
        self.deliver(&Vec::from_iter(take_deleted(&mut tracker.gone, None, revision)))?;
        let mut last = None;
        for kv in self.cluster.keys_at(revision) {
            if revision < self.cluster.oldest {
                break;
            }
            last = Some(kv.key.to_vec());
            self.deliver(&[Event { kv: Some(kv), ..Event::default() }])?;
            self.let_others_work();
        }
        if revision < self.cluster.oldest {
            tracker.resync_initial_keys_after(last);
            self.resync(tracker, revision + 1)?;
        }
        Some(())
    }

    /// Delivers the next events in one response, or resyncs if they have been compacted.
    fn catch_up(&mut self, tracker: &mut Tracker) -> Option<()> {
        let next = tracker.next_revision();
        if next < self.cluster.oldest {
            self.save(tracker)?;
            self.resync(tracker, next)?;
            return self.save(tracker);
        }
        let events = self.cluster.history[next as usize - 2..].to_vec();
        self.announce_and_deliver(tracker, &events)?;
        let response = WatchResponse { events, ..WatchResponse::default() };
        tracker.advance(&response, self.cluster.revision() + 1);
        if self.rng.bool() { self.save(tracker) } else { Some(()) }
    }

    fn resync(&mut self, tracker: &mut Tracker, from: i64) -> Option<()> {
        let mut comparison = Comparison::new(tracker, from);
        'list: loop {
            let revision = self.cluster.revision();
            for kv in self.cluster.keys_at(revision) {
                let mut events = Vec::new();
                comparison.add(Pair::from(&kv), revision, &mut events);
                self.announce_and_deliver(tracker, &events)?;
                if self.rng.u8(..6) == 0 {
                    self.let_others_work();
                }
                if revision < self.cluster.oldest {
                    comparison.start_over();
                    continue 'list;
                }
            }
            self.deliver(&comparison.last_deletions(revision))?;
            tracker.resume_after(Resynced { revision, keys: comparison.listed, newest: None });
            return Some(());
        }
    }
}

#[test]
fn killed_watch_forgets_no_key_that_it_has_delivered() {
    for_each_seed(100, |rng| {
        let mut world = World {
            has_initial: rng.u8(..4) != 0,
            rng,
            cluster: Cluster::default(),
            folder: tempfile::tempdir().unwrap(),
            copy: tempfile::tempdir().unwrap(),
            received: BTreeSet::new(),
            is_calm: false,
        };
        for _ in 0..6 {
            if world.rng.u8(..5) == 0 {
                world.cluster.restore(world.rng);
            }
            world.let_others_work();
            world.let_others_work();
            world.run();
        }

        world.is_calm = true;
        world.run().unwrap();
        let keys = world.cluster.keys_at(world.cluster.revision());
        let keys = BTreeSet::from_iter(keys.iter().map(|kv| kv.key.to_vec()));
        assert!(world.received.is_subset(&keys), "a deletion is missing");
        assert!(!world.has_initial || world.received == keys, "a put is missing");
    });
}
