//! Writes numbered keys, each once, and compares the exit codes with the store.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use serde_json::Value;

use super::members::Members;
use crate::support::Finished;

#[derive(Default)]
pub(super) struct Writer {
    /// The number of successful writes.
    done: AtomicUsize,
    /// The outcome of each write.
    outcomes: Mutex<BTreeMap<String, Finished>>,
    /// The longest time without a successful write.
    longest_pause: Mutex<Duration>,
}

impl Writer {
    pub(super) fn done(&self) -> usize {
        self.done.load(Ordering::SeqCst)
    }

    pub(super) fn longest_pause(&self) -> Duration {
        *self.longest_pause.lock().unwrap()
    }

    /// Writes keys below `n/` until `is_over`.
    pub(super) fn write(&self, members: &Members, is_over: impl Fn() -> bool) {
        let mut last = Instant::now();
        for number in 0.. {
            if is_over() {
                return;
            }
            let key = format!("n/{number:05}");
            let put = members.tool(&["put", &key, "v", "--command-timeout=2s"]).run();
            if put.code == 0 {
                self.done.fetch_add(1, Ordering::SeqCst);
                let mut longest = self.longest_pause.lock().unwrap();
                *longest = longest.max(last.elapsed());
                last = Instant::now();
            }
            self.outcomes.lock().unwrap().insert(key, put);
        }
    }

    /// Compares the exit codes with the keys in the store; returns a summary.
    pub(super) fn check(&self, stored: &[String]) -> String {
        let stored: BTreeSet<_> = stored.iter().collect();
        let outcomes = self.outcomes.lock().unwrap();
        let mut codes: BTreeMap<_, usize> = BTreeMap::new();
        for (key, put) in outcomes.iter() {
            let is_there = stored.contains(key);
            *codes.entry((put.code, is_there)).or_insert(0) += 1;
            match put.code {
                0 => assert!(is_there, "exit code 0, but not written: {put}"),
                // Applied or not.
                8 => {}
                _ => assert!(!is_there, "written in spite of the error: {put}"),
            }
        }
        let count = |code, is_there| codes.get(&(code, is_there)).copied().unwrap_or(0);
        let unknown = count(8, true) + count(8, false);
        format!(
            "{} writes: {} succeeded, {unknown} unknown, of which {} were applied, {} failed\n",
            outcomes.len(),
            count(0, true),
            count(8, true),
            outcomes.len() - count(0, true) - unknown,
        )
    }
}

/// The keys below `n/` in the order of their revisions.
pub(super) fn stored(members: &Members) -> Vec<String> {
    let line = ["get", "n/", "--prefix", "--keys-only", "-o", "json", "--command-timeout=30s"];
    in_order(&members.tool(&line).run().expect(0).json())
}

/// The keys of a `get` in the order of their revisions.
pub(super) fn in_order(got: &Value) -> Vec<String> {
    let keys = got["kvs"].as_array().unwrap().iter();
    let by_revision: BTreeMap<_, _> = keys
        .map(|kv| {
            let key = kv["key"].as_str().unwrap().to_owned();
            (kv["mod_revision"].as_i64().unwrap(), key)
        })
        .collect();
    by_revision.into_values().collect()
}
