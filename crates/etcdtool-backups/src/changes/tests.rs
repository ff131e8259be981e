//! The rules that read a listing: status, the route to a time, and retention.

use std::collections::BTreeSet;
use std::time::Duration;

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::cluster::Position;
use jiff::Timestamp;

use super::*;
use crate::catalog::{
    BackupName, Catalog, Files, Location, PrunePlan, PruneStep, RaftPosition, RetentionPolicy,
};
use crate::store::is_archived;

fn name(second: i64) -> BackupName {
    BackupName { time: Timestamp::from_second(second).unwrap(), cluster: 1 }
}

struct Stored {
    catalog: Catalog,
    listing: ChangeListing,
}

/// Each file is `ID<PARENT SECOND AFTER..LAST`, perhaps with `+` for a snapshot of that second and
/// revision, and then its users.
fn stored(files: &[&str]) -> Stored {
    let mut backups = Vec::new();
    let files = files.iter().map(|text| {
        let numbers = text.split(['<', ' ', '+']).flat_map(|word| word.split(".."));
        let numbers = Vec::from_iter(numbers.filter_map(|word| word.parse::<f64>().ok()));
        let (second, last) = (numbers[2] as i64, numbers[4] as i64);
        let snapshot = text.contains('+').then(|| name(second));
        backups.extend(snapshot.map(|name| Backup {
            name,
            has_record: true,
            revision: Some(last),
            checked: Some(0),
            ..Backup::default()
        }));
        ChangeFile {
            id: numbers[0] as u64,
            parent: numbers[1] as u64,
            until: (numbers[2] * 1000.0).round() as i64,
            cluster: 1,
            after: numbers[3] as i64,
            last,
            snapshot,
            auth_marker: numbers.get(5).map_or(0, |auth_marker| *auth_marker as u64),
            ..ChangeFile::default()
        }
    });
    let mut files = Vec::from_iter(files);
    files.sort_by_key(|file| file.until);
    let location = Location::Directory("b".into());
    let folder = ChangeFolder::of(&location);
    Stored {
        catalog: Catalog::new(&location, backups, Files::new()),
        listing: ChangeListing { folder, is_followed: true, files, time: 10_000 },
    }
}

impl Stored {
    fn changes(&self) -> Changes {
        Changes::new(&self.listing, self.catalog.backups(), 1)
    }

    fn status(&self, now: i64) -> ChangeStatus {
        self.changes().status(now, Some(Duration::from_secs(30))).unwrap()
    }

    fn route(&self, at: Option<i64>) -> Route {
        let target = RouteTarget { at, ..RouteTarget::default() };
        self.changes().route(target).unwrap().unwrap()
    }

    /// The seconds of the removed snapshots, and the IDs of the removed files.
    fn pruned(&self, last: u32, changes: Option<u64>) -> (Vec<i64>, Vec<u64>) {
        let backups = self.catalog.backups();
        let verified = backups.iter().map(|backup| backup.name).collect();
        let PruneStep::Remove(plan) =
            policy(last, changes).prune(backups, &verified, &self.listing)
        else {
            panic!("all backups are verified");
        };
        (removed(&plan), plan.changes.iter().map(|file| file.id).collect())
    }
}

fn policy(last: u32, changes: Option<u64>) -> RetentionPolicy {
    RetentionPolicy {
        last,
        changes: changes.map(Duration::from_secs),
        ..RetentionPolicy::default()
    }
}

fn removed(plan: &PrunePlan) -> Vec<i64> {
    plan.removed().map(|backup| backup.name.time.as_second()).collect()
}

fn seconds(status: &ChangeStatus) -> Vec<(i64, i64)> {
    status.periods.iter().map(Period::seconds).collect()
}

const THREE_SNAPSHOTS: [&str; 6] = [
    "1<0 100 2..2 +",
    "2<1 110 2..4",
    "3<2 200 4..5 +",
    "4<3 210 5..6",
    "5<4 300 6..7 +",
    "6<5 310 7..8",
];

