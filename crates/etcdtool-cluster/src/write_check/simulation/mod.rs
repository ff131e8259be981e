//! Random scenarios of a member and its cluster. No write is called present in the cluster unless
//! it is.
//!
//! `Store` applies requests as etcd does. `tests/cli/maintenance/diagnose/start/set_aside.rs` has
//! such scenarios on real servers.

mod cases;

use std::collections::BTreeMap;

use etcd_files::{Action, Condition, ConditionTarget, Operation, Record, Request, Revision};
use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::comparison::{KeyState, Reading, Readings, earlier_revision};
use super::tail::{LogStart, LoggedWrites, NewestRecords, Tail, Write, hash};
use super::verdict::{self, Position};
use crate::member_files::WriteVerdict;

type Bytes = &'static [u8];

const KEYS: [Bytes; 8] = [b"a", b"b", b"c", b"d", b"e", b"f", b"g", b"h"];
/// Few values, so that two timelines often repeat each other.
const VALUES: [Bytes; 3] = [b"1", b"2", b"3"];

#[derive(Clone, Debug)]
struct Store {
    revision: i64,
    index: u64,
    compacted: i64,
    /// A key that the user may not read.
    denied: Option<Bytes>,
    /// All changes with the index of their entry, also the compacted ones.
    changes: Vec<(u64, Record<'static>)>,
}

impl Store {
    fn after(entries: &[Action<'static>]) -> Self {
        let mut store =
            Self { revision: 1, index: 0, compacted: 0, denied: None, changes: Vec::new() };
        entries.iter().for_each(|entry| store.apply(entry));
        store
    }

    fn get(&self, key: &[u8], revision: i64) -> Option<Record<'static>> {
        let last = self
            .changes
            .iter()
            .rev()
            .map(|(_, record)| *record)
            .find(|record| record.key == key && record.revision.main <= revision);
        last.filter(|record| !record.is_deletion)
    }

    fn apply(&mut self, entry: &Action<'static>) {
        self.index += 1;
        let count = self.changes.len();
        if let Action::Write(operation) = entry {
            self.write(operation);
        }
        self.revision += i64::from(self.changes.len() > count);
    }

    fn write(&mut self, operation: &Operation<'static>) {
        match operation {
            Operation::Put { key, value, lease } => self.change(key, *value, lease.unwrap()),
            Operation::Delete { key, end } => {
                for other in KEYS {
                    let is_named = other == *key || (*key..*end).contains(&other);
                    if is_named && self.get(other, self.revision).is_some() {
                        self.change(other, None, 0);
                    }
                }
            }
            Operation::Txn { conditions, success, failure } => {
                let holds = conditions.iter().all(|condition| {
                    let found = self.get(condition.key, self.revision);
                    found.is_some_and(|record| {
                        ConditionTarget::Value(record.value) == condition.target
                    })
                });
                let branch = if holds { success } else { failure };
                branch.iter().for_each(|operation| self.write(operation));
            }
            Operation::ReadRevision => {}
        }
    }

    fn change(&mut self, key: Bytes, value: Option<Bytes>, lease: i64) {
        let main = self.revision + 1;
        let old = self.get(key, self.revision);
        let record = Record {
            revision: Revision { main, sub: 0 },
            is_deletion: value.is_none(),
            key,
            value: value.unwrap_or_default(),
            create_revision: old.map_or(main, |old| old.create_revision),
            version: 0,
            lease,
        };
        self.changes.push((self.index, record));
    }

    /// The verdict of this cluster, by the steps of `compare`.
    fn judge(&self, tail: &Tail) -> WriteVerdict {
        let position = Position { revision: self.revision, index: self.index };
        let early = verdict::of_files(tail, false).or_else(|| verdict::of_position(tail, position));
        early.unwrap_or_else(|| {
            let readings = tail.writes.iter().map(|write| {
                let current = self.read(write, self.revision);
                let earlier = earlier_revision(write, current)
                    .filter(|revision| *revision >= self.compacted)
                    .map(|revision| self.read(write, revision));
                (self.denied != Some(write.keys.key())).then_some(Readings { current, earlier })
            });
            verdict::of_readings(tail, position, &Vec::from_iter(readings))
        })
    }

