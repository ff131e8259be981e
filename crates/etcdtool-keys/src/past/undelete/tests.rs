use std::assert_matches;
use std::collections::BTreeSet;

use etcd_files::model::Model;
use etcdtool_client::base::pattern::{Glob, Pattern};

use super::log::{LOG, LogState, check_is_last, refusal_warning};
use super::*;
use crate::past::deletion::PreviousDeletion;
use crate::past::fixtures::{assert_fails, changes, key_changes};
use crate::past::wal::{Chosen, Doubts, Undecided};

fn all_keys() -> Selection {
    Selection { range: KeyRange::prefix(""), filter: KeyFilter::default(), ended_leases: None }
}

fn single_key() -> Selection {
    Selection { range: KeyRange::single("a"), ..all_keys() }
}

fn matching(glob: &str) -> Selection {
    let mut selection = all_keys();
    selection.filter.key = Some(Glob::parse(glob.into()).unwrap());
    selection
}

/// The deletion of these keys in the revisions 10 to 12.
fn deletion(keys: &str) -> Deletion {
    Deletion { revisions: (10, 12), keys: keys.split(' ').map(Vec::from).collect(), previous: None }
}

fn names<'a>(keys: impl Iterator<Item = &'a [u8]>) -> String {
    Vec::from_iter(keys.map(printable)).join(" ")
}

fn restored(plan: &UndeletePlan) -> String {
    names(plan.writes.iter().map(KeyChange::key))
}

fn undelete(selection: &Selection, lines: &[&str], deletion: Option<&Deletion>) -> UndeletePlan {
    plan(selection, key_changes(lines), deletion, None, "--rev 9")
}

#[test]
fn existing_keys_are_never_written() {
    let keys = ["a 1 -", "b 1 2", "c - 2", "d 1@5 1"];
    for deletion in [None, Some(&deletion("a b c d"))] {
        let plan = undelete(&all_keys(), &keys, deletion);
        assert_eq!(plan.writes, key_changes(&["a 1 -"]));
        assert_eq!(plan.notices, []);
    }
}

#[test]
fn keys_of_other_deletions_return_only_with_a_chosen_state() {
    let keys = ["a 1 -", "b 1 -"];
    let last = undelete(&all_keys(), &keys, Some(&deletion("b")));
    assert_eq!(restored(&last), "b");
    assert_eq!(restored(&undelete(&all_keys(), &keys, None)), "a b");
}

#[test]
fn filter_applies_to_the_earlier_value() {
    let mut selection = matching("a*");
    selection.filter.value = Some(Pattern::parse("on").unwrap());
    let plan = undelete(&selection, &["a1 on -", "a2 off -", "b on -"], None);
    assert_eq!(restored(&plan), "a1");
}

#[test]
fn empty_plan_has_a_reason() {
    for (selection, reason) in [
        (all_keys(), "no keys from that state are missing"),
        (matching("a"), "no selected keys from that state are missing"),
    ] {
        let plan = undelete(&selection, &["a 1 2"], None);
        assert_eq!(plan.notices, [Notice::Status(reason.into())]);
    }
}

/// A lock that came back without its lease would be held for ever.
#[test]
fn deletion_of_a_prefix_returns_keys_with_a_lease_only_on_request() {
    let (keys, last) = (["a 1@5 -", "b 1 -"], deletion("a b"));
    let with = |ended_leases| Selection { ended_leases, ..all_keys() };
    for choice in [None, Some(EndedLeases::Skip)] {
        let plan = undelete(&with(choice), &keys, Some(&last));
        let warning = "leaving out 1 key with a lease: --rev 9 --ended-leases permanent restores all missing keys";
        assert_eq!(restored(&plan), "b");
        assert_eq!(plan.notices, [Notice::Warning(warning.into())]);
    }
    for (selection, deletion) in [
        (with(Some(EndedLeases::Renew)), Some(&last)),
        (with(Some(EndedLeases::Permanent)), Some(&last)),
        (single_key(), Some(&last)),
        (all_keys(), None),
    ] {
        let plan = undelete(&selection, &keys, deletion);
        assert_eq!((restored(&plan), plan.notices), ("a b".into(), vec![]));
    }
}

