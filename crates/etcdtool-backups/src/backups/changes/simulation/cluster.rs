//! The truth of the simulation: a cluster, each state that it ever had, and a clock that can jump.

use crate::backups::changes::content::EncodedEvents;
use crate::backups::changes::follow::WatchedRevision;
use crate::backups::changes::position::Position;
use crate::client::{Event, KeyValue};

/// The keys at a revision, as a hash of all writes that have led to them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct State {
    pub revision: i64,
    hash: u64,
}

impl State {
    const EMPTY: Self = Self {
        revision: 1,
        hash: 0,
    };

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

pub(super) struct Cluster {
    pub id: u64,
    pub clock: Clock,
    /// The events from revision 2 on.
    pub events: Vec<Event>,
    raft_index: i64,
    pub compacted: i64,
    /// Each state with the true time at which it began.
    pub timeline: Vec<(i64, State)>,
}

impl Cluster {
    pub(super) fn new(real: i64) -> Self {
        Self {
            id: 1,
            clock: Clock {
                real,
                errors: vec![(0, 0)],
            },
            events: Vec::new(),
            raft_index: 4,
            compacted: 0,
            timeline: vec![(0, State::EMPTY)],
        }
    }

    pub(super) fn state(&self) -> State {
        self.timeline.last().unwrap().1
    }

    /// Each write is unique.
    pub(super) fn write(&mut self, lease: i64) {
        let pair = KeyValue {
            key: "key".into(),
            value: self.timeline.len().to_be_bytes().to_vec().into(),
            mod_revision: self.state().revision + 1,
            lease,
            ..KeyValue::default()
        };
        let event = Event {
            kv: Some(pair),
            ..Event::default()
        };
        self.timeline
            .push((self.clock.real, self.state().after(&event)));
        self.events.push(event);
        self.raft_index += 1;
    }

    pub(super) fn compact(&mut self, revision: i64) {
        self.compacted = self.compacted.max(revision);
        self.raft_index += 1;
    }

    /// Goes back to a revision. The raft log begins again.
    pub(super) fn restore(&mut self, revision: i64, id: u64) {
        self.events.truncate(revision as usize - 1);
        let state = self.events.iter().fold(State::EMPTY, State::after);
        self.timeline.push((self.clock.real, state));
        (self.id, self.raft_index) = (id, 4);
        self.compacted = self.compacted.min(revision);
    }

    pub(super) fn position(&self) -> Position {
        let revision = self.state().revision;
        Position {
            time: self.clock.read(),
            cluster: self.id,
            revision,
            surplus: self.raft_index - revision,
            max_surplus: Some(self.raft_index - revision),
        }
    }

    pub(super) fn watched(&self, number: i64) -> WatchedRevision {
        let (event, mut events) = (&self.events[number as usize - 2], EncodedEvents::default());
        events.add(event);
        let lease = event.kv.as_ref().unwrap().lease;
        WatchedRevision {
            number,
            events,
            leases: Vec::from_iter((lease != 0).then_some(lease)),
            is_first_of_read: false,
        }
    }

    /// Whether the cluster had the state at some time between two true times.
    pub(super) fn had(&self, state: State, from: i64, to: i64) -> bool {
        let first = self.timeline.partition_point(|(start, _)| *start < from);
        let states = self.timeline[first.saturating_sub(1)..].iter();
        (states.take_while(|(start, _)| *start <= to)).any(|(_, had)| *had == state)
    }
}
