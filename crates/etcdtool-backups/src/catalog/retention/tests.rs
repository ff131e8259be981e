//! The cases of the policy.

use super::*;
use crate::catalog::number_timelines;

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
    number_timelines(&mut backups);
    let kept = policy.apply(backups).into_iter().rev();
    let kept = kept.filter(|it| !it.reasons.is_empty());
    kept.map(|it| (it.backup.name.timestamp(), it.reasons.join(", "))).collect()
}

fn owned(expected: &[(&str, &str)]) -> Vec<(String, String)> {
    let expected = expected.iter();
    expected.map(|(time, reasons)| (format!("{time}:00Z"), (*reasons).to_owned())).collect()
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
    let backups = || times.iter().map(|time| backup(time, "a")).collect::<Vec<_>>();
    let policy = RetentionPolicy { last: 1, hourly: 3, daily: 2, ..RetentionPolicy::default() };
    assert_eq!(
        kept(&policy, backups()),
        owned(&[
            ("2026-01-02T02:00", "last, hourly 2026-01-02 02:00, daily 2026-01-02"),
            ("2026-01-02T01:00", "hourly 2026-01-02 01:00"),
            ("2026-01-01T02:00", "hourly 2026-01-01 02:00, daily 2026-01-01"),
        ])
    );
    let policy = RetentionPolicy {
        weekly: 3,
        monthly: 1,
        yearly: 2,
        within: Some(Duration::from_hours(1)),
        ..RetentionPolicy::default()
    };
    // 28 December 2025 was a Sunday, and 31 December belongs to the first week of 2026.
    assert_eq!(
        kept(&policy, backups()),
        owned(&[
            ("2026-01-02T02:00", "weekly 2026-W01, monthly 2026-01, yearly 2026, within 1h0m0s"),
            ("2026-01-02T01:00", "within 1h0m0s"),
            ("2025-12-31T01:00", "yearly 2025"),
            ("2025-12-28T01:00", "weekly 2025-W52"),
        ])
    );
}

/// Tries every pattern of alarms in eight days, and prunes after each day's backup.
#[test]
fn backups_from_a_corrupt_alarm_displace_no_other() {
    let policy = RetentionPolicy { last: 2, ..RetentionPolicy::default() };
    for alarms in 0..=u8::MAX {
        let mut stored = Vec::new();
        let mut trusted = Vec::new();
        for day in 0..8 {
            let mut new = backup(&format!("2026011{day}T0100"), "a");
            new.has_corrupt_alarm = Some(alarms & (1 << day) != 0);
            if new.has_corrupt_alarm == Some(false) {
                trusted.push(new.name);
            }
            stored.push(new);

            let kept = policy.apply(stored).into_iter().filter(|it| !it.is_removable());
            stored = kept.map(|it| it.backup).collect();

            assert!(stored.len() <= 4, "{alarms:b}");
            for name in trusted.iter().rev().take(2) {
                assert!(stored.iter().any(|it| it.name == *name), "{alarms:b}: {name}");
            }
        }
    }
}

/// Tries each day for the start of an alarm, and each pattern of backups by an earlier release.
#[test]
fn unrecorded_alarm_displaces_no_backup_while_the_alarm_is_known() {
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    let prune = |stored| -> Vec<Backup> {
        let kept = policy.apply(stored).into_iter().filter(|it| !it.is_removable());
        kept.map(|it| it.backup).collect()
    };
    for start in 1..6 {
        // In these patterns, at least one backup from the alarm records it.
        for recorded in (1 << start)..64 {
            let mut stored = Vec::new();
            for day in 0..6 {
                let mut new = backup(&format!("2026011{day}T0100"), "a");
                new.has_corrupt_alarm = (recorded & (1 << day) != 0).then_some(day >= start);
                stored.push(new);
            }
            let last_sound = stored[start - 1].name;

            stored = prune(prune(stored));
            assert!(stored.iter().any(|it| it.name == last_sound), "{start}, {recorded:b}");

            stored.push(Backup { has_corrupt_alarm: Some(false), ..backup("20260117T0100", "a") });
            assert_eq!(prune(stored).len(), 1, "{start}, {recorded:b}");
        }
    }
}

