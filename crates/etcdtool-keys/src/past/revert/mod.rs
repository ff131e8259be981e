//! The rules of `revert`: how to find a key's last change, and when to refuse to write an earlier
//! state.

pub mod changes;
#[cfg(test)]
mod tests;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::{Message, Refusal, Suggestion, counted, message, printable};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

use super::earlier::Changes;
use super::restoration::Restoration;
use crate::KeyChange;
use crate::Notice;
use crate::write::pruning::empties_target;

const SNAPSHOT_HINT: &str = "use --from FILE to take the earlier state from a snapshot";

/// The hint for finding a revision.
pub fn history_hint() -> Message {
    message!("`{}` lists the revisions", Suggestion::on_cluster("history"))
}

/// Adds a hint if the earlier state is compacted.
pub fn mention_snapshot(error: Error) -> Error {
    if error.is(ServerError::Compacted) { error.hint(SNAPSHOT_HINT) } else { error }
}

/// The last revision that has changed the value, the lease or the existence of a key.
#[derive(Clone, Copy, Debug)]
pub struct LastChange {
    pub revision: i64,
    verb: &'static str,
    /// The number of later writes with the same value and lease.
    repetitions: u64,
    /// The revision of the last repeated write, or of the change itself if there is none.
    last_writes: i64,
}

impl LastChange {
    pub fn deletion(revision: i64) -> Self {
        Self { revision, verb: "deleted", repetitions: 0, last_writes: revision }
    }

    pub fn notice(&self) -> Notice {
        let Self { revision, verb, .. } = self;
        let mut message = format!("last change: revision {revision}, which {verb} the key");
        if self.repetitions > 0 {
            let writes = counted(self.repetitions, "later write has", "later writes have");
            message += &format!("; {writes} the same value");
        }
        Notice::Status(message)
    }
}

/// The search for the last change of an existing key. It goes back one write at a time, in constant
/// memory.
pub struct Search {
    /// The earliest write so far that has the current value and lease.
    earliest: PbKeyValue,
    repetitions: u64,
    last_writes: i64,
}

impl Search {
    pub fn new(current: PbKeyValue) -> Self {
        Self { last_writes: current.mod_revision, earliest: current, repetitions: 0 }
    }

    /// The revision at which the key must be read next.
    pub fn next_revision(&self) -> i64 {
        self.earliest.mod_revision - 1
    }

    /// Processes the key as read at `next_revision`. Returns `None` if the search needs another
    /// read.
    pub fn step(&mut self, read: Result<Option<PbKeyValue>>) -> Result<Option<LastChange>> {
        let verb = match read {
            Ok(Some(earlier)) if is_repetition(&earlier, &self.earliest) => {
                self.earliest = earlier;
                self.repetitions += 1;
                return Ok(None);
            }
            Ok(Some(_)) => "wrote",
            Ok(None) if self.repetitions == 0 => "created",
            // Later writes repeated the value, so it is unclear whether the user wants the creation
            // undone. Refuse to delete the key.
            Ok(None) => {
                let error = refusal("the key has had this value since it was created");
                let del = Suggestion::on_cluster("del");
                return Err(error.hint(message!("`{}` deletes it", del)));
            }
            Err(error) if self.repetitions > 0 && error.is(ServerError::Compacted) => {
                let error = refusal("the value has not changed since the compaction");
                return Err(error.with_reason(Reason::Compacted).hint(SNAPSHOT_HINT));
            }
            Err(error) => return Err(mention_snapshot(error)),
        };
        Ok(Some(LastChange {
            revision: self.earliest.mod_revision,
            verb,
            repetitions: self.repetitions,
            last_writes: self.last_writes,
        }))
    }
}

fn is_repetition(earlier: &PbKeyValue, later: &PbKeyValue) -> bool {
    earlier.mod_revision < later.mod_revision
        && earlier.value == later.value
        && earlier.lease == later.lease
}

fn refusal(reason: &str) -> Error {
    Error::new(Kind::ConditionNotMet, format!("nothing was written: {reason}"))
}

