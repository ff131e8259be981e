//! The connected member dies during a request.

use std::sync::Once;
use std::time::Duration;

use rustix::process::Signal;

use super::watch::Watch;
use super::{get, three_members};
use crate::support::{Cluster, Finished, Proxy, newest, offline, signal, tool};

/// Runs the command with two endpoints. The member behind the first one dies before it receives the
/// request. The other one is slow, so that the command connects to the first.
fn run_and_kill_member(command: &[&str]) -> (Cluster, Finished) {
    let cluster = three_members();
    let victim = cluster.pids[0];
    let once = Once::new();
    let dying = Proxy::on_first_request(&cluster.endpoints[0], move || {
        once.call_once(|| signal(victim, Signal::KILL));
    });
    let slow = Proxy::slow(&cluster.endpoints[1], Duration::from_secs(1));
    let endpoints = [dying.url(), slow.url()].join(",");
    let flags = ["--endpoints", &endpoints, "--dial-timeout=10s", "--command-timeout=30s"];
    let finished = offline(command.iter().chain(&flags)).run();
    (cluster, finished)
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn read_is_retried_when_its_member_dies() {
    let (_, got) = run_and_kill_member(&["get", "k"]);
    assert_eq!((got.stdout_text(), got.code), ("k\nv\n", 0), "{got}");
}

#[test]
fn write_is_not_retried_when_its_member_dies() {
    let (cluster, put) = run_and_kill_member(&["put", "k", "again"]);
    let put = put.expect(8);
    assert!(put.stderr_text().contains("may or may not have been applied"), "{put}");
    let got = get(&cluster.endpoints[1], &["--command-timeout=30s"]).run().expect(0);
    assert_eq!(got.stdout_text(), "k\nv\n");
}

#[test]
fn watch_gives_up_when_the_only_member_dies() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    tool(&cluster, ["put", "k", "v"]).run().expect(0);
    let line = ["watch", "k", "--rev=1", "--give-up-after=1s"];
    let watching = Watch::start(tool(&cluster, line));
    watching.expect(&["PUT", "k", "v"]);
    signal(cluster.pids[0], Signal::KILL);
    assert_eq!(watching.code(), 3);
}
