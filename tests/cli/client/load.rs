//! The load that one command puts on a member, as the member itself counts it.

use std::thread::{self, sleep};
use std::time::Duration;

use rustix::process::Signal;

use crate::support::{
    Members, Running, metric, metric_sum, newest_since, offline_line, signal, started_calls,
    wait_for, words,
};
use State::{Leaderless, Slow, Sound};

#[derive(Clone, Copy, Debug, PartialEq)]
enum State {
    Sound,
    /// The member leads, but nothing is confirmed during the command's first 3 seconds.
    Slow,
    /// The member has no leader during the whole command.
    Leaderless,
}

const GET: &str = "get k";
const PUT: &str = "put k v";
const WATCH: &str = "watch k --timeout 5s";
const LOCK: &str = "lock job --ttl 10m -- true";
const ENDPOINT_HEALTH: &str = "endpoint health";
const HEALTH: &str = "health --sample 1s";

/// The maximum numbers of calls, logins and raft entries, with a password and without one. Each
/// login is also a call and a raft entry.
#[rustfmt::skip]
const BOUNDS: &[(State, &str, [u64; 3])] = &[
    (Sound,      GET,             [ 10, 1, 1]),
    (Sound,      PUT,             [ 10, 1, 2]),
    (Sound,      WATCH,           [ 20, 1, 1]),
    (Sound,      LOCK,            [ 15, 1, 4]),
    (Sound,      ENDPOINT_HEALTH, [ 12, 1, 4]),
    (Sound,      HEALTH,          [ 80, 1, 2]),
    (Slow,       GET,             [ 22, 1, 1]),
    (Slow,       PUT,             [ 22, 1, 2]),
    (Slow,       WATCH,           [ 30, 1, 1]),
    (Slow,       LOCK,            [ 25, 1, 4]),
    (Slow,       ENDPOINT_HEALTH, [ 25, 1, 4]),
    (Slow,       HEALTH,          [100, 1, 2]),
    (Leaderless, GET,             [ 25, 1, 0]),
    (Leaderless, PUT,             [ 25, 1, 0]),
    (Leaderless, WATCH,           [ 35, 1, 0]),
    (Leaderless, LOCK,            [ 25, 1, 0]),
    (Leaderless, ENDPOINT_HEALTH, [ 45, 1, 0]),
    (Leaderless, HEALTH,          [ 45, 1, 0]),
];

/// A cluster of two members, one of which gets the commands.
struct Lab {
    members: Members,
    url: String,
    /// The position of the member that gets no commands.
    other: usize,
    state: State,
    has_password: bool,
}

impl Lab {
    fn start(state: State, has_password: bool) -> Self {
        // The long election timeout keeps the leader in office while its follower is stopped.
        let timeout = if state == Leaderless { 1000 } else { 8000 };
        let flags = ["--bcrypt-cost=4", &format!("--election-timeout={timeout}")];
        // Older versions do not count the calls that they refuse for lack of a leader.
        let mut members = Members::start(&newest_since(&[3, 6]), 2, &flags);
        if has_password {
            for line in ["user add root:secret", "user grant-role root root", "auth enable"] {
                members.tool(words(line)).run().expect(0);
            }
        }

        let other = usize::from(metric(&members.client_urls[0], "etcd_server_is_leader") == 1.0);
        let url = members.client_urls[1 - other].clone();
        if state == Leaderless {
            members.kill(other);
            wait_for("the leader to step down", || metric(&url, "etcd_server_has_leader") == 0.0);
        }
        Self { members, url, other, state, has_password }
    }

    /// The member's counts of calls, logins and raft entries. A login that is refused for lack of a
    /// leader counts only as a call, because the member has not checked its password.
    fn counts(&self) -> [u64; 3] {
        let url = &self.url;
        let is_settled = || {
            let [started, handled] = ["started", "handled"]
                .map(|it| metric_sum(url, &format!("grpc_server_{it}_total"), &["\"unary\""]));
            started == handled && metric(url, "etcd_server_proposals_pending") == 0.0
        };
        wait_for("the end of all calls", is_settled);

        let refused = ["\"Authenticate\"", "\"Unavailable\""];
        let refused = metric_sum(url, "grpc_server_handled_total", &refused);
        [
            metric_sum(url, "grpc_server_started_total", &[]),
            started_calls(url, "Authenticate") - refused,
            metric(url, "etcd_server_proposals_committed_total") as u64,
        ]
    }

    /// Runs the command, and returns its calls, logins and raft entries.
    fn measure(&self, line: &str) -> [u64; 3] {
        let mut program = offline_line(line).env("ETCDTOOL_ENDPOINTS", &self.url);
        if self.has_password {
            program = program.env("ETCDTOOL_USER", "root:secret");
        }
        // Without a leader, the default timeouts end the command.
        if self.state != Leaderless {
            program = program.env("ETCDTOOL_COMMAND_TIMEOUT", "20s");
        }
        let before = self.counts();

        let running = if self.state == Slow {
            let follower = self.members.pid(self.other);
            signal(follower, Signal::STOP);
            let running = Running::start(program);
            sleep(Duration::from_secs(3));
            signal(follower, Signal::CONT);
            running
        } else {
            Running::start(program)
        };
        // `health` exits with code 6 for this cluster in each state.
        let (code, _, stderr) = running.end();
        let succeeds = self.state != Leaderless && line != HEALTH;
        assert_eq!(code == 0, succeeds, "{:?}, {line}: {stderr}", self.state);

        let after = self.counts();
        [0, 1, 2].map(|column| after[column] - before[column])
    }
}

/// Measures the rows of one state, and describes those that exceed a bound.
fn excesses(state: State, has_password: bool) -> Vec<String> {
    let lab = Lab::start(state, has_password);
    let mut found = Vec::new();
    for (_, line, bounds) in BOUNDS.iter().filter(|row| row.0 == state) {
        let counts = lab.measure(line);
        let row = format!("{state:?}, password: {has_password}, {line}: {counts:?} of {bounds:?}");
        println!("{row}");
        if counts.iter().zip(bounds).any(|(count, bound)| count > bound) {
            found.push(row);
        }
    }
    found
}

#[test]
#[ignore = "slow: each command waits for seconds"]
fn calls_logins_and_raft_entries_stay_within_their_bounds() {
    newest_since(&[3, 6]);
    let found = thread::scope(|scope| {
        let mut labs = Vec::new();
        for state in [Sound, Slow, Leaderless] {
            for has_password in [false, true] {
                labs.push(scope.spawn(move || excesses(state, has_password)));
            }
        }
        Vec::from_iter(labs.into_iter().flat_map(|lab| lab.join().unwrap()))
    });
    assert!(found.is_empty(), "too many calls, logins or raft entries:\n{}", found.join("\n"));
}