#[test]
fn lost_file_is_a_gap_up_to_the_next_snapshot() {
    let mut location = stored(&THREE_SNAPSHOTS);
    assert_eq!(seconds(&location.status(320)), [(100, 310)]);
    location.listing.files.remove(3);
    assert_eq!(seconds(&location.status(320)), [(100, 200), (300, 310)]);
    let target = RouteTarget { at: Some(250), ..RouteTarget::default() };
    let error = location.changes().route(target).err().unwrap();
    assert_eq!(
        error.message(),
        "1970-01-01T00:04:10Z is in a gap: the changes of that time are not saved"
    );
}

#[test]
fn status_is_good_only_near_the_newest_changes() {
    let location = stored(&THREE_SNAPSHOTS);
    let verdicts = [200, 300, 340, 341].map(|now| location.status(now).is_ok);
    assert_eq!(verdicts, [false, true, true, false]);
}

#[test]
fn status_names_an_outage() {
    let files =
        ["1<0 100 2..2 +", "2<1 100.002 2..5", "3<2 100.003 5..6", "4<3 150 6..6", "5<4 160 6..7"];
    assert_eq!(stored(&files).status(160).inexact, [(100, 150, Doubt::Outage)]);
}

#[test]
fn time_that_has_occurred_twice_is_named_with_the_other_state() {
    let files = ["1<0 100 2..2 +", "2<1 400 2..3", "3<2 110 3..3", "4<3 120 3..5"];
    let location = stored(&files);
    let status = location.status(125);
    assert_eq!(seconds(&status), [(100, 400), (110, 120)]);
    assert_eq!(status.inexact, [(110, 400, Doubt::Clock)]);
    assert!(status.is_ok && !location.status(200).is_ok);
    assert_eq!(location.route(None).end.id, 4);
    assert!(location.route(Some(105)).warnings.is_empty());
    let is_beyond = |revision, time| {
        let received = content::ReceivedRevision { revision, time, ..Default::default() };
        location.route(Some(115)).is_beyond(&received)
    };
    assert!(!is_beyond(3, 399_000) && !is_beyond(4, 114_999) && is_beyond(4, 115_000));
    assert_eq!(
        location.route(Some(115)).warnings,
        [
            "the clock of `backup follow` was set back from 1970-01-01T00:06:40Z to 1970-01-01T00:01:50Z, so this time can mean two states: \
          this is the second one; --last-file 0000000000000002 gives the other one"
        ]
    );
}

#[test]
fn changes_are_kept_from_the_oldest_kept_snapshot_on() {
    let location = stored(&THREE_SNAPSHOTS);
    assert_eq!(location.pruned(3, None), (vec![], vec![]));
    assert_eq!(location.pruned(2, None), (vec![100], vec![1, 2]));
    assert_eq!(location.pruned(1, None), (vec![100, 200], vec![1, 2, 3, 4]));
}

#[test]
fn each_second_within_the_limit_for_changes_stays_restorable() {
    let location = stored(&THREE_SNAPSHOTS);
    assert_eq!(location.pruned(3, Some(5)).1, [1, 2, 3, 4]);
    // The second 290 needs the file before it, and that one needs its snapshot.
    assert_eq!(location.pruned(3, Some(20)).1, [1, 2]);
}

#[test]
fn limit_for_changes_keeps_the_latest_state_before_a_gap() {
    let location = stored(&["1<0 100 2..2 +", "2<1 110 2..4", "3<2 9000 9..9"]);
    assert!(location.pruned(1, Some(5)).1.is_empty());
}

#[test]
fn snapshot_of_changed_users_is_kept() {
    let location =
        stored(&["1<0 100 2..2 +4", "2<1 200 2..3 +4", "3<2 300 3..4 +6", "4<3 400 4..5 +6"]);
    let policy = RetentionPolicy { yearly: 3, ..RetentionPolicy::default() };
    let plan = policy.prune_after(name(400), &location.catalog, &location.listing);
    assert_eq!(removed(&plan.unwrap()), [200]);
}

#[test]
fn retention_leaves_no_hole_after_two_followers() {
    let files = [
        "1<0 100 2..2 +",
        "2<1 110 2..3 +",
        "3<1 111 2..3",
        "4<2 120 3..4",
        "5<3 121 3..4",
        "6<5 200 4..5 +",
    ];
    let mut location = stored(&files);
    let (_, old) = location.pruned(1, None);
    assert_eq!(old, [1]);
    location.listing.files.remove(0);
    let changes = location.changes();
    assert!(changes.nodes.iter().all(|node| changes.before_loss(node).is_none()));
}

