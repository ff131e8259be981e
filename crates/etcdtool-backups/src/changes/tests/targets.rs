//! Which snapshot and which files a time, a revision or the latest state selects.

use super::*;

fn at(second: i64) -> RouteTarget {
    RouteTarget { at: Some(second), ..RouteTarget::default() }
}

fn revision(revision: i64) -> RouteTarget {
    RouteTarget { revision: Some(revision), ..RouteTarget::default() }
}

/// The second of the route's snapshot, and the IDs of the files that are applied to it.
fn parts(route: &Route) -> (i64, Vec<u64>) {
    (route.base.name.time.as_second(), route.files.iter().map(|file| file.id).collect())
}

impl Stored {
    /// The `parts` of the route; `None` if a snapshot alone is the best result.
    fn select(&self, target: RouteTarget) -> Option<(i64, Vec<u64>)> {
        self.changes().route(target).unwrap().as_ref().map(parts)
    }

    fn refusal(&self, target: RouteTarget) -> Error {
        self.changes().route(target).err().unwrap()
    }

    /// Removes a file, and keeps its snapshot.
    fn without(mut self, id: u64) -> Self {
        self.listing.files.retain(|file| file.id != id);
        self
    }
}

/// The revisions 5 to 9 of a follower that stopped in second 110, and a snapshot of another job.
fn with_separate_snapshot(second: i64, revision: i64) -> Stored {
    let snapshot = format!("3<0 {second} {revision}..{revision} +");
    stored(&["1<0 100 5..5 +", "2<1 110 5..9", &snapshot]).without(3)
}

/// Changes from second 100 to 110 and from 200 to 210, and a snapshot in the gap between them.
const WITH_GAP: [&str; 5] =
    ["1<0 100 2..2 +", "2<1 110 2..4", "3<0 150 5..5 +", "4<0 200 6..6 +", "5<4 210 6..8"];

#[test]
fn route_starts_at_the_last_snapshot_that_is_not_beyond_the_target() {
    let location = stored(&THREE_SNAPSHOTS);
    assert_eq!(location.select(at(150)), Some((100, vec![2, 3])));
    assert_eq!(location.select(at(205)), Some((200, vec![4])));
    assert_eq!(location.select(revision(5)), Some((200, vec![])));

    let with_history = RouteTarget { since: Some(4), ..at(205) };
    assert_eq!(location.select(with_history), Some((100, vec![2, 3, 4])));
    assert_eq!(parts(&location.route(Some(205)).detour.unwrap()), (100, vec![2, 3, 4]));
}

#[test]
fn files_without_changes_are_not_read() {
    let location = stored(&["1<0 100 2..2 +", "2<1 110 2..3", "3<2 120 3..3", "4<3 130 3..4"]);
    assert_eq!(location.select(at(125)), Some((100, vec![2, 4])));
}

#[test]
fn time_of_a_revision_counts_in_each_file_unless_the_clock_was_set_back() {
    let location = stored(&["1<0 100 2..2 +", "2<1 110 2..3", "3<2 111 3..4", "4<3 120 4..5"]);
    let received = content::ReceivedRevision { revision: 3, time: 112_000, ..Default::default() };
    assert!(location.route(Some(112)).is_beyond(&received));
}

#[test]
fn name_of_a_good_backup_selects_it_without_changes() {
    let location = stored(&THREE_SNAPSHOTS);
    let named = |second| RouteTarget { backup: Some(name(second)), ..at(second) };
    assert_eq!(location.select(named(200)), None);
    assert_eq!(location.select(named(205)), Some((200, vec![4])));
}

#[test]
fn last_file_must_exist_and_reach_the_target() {
    let location = stored(&THREE_SNAPSHOTS);
    let ending = |id, target| RouteTarget { file: Some(id), ..target };
    for target in [at(110), revision(4)] {
        assert_eq!(location.select(ending(2, target)), Some((100, vec![2])));
    }
    for target in [ending(2, at(111)), ending(2, revision(5)), ending(99, RouteTarget::default())] {
        assert_eq!(location.refusal(target).kind(), Kind::NotFound, "{target:?}");
    }
}

#[test]
fn of_two_followers_the_one_with_the_shorter_file_is_used() {
    let location = stored(&["1<0 100 2..2 +", "2<1 190 2..9", "3<1 150 2..4", "4<3 195 4..9"]);
    assert_eq!(location.select(at(160)), Some((100, vec![3, 4])));
}

