use std::assert_matches;

use super::*;
use crate::past::fixtures::key_changes;

/// The leases 1 and 2 have ended, and only the TTL of lease 1 is known.
fn restore(lines: &[&str], choice: EndedLeases) -> Restoration {
    let mut keys = key_changes(lines);
    let unleased = take_unleased(&mut keys, &HashSet::from([1, 2]));
    plan(keys, unleased, choice, &HashMap::from([(1, 60), (9, 5)]))
}

const KEYS: &[&str] = &["a x@1 -", "b x -", "c x@2 y", "d x@1 -"];

#[test]
fn choice_does_not_affect_keys_that_need_no_new_lease() {
    let keys = [
        "a x@9 -",
        "b - y",
        // A key that is registered again must not become permanent.
        "c x@1 y@8",
        "d x@1 x",
        "e x@1 x@8",
    ];
    for choice in EndedLeases::value_variants() {
        let plan = restore(&keys, *choice);
        let expected = key_changes(&["a x@9 -", "b - y", "c x@8 y@8"]);
        assert_eq!(plan.writes, expected);
        assert_eq!((plan.notice, plan.renewals), (None, HashMap::new()));
    }
}

#[test]
fn permanent_keys_have_no_lease_and_stay_in_order() {
    let plan = restore(KEYS, EndedLeases::Permanent);
    let expected = key_changes(&["a x -", "b x -", "c x y", "d x -"]);
    assert_eq!(plan.writes, expected);
    assert!(plan.renewals.is_empty());
    assert_matches!(plan.notice, Some(Notice::Warning(text)) if text.starts_with("3 keys had"));
}

#[test]
fn skipped_keys_are_counted() {
    let plan = restore(KEYS, EndedLeases::Skip);
    assert_eq!(plan.writes, key_changes(&["b x -"]));
    assert_eq!(plan.left_out, LeftOut { alive: 0, ended: 3 });
    assert_matches!(plan.notice, Some(Notice::Warning(text)) if text.contains("out 3 keys"));
}

#[test]
fn leaving_out_keys_fails_unless_it_was_chosen_or_they_have_expired() {
    for (alive, ended, writes, is_own_history, fails) in [
        (0, 0, &[][..], false, false),
        (0, 1, &["a x -"], true, false),
        (0, 1, &[], true, true),
        (0, 1, &["a x -"], false, true),
        (1, 0, &["a x -"], true, true),
    ] {
        let left_out = LeftOut { alive, ended };
        let plan = Restoration { writes: key_changes(writes), left_out, ..Default::default() };
        for choice in [None, Some(EndedLeases::Renew)] {
            assert_eq!(plan.lease_error(choice, is_own_history).is_some(), fails, "{plan:?}");
        }
        assert!(plan.lease_error(Some(EndedLeases::Skip), is_own_history).is_none());
    }
}

#[test]
fn lease_is_renewed_once_and_only_with_a_known_ttl() {
    let plan = restore(KEYS, EndedLeases::Renew);
    let expected = key_changes(&["a x@1 -", "b x -", "d x@1 -"]);
    assert_eq!(plan.writes, expected);
    assert_eq!(plan.renewals, HashMap::from([(1, 60)]));
    assert_matches!(plan.notice, Some(Notice::Risk(text)) if text.contains("out 1 key "));
    assert_eq!(restore(&["a x@1 -"], EndedLeases::Renew).notice, None);
}