#[test]
fn oldest_backup_is_kept_until_all_periods_are_filled() {
    let backups = ["20260101T0100", "20260101T0200", "20260101T0300"];
    let backups = backups.map(|time| backup(time, "a")).to_vec();
    let policy = RetentionPolicy { daily: 7, ..RetentionPolicy::default() };
    assert_eq!(
        kept(&policy, backups),
        owned(&[("2026-01-01T03:00", "daily 2026-01-01"), ("2026-01-01T01:00", "oldest daily"),])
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
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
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
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    let checks = [Some(0), Some(0), None, None].into_iter().enumerate();
    let backups = checks
        .map(|(hour, checked)| Backup { checked, ..backup(&format!("20260101T0{hour}00"), "a") });
    let expected = [
        ("2026-01-01T03:00", "last"),
        ("2026-01-01T02:00", UNCHECKED),
        ("2026-01-01T01:00", UNCHECKED),
    ];
    assert_eq!(kept(&policy, backups.collect()), owned(&expected));
}

#[test]
fn checked_backup_is_not_displaced_by_an_unchecked_one_of_its_day() {
    let policy = RetentionPolicy { daily: 2, ..RetentionPolicy::default() };
    let backups =
        [("01T0900", Some(0)), ("01T1000", Some(0)), ("01T1100", None), ("02T1000", Some(0))];
    let backups =
        backups.map(|(time, checked)| Backup { checked, ..backup(&format!("202601{time}"), "a") });
    let kept = kept(&policy, backups.into());
    assert_eq!(kept[2..], owned(&[("2026-01-01T10:00", UNCHECKED)]));
}

#[test]
fn jobs_that_ran_together_are_no_restore() {
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    let backups = |is_compared| {
        [("0100", 8), ("0101", 7), ("0200", 9)].map(|(time, revision)| Backup {
            revision: Some(revision),
            is_compared,
            ..backup(&format!("20260101T{time}"), "a")
        })
    };
    assert_eq!(kept(&policy, backups(true).into()), owned(&[("2026-01-01T02:00", "last")]));
    let both = [("2026-01-01T01:01", "last"), ("2026-01-01T01:00", "highest revision")];
    assert_eq!(kept(&policy, backups(true)[..2].into()), owned(&both));
    assert_eq!(kept(&policy, backups(false).into()).len(), 2);
}

#[test]
fn backup_with_a_problem_does_not_hide_a_restore() {
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    let damaged = Backup {
        recorded_timeline: 1,
        problem: Some("damaged".to_owned()),
        ..backup("20260101T0200", "a")
    };
    let unread = Backup {
        recorded_timeline: 0,
        has_record: false,
        failure: Some(etcdtool_client::Error::failed("503")),
        ..damaged.clone()
    };
    for middle in [damaged, unread] {
        let backups = vec![backup("20260101T0100", "a"), middle, backup("20260101T0300", "a")];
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
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    assert_eq!(
        kept(&policy, backups.collect()),
        owned(&[("2026-01-01T05:00", "last"), ("2026-01-01T02:00", "last")])
    );
    // The backup with the lower revision may have been removed.
    let numbered = [(7, 0), (8, 0), (9, 1)];
    let backups = numbered.iter().enumerate().map(|(hour, (revision, timeline))| Backup {
        revision: Some(*revision),
        recorded_timeline: *timeline,
        ..backup(&format!("20260101T0{hour}00"), "a")
    });
    assert_eq!(
        kept(&policy, backups.collect()),
        owned(&[("2026-01-01T02:00", "last"), ("2026-01-01T01:00", "last")])
    );
}

#[test]
fn remnant_is_kept_for_its_period_and_displaces_no_better_backup() {
    let policy = RetentionPolicy { daily: 3, ..RetentionPolicy::default() };
    let backups = [
        ("01T0100", Some(Remnant::Archived)),
        ("02T0100", Some(Remnant::Archived)),
        ("02T0200", Some(Remnant::Archived)),
        ("02T0300", Some(Remnant::Record)),
        ("03T0100", Some(Remnant::Record)),
        ("03T0200", None),
        ("03T0300", Some(Remnant::Archived)),
        ("04T0100", Some(Remnant::Snapshot)),
        ("04T0200", None),
    ];
    let backups = backups.map(|(time, remnant)| Backup {
        remnant,
        problem: remnant.map(|it| format!("{it:?}")),
        ..backup(&format!("202601{time}"), "a")
    });
    let expected = [
        ("2026-01-04T02:00", "daily 2026-01-04"),
        ("2026-01-04T01:00", "Snapshot"),
        ("2026-01-03T03:00", "Archived"),
        ("2026-01-03T02:00", "daily 2026-01-03"),
        ("2026-01-02T03:00", "Record"),
        ("2026-01-02T02:00", "Archived"),
    ];
    assert_eq!(kept(&policy, backups.into()), owned(&expected));
}

#[test]
fn last_backup_before_a_possible_rollback_is_kept() {
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    let mut backups = [1, 2, 3, 4].map(|hour| backup(&format!("20260101T0{hour}00"), "a"));
    backups[2].may_follow_rollback = true;
    let removable: Vec<_> = policy.apply(backups.into()).iter().map(Kept::is_removable).collect();
    assert_eq!(removable, [true, false, true, false]);
}

#[test]
fn archived_backup_stays_until_a_newer_one_is_checked() {
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    for (checked, count) in [(None, 2), (Some(0), 1)] {
        let archived = Backup {
            remnant: Some(Remnant::Archived),
            problem: Some("archived".to_owned()),
            ..backup("20260101T0100", "a")
        };
        let newer = Backup { checked, ..backup("20260101T0200", "a") };
        assert_eq!(kept(&policy, vec![archived, newer]).len(), count);
    }
}

#[test]
fn snapshot_without_a_json_file_does_not_stop_the_removal_of_older_backups() {
    let policy = RetentionPolicy { last: 1, ..RetentionPolicy::default() };
    let mut backups = [1, 2, 3].map(|hour| backup(&format!("20260101T0{hour}00"), "a"));
    backups[2].has_record = false;
    backups[2].problem = Some("no JSON file".to_owned());
    assert!(policy.apply(backups.into())[0].is_removable());
}
