//! `mirror` copies the changes of a revision in one transaction if the destination accepts it.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{cluster, start};
use crate::support::{Cluster, Running, Servers, newest, run, tool, wait_for};

/// The most keys of one transaction.
const KEYS: usize = 4_032;

/// A source that accepts large transactions.
fn source() -> Cluster {
    Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=5000"])
}

fn mirror(source: &Cluster, destination: &Cluster, prefix: &str, flags: &str) -> Running {
    let running = start(source, destination, &format!("--prefix {prefix} {flags}"));
    let first = format!("{prefix}first");
    run(source, &format!("put {first} x")).expect(0);
    wait_for("the mirror to follow", || has(destination, &first));
    running
}

fn has(cluster: &Cluster, key: &str) -> bool {
    run(cluster, &format!("get {key} --exit-code")).code == 0
}

/// Writes this number of keys in one revision.
fn write(source: &Cluster, prefix: &str, keys: usize) {
    let puts: String = (0..keys).map(|number| format!("put {prefix}{number:04} v\n")).collect();
    let txn = format!("\n{puts}\n\n");
    tool(source, ["txn"]).stdin(txn).run().expect(0);
}

/// The number of keys in each of the destination's transactions, in order.
fn transaction_sizes(destination: &Cluster, prefix: &str) -> Vec<usize> {
    let got = run(destination, &format!("get {prefix}0 {prefix}: -o jsonl")).expect(0);
    let mut transactions = BTreeMap::new();
    for line in got.stdout_text().lines() {
        let kv: Value = serde_json::from_str(line).unwrap();
        *transactions.entry(kv["mod_revision"].as_i64().unwrap()).or_insert(0) += 1;
    }
    transactions.into_values().collect()
}

fn count(cluster: &Cluster, prefix: &str) -> usize {
    let counted = run(cluster, &format!("count {prefix}0 {prefix}:")).expect(0);
    counted.stdout_text().trim().parse().unwrap()
}

fn revision(cluster: &Cluster) -> i64 {
    let got = run(cluster, "get none -o json").json();
    got["header"]["revision"].as_i64().unwrap()
}

#[test]
#[ignore = "slow: size"]
fn large_revision_is_copied_in_one_transaction() {
    static DESTINATIONS: Servers = Servers::new();
    let source = source();
    DESTINATIONS.each(|destination| {
        let prefix = format!("whole/{}/", destination.version);
        let _mirror = mirror(&source, destination, &prefix, "");
        write(&source, &prefix, KEYS);
        wait_for("the keys", || count(destination, &prefix) == KEYS);
        assert_eq!(transaction_sizes(destination, &prefix), [KEYS]);
        let before = revision(destination);
        run(&source, &format!("del {prefix}0 {prefix}: --range --yes")).expect(0);
        wait_for("the keys to go", || count(destination, &prefix) == 0);
        assert_eq!(revision(destination), before + 1);
    });
}

#[test]
#[ignore = "slow: size"]
fn too_large_revision_is_split() {
    let (source, destination) =
        (source(), Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=10"]));
    let _mirror = mirror(&source, &destination, "cut/", "");
    write(&source, "cut/", 1_500);
    wait_for("the keys", || count(&destination, "cut/") == 1_500);
    let sizes = transaction_sizes(&destination, "cut/");
    assert_eq!(sizes.iter().sum::<usize>(), 1_500, "{sizes:?}");
    // The checkpoint is the tenth operation.
    assert!(sizes.iter().all(|size| *size <= 9), "{sizes:?}");
}

#[test]
fn max_changes_limits_the_size_of_transactions() {
    let (source, destination) = (source(), cluster());
    let _mirror = mirror(&source, &destination, "few/", "--max-changes 5");
    write(&source, "few/", 12);
    wait_for("the keys", || count(&destination, "few/") == 12);
    assert_eq!(transaction_sizes(&destination, "few/"), [5, 5, 2]);
}

#[test]
#[ignore = "slow: size"]
fn max_changes_allows_larger_transactions() {
    let (source, destination) =
        (source(), Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=400"]));
    let keys = KEYS + 100;
    let _mirror = mirror(&source, &destination, "more/", "--max-changes 5000");
    write(&source, "more/", keys);
    wait_for("the keys", || count(&destination, "more/") == keys);
    assert_eq!(transaction_sizes(&destination, "more/"), [keys]);

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("mark");
    let flags = format!("--max-changes 400 --checkpoint-file {}", file.display());
    let _mirror = mirror(&source, &destination, "file/", &flags);
    write(&source, "file/", 390);
    wait_for("the keys", || count(&destination, "file/") == 390);
    assert_eq!(transaction_sizes(&destination, "file/"), [390]);
}
