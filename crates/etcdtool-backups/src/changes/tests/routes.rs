//! Which times can be restored, from which files, and with which warnings.

use super::*;

fn seconds(status: &ChangeStatus) -> Vec<(i64, i64)> {
    status.periods.iter().map(Period::seconds).collect()
}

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
        "1970-01-01T00:04:10Z is in a gap: no changes were saved for that time"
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
            "the clock of `backup follow` was set back from 1970-01-01T00:06:40Z to 1970-01-01T00:01:50Z, so this time matches two states: \
          using the second one; --last-file 0000000000000002 selects the other one"
        ]
    );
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
fn archived_snapshot_is_no_gap() {
    let target = RouteTarget { at: Some(105), ..RouteTarget::default() };
    let location = refusing_the_first(&THREE_SNAPSHOTS, "InvalidObjectState");
    let error = location.changes().route(target).err().unwrap();
    assert!(is_archived(&error), "{error}");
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
fn repeated_time_can_start_at_a_snapshot_from_before_the_clock_was_set_back() {
    let location = stored(&["1<0 300 2..2 +", "2<1 400 2..3", "3<2 110 3..3", "4<3 120 3..5"]);
    assert_eq!(location.route(Some(115)).base.name, name(300));
}

#[test]
fn latest_state_is_a_snapshot_after_the_last_file_even_with_a_lower_revision() {
    let mut location = stored(&["1<0 100 5..5 +", "2<1 110 5..9", "3<0 200 7..7 +"]);
    location.listing.files.pop();
    let warnings = location.restore_warnings();
    assert!(warnings.contains("revision 9") && warnings.contains("only at 7"), "{warnings}");
}

#[test]
fn named_backup_gets_a_warning_only_if_it_is_unusable() {
    let mut catalog = stored(&THREE_SNAPSHOTS).catalog;
    catalog.backups_mut()[0].problem = Some("damaged".to_owned());
    assert_eq!([100, 150, 200].map(|time| catalog.is_good(name(time))), [false, false, true]);
}
