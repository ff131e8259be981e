//! Reads are retried at another endpoint if a member is silent, refuses or belongs to another
//! cluster. Writes are retried only if they were certainly not applied.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Once};
use std::time::Duration;

use etcdtool_client::base::Reporter;
use etcdtool_client::{Connection, Deadline};
use rustix::process::Signal;

use super::endpoints::{Frozen, Refusing};
use super::fake_server::{FakeServer, GOAWAY_AFTER, GOAWAY_BEFORE, REFUSED};
use super::{SERVERS, SLACK, three_members};
use crate::support::{
    Action, CapturedOutput, Cluster, NewMember, Program, Proxy, block_on, connection_to, drop_in,
    free_url, newest, run_within, signal, tool, wait_for, words,
};

/// Longer than any other endpoint needs, and shorter than all timeouts.
const LATE: Duration = Duration::from_millis(400);
/// A quarter of the command timeout: then a read is also sent to another member.
const INTERVAL: Duration = Duration::from_millis(1250);

/// The program with two endpoints. The healthy one is slow, so that the program connects to the
/// broken one.
pub(super) fn connect_to_broken(broken: &str, healthy: &str, program: Program) -> Program {
    let healthy = Proxy::slow(healthy, LATE);
    let endpoints = [broken, &healthy.url()].join(",");
    program.env("ETCDCTL_ENDPOINTS", &endpoints).without_env("ETCDTOOL_ENDPOINTS")
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn read_is_also_sent_elsewhere_if_its_member_is_silent() {
    let server = SERVERS.newest();
    tool(server, ["put", "greeted", "v"]).run().expect(0);
    let silent = FakeServer::silent();
    let read = ["get", "greeted", "-v"];
    let (got, took) = run_within(
        INTERVAL + 4 * LATE + SLACK,
        connect_to_broken(&silent.url(), &server.endpoints[0], tool(server, read)),
    );
    let got = got.expect(0);
    assert_eq!(got.stdout_text(), "greeted\nv\n");
    assert!(took > INTERVAL, "{took:?}");
    let lines = got.stderr_text().lines();
    let lines: Vec<_> = lines.filter(|line| line.starts_with("etcdtool: ")).collect();
    let at = silent.url();
    assert_eq!(lines[0], format!("etcdtool: connected to {at}"), "{got}");
    let second = format!(
        "etcdtool: reading keys at {at}: no response within 1.25s; also trying another endpoint"
    );
    assert_eq!(lines[1], second, "{got}");
    assert!(lines[2].starts_with("etcdtool: connected to http://"), "{got}");
    assert_eq!(lines.len(), 3, "{got}");

    let line = ["get", "greeted"];
    let got = connect_to_broken(&at, &server.endpoints[0], drop_in(server, line)).run();
    assert_eq!(got.snapshot(), "code: 0\n--- stdout\ngreeted\nv\n--- stderr\n");
}

/// The bytes that the first endpoint forwards: the first page and a part of the second.
const FIRST_PAGE: usize = 250_000;

#[test]
fn paged_read_continues_at_another_endpoint() {
    SERVERS.each(|server| {
        let name = "n".repeat(150);
        let lines: String =
            (0..3_000).map(|number| format!("paged/{number:04}{name}\nv\n")).collect();
        let import = tool(server, ["import", "-", "--format", "lines"]);
        import.stdin(lines).run().expect(0);
        for line in ["ls -l paged/", "du paged/", "get paged/ --prefix"] {
            let passed = Arc::new(AtomicUsize::new(0));
            let passes = Arc::clone(&passed);
            let dying = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
                match passes.fetch_add(chunk.len(), Ordering::SeqCst) {
                    0..FIRST_PAGE => Action::Forward,
                    _ => Action::Disconnect,
                }
            });
            // Only its first bytes are late.
            let living = Proxy::filtering(&server.endpoints[0], |_, so_far| {
                if so_far == 0 {
                    std::thread::sleep(LATE);
                }
                Action::Forward
            });
            let expected = tool(server, words(line)).run().expect(0);
            let endpoints = [dying.endpoint(), living.endpoint()].join(",");
            let program = tool(server, words(line)).env("ETCDTOOL_ENDPOINTS", endpoints);
            let got = program.run().expect(0);
            assert_eq!(got.stdout, expected.stdout, "{line}");
            let passed = passed.load(Ordering::SeqCst);
            assert!(passed > FIRST_PAGE, "{line}: {passed}");
        }
    });
}

