//! The end of a history is proved: it has all changes, and does not wait for more.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::{SERVERS, compact};
use crate::support::{
    Action, Cluster, Proxy, behind_proxy, deployments, in_parallel, installed, measure_memory, put,
    run, stdout_of, successful_calls, tool, words, write_keys, write_revisions,
};

#[test]
#[ignore = "slow: size"]
fn history_has_all_batches_around_their_size() {
    SERVERS.each_deployment(|server| {
        let mut written = 0;
        for all in [998, 999, 1000, 1001, 2000] {
            write_revisions(server, "batches", all - written);
            written = all;
            put(server, "after-batches", "1");
            let lines = stdout_of(server, "history batches -o jsonl");
            assert_eq!(lines.lines().count(), all);
        }
    });
}

/// The slow link makes counting too slow, so that markers decide.
#[test]
#[ignore = "full: size"]
fn silent_range_ends_after_many_other_revisions() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &["--etcd-arg=--max-txn-ops=4"]);
        put(&server, "quiet/kept", "1");
        let first = put(&server, "other", "1");
        write_revisions(&server, "other", 900);
        // The proxy has no markers.
        let delay = if deployment.has_proxy { 0 } else { 50 };
        let slow = Proxy::slow(&server.endpoints[0], Duration::from_millis(delay)).url();
        let changes = |what: &str| {
            let line = format!("history {what} -o jsonl --endpoints {slow}");
            stdout_of(&server, &line).lines().count()
        };
        assert_eq!(changes(&format!("quiet/ --prefix --rev {first}")), 0);
        assert_eq!(changes("never"), 0);
        compact(&server, first);
        assert_eq!(changes("quiet/ --prefix"), 1);
        assert_eq!(changes(&format!("quiet/ --prefix --rev {first}")), 0);
        // Reads alone decide for the last revisions.
        let line = format!("history quiet/kept --rev {}", first + 880);
        assert_eq!(stdout_of(&server, &line), "");
    }
}

/// The key is missing before and after its changes, and they take longer than a second.
#[test]
fn slow_changes_are_not_taken_for_the_end() {
    SERVERS.each_deployment(|server| {
        let put = tool(server, ["put", "slow"]).stdin("v".repeat(200_000));
        put.run().expect(0);
        run(server, "del slow").expect(0);
        let slow = Proxy::slow(&server.endpoints[0], Duration::from_millis(120)).url();
        let lines = stdout_of(server, &format!("history slow -o jsonl --endpoints {slow}"));
        assert_eq!(lines.lines().count(), 2);
    });
}

#[test]
fn history_continues_inside_a_revision_after_a_lost_connection() {
    let server = SERVERS.newest();
    let keys = (0..100).map(|number| format!("cut/{number:03}").into_bytes());
    write_keys(server, keys, &[b'v'; 10_000]);
    let is_cut = Arc::new(AtomicBool::new(false));
    let cuts = Arc::clone(&is_cut);
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, before| {
        if before > 700_000 && !cuts.swap(true, Ordering::SeqCst) {
            Action::Disconnect
        } else {
            Action::Forward
        }
    });
    let line = "history cut/ --prefix -o jsonl";
    let resumed = stdout_of(server, &format!("{line} --endpoints {}", proxy.url()));
    assert!(is_cut.load(Ordering::SeqCst));
    assert!(resumed == stdout_of(server, line));
    assert_eq!(resumed.lines().count(), 100);
}

#[test]
#[ignore = "full: size"]
fn history_of_a_large_revision_needs_little_memory() {
    let server = SERVERS.newest();
    let memory = || {
        let program = tool(server, words("history large/ --prefix --diff -o jsonl"));
        measure_memory(Path::new("/dev/null"), program)
    };
    let empty = memory();
    let keys = (0..600).map(|number| format!("large/{number}").into_bytes());
    write_keys(server, keys, &[b'v'; 100_000]);
    run(server, "del large/ --prefix").expect(0);
    let more = memory().saturating_sub(empty) >> 20;
    assert!(more < 40, "{more} MiB more for changes of 120 MB");
}

/// Only root may read the status of etcd 3.6.0 to 3.6.11.
#[test]
#[ignore = "full: older etcd"]
fn history_needs_only_the_permission_for_its_keys() {
    let server = Cluster::start(&installed(&[3, 6]), 1, &["--auth"]);
    for line in [
        "user add app:secret",
        "role add app",
        "role grant-permission app readwrite app/ --prefix",
        "user grant-role app app",
        "put app/a 1",
        "del app/a",
        "put other 1",
    ] {
        run(&server, line).expect(0);
    }
    let calls = || successful_calls(&server, "Status");
    let before = calls();
    let as_user = |line: &str| stdout_of(&server, &format!("{line} --user app:secret"));
    assert_eq!(
        as_user("history app/a"),
        "revision 2: put app/a\n    1\nrevision 3: delete app/a\n"
    );
    assert_eq!(as_user("history app/none"), "");
    assert!(as_user("undelete app/a").starts_with("restored 1 key "));
    assert_eq!(calls(), before);
}

/// The proxy merges the watches of a range, also with those that a compaction has ended.
#[test]
#[ignore = "full: many cases"]
fn several_clients_of_a_proxy_get_the_whole_history() {
    let server = Cluster::deploy(&behind_proxy(), &[]);
    put(&server, "other", "1");
    compact(&server, put(&server, "other", "2"));
    put(&server, "merged/a", "1");
    run(&server, "del merged/a").expect(0);
    let lines = ["history merged/ --prefix", "undelete merged/ --prefix --dry-run"];
    for line in lines.repeat(3) {
        put(&server, "other", "3");
        let shown = in_parallel(&[(); 3], |()| stdout_of(&server, line));
        assert!(shown.iter().all(|it| it.contains("merged/a")), "{shown:?}");
    }
}
