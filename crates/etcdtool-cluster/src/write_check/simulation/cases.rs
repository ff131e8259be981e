//! Scenarios that the random ones do not reach.

use etcd_files::Action;

use super::{Bytes, Files, Store, name, put};
use crate::member_files::WriteVerdict;

fn puts(keys: &[Bytes], value: Bytes) -> Vec<Action<'static>> {
    keys.iter().map(|key| Action::Write(put(key, value))).collect()
}

fn numbered_keys(count: usize) -> Vec<Bytes> {
    (0..count).map(|number| format!("n{number}").leak().as_bytes()).collect()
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
        assert_eq!(reason, "the cluster lacks its last write of the key b");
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
