//! Where a timeline begins, and which files belong to it.

use super::*;

fn timelines(catalog: &Catalog) -> Vec<u32> {
    catalog.backups().iter().map(|it| it.timeline).collect()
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