#[test]
fn backup_is_removed_only_after_its_successor_is_verified() {
    let Stored { catalog, listing } = stored(&THREE_SNAPSHOTS);
    let (mut backups, mut verified) = (catalog.backups().to_vec(), BTreeSet::new());
    for second in [300, 200] {
        let step = policy(1, None).prune(&backups, &verified, &listing);
        assert!(matches!(step, PruneStep::Verify(next) if next == name(second)));
        verified.insert(name(second));
        backups[2].problem = Some("damaged".to_owned());
    }
    let step = policy(1, None).prune(&backups, &verified, &listing);
    assert!(matches!(step, PruneStep::Remove(plan) if removed(&plan) == [100]));
}

#[test]
fn new_backup_must_be_readable_and_is_never_removed() {
    let Stored { catalog, listing } = stored(&THREE_SNAPSHOTS);
    let after = |second| policy(1, None).prune_after(name(second), &catalog, &listing);
    assert!(after(400).unwrap_err().message().contains("cannot be read back"));
    assert_eq!(removed(&after(300).unwrap()), [100, 200]);
    assert_eq!(removed(&after(200).unwrap()), [100]);
}

#[test]
fn lineage_has_one_timeline_and_skips_the_files_before_a_period() {
    // The follower has begun anew at its last revision, and then after a restore.
    let files = [
        "1<0 10 5..5 +",
        "2<1 20 5..7",
        "3<2 30 7..9",
        "4<3 40 9..11",
        "5<4 50 11..13",
        "6<0 60 13..13 +",
        "7<6 70 13..15",
        "8<0 80 8..8 +",
        "9<8 90 8..20",
    ];
    let stored = stored(&files);
    let (changes, route) = (stored.changes(), stored.route(Some(45)));
    let present = changes.present_lineage(None);
    assert!(present.has(9) && !present.has(7) && present.restored_after().is_some());
    assert_eq!(changes.earlier_file_with(12, None).unwrap().id, 5);
    assert!(changes.last_before_restore(&stored.route(Some(85)), None).is_none());
    let last = changes.last_before_restore(&route, None);
    assert_eq!(last.unwrap().id, 7);
    let earlier = changes.lineage(last);
    assert_eq!(earlier.revision_before(45, &route), 7);
    assert!(earlier.covers(7, 15) && !earlier.covers(7, 16) && !earlier.covers(4, 15));
}

#[test]
fn changes_are_removed_only_after_the_next_snapshot_was_verified() {
    let location = stored(&[
        "1<0 100 5..5 +",
        "2<1 110 5..9",
        "3<2 2000 9..9 +",
        "4<3 4000 9..9",
        "5<4 4010 9..9",
    ]);
    let policy = RetentionPolicy {
        last: u32::MAX,
        changes: Some(Duration::from_secs(1)),
        ..RetentionPolicy::default()
    };
    let step = policy.prune(location.catalog.backups(), &BTreeSet::new(), &location.listing);
    assert!(matches!(step, PruneStep::Verify(next) if next == name(2000)));
}

#[test]
fn changes_stay_with_the_damaged_snapshot_of_an_earlier_timeline() {
    let mut location =
        stored(&["1<0 100 5..5 +", "2<1 110 5..9", "3<2 120 9..12", "4<0 5000 1..1 +"]);
    let mut backups = location.catalog.backups().to_vec();
    backups[0].problem = Some("damaged".to_owned());
    backups[1].recorded_timeline = 1;
    location.catalog = Catalog::new(location.catalog.location(), backups, Files::new());
    assert_eq!(location.pruned(1, None), (vec![], vec![]));
}

/// The location after the store has begun to refuse its first backup with this code.
fn refusing_the_first(files: &[&str], code: &str) -> Stored {
    let mut location = stored(files);
    let mut backups = location.catalog.backups().to_vec();
    let error = Error::new(Kind::Refused, "cannot read").cause(Stage::ServerRefusal, None, code);
    backups[0] = Backup {
        name: backups[0].name,
        problem: Some(error.reason()),
        failure: Some(error),
        ..Backup::default()
    };
    location.catalog = Catalog::new(location.catalog.location(), backups, Files::new());
    location
}

