//! Clients that contend for one lock. The keys that they write prove that no two held it at the
//! same time.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::members::Members;
use crate::support::{Finished, Program, offline, offline_etcdctl, tool_as};

/// The command under the lock. It writes an enter key, increments a counter and writes a leave key,
/// each only if the key of the lock still exists. It prints the result, and always exits with 0.
const SCRIPT: &str = r#"
fenced() {
    printf 'create("%s") > "0"\n%b\n%b\n\n\n' "$ETCD_LOCK_KEY" "$1" "$2" | "$TOOL" txn 2> /dev/null
}
fenced '' "put held/enter/$ETCD_LOCK_KEY x" | grep -q ^SUCCESS || { echo expired; exit 0; }
counter=$("$TOOL" get held/count -w fields 2> /dev/null) || { echo expired; exit 0; }
revision=$(echo "$counter" | sed -n 's/^"ModRevision" : //p')
count=$(($(echo "$counter" | sed -n 's/^"Value" : "\(.*\)"/\1/p') + 1))
results=$(fenced "mod(\"held/count\") = \"$revision\"\n" "put held/count $count\nput held/by/$count $ETCD_LOCK_KEY")
results=$?/$results
case "$results" in
0/SUCCESS*) echo "counted $count $ETCD_LOCK_KEY" ;;
8/*) echo "unknown $count $ETCD_LOCK_KEY" ;;
*) echo "refused $count $ETCD_LOCK_KEY" "$results" ;;
esac
fenced '' "put held/leave/$ETCD_LOCK_KEY x" > /dev/null
exit 0
"#;

/// Shorter than some freezes of members.
const TTL: &str = "5";

pub(super) const CONTENDERS: [&str; 4] = ["etcdtool", "etcdtool", "as etcdctl", "etcdctl"];

/// The results that the contenders printed.
#[derive(Default)]
pub(super) struct LockContenders {
    rounds: AtomicUsize,
    /// The name of each contender, and its result.
    ended: Mutex<Vec<(&'static str, Finished)>>,
}

impl LockContenders {
    /// The number of runs so far.
    pub(super) fn rounds(&self) -> usize {
        self.rounds.load(Ordering::SeqCst)
    }

    /// Creates the counter.
    pub(super) fn prepare(members: &Members) {
        members.tool(&["put", "held/count", "0"]).run().expect(0);
    }

    /// Takes the lock repeatedly until `is_over`.
    pub(super) fn contend(
        &self,
        name: &'static str,
        members: &Members,
        is_over: impl Fn() -> bool,
    ) {
        while !is_over() {
            let ended = contender(name, members).run();
            self.rounds.fetch_add(1, Ordering::SeqCst);
            self.ended.lock().unwrap().push((name, ended));
        }
    }

    /// Compares the printed results with the keys in the store; returns a summary.
    pub(super) fn check(&self, members: &Members) -> String {
        let ended = self.ended.lock().unwrap();
        let by = read_keys(members, "held/by/");
        let count = members.tool(&["get", "held/count", "--raw"]).run().expect(0);
        let count: usize = count.stdout_text().parse().unwrap();
        assert_eq!(by.len(), count, "counts are missing");
        assert!(by.values().all(|counted| counted.version == 1), "counted twice");
        let mut results = BTreeMap::new();
        for (name, ended) in ended.iter() {
            for line in ended.stdout_text().lines() {
                let words: Vec<_> = line.split(' ').collect();
                *results.entry(words[0].to_owned()).or_insert(0) += 1;
                let [result, number, key, ..] = words[..] else {
                    continue;
                };
                let counted = by.get(&format!("held/by/{number}"));
                let is_stored = counted.is_some_and(|counted| counted.value == key);
                match result {
                    "counted" => assert!(is_stored, "{name}: {line} is not in the store"),
                    "refused" => assert!(!is_stored, "{name}: {line} is in the store"),
                    _ => {}
                }
            }
        }
        let number = |what: &str| results.get(what).copied().unwrap_or(0);
        let (overlaps, entries) = self.overlaps(members);
        let mut text = format!(
            "{} runs under the lock: {} counted, {} unknown, {} refused, {} with an expired lock; the counter is {count}\n\
             {entries} enter keys, {overlaps} overlaps\n",
            ended.len(),
            number("counted"),
            number("unknown"),
            number("refused"),
            number("expired"),
        );
        for name in ["etcdtool", "as etcdctl", "etcdctl"] {
            let mut codes = BTreeMap::new();
            for (_, ended) in ended.iter().filter(|(other, _)| *other == name) {
                *codes.entry(ended.code).or_insert(0) += 1;
                if name == "etcdtool" {
                    text += ended.stderr_text();
                }
            }
            let _ = writeln!(text, "  {name:<10} by exit code: {codes:?}");
        }
        assert_eq!(overlaps, 0, "two clients held the lock at the same time: {text}");
        text
    }

    /// The number of clients that left after another one had entered, and the number of entries.
    fn overlaps(&self, members: &Members) -> (usize, usize) {
        let (entered, left) =
            (read_keys(members, "held/enter/"), read_keys(members, "held/leave/"));
        let key = |path: &str| path.splitn(3, '/').nth(2).unwrap().to_owned();
        let mut by_revision = BTreeMap::new();
        by_revision.extend(entered.iter().map(|(path, at)| (at.revision, (key(path), true))));
        by_revision.extend(left.iter().map(|(path, at)| (at.revision, (key(path), false))));
        let (mut inside, mut overlaps) = (None, 0);
        for (key, enters) in by_revision.into_values() {
            if enters {
                inside = Some(key);
            } else {
                overlaps += usize::from(inside != Some(key));
            }
        }
        (overlaps, entered.len())
    }
}

fn contender(name: &str, members: &Members) -> Program {
    let line = ["lock", "held/lock", "--ttl", TTL, "--", "sh", "-c", SCRIPT];
    let program = match name {
        "etcdctl" => offline_etcdctl(&members.version, line),
        "as etcdctl" => tool_as("etcdctl", line),
        _ => offline(line),
    };
    members.at(program).env("TOOL", env!("CARGO_BIN_EXE_etcdtool"))
}

struct Stored {
    value: String,
    revision: i64,
    version: i64,
}

/// The keys with this prefix.
fn read_keys(members: &Members, prefix: &str) -> BTreeMap<String, Stored> {
    let line = ["get", prefix, "--prefix", "-o", "json", "--command-timeout=30s"];
    let got = members.tool(&line).run().expect(0).json();
    let keys = got["kvs"].as_array().unwrap().iter();
    keys.map(|kv| {
        let stored = Stored {
            value: kv["value"].as_str().unwrap().to_owned(),
            revision: kv["create_revision"].as_i64().unwrap(),
            version: kv["version"].as_i64().unwrap(),
        };
        (kv["key"].as_str().unwrap().to_owned(), stored)
    })
    .collect()
}
