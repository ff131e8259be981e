//! Reads with default timeouts succeed as soon as the cluster has a new leader, whichever member
//! hangs.

use std::time::Duration;

use super::SLACK;
use super::members::{DEFAULT, Members};
use crate::support::{Running, in_parallel, newest, run_within};

/// Reads that need a leader: some wait for the next one, others are lost with the old one.
const READS: [&[&str]; 8] = [
    &["get", "k"],
    &["get", "", "--prefix"],
    &["export", "-"],
    &["member", "list"],
    &["lease", "list"],
    &["lease", "timetolive", "77"],
    &["user", "list"],
    &["alarm", "list"],
];

/// Longer than the default timeout of a command, which ends only commands that make no progress.
const SLOW_ELECTION: [&str; 2] = ["500", "6000"];

fn cluster(intervals: [&'static str; 2]) -> Members {
    let members = Members::start(&newest(), intervals, |_, url| url.to_owned());
    members.tool(&["put", "k", "v"]).run().expect(0);
    let grant = ["lease", "grant", "600", "--id", "77"];
    members.tool(&grant).run().expect(0);
    members
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn reads_succeed_while_one_member_hangs() {
    let mut reads = READS.to_vec();
    if newest().at_least(&[3, 5]) {
        reads.push(&["auth", "status"]);
    }
    let members = cluster(DEFAULT);
    for (name, offset) in [("the leader", 0), ("a follower", 1), ("the other follower", 2)] {
        members.wait_until_healthy();
        let frozen = members.freeze((members.leader() + offset) % 3);
        println!("{name} is frozen");
        in_parallel(&reads, |read| members.tool(read).run().expect(0));
        let mut watch = Running::start(members.tool(&["watch", "k", "--rev", "1"]));
        assert_eq!(watch.line(), "PUT");
        drop(frozen);
    }
}

#[test]
#[ignore = "full: faults and timeouts"]
fn read_outlasts_a_slow_election() {
    let members = cluster(SLOW_ELECTION);
    let _frozen = members.freeze(members.leader());
    let got = members.tool(&["get", "k"]).run().expect(0);
    assert_eq!(got.stdout_text(), "k\nv\n");
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn read_fails_without_a_majority_and_succeeds_with_it() {
    let members = cluster(DEFAULT);
    let leader = members.leader();
    let frozen = members.freeze(leader);
    let other = members.freeze((leader + 1) % 3);
    // The time begins again once the last member has noticed that its leader is gone.
    let limit = Duration::from_secs(15) + SLACK;
    let (got, _) = run_within(limit, members.tool(&["get", "k"]));
    let got = got.expect(3);
    assert!(got.stderr_text().contains("no leader"), "{got}");
    let get = ["get", "k", "--command-timeout=10m"];
    let mut waiting = Running::start(members.tool(&get));
    waiting.wait_for_stderr("no leader");
    drop((frozen, other));
    // The time of the election depends on etcd and the machine, not on the command.
    members.wait_until_healthy();
    assert_eq!(waiting.line(), "k");
}
