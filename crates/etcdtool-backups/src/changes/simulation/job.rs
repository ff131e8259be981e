//! A run of `backup create`: the requests of the command around its rules.

use fastrand::Rng;
use jiff::Timestamp;

use super::cluster::{Cluster, Confirmed};
use super::store::{FUTURE, Store, StoredSnapshot};
use crate::catalog::{Backup, BackupName, LastWrites, RaftPosition};

/// A snapshot on its way to the store.
pub(super) struct Job {
    pub backup: Backup,
    content: Confirmed,
    /// The true times of its start and its end.
    began: i64,
    ends: i64,
}

impl Store {
    /// A name after all others of the cluster.
    fn reserve(&mut self, cluster: &Cluster) -> BackupName {
        let second = cluster.clock.read() / 1000;
        let own = self.reserved.iter().filter(|name| {
            name.cluster == cluster.id() && name.time.as_second() <= second + FUTURE
        });
        let name =
            BackupName { time: Timestamp::from_second(second).unwrap(), cluster: cluster.id() };
        let mut name = own.max().map_or(name, |last| name.max(last.next()));
        while !self.reserved.insert(name) {
            name = name.next();
        }
        name
    }
}

impl Job {
    pub(super) fn begin(cluster: &Cluster, store: &mut Store, rng: &mut Rng) -> Self {
        let name = store.reserve(cluster);
        let view = store.view(cluster.id(), cluster.clock.read());
        // The linearizable read lets the member catch up.
        let position = cluster.position();
        let content = cluster.now();
        let sampled = |mut writes: LastWrites| {
            cluster.stored_writes().for_each(|it| writes.add(&it));
            writes
        };
        let recent = view.recent();
        let earlier = recent.last_writes().map(|(_, it)| sampled(it.emptied()));
        let next = recent.next_timeline(Some(&view.changes), &position, earlier.as_ref());
        let own = || sampled(LastWrites::up_to(position.revision, true));
        Self {
            backup: Backup {
                name,
                has_record: true,
                revision: Some(content.state.revision),
                raft: Some(RaftPosition::of(&position)),
                last_writes: store.compares_writes.then(own),
                predecessor: next.predecessor,
                recorded_timeline: next.number,
                is_compared: true,
                checked: Some(0),
                ..Backup::default()
            },
            content,
            began: cluster.clock.real,
            ends: cluster.clock.real + rng.i64(0..8000),
        }
    }

    pub(super) fn is_due(&self, cluster: &Cluster, store: &Store) -> bool {
        cluster.clock.real >= self.ends && !store.is_away
    }

    /// False if its member was stopped meanwhile.
    pub(super) fn finish(&self, cluster: &Cluster, store: &mut Store) -> bool {
        let seen = cluster.between(self.began, self.ends);
        if seen.last().unwrap().era != self.content.era {
            return false;
        }
        let snapshot = StoredSnapshot {
            backup: self.backup.clone(),
            content: self.content,
            is_damaged: false,
        };
        store.snapshots.insert(self.backup.name, snapshot);
        store.made.insert(self.backup.name, (self.content, self.began..cluster.clock.real));
        true
    }
}
