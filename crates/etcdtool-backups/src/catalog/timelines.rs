//! Numbers the timelines of each cluster, because a cluster that was restored or restarted empty
//! can keep its ID. The recorded numbers are not enough: early releases wrote none, and a job reads
//! only the previous backup, which can fail.

use std::collections::BTreeMap;

use etcdtool_client::cluster::Continuity;

use super::{Backup, BackupName, OVERLAP};

/// What is known about one cluster while its backups are visited in order.
#[derive(Default)]
struct Past {
    /// The number of the current timeline. It never decreases.
    number: u32,
    /// The last backup that shows a revision.
    last: Option<Backup>,
    /// The last backup of each earlier timeline.
    ends: Vec<Backup>,
}

/// Whether the cluster went back to its data from before a restore between two consecutive backups.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rollback {
    /// The positions suggest none, or both the JSON file and other files contradict one.
    No,
    /// The positions suggest one, and only other files, such as change files, rule it out.
    RuledOutByOtherFiles,
    /// The positions suggest one, and only the backup's JSON file contradicts it. That is no
    /// proof, because a client can make the same writes in two timelines.
    Possible,
    /// The positions suggest one, and nothing contradicts it.
    Assumed,
}

impl Past {
    /// Judges the step from `last` to `backup`. `confirmed_predecessor` is the backup that other
    /// files connect to `backup`.
    fn rollback_between(
        &self,
        last: &Backup,
        backup: &Backup,
        confirmed_predecessor: Option<BackupName>,
    ) -> Rollback {
        if !looks_rolled_back(backup, last, &self.ends) {
            return Rollback::No;
        }
        let is_linked_by_json = is_recorded_as_next(backup, last, &self.ends);
        let is_linked_by_other_files = confirmed_predecessor == Some(last.name);
        match (is_linked_by_json, is_linked_by_other_files) {
            (true, true) => Rollback::No,
            (false, true) => Rollback::RuledOutByOtherFiles,
            (true, false) => Rollback::Possible,
            (false, false) => Rollback::Assumed,
        }
    }
}

/// Sets the timeline number of each backup. `backups` must be sorted by name.
pub(super) fn number_timelines(backups: &mut [Backup]) {
    number_timelines_with(backups, |_| None);
}

/// Like [`number_timelines`]. `confirmed_predecessor` returns an earlier backup that is known to
/// have the same timeline as the given one, for example because the files of `backup follow`
/// connect the two without a gap.
pub(crate) fn number_timelines_with(
    backups: &mut [Backup],
    confirmed_predecessor: impl Fn(BackupName) -> Option<BackupName>,
) {
    let mut clusters = BTreeMap::<u64, Past>::new();
    for backup in backups.iter_mut().filter(|backup| backup.has_record || backup.shows_timeline()) {
        let past = clusters.entry(backup.name.cluster).or_default();
        past.number = past.number.max(backup.recorded_timeline);
        if let Some(last) = &past.last
            && backup.shows_timeline()
        {
            let rollback = past.rollback_between(last, backup, confirmed_predecessor(backup.name));
            let is_new_timeline = begins_timeline(backup, last) || rollback == Rollback::Assumed;
            backup.may_follow_rollback = rollback == Rollback::Possible && !is_new_timeline;
            // Retention writes this evidence to the JSON file, so keep it only if it decides the
            // case.
            backup.confirmed_predecessor = match rollback {
                Rollback::RuledOutByOtherFiles => Some(last.name),
                Rollback::No | Rollback::Possible | Rollback::Assumed => None,
            };

            if is_new_timeline {
                past.number = past.number.max(last.timeline.saturating_add(1));
                past.ends.push(last.clone());
            } else {
                past.number = past.number.max(last.timeline);
            }
        }

        backup.timeline = past.number;
        if backup.shows_timeline() {
            past.last = Some(backup.clone());
        }
    }
}

/// Whether the recorded numbers or the positions show a restore between `last` and `backup`.
fn begins_timeline(backup: &Backup, last: &Backup) -> bool {
    let now = backup.position();
    let before = last.position();
    let distance = backup.name.time.as_second() - last.name.time.as_second();
    // Concurrent jobs can be named in the wrong order. They share a timeline if the earlier name's
    // position continues the later one's.
    let ran_together = backup.is_compared && distance <= OVERLAP && !before.has_left(&now);
    // If the clock of `backup follow` is N minutes ahead, retention keeps each backup of the N
    // minutes after a restore, as it keeps the backups of another cluster.
    backup.recorded_timeline > last.recorded_timeline || (now.has_left(&before) && !ran_together)
}

/// Whether the cluster has overtaken the end of an earlier timeline since the `last` backup, which
/// suggests a rollback. The data from before a restore is usually ahead in all counters, and
/// starting from it raises the raft term.
///
/// Once the restored cluster has overtaken the last backup of the old one, only a difference in the
/// last writes reveals a rollback.
fn looks_rolled_back(backup: &Backup, last: &Backup, ends: &[Backup]) -> bool {
    let now = backup.position();
    let before = last.position();
    for end in ends {
        // After a rollback, the cluster would still have the last writes of the old timeline, so
        // different writes rule one out.
        if let Some(own) = &backup.last_writes
            && let Some(old_writes) = &end.last_writes
            && own.contradicts(old_writes)
        {
            continue;
        }
        let old = end.position();
        // Skip ends without a raft position, which builds before 1.0.0 did not record.
        if old.term.is_none() && old.max_surplus.is_none() {
            continue;
        }
        let had_left_old = before.has_left(&old);
        let has_overtaken = had_left_old && now.continues(&old) == Continuity::Yes;
        let may_have_higher_term =
            now.term.zip(old.term).is_none_or(|(term, old_term)| term > old_term);
        if has_overtaken && may_have_higher_term {
            return true;
        }
    }
    false
}

/// Whether a backup's JSON file shows that it continues the `last` one. The numbers alone cannot
/// tell a rollback from a restored cluster that has overtaken the old one.
fn is_recorded_as_next(backup: &Backup, last: &Backup, ends: &[Backup]) -> bool {
    let Some(predecessor) = &backup.predecessor else {
        return false;
    };
    // Writes that a client has repeated after the restore are in the old data, too, so they prove
    // nothing.
    let has_same_writes = |end: &Backup| match (&last.last_writes, &end.last_writes) {
        (Some(own), Some(old)) => own.shares_writes_after(predecessor.timeline_start, old),
        _ => false,
    };
    predecessor.is_confirmed
        && predecessor.name == last.name.to_string()
        && !ends.iter().any(has_same_writes)
}
