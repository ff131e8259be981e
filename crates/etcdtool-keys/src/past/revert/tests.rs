use super::*;
use crate::past::fixtures::{assert_fails, changes, key_changes, kv};

/// Searches a key that has each state in turn, from revision 1. Other keys are written in the even
/// revisions.
fn search(states: &[&str], compacted: i64) -> Result<LastChange> {
    let read = |revision: i64| {
        if revision < compacted {
            return Err(Error::failed("compacted").with_server_error(ServerError::Compacted));
        }
        let writes = states.iter().zip((1..=revision).step_by(2));
        let state = writes.last().and_then(|(state, mod_revision)| {
            kv("k", state).map(|kv| PbKeyValue { mod_revision, ..kv })
        });
        Ok(state)
    };
    let mut search = Search::new(read(1000)?.unwrap());
    loop {
        if let Some(change) = search.step(read(search.next_revision()))? {
            return Ok(change);
        }
    }
}

#[test]
fn last_change_skips_repeated_writes() {
    #[rustfmt::skip]
    let cases = [
        (&["a"][..], "1, which created the key"),
        (&["a", "-", "a"], "5, which created the key"),
        (&["a", "b"], "3, which wrote the key"),
        (&["a", "b", "a"], "5, which wrote the key"),
        (&["a", "b", "b"], "3, which wrote the key; 1 later write has the same value"),
        (&["a", "b", "b", "b"], "3, which wrote the key; 2 later writes have the same value"),
        (&["a@1", "a@2"], "3, which wrote the key"),
        (&["a@1", "a"], "3, which wrote the key"),
    ];
    for (states, expected) in cases {
        let expected = Notice::Status(format!("last change: revision {expected}"));
        assert_eq!(search(states, 0).unwrap().notice(), expected);
    }
}

#[test]
fn key_that_never_changed_is_not_deleted() {
    for states in [&["a", "a"][..], &["b", "-", "a", "a", "a"]] {
        let found = search(states, 0);
        assert_fails(found, Kind::ConditionNotMet, "since it was created");
    }
}

#[test]
fn compaction_ends_the_search() {
    assert_eq!(search(&["a", "b"], 2).unwrap().revision, 3);
    assert_fails(search(&["a", "b"], 3), Kind::Failed, "--from FILE");
    let repeated = search(&["a", "b", "b"], 3);
    assert_fails(repeated, Kind::ConditionNotMet, "since the compaction");
}

#[test]
fn failed_read_is_not_taken_for_a_compaction() {
    let write = |mod_revision| kv("k", "a").map(|kv| PbKeyValue { mod_revision, ..kv });
    let mut search = Search::new(write(5).unwrap());
    assert!(search.step(Ok(write(4))).unwrap().is_none());
    let failed = search.step(Err(Error::new(Kind::Unreachable, "down")));
    assert_fails(failed, Kind::Unreachable, "down");
}

#[test]
fn search_ends_if_the_server_ignores_the_revision() {
    let mut search = Search::new(kv("k", "a").unwrap());
    assert!(search.step(Ok(kv("k", "a"))).unwrap().is_some());
}

#[test]
fn prefix_has_no_last_change() {
    check_has_last_change(&KeyRange::single("a")).unwrap();
    let prefix = check_has_last_change(&KeyRange::prefix("a"));
    assert_fails(prefix, Kind::Usage, "--rev, --at or --from");
}

#[test]
fn write_after_the_search_is_not_taken_back() {
    let check = |last, lines: &[&str], written| {
        let mut changes = changes(lines);
        let keys = changes.writes.iter_mut();
        for current in keys.filter_map(|key| key.current.as_mut()) {
            current.mod_revision = written;
        }
        check_changes(&KeyRange::single("k"), &changes, Some(last))
    };
    let (repeated, deleted) = (search(&["a", "b", "b"], 0).unwrap(), LastChange::deletion(5));
    check(repeated, &["k a b"], 5).unwrap();
    check(deleted, &["k a -"], 0).unwrap();
    for changed in
        [check(repeated, &["k a c"], 6), check(deleted, &["k a c"], 6), check(repeated, &[], 0)]
    {
        assert_fails(changed, Kind::ConditionNotMet, "has just changed");
    }
}

#[test]
fn store_is_not_emptied() {
    let check =
        |prefix: &str, lines| check_changes(&KeyRange::prefix(prefix), &changes(lines), None);
    assert_fails(check("", &["a - 1", "b - 1"]), Kind::Usage, "every key");
    check("", &["a 0 1", "b - 1"]).unwrap();
    check("a", &["a - 1"]).unwrap();
    check("", &[]).unwrap();
}

#[test]
fn only_deleting_is_refused_for_a_prefix_from_a_file() {
    let judge = |range, lines, is_from_file| find_emptying(range, &changes(lines), is_from_file);
    let (prefix, key) = (KeyRange::prefix("a"), KeyRange::single("a"));

    assert!(matches!(judge(&prefix, &["a - 1"], true), Some(Emptying::Refused(_))));
    assert!(matches!(judge(&prefix, &["a - 1"], false), Some(Emptying::Suspicious(_))));
    assert!(matches!(judge(&key, &["a - 1"], true), Some(Emptying::Suspicious(_))));
    assert!(judge(&key, &["a - 1"], false).is_none());
    assert!(judge(&prefix, &["a 0 1", "ab - 1"], true).is_none());
}

#[test]
fn change_of_only_the_lease_needs_the_earlier_lease() {
    assert!(has_same_values(&key_changes(&["k a@1 a"])));
    for other in ["k a@1 b", "k a@1 -", "k - a"] {
        assert!(!has_same_values(&key_changes(&[other])), "{other}");
    }
    let mut restoration = Restoration::default();
    let nothing = check_restores_lease(&restoration);
    assert_fails(nothing, Kind::ConditionNotMet, "lease has ended");
    restoration.writes = key_changes(&["k a@1 a"]);
    check_restores_lease(&restoration).unwrap();
}
