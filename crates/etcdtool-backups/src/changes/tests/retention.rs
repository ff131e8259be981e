//! Which snapshots and change files a prune removes.

use super::*;

fn unrecorded(plan: &PrunePlan) -> Vec<i64> {
    plan.unrecorded().map(|backup| backup.name.time.as_second()).collect()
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