/// Fails unless the range is a single key. Several keys have no common last change: different
/// clients may have changed them at different times.
pub fn check_has_last_change(range: &KeyRange) -> Result<()> {
    if range.is_single() {
        return Ok(());
    }
    let error =
        Error::usage("with --prefix, specify which state to restore: use --rev, --at or --from");
    Err(error.hint(history_hint()))
}

/// Fails if the earlier state must not be written. `last` is the change to undo, or `None` if the
/// user chose a state.
pub fn check_changes(range: &KeyRange, changes: &Changes, last: Option<LastChange>) -> Result<()> {
    // Refuse to delete the whole store, because the earlier state may be empty only due to a wrong
    // revision or prefix.
    if range.is_whole_keyspace() && empties_range(changes) {
        let error =
            Error::usage("no keys existed at that point: this would delete every key in the store");
        let del = Suggestion::on_cluster("del").arg("").words("--prefix --all");
        return Err(error.hint(message!("`{}` deletes every key", del)));
    }
    let Some(last) = last else {
        return Ok(());
    };
    // Refuse if the key was written after the search, because that write would be undone too.
    let writes = &changes.writes;
    let has_later_write = writes
        .iter()
        .filter_map(|key| key.current.as_ref())
        .any(|current| current.mod_revision > last.last_writes);
    if writes.is_empty() || has_later_write {
        return Err(refusal("another client has just changed the key"));
    }
    Ok(())
}

fn empties_range(changes: &Changes) -> bool {
    let (keys_then, keys_now) = changes.keys;
    empties_target(keys_then as u64, Some(keys_now as u64))
}

/// The verdict on an earlier state that has none of the keys.
pub enum Emptying {
    /// A snapshot without any key of a prefix is usually the wrong one.
    Refused(Refusal),
    /// The user may also want to undo the creation of the keys.
    Suspicious(Notice),
}

/// Judges an earlier state that has none of the keys. Undoing the creation of a single key from the
/// cluster's own history is ordinary, so it gets no verdict.
pub fn find_emptying(range: &KeyRange, changes: &Changes, is_from_file: bool) -> Option<Emptying> {
    if !empties_range(changes) || (range.is_single() && !is_from_file) {
        return None;
    }
    let key = printable(range.key());
    let keys = counted(changes.keys.1, "key", "keys");
    let danger =
        format!("the earlier state has nothing at '{key}', so reverting only deletes {keys}");
    if is_from_file && !range.is_single() {
        let del = Suggestion::on_cluster("del").operand(range.key()).words("--prefix");
        let remedy =
            message!("choose a snapshot that has these keys, or delete them with `{}`", del);
        return Some(Emptying::Refused(Refusal::new(danger, remedy)));
    }
    let warning = format!("{danger}: check that the state is not too old");
    Some(Emptying::Suspicious(Notice::Risk(warning)))
}

/// Removes the keys that belong to a running program from the changes of a prefix, and returns
/// their number. A key that was permanent in the earlier state has got its lease by mistake.
pub fn spare_leased(range: &KeyRange, changes: &mut Changes) -> u64 {
    if range.is_single() {
        return 0;
    }
    let is_leased = |change: &mut KeyChange| {
        change.current.as_ref().is_some_and(|now| now.lease != 0)
            && change.wanted.as_ref().is_none_or(|then| then.lease != 0)
    };
    let spared = changes.writes.extract_if(.., is_leased).count();
    changes.keys.1 -= spared;
    spared as u64
}

/// Whether the keys differ only by their leases.
pub fn has_same_values(writes: &[KeyChange]) -> bool {
    writes.iter().all(|KeyChange { current, wanted }| {
        current.as_ref().map(|kv| &kv.value) == wanted.as_ref().map(|kv| &kv.value)
    })
}

/// Fails if there is nothing to write because the earlier lease has ended. Call this if the last
/// change only replaced the lease.
pub fn check_restores_lease(restoration: &Restoration) -> Result<()> {
    if restoration.writes.is_empty() {
        let error =
            refusal("the key already has its earlier value, and its earlier lease has ended")
                .with_reason(Reason::LeaseNotFound);
        return Err(error.hint(message!("{} that you can pass to --rev", history_hint())));
    }
    Ok(())
}
