//! Random sequences of commands on real servers, compared with a history in memory.
//!
//! `MODEL_STEPS` sets their length, and `MODEL_SEED` chooses other ones.

mod data;
mod deletions;
mod other_client;
mod reads;
mod undos;
mod writes;

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;
use std::time::Duration;

use etcd_client::GetOptions;
use fastrand::Rng;
use tempfile::TempDir;

use self::data::{State, describe};
use crate::support::{Cluster, Finished, block_on, connection, deployments, in_parallel, tool};

/// Runs commands, checks their output, and changes the expected state.
type Step = fn(&mut Model);

/// Each round has these steps in a random order.
const STEPS: &[(&str, Step)] = &[
    ("put", writes::put),
    ("put", writes::put),
    ("put with a lease", writes::put_with_lease),
    ("put with a lease", writes::put_with_lease),
    ("end of a lease", writes::end_lease),
    ("import", writes::import),
    ("import of many keys", writes::import_many),
    ("txn", writes::txn),
    ("copy", writes::copy),
    ("rename", writes::rename),
    ("rename of one key", writes::rename_one),
    ("revert", writes::revert),
    ("revert", writes::revert),
    ("compaction", writes::compact),
    ("del", deletions::of_range),
    ("del with a filter", deletions::with_filter),
    ("del of many keys", deletions::of_many_keys),
    ("undo of del", undos::of_del),
    ("undo of import --prune", undos::of_prune),
    ("undo of import --prune", undos::of_prune),
    ("undelete", deletions::undelete_at),
    ("get with filters", reads::filters),
    ("export", reads::export),
    ("snapshot", reads::snapshot),
    ("history", reads::history),
];

struct Model {
    server: Cluster,
    folder: TempDir,
    random: Rng,
    /// The expected state.
    now: State,
    /// The states after the commands, by revision.
    past: BTreeMap<i64, State>,
    compacted: i64,
    /// The leases that have not ended.
    leases: Vec<i64>,
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn commands_agree_with_the_model() {
    let number = |name, default| std::env::var(name).map_or(default, |it| it.parse().unwrap());
    let (steps, seed) = (number("MODEL_STEPS", 4 * STEPS.len() as u64), number("MODEL_SEED", 1));
    in_parallel(&deployments(), |deployment| {
        // Each series gets other commands, whichever ones this run has. The patch does not count,
        // so that the etcd of any distribution gets commands that CI has run.
        let name = u64::from(deployment.version.minor()) * 2 + u64::from(deployment.has_proxy);
        let mut model = Model {
            server: Cluster::deploy(deployment, &[]),
            folder: tempfile::tempdir().unwrap(),
            random: Rng::with_seed(seed * 10_000 + name),
            now: State::new(),
            past: BTreeMap::from([(1, State::new())]),
            compacted: 0,
            leases: Vec::new(),
        };
        let mut round = Vec::new();
        for number in 0..steps {
            if round.is_empty() {
                round = STEPS.to_vec();
                model.random.shuffle(&mut round);
            }
            let (name, step) = round.pop().unwrap();
            println!("etcd {deployment}, step {number}: {name}");
            step(&mut model);
        }
    });
}

impl Model {
    /// Runs a command that must end. `@` in the line stands for the next of `values`.
    fn run(&self, line: &str, values: &[&[u8]], stdin: &[u8]) -> Finished {
        let mut values = values.iter();
        let words = line.split_whitespace().map(|word| match word {
            "@" => OsStr::from_bytes(values.next().unwrap()),
            word => OsStr::new(word),
        });
        let program = tool(&self.server, words).in_folder(self.folder.path());
        // Other tests keep the machine busy.
        let program = program.env("ETCDTOOL_COMMAND_TIMEOUT", "60s");
        let finished = program.stdin(stdin).started_by(&["timeout", "120"]).run();
        assert_ne!(finished.code, 124, "no end: {finished}");
        finished
    }

    /// Runs a command that must not change anything.
    fn read(&mut self, line: &str, values: &[&[u8]]) -> Finished {
        let (revision, finished) = (self.revision(), self.run(line, values, b""));
        self.check(&finished);
        assert_eq!(self.revision(), revision, "{finished}");
        finished
    }

    /// Compares the server's keys with the expected ones after this command, and records them.
    fn check(&mut self, finished: &Finished) {
        let (revision, found) = self.state_of_server(0);
        let version = &self.server.version;
        let difference = describe(&self.now, &found);
        assert!(found == self.now, "etcd {version}: {difference}{finished}");
        self.past.insert(revision, found);
    }

    /// Reads with etcd-client, which shares no code for ranges with the commands.
    fn state_of_server(&self, revision: i64) -> (i64, State) {
        let found = block_on(async {
            let kv = connection(&self.server, Duration::from_mins(1)).kv().await;
            let all = GetOptions::new().with_all_keys().with_revision(revision);
            kv.unwrap().get("", Some(all)).await.unwrap().0
        });
        let keys = found.kvs.into_iter();
        let state = keys.map(|kv| (kv.key, (kv.value, kv.lease))).collect();
        (found.header.unwrap().revision, state)
    }

    fn revision(&self) -> i64 {
        *self.past.last_key_value().unwrap().0
    }

    /// Mostly a recent one. It may be compacted.
    fn earlier_revision(&mut self) -> i64 {
        let age = self.random.usize(..self.past.len().min(12));
        *self.past.keys().nth_back(age).unwrap()
    }

    /// Expects the key in an earlier state. If its lease has ended, it keeps the current one.
    /// Returns false if it has none, and is therefore left out although it has another value.
    fn restore(&mut self, key: &[u8], (value, lease): &data::Entry) -> bool {
        let current = self.now.get(key).map_or(0, |(_, lease)| *lease);
        let has_ended = *lease != 0 && !self.leases.contains(lease);
        if has_ended && current == 0 {
            return self.now.get(key).is_some_and(|(current, _)| current == value);
        }
        let lease = if has_ended { current } else { *lease };
        self.now.insert(key.to_vec(), (value.clone(), lease));
        true
    }
}
