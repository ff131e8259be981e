//! Scenarios that the random ones do not reach.

use etcd_files::{Action, Alarm, Condition, ConditionTarget, Operation};

use super::{Bytes, Files, Store, name, put, verdict};
use crate::member_files::WriteVerdict;

fn puts(keys: &[Bytes], value: Bytes) -> Vec<Action<'static>> {
    keys.iter().map(|key| Action::Write(put(key, value))).collect()
}

fn write(key: Bytes, value: Bytes) -> Action<'static> {
    Action::Write(put(key, value))
}

fn write_with_lease(key: Bytes, lease: i64) -> Action<'static> {
    Action::Write(Operation::Put { key, value: Some(b"1"), lease: Some(lease) })
}

fn delete(key: Bytes) -> Action<'static> {
    Action::Write(Operation::Delete { key, end: b"" })
}

/// The files after a crash: the database has only the first `applied` entries.
fn crashed(entries: &[Action<'static>], applied: usize) -> Files {
    Files { applied: Some(applied), ..Files::intact(entries.to_vec()) }
}

fn numbered_keys(count: usize) -> Vec<Bytes> {
    (0..count).map(|number| format!("n{number}").leak().as_bytes()).collect()
}

/// The verdict of a cluster that has applied the entries of the files and then `later`, and has
/// compacted its history. An unknown verdict is returned as its reason.
fn judge_compacted(files: &Files, later: &[Action<'static>]) -> String {
    let mut cluster = Store::after(&[&files.entries, later].concat());
    cluster.compacted = cluster.revision;
    match cluster.judge(&files.tail()) {
        WriteVerdict::Unknown(reason) => reason,
        other => name(&other).to_owned(),
    }
}

const NO_MATCH: &str =
    "the cluster has none of the member's newest writes, or has overwritten them";
const B_IS_UNDONE: &str =
    "the member's last write to key b was undone, or never reached the cluster";

#[test]
fn verdict_is_unknown_without_a_matching_put() {
    let entries = puts(&[b"a", b"b"], b"1");
    for applied in 0..=2 {
        let files = crashed(&entries, applied);
        assert_eq!(judge_compacted(&files, &puts(&[b"a", b"b"], b"2")), NO_MATCH, "{applied}");
        for key in [b"a", b"b"] {
            assert_eq!(judge_compacted(&files, &[write(key, b"2")]), "incomplete", "{applied}");
        }
    }
}

#[test]
fn verdict_is_unknown_if_an_absent_key_is_newer_than_every_match() {
    let entries = puts(&[b"a", b"b"], b"1");
    for applied in [0, 2] {
        let files = crashed(&entries, applied);
        assert_eq!(judge_compacted(&files, &[delete(b"b")]), B_IS_UNDONE, "{applied}");
        assert_eq!(judge_compacted(&files, &[delete(b"a")]), "incomplete", "{applied}");
    }

    // A match in the write-ahead log does not excuse an absent key of the database.
    let files = crashed(&puts(&[b"b", b"c"], b"1"), 1);
    assert_eq!(judge_compacted(&files, &[delete(b"b")]), B_IS_UNDONE);
}

#[test]
fn verdict_is_unknown_if_the_cluster_has_an_older_value_of_the_files() {
    let files = crashed(&[write(b"a", b"1"), write(b"b", b"1"), write(b"b", b"2")], 1);
    assert_eq!(judge_compacted(&files, &[write(b"b", b"1")]), B_IS_UNDONE);
    assert_eq!(judge_compacted(&files, &[write(b"b", b"3")]), "incomplete");
}

#[test]
fn verdict_is_unknown_if_the_success_branch_of_a_transaction_is_absent() {
    let transaction = |value: Bytes| {
        let target = ConditionTarget::Value(value);
        let condition = Condition { key: b"a", end: b"", target, accepts: [false, true, false] };
        let (success, failure) = (vec![put(b"b", b"1")], vec![put(b"c", b"1")]);
        Action::Write(Operation::Txn { conditions: vec![condition], success, failure })
    };
    // The files do not show which branch has run, so the check assumes the success branch.
    for (compared, expected) in [(b"1", "incomplete"), (b"2", B_IS_UNDONE)] {
        let files = crashed(&[write(b"a", b"1"), transaction(compared)], 1);
        assert_eq!(judge_compacted(&files, &[write(b"d", b"1")]), expected);
    }
}

#[test]
fn absent_key_is_no_refusal_if_its_put_was_deleted_or_not_committed() {
    let entries = [write(b"a", b"1"), write(b"b", b"1"), delete(b"b")];
    assert_eq!(judge_compacted(&crashed(&entries, 1), &[write(b"c", b"1")]), "incomplete");

    let uncommitted = Files { committed: 1, ..crashed(&entries[..2], 1) };
    assert_eq!(judge_compacted(&uncommitted, &[delete(b"b")]), "incomplete");
}

#[test]
fn files_with_only_deletions_need_no_matching_put() {
    let files = Files::intact(vec![write(b"a", b"1"), delete(b"a")]);
    assert_eq!(judge_compacted(&files, &[write(b"a", b"2"), write(b"b", b"1")]), "incomplete");
}

#[test]
fn heartbeats_do_not_push_a_lost_write_out_of_the_tail() {
    let heartbeats = || std::iter::repeat_n(Action::Write(put(b"a", b"1")), 9000);
    let own = [Action::Write(put(b"b", b"1"))].into_iter().chain(heartbeats());
    let cluster = Store::after(&heartbeats().chain(heartbeats().take(1)).collect::<Vec<_>>());
    let mut files = Files::intact(own.collect());
    for applied in [files.applied, None] {
        files.applied = applied;
        let write_verdict = cluster.judge(&files.tail());
        let WriteVerdict::Differs(reason) = write_verdict else {
            panic!("{write_verdict:?}");
        };
        assert_eq!(reason, "the cluster is missing the member's last write to key b");
    }
}

#[test]
fn unreadable_key_is_a_refusal_only_among_the_newest() {
    for (newer, expected) in [(0, "unknown"), (15, "unknown"), (16, "incomplete")] {
        let entries = [puts(&[b"a", b"b"], b"1"), puts(&numbered_keys(newer), b"1")].concat();
        let mut cluster = Store::after(&entries);
        cluster.denied = Some(b"b");
        let write_verdict = cluster.judge(&Files::intact(entries).tail());
        assert_eq!(name(&write_verdict), expected, "{newer}: {write_verdict:?}");
    }
}

#[test]
fn match_behind_many_overwritten_keys_is_found() {
    let keys = numbered_keys(1999);
    let entries = [puts(&[b"a"], b"1"), puts(&keys, b"1")].concat();
    let mut cluster = Store::after(&[entries.clone(), puts(&keys, b"2")].concat());
    cluster.compacted = cluster.revision;
    let write_verdict = cluster.judge(&Files::intact(entries).tail());
    assert_eq!(name(&write_verdict), "incomplete", "{write_verdict:?}");
}

#[test]
fn files_of_another_cluster_may_move_only_without_keys() {
    let judge =
        |entries: &[_]| name(&verdict::of_files(&crashed(entries, 0).tail(), true).unwrap());
    assert_eq!(judge(&[]), "shared");
    assert_eq!(judge(&[delete(b"a")]), "shared");

    let mut entries = vec![write(b"a", b"1")];
    assert_eq!(judge(&entries), "differs");

    entries.extend(numbered_keys(2000).into_iter().map(delete));
    assert_eq!(judge(&entries), "differs", "the put is older than the tail");
}

#[test]
fn restored_cluster_with_the_same_keys_is_detected_by_its_raft_index() {
    let entries = vec![Action::None, Action::None, write(b"a", b"1")];
    let mut cluster = Store::after(&[entries.clone(), puts(&[b"b", b"c"], b"1")].concat());
    let mut files = Files::intact(entries);

    // The two new revisions need two entries, but only a database shows that they are new.
    for (applied, index, expected) in
        [(Some(3), 5, "shared"), (Some(3), 4, "differs"), (None, 3, "shared"), (None, 2, "differs")]
    {
        files.applied = applied;
        cluster.index = index;
        assert_eq!(name(&cluster.judge(&files.tail())), expected, "{applied:?} {index}");
    }
}

#[test]
fn put_that_etcd_may_have_refused_is_not_called_lost() {
    let cluster = Store::after(&[write(b"a", b"1"), Action::None, Action::None]);
    let no_space = Action::RaiseAlarm(Alarm { member: 1, kind: 1 });
    for (before, auth_revision, expected) in [
        (Action::None, 1, "differs"),
        (Action::None, 2, "unconfirmed"),
        (Action::SetAuth(true), 1, "unconfirmed"),
        (no_space, 1, "unconfirmed"),
    ] {
        let entries = [write(b"a", b"1"), before, write(b"a", b"2")];
        let files = Files { auth_revision, ..crashed(&entries, 1) };
        assert_eq!(name(&cluster.judge(&files.tail())), expected, "{files:?}");
    }
}

#[test]
fn absent_key_is_no_refusal_if_its_lease_may_have_expired() {
    for (lease, expected) in [(7, "incomplete"), (0, "unknown")] {
        let entries = [write(b"a", b"1"), write_with_lease(b"b", lease)];
        let mut cluster = Store::after(&entries);
        cluster.apply(&delete(b"b"));
        cluster.compacted = cluster.revision;

        for applied in [1, 2] {
            let files = crashed(&entries, applied);
            assert_eq!(name(&cluster.judge(&files.tail())), expected, "{files:?}");
        }
    }
}

#[test]
fn overwritten_put_after_an_expired_lease_is_found_in_the_history() {
    let lock = write_with_lease(b"b", 7);
    let files = crashed(&[lock.clone(), Action::RevokeLease(7), write(b"a", b"1")], 1);
    let cluster = Store::after(&[lock, delete(b"b"), write(b"a", b"1"), write(b"a", b"2")]);
    assert_eq!(name(&cluster.judge(&files.tail())), "shared");
}

#[test]
fn missing_uncommitted_put_may_have_been_confirmed() {
    let entries = [write(b"a", b"1"), write(b"b", b"1"), write(b"c", b"1")];
    let files = Files { committed: 1, ..crashed(&entries, 1) };
    for (later_keys, expected) in [
        (&[][..], "unconfirmed"),
        (&[b"c" as Bytes], "unconfirmed"),
        (&[b"b", b"d"], "unconfirmed"),
        (&[b"b", b"c"], "shared"),
    ] {
        let cluster = Store::after(&[puts(&[b"a"], b"1"), puts(later_keys, b"1")].concat());
        assert_eq!(name(&cluster.judge(&files.tail())), expected, "{later_keys:?}");
    }
}

#[test]
fn missing_uncommitted_put_is_no_refusal_if_the_cluster_has_the_next_value() {
    let entries = [write(b"a", b"1"), write(b"b", b"1"), write(b"b", b"2")];
    let files = Files { committed: 1, ..crashed(&entries, 1) };
    let cluster = Store::after(&[write(b"a", b"1"), write(b"b", b"2")]);
    assert_eq!(name(&cluster.judge(&files.tail())), "incomplete");
}

#[test]
fn deletions_alone_do_not_prove_that_the_cluster_has_the_keys_of_a_lost_database() {
    let entries = vec![write(b"a", b"1"), delete(b"b")];
    let files = Files { applied: None, purged: 1, ..Files::intact(entries) };
    let empty_cluster = Store::after(&[Action::None, Action::None]);
    assert_eq!(name(&empty_cluster.judge(&files.tail())), "unknown");
}

#[test]
fn logged_put_is_lost_if_its_revision_belongs_to_another_key() {
    let files = crashed(&puts(&[b"a", b"b", b"c"], b"1"), 1);
    let cluster = Store::after(&puts(&[b"a", b"b", b"d"], b"1"));
    assert_eq!(name(&cluster.judge(&files.tail())), "differs");
}
