//! Bulk writes stop at the destination's quota.

use std::time::Duration;

use etcdtool_client::kv::{Batch, Write};

use crate::support::{
    Cluster, Finished, Running, Servers, block_on, connection, newest, run, tool, versions,
    wait_for,
};

const QUOTA: u64 = 4 << 20;
/// Together they have 80 MB.
const KEYS: usize = 40_000;

fn start_with_quota(version: &crate::support::Version) -> Cluster {
    let quota = format!("--etcd-arg=--quota-backend-bytes={QUOTA}");
    Cluster::start(version, 1, &[&quota])
}

/// JSON lines for `import` with values of 2 kB.
fn text(prefix: &str, keys: usize) -> String {
    let value = "v".repeat(2_000);
    let line = |number| format!("{{\"key\":\"{prefix}{number:05}\",\"value\":\"{value}\"}}\n");
    (0..keys).map(line).collect()
}

/// The size at the last commit.
fn db_size(cluster: &Cluster) -> u64 {
    let status = run(cluster, "endpoint status -o json").expect(0).json();
    status["endpoints"][0]["status"]["db_size"].as_u64().unwrap()
}

fn assert_full(cluster: &Cluster, stderr: &str) {
    let version = &cluster.version;
    assert!(stderr.contains("space reclaim` frees space"), "{version}: {stderr}");
    let size = db_size(cluster);
    // etcd compares the quota with the size at its last commit, which can be some 100 ms old.
    assert!(size < 10 * QUOTA, "{version}: {size} bytes");
}

#[test]
fn import_stops_at_the_quota() {
    for version in versions() {
        let server = start_with_quota(&version);
        let import = |text: String, flags: &str| -> Finished {
            let words = ["import", "-"].into_iter().chain(flags.split_whitespace());
            tool(&server, words).stdin(text).run().expect(1)
        };
        let first = import(text("plain/", KEYS), "");
        assert_full(&server, first.stderr_text());
        assert!(first.stderr_text().contains(", perhaps more;"), "{first}");
        // The NOSPACE alarm now refuses every other write.
        for flags in ["", "--if-absent", "--skip-equal"] {
            assert_full(&server, import(text("other/", 300), flags).stderr_text());
        }
        let atomic = import(text("other/", 3), "--atomic");
        assert!(atomic.stderr_text().contains("may have been applied"), "{atomic}");
        assert_eq!(run(&server, "count other/ --prefix").stdout_text(), "0\n");
    }
}

#[test]
#[ignore = "slow: size"]
fn copy_and_mirror_stop_at_the_quota() {
    static SOURCE: Servers = Servers::new();
    let source = SOURCE.newest();
    tool(source, ["import", "-"]).stdin(text("k/", KEYS)).run().expect(0);
    for version in versions() {
        for words in [&["copy", "k/", "k/", "--to"][..], &["mirror", "--once", "--prefix", "k/"]] {
            let destination = start_with_quota(&version);
            let words = words.iter().copied().chain([&*destination.endpoints[0]]);
            let ended = tool(source, words).run().expect(1);
            assert_full(&destination, ended.stderr_text());
        }
    }
}

/// Large revisions are written in nested transactions, which many versions of etcd don't count
/// towards the quota.
#[test]
fn mirror_of_large_revisions_stops_at_the_quota() {
    let source = Cluster::start(&newest(), 1, &[]);
    run(&source, "put k/ x").expect(0);
    let mut revision = Batch::default();
    for number in 0..1_000 {
        let (key, value, lease) = (format!("k/{number}"), [b'v'; 900], 0);
        let (key, value) = (key.as_bytes(), &value[..]);
        revision.add(&[], &[Write::Put { key, value, lease }]);
    }
    for version in versions() {
        let destination = start_with_quota(&version);
        let words = ["mirror", "--prefix", "k/", &destination.endpoints[0]];
        let mirror = Running::start(tool(&source, words));
        wait_for("the mirror to follow", || run(&destination, "get k/ --exit-code").code == 0);
        let has_alarm = || !run(&destination, "alarm list").stdout.is_empty();
        // Only a write raises the alarm, and only after a commit has counted the writes before it.
        // Five revisions exceed the quota, so the sixth is refused at the latest.
        for written in 1..=6 {
            let source = connection(&source, Duration::from_mins(1));
            block_on(source.write_atomically(&revision)).unwrap();
            wait_for("a commit or the alarm", || {
                has_alarm() || written < 6 && db_size(&destination) >= written * 900_000
            });
        }
        let (code, _, stderr) = mirror.end();
        assert_eq!(code, 1, "{stderr}");
        assert_full(&destination, &stderr);
        run(&source, "del k/0 k/a --range --yes").expect(0);
    }
}
