//! A process of `backup follow`: the requests of the command around a real [`FollowState`].

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use fastrand::Rng;

use super::cluster::Cluster;
use super::store::{Store, StoredFile};
use crate::backups::catalog::BackupName;
use crate::backups::changes::follow::{
    Action, Event, FollowOptions, FollowState, Now, SavedSnapshot, Start,
};
use crate::backups::changes::{ChangeFile, Content};
use crate::base::files::Encoding;

/// In milliseconds.
pub(super) const INTERVAL: i64 = 10_000;

pub(super) struct Follower {
    state: FollowState,
    /// The next revision of its watch, if it has one.
    watch: Option<i64>,
    /// The true time of the next question for the position.
    next_tick: i64,
    /// For each time of a position, the value of [`StoredFile::confirmed`].
    asked: HashMap<i64, (i64, i64)>,
    requested_snapshot: Option<u64>,
    requested_check: Option<(u64, ChangeFile)>,
    pub outbox: VecDeque<StoredFile>,
}

impl Follower {
    pub(super) fn new() -> Self {
        Self::with_snapshots_every(Duration::from_secs(90))
    }

    pub(super) fn with_snapshots_every(snapshot_interval: Duration) -> Self {
        let options = FollowOptions {
            interval: Duration::from_millis(INTERVAL as u64),
            snapshot_interval,
            check_interval: Duration::from_secs(30),
            encoding: Encoding::default(),
        };
        Self {
            state: FollowState::new(options),
            watch: None,
            next_tick: 0,
            asked: HashMap::new(),
            requested_snapshot: None,
            requested_check: None,
            outbox: VecDeque::new(),
        }
    }

    fn handle(&mut self, event: Event, cluster: &Cluster) {
        let now = Now {
            time: cluster.clock.read(),
            uptime: Duration::from_millis(cluster.clock.real as u64),
        };
        let actions = self.state.handle(event, now).unwrap();
        // The files for a clock that was set back confirm nothing.
        if actions
            .iter()
            .any(|action| matches!(action, Action::Warn(_)))
        {
            self.asked.clear();
        }
        for action in actions {
            match action {
                Action::Store(name, bytes) => self.outbox.push_back(StoredFile {
                    name,
                    content: Some(Content::parse(&name, bytes.into()).unwrap().unwrap()),
                    confirmed: self.asked.get(&name.until).copied(),
                }),
                Action::SaveSnapshot { period } => self.requested_snapshot = Some(period),
                Action::CheckChain { file, .. }
                    if self.outbox.iter().any(|waiting| waiting.name == file) => {}
                Action::CheckChain { period, file } => self.requested_check = Some((period, file)),
                Action::LookUpLeases if self.watch.is_some() => {
                    let ttls = self
                        .state
                        .unknown_leases()
                        .map(|lease| (lease, 60))
                        .collect();
                    self.handle(Event::LookedUp(ttls), cluster);
                }
                Action::LookUpLeases | Action::Warn(_) => {}
            }
        }
    }

    pub(super) fn disconnect(&mut self, cluster: &Cluster) {
        self.watch = None;
        self.handle(Event::Stalled, cluster);
    }

    fn connect(&mut self, cluster: &Cluster, store: &Store) {
        let position = cluster.position();
        if self.state.needs_listing(cluster.id) {
            if store.is_away {
                return;
            }
            let changes = store.view(cluster.id, position.time).changes;
            self.handle(Event::Listed(changes.last_file()), cluster);
        }
        let (start, first) = match self.state.resume_revision(&position) {
            Some(first) if first < cluster.compacted => (Start::Compacted, position.revision),
            Some(first)
                if position.revision == 1
                    || self.state.is_continued_by(&cluster.watched(first.max(2))) =>
            {
                (Start::Continued, first)
            }
            _ => (Start::Unrelated, position.revision),
        };
        (self.watch, self.next_tick) = (Some(first.max(2)), 0);
        self.handle(Event::Started(position, start), cluster);
        self.receive(1, cluster);
    }

    fn receive(&mut self, limit: usize, cluster: &Cluster) {
        for _ in 0..limit {
            match self.watch {
                Some(next) if next < cluster.compacted => self.disconnect(cluster),
                Some(next) if next <= cluster.state().revision => {
                    self.watch = Some(next + 1);
                    self.handle(Event::Received(cluster.watched(next)), cluster);
                }
                _ => return,
            }
        }
    }

    /// Does some of its work. Returns a snapshot if a file that names it was stored.
    pub(super) fn work(
        &mut self,
        cluster: &Cluster,
        store: &mut Store,
        rng: &mut Rng,
    ) -> Option<BackupName> {
        if self.watch.is_none() {
            self.connect(cluster, store);
        }
        self.receive(
            if rng.u8(..5) == 0 {
                rng.usize(..2)
            } else {
                usize::MAX
            },
            cluster,
        );
        if let Some((period, file)) = self.requested_check.take()
            && !store.is_away
            && (store.view(file.cluster, cluster.clock.read()).changes).is_broken_at(file.id)
        {
            self.handle(Event::Broken { period }, cluster);
        }
        if let Some(period) = self.requested_snapshot.take_if(|_| !store.is_away) {
            let (name, revision) = (store.save(cluster), cluster.state().revision);
            self.handle(
                Event::Saved(SavedSnapshot {
                    period,
                    name,
                    revision,
                }),
                cluster,
            );
            self.next_tick = 0;
        } else if self.watch.is_some() && cluster.clock.real >= self.next_tick {
            self.tick(cluster);
        }
        let mut named = None;
        // A process can be killed before it has stored all files.
        while !store.is_away
            && rng.u8(..10) > 0
            && let Some(file) = self.outbox.pop_front()
        {
            named = file.name.snapshot.or(named);
            if store.file(file.name.id).is_none() {
                store.files.push(file);
            }
        }
        named
    }

    fn tick(&mut self, cluster: &Cluster) {
        let (position, clock) = (cluster.position(), &cluster.clock);
        self.next_tick = clock.real + INTERVAL;
        if self.state.is_waiting() {
            self.handle(Event::Stalled, cluster);
        } else if self.state.is_followed_by(&position) {
            self.asked
                .insert(position.time, (clock.real, clock.error()));
            self.handle(Event::Asked(position, None), cluster);
        } else {
            self.disconnect(cluster);
        }
    }
}
