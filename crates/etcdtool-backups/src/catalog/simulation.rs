//! Jobs with retention on a bucket in memory, with random faults. The rules see only what the
//! bucket returns, and the checks compare their plans with the recorded events.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::files::Form;
use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;
use jiff::Timestamp;

use super::backup::NO_RECORD;
use super::location::Found;
use super::*;
use crate::changes::{ChangeFolder, ChangeListing};
use crate::save::{Fetched, Stored};

const HOUR: i64 = 3600;
const DAY: i64 = 24 * HOUR;
/// In 2020, so that the real clock has no effect.
const START: i64 = 1_600_000_000;
const FETCHED: Fetched = Fetched { size: 4096, sha256: [7; 32], version: String::new() };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Content {
    Intact,
    /// The store has acknowledged more bytes than it has.
    Truncated,
    /// Changed after the upload, with the same size and end.
    Decayed,
}

/// The truth about the objects with one name.
#[derive(Clone, Debug)]
struct Objects {
    timeline: u32,
    revision: i64,
    snapshot: Option<Content>,
    /// The time of its last write, too.
    record: Option<(BackupRecord, i64)>,
    /// Whether another program has written the snapshot.
    is_foreign: bool,
    is_archived: bool,
    is_denied: bool,
}

impl Objects {
    /// Whether nothing but a full read could show a fault.
    fn looks_good(&self) -> bool {
        let has_record = self.record.as_ref().is_some_and(|(record, _)| record.damage.is_none());
        has_record && self.is_complete() && !self.is_archived && !self.is_denied
    }

    fn is_complete(&self) -> bool {
        matches!(self.snapshot, Some(Content::Intact | Content::Decayed))
    }

    /// Whether it has a fault that only a person may judge.
    fn is_damaged(&self) -> bool {
        let Some((record, _)) = &self.record else {
            return false;
        };
        self.snapshot.is_some() && (record.damage.is_some() || !self.is_complete())
    }
}

struct World<'a> {
    rng: &'a mut Rng,
    policy: RetentionPolicy,
    now: i64,
    timeline: u32,
    revision: i64,
    bucket: BTreeMap<BackupName, Objects>,
    /// The jobs that have uploaded their snapshot, and are about to write this JSON file.
    running: BTreeMap<BackupName, BackupRecord>,
}

fn refusal(code: &str) -> Error {
    Error::new(Kind::Refused, "cannot read").cause(Stage::ServerRefusal, None, code)
}

