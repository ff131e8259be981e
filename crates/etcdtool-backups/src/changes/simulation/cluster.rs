//! The truth of the simulation: three members, a record of all that they have confirmed, and a
//! clock that can jump.

use etcd_client::proto::{PbResponseHeader, PbStatusResponse};
use etcd_files::{Record, Revision};
use etcdtool_client::cluster::Position;
use etcdtool_client::kv::KeyValue;
use etcdtool_client::watch::Event;
use fastrand::Rng;

use crate::changes::content::EncodedEvents;
use crate::changes::follow::WatchedRevision;

/// The number of keys that clients write in turn.
const KEYS: usize = 16;

/// The keys at a revision, as a hash of all writes that have led to them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct State {
    pub revision: i64,
    hash: u64,
}

impl State {
    const EMPTY: Self = Self { revision: 1, hash: 0 };

    pub(super) fn after(self, event: &Event) -> Self {
        let pair = event.kv.as_ref().unwrap();
        let write = u64::from_be_bytes(pair.value[..].try_into().unwrap());
        Self {
            revision: pair.mod_revision,
            hash: (self.hash.rotate_left(17) ^ write).wrapping_mul(0x9e37_79b9_7f4a_7c15),
        }
    }
}

pub(super) struct Clock {
    /// The true time in Unix milliseconds.
    pub real: i64,
    /// For each jump the true time, and the error of the clock from then on.
    pub errors: Vec<(i64, i64)>,
}

impl Clock {
    pub(super) fn error(&self) -> i64 {
        self.errors.last().unwrap().1
    }

    pub(super) fn read(&self) -> i64 {
        self.real + self.error()
    }

    /// Whether it was so far ahead that readers have ignored its files afterwards.
    pub(super) fn was_far_ahead(&self) -> bool {
        self.errors.iter().any(|(_, error)| *error > 600_000)
    }

    /// The true times at which the clock has shown this time, or has jumped over it.
    pub(super) fn moments(&self, time: i64) -> Vec<i64> {
        let mut moments = Vec::new();
        for (place, &(start, error)) in self.errors.iter().enumerate() {
            let next = self.errors.get(place + 1);
            let end = next.map_or(self.real, |(end, _)| *end);
            moments.extend(Some(time - error).filter(|moment| (start..=end).contains(moment)));
            let is_skipped = next.is_some_and(|(_, new)| (end + error..end + new).contains(&time));
            moments.extend(is_skipped.then_some(end));
        }
        moments
    }
}

/// What a client has seen after a confirmed request, or after the start of other data.
#[derive(Clone, Copy, Debug)]
pub(super) struct Confirmed {
    /// The true time.
    pub time: i64,
    /// The number of times that the data was replaced so far.
    pub era: usize,
    pub state: State,
    /// The number of changes of the users.
    pub auth_marker: u64,
}

/// How an era has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    Empty,
    Restore,
    RaisedRestore,
    /// The data of the era before has returned.
    WayBack,
}

/// A data directory.
#[derive(Clone)]
struct Data {
    id: u64,
    /// Its states in their order, each with the write that has led to it.
    past: Vec<(State, Option<Event>)>,
    auth_marker: u64,
    entries: i64,
    term: u64,
    compacted: i64,
}

impl Data {
    fn empty(id: u64) -> Self {
        Self {
            id,
            past: vec![(State::EMPTY, None)],
            auth_marker: 1,
            entries: 4,
            term: 2,
            compacted: 0,
        }
    }
}

pub(super) struct Cluster {
    pub clock: Clock,
    data: Data,
    /// The data that the last restore has replaced.
    set_aside: Option<Data>,
    /// The highest ID so far.
    pub last_id: u64,
    /// For each member, by how many milliseconds it applies entries later.
    pub lags: [i64; 3],
    /// The era and the index at which the member that answers has caught up from a raft snapshot.
    snapshot_at: Option<(usize, i64)>,
    pub record: Vec<Confirmed>,
    pub eras: Vec<Origin>,
}

impl Cluster {
    pub(super) fn new(real: i64) -> Self {
        let mut cluster = Self {
            clock: Clock { real, errors: vec![(0, 0)] },
            data: Data::empty(1),
            set_aside: None,
            last_id: 1,
            lags: [0; 3],
            snapshot_at: None,
            record: Vec::new(),
            eras: vec![Origin::Empty],
        };
        cluster.confirm();
        cluster.record[0].time = 0;
        cluster
    }

    fn confirm(&mut self) {
        self.record.push(Confirmed {
            time: self.clock.real,
            era: self.eras.len() - 1,
            state: self.data.past.last().unwrap().0,
            auth_marker: self.data.auth_marker,
        });
    }

    pub(super) fn id(&self) -> u64 {
        self.data.id
    }

    pub(super) fn compacted(&self) -> i64 {
        self.data.compacted
    }

    pub(super) fn now(&self) -> Confirmed {
        *self.record.last().unwrap()
    }

    pub(super) fn state(&self) -> State {
        self.now().state
    }

    /// What a member has applied.
    pub(super) fn seen_by(&self, member: usize) -> Confirmed {
        let time = self.clock.real - self.lags[member];
        let mut present = self.record.iter().rev().take_while(|seen| seen.era == self.now().era);
        let first = present.clone().last();
        *present.find(|seen| seen.time <= time).or(first).unwrap()
    }

