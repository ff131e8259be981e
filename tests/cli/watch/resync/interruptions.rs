//! `--resync` during compactions, disconnects and restores.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rustix::process::Signal;

use super::{Stopped, compact, del, event, json};
use crate::support::{
    Action, Cluster, LARGE, LARGE_SIZE, Member, Proxy, Running, in_parallel, newest, put, scratch,
    versions, wait_for, write_large,
};

/// The watch is stopped with SIGSTOP while its member restarts and compacts.
#[test]
fn resync_reports_a_gap_after_a_restart_with_compaction() {
    in_parallel(&versions(), |version| {
        let mut member = Member::start(version, &[]);
        let done = |line: &str| {
            // A restarted member may have no leader yet.
            wait_for(line, || member.tool(line.split(' ')).run().code == 0);
        };
        done("put s/gone 1");
        done("put s/kept 1");
        let watch =
            member.tool(["watch", "s/", "--prefix", "--resync", "--rev", "2", "-o", "jsonl"]);
        let mut running = Running::start(watch);
        assert_eq!(event(&mut running), json!(["put", "s/gone", "1", false]));
        assert_eq!(event(&mut running), json!(["put", "s/kept", "1", false]));
        running.send(Signal::STOP);
        member.end(Signal::KILL);
        member.restart();
        let done = |line: &str| {
            wait_for(line, || member.tool(line.split(' ')).run().code == 0);
        };
        done("del s/gone");
        done("put s/new 1");
        done("compaction --latest");
        running.send(Signal::CONT);
        let gap = json(&mut running);
        assert_eq!(
            (&gap["type"], &gap["from_revision"], &gap["deletes_known"]),
            (&"gap".into(), &4.into(), &true.into())
        );
        assert_eq!(event(&mut running), json!(["delete", "s/gone", "", true]));
        assert_eq!(event(&mut running), json!(["put", "s/new", "1", true]));
        done("put s/kept 2");
        assert_eq!(event(&mut running), json!(["put", "s/kept", "2", false]));
        assert_eq!(running.signal(Signal::TERM).1, "");
    });
}

/// A value that only the response to the list request contains.
const LISTED: &str = "only-the-list-has-it";

#[test]
fn interrupted_list_is_retried_also_with_retries_0() {
    let server = Cluster::start(&newest(), 1, &[]);
    let stopped = Stopped::after(&server, &["s/a"]);
    put(&server, "s/a", LISTED);
    put(&server, "x", "1");
    compact(&server);
    let is_fixed = Arc::new(AtomicBool::new(false));
    let passes = Arc::clone(&is_fixed);
    let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
        let mut parts = chunk.windows(LISTED.len());
        if parts.any(|part| part == LISTED.as_bytes()) && !passes.load(Ordering::SeqCst) {
            Action::Disconnect
        } else {
            Action::Forward
        }
    });
    let flags = format!("-v --retries 0 -o jsonl --endpoints {}", proxy.endpoint());
    let late = stopped.watch(&server, &format!("{flags} --give-up-after 300ms"));
    assert_eq!(late.end().0, 3);
    let mut running = stopped.watch(&server, &flags);
    running.wait_for_stderr(": trying again");
    is_fixed.store(true, Ordering::SeqCst);
    assert_eq!(json(&mut running)["type"], "gap");
    assert_eq!(event(&mut running), json!(["put", "s/a", LISTED, true]));
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn list_restarts_after_a_compaction() {
    for version in [versions().remove(0), newest()] {
        println!("on etcd {version}");
        let server = Cluster::start(&version, 1, &[]);
        let stopped = Stopped::after(&server, &["s/gone"]);
        write_large(&server, "s/");
        del(&server, "s/gone");
        let first = compact(&server);
        let (proxy, resume) = Proxy::pausing(&server.endpoints[0]);
        let flags = format!("-o jsonl --endpoints {}", proxy.endpoint());
        let mut running = stopped.watch(&server, &flags);
        assert_eq!(json(&mut running)["to_revision"], first);
        // The proxy has paused, so the program cannot finish the list.
        put(&server, "s/10", "later");
        del(&server, "s/11");
        let second = compact(&server);
        resume();
        let (mut gaps, mut shown) = (Vec::new(), BTreeMap::new());
        while !shown.contains_key("s/gone") {
            let next = json(&mut running);
            if next["type"] == "gap" {
                gaps.push(next["to_revision"].as_i64().unwrap());
                continue;
            }
            let key = next["kv"]["key"].as_str().unwrap().to_owned();
            shown.insert(key, next["kv"]["value"].as_str().unwrap().len());
        }
        assert_eq!(gaps, [second]);
        // The last event of each key has its state.
        let mut expected: BTreeMap<_, _> =
            LARGE.map(|number| (format!("s/{number}"), LARGE_SIZE)).collect();
        expected.insert("s/10".to_owned(), "later".len());
        expected.insert("s/11".to_owned(), 0);
        expected.insert("s/gone".to_owned(), 0);
        assert_eq!(shown, expected);
    }
}

/// The cluster's revision is higher than before, but its raft term is lower.
#[test]
fn resync_lists_a_restored_cluster() {
    let mut server = Member::start(&newest(), &[]);
    server.end(Signal::KILL);
    server.restart();
    let put = |server: &Member, key: &str| {
        let put = || server.tool(["put", key, "1"]).run().code == 0;
        wait_for("the server to take a key", put);
    };
    put(&server, "s/lost");
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let path = folder.path().join("at");
    let cursor = path.to_str().unwrap();
    let words = ["watch", "s/", "--prefix", "-o", "jsonl", "--cursor", cursor];
    let resync = words.into_iter().chain(["--resync"]);
    let running = Running::start(server.tool(resync.clone()));
    wait_for("the cursor", || path.exists());
    assert_eq!(running.signal(Signal::TERM).0, 143);
    server.restart_empty();
    for key in ["s/a", "s/b", "x"] {
        put(&server, key);
    }
    // The failing command ends the watch if an event arrives.
    let ends = words.into_iter().chain(["--", "false"]);
    let refused = server.tool(ends).run().expect(2);
    assert!(refused.stderr_text().contains("raft term"), "{refused}");
    assert!(refused.stderr_text().contains("--resync"), "{refused}");
    let mut running = Running::start(server.tool(resync.clone()));
    assert_eq!(
        json(&mut running),
        json!({
            "type": "gap", "from_revision": 1, "to_revision": 4,
            "compact_revision": 0, "deletes_known": true, "time": null,
        })
    );
    for (kind, key, value) in [("put", "s/a", "1"), ("put", "s/b", "1"), ("delete", "s/lost", "")] {
        assert_eq!(event(&mut running), json!([kind, key, value, true]));
    }
    put(&server, "s/c");
    assert_eq!(event(&mut running), json!(["put", "s/c", "1", false]));
    assert_eq!(running.signal(Signal::TERM).0, 143);
    // The gap is reported once.
    let mut running = Running::start(server.tool(words));
    put(&server, "s/d");
    assert_eq!(event(&mut running), json!(["put", "s/d", "1", false]));
}
