//! Commands that start before their server.

use std::time::{Duration, Instant};

use rustix::process::Signal;

use crate::support::{
    Cluster, Member, Running, free_url, newest, offline_line, signal, tool_as, wait_for, words,
};

/// Longer than a server takes to start on a busy machine.
const LONG_TIMEOUT: &str = "--command-timeout=60s";

#[test]
fn drop_in_waits_until_the_server_listens() {
    let mut server = Member::start(&newest(), &[]);
    server.end(Signal::KILL);
    let start = |line: &&str| {
        let program = tool_as("etcdctl", words(&format!("{line} -v {LONG_TIMEOUT}")));
        let mut running = Running::start(program.env("ETCDCTL_ENDPOINTS", &server.url));
        running.wait_for_stderr("refused");
        running
    };
    let lines = [
        "put k v",
        "get k",
        "member list",
        "endpoint health",
        "endpoint status",
        "lease grant 60",
        "lease list",
        "user list",
        "lock l true",
        "alarm list",
        "watch k --rev 1",
    ];
    let running: Vec<_> = lines.iter().map(start).collect();
    server.restart();
    for (line, mut running) in lines.iter().zip(running) {
        if line.starts_with("watch") {
            assert_eq!(running.line(), "PUT");
            continue;
        }
        let (code, _, stderr) = running.end();
        assert_eq!(code, 0, "{line}: {stderr}");
    }
}

#[test]
fn drop_in_waits_for_the_server_as_long_as_etcdctl() {
    let closed = free_url();
    for (line, code) in [
        ("get k --command-timeout=700ms", 1),
        ("endpoint health --command-timeout=700ms", 1),
        ("get k --user=root:pw --dial-timeout=700ms", 2),
    ] {
        let start = Instant::now();
        let program = tool_as("etcdctl", words(line)).env("ETCDCTL_ENDPOINTS", &closed);
        program.run().expect(code);
        let took = start.elapsed();
        assert!(took >= Duration::from_millis(700), "{line}: {took:?}");
    }
}

#[test]
fn wait_for_server_waits_until_the_server_listens() {
    let mut server = Member::start(&newest(), &[]);
    server.end(Signal::KILL);
    server.tool(["get", "k"]).run().expect(3);
    let waits = server.tool(["put", "k", "v", "--wait-for-server=60s"]);
    let mut waiting = Running::start(waits);
    waiting.wait_for_stderr("waiting for a server: connect: connection refused");
    server.restart();
    let (code, out, stderr) = waiting.end();
    assert_eq!((code, out.as_str()), (0, "OK\n"), "{stderr}");

    let closed = offline_line("get k").env("ETCDTOOL_ENDPOINTS", free_url());
    let late = closed.env("ETCDTOOL_WAIT_FOR_SERVER", "1s");
    let late = late.run().expect(3);
    assert!(late.stderr_text().contains("refused"), "{late}");
}

#[test]
fn short_last_attempt_does_not_hide_why_the_wait_failed() {
    let url = free_url();
    let get = offline_line(&format!("get k --wait-for-server=1s --endpoints {url}"));
    let mut waiting = Running::start(get);
    waiting.wait_for_stderr("waiting for a server: connect: connection refused");

    let _silent = std::net::TcpListener::bind(url.trim_start_matches("http://")).unwrap();
    let (code, _, stderr) = waiting.end();
    assert_eq!(code, 3, "{stderr}");
    assert!(!stderr.contains("no response"), "{stderr}");
}

#[test]
#[ignore = "slow, timed: limit of a command"]
fn interrupted_last_dial_does_not_hide_that_the_server_is_silent() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let line = format!("get k --wait-for-server 3.7s --endpoints {}", silent.local_addr().unwrap());
    let late = offline_line(&line).run().expect(3);
    assert!(late.stderr_text().contains("hint: a newly started member"), "{late}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn wait_for_server_reports_a_missing_leader() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    cluster.pids[1..].iter().for_each(|pid| signal(*pid, Signal::KILL));
    wait_for("the member to miss its leader", || {
        let line = "get k --wait-for-server=300ms --command-timeout=300ms";
        let late = offline_line(line).env("ETCDTOOL_ENDPOINTS", &cluster.endpoints[0]);
        let late = late.run().expect(3);
        late.stderr_text().contains("the member has no leader")
    });
}