    /// Each write is unique.
    pub(super) fn write(&mut self, lease: i64) {
        let pair = KeyValue {
            key: format!("key{}", self.record.len() % KEYS).into(),
            value: self.record.len().to_be_bytes().to_vec().into(),
            mod_revision: self.state().revision + 1,
            lease,
            ..KeyValue::default()
        };
        let event = Event { kv: Some(pair), ..Event::default() };
        let state = self.state().after(&event);
        self.data.past.push((state, Some(event)));
        self.data.entries += 1;
        self.confirm();
    }

    pub(super) fn change_users(&mut self) {
        self.data.auth_marker += 1;
        self.data.entries += 1;
        self.confirm();
    }

    pub(super) fn elect(&mut self) {
        self.data.term += 1;
        self.data.entries += 1;
    }

    /// Adds entries that make no revision.
    pub(super) fn grant_leases(&mut self, count: i64) {
        self.data.entries += count;
    }

    /// Until the next entry, the member that answers reports the term and the applied index of its
    /// first start.
    pub(super) fn catch_up_from_snapshot(&mut self) {
        self.snapshot_at = Some((self.eras.len(), self.data.entries));
    }

    /// The writes that a snapshot has. A compaction keeps the last write of each key.
    pub(super) fn stored_writes(&self) -> impl Iterator<Item = Record<'_>> {
        let pairs = self.data.past.iter().filter_map(|(_, event)| event.as_ref()?.kv.as_ref());
        let all = pairs.clone();
        let kept = pairs.filter(move |pair| {
            let compacted = pair.mod_revision + 1..=self.data.compacted;
            !(all.clone()).any(|it| it.key == pair.key && compacted.contains(&it.mod_revision))
        });
        kept.map(|pair| Record {
            revision: Revision { main: pair.mod_revision, sub: 0 },
            is_deletion: false,
            key: &pair.key,
            value: &pair.value,
            create_revision: 2,
            version: 1,
            lease: pair.lease,
        })
    }

    /// The revision of one of its earlier states.
    pub(super) fn any_revision(&self, rng: &mut Rng) -> i64 {
        rng.choice(&self.data.past).unwrap().0.revision
    }

    pub(super) fn compact(&mut self, revision: i64) {
        self.data.compacted = self.data.compacted.max(revision);
        self.data.entries += 1;
    }

    /// Stops all members, and starts them with other data.
    pub(super) fn replace(&mut self, origin: Origin, rng: &mut Rng) {
        let mut data = Data::empty(self.data.id);
        match origin {
            Origin::Empty => {}
            Origin::WayBack => {
                let Some(old) = self.set_aside.take() else {
                    return;
                };
                data = old;
                (data.term, data.entries) = (data.term + 1, data.entries + 2);
            }
            Origin::Restore | Origin::RaisedRestore => {
                data.past = self.data.past[..rng.usize(1..=self.data.past.len())].to_vec();
                let (mut state, _) = *data.past.last().unwrap();
                data.auth_marker = rng.u64(1..=self.data.auth_marker);
                data.compacted = self.data.compacted.min(state.revision);
                if origin == Origin::RaisedRestore {
                    state.revision += 1_000_000 * self.eras.len() as i64;
                    data.past.push((state, None));
                    data.compacted = state.revision;
                }
                if rng.u8(..4) == 0 {
                    self.last_id += 1;
                    data.id = self.last_id;
                }
            }
        }
        let old = std::mem::replace(&mut self.data, data);
        self.set_aside = (origin != Origin::WayBack).then_some(old);
        self.eras.push(origin);
        self.confirm();
    }

    /// The result of a linearizable read between two status requests.
    pub(super) fn position(&self) -> Position {
        let Data { id, entries, term, .. } = self.data;
        let is_outdated = self.snapshot_at == Some((self.eras.len(), entries));
        let (raft_term, applied) = if is_outdated { (2, 4) } else { (term, entries) };
        let header = PbResponseHeader {
            cluster_id: id,
            revision: self.state().revision,
            raft_term,
            ..PbResponseHeader::default()
        };
        let status = PbStatusResponse {
            raft_term,
            raft_index: entries as u64,
            raft_applied_index: applied as u64,
            ..PbStatusResponse::default()
        };
        Position::of_read(&status, &header, Some(&status))
    }

    /// None for a revision that a restore has made.
    pub(super) fn watched(&self, number: i64) -> Option<WatchedRevision> {
        let past = &self.data.past;
        let place = past.binary_search_by_key(&number, |(state, _)| state.revision);
        let event = past[place.ok()?].1.as_ref()?;
        let mut events = EncodedEvents::default();
        events.add(event);
        let lease = event.kv.as_ref().unwrap().lease;
        Some(WatchedRevision {
            number,
            events,
            leases: Vec::from_iter((lease != 0).then_some(lease)),
            is_first_of_read: false,
        })
    }

    /// What clients could see between two true times.
    pub(super) fn between(&self, from: i64, to: i64) -> impl Iterator<Item = &Confirmed> {
        let first = self.record.partition_point(|seen| seen.time < from);
        self.record[first.saturating_sub(1)..].iter().take_while(move |seen| seen.time <= to)
    }

    /// The data that was set aside at a true time, and has returned later.
    pub(super) fn waiting_at(&self, time: i64) -> Option<&Confirmed> {
        let era = self.between(time, time).last()?.era + 1;
        let first = self.record.iter().find(|seen| seen.era == era)?;
        (self.eras[era] == Origin::WayBack).then_some(first)
    }

    pub(super) fn had(&self, state: State, from: i64, to: i64) -> bool {
        self.between(from, to).any(|seen| seen.state == state)
    }
}