#[test]
fn archived_snapshot_is_no_gap() {
    let target = RouteTarget { at: Some(105), ..RouteTarget::default() };
    let location = refusing_the_first(&THREE_SNAPSHOTS, "InvalidObjectState");
    let error = location.changes().route(target).err().unwrap();
    assert!(is_archived(&error), "{error}");
}

#[test]
fn json_file_in_the_archive_of_azure_does_not_fail_a_prune() {
    for (code, is_judged) in [("BlobArchived", true), ("AuthorizationFailure", false)] {
        let Stored { catalog, listing } = refusing_the_first(&THREE_SNAPSHOTS, code);
        let plan = policy(1, None).prune_after(name(300), &catalog, &listing).unwrap();
        assert_eq!(plan.check_judged().is_ok(), is_judged, "{code}");
        assert!(!removed(&plan).contains(&100), "{code}");
    }
}

#[test]
fn limit_for_changes_keeps_its_period_beyond_the_other_options() {
    let location = stored(&THREE_SNAPSHOTS);
    assert_eq!(location.pruned(1, Some(100_000)), (vec![200], vec![]));
    // The second snapshot is the last one of its part of the period, so the changes will begin with
    // it.
    assert_eq!(location.pruned(1, Some(700)), (vec![], vec![]));
    assert_eq!(location.pruned(1, Some(105)), (vec![100], vec![1, 2]));
}

#[test]
fn first_snapshot_with_a_new_key_is_kept() {
    let mut location = stored(&THREE_SNAPSHOTS);
    for (backup, key) in location.catalog.backups_mut().iter_mut().zip(["old", "new", "new"]) {
        backup.recipients = vec![key.to_owned()];
    }
    assert_eq!(location.pruned(1, Some(100_000)), (vec![], vec![]));
}

fn at_revision(revision: i64, surplus: i64, term: u64) -> Position {
    Position {
        cluster: 1,
        revision,
        term: Some(term),
        min_surplus: Some(surplus),
        max_surplus: Some(surplus),
    }
}

#[test]
fn new_backup_is_compared_with_the_changes_since_the_last_one() {
    let location =
        stored(&["1<0 100 5..5 +", "2<1 200.1 5..9", "3<0 200.5 5..5 +", "4<3 210 5..6"]);
    let numbers = [(5, 0), (6, 0), (1006, -1000)].map(|(revision, surplus)| {
        let now = at_revision(revision, surplus, 2);
        location.catalog.next_timeline(Some(&location.changes()), &now, None).number
    });
    assert_eq!(numbers, [1, 0, 1]);
}

/// A backup each hour, with these positions.
fn backups_at(positions: &[Position]) -> Stored {
    let backups = positions.iter().zip(1..).map(|(position, hour)| Backup {
        name: name(hour * 3600),
        has_record: true,
        revision: Some(position.revision),
        raft: Some(RaftPosition::of(position)),
        ..Backup::default()
    });
    let mut location = stored(&[]);
    location.catalog = Catalog::new(location.catalog.location(), backups.collect(), Files::new());
    location
}

fn timelines(catalog: &Catalog) -> Vec<u32> {
    catalog.backups().iter().map(|it| it.timeline).collect()
}

#[test]
fn raised_revision_and_the_way_back_each_begin_a_timeline() {
    let old = at_revision(100, 20, 2);
    for (restored, last, expected) in [
        (at_revision(1050, -1045, 2), at_revision(1060, -1045, 2), [0, 1, 1]),
        (at_revision(1050, -1045, 2), at_revision(100, 22, 3), [0, 1, 2]),
        (at_revision(50, -45, 2), at_revision(100, 22, 3), [0, 1, 2]),
        (at_revision(1, 3, 2), at_revision(200, 30, 2), [0, 1, 1]),
    ] {
        assert_eq!(timelines(&backups_at(&[old, restored, last]).catalog), expected, "{last:?}");
    }
}

