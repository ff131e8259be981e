//! `wait`: its conditions, its timeout, and changes between the first read and the watch.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Once};

use rustix::process::Signal;

use crate::support::{
    Action, Cluster, Member, Proxy, Running, Servers, deployments, metric, newest, put, run,
    signal, successful_calls, tool, txn_from_stdin, wait_for, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn wait_ends_at_once_if_the_condition_holds() {
    SERVERS.each_deployment(|server| {
        put(server, "now", "version-12");
        for (line, printed) in [
            ("now", "now\nversion-12\n"),
            ("now --exists", "now\nversion-12\n"),
            ("now --value version-12", "now\nversion-12\n"),
            (r"now --grep ^version-\d+$", "now\nversion-12\n"),
            ("now/not --absent", ""),
        ] {
            let found = run(server, &format!("wait {line} --timeout 0s")).expect(0);
            assert_eq!(found.stdout_text(), printed, "{line}");
        }
        let found = run(server, "wait now -o json").expect(0).json();
        assert_eq!(found["kv"]["value"], "version-12");
        let none = run(server, "wait now/not --absent -o json").expect(0).json();
        assert!(none["kv"].is_null() && none["header"]["revision"].is_i64());
    });
}

#[test]
fn wait_prints_only_the_value_on_request() {
    let server = SERVERS.newest();
    put(server, "valued", "db-1");
    for (flag, printed) in [("--print-value-only", "db-1\n"), ("--raw", "db-1")] {
        let wait = |flags| run(server, &format!("wait valued {flag} {flags}"));
        assert_eq!(wait("").expect(0).stdout_text(), printed);
        for wrong in ["-o json", "--prefix", "--absent"] {
            assert_eq!(wait(wrong).expect(2).stdout_text(), "");
        }
    }
}

#[test]
fn wait_exits_with_5_after_the_timeout() {
    let server = SERVERS.newest();
    put(server, "late", "1");
    for (line, state) in [
        ("late --absent", "'late' exists"),
        ("late --value 2", "'late' has a different value"),
        ("late --grep 2", "'late' has a different value"),
        ("never", "'never' does not exist"),
        ("never --value ''", "'never' does not exist"),
    ] {
        let ended = run(server, &format!("wait {line} --timeout 200ms")).expect(5);
        let expected = format!("error: timed out after 200ms: {state}\n");
        assert_eq!(ended.stderr_text(), expected);
    }
    for line in ["late --absent --value 2", "late --grep (", "late --timeout x", ""] {
        run(server, &format!("wait {line}")).expect(2);
    }
    run(server, "wait never --timeout 1s --endpoints 127.0.0.1:1").expect(3);
}

#[test]
fn wait_ends_with_the_change() {
    let server = Cluster::start(&newest(), 1, &[]);
    for (line, change, printed) in [
        ("k", "put k 1", "k"),
        ("k --value 2", "put k 2", "k"),
        ("k --grep 3", "put k 13", "k"),
        ("k --absent", "del k", ""),
    ] {
        let reads = successful_calls(&server, "Range");
        let waiting = Running::start(tool(&server, words(&format!("wait {line}"))));
        wait_for("the first read", || successful_calls(&server, "Range") > reads);
        run(&server, change).expect(0);
        let (code, shown, _) = waiting.end();
        let first = shown.lines().next().unwrap_or_default();
        assert_eq!((code, first), (0, printed), "{line}");
    }
}

/// Waits for the value `done`, and makes these changes between the first read and the watch.
fn wait_with_changes(server: &'static Cluster, key: &str, changes: &'static [&str]) {
    put(server, key, "before-the-gap");
    let once = Arc::new(Once::new());
    let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
        if chunk.windows(14).any(|part| part == b"before-the-gap") {
            once.call_once(|| changes.iter().for_each(|line| drop(run(server, line).expect(0))));
        }
        Action::Forward
    });
    let line = format!("wait {key} --value done --endpoints {}", proxy.endpoint());
    let found = run(server, &line).expect(0);
    assert_eq!(found.stdout_text(), format!("{key}\ndone\n"));
}

#[test]
fn wait_misses_no_change_after_its_first_read() {
    let server = SERVERS.newest();
    // The value is gone again before the watch begins.
    let short = &["put gap/short done", "del gap/short"];
    wait_with_changes(server, "gap/short", short);
    let compacted = &["put gap/old 1", "put gap/old done", "compaction --latest"];
    wait_with_changes(server, "gap/old", compacted);
}

