//! Facts for the tests of the rules.

use etcd_client::proto::PbKeyValue;
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;

use super::earlier::Changes;
use crate::KeyChange;

/// `state` is `VALUE`, `VALUE@LEASE`, or `-` for a missing key.
pub(super) fn kv(key: &str, state: &str) -> Option<PbKeyValue> {
    let (value, lease) = state.split_once('@').unwrap_or((state, "0"));
    (state != "-").then(|| PbKeyValue {
        key: key.into(),
        value: value.into(),
        lease: lease.parse().unwrap(),
        ..PbKeyValue::default()
    })
}

/// Each line is `KEY WANTED CURRENT`, with the states of [`kv`].
pub(super) fn key_changes(lines: &[&str]) -> Vec<KeyChange> {
    let parse = |line: &&str| {
        let words: Vec<_> = line.split(' ').collect();
        KeyChange { wanted: kv(words[0], words[1]), current: kv(words[0], words[2]) }
    };
    lines.iter().map(parse).collect()
}

/// The changes between two states that contain only the keys in `lines`; see [`key_changes`].
pub(super) fn changes(lines: &[&str]) -> Changes {
    let writes = key_changes(lines);
    let then = writes.iter().filter(|key| key.wanted.is_some()).count();
    let now = writes.iter().filter(|key| key.current.is_some()).count();
    Changes { writes, keys: (then, now) }
}

/// Fails the test unless the result is an error of this kind, with the text in its message or its
/// hint.
#[track_caller]
pub(super) fn assert_fails<T>(result: Result<T>, kind: Kind, text: &str) {
    let error = result.err().expect("no error");
    let shown = format!("{}; {}", error.message(), error.hint_text().unwrap_or(""));
    assert!(shown.contains(text), "{shown}");
    assert_eq!(error.kind(), kind, "{shown}");
}
