//! Which backups to keep, by the rules of restic.

use std::collections::BTreeSet;
use std::time::Duration;

use etcdtool_client::base::go_duration;

use super::BackupName;
use super::backup::{ABANDONED, Backup, Remnant};

/// The number of backups to keep for each period, and the time within which all are kept.
#[derive(Clone, Debug, Default)]
pub struct RetentionPolicy {
    pub last: u32,
    pub hourly: u32,
    pub daily: u32,
    pub weekly: u32,
    pub monthly: u32,
    pub yearly: u32,
    /// Counted from the newest backup.
    pub within: Option<Duration>,
    /// The time for which changes are kept, counted from the newest ones that can be restored.
    pub changes: Option<Duration>,
}

/// The reason to keep a backup that the policy would remove.
pub(super) const UNCHECKED: &str = "the next backup was not checked";

/// A rule that keeps the newest backup of each of the last `count` periods that have one.
struct Rule {
    name: &'static str,
    count: u32,
    /// The strftime format that maps a backup to its period.
    period_format: &'static str,
}

/// A backup, and the reasons to keep it. Without any, it can be removed.
#[derive(Clone, Debug)]
pub struct Kept {
    pub backup: Backup,
    pub reasons: Vec<String>,
}

impl Kept {
    pub(crate) fn is_removable(&self) -> bool {
        self.reasons.is_empty()
    }

    fn make_removable(&mut self) {
        self.reasons.clear();
    }
}

impl Remnant {
    fn is_at_least_as_useful_as(self, other: Self) -> bool {
        // The variants are declared from the most useful to the least useful.
        self <= other
    }
}

impl RetentionPolicy {
    pub fn is_empty(&self) -> bool {
        self.within.is_none() && self.rules().iter().all(|rule| rule.count == 0)
    }

    fn rules(&self) -> [Rule; 6] {
        [
            Rule { name: "last", count: self.last, period_format: "%s" },
            Rule { name: "hourly", count: self.hourly, period_format: "%F %H:00" },
            Rule { name: "daily", count: self.daily, period_format: "%F" },
            Rule { name: "weekly", count: self.weekly, period_format: "%G-W%V" },
            Rule { name: "monthly", count: self.monthly, period_format: "%Y-%m" },
            Rule { name: "yearly", count: self.yearly, period_format: "%Y" },
        ]
    }

    /// Applies the policy separately to each timeline of each cluster, and separately to piped
    /// backups, whose snapshots are stored elsewhere. Backups with a problem are not counted, and
    /// are kept unless they are remnants. The result is sorted by time.
    pub fn apply(&self, backups: Vec<Backup>) -> Vec<Kept> {
        let mut all = Vec::with_capacity(backups.len());
        for backup in backups {
            let reasons = backup.problem.iter().cloned().collect();
            all.push(Kept { backup, reasons });
        }
        let series_of =
            |Kept { backup, .. }: &Kept| (backup.name.cluster, backup.is_piped, backup.timeline);
        all.sort_by_key(|kept| (series_of(kept), kept.backup.name));
        for oldest_first in all.chunk_by_mut(|a, b| series_of(a) == series_of(b)) {
            let mut series: Vec<_> = oldest_first.iter_mut().rev().collect();
            keep_before_possible_rollback(&mut series);
            let mut good: Vec<_> = series
                .iter_mut()
                .filter(|kept| kept.backup.problem.is_none())
                .map(|kept| &mut **kept)
                .collect();
            self.keep_wanted(&mut good);
            self.keep_displaced_by_corruption(&mut good);
            keep_before_unchecked(good);
            let kinds: BTreeSet<_> = series.iter().filter_map(|kept| kept.backup.remnant).collect();
            for kind in kinds {
                self.release(kind, &mut series);
            }
        }
        all.sort_by_key(|kept| kept.backup.name);
        keep_before_unread(&mut all);
        all
    }

    /// Also keeps what the policy selects without the backups from a CORRUPT alarm, because those
    /// may have wrong values. `series` is sorted newest first.
    fn keep_displaced_by_corruption(&self, series: &mut [&mut Kept]) {
        let newest_recorded =
            series.iter_mut().find(|kept| kept.backup.has_corrupt_alarm.is_some());
        let evidence = newest_recorded.filter(|kept| kept.backup.has_corrupt_alarm == Some(true));
        let is_raised = evidence.is_some();
        // Without this backup, the next run would not know of the alarm.
        if let Some(kept) = evidence
            && kept.is_removable()
        {
            kept.reasons.push("it records the alarm CORRUPT".to_owned());
        }

        let mut trusted = Vec::new();
        for kept in series {
            match kept.backup.has_corrupt_alarm {
                Some(true) => {}
                // Earlier releases did not record the alarm, so any of their backups can be the
                // last one without it.
                None if is_raised => {
                    kept.reasons
                        .push("it may be the last one without the alarm CORRUPT".to_owned());
                }
                Some(false) | None => trusted.push(kept),
            }
        }

        let mut trial: Vec<_> = trusted.iter().map(|kept| Kept::clone(kept)).collect();
        self.keep_wanted(&mut trial.iter_mut().collect::<Vec<_>>());

        for (kept, tried) in trusted.into_iter().zip(trial) {
            if kept.is_removable() && !tried.is_removable() {
                kept.reasons.push("other backups have the alarm CORRUPT".to_owned());
            }
        }
    }