impl World<'_> {
    fn catalog(&self) -> Catalog {
        let mut files = Files::new();
        for (name, objects) in &self.bucket {
            let size = if objects.is_complete() { FETCHED.size } else { 100 };
            files.extend(objects.snapshot.map(|_| (name.snapshot(Form::PLAIN), Some(size))));
            files.extend(objects.record.as_ref().map(|_| (name.record(), Some(300))));
        }
        let read = |(&name, objects): (&BackupName, &Objects)| {
            if objects.is_denied {
                return Backup::unread(name, &files, refusal("AccessDenied"));
            }
            let Some((record, _)) = objects.record.clone() else {
                let timeline =
                    (!objects.is_foreign).then_some((objects.timeline, objects.revision));
                return Backup::without_record(name, &files, NO_RECORD.to_owned(), timeline);
            };
            let end = match files.get(&name.snapshot(Form::PLAIN)) {
                None => Ok(Found::Missing),
                Some(_) if objects.is_archived => Err(refusal("InvalidObjectState")),
                Some(size) => Ok(Found::Content(Stored {
                    size: size.unwrap(),
                    end: FETCHED.sha256.into(),
                    ..Stored::default()
                })),
            };
            Backup::with_record(name, &files, record, end)
        };
        let backups = self.bucket.iter().map(read).collect();
        Catalog::new(&Location::Directory("b".into()), backups, files)
    }

    fn listing(catalog: &Catalog) -> ChangeListing {
        ChangeListing::read(ChangeFolder::of(catalog.location()), false).unwrap()
    }

    fn upload(&mut self, snapshot: Option<Content>, is_foreign: bool) -> BackupName {
        let name = BackupName { time: Timestamp::from_second(self.now).unwrap(), cluster: 1 };
        let objects = Objects {
            timeline: self.timeline,
            revision: self.revision,
            snapshot,
            record: None,
            is_foreign,
            is_archived: false,
            is_denied: false,
        };
        self.bucket.insert(name, objects);
        name
    }

    /// `backup create`, up to the JSON file.
    fn start_job(&mut self) {
        let snapshot = match self.rng.u8(..20) {
            // Damaged on its way: the store refuses the checksum.
            0 => return,
            // Acknowledged, but not stored.
            1 => None,
            2 => Some(Content::Truncated),
            _ => Some(Content::Intact),
        };
        let name = self.upload(snapshot, false);
        let mut record = BackupRecord::new(name, "a:2379", "3.6.0", self.revision, &FETCHED);
        (record.timeline, record.compared) = (self.timeline, true);
        match self.rng.u8(..10) {
            // The job is killed, or the confirmation does not arrive.
            0 => {}
            1 => drop(self.running.insert(name, record)),
            _ => self.finish_job(name, record),
        }
    }

    fn finish_job(&mut self, name: BackupName, record: BackupRecord) {
        let objects = self.bucket.get_mut(&name).unwrap();
        objects.record = Some((record, self.now));
        objects.is_denied = self.rng.u8(..30) == 0;
        let is_good = objects.looks_good();
        let catalog = self.catalog();
        match self.policy.prune_after(name, &catalog, &Self::listing(&catalog)) {
            Ok(plan) => self.run(&plan, &catalog, Some(name)),
            Err(error) => assert!(!is_good, "{name} is good: {error}"),
        }
    }

    /// `backup prune`, which reads the backups that it relies on.
    fn prune(&mut self) {
        let catalog = self.catalog();
        let mut backups = catalog.backups().to_vec();
        let mut verified = BTreeSet::new();
        let plan = loop {
            let name = match self.policy.prune(&backups, &verified, &Self::listing(&catalog)) {
                PruneStep::Verify(name) => name,
                PruneStep::Remove(plan) => break plan,
            };
            assert!(verified.insert(name), "{name} is verified twice");
            let objects = self.bucket.get_mut(&name).unwrap();
            if objects.snapshot != Some(Content::Intact) {
                let (record, written) = objects.record.as_mut().unwrap();
                (record.damage, *written) = (Some("decayed".to_owned()), self.now);
                let backup = backups.iter_mut().find(|it| it.name == name).unwrap();
                backup.apply(&Verdict::Damaged("decayed".to_owned()));
            }
        };
        if self.bucket.values().any(|it| it.is_denied) {
            assert!(plan.check_judged().is_err(), "a refused read is no failure");
        }
        self.run(&plan, &catalog, None);
    }

    /// The times of the later backups of its timeline that look good.
    fn successors(&self, name: BackupName) -> Vec<i64> {
        let timeline = self.bucket[&name].timeline;
        self.bucket
            .iter()
            .filter(|(other, it)| **other > name && it.timeline == timeline && it.looks_good())
            .map(|(other, _)| other.time.as_second())
            .collect()
    }

    /// Whether later backups fill all places of the policy.
    fn is_replaced(&self, name: BackupName) -> bool {
        let later = self.successors(name);
        let days: BTreeSet<_> = later.iter().map(|time| time / DAY).collect();
        later.len() >= self.policy.last as usize && days.len() >= self.policy.daily as usize
    }

    /// Checks a plan, and runs it up to an interruption. A job has a `new` backup, and
    /// `backup prune` none.
    fn run(&mut self, plan: &PrunePlan, catalog: &Catalog, new: Option<BackupName>) {
        // A job relies on the store's confirmation, and `backup prune` on its own reading.
        let is_proven = |it: &Objects| {
            it.looks_good() && (new.is_some() || it.snapshot == Some(Content::Intact))
        };
        let removed = BTreeSet::from_iter(plan.removed().map(|it| it.name));
        let mut has_loss = false;
        for (&name, objects) in &self.bucket {
            let mut later = self.bucket.iter().filter(|(other, _)| **other > name);
            if removed.contains(&name) {
                assert!(!objects.is_foreign, "the foreign {name} is removed");
                assert!(
                    !objects.is_denied && !objects.is_damaged(),
                    "{name} is removed on a guess"
                );
                assert!(!self.running.contains_key(&name), "{name} of a running job is removed");
                let has_successor = later.any(|(other, it)| {
                    it.timeline == objects.timeline && !removed.contains(other) && is_proven(it)
                });
                assert!(has_successor, "{name} is removed without a confirmed successor");
                // Only good backups displace a good one.
                let has_last = self.successors(name).len() >= self.policy.last as usize;
                assert!(has_last || !objects.looks_good(), "{name} is among the last good ones");
                continue;
            }
            let is_blocked = objects.is_denied || later.any(|(_, it)| it.is_denied);
            let is_abandoned = objects.record.is_some()
                || self.successors(name).last() > Some(&(name.time.as_second() + DAY));
            let is_ours = !objects.is_foreign && !objects.is_damaged();
            let is_due = is_ours && is_abandoned && !is_blocked && self.is_replaced(name);
            assert!(!is_due || new == Some(name), "{name} is not removed: {objects:?}");
            let is_half = objects.record.is_none() || objects.snapshot.is_none();
            has_loss |= is_half || objects.is_damaged() || objects.is_denied;
        }
        let problems = plan.problems(catalog);
        assert_eq!(problems.is_some(), has_loss, "the warning is {problems:?}");
        for name in removed {
            if self.rng.u8(..10) == 0 {
                self.bucket.get_mut(&name).unwrap().snapshot = None;
                return;
            }
            self.bucket.remove(&name);
        }
    }

    /// A lifecycle rule, which sees only the time at which each object was written.
    fn expire(&mut self, before: i64) {
        for (name, objects) in &mut self.bucket {
            objects.snapshot.take_if(|_| name.time.as_second() < before);
            objects.record.take_if(|(_, written)| *written < before);
        }
    }

    fn change_one_backup(&mut self) {
        let finished = self.bucket.iter_mut().filter(|(name, _)| !self.running.contains_key(name));
        let Some((_, objects)) = self.rng.choice(Vec::from_iter(finished)) else {
            return;
        };
        match self.rng.u8(..6) {
            0 => objects.snapshot = None,
            1 => objects.record = None,
            2 if objects.is_complete() => objects.snapshot = Some(Content::Decayed),
            3 => objects.is_denied = true,
            // `backup check` writes the JSON file again.
            _ => objects.record.iter_mut().for_each(|(_, written)| *written = self.now),
        }
    }

    fn step(&mut self) {
        self.now += self.rng.i64(1..=8) * HOUR;
        self.revision += 1;
        // A job takes less than a day.
        while let Some(entry) = self.running.first_entry()
            && (self.now - entry.key().time.as_second() > DAY - 8 * HOUR || self.rng.u8(..4) == 0)
        {
            let (name, record) = entry.remove_entry();
            self.finish_job(name, record);
        }
        let old = self.now - self.rng.i64(DAY..4 * DAY);
        match self.rng.u8(..40) {
            0..4 => self.change_one_backup(),
            4..7 => self.prune(),
            7 => self.expire(old),
            8..10 => {
                let old = self.bucket.iter_mut().filter(|(name, _)| name.time.as_second() < old);
                old.for_each(|(_, it)| it.is_archived = true);
            }
            10..13 => self.bucket.values_mut().for_each(|it| it.is_denied = false),
            13 => drop(self.upload(Some(Content::Intact), true)),
            // A restore of the cluster.
            14 => (self.timeline, self.revision) = (self.timeline + 1, 1),
            // A person deletes what the warnings name.
            15..17 => self.bucket.retain(|_, it| !it.is_damaged() && !it.is_foreign),
            _ => self.start_job(),
        }
        self.bucket.retain(|_, it| it.snapshot.is_some() || it.record.is_some());
        // A job whose snapshot was not stored has nothing that another one could remove.
        self.running.retain(|name, _| self.bucket.contains_key(name));
    }
}

#[test]
fn retention_keeps_confirmed_backups_reports_losses_and_removes_leftovers() {
    for_each_seed(100, |rng| {
        let daily = rng.u32(..4);
        let policy = RetentionPolicy {
            last: rng.u32(u32::from(daily == 0)..4),
            daily,
            ..RetentionPolicy::default()
        };
        let mut world = World {
            rng,
            policy,
            now: START,
            timeline: 0,
            revision: 1,
            bucket: BTreeMap::new(),
            running: BTreeMap::new(),
        };
        (0..80).for_each(|_| world.step());
    });
}