#[test]
fn state_without_the_keys_fails_unless_the_single_key_exists() {
    for (lines, single, prefix) in
        [(&[][..], true, true), (&["a - 1"], false, true), (&["a 1 -"], false, false)]
    {
        assert_eq!(lacks_keys(&single_key().range, &changes(lines)), single);
        assert_eq!(lacks_keys(&all_keys().range, &changes(lines)), prefix);
    }
}

#[test]
fn only_a_clear_deletion_is_accepted() {
    use Kind::{ConditionNotMet, NotFound};
    let range = KeyRange::prefix("a/");
    let (earliest, last) = (10, 12);
    #[rustfmt::skip]
    let cases = [
        (LastDeletion::Unclear { earliest, likely: 11, last }, ConditionNotMet, "revision 11, use --rev 10 "),
        (LastDeletion::Unclear { earliest, likely: earliest, last }, ConditionNotMet, "--rev 9 to restore its keys; if it was only revision 12, use --rev 11"),
        (LastDeletion::Compacted(10), ConditionNotMet, "and --rev 9 restores"),
        (LastDeletion::OnlyWithLease(10), NotFound, "--rev 9 restores those whose lease still exists"),
        (LastDeletion::None, NotFound, "the history has no deletion of keys with the prefix 'a/'"),
    ];
    for (found, kind, text) in cases {
        assert_fails(accept(found, &range, &HISTORY), kind, text);
    }
}

#[test]
fn previous_deletion_is_offered_only_if_it_has_other_keys() {
    for (is_repeated, advice) in [
        (false, "to restore its missing keys too, run again with --until-index 4"),
        (true, "its keys were created again, and --until-index 4 has their older values"),
    ] {
        let previous = Some(PreviousDeletion { revisions: (5, 7), is_repeated });
        let found = LastDeletion::Found(Deletion { previous, ..deletion("a/1") });
        let (_, notice) = accept(found, &KeyRange::prefix("a/"), &LOG).unwrap();
        let status =
            format!("last deletion: entries 10 to 12; the previous one is entry 7: {advice}");
        assert_eq!(notice, Notice::Status(status));
    }
}

/// The differences of keys that were created in revision 5. Each line comes with the key's current
/// create revision, and its current value is from revision 30.
fn created_in(lines: &[(&str, i64)]) -> Vec<KeyChange> {
    let mut all = Vec::new();
    for (line, revision) in lines {
        let mut change = key_changes(&[*line]).remove(0);
        change.wanted.iter_mut().for_each(|old| old.create_revision = 5);
        if let Some(new) = &mut change.current {
            new.create_revision = *revision;
            new.mod_revision = 30;
        }
        all.push(change);
    }
    all
}

fn recreated_keys(plan: &UndeletePlan) -> String {
    names(plan.recreated.keys.iter().map(Vec::as_slice))
}

#[test]
fn only_keys_that_were_created_again_with_another_value_are_reported() {
    let keys = created_in(&[
        ("again 1 2", 20),
        ("equal 1 1@7", 20),
        ("in-rebuilt-cluster 1 2", 2),
        ("missing 1 -", 0),
        ("new - 2", 20),
        ("updated 1 2", 5),
    ]);
    let last = deletion("again equal missing");
    for (selection, deletion, expected) in [
        (all_keys(), None, "again in-rebuilt-cluster"),
        (all_keys(), Some(&last), "again"),
        (matching("in*"), None, "in-rebuilt-cluster"),
    ] {
        let plan = plan(&selection, keys.clone(), deletion, None, "--rev 9");
        assert_eq!(recreated_keys(&plan), expected);
    }
}

#[test]
fn rebuilt_cluster_can_create_a_key_in_the_same_revision() {
    for (last_write, expected) in [(29, ""), (30, "a"), (31, "a")] {
        let mut keys = created_in(&[("a tuned default", 5)]);
        keys[0].wanted.as_mut().unwrap().mod_revision = last_write;
        assert_eq!(recreated_keys(&plan(&all_keys(), keys, None, None, "--rev 9")), expected);
    }
}

#[test]
fn lock_with_a_new_holder_is_reported_only_on_request() {
    let with = |ended_leases| Selection { ended_leases, ..all_keys() };
    for (selection, expected) in [
        (with(None), ""),
        (with(Some(EndedLeases::Skip)), ""),
        (with(Some(EndedLeases::Renew)), "a"),
        (single_key(), "a"),
    ] {
        let plan = plan(&selection, created_in(&[("a 1@5 2@6", 20)]), None, None, "--rev 9");
        assert_eq!(recreated_keys(&plan), expected);
    }
}

