//! The rules that choose a backup.

use std::assert_matches;

use etcdtool_client::Error;
use etcdtool_client::base::error::Kind;

use super::*;

/// Each word is `HOUR:CLUSTER:REVISION:TIMELINE`, perhaps with `:bad`, `:unread`, `:refused`,
/// `:piped` or `:bare`, which has no JSON file.
fn catalog(backups: &str) -> Catalog {
    let backup = |word: &str| {
        let fields = Vec::from_iter(word.split(':'));
        let kind = fields.get(4).copied();
        Backup {
            name: format!("etcd-19700101T{}0000Z-{}", fields[0], fields[1]).parse().unwrap(),
            is_piped: kind == Some("piped"),
            has_record: kind != Some("bare"),
            revision: fields[2].parse().ok(),
            timeline: fields[3].parse().unwrap(),
            recorded_timeline: fields[3].parse().unwrap(),
            problem: matches!(kind, Some("bad" | "bare" | "unread" | "refused"))
                .then(|| "damaged".to_owned()),
            failure: match kind {
                Some("unread") => Some(Error::failed("500")),
                Some("refused") => Some(Error::new(Kind::Refused, "403")),
                _ => None,
            },
            ..Backup::default()
        }
    };
    let backups = Vec::from_iter(backups.split(' ').map(backup));
    let stored = backups.iter().filter(|it| !it.is_piped);
    Catalog {
        location: Location::Directory("backups".into()),
        files: stored.map(|it| (it.file(), None)).collect(),
        backups,
    }
}

fn hour(hour: i64) -> Option<i64> {
    Some(hour * 3600)
}

#[test]
fn time_selects_the_last_good_backup_of_its_cluster() {
    let catalog = catalog("01:a:10:0 02:a:20:0:piped 03:b:99:0 04:a:40:0:bad 05:a:50:0");
    let known_times = catalog.known_times(0xa);
    let revisions = |time| {
        let choice = known_times.last_before(time)?;
        Some((choice.chosen.revision, choice.next.map(|it| it.revision)))
    };
    assert_eq!(revisions(Some(3599)), None);
    assert_eq!(revisions(hour(1)), Some((10, Some(20))));
    assert_eq!(revisions(hour(4)), Some((20, Some(50))));
    assert_eq!(revisions(None), Some((50, None)));
    assert_eq!(catalog.clusters(), BTreeSet::from([0xa, 0xb]));
}

#[test]
fn restore_needs_a_snapshot_and_one_cluster() {
    let catalog = catalog("01:a:10:0 02:a:20:0:piped 03:b:30:0:bad 04:b:40:0");
    assert!(catalog.restorable(None).is_err());
    let known_times = catalog.restorable(hour(3)).unwrap();
    let chosen = known_times.last_before(None).unwrap().chosen;
    assert_eq!(chosen.revision, 10);
    let skipped = catalog.skipped(chosen.name, hour(3));
    assert_matches!(&*skipped, [a, b] if a.ends_with("a command") && b.ends_with("damaged"));
    let known_times = catalog.of_cluster(Some(0xb)).restorable(None).unwrap();
    assert_eq!(known_times.times().len(), 1);
}

#[test]
fn backups_from_before_a_restore_are_told_apart() {
    let known_times = catalog("01:a:10:0 02:a:20:0 03:a:5:1 04:a:8:1").known_times(0xa);
    let newest = known_times.last_before(None).unwrap();
    assert_eq!(newest.previous().unwrap().revision, 5);
    assert_eq!(newest.last_before_restore().unwrap().revision, 20);
    let at = |revision| etcdtool_client::cluster::Position { revision, ..Default::default() };
    assert!(!known_times.is_before_restore(newest.chosen, Some(&at(8))));
    assert!(known_times.is_before_restore(newest.chosen, Some(&at(7))));
    let kept = known_times.since_last_restore(|it| Ok(it.revision != 8)).unwrap();
    assert_matches!(kept.times(), [only] if only.revision == 5);
}

