//! A process of `backup follow`: the requests of the command around a real [`FollowState`].

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use etcdtool_client::base::files::Encoding;
use fastrand::Rng;

use super::cluster::Cluster;
use super::job::Job;
use super::store::{Store, StoredFile};
use crate::catalog::BackupName;
use crate::changes::follow::{
    Action, Event, FollowOptions, FollowState, Now, PROBE_INTERVAL, SavedSnapshot, Start,
    TimedPosition,
};
use crate::changes::{ChangeFile, Content};

/// In milliseconds.
pub(super) const INTERVAL: i64 = 10_000;

pub(super) struct Follower {
    state: FollowState,
    /// The next revision of its watch, if it has one.
    watch: Option<i64>,
    /// The member that sends the events.
    member: usize,
    /// The true time of the next question for the position.
    next_tick: i64,
    next_probe: i64,
    /// For each time of a position, the value of [`StoredFile::confirmed`].
    asked: HashMap<i64, (i64, i64)>,
    requested_snapshot: Option<u64>,
    job: Option<Job>,
    requested_check: Option<(u64, ChangeFile)>,
    pub outbox: VecDeque<StoredFile>,
}

fn now(cluster: &Cluster) -> Now {
    Now { time: cluster.clock.read(), uptime: Duration::from_millis(cluster.clock.real as u64) }
}

impl Follower {
    pub(super) fn new() -> Self {
        Self::with_snapshots_every(Duration::from_secs(90))
    }

    pub(super) fn with_snapshots_every(snapshot_interval: Duration) -> Self {
        let options = FollowOptions {
            snapshot_interval,
            check_interval: Duration::from_secs(30),
            encoding: Encoding::default(),
        };
        Self {
            state: FollowState::new(options),
            watch: None,
            member: 0,
            next_tick: 0,
            next_probe: 0,
            job: None,
            asked: HashMap::new(),
            requested_snapshot: None,
            requested_check: None,
            outbox: VecDeque::new(),
        }
    }

    fn handle(&mut self, event: Event, cluster: &Cluster) {
        let actions = self.state.handle(event, now(cluster)).unwrap();
        // The files for a clock that was set back confirm nothing.
        if actions.iter().any(|action| matches!(action, Action::Warn(_))) {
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
                    let ttls = self.state.unknown_leases().map(|lease| (lease, 60)).collect();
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

    /// The steps of `Session::start`.
    fn connect(&mut self, cluster: &Cluster, store: &Store, rng: &mut Rng) {
        let position = cluster.position();
        let time = cluster.clock.read();
        if self.state.needs_listing(cluster.id()) {
            if store.is_away {
                return;
            }
            let changes = store.view(cluster.id(), time).changes;
            let abandoned = changes.abandoned_positions();
            self.handle(Event::Listed(changes.last_file(), abandoned), cluster);
        }
        let is_continued = |first: i64| {
            let first = cluster.watched(first.max(2));
            position.revision == 1 || first.is_some_and(|first| self.state.is_continued_by(&first))
        };
        let (start, first) = match self.state.resume_revision(&position) {
            Ok(first) if first < cluster.compacted() => (Start::Compacted, position.revision),
            Ok(first) if is_continued(first) => (Start::Continued, first),
            other => (other.err().unwrap_or(Start::Unrelated), position.revision),
        };
        (self.watch, self.next_tick, self.member) = (Some(first.max(2)), 0, rng.usize(..3));
        self.handle(Event::Started(TimedPosition { time, position }, start), cluster);
        self.receive(first.max(2), cluster);
    }

    fn receive(&mut self, last: i64, cluster: &Cluster) {
        while let Some(next) = self.watch.filter(|next| *next <= last.min(cluster.state().revision))
        {
            if next < cluster.compacted() {
                return self.disconnect(cluster);
            }
            self.watch = Some(next + 1);
            if let Some(revision) = cluster.watched(next) {
                self.handle(Event::Received(revision), cluster);
            }
        }
    }

    /// Reads its watch, and asks the questions that are due.
    pub(super) fn listen(&mut self, cluster: &Cluster) {
        self.receive(cluster.seen_by(self.member).state.revision, cluster);
        let real = cluster.clock.real;
        if self.watch.is_some() && real >= self.next_probe {
            self.next_probe = real + PROBE_INTERVAL.as_millis() as i64;
            self.handle(Event::Probed(cluster.state().revision, now(cluster)), cluster);
        }
        if self.watch.is_some() && real >= self.next_tick {
            self.tick(cluster);
        }
    }

    /// Does some of its slow work. Returns a snapshot if a file that names it was stored.
    pub(super) fn work(
        &mut self,
        cluster: &Cluster,
        store: &mut Store,
        rng: &mut Rng,
    ) -> Option<BackupName> {
        if self.watch.is_none() {
            self.connect(cluster, store, rng);
        }
        if let Some((period, file)) = self.requested_check.take()
            && !store.is_away
            && (store.view(file.cluster, cluster.clock.read()).changes).is_broken_at(file.id)
        {
            self.handle(Event::Broken { period }, cluster);
        }
        if self.requested_snapshot.is_some() && self.job.is_none() && !store.is_away {
            self.job = Some(Job::begin(cluster, store, rng));
        }
        if let Some(job) = self.job.take_if(|job| job.is_due(cluster, store))
            && job.finish(cluster, store)
        {
            let saved = SavedSnapshot {
                period: self.requested_snapshot.take().unwrap(),
                name: job.backup.name,
                revision: job.backup.revision.unwrap(),
            };
            self.handle(Event::Saved(saved), cluster);
            self.next_tick = 0;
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
        let position = cluster.position();
        let clock = &cluster.clock;
        self.next_tick = clock.real + INTERVAL;
        if self.state.is_waiting() {
            self.handle(Event::Stalled, cluster);
        } else if self.state.is_followed_by(&position) {
            let time = clock.read();
            self.asked.insert(time, (clock.real, clock.error()));
            self.handle(
                Event::Asked(TimedPosition { time, position }, Some(cluster.now().auth_marker)),
                cluster,
            );
        } else {
            self.disconnect(cluster);
        }
    }
}