#[test]
fn restore_that_only_a_follower_has_noticed_protects_the_last_backup_before_it() {
    let mut location =
        stored(&["1<0 100 5..5 +", "2<1 110 5..6", "3<0 2000 7..7 +", "4<3 3000 7..8 +"]);
    assert_eq!(location.pruned(1, None).0, [100, 2000], "files of an earlier release");
    for backup in location.catalog.backups_mut() {
        backup.raft = Some(RaftPosition::default());
    }
    assert_eq!(location.pruned(1, None), (vec![2000], vec![3]));
}

#[test]
fn raised_revision_shows_after_a_backup_of_an_earlier_release() {
    let catalog = stored(&["1<0 100 5..5 +"]).catalog;
    let numbers = [(9, -5), (1005, -1000)].map(|(revision, surplus)| {
        catalog.next_timeline(None, &at_revision(revision, surplus, 2), None).number
    });
    assert_eq!(numbers, [0, 1]);
}

#[test]
fn timeline_of_a_file_lacks_the_next_one_of_its_second() {
    let mut location = stored(&["1<0 100 5..5 +", "2<1 110.1 5..9", "3<0 110.5 1..1 +"]);
    location.catalog.backups_mut()[1].timeline = 1;
    let changes = location.changes();
    let lineage = changes.lineage(changes.file(2));
    assert_eq!(location.catalog.known_times(1).until(110, lineage.timeline).times().len(), 1);
}

#[test]
fn each_other_timeline_is_named_with_its_flag() {
    let Stored { catalog, listing } =
        backups_at(&[9, 5, 6, 1].map(|revision| at_revision(revision, 3, 2)));
    assert_eq!(
        catalog.describe_timelines(&listing, Some(name(7200)), Selection::Time),
        [
            "reading timeline 2 of 3 in b, which begins with etcd-19700101T020000Z-1",
            "timeline 1 was saved from 1970-01-01T01:00:00Z to 1970-01-01T01:00:00Z: --at etcd-19700101T010000Z-1 selects its last backup",
            "timeline 3 was saved from 1970-01-01T04:00:00Z to 1970-01-01T04:00:00Z: --at etcd-19700101T040000Z-1 selects its last backup",
        ]
    );
    let Stored { catalog, listing } = stored(&THREE_SNAPSHOTS);
    assert!(catalog.describe_timelines(&listing, Some(name(200)), Selection::File).is_empty());
}

impl Stored {
    /// The plan of `--keep LAST` after the newest backup was made.
    fn plan_keeping(&self, last: u32) -> PrunePlan {
        let newest = self.catalog.newest().unwrap().name;
        policy(last, None).prune_after(newest, &self.catalog, &self.listing).unwrap()
    }

    /// The second of the snapshot that `backup prune` verifies first.
    fn first_verified(&self, policy: &RetentionPolicy) -> Option<i64> {
        match policy.prune(self.catalog.backups(), &BTreeSet::new(), &self.listing) {
            PruneStep::Verify(name) => Some(name.time.as_second()),
            PruneStep::Remove(_) => None,
        }
    }
}

fn unrecorded(plan: &PrunePlan) -> Vec<i64> {
    plan.unrecorded().map(|backup| backup.name.time.as_second()).collect()
}

#[test]
fn unchecked_successor_is_verified_by_a_prune_and_reported_after_a_backup() {
    let location = backups_at(&[5, 6].map(|revision| at_revision(revision, 3, 2)));
    assert_eq!(location.first_verified(&policy(1, None)), Some(7200));

    let warning = |last| location.plan_keeping(last).warning(location.catalog.location());
    assert!(warning(1).unwrap().without_flags().contains("keeping 1 backup beyond the policy"));
    assert!(warning(2).is_none());
}

#[test]
fn damaged_snapshot_is_reported_and_does_not_replace_changes() {
    let mut location =
        stored(&["1<0 100 5..5 +", "2<1 110 5..9 +", "3<2 2000 9..9 +", "4<3 4000 9..9"]);
    location.catalog.backups_mut()[1].problem = Some("damaged".to_owned());
    assert_eq!(location.first_verified(&policy(9, Some(1))), Some(2000));
    assert!(location.plan_keeping(1).problems(&location.catalog).unwrap().contains("damaged"));
}

#[test]
fn snapshot_of_an_earlier_timeline_does_not_replace_changes() {
    let location = stored(&[
        "1<0 100 50..50 +",
        "2<0 8000 5..5 +",
        "3<2 8010 5..9",
        "4<3 8020 9..9 +",
        "5<4 9000 9..9",
    ]);
    assert_eq!(location.first_verified(&policy(9, Some(1))), Some(8020));
}