#[test]
fn only_a_json_file_excludes_a_snapshot() {
    let mut catalog = catalog("01:a:10:0 02:b:20:0 03:b:30:0:bare 04:a:5:1 05:a:6:1:piped");
    let others = ["own.db", "own.db.part", "own.db.sha256"];
    catalog.files.extend(others.map(|file| (file.to_owned(), None)));
    let storage = Storage::files_only(&etcdtool_client::base::Reporter::silent());
    let found = catalog.snapshots(0xa, &storage);
    let names = Vec::from_iter(found.addresses.iter().map(|it| it.split().unwrap().1));
    assert_eq!(names, ["etcd-19700101T030000Z-b.db", "etcd-19700101T040000Z-a.db", "own.db"]);
    assert_eq!(found.before_restore, 1);
}

#[test]
fn failure_of_the_store_prevents_only_the_restore_of_older_backups() {
    let catalog = catalog("01:a:10:0 02:a:20:0:unread 03:a:30:0");
    let name = |place: usize| Some(catalog.backups()[place].name);
    assert!(catalog.check_newer(name(2), None).is_ok());
    assert!(catalog.check_newer(name(0), hour(2)).is_err());
    assert!(catalog.check_newer(name(0), hour(1)).is_ok());
    assert!(catalog.check_newer(None, None).is_err());
}

#[test]
fn cluster_whose_backups_cannot_be_read_still_counts() {
    let catalog = catalog("01:a:10:0:unread 02:b:20:0");
    assert!(catalog.restorable(None).is_err());
    assert_eq!(catalog.clusters().len(), 2);
}

#[test]
fn refused_cluster_is_ignored_only_by_a_restore_of_its_successor() {
    let older = catalog("01:a:10:0:refused 02:b:20:0");
    assert!(older.restorable(None).is_ok());
    assert!(older.archived_cluster(0xb).is_some());
    assert_eq!(older.clusters().len(), 2);
    let alternating = catalog("01:b:5:0 02:a:10:0:refused 03:b:20:0");
    assert!(alternating.restorable(None).is_err());
}

#[test]
fn restore_counts_once_if_its_first_backup_has_a_problem() {
    let mut backups = catalog("01:a:10:0 02:a:1:1:bad 03:a:2:1").backups;
    number_timelines(&mut backups);
    let timelines = backups.iter().map(|it| it.timeline);
    assert_eq!(Vec::from_iter(timelines), [0, 1, 1]);
}

#[test]
fn revision_of_a_backup_with_a_problem_shows_an_unrecorded_restore() {
    for (backups, expected) in [
        ("01:a:10:0 02:a:20:0:bad 03:a:15:0", [0, 0, 1]),
        ("01:a:10:0 02:a:1:0:bad 03:a:15:0", [0, 1, 1]),
        ("01:a:10:0:bad 02:a:1:0 03:a:15:0", [0, 1, 1]),
        ("01:a:10:0 02:a:20:0:bad 03:a:20:0", [0, 0, 0]),
        ("01:a:10:0 02:a:20:0:bare 03:a:15:0", [0, 0, 0]),
    ] {
        let mut numbered = catalog(backups).backups;
        number_timelines(&mut numbered);
        let timelines = numbered.iter().map(|it| it.timeline);
        assert_eq!(Vec::from_iter(timelines), expected, "{backups}");
    }
}

#[test]
fn later_name_with_a_lower_revision_is_skipped_and_named() {
    let catalog = catalog("01:a:10:0 02:a:9:0");
    let known_times = catalog.known_times(0xa);
    let chosen = known_times.last_before(None).unwrap().chosen;
    assert_eq!(chosen.revision, 10);
    assert_eq!(catalog.skipped(chosen.name, None).len(), 1);
}

#[test]
fn newer_snapshot_without_a_json_file_is_named() {
    let mut catalog = catalog("01:a:10:0");
    catalog.files.insert("etcd-19700101T020000Z-a.db.zst".to_owned(), None);
    assert_eq!(catalog.skipped(catalog.backups()[0].name, None).len(), 1);
}