#[test]
fn retries_0_disables_retries() {
    let server = SERVERS.newest();
    let silent = FakeServer::silent();
    let line = ["get", "k", "--retries=0", "--command-timeout=1s", "-v"];
    let got = connect_to_broken(&silent.url(), &server.endpoints[0], tool(server, line));
    let got = got.run().expect(3);
    let cause = format!("cause: timeout at {}: no response within 1s", silent.url());
    assert!(got.stderr_text().contains(&cause), "{got}");
    assert!(!got.stderr_text().contains("trying"), "{got}");
    tool(server, ["get", "k", "--retries=-1"]).run().expect(2);
    let put = ["put", "k", "v"];
    let refusing = FakeServer::sending(REFUSED);
    let program = tool(server, put).env("ETCDTOOL_RETRIES", "0");
    let put = connect_to_broken(&refusing.url(), &server.endpoints[0], program);
    put.run().expect(3);
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn log_in_is_retried_at_another_endpoint() {
    let version = newest();
    let cluster = Cluster::start(&version, 1, &["--auth"]);
    let silent = FakeServer::silent();
    for line in [&["put", "k", "v"][..], &["get", "k"]] {
        let (done, _) = run_within(
            INTERVAL + 8 * LATE + SLACK,
            connect_to_broken(&silent.url(), &cluster.endpoints[0], tool(&cluster, line)),
        );
        done.expect(0);
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn read_is_also_sent_elsewhere_if_its_member_freezes() {
    let cluster = three_members();
    let (victim, once) = (cluster.pids[0], Once::new());
    let freezing = Proxy::on_first_request(&cluster.endpoints[0], move || {
        once.call_once(|| signal(victim, Signal::STOP));
    });
    let line = ["get", "k", "--command-timeout=20s"];
    let got = connect_to_broken(&freezing.url(), &cluster.endpoints[1], tool(&cluster, line)).run();
    signal(victim, Signal::CONT);
    assert_eq!(got.expect(0).stdout_text(), "k\nv\n");
}

#[test]
fn write_is_retried_if_the_server_did_not_process_it() {
    let server = SERVERS.newest();
    for (name, words, code) in [
        ("refused", REFUSED, 0),
        ("going away before", GOAWAY_BEFORE, 0),
        ("going away after", GOAWAY_AFTER, 8),
    ] {
        let refusing = FakeServer::sending(words);
        let key = format!("unprocessed/{name}");
        let put = connect_to_broken(
            &refusing.url(),
            &server.endpoints[0],
            tool(server, ["put", &key, "v"]),
        );
        let put = put.run().expect(code);
        let got = tool(server, ["get", &key, "-o", "json"]).run().expect(0).json();
        let written = got["kvs"].as_array().unwrap().len();
        assert_eq!(written, usize::from(code == 0), "{put}");
    }
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn requests_move_from_a_learner_to_a_voter() {
    let version = newest();
    let cluster = Cluster::start(&version, 1, &[]);
    let peer_url = free_url();
    let add = ["member", "add", "learner", "--learner", "--peer-urls", &peer_url];
    let added = tool(&cluster, add).run().expect(0);
    let learner = NewMember::start(&version, added.stdout_text(), &peer_url);
    let get_at_learner = ["get", "k", "--consistency=s", "--endpoints", &learner.client_url];
    wait_for("the learner to answer", || tool(&cluster, get_at_learner).run().code == 0);
    for line in [&["put", "k", "v", "-v"][..], &["get", "k", "-v"], &["member", "list", "-v"]] {
        let done =
            connect_to_broken(&learner.client_url, &cluster.endpoints[0], tool(&cluster, line));
        let done = done.run().expect(0);
        assert!(done.stderr_text().contains("learner; trying another endpoint"), "{done}");
    }
    // Without another endpoint, the error names the learner.
    let put = ["put", "k", "v", "--endpoints", &learner.client_url];
    let (put, _) = run_within(SLACK, tool(&cluster, put));
    let put = put.expect(1);
    assert!(put.stderr_text().contains("the endpoint is a learner"), "{put}");
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn write_waits_for_the_next_leader_and_is_applied_once() {
    let cluster = three_members();
    let status = tool(&cluster, ["endpoint", "status", "-o", "json"]).run().expect(0).json();
    let leads = |row: &serde_json::Value| row["status"]["is_leader"] == true;
    let rows = status["endpoints"].as_array().unwrap();
    let leader = rows.iter().position(leads).unwrap();
    signal(cluster.pids[leader], Signal::KILL);
    let mut done = 0;
    for number in 0..10 {
        let key = format!("once/{number}");
        let put = ["put", &key, "v", "--command-timeout=30s"];
        let put = tool(&cluster, put).run();
        assert!([0, 8].contains(&put.code), "{put}");
        done += usize::from(put.code == 0);
    }
    assert!(done >= 9, "{done} of 10 succeeded");
    let line = ["get", "once/", "--prefix", "-o", "json"];
    let got = tool(&cluster, line).run().expect(0).json();
    let kvs = got["kvs"].as_array().unwrap();
    assert!(kvs.len() >= done, "{got}");
    for kv in kvs {
        assert_eq!(kv["version"], 1, "{kv}");
    }
}

/// A connection to these endpoints.
fn connection(endpoints: &[&str], log: Box<dyn std::io::Write + Send>) -> Connection {
    let deadline = Deadline::after(Duration::from_secs(10));
    connection_to(endpoints, deadline, Reporter::new(log, "test", false, 0))
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn members_of_another_cluster_are_not_used() {
    let version = newest();
    let (home, other) = (Cluster::start(&version, 1, &[]), Cluster::start(&version, 1, &[]));
    tool(&home, ["put", "k", "home"]).run().expect(0);
    tool(&other, ["put", "k", "other"]).run().expect(0);
    let late = Proxy::slow(&other.endpoints[0], LATE);
    let log = CapturedOutput::default();
    let connection = connection(&[&home.endpoints[0], &late.url()], Box::new(log.clone()));
    block_on(async {
        let mut kv = connection.kv().await.unwrap();
        let got = kv.get("k", None).await.unwrap();
        assert_eq!(got.kvs()[0].value(), b"home");
        signal(home.pids[0], Signal::KILL);
        let got = kv.get("k", None).await.unwrap_err();
        let got = etcdtool_client::Error::from(got);
        assert_eq!(got.kind().code(), 3, "{got}");
        assert!(got.to_string().contains("a member of another cluster ("), "{got}");
        let put = kv.put("k", "lost", None).await.unwrap_err();
        let put = etcdtool_client::Error::from(put);
        assert_eq!(put.kind().code(), 3, "{put}");
        assert!(put.to_string().contains("a member of another cluster ("), "{put}");
    });
    let log = log.text();
    let warnings: Vec<_> = log.lines().collect();
    assert_eq!(warnings.len(), 1, "{log}");
    assert!(warnings[0].starts_with("warning: ignoring http://127.0.0.1:"), "{log}");
    let got = tool(&other, ["get", "k"]).run().expect(0);
    assert_eq!(got.stdout_text(), "k\nother\n");
}

#[test]
fn endpoint_of_another_cluster_is_named() {
    let version = newest();
    let (home, other) = (Cluster::start(&version, 1, &[]), Cluster::start(&version, 1, &[]));
    // The command lists the members of the first cluster that responds.
    let late = Proxy::slow(&other.endpoints[0], LATE);
    let endpoints = [home.endpoints[0].clone(), late.url()].join(",");
    let space = tool(&home, ["space", "--endpoints", &endpoints]);
    let space = space.run().expect(0);
    let is_warning =
        |line: &str| line.contains("ignoring ") && line.contains("it belongs to another cluster");
    assert!(space.stderr_text().lines().any(is_warning), "{space}");
}

#[test]
#[ignore = "full: faults and timeouts"]
fn verbose_log_has_each_attempt_once() {
    let cluster = three_members();
    let _frozen: Vec<_> = cluster.pids[1..].iter().map(|pid| Frozen::member(*pid)).collect();
    let dead = Refusing::new();
    let endpoints = [dead.url(), cluster.endpoints[0].clone()].join(",");
    let line = ["put", "k", "w", "-v", "--command-timeout=4s", "--endpoints", &endpoints];
    // The member refuses writes once it has lost its leader.
    let refused = || {
        let put = tool(&cluster, line).run();
        (put.code == 3).then_some(put)
    };
    let mut put = None;
    wait_for("the write to be refused", || refused().is_some());
    while put.is_none() {
        put = refused();
    }
    let put = put.unwrap();
    let lines: Vec<_> = put.stderr_text().lines().collect();
    let mut once = lines.clone();
    once.sort_unstable();
    once.dedup();
    assert_eq!(once.len(), lines.len(), "{put}");
    let retry =
        format!("etcdtool: writing the key at {}: etcdserver: no leader; ", cluster.endpoints[0]);
    assert!(lines.iter().any(|line| line.starts_with(&retry)), "{put}");
}

/// Either of the clusters could be changed.
#[test]
fn changes_of_members_need_endpoints_of_one_cluster() {
    let version = newest();
    let clusters = [(); 2].map(|()| Cluster::start(&version, 1, &[]));
    let endpoints = clusters.each_ref().map(|it| it.endpoints[0].as_str());
    let endpoints = endpoints.join(",");
    for line in ["member add m9 --peer-urls http://127.0.0.1:1 --learner", "space reclaim --yes"] {
        let line = words(line).chain(["--endpoints", &endpoints]);
        let refused = tool(&clusters[0], line).run().expect(2);
        let reason = "the endpoints belong to different clusters";
        assert!(refused.stderr_text().contains(reason), "{refused}");
    }
}
