//! The keys, values and filters of the model, and their JSON.

use std::collections::BTreeMap;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value, json};

use super::Model;
use crate::support::Finished;

/// A value and its lease.
pub(super) type Entry = (Vec<u8>, i64);
pub(super) type State = BTreeMap<Vec<u8>, Entry>;

/// Some are prefixes of others.
const PREFIXES: &[&[u8]] = &[b"a", b"a/", b"a/b/", "ü/".as_bytes(), b"\xff/"];
const NAMES: &[&str] = &["", "a", "ab", "ü", "анна", "борис", "олег", "x/b.json", "a b"];
const VALUES: &[&[u8]] = &[
    b"",
    b"done",
    "Müller".as_bytes(),
    "MÜLLER\r\n".as_bytes(),
    b"foo\xff\x00\xc3bar",
    b"\xff",
    b"two\nlines\n",
];

/// A flag, its pattern, and a function of the key and the value that must have the same result.
pub(super) type Filter = (&'static str, &'static str, fn(&[u8], &[u8]) -> bool);

pub(super) const FILTERS: &[Filter] = &[
    ("--match", "**/[аб]*", |key, _| last_level(key).starts_with(['а', 'б'])),
    ("--match", "**/?", |key, _| last_level(key).chars().count() == 1),
    ("--match", "**.json", |key, _| key.ends_with(b".json")),
    ("--match", "!**a", |key, _| !key.ends_with(b"a")),
    ("--grep", "^M.ller", |_, value| value == "Müller".as_bytes()),
    ("--grep", r"(?i)\bm[üu]ller\b", |_, value| value.starts_with(b"M")),
    ("--grep", "foo.*bar|^$", |_, value| value.starts_with(b"foo") || value.is_empty()),
];

fn last_level(key: &[u8]) -> String {
    let level = key.rsplit(|byte| *byte == b'/').next().unwrap();
    String::from_utf8_lossy(level).into_owned()
}

impl Model {
    pub(super) fn choose<T: Copy>(&mut self, items: &[T]) -> T {
        *self.random.choice(items).unwrap()
    }

    pub(super) fn prefix(&mut self) -> &'static [u8] {
        self.choose(PREFIXES)
    }

    /// Two prefixes without common keys.
    pub(super) fn two_prefixes(&mut self) -> (&'static [u8], &'static [u8]) {
        loop {
            let (one, other) = (self.prefix(), self.prefix());
            if !one.starts_with(other) && !other.starts_with(one) {
                return (one, other);
            }
        }
    }

    pub(super) fn key(&mut self) -> Vec<u8> {
        [self.prefix(), self.choose(NAMES).as_bytes()].concat()
    }

    pub(super) fn value(&mut self) -> Vec<u8> {
        self.choose(VALUES).to_vec()
    }
}

pub(super) fn below(state: &State, prefix: &[u8]) -> State {
    let mut part = state.clone();
    part.retain(|key, _| key.starts_with(prefix));
    part
}

/// A line of a file for `import`.
pub(super) fn record(key: &[u8], value: &[u8]) -> String {
    let [key, value] = [key, value].map(|bytes| BASE64_STANDARD.encode(bytes));
    format!("{}\n", json!({ "key_base64": key, "value_base64": value }))
}

pub(super) fn json_lines(finished: &Finished) -> Vec<Value> {
    // A preview that leaves out keys with a lease still prints the others.
    let has_left_out = finished.code == 5 && finished.stderr_text().contains("--ended-leases");
    assert!(finished.code == 0 || has_left_out, "{finished}");
    let lines = finished.stdout_text().lines();
    lines.map(|it| serde_json::from_str(it).unwrap()).collect()
}

/// The bytes of a key or a value, if the object has them.
pub(super) fn bytes(object: &Value, name: &str) -> Option<Vec<u8>> {
    let encoded = object[format!("{name}_base64")].as_str();
    let decoded = encoded.map(|text| BASE64_STANDARD.decode(text).unwrap());
    decoded.or_else(|| Some(object[name].as_str()?.into()))
}

pub(super) fn entry(object: &Value) -> Entry {
    let lease = object["lease"].as_str();
    let lease = lease.map_or(0, |id| i64::from_str_radix(id, 16).unwrap());
    (bytes(object, "value").unwrap_or_default(), lease)
}

/// The keys in the output of `-o jsonl`.
pub(super) fn printed_state(finished: &Finished) -> State {
    let lines = json_lines(finished);
    let keys = lines.iter();
    keys.filter_map(|it| Some((bytes(it, "key")?, entry(it)))).collect()
}

/// The keys that differ.
pub(super) fn differing<'a>(one: &'a State, other: &'a State) -> Vec<&'a Vec<u8>> {
    let mut keys: Vec<_> = one.keys().chain(other.keys()).collect();
    keys.retain(|key| one.get(*key) != other.get(*key));
    keys.sort();
    keys.dedup();
    keys
}

/// The first differences, for the message of a failed test.
pub(super) fn describe(expected: &State, found: &State) -> String {
    let show = |entry: Option<&Entry>| {
        entry.map(|(value, lease)| format!("{} with lease {lease:x}", value.escape_ascii()))
    };
    let keys = differing(expected, found);
    let lines = keys.iter().take(5).map(|key| {
        let (expected, found) = (show(expected.get(*key)), show(found.get(*key)));
        format!("{}: expected {expected:?}, found {found:?}\n", key.escape_ascii())
    });
    format!("{} keys differ\n{}", keys.len(), lines.collect::<String>())
}