#[test]
fn only_a_key_without_a_lease_is_offered_for_a_revert() {
    let keys = created_in(&[("a 1 2@6", 20), ("b 1@5 2", 20), ("c 1 2", 20)]);
    let plan = plan(&all_keys(), keys, None, None, "--rev 9");
    assert_eq!(recreated_keys(&plan), "a b c");
    assert_eq!(plan.recreated.revertible.unwrap(), b"b");
}

#[test]
fn key_was_created_again_if_the_log_deletes_it_or_ends_before_its_creation() {
    let deleted_later = [Vec::from("deleted")].into();
    let doubts = Doubts { deleted_later, max_revision: 20, ..Doubts::default() };
    let mut state = log_state(&["a 1 -"], &doubts);
    state.changes.writes = created_in(&[
        ("after-the-end 1 2", 21),
        ("deleted 1 2", 15),
        ("updated 1 2", 3),
        ("updated-after-the-end 1 2", 20),
    ]);
    let (plan, _) = log::plan(&all_keys(), state, false).unwrap();
    assert_eq!(recreated_keys(&plan), "after-the-end deleted");
}

#[test]
fn warning_counts_the_recreated_keys_and_names_the_first() {
    let keys = Vec::from_iter((10..21).map(|number| number.to_string().into_bytes()));
    let warning = |count: usize| recreated::describe(&keys[..count]);
    assert_eq!(warning(0), None);
    let one = "leaving out 1 key that has had a different value since a deletion or a restore: 10";
    assert_eq!(warning(1).unwrap(), one);
    assert!(warning(10).unwrap().ends_with("18, 19"));
    let many = warning(11).unwrap();
    assert!(many.contains("11 keys that have") && many.ends_with("18, 19, …"), "{many}");
}

fn doubts(keys: &[(&str, Chosen)]) -> Doubts {
    let undecided = |&(key, chosen): &(&str, Chosen)| {
        let undecided = Undecided { candidates: Vec::new(), later: None, chosen };
        (Vec::from(key), undecided)
    };
    Doubts { undecided: keys.iter().map(undecided).collect(), ..Doubts::default() }
}

fn log_state<'a>(lines: &[&str], doubts: &'a Doubts) -> LogState<'a> {
    LogState {
        index: 9,
        changes: changes(lines),
        doubts,
        deletion: None,
        last_incomplete: 0,
        extent: "entries 5 to 20".to_owned(),
    }
}

fn risks(plan: &UndeletePlan) -> Vec<&str> {
    let risks = plan.notices.iter().filter_map(|notice| match notice {
        Notice::Risk(text) => Some(text.as_str()),
        _ => None,
    });
    risks.collect()
}

#[test]
fn only_doubtful_entries_of_the_deletion_are_reported() {
    let warning = |entries: &[u64]| {
        refusal_warning(&deletion("a"), &BTreeSet::from_iter(entries.iter().copied()))
    };
    assert_eq!(warning(&[9, 13]), None);
    for (entries, last) in [(&[10][..], "entry 10:"), (&[10, 12, 13], "entry 12:")] {
        assert_matches!(warning(entries), Some(Notice::Risk(text)) if text.contains(last));
    }
}

#[test]
fn key_lost_after_the_end_of_the_log_shows_a_later_deletion() {
    let doubts = doubts(&[("doubtful", Chosen::Likely)]);
    let check = |lines| check_is_last(&deletion("a"), 20, &key_changes(lines), &doubts);
    let harmless = check(&["changed 1 2", "created - 1", "expired 1@5 -"]);
    assert_eq!(harmless.unwrap(), None);
    let probable = check(&["doubtful 1 -"]).unwrap();
    assert_matches!(probable, Some(Notice::Risk(text)) if text.contains("was probably deleted"));
    let text = "'lost' was deleted after the end of the write-ahead log; \
                use --until-index 20 to restore keys deleted after the write-ahead log ends, or --until-index 9 ";
    let certain = check(&["doubtful 1 -", "lost 1 -"]);
    assert_fails(certain, Kind::ConditionNotMet, text);
}

#[test]
fn log_without_the_keys_fails() {
    let doubts = Doubts::default();
    let plan = log::plan(&single_key(), log_state(&["a - 1"], &doubts), false);
    assert_fails(plan, Kind::NotFound, "does not have 'a' at entry 9");
}

