//! The rule of `revert --changes`: which writes undo some revisions while keeping the changes of
//! all other revisions.

use std::collections::{BTreeMap, HashSet};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::kv::Pair;
use etcdtool_client::watch::{DELETE, Event};
use etcdtool_client::{Error, Result};

use crate::KeyChange;
use crate::{Revisions, WriteChecksum};

/// The plan for undoing some revisions. Each key's wanted state is the one before them.
#[derive(Default)]
pub struct Undo {
    /// The keys that are still as the revisions left them.
    pub writes: Vec<KeyChange>,
    /// The keys that have another state now.
    pub conflicts: Vec<KeyChange>,
    /// The number of keys whose earlier lease has ended. They would have expired by now, so their
    /// old state counts as absent.
    pub expired: usize,
    /// Whether the revisions to undo wrote any key in the range.
    pub has_writes: bool,
}

/// A key that the revisions have written.
struct Written {
    /// From the state after the revisions back to the state before them.
    change: KeyChange,
    later: Later,
}

/// What other revisions did to a key after the revisions to undo wrote it.
enum Later {
    Untouched,
    /// Holds the latest state, which is `None` if the key was deleted.
    Changed(Option<PbKeyValue>),
}

/// Collects the keys written by the revisions to undo.
pub struct WrittenKeys<'a> {
    revisions: &'a Revisions,
    keys: BTreeMap<Vec<u8>, Written>,
    checksum: WriteChecksum,
}

impl<'a> WrittenKeys<'a> {
    pub fn new(revisions: &'a Revisions) -> Self {
        Self { revisions, keys: BTreeMap::new(), checksum: WriteChecksum::default() }
    }

    /// Processes the next event. Pass all events from the first revision to undo up to now. Fails
    /// if a needed previous value was compacted.
    pub fn add(&mut self, event: &Event) -> Result<()> {
        let Some(kv) = &event.kv else {
            return Ok(());
        };

        let is_put = event.r#type != DELETE;
        let new = is_put.then(|| Pair::from(kv).into());
        let known = self.keys.get_mut(&*kv.key);
        if !self.revisions.contains(kv.mod_revision) {
            if let Some(known) = known {
                known.later = Later::Changed(new);
            }
            return Ok(());
        }

        let value = is_put.then_some(&*kv.value);
        self.checksum.add(kv.mod_revision, &kv.key, value);
        let is_creation = is_put && kv.create_revision == kv.mod_revision;
        // A repeated write extends the known change, which keeps its old state.
        if let Some(known) = known
            && matches!(known.later, Later::Untouched)
        {
            known.change.current = new;
        } else if event.prev_kv.is_some() || is_creation {
            // If another revision wrote the key in between, start over from that state, so that its
            // write is kept.
            let old = event.prev_kv.as_ref().map(|kv| Pair::from(kv).into());
            let change = KeyChange { current: new, wanted: old };
            self.keys.insert(kv.key.to_vec(), Written { change, later: Later::Untouched });
        } else {
            return Err(self.compacted());
        }
        Ok(())
    }

    /// Overrides a key's current state, for when it differs from the state after the last event.
    pub fn set_current(&mut self, key: &[u8], current: Option<PbKeyValue>) {
        if let Some(known) = self.keys.get_mut(key) {
            known.later = Later::Changed(current);
        }
    }

    /// Fails if events are missing or the writes do not match the `expected` checksum. Call this
    /// after the last event.
    pub fn check(&self, compact_revision: i64, expected: Option<WriteChecksum>) -> Result<()> {
        if compact_revision >= self.revisions.first() {
            return Err(self.compacted());
        }
        if expected.is_some_and(|expected| expected != self.checksum) {
            let message =
                "nothing was written: the writes in these revisions do not match --checksum";
            return Err(Error::new(Kind::ConditionNotMet, message).hint(
                "the undo command belongs to another cluster, the cluster has since been restored, or the command was edited",
            ));
        }
        Ok(())
    }

    fn compacted(&self) -> Error {
        let first = self.revisions.first();
        Error::failed(format!("the state before revision {first} has been compacted")).with_reason(Reason::Compacted).hint(message!(
            "add --backups DIR if you have backups; `{}` with --from FILE restores missing keys from a snapshot",
            Suggestion::on_cluster("undelete")
        ))
    }

    pub fn changes(&self) -> impl Iterator<Item = &KeyChange> {
        self.keys.values().map(|key| &key.change)
    }

