//! `bench` ends by a signal, after --duration or without a reachable member, and removes what it
//! wrote.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rustix::process::Signal;

use super::{SERVERS, number};
use crate::support::{
    Action, Cluster, Proxy, Running, count_keys, newest, offline, run, tool, wait_for, words,
};

#[test]
fn interrupted_bench_removes_its_keys() {
    let server = SERVERS.newest();
    for (work, signal, code) in [
        ("put", Signal::INT, 130),
        // While it still writes the keys that it will read.
        ("get --keys 100000000", Signal::TERM, 143),
    ] {
        let line = format!("bench {work} --duration 10m --prefix cut/");
        let running = Running::start(tool(server, words(&line)));
        wait_for("the first keys", || count_keys(server, "cut/") > 20);
        let (ended, stdout, stderr) = running.signal(signal);
        assert_eq!((ended, stdout.as_str()), (code, ""), "{stderr}");
        assert_eq!(count_keys(server, "cut/"), 0);
    }
}

/// On a server of its own, since it lists all leases.
#[test]
fn interrupted_bench_revokes_its_leases() {
    let server = Cluster::start(&newest(), 1, &[]);
    let leases = || run(&server, "lease list").expect(0).stdout_text().to_owned();
    for work in ["lease --ttl 600", "lock --locks 2 --ttl 600", "watch"] {
        let line = format!("bench {work} --duration 10m");
        let running = Running::start(tool(&server, words(&line)));
        wait_for("the load", || match work {
            "watch" => count_keys(&server, "/etcdtool-bench/") > 20,
            _ => !leases().is_empty(),
        });
        let (ended, stdout, stderr) = running.signal(Signal::INT);
        assert_eq!((ended, stdout.as_str()), (130, ""), "{stderr}");
        assert_eq!((leases().as_str(), count_keys(&server, "/")), ("", 0), "{work}");
    }
    // A dead cluster does not delay the end.
    let running = Running::start(tool(&server, words("bench put --duration 10m")));
    wait_for("the first keys", || count_keys(&server, "/") > 20);
    crate::support::signal(server.pids[0], Signal::KILL);
    let (ended, _, stderr) = running.signal(Signal::INT);
    assert_eq!(ended, 130, "{stderr}");
    let hint = "; delete them: `etcdtool del /etcdtool-bench/ --prefix`";
    assert!(stderr.contains(hint), "{stderr}");
}

/// A frozen member delays the end only until a timeout.
#[test]
#[ignore = "full: size"]
fn clean_up_at_a_frozen_member_times_out() {
    let server = Cluster::start(&newest(), 1, &[]);
    let start = |line: &str| {
        let line = format!("{line} --duration 10m --command-timeout 1s --dial-timeout 20s");
        Running::start(tool(&server, words(&line)))
    };
    let (benching, checking) = (start("bench lease"), start("check perf --prefix cut/"));
    let leases = || run(&server, "lease list").expect(0).stdout_text().len();
    wait_for("a lease and a key", || leases() > 0 && count_keys(&server, "cut/") > 0);
    crate::support::signal(server.pids[0], Signal::STOP);
    checking.send(Signal::TERM);
    let (ended, _, stderr) = benching.signal(Signal::TERM);
    assert_eq!(ended, 143, "{stderr}");
    let error = "not all leases could be revoked: timeout: no response within 6s; they will expire on their own, 60 s after";
    assert!(stderr.contains(error), "{stderr}");
    let (ended, _, stderr) = checking.end();
    crate::support::signal(server.pids[0], Signal::CONT);
    assert_eq!(ended, 143, "{stderr}");
    let error = "the keys under 'cut/' could not be removed: timeout: no response within 6s; delete them: `etcdtool del cut/ --prefix`";
    assert!(stderr.contains(error), "{stderr}");
}

/// Without --duration a load would wait forever.
#[test]
#[ignore = "full: size"]
fn load_without_a_reachable_member_exits_with_3() {
    for (signal, stage) in [(Signal::STOP, "cause: "), (Signal::KILL, "cause: connect")] {
        let server = Cluster::start(&newest(), 1, &[]);
        let prefixes = ["put/", "scale/"];
        let lines = ["bench put --total 1000000000", "check datascale --load xl"];
        let running = lines.iter().zip(prefixes).map(|(line, prefix)| {
            let line = format!("{line} --prefix {prefix} --command-timeout 3s");
            Running::start(tool(&server, words(&line)))
        });
        let running: Vec<_> = running.collect();
        wait_for("the first keys", || {
            prefixes.map(|prefix| count_keys(&server, prefix)).iter().all(|keys| *keys > 20)
        });
        crate::support::signal(server.pids[0], signal);
        for running in running {
            let (ended, stdout, stderr) = running.end();
            assert_eq!((ended, stdout.as_str()), (3, ""), "{stderr}");
            assert!(stderr.contains("error: the load was stopped: "), "{stderr}");
            let endpoint = server.endpoints[0].trim_start_matches("http://");
            assert!(stderr.contains(stage) && stderr.contains(endpoint), "{stderr}");
        }
        if signal == Signal::STOP {
            // A stopped process cannot handle SIGTERM.
            crate::support::signal(server.pids[0], Signal::CONT);
        }
    }
}

/// And not by each client.
#[test]
#[ignore = "full: faults and timeouts"]
fn silent_member_is_reported_once() {
    let server = Cluster::start(&newest(), 1, &[]);
    let is_silent = Arc::new(AtomicBool::new(false));
    let is_holding = Arc::clone(&is_silent);
    // A new connection receives only the first bytes.
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, before| {
        if is_holding.load(Ordering::SeqCst) && before > 0 { Action::Hold } else { Action::Forward }
    });
    let line = "bench lock --clients 20 --duration 10m --command-timeout 2s";
    let load = offline(words(line)).env("ETCDTOOL_ENDPOINTS", proxy.endpoint());
    let running = Running::start(load);
    wait_for("locks", || count_keys(&server, "/") > 0);
    is_silent.store(true, Ordering::SeqCst);
    let (ended, _, stderr) = running.signal(Signal::INT);
    assert_eq!(ended, 130, "{stderr}");
    let count = stderr.matches("is not responding to status requests").count();
    assert!((1..=5).contains(&count), "{count}: {stderr}");
}

/// Also in the middle of a request with many steps.
#[test]
fn bench_ends_after_its_duration() {
    let line = "bench lease --keep-alives 1000000000 --duration 1s -o json";
    let seen = tool(SERVERS.newest(), words(line)).run().expect(0).json();
    assert_eq!(seen["requests"], 10, "{seen}");
    assert!(number(&seen["seconds"]) < 10.0, "{seen}");
    assert_eq!(seen["parts"][2]["count"], 10, "{seen}");
}