    fn read(&self, write: &Write, revision: i64) -> Reading {
        let others = KEYS.into_iter().filter(|key| write.keys.contains(key));
        let found = others.chain([write.keys.key()]).find_map(|key| self.get(key, revision));
        let found = found.map(|record| KeyState {
            value: hash(record.value),
            create_revision: record.create_revision,
            mod_revision: record.revision.main,
        });
        Reading { revision, found }
    }
}

fn put(key: Bytes, value: Bytes) -> Operation<'static> {
    let value = Some(value);
    let lease = Some(0);
    Operation::Put { key, value, lease }
}

fn random_entry(rng: &mut Rng) -> Action<'static> {
    let key = rng.choice(KEYS).unwrap();
    let value = rng.choice(VALUES).unwrap();
    Action::Write(match rng.u8(..20) {
        // An election, a compaction or a change of members.
        0..=1 => return Action::None,
        2..=6 => put(b"a", b"1"),
        7..=8 => Operation::Delete { key, end: b"" },
        9 => Operation::Delete { key: b"c", end: b"f" },
        10..=11 => Operation::Txn {
            conditions: vec![Condition {
                key,
                end: b"",
                target: ConditionTarget::Value(rng.choice(VALUES).unwrap()),
                accepts: [false, true, false],
            }],
            success: vec![put(key, value)],
            failure: Vec::from_iter(rng.bool().then(|| put(b"b", value))),
        },
        _ => put(key, value),
    })
}

/// The files of a stopped member. Positions count entries.
#[derive(Debug)]
struct Files {
    entries: Vec<Action<'static>>,
    /// `None` without a database.
    applied: Option<usize>,
    /// The saved commit index. Later entries can have been confirmed.
    committed: usize,
    /// The entries up to this one are no longer in the write-ahead log.
    purged: usize,
    /// The entries after this one are behind a damage.
    readable: usize,
    /// The auth revision of each request. It is 1 until a user or a role is added.
    auth_revision: u64,
}

impl Files {
    /// The files after a clean stop.
    fn intact(entries: Vec<Action<'static>>) -> Self {
        let end = entries.len();
        Self {
            entries,
            applied: Some(end),
            committed: end,
            purged: 0,
            readable: end,
            auth_revision: 1,
        }
    }

    fn random(entries: Vec<Action<'static>>, rng: &mut Rng) -> Self {
        let end = entries.len();
        let mut files = Self::intact(entries);
        if rng.bool() {
            files.applied = Some(end.saturating_sub(rng.usize(..6)));
            files.committed = end.saturating_sub(rng.usize(..3));
        }
        match rng.u8(..8) {
            0..=1 => files.applied = None,
            2 => (files.applied, files.purged) = (None, rng.usize(..=end / 2)),
            3 => files.readable = rng.usize(..=end),
            _ => {}
        }
        files
    }

    /// The steps of `read_tail`.
    fn tail(&self) -> Tail {
        let applied = self.applied.unwrap_or(0);
        let mut tail = Tail {
            applied_index: applied as u64,
            commit_index: self.committed.min(self.readable) as u64,
            is_partial: self.applied.is_none(),
            has_unread_entries: self.readable < self.entries.len(),
            ..Tail::default()
        };
        if self.applied.is_some() {
            let database = Store::after(&self.entries[..applied]);
            let mut records = NewestRecords::default();
            tail.revision = database.revision;
            database.changes.iter().for_each(|(_, record)| records.add(*record));
            records.finish(&mut tail);
        }
        let mut writes = LoggedWrites::new(LogStart {
            revision: tail.revision,
            is_continuous: self.purged <= applied,
            may_refuse: false,
        });
        for place in applied.max(self.purged)..self.readable {
            let action = self.entries[place].clone();
            let request =
                Request { action, auth_revision: self.auth_revision, ..Request::default() };
            writes.add(&request, place < self.committed);
        }
        writes.finish(&mut tail);
        tail
    }
}