    /// Builds the undo plan. `ended` holds the old states' leases that have expired or were
    /// revoked.
    pub fn plan(self, ended: &HashSet<i64>) -> Undo {
        let mut undo = Undo { has_writes: !self.keys.is_empty(), ..Undo::default() };
        for Written { mut change, mut later } in self.keys.into_values() {
            if !change.is_needed() {
                continue;
            }
            // A later change that was undone has left the key as these revisions wrote it.
            if let Later::Changed(current) = &later
                && !(KeyChange { current: current.clone(), wanted: change.current.clone() })
                    .is_needed()
            {
                change.current.clone_from(current);
                later = Later::Untouched;
            }
            if change.wanted.as_ref().is_some_and(|old| ended.contains(&old.lease)) {
                change.wanted = None;
                if matches!(later, Later::Untouched) {
                    undo.expired += 1;
                }
                // The revisions deleted a key that would have expired anyway, so skip it.
                if change.current.is_none() {
                    continue;
                }
            }
            match later {
                Later::Untouched => undo.writes.push(change),
                Later::Changed(current) => {
                    change.current = current;
                    if change.is_needed() {
                        undo.conflicts.push(change);
                    }
                }
            }
        }
        undo
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::past::fixtures::{assert_fails, kv};

    /// The events of one key. `states` lists the key's states in `kv`'s format, at revisions 1, 2,
    /// and so on.
    fn events(states: &str) -> Vec<Event> {
        let states = Vec::from_iter(states.split(' ').map(|state| kv("k", state)));
        let event = |(revision, pair): (i64, &[Option<PbKeyValue>])| {
            let mut new = pair[1].clone().or_else(|| kv("k", "")).unwrap();
            new.mod_revision = revision;
            new.create_revision = if pair[0].is_none() { revision } else { 1 };
            Event {
                r#type: if pair[1].is_none() { DELETE } else { 0 },
                kv: Some(Pair::from(&new).into()),
                prev_kv: pair[0].as_ref().map(|old| Pair::from(old).into()),
            }
        };
        (2..).zip(states.windows(2)).map(event).collect()
    }

    fn written<'a>(revisions: &'a Revisions, events: &[Event]) -> Result<WrittenKeys<'a>> {
        let mut keys = WrittenKeys::new(revisions);
        events.iter().try_for_each(|event| keys.add(event))?;
        Ok(keys)
    }

    #[test]
    fn only_the_writes_of_the_revisions_are_taken_back() {
        // The lease 9 has ended.
        for (states, revisions, expected, expired) in [
            ("a b", "2", "write a over b", 0),
            ("- b", "2", "write - over b", 0),
            ("a -", "2", "write a over -", 0),
            ("a b - c", "2-4", "write a over c", 0),
            ("a b a", "2-3", "", 0),
            ("a a c", "2", "", 0),
            // Later writes of other clients.
            ("a b c", "2", "leave c", 0),
            ("a b -", "2", "leave -", 0),
            // The same state again, as after the undo of a later change.
            ("a b c b", "2", "write a over b", 0),
            ("- b - b", "2", "write - over b", 0),
            ("a - b -", "2", "write a over -", 0),
            ("a b a", "2", "", 0),
            ("a b c d", "2,4", "write c over d", 0),
            ("a b - d", "2,4", "write - over d", 0),
            // Leases.
            ("a@5 a", "2", "write a@5 over a", 0),
            ("a@9 b", "2", "write - over b", 1),
            ("a@9 -", "2", "", 1),
            ("a@9 b c", "2", "leave c", 0),
            ("lock@9 - lock@5", "2", "", 0),
        ] {
            let revisions = revisions.parse().unwrap();
            let keys = written(&revisions, &events(states)).unwrap();
            let undo = keys.plan(&HashSet::from([9]));
            let shown = |state: &Option<PbKeyValue>| match state {
                Some(kv) if kv.lease != 0 => format!("{}@{}", kv.value.escape_ascii(), kv.lease),
                Some(kv) => kv.value.escape_ascii().to_string(),
                None => "-".to_owned(),
            };
            let mut plan = String::new();
            for key in &undo.writes {
                plan += &format!("write {} over {}", shown(&key.wanted), shown(&key.current));
            }
            for key in &undo.conflicts {
                plan += &format!("leave {}", shown(&key.current));
            }
            assert_eq!((&*plan, undo.expired), (expected, expired), "{states}");
            assert!(undo.has_writes);
        }
    }

    #[test]
    fn compacted_value_is_not_taken_for_a_missing_key() {
        let revisions = "2".parse().unwrap();
        for states in ["a b", "a -"] {
            let mut events = events(states);
            events[0].prev_kv = None;
            assert_fails(written(&revisions, &events), Kind::Failed, "compacted");
        }
        let keys = written(&revisions, &events("- b")).unwrap();
        keys.check(1, None).unwrap();
        assert_fails(keys.check(2, None), Kind::Failed, "before revision 2");
    }

    #[test]
    fn checksum_covers_only_the_writes_of_the_revisions() {
        let (revisions, mut checksum) = ("2".parse().unwrap(), WriteChecksum::default());
        checksum.add(2, b"k", Some(b"b"));
        let check = |states| written(&revisions, &events(states))?.check(0, Some(checksum));
        check("a b c").unwrap();
        // The checksum has only the length of a value.
        for other in ["a cc", "a -", "a"] {
            assert_fails(check(other), Kind::ConditionNotMet, "--checksum");
        }
    }

    #[test]
    fn write_after_the_last_event_is_a_conflict() {
        let revisions = "2".parse().unwrap();
        let mut keys = written(&revisions, &events("a b")).unwrap();
        let key = keys.changes().next().unwrap().key().to_vec();
        keys.set_current(&key, kv("k", "c"));
        let undo = keys.plan(&HashSet::new());
        assert_eq!((undo.writes.len(), undo.conflicts.len()), (0, 1));
    }
}
