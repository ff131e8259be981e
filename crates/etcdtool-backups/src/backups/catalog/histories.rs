//! Numbers the histories of each cluster: one that was restored or has started empty can have the ID of the old one. The recorded
//! numbers are not enough, since early releases have none, and a job reads only the previous backup, or fails to.

use std::collections::BTreeMap;

use super::{Backup, OVERLAP};
use crate::client::{Continuity, Position};

/// The backups of one cluster so far.
#[derive(Default)]
struct Past {
    number: u32,
    /// The last backup that shows a revision.
    last: Option<Backup>,
    /// The last position of each earlier history.
    ends: Vec<Position>,
}

/// The backups are sorted by name.
pub(super) fn number_histories(backups: &mut [Backup]) {
    let mut clusters = BTreeMap::<u64, Past>::new();
    for backup in backups
        .iter_mut()
        .filter(|it| it.has_record || it.shows_history())
    {
        let past = clusters.entry(backup.name.cluster).or_default();
        past.number = past.number.max(backup.recorded_history);
        if let Some(last) = past.last.as_ref().filter(|_| backup.shows_history()) {
            let is_new = begins_history(backup, last, &past.ends);
            past.number = past.number.max(last.history.saturating_add(is_new.into()));
            past.ends.extend(is_new.then(|| last.position()));
        }
        backup.history = past.number;
        if backup.shows_history() {
            past.last = Some(backup.clone());
        }
    }
}

fn begins_history(backup: &Backup, last: &Backup, ends: &[Position]) -> bool {
    let (now, before) = (backup.position(), last.position());
    let distance = backup.name.time.as_second() - last.name.time.as_second();
    // Of two jobs that ran together in one history, one position continues the other.
    let ran_together = backup.is_compared && distance <= OVERLAP && !before.has_left(&now);
    // The data from before a restore is usually ahead of the restored cluster in all numbers. Its start needs an election.
    let is_taken_back = ends.iter().any(|end| {
        before.has_left(end)
            && now.continues(end) == Continuity::Yes
            && end.term.is_some()
            && now.term > end.term
    });
    // If the clock of `backup follow` is N minutes ahead, retention keeps each backup of the N minutes after a restore, as it
    // keeps the backups of another cluster.
    backup.recorded_history > last.recorded_history
        || now.has_left(&before) && !ran_together
        || is_taken_back
}