#[test]
fn warning_says_which_occurrence_of_a_repeated_time_is_restored() {
    let location = stored(&["1<0 100 2..2 +", "2<1 400 2..3", "3<2 110 3..3", "4<3 120 3..5"]);
    for (target, expected) in [
        (at(200), "the first one"),
        (at(110), "the second one; --last-file 0000000000000002 selects the other one"),
        (
            RouteTarget { file: Some(2), ..at(115) },
            "the first one; --last-file 0000000000000004 selects the other one",
        ),
    ] {
        let warnings = location.changes().route(target).unwrap().unwrap().warnings.concat();
        assert!(warnings.ends_with(expected), "{warnings}");
    }
}

#[test]
fn latest_state_ignores_higher_revisions_from_before_the_newest_snapshot() {
    let location = stored(&["1<0 100 5..5 +", "2<1 110 5..9", "3<0 200 7..7 +", "4<3 210 7..8"]);
    assert_eq!(location.select(RouteTarget::default()), Some((200, vec![4])));
}

#[test]
fn latest_state_has_the_highest_revision_after_the_clock_was_set_back() {
    let location = stored(&["1<0 100 2..2 +", "2<1 400 2..3", "3<2 110 3..4 +", "4<1 120 2..9"]);
    assert_eq!(location.select(RouteTarget::default()), Some((100, vec![4])));
}

#[test]
fn latest_state_is_a_separate_snapshot_only_if_it_is_later_or_has_all_revisions() {
    for (second, revision, is_snapshot) in
        [(105, 7, false), (110, 7, false), (111, 7, true), (105, 9, true)]
    {
        let route = with_separate_snapshot(second, revision).select(RouteTarget::default());
        assert_eq!(route.is_none(), is_snapshot, "{second} {revision}");
    }
    assert!(stored(&["1<0 100 5..5 +"]).select(RouteTarget::default()).is_some());
}

#[test]
fn last_file_follows_only_a_snapshot_of_its_timeline_that_it_has_reached() {
    for (revision, expected) in [(7, Some(2)), (9, Some(2)), (10, None), (1, None)] {
        let file = with_separate_snapshot(200, revision).changes().last_file_after(name(200));
        assert_eq!(file.map(|file| file.id), expected, "{revision}");
    }
}

#[test]
fn time_without_changes_uses_a_snapshot_only_if_no_changes_could_be_nearer() {
    let location = stored(&WITH_GAP).without(3);
    assert_eq!(location.select(at(50)), None);
    assert_eq!(location.select(at(150)), None);
    assert_eq!(location.refusal(at(151)).kind(), Kind::NotFound);
    assert_eq!(location.without(1).refusal(at(110)).kind(), Kind::NotFound);

    assert_eq!(with_separate_snapshot(111, 9).select(at(120)), None);
    let error = with_separate_snapshot(110, 9).refusal(at(120));
    assert!(error.message().ends_with("the saved changes end before that time"), "{error}");
}

#[test]
fn gap_names_the_nearest_states() {
    let location = stored(&WITH_GAP).without(3);
    for (target, expected) in [
        (at(120), "states are --at 1970-01-01T00:01:50Z and --at 1970-01-01T00:02:30Z"),
        (at(220), "state is --at 1970-01-01T00:03:30Z"),
        (revision(5), "states are --rev 4 and --rev 6"),
        (revision(9), "state is --rev 8"),
    ] {
        let error = location.refusal(target);
        assert_eq!(error.hint_text(), Some(format!("the nearest {expected}").as_str()));
    }
}

#[test]
fn revision_that_may_exist_in_two_timelines_needs_a_last_file() {
    let with = |third| stored(&["1<0 100 5..5 +", "2<1 110 5..9", third, "4<3 210 5..8"]);
    assert_eq!(
        with("3<0 200 5..5 +").refusal(revision(7)).hint_text(),
        Some(
            "use --last-file 0000000000000002 for the revision saved at 1970-01-01T00:01:50Z; \
             use --last-file 0000000000000004 for the revision saved at 1970-01-01T00:03:30Z"
        )
    );

    // Two followers with a common file, and two whose times overlap.
    assert_eq!(with("3<1 200 5..5").select(revision(7)), Some((100, vec![4])));
    assert_eq!(with("3<0 110 5..5 +").select(revision(7)), Some((110, vec![4])));
}

#[test]
fn latest_state_has_a_warning_if_it_can_lack_saved_changes() {
    let loss = |location: Stored| location.changes().loss().unwrap_or_default();
    assert_eq!(loss(stored(&THREE_SNAPSHOTS)), "");
    assert!(loss(stored(&["1<0 100 2..2 +", "2<1 900000 2..3"])).contains("in the future"));
    assert!(loss(stored(&["1<0 100 2..2 +"]).without(1)).contains("has no file"));

    // A snapshot more than ten minutes after the last file shows that no follower runs any more.
    assert!(loss(with_separate_snapshot(710, 9).without(1)).contains("cannot be restored"));
    assert_eq!(loss(with_separate_snapshot(711, 9).without(1)), "");
}
