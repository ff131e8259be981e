//! Commands continue soon after the cluster does, although they pause between their retries.

use std::thread::sleep;
use std::time::{Duration, Instant};

use super::endpoints::Frozen;
use crate::support::{
    Cluster, Program, Proxy, Running, drop_in, free_ports, in_parallel, metric, newest,
    started_calls, tool, wait_for, wait_until_applied, words,
};

/// The number of judged runs of a case whose result depends on the time of an election.
const RUNS: usize = 2;

/// The program with only this endpoint.
fn at(endpoint: &str, program: Program) -> Program {
    program.env("ETCDCTL_ENDPOINTS", endpoint).without_env("ETCDTOOL_ENDPOINTS")
}

fn is_leader(cluster: &Cluster, place: usize) -> bool {
    metric(&cluster.endpoints[place], "etcd_server_is_leader") == 1.0
}

/// The positions of the leader and the two followers, once all of them serve reads.
fn roles(cluster: &Cluster) -> [usize; 3] {
    wait_until_applied(cluster);
    let leader = (0..3).find(|place| is_leader(cluster, *place)).unwrap();
    [leader, (leader + 1) % 3, (leader + 2) % 3]
}

fn wait_for_new_leader(cluster: &Cluster, candidates: &[usize]) {
    wait_for("a new leader", || candidates.iter().any(|place| is_leader(cluster, *place)));
}

/// Repeats a case until it has been judged `runs` times. The case returns false without a verdict
/// if its own measurement shows that the cluster came back too late, as after a split vote.
fn judge(runs: usize, case: impl Fn() -> bool) {
    let judged = (0..10 * runs).filter(|_| case()).take(runs).count();
    assert_eq!(judged, runs, "the cluster was rarely back in time");
}

#[test]
#[ignore = "slow, timed: waits for elections"]
fn login_is_sent_again_if_the_leader_freezes_during_the_password_check() {
    let cluster = Cluster::start(&newest(), 3, &["--auth", "--etcd-arg=--bcrypt-cost=11"]);
    judge(RUNS, || {
        let [leader, follower, other] = roles(&cluster);
        let endpoint = &cluster.endpoints[follower];
        let before = started_calls(endpoint, "Authenticate");
        let start = Instant::now();
        let get = Running::start(at(endpoint, tool(&cluster, ["get", "k"])));
        wait_for("the login", || started_calls(endpoint, "Authenticate") > before);

        let _frozen = Frozen::member(cluster.pids[leader]);
        wait_for_new_leader(&cluster, &[follower, other]);
        if start.elapsed() > Duration::from_secs(3) {
            return false;
        }
        let (code, _, stderr) = get.end();
        assert_eq!(code, 0, "{stderr}");
        true
    });
}

/// The leader fails before the login, and the election ends right after the password check.
#[test]
#[ignore = "slow, timed: waits for elections"]
fn login_is_sent_again_after_an_election_in_its_first_moments() {
    let flags =
        ["--auth", "--etcd-arg=--election-timeout=200", "--etcd-arg=--heartbeat-interval=20"];
    let cluster = Cluster::start(&newest(), 3, &flags);
    judge(RUNS, || {
        let [leader, follower, other] = roles(&cluster);
        let _frozen = Frozen::member(cluster.pids[leader]);
        let start = Instant::now();
        let get = Running::start(at(&cluster.endpoints[follower], tool(&cluster, ["get", "k"])));

        wait_for_new_leader(&cluster, &[follower, other]);
        if start.elapsed() > Duration::from_secs(3) {
            return false;
        }
        let (code, _, stderr) = get.end();
        assert_eq!(code, 0, "{stderr}");
        true
    });
}

/// The follower forwards the request to the frozen leader, so it is lost. The election takes longer
/// than the first intervals between its copies.
#[test]
#[ignore = "slow, timed: waits for elections"]
fn forwarded_request_is_sent_again_soon_after_a_slow_election() {
    let cluster = Cluster::start(&newest(), 3, &["--etcd-arg=--election-timeout=3600"]);
    let [leader, follower, other] = roles(&cluster);
    let _frozen = Frozen::member(cluster.pids[leader]);
    let list = drop_in(&cluster, words("user list --command-timeout 2m"));
    let list = Running::start(at(&cluster.endpoints[follower], list));

    wait_for_new_leader(&cluster, &[follower, other]);
    let elected = Instant::now();
    let (code, _, stderr) = list.end();
    let delay = elected.elapsed();
    assert_eq!(code, 0, "{stderr}");
    assert!(delay < Duration::from_secs(1), "{delay:?} after the election");
}

#[test]
#[ignore = "slow, timed: limit of a command"]
fn server_that_appears_just_before_the_deadline_is_reached() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    let reaches_server = |program: Program, limit: Duration, margin: Duration| {
        let port = free_ports(1);
        let start = Instant::now();
        let get = Running::start(at(&format!("127.0.0.1:{port}"), program));
        sleep((limit - margin).saturating_sub(start.elapsed()));
        Proxy::on_port(port, &cluster.endpoints[0]);
        if start.elapsed() > limit - margin + Duration::from_millis(20) {
            return false;
        }
        let (code, _, stderr) = get.end();
        assert_eq!(code, 0, "{margin:?} before the limit of {limit:?}: {stderr}");
        true
    };

    in_parallel(&[180, 220, 260, 300].map(Duration::from_millis), |margin| {
        let dialing = || drop_in(&cluster, words("get k --dial-timeout 2s"));
        judge(1, || reaches_server(dialing(), Duration::from_secs(2), *margin));
        let waiting = || tool(&cluster, words("get k --wait-for-server 3s"));
        judge(1, || reaches_server(waiting(), Duration::from_secs(3), *margin));
    });
}

#[test]
#[ignore = "slow, timed: waits for elections"]
fn lock_with_a_ttl_of_5_seconds_survives_3_seconds_without_a_quorum() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    judge(1, || {
        let [leader, one, other] = roles(&cluster);
        let endpoint = &cluster.endpoints[leader];
        let has_leader = || metric(endpoint, "etcd_server_has_leader") == 1.0;
        // The script outlasts the TTL, so it ends normally only if the lease was renewed.
        let line = words("lock job --ttl 5 -- sh -c").chain(["echo held; sleep 6"]);
        let start = Instant::now();
        let mut holder = Running::start(at(endpoint, tool(&cluster, line)));
        assert_eq!(holder.line(), "held");

        // The election after the thaw takes about one more second.
        let frozen = [one, other].map(|place| Frozen::member(cluster.pids[place]));
        wait_for("the leader to step down", || !has_leader());
        sleep(Duration::from_millis(2500).saturating_sub(start.elapsed()));
        drop(frozen);
        wait_for("a new leader", has_leader);
        if start.elapsed() > Duration::from_secs(4) {
            holder.end();
            return false;
        }

        let (code, _, stderr) = holder.end();
        assert_eq!(code, 0, "{stderr}");
        true
    });
}