#[test]
fn wait_counts_the_keys_of_a_prefix_after_each_revision() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        // A server of its own, because a write of another test could raise the revision in the
        // header.
        let server = &Cluster::deploy(&deployment, &[]);
        put(server, "many/a", "1");
        put(server, "many/b", "1");
        assert_eq!(run(server, "wait many/ --prefix").expect(0).stdout_text(), "2\n");
        let late = run(server, "wait many/ --prefix --count 3 --timeout 0s").expect(5);
        assert!(late.stderr_text().contains("'many/' has 2 keys"), "{late}");
        let start = |flags: &str| {
            let line = format!("wait many/ --prefix {flags} -o json -v");
            let mut waiting = Running::start(tool(server, words(&line)));
            // For the first read, and for the watch.
            waiting.wait_for_stderr("connected to");
            waiting.wait_for_stderr("connected to");
            waiting
        };
        let result = |waiting: Running| {
            let found: serde_json::Value = serde_json::from_str(&waiting.end().1).unwrap();
            (found["count"].as_i64(), found["header"]["revision"].as_i64())
        };
        let (three, none) = (start("--count 3"), start("--absent"));
        put(server, "many/a", "2");
        txn_from_stdin(server, "\nput many/c 1\ndel many/b\n\n\n").expect(0);
        let third = put(server, "many/d", "1");
        assert_eq!(result(three), (Some(3), Some(third)));
        run(server, "del many/ --prefix").expect(0);
        assert_eq!(result(none).0, Some(0));
    }
    for flags in
        ["--count 3", "--prefix --count 0", "--prefix --value a", "--prefix --count 1 --absent"]
    {
        run(SERVERS.newest(), &format!("wait many/ {flags}")).expect(2);
    }
}

#[test]
fn wait_survives_a_restart_of_the_member() {
    let mut member = Member::start(&newest(), &[]);
    wait_for("the member", || member.tool(["put", "k", "1"]).run().code == 0);
    let mut waiting = Running::start(member.tool(words("wait k --value 2 -v")));
    // For the first read, and for the watch.
    waiting.wait_for_stderr("connected to");
    waiting.wait_for_stderr("connected to");
    member.end(Signal::KILL);
    member.restart();
    wait_for("the member", || member.tool(["put", "k", "2"]).run().code == 0);
    assert_eq!((waiting.line(), waiting.line()), ("k".into(), "2".into()));
    assert_eq!(waiting.end().0, 0);
}

#[test]
fn wait_without_a_quorum_ends_with_its_timeout() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    for &pid in &cluster.pids[1..] {
        signal(pid, Signal::KILL);
    }
    let line = "wait k --timeout 1s --command-timeout 1m";
    wait_for("the quorum to be lost", || run(&cluster, "get k --command-timeout 1s").code == 3);
    // With the command timeout, the test would time out.
    run(&cluster, line).expect(3);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn wait_exits_with_3_if_the_cluster_is_gone_at_the_timeout() {
    let server = SERVERS.newest();
    // Only the first read has a connection that works.
    let connections = Arc::new(AtomicUsize::new(0));
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, before| {
        if before == 0 && connections.fetch_add(1, Ordering::SeqCst) > 0 {
            return Action::Disconnect;
        }
        Action::Forward
    });
    let line = format!("wait gone --timeout 3s --endpoints {}", proxy.endpoint());
    let failed = run(server, &line).expect(3);
    assert!(failed.stderr_text().contains("timed out after 3s: "), "{failed}");
}

#[test]
fn refused_login_keeps_its_hint_and_only_watch_adds_a_revision() {
    let mut member = Member::start(&newest(), &[]);
    for line in ["user add root:old --role root", "auth enable"] {
        member.tool(words(line)).run().expect(0);
    }
    let waiting = Running::start(member.tool(words("wait k --user root:old")));
    let mut watching = Running::start(member.tool(words("watch other --rev 1 --user root:old")));
    wait_for("the watches", || metric(&member.url, "etcd_debugging_mvcc_watcher_total") >= 2.0);

    let change = member.tool(words("user passwd root --new-password-stdin --user root:old"));
    change.stdin("new").run().expect(0);
    // etcd 3.4 can answer before it has logged a write. A later write makes the password durable.
    member.tool(words("put other v --user root:new")).run().expect(0);
    assert_eq!(watching.line(), "PUT");
    member.end(Signal::KILL);
    member.restart();

    let (code, _, stderr) = waiting.end();
    assert_eq!(code, 7, "{stderr}");
    assert!(!stderr.contains("--rev"), "{stderr}");

    let hint = stderr.split_once("hint: ").unwrap().1.trim_end();
    let (_, _, stderr) = watching.end();
    assert!(stderr.contains(hint) && stderr.contains("continue with --rev 3"), "{stderr}");
}