    /// Makes remnants of one kind removable if a checked backup follows them and the policy would
    /// remove them even if they were good. `series` is sorted newest first.
    fn release(&self, kind: Remnant, series: &mut [&mut Kept]) {
        let newest_checked = series
            .iter()
            .find(|kept| kept.backup.problem.is_none() && kept.backup.checked.is_some());
        let Some(checked_time) = newest_checked.map(|kept| kept.backup.name.time) else {
            return;
        };
        let unwanted = self.unwanted_remnants(kind, series);
        // Wait before removing a snapshot without a JSON file, because its job may be about to
        // write that file.
        let wait = if kind == Remnant::Snapshot { ABANDONED } else { Duration::ZERO };
        for kept in series {
            // The conversion fails for a remnant that is newer than the checked backup.
            let age = Duration::try_from(checked_time.duration_since(kept.backup.name.time));
            let is_old_enough = age.is_ok_and(|age| age > wait);
            if is_old_enough && unwanted.contains(&kept.backup.name) {
                kept.make_removable();
            }
        }
    }

    /// The remnants of one kind that the policy would remove even if they were good, found by a
    /// trial run on copies. They compete only with backups that are at least as useful, so they
    /// never displace a better one. `series` is sorted newest first.
    fn unwanted_remnants(&self, kind: Remnant, series: &[&mut Kept]) -> BTreeSet<BackupName> {
        let mut trial = Vec::new();
        for backup in series.iter().map(|kept| &kept.backup) {
            let competes = backup.problem.is_none()
                || backup.remnant.is_some_and(|remnant| remnant.is_at_least_as_useful_as(kind));
            if competes {
                trial.push(Kept { backup: backup.clone(), reasons: Vec::new() });
            }
        }
        self.keep_wanted(&mut trial.iter_mut().collect::<Vec<_>>());
        trial
            .iter()
            .filter(|kept| kept.is_removable() && kept.backup.remnant == Some(kind))
            .map(|kept| kept.backup.name)
            .collect()
    }

    /// Keeps the backups that the policy selects, and the one with the highest revision. `series`
    /// is sorted newest first.
    fn keep_wanted(&self, series: &mut [&mut Kept]) {
        for rule in self.rules() {
            keep_by_rule(&rule, series);
        }
        if let Some(within) = self.within {
            keep_within(within, series);
        }
        keep_highest_revision(series);
    }
}

/// Keeps the newest backup of each period, up to the rule's count. If there are too few periods, it
/// also keeps the oldest backup. `series` is sorted newest first.
fn keep_by_rule(rule: &Rule, series: &mut [&mut Kept]) {
    let name = rule.name;
    let oldest = series.last().map(|kept| kept.backup.name.time);
    let mut previous_period = None;
    let mut left = rule.count;
    for kept in series {
        if left == 0 {
            break;
        }
        let time = kept.backup.name.time;
        let period = time.strftime(rule.period_format).to_string();
        let is_new_period = previous_period.as_ref() != Some(&period);
        let reason = if is_new_period {
            if name == "last" { name.to_owned() } else { format!("{name} {period}") }
        } else if Some(time) == oldest {
            format!("oldest {name}")
        } else {
            continue;
        };
        kept.reasons.push(reason);
        previous_period = Some(period);
        left -= 1;
    }
}

/// Keeps the backups that are at most `within` older than the newest one. `series` is sorted newest
/// first.
fn keep_within(within: Duration, series: &mut [&mut Kept]) {
    let Some(newest) = series.first().map(|kept| kept.backup.name.time) else {
        return;
    };
    for kept in series {
        if newest.duration_since(kept.backup.name.time).unsigned_abs() <= within {
            kept.reasons.push(format!("within {}", go_duration(within)));
        }
    }
}

/// Keeps the last good backup before each possible rollback: if there was one, that backup is the
/// last with the restored cluster's writes. `series` is sorted newest first.
fn keep_before_possible_rollback(series: &mut [&mut Kept]) {
    let mut is_needed = false;
    for Kept { backup, reasons } in series.iter_mut().map(|kept| &mut **kept) {
        if is_needed && backup.problem.is_none() {
            reasons.push("a rollback may have followed".to_owned());
            is_needed = false;
        }
        is_needed |= backup.may_follow_rollback;
    }
}

/// Keeps the backup with the highest revision, because of two concurrent jobs the earlier name can
/// have the newer state. `series` is sorted newest first.
fn keep_highest_revision(series: &mut [&mut Kept]) {
    // `max_by_key` returns the last of equal items, so reverse the order to prefer the newest.
    if let Some(highest) = series.iter_mut().rev().max_by_key(|kept| kept.backup.revision)
        && highest.is_removable()
    {
        highest.reasons.push("highest revision".to_owned());
    }
}

/// Keeps a backup unless the next kept one had its pages checked, because the member's database may
/// have been damaged. Piped backups are exempt, since only their JSON file is removed. `series` is
/// sorted newest first.
fn keep_before_unchecked(series: Vec<&mut Kept>) {
    let mut is_next_checked = false;
    for kept in series {
        if kept.is_removable() && !is_next_checked {
            kept.reasons.push(UNCHECKED.to_owned());
        }
        if !kept.is_removable() {
            is_next_checked = kept.backup.checked.is_some() || kept.backup.is_piped;
        }
    }
}

/// If the store failed to return a backup's JSON file, keeps all older backups of that cluster,
/// because the file may be the only evidence of a restore. `backups` is sorted by time.
fn keep_before_unread(backups: &mut [Kept]) {
    let mut clusters = Vec::new();
    for Kept { backup, reasons } in backups.iter_mut().rev() {
        if backup.failure.is_some() && !backup.has_record {
            clusters.push(backup.name.cluster);
        } else if reasons.is_empty() && clusters.contains(&backup.name.cluster) {
            reasons.push("a newer JSON file cannot be read".to_owned());
        }
    }
}

#[cfg(test)]
mod tests;
