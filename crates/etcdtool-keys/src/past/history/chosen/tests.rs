//! The choice among snapshots. `tests/cli/maintenance/backup/follow/` has the cases with files of
//! changes.

use etcdtool_backups::Address;
use etcdtool_backups::catalog::{Backup, Catalog, Files, Location};
use etcdtool_backups::changes::ChangeListing;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::KeyRange;

use super::membership::Membership;
use super::*;
use crate::past::backups::Backups;
use crate::past::history::SavedHistory;

const HOUR: i64 = 3600;
const PRESENT: Start = Start { at: None, revision: 0, selects: false };
/// The cluster was restored after 02:00.
const RESTORED: &str = "01:a:10 02:a:20 03:a:5 04:a:8";

/// Each word is a backup: `HOUR:CLUSTER:REVISION`.
fn location(words: &str, cluster: Option<u64>) -> AllBackups {
    let backup = |word: &str| {
        let fields = Vec::from_iter(word.split(':'));
        let name = format!("etcd-19700101T{}0000Z-{}", fields[0], fields[1]);
        Backup {
            name: name.parse().unwrap(),
            has_record: true,
            revision: fields[2].parse().ok(),
            ..Backup::default()
        }
    };
    let backups = words.split(' ').map(backup).collect();
    let catalog = Catalog::new(&Location::Directory("b".into()), backups, Files::new());
    let flags = Backups {
        location: Address::File("b".into()),
        cluster,
        file: None,
        last: None,
        backup: None,
    };
    AllBackups::new(&flags, ChangeListing::of(&catalog).unwrap(), catalog).unwrap()
}

fn connected(id: u64, revision: i64) -> Connected {
    let position = Some(Position { revision, ..Position::default() });
    Connected { current: Some(CurrentCluster { id, position }), ..Connected::default() }
}

fn unreachable() -> Connected {
    Connected {
        failure: Some(Error::new(Kind::Unreachable, "no response")),
        ..Connected::default()
    }
}

fn at(hour: i64) -> Start {
    Start { at: Some(hour * HOUR), revision: 0, selects: true }
}

fn choose(backups: &str, start: Start, connected: Connected) -> ChosenTimeline {
    let (own, _) = choose_cluster(&location(backups, None), start, &connected).unwrap();
    ChosenTimeline::choose(own, None, start, connected).unwrap()
}

fn revisions(chosen: &ChosenTimeline) -> Vec<i64> {
    chosen.own_times().map(|time| time.revision).collect()
}

#[test]
fn present_timeline_continues_in_the_cluster() {
    for (start, after) in [(PRESENT, 0), (at(3), 5)] {
        let chosen = choose(RESTORED, start, connected(0xa, 9));
        assert!(chosen.is_live && chosen.backups_only_reason.is_none());
        assert_eq!((revisions(&chosen), chosen.after), (vec![5, 8], after));
    }
}

#[test]
fn time_before_a_restore_selects_the_timeline_that_has_ended() {
    let chosen = choose(RESTORED, at(1), connected(0xa, 9));
    assert_eq!((revisions(&chosen), chosen.after), (vec![10, 20], 10));
    assert!(!chosen.is_live);
    let reason = chosen.backups_only_reason.unwrap();
    assert!(reason.contains("after 1970-01-01T02:00:00Z"), "{reason}");
}

#[test]
fn time_that_only_limits_the_changes_stays_in_the_present_timeline() {
    let since = Start { selects: false, ..at(1) };
    let chosen = choose(RESTORED, since, connected(0xa, 9));
    assert_eq!((revisions(&chosen), chosen.after), (vec![5, 8], 0));
    assert!(chosen.is_live);
}

#[test]
fn cluster_behind_its_newest_backup_has_none_of_its_own() {
    let chosen = choose("01:a:10 02:a:20", PRESENT, connected(0xa, 15));
    assert_eq!(chosen.restored_after, Some(2 * HOUR));
    assert!(chosen.is_live && revisions(&chosen).is_empty());
}

#[test]
fn backups_alone_are_read_without_their_cluster() {
    for (connected, reason) in [(unreachable(), "unreachable"), (connected(0xb, 1), "cluster b")] {
        let chosen = choose("01:a:10 02:a:20", at(1), connected);
        assert_eq!((chosen.is_live, revisions(&chosen)), (false, vec![10, 20]));
        assert!(chosen.backups_only_reason.unwrap().contains(reason), "{reason}");
    }
}

#[test]
fn time_selects_the_cluster_that_had_the_location_then() {
    let cluster = |backups, named, start, connected: Connected| {
        let chosen = choose_cluster(&location(backups, named), start, &connected);
        let (own, names_others) = chosen.ok()?;
        Some((own.cluster, names_others))
    };
    let (in_turn, shared) = ("01:a:10 02:a:20 03:b:5", "01:a:10 02:b:5 03:a:20");
    assert_eq!(cluster(in_turn, None, at(2), connected(0xb, 9)), Some((0xa, true)));
    assert_eq!(cluster(in_turn, None, at(3), connected(0xb, 9)), Some((0xb, false)));
    assert_eq!(cluster(shared, None, at(3), unreachable()), None);
    assert_eq!(cluster(shared, Some(0xb), at(3), unreachable()), Some((0xb, false)));
}

#[test]
fn previous_values_come_from_the_last_backup_before_the_first_revision() {
    for (revision, base) in [(10, None), (20, Some(10)), (21, Some(20))] {
        let chosen = choose("01:a:10 02:a:20", Start { revision, ..PRESENT }, connected(0xa, 30));
        assert_eq!(chosen.base().map(|backup| backup.revision), base, "{revision}");
    }
}

#[test]
fn unusable_snapshot_is_skipped_and_counted_only_if_it_has_another_timeline() {
    for (start, second, kept, left_out) in [
        (at(2), Membership::Own, [20, 30], 0),
        (at(2), Membership::Unreadable, [10, 30], 0),
        (at(2), Membership::OtherTimeline, [10, 30], 1),
        (PRESENT, Membership::Unreadable, [10, 30], 0),
        (PRESENT, Membership::OtherTimeline, [10, 30], 1),
    ] {
        let mut chosen = choose("01:a:10 02:a:20 03:a:30", start, connected(0xa, 40));
        let mut saved = SavedHistory::new(KeyRange::prefix(""));
        let result = chosen.keep_own_backups(&mut saved, NeededSnapshots::All, |_, name, _| {
            Ok(if name.time.as_second() == 2 * HOUR { second } else { Membership::Own })
        });
        assert_eq!((revisions(&chosen), result.unwrap().count), (kept.into(), left_out));
    }
}

#[test]
fn other_clusters_are_named_if_the_whole_history_is_requested() {
    let all = location("01:a:10 02:b:5", None);
    let (own, names_others) = choose_cluster(&all, PRESENT, &connected(0xb, 9)).unwrap();
    assert_eq!((own.cluster, names_others), (0xb, true));
}
