//! Errors of members without a leader or a majority, and of slow members.

use std::time::Duration;

use rustix::process::Signal;

use super::row;
use crate::faults::endpoints::Frozen;
use crate::support::{
    Action, Cluster, Program, Proxy, SLOW_ELECTIONS, SlowProxy, both, in_parallel, newest,
    offline_line, run, signal, versions, wait_for,
};

/// The program at that endpoint.
fn at(endpoint: &str, line: &str) -> Program {
    offline_line(line).env("ETCDTOOL_ENDPOINTS", endpoint)
}

#[test]
#[ignore = "full: faults and timeouts"]
fn no_leader_errors_without_a_majority() {
    for version in versions() {
        let cluster = Cluster::start(&version, 3, &[]);
        let first = &cluster.endpoints[0];
        for &pid in &cluster.pids[1..] {
            signal(pid, Signal::KILL);
        }
        wait_for("the member to lose its leader", || {
            let status = at(first, "endpoint status -o json").run().expect(0);
            status.json()["endpoints"][0]["status"]["leader"].is_null()
        });
        // Older versions list members without a leader.
        let mut lines = vec!["get k", "alarm list", "user list"];
        if version.at_least(&[3, 5]) {
            lines.extend(["member list", "move-leader"]);
        }
        in_parallel(&lines, |line| {
            row("no-leader", |flags| at(first, &format!("{line} --command-timeout 2s {flags}")));
        });
    }
}

/// The members have a long election timeout, so that the leader stays the same during the command.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn errors_while_the_other_members_are_frozen() {
    for version in versions() {
        let cluster = Cluster::start(&version, 3, &[SLOW_ELECTIONS]);
        for (name, leads) in [("leader-without-majority", true), ("not-confirmed", false)] {
            wait_for("a healthy cluster", || run(&cluster, "put k v").code == 0);
            let (endpoint, others) = one_and_others(&cluster, leads);
            let _frozen: Vec<_> = others.into_iter().map(Frozen::member).collect();
            row(name, |flags| {
                let line = format!("put k w --command-timeout 1500ms {flags}");
                at(&endpoint, &line)
            });
        }
    }
}

/// The endpoint of the leader or of a follower, and the processes of the other members.
fn one_and_others(cluster: &Cluster, leads: bool) -> (String, Vec<i32>) {
    let list = cluster.endpoint_list();
    let status = at(&list, "endpoint status -o json").run().expect(0).json();
    let is_leader = |index: usize| status["endpoints"][index]["status"]["is_leader"] == true;
    let one = (0..3).find(|&index| is_leader(index) == leads).unwrap();
    let others = (0..3).filter(|&index| index != one);
    (cluster.endpoints[one].clone(), others.map(|index| cluster.pids[index]).collect())
}

/// The proxy forwards only the first bytes of a connection.
#[test]
#[ignore = "slow, timed: the dial must fit into a short timeout"]
fn silent_member_error() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let silent = Proxy::filtering(&cluster.endpoints[0], |_, before| match before {
        0 => Action::Forward,
        _ => Action::Hold,
    });
    row("member-not-responding", |flags| {
        at(&silent.endpoint(), &format!("get k --command-timeout 1s {flags}"))
    });
}

/// One response is slow. The member still answers small reads, or it is the only one and needs no
/// majority.
#[test]
#[ignore = "full: faults and timeouts"]
fn busy_member_error() {
    for (members, slow) in [(3, &["slow"][..]), (1, &["slow", "health"])] {
        let cluster = Cluster::start(&newest(), members, &[]);
        let slow = SlowProxy::delaying(&cluster.endpoints[0], slow, Duration::from_secs(3));
        let slow = |line: &str| at(&slow.endpoint(), line);
        let get = slow("get slow");
        let ((), got) = both(
            || {
                row("slow-request", |flags| {
                    slow(&format!("get slow --command-timeout 2s {flags}"))
                });
            },
            || get.run().expect(0),
        );
        assert_eq!(
            got.stderr_text(),
            "still reading keys: the member is up, but has not responded to this request yet\n"
        );
    }
}