#[test]
fn timeline_is_recorded_before_the_evidence_of_a_restore_is_removed() {
    let mut location = stored(&["1<0 100 8..8 +", "2<0 2000 1..1 +", "3<2 3000 1..9 +"]);
    location.listing.files.clear();
    assert_eq!(unrecorded(&location.plan_keeping(1)), [3000]);
    assert!(unrecorded(&location.plan_keeping(2)).is_empty());
}

#[test]
fn removal_does_not_make_the_remaining_backups_look_like_a_rollback() {
    // The restored cluster overtakes the old one, and then elects a new leader.
    let mut location = backups_at(&[
        at_revision(100, 20, 2),
        at_revision(1, 3, 2),
        at_revision(200, 30, 2),
        at_revision(210, 32, 3),
    ]);
    location.catalog.backups_mut()[3].checked = Some(0);

    let policy = RetentionPolicy { daily: 2, ..RetentionPolicy::default() };
    let plan = policy.prune_after(name(4 * 3600), &location.catalog, &location.listing).unwrap();
    assert_eq!(removed(&plan), [3 * 3600]);
    assert_eq!(plan.backups[3].backup.confirmed_predecessor, Some(name(2 * 3600)));
}

#[test]
fn changed_users_keep_the_last_snapshot_of_each_hour() {
    let location =
        stored(&["1<0 100 2..2 +4", "2<1 200 2..3 +5", "3<2 300 3..4 +6", "4<3 4000 4..5 +7"]);
    assert_eq!(location.pruned(1, Some(100_000)), (vec![200], vec![]));
}

#[test]
fn timeline_is_not_recorded_in_a_json_file_that_cannot_be_read() {
    let mut location =
        stored(&["1<0 100 8..8 +", "2<0 2000 1..1 +", "3<2 3000 1..9 +", "4<3 4000 9..9 +"]);
    location.listing.files.clear();
    let unread = &mut location.catalog.backups_mut()[1];
    unread.has_record = false;
    unread.problem = Some("503".to_owned());
    unread.failure = Some(Error::failed("503"));
    assert_eq!(unrecorded(&location.plan_keeping(1)), [4000]);
}

#[test]
fn changes_before_the_oldest_good_snapshot_are_removed_despite_a_damaged_one() {
    let mut location = stored(&THREE_SNAPSHOTS);
    location.catalog.backups_mut()[0].problem = Some("damaged".to_owned());
    assert_eq!(location.pruned(2, None), (vec![], vec![1, 2]));
}

impl Stored {
    /// The warnings of `backup restore` without a target.
    fn restore_warnings(&self) -> String {
        let chosen = restore::ChosenBackup::of(&self.catalog, None).unwrap().unwrap();
        chosen.plan(&self.changes(), RouteTarget::default()).unwrap().warnings.join("\n")
    }
}

#[test]
fn restore_names_the_last_backup_of_the_previous_timeline_and_its_damage() {
    let mut location = backups_at(&[8, 9, 1, 2].map(|revision| at_revision(revision, 3, 2)));
    let warnings = location.restore_warnings();
    assert!(warnings.contains("--at 1970-01-01T02:00:00Z selects"), "{warnings}");

    location.catalog.backups_mut()[1].problem = Some("damaged".to_owned());
    let warnings = location.restore_warnings();
    assert!(warnings.contains("after etcd-19700101T020000Z-1: damaged"), "{warnings}");
}

#[test]
fn damaged_older_backup_is_not_reported_as_a_restore() {
    let mut location = backups_at(&[8, 9].map(|revision| at_revision(revision, 3, 2)));
    location.catalog.backups_mut()[0].problem = Some("damaged".to_owned());
    assert!(!location.restore_warnings().contains("was restored"));
}

#[test]
fn restore_names_the_last_change_file_of_the_previous_timeline() {
    let location = stored(&["1<0 100 5..5 +", "2<1 110 5..9", "3<0 5000 1..1 +"]);
    let warnings = location.restore_warnings();
    assert!(warnings.contains("--last-file 0000000000000002 selects"), "{warnings}");

    let target = RouteTarget { file: Some(2), ..RouteTarget::default() };
    assert_eq!(location.changes().route(target).unwrap().unwrap().end.last, 9);
}

