//! Which backups to keep, by the rules of restic.

use std::time::Duration;

use super::Backup;
use crate::base::go_duration;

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

/// The name of a period, the number of backups to keep, and the period of a backup.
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

    /// Applies the policy to each history of each cluster on its own, and to piped backups on their own: their snapshots are
    /// elsewhere. Backups with a problem are kept and not counted. The result is sorted by time.
    pub fn apply(&self, backups: Vec<Backup>) -> Vec<Kept> {
        let kept = |backup: Backup| {
            let series = (backup.name.cluster, backup.is_piped, backup.history);
            let reasons = backup.problem.iter().cloned().collect();
            (series, Kept { backup, reasons })
        };
        let mut all = Vec::from_iter(backups.into_iter().map(kept));
        all.sort_by_key(|(series, it)| (*series, it.backup.name));
        for series in all.chunk_by_mut(|(a, _), (b, _)| a == b) {
            let series = series.iter_mut().rev().map(|(_, it)| it);
            let mut good = Vec::from_iter(series.filter(|it| it.backup.problem.is_none()));
            self.explain(&mut good);
            keep_highest_revision(&mut good);
            keep_before_unchecked(good);
        }
        let mut all: Vec<_> = all.into_iter().map(|(_, it)| it).collect();
        all.sort_by_key(|it| it.backup.name);
        keep_before_unread(&mut all);
        all
    }

    /// Adds the reasons to the backups of a series, which begins with the newest.
    fn explain(&self, series: &mut [&mut Kept]) {
        let newest = series.first().map(|it| it.backup.name.time);
        let oldest = series.last().map(|it| it.backup.name.time);
        for (name, count, format) in self.rules() {
            let mut previous = None;
            let mut left = count;
            for Kept { backup, reasons } in series.iter_mut().map(|it| &mut **it) {
                let period = Some(backup.name.time.strftime(format).to_string());
                // Until all periods are filled, the oldest backup is kept as well.
                let is_needed = period != previous || Some(backup.name.time) == oldest;
                if left == 0 || !is_needed {
                    continue;
                }
                left -= 1;
                reasons.push(match &period {
                    _ if period == previous => format!("oldest {name}"),
                    Some(period) if name != "last" => format!("{name} {period}"),
                    _ => name.to_owned(),
                });
                previous = period;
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

/// Of two jobs that ran together, the one with the earlier name can have the newer state. The series begins with the newest name.
fn keep_highest_revision(series: &mut [&mut Kept]) {
    let highest = series.iter_mut().rev().max_by_key(|it| it.backup.revision);
    if let Some(highest) = highest.filter(|it| it.reasons.is_empty()) {
        highest.reasons.push("highest revision".to_owned());
    }
}

/// Only a backup whose pages were checked displaces the ones before it: the member's database may have been damaged. Of piped
/// backups, only the JSON file is removed. The series begins with the newest backup.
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

/// A JSON file that the store does not return may be the only one that shows a restore. The backups are sorted by time.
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
mod tests {
    use super::*;
    use crate::backups::catalog::number_histories;

    fn backup(time: &str, cluster: &str) -> Backup {
        Backup {
            name: format!("etcd-{time}00Z-{cluster}").parse().unwrap(),
            has_record: true,
            checked: Some(0),
            ..Backup::default()
        }
    }

    /// The times of the kept backups with their reasons, the newest first.
    fn kept(policy: &RetentionPolicy, mut backups: Vec<Backup>) -> Vec<(String, String)> {
        number_histories(&mut backups);
        let kept = policy.apply(backups).into_iter().rev();
        let kept = kept.filter(|it| !it.reasons.is_empty());
        kept.map(|it| (it.backup.name.timestamp(), it.reasons.join(", ")))
            .collect()
    }

    fn owned(expected: &[(&str, &str)]) -> Vec<(String, String)> {
        let expected = expected.iter();
        expected
            .map(|(time, reasons)| (format!("{time}:00Z"), (*reasons).to_owned()))
            .collect()
    }

    #[test]
    fn newest_backup_of_each_period_is_kept() {
        let times = [
            "20251228T0100",
            "20251231T0100",
            "20260101T0100",
            "20260101T0130",
            "20260101T0200",
            "20260102T0100",
            "20260102T0200",
        ];
        let backups = || {
            times
                .iter()
                .map(|time| backup(time, "a"))
                .collect::<Vec<_>>()
        };
        let policy = RetentionPolicy {
            last: 1,
            hourly: 3,
            daily: 2,
            ..RetentionPolicy::default()
        };
        assert_eq!(
            kept(&policy, backups()),
            owned(&[
                (
                    "2026-01-02T02:00",
                    "last, hourly 2026-01-02 02:00, daily 2026-01-02"
                ),
                ("2026-01-02T01:00", "hourly 2026-01-02 01:00"),
                (
                    "2026-01-01T02:00",
                    "hourly 2026-01-01 02:00, daily 2026-01-01"
                ),
            ])
        );
        let policy = RetentionPolicy {
            weekly: 3,
            monthly: 1,
            yearly: 2,
            within: Some(Duration::from_secs(3600)),
            ..RetentionPolicy::default()
        };
        // 28 December 2025 was a Sunday, and 31 December belongs to the first week of 2026.
        assert_eq!(
            kept(&policy, backups()),
            owned(&[
                (
                    "2026-01-02T02:00",
                    "weekly 2026-W01, monthly 2026-01, yearly 2026, within 1h0m0s"
                ),
                ("2026-01-02T01:00", "within 1h0m0s"),
                ("2025-12-31T01:00", "yearly 2025"),
                ("2025-12-28T01:00", "weekly 2025-W52"),
            ])
        );
    }

    #[test]
    fn oldest_backup_is_kept_until_all_periods_are_filled() {
        let backups = ["20260101T0100", "20260101T0200", "20260101T0300"];
        let backups = backups.map(|time| backup(time, "a")).to_vec();
        let policy = RetentionPolicy {
            daily: 7,
            ..RetentionPolicy::default()
        };
        assert_eq!(
            kept(&policy, backups),
            owned(&[
                ("2026-01-01T03:00", "daily 2026-01-01"),
                ("2026-01-01T01:00", "oldest daily"),
            ])
        );
    }

    #[test]
    fn clusters_and_piped_backups_are_separate_and_problems_do_not_count() {
        let mut backups = vec![
            backup("20260101T0100", "a"),
            backup("20260101T0200", "b"),
            backup("20260101T0300", "a"),
            backup("20260101T0400", "a"),
            backup("20260101T0500", "a"),
        ];
        backups[3].is_piped = true;
        backups[4].problem = Some("damaged".to_owned());
        let policy = RetentionPolicy {
            last: 1,
            ..RetentionPolicy::default()
        };
        assert_eq!(
            kept(&policy, backups),
            owned(&[
                ("2026-01-01T05:00", "damaged"),
                ("2026-01-01T04:00", "last"),
                ("2026-01-01T03:00", "last"),
                ("2026-01-01T02:00", "last"),
            ])
        );
        assert!(RetentionPolicy::default().is_empty() && !policy.is_empty());
    }

    #[test]
    fn unchecked_backups_displace_none() {
        let policy = RetentionPolicy {
            last: 1,
            ..RetentionPolicy::default()
        };
        let checks = [Some(0), Some(0), None, None].into_iter().enumerate();
        let backups = checks.map(|(hour, checked)| Backup {
            checked,
            ..backup(&format!("20260101T0{hour}00"), "a")
        });
        let expected = [
            ("2026-01-01T03:00", "last"),
            ("2026-01-01T02:00", UNCHECKED),
            ("2026-01-01T01:00", UNCHECKED),
        ];
        assert_eq!(kept(&policy, backups.collect()), owned(&expected));
    }

    #[test]
    fn checked_backup_is_not_displaced_by_an_unchecked_one_of_its_day() {
        let policy = RetentionPolicy {
            daily: 2,
            ..RetentionPolicy::default()
        };
        let backups = [
            ("01T0900", Some(0)),
            ("01T1000", Some(0)),
            ("01T1100", None),
            ("02T1000", Some(0)),
        ];
        let backups = backups.map(|(time, checked)| Backup {
            checked,
            ..backup(&format!("202601{time}"), "a")
        });
        let kept = kept(&policy, backups.into());
        assert_eq!(kept[2..], owned(&[("2026-01-01T10:00", UNCHECKED)]));
    }

    #[test]
    fn jobs_that_ran_together_are_no_restore() {
        let policy = RetentionPolicy {
            last: 1,
            ..RetentionPolicy::default()
        };
        let backups = |is_compared| {
            [("0100", 8), ("0101", 7), ("0200", 9)].map(|(time, revision)| Backup {
                revision: Some(revision),
                is_compared,
                ..backup(&format!("20260101T{time}"), "a")
            })
        };
        assert_eq!(
            kept(&policy, backups(true).into()),
            owned(&[("2026-01-01T02:00", "last")])
        );
        let both = [
            ("2026-01-01T01:01", "last"),
            ("2026-01-01T01:00", "highest revision"),
        ];
        assert_eq!(kept(&policy, backups(true)[..2].into()), owned(&both));
        assert_eq!(kept(&policy, backups(false).into()).len(), 2);
    }

    #[test]
    fn backup_with_a_problem_does_not_hide_a_restore() {
        let policy = RetentionPolicy {
            last: 1,
            ..RetentionPolicy::default()
        };
        let damaged = Backup {
            recorded_history: 1,
            problem: Some("damaged".to_owned()),
            ..backup("20260101T0200", "a")
        };
        let unread = Backup {
            recorded_history: 0,
            has_record: false,
            failure: Some(crate::base::error::Error::failed("503")),
            ..damaged.clone()
        };
        for middle in [damaged, unread] {
            let backups = vec![
                backup("20260101T0100", "a"),
                middle,
                backup("20260101T0300", "a"),
            ];
            assert_eq!(kept(&policy, backups).len(), 3);
        }
    }

    #[test]
    fn backups_before_a_lower_revision_are_not_replaced() {
        let revisions = [7, 8, 8, 1, 2, 9];
        let backups = revisions.iter().enumerate().map(|(hour, revision)| Backup {
            revision: Some(*revision),
            ..backup(&format!("20260101T0{hour}00"), "a")
        });
        let policy = RetentionPolicy {
            last: 1,
            ..RetentionPolicy::default()
        };
        assert_eq!(
            kept(&policy, backups.collect()),
            owned(&[("2026-01-01T05:00", "last"), ("2026-01-01T02:00", "last")])
        );
        // The backup with the lower revision may have been removed.
        let numbered = [(7, 0), (8, 0), (9, 1)];
        let backups = numbered
            .iter()
            .enumerate()
            .map(|(hour, (revision, history))| Backup {
                revision: Some(*revision),
                recorded_history: *history,
                ..backup(&format!("20260101T0{hour}00"), "a")
            });
        assert_eq!(
            kept(&policy, backups.collect()),
            owned(&[("2026-01-01T02:00", "last"), ("2026-01-01T01:00", "last")])
        );
    }
}
