//! Which backups to keep, by the rules of restic.

use std::collections::BTreeSet;
use std::time::Duration;

use etcdtool_client::base::go_duration;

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

/// A retention rule: its name, the number of backups to keep, and the strftime format that maps a
/// backup to its period.
type Rule = (&'static str, u32, &'static str);

/// A backup, and the reasons to keep it. Without any, it can be removed.
#[derive(Clone, Debug)]
pub struct Kept {
    pub backup: Backup,
    pub reasons: Vec<String>,
}

impl RetentionPolicy {
    pub fn is_empty(&self) -> bool {
        self.within.is_none() && self.rules().iter().all(|(_, count, _)| *count == 0)
    }

    fn rules(&self) -> [Rule; 6] {
        [
            ("last", self.last, "%s"),
            ("hourly", self.hourly, "%F %H:00"),
            ("daily", self.daily, "%F"),
            ("weekly", self.weekly, "%G-W%V"),
            ("monthly", self.monthly, "%Y-%m"),
            ("yearly", self.yearly, "%Y"),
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
            self.explain(&mut good);
            keep_highest_revision(&mut good);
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

    /// Makes remnants of one kind removable if a checked backup follows them and the policy would
    /// remove them even if they were good. They compete only with backups that are at least as
    /// useful, so they never displace a better one. `series` is sorted newest first.
    fn release(&self, kind: Remnant, series: &mut [&mut Kept]) {
        let backups = series.iter().map(|kept| &kept.backup);
        let newest_checked =
            backups.clone().find(|backup| backup.problem.is_none() && backup.checked.is_some());
        let Some(successor) = newest_checked.map(|backup| backup.name.time) else {
            return;
        };
        let is_rival = |backup: &&Backup| {
            backup.problem.is_none() || backup.remnant.is_some_and(|other| other <= kind)
        };
        let mut trial: Vec<_> = backups
            .filter(is_rival)
            .map(|backup| Kept { backup: backup.clone(), reasons: Vec::new() })
            .collect();
        let mut rivals: Vec<_> = trial.iter_mut().collect();
        self.explain(&mut rivals);
        keep_highest_revision(&mut rivals);
        let unwanted: BTreeSet<_> = trial
            .iter()
            .filter(|kept| kept.reasons.is_empty() && kept.backup.remnant == Some(kind))
            .map(|kept| kept.backup.name)
            .collect();
        // Wait before removing a snapshot without a JSON file, because its job may be about to
        // write that file.
        let wait = if kind == Remnant::Snapshot { ABANDONED } else { Duration::ZERO };
        for Kept { backup, reasons } in series.iter_mut().map(|it| &mut **it) {
            let age = Duration::try_from(successor.duration_since(backup.name.time));
            if unwanted.contains(&backup.name) && age.is_ok_and(|age| age > wait) {
                reasons.clear();
            }
        }
    }

    /// Records the policy's reasons for keeping each backup. `series` is sorted newest first.
    fn explain(&self, series: &mut [&mut Kept]) {
        let newest = series.first().map(|it| it.backup.name.time);
        let oldest = series.last().map(|it| it.backup.name.time);
        for (name, count, format) in self.rules() {
            let mut previous = None;
            let mut left = count;
            for Kept { backup, reasons } in series.iter_mut().map(|it| &mut **it) {
                let period = backup.name.time.strftime(format).to_string();
                let is_new_period = previous.as_ref() != Some(&period);
                // While a rule has kept fewer backups than it allows, it also keeps the oldest
                // backup.
                let is_needed = is_new_period || Some(backup.name.time) == oldest;
                if left == 0 || !is_needed {
                    continue;
                }
                left -= 1;
                let reason = if !is_new_period {
                    format!("oldest {name}")
                } else if name == "last" {
                    name.to_owned()
                } else {
                    format!("{name} {period}")
                };
                reasons.push(reason);
                previous = Some(period);
            }
        }
        let (Some(within), Some(newest)) = (self.within, newest) else {
            return;
        };
        for Kept { backup, reasons } in series.iter_mut().map(|it| &mut **it) {
            if newest.duration_since(backup.name.time).unsigned_abs() <= within {
                reasons.push(format!("within {}", go_duration(within)));
            }
        }
    }
}

/// Keeps the last good backup before each possible rollback: if there was one, that backup is the
/// last with the restored cluster's writes. `series` is sorted newest first.
fn keep_before_possible_rollback(series: &mut [&mut Kept]) {
    let mut is_needed = false;
    for Kept { backup, reasons } in series.iter_mut().map(|it| &mut **it) {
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
    if let Some(highest) = series.iter_mut().rev().max_by_key(|kept| kept.backup.revision)
        && highest.reasons.is_empty()
    {
        highest.reasons.push("highest revision".to_owned());
    }
}

/// Keeps a backup unless the next kept one had its pages checked, because the member's database may
/// have been damaged. Piped backups are exempt, since only their JSON file is removed. `series` is
/// sorted newest first.
fn keep_before_unchecked(series: Vec<&mut Kept>) {
    let mut is_next_checked = false;
    for Kept { backup, reasons } in series {
        if reasons.is_empty() && !is_next_checked {
            reasons.push(UNCHECKED.to_owned());
        }
        if !reasons.is_empty() {
            is_next_checked = backup.checked.is_some() || backup.is_piped;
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