#[test]
fn named_backup_gets_a_warning_only_if_it_is_unusable() {
    let mut catalog = stored(&THREE_SNAPSHOTS).catalog;
    catalog.backups_mut()[0].problem = Some("damaged".to_owned());
    assert!(catalog.unusable(name(100)).unwrap().ends_with("damaged"));
    assert!(catalog.unusable(name(150)).unwrap().ends_with("no such backup"));
    assert_eq!(catalog.unusable(name(200)), None);
}

#[test]
fn route_warns_only_if_users_have_changed_since_its_snapshot() {
    let location = stored(&["1<0 100 2..2 +4", "2<1 110 2..3", "3<2 120 3..4 5"]);
    assert!(location.route(Some(105)).warnings.is_empty());
    assert!(location.route(Some(115)).warnings.concat().contains("users and roles"));
}

#[test]
fn route_to_a_revision_reads_the_files_up_to_that_revision() {
    let location = stored(&["1<0 100 2..2 +", "2<1 110 2..4", "3<2 120 4..6"]);
    for (revision, files) in [(4, vec![2]), (5, vec![2, 3])] {
        let target = RouteTarget { revision: Some(revision), ..RouteTarget::default() };
        let route = location.changes().route(target).unwrap().unwrap();
        assert_eq!(Vec::from_iter(route.files_up_to_target()), files);
    }
}

#[test]
fn status_tolerates_a_stopped_follower_once_only_snapshots_are_saved() {
    for (snapshot, is_required) in [("2<1 200 2..3 +", true), ("2<1 4000 2..3 +", false)] {
        let mut location = stored(&["1<0 100 2..2 +", snapshot]);
        location.listing.files.pop();

        let status = location.changes().status(5000, None).unwrap();
        assert_eq!(status.is_required, is_required);
        assert_eq!(status.warning.is_some_and(|text| text.contains("has stopped")), !is_required);
    }
}

#[test]
fn time_in_an_outage_uses_a_snapshot_from_that_outage() {
    let mut location = stored(&["1<0 100 2..2 +", "2<1 200 2..9", "3<0 150 5..5 +"]);
    // A separate job has saved the second snapshot, so no file names it.
    location.listing.files.retain(|file| file.id != 3);
    let late = content::ReceivedRevision {
        revision: 3,
        late_since: 100_000,
        time: 200_000,
        events: Vec::new(),
    };

    let route = location.route(Some(160));
    let nearer = route.outage(&late).unwrap().nearer.unwrap();
    assert_eq!((nearer.base.name, nearer.files.len()), (name(150), 0));
    assert!(location.route(Some(140)).outage(&late).unwrap().nearer.is_none());

    let punctual = content::ReceivedRevision { late_since: 0, ..late };
    assert!(route.outage(&punctual).is_none());
}

#[test]
fn backup_between_two_timelines_displaces_neither() {
    let mut location =
        stored(&["1<0 100 5..5 +", "2<1 110 5..6", "3<0 1000 6..6 +", "4<0 2000 7..7 +"]);
    // A separate job has saved the second snapshot while no follower ran.
    location.listing.files.retain(|file| file.id != 3);
    for backup in location.catalog.backups_mut() {
        backup.raft = Some(RaftPosition::default());
    }
    assert!(location.pruned(1, None).0.is_empty());
}

#[test]
fn repeated_time_can_start_at_a_snapshot_from_before_the_clock_was_set_back() {
    let location = stored(&["1<0 300 2..2 +", "2<1 400 2..3", "3<2 110 3..3", "4<3 120 3..5"]);
    assert_eq!(location.route(Some(115)).base.name, name(300));
}

#[test]
fn latest_state_is_a_snapshot_after_the_last_file_even_with_a_lower_revision() {
    let mut location = stored(&["1<0 100 5..5 +", "2<1 110 5..9", "3<0 200 7..7 +"]);
    location.listing.files.pop();
    let warnings = location.restore_warnings();
    assert!(warnings.contains("reach revision 9, and the newest snapshot only 7"), "{warnings}");
}