/// The last changes of keys that only the member has: the cluster has not had that state since the
/// timelines parted.
fn lost_changes(
    member: &Store,
    fork: &Store,
    purged: usize,
    cluster: &Store,
) -> Vec<Record<'static>> {
    let last: BTreeMap<_, _> = member
        .changes
        .iter()
        .filter(|(index, _)| *index > fork.index.max(purged as u64))
        .map(|(_, record)| (record.key, *record))
        .collect();
    let lost = last.into_values().filter(|record| {
        let written = (!record.is_deletion).then_some(record.value);
        let mut revisions = fork.revision..=cluster.revision;
        !revisions
            .any(|revision| cluster.get(record.key, revision).map(|found| found.value) == written)
    });
    lost.collect()
}

fn name(write_verdict: &WriteVerdict) -> &'static str {
    match write_verdict {
        WriteVerdict::Shared(_) => "shared",
        WriteVerdict::Incomplete(_) => "incomplete",
        WriteVerdict::Unconfirmed(_) => "unconfirmed",
        WriteVerdict::Differs(_) => "differs",
        WriteVerdict::Unknown(_) => "unknown",
    }
}

#[test]
fn no_write_is_called_present_unless_the_cluster_has_it() {
    let mut counts = BTreeMap::<_, u32>::new();
    for_each_seed(4000, |rng| {
        let mut entries: Vec<_> = (0..rng.usize(..25)).map(|_| random_entry(rng)).collect();
        let fork = Store::after(&entries);
        let is_behind = rng.u8(..3) == 0;
        let own = if is_behind { 0 } else { rng.usize(1..6) };
        entries.extend((0..own).map(|_| random_entry(rng)));
        let member = Store::after(&entries);
        let files = Files::random(entries, rng);
        let tail = files.tail();
        let mut cluster = fork.clone();
        for _ in 0..20 {
            if rng.u8(..15) == 0 {
                cluster.compacted = rng.i64(cluster.compacted..=cluster.revision);
            }
            cluster.apply(&random_entry(rng));
            let write_verdict = cluster.judge(&tail);
            let verdict = name(&write_verdict);
            let lost = lost_changes(&member, &fork, files.purged, &cluster);
            let is_compacted = cluster.compacted > 0;
            let is_clean = files.applied == Some(files.entries.len()) && !tail.has_unread_entries;
            let is_right = match verdict {
                "shared" => lost.is_empty(),
                "differs" => !is_behind,
                // With a whole database and the cluster's whole history, the answer is exact.
                _ => !is_clean || is_compacted,
            };
            assert!(is_right, "{write_verdict:?}\nlost: {lost:?}\n{files:?}\n{cluster:?}");
            let case = match (is_behind, is_compacted) {
                (true, false) => "behind",
                (true, true) => "behind, compacted",
                _ if lost.is_empty() => continue,
                _ => "lost",
            };
            *counts.entry((case, verdict)).or_default() += 1;
        }
    });
    let percent = |case, verdicts: &[&str]| {
        let of_case = counts.iter().filter(|((other, _), _)| *other == case);
        let chosen = of_case.clone().filter(|((_, verdict), _)| verdicts.contains(verdict));
        100 * chosen.map(|(_, count)| count).sum::<u32>()
            / of_case.map(|(_, count)| count).sum::<u32>()
    };
    let accepted = ["shared", "incomplete", "unconfirmed"];
    assert!(percent("behind", &accepted) >= 85, "{counts:?}");
    assert!(percent("behind", &["shared"]) >= 50, "{counts:?}");
    assert!(percent("behind, compacted", &accepted) >= 65, "{counts:?}");
    assert!(percent("lost", &["differs", "unknown", "unconfirmed"]) >= 70, "{counts:?}");
}
