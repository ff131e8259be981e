//! Endpoints that refuse connections, drop packets, freeze, die or are slow.

mod endless;
pub(crate) mod endpoints;
mod failover;
mod fake_server;
mod fast_failover;
mod frozen_leader;
mod http_status;
mod key_commands;
mod killed_member;
mod latencies;
mod learners;
mod lock_contenders;
mod lost_responses;
mod members;
mod network;
mod one_of_three;
mod outdated;
mod proxies;
mod raft_snapshot;
mod soak;
mod sockets;
mod waiting_once;
mod watch;
mod watch_failover;
mod writer;

use std::time::Duration;

use crate::support::{
    Cluster, Program, Proxy, Servers, newest, offline, repeats, run_within, tool,
};
use endpoints::{BlackHole, Frozen, Refusing};
use watch::Watch;

static SERVERS: Servers = Servers::new();

/// The time that a busy machine needs to start a process.
const SLACK: Duration = Duration::from_secs(2);

/// A three-member cluster of the newest version, for tests that kill members.
fn three_members() -> Cluster {
    let cluster = Cluster::start(&newest(), 3, &[]);
    tool(&cluster, ["put", "k", "v"]).run().expect(0);
    cluster
}

fn get(endpoints: &str, flags: &[&str]) -> Program {
    offline(["get", "k", "--endpoints", endpoints].iter().chain(flags))
}

#[test]
#[ignore = "full: faults and timeouts"]
fn commands_succeed_with_one_of_three_endpoints_down() {
    let runs = repeats(42, 1_000);
    let all = one_of_three::measure(runs);
    // benches/failing.rs compares the latencies. Here other tests run at the same time.
    println!("{}", latencies::table(&format!("{runs} commands"), &all));
    let (_etcdctl, ours) = all.split_last().unwrap();
    for kind in ours {
        assert_eq!(kind.failures(), Vec::<String>::new(), "{}", kind.name);
        assert!(
            kind.longest() < Duration::from_secs(one_of_three::DIAL_TIMEOUT_SECONDS),
            "waited for the broken endpoint: {}",
            kind.name
        );
    }
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn error_has_the_cause_of_each_broken_endpoint() {
    let cluster = three_members();
    let (refusing, black_hole) = (Refusing::new(), BlackHole::new());
    let _frozen = Frozen::member(cluster.pids[0]);
    let urls = [refusing.url(), black_hole.url(), cluster.endpoints[0].clone()];
    let limit = Duration::from_secs(2) + SLACK;
    let (got, took) = run_within(limit, get(&urls.join(","), &[]));
    let [refusing, black_hole, frozen] = urls;
    let expected = format!(
        "error: no endpoint could be reached\n  \
         cause: connect at {refusing}: connection refused, nothing is listening there\n  \
         cause: connect at {black_hole}: no response within 2s\n  \
         cause: connect at {frozen}: no response within 2s: the connection opened, but the server sent nothing\n"
    );
    let got = got.expect(3);
    assert!(got.stderr_text().starts_with(&expected), "{got}");
    assert!(took >= Duration::from_secs(2), "{took:?}");
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn frozen_member_is_unreachable_after_the_dial_timeout() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let _frozen = Frozen::member(cluster.pids[0]);
    for command in [&["get", "k"][..], &["put", "k", "v"], &["watch", "k"], &["member", "list"]] {
        let line = command.iter().chain(&["--dial-timeout=300ms"]);
        let limit = Duration::from_millis(300) + SLACK;
        let (done, _) = run_within(limit, tool(&cluster, line.clone()));
        let done = done.expect(3);
        assert!(done.stderr_text().contains("no response within 300ms"), "{done}");
    }
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn slow_server_is_awaited_until_the_timeouts() {
    let server = SERVERS.newest();
    tool(server, ["put", "k", "slow"]).run().expect(0);
    let slow = Proxy::slow(&server.endpoints[0], Duration::from_millis(400));
    let got = get(&slow.url(), &[]).run().expect(0);
    assert_eq!(got.stdout_text(), "k\nslow\n");

    let got = get(&slow.url(), &["--dial-timeout=100ms"]).run().expect(3);
    assert!(got.stderr_text().contains("no response within 100ms"), "{got}");
    let limit = Duration::from_millis(600) + SLACK;
    let (got, _) = run_within(limit, get(&slow.url(), &["--command-timeout=600ms"]));
    let got = got.expect(3);
    assert!(got.stderr_text().contains("no response within 600ms"), "{got}");
}

#[test]
fn commands_succeed_with_a_dead_first_endpoint() {
    let server = SERVERS.newest();
    let dead = Refusing::new();
    let endpoints = format!("{},{}", dead.url(), server.endpoints[0]);
    let run = |command: &[&str]| tool(server, command.iter().chain(&["--endpoints", &endpoints]));
    run(&["put", "first/a", "1"]).run().expect(0);
    let txn = run(&["txn"]).stdin("\nput first/b 2\n\n\n").run().expect(0);
    assert!(txn.stdout_text().starts_with("SUCCESS"), "{txn}");
    let watch = Watch::start(run(&["watch", "first/", "--prefix", "--rev=1"]));
    watch.expect(&["PUT", "first/a", "1", "PUT", "first/b", "2"]);
    let del = run(&["del", "first/", "--prefix"]).run().expect(0);
    assert_eq!(del.stdout_text(), "2\n");
    watch.expect(&["DELETE", "first/a", "", "DELETE", "first/b", ""]);
    let list = run(&["member", "list"]).run().expect(0);
    assert!(list.stdout_text().contains("started"), "{list}");
}

#[test]
#[ignore = "full: faults and timeouts"]
fn short_keepalive_time_does_not_end_an_idle_watch() {
    let server = SERVERS.newest();
    tool(server, ["put", "silent", "before"]).run().expect(0);
    let flags = ["watch", "silent", "--rev=1", "--keepalive-time=1s"];
    let watch = Watch::start(tool(server, flags));
    watch.expect(&["PUT", "silent", "before"]);
    // A server closes the connection at the third ping within 5 seconds.
    std::thread::sleep(Duration::from_secs(6));
    tool(server, ["put", "silent", "after"]).run().expect(0);
    watch.expect(&["PUT", "silent", "after"]);
}