#[test]
fn keys_older_than_the_log_are_mentioned_if_the_deletion_may_have_had_some() {
    let last = deletion("a");
    for (selection, may_lack, deletion, last_incomplete, warns) in [
        (all_keys(), true, None, 0, true),
        (all_keys(), true, Some(&last), 10, true),
        (all_keys(), true, Some(&last), 9, false),
        (all_keys(), false, None, 0, false),
        (single_key(), true, None, 0, false),
    ] {
        let doubts = Doubts { may_lack, ..Doubts::default() };
        let state = LogState { deletion, last_incomplete, ..log_state(&["a 1 -"], &doubts) };
        let (plan, _) = log::plan(&selection, state, false).unwrap();
        let warning = "entries 5 to 20; keys that were last written before that may be missing";
        assert_eq!(risks(&plan), Vec::from_iter(warns.then_some(warning)));
    }
}

#[test]
fn undecided_keys_are_named_and_left_out_on_request() {
    let doubts = doubts(&[
        ("b", Chosen::Likely),
        ("c", Chosen::Outdated),
        ("d", Chosen::Lacking),
        ("e", Chosen::Absent),
    ]);
    #[rustfmt::skip]
    let cases = [
        (false, "a b c", "the write-ahead log is inconclusive about the value of 2 keys: b, c"),
        (true, "a", "the write-ahead log is inconclusive; leaving out 2 keys: b, c"),
    ];
    for (only_certain, keys, guessed) in cases {
        let state = log_state(&["a 1 -", "b 1 -", "c 1 -"], &doubts);
        let (plan, undecided) = log::plan(&all_keys(), state, only_certain).unwrap();
        assert_eq!(restored(&plan), keys);
        assert_eq!(names(undecided.iter().map(|(key, _)| *key)), "b c d e");
        let lacking = "the write-ahead log has no value for 1 key: d";
        let absent = "assuming the absence of 1 key: e";
        assert_eq!(risks(&plan), [guessed, lacking, absent]);
    }
}

#[test]
fn undecided_keys_that_would_not_return_are_not_named() {
    let doubts = doubts(&[
        ("a-changed", Chosen::Likely),
        ("a-created", Chosen::Lacking),
        ("a-of-other-deletion", Chosen::Lacking),
        ("filtered", Chosen::Absent),
    ]);
    let last = deletion("a a-changed a-created filtered");
    let state = LogState {
        deletion: Some(&last),
        ..log_state(&["a 1 -", "a-changed 1 2", "a-created - 2"], &doubts)
    };
    let (plan, undecided) = log::plan(&matching("a*"), state, false).unwrap();
    assert!(undecided.is_empty());
    assert_eq!((restored(&plan), plan.notices), ("a".into(), vec![]));
}

#[test]
fn long_list_of_undecided_keys_is_cut() {
    let keys = Vec::from_iter((10..21).map(|number| number.to_string()));
    let doubts = doubts(&Vec::from_iter(keys.iter().map(|key| (&**key, Chosen::Absent))));
    let (plan, _) = log::plan(&all_keys(), log_state(&["a 1 -"], &doubts), false).unwrap();
    let listed = "assuming the absence of 11 keys: 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, …";
    assert_eq!(risks(&plan), [listed]);
}

#[test]
fn key_without_a_logged_value_is_named_if_it_matches_the_filter() {
    let doubts = doubts(&[("a2", Chosen::Lacking)]);
    let (plan, _) = log::plan(&matching("a*"), log_state(&["a1 1 -"], &doubts), false).unwrap();
    assert_eq!(risks(&plan), ["the write-ahead log has no value for 1 key: a2"]);
}

#[test]
fn undecided_key_is_named_if_a_possible_value_matches_the_filter() {
    let mut selection = all_keys();
    selection.filter.value = Some(Pattern::parse("on").unwrap());

    let mut doubts = doubts(&[("off", Chosen::Absent), ("on", Chosen::Absent)]);
    for (key, undecided) in &mut doubts.undecided {
        let mut candidate = Model::of_new_cluster(true).keys().get(key)[0].clone();
        candidate.exists = true;
        candidate.value = Some(key.as_slice().into());
        undecided.candidates.push(candidate);
    }

    let (plan, _) = log::plan(&selection, log_state(&["a on -"], &doubts), false).unwrap();
    assert_eq!(risks(&plan), ["assuming the absence of 1 key: on"]);
}
