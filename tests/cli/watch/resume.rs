//! A watch resumes after the loss of its member, leader, token or stream: it loses and repeats no
//! event.

use std::io::Write;
use std::process::ChildStdin;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use rustix::process::Signal;
use serde_json::Value;

use crate::support::{
    AUTO_TLS, Action, Cluster, Finished, Member, Program, Proxy, Running, Version, in_parallel,
    metric, newest, newest_since, run, signal, tool, versions, wait_for, words,
};

fn revision(put: &Finished) -> i64 {
    put.json()["header"]["revision"].as_i64().unwrap()
}

fn put(server: &Cluster, key: &str, value: &str) -> i64 {
    revision(&run(server, &format!("put {key} {value} -o json --command-timeout 20s")).expect(0))
}

/// Writes a key, and retries while a restarted member has no leader.
fn put_after_restart(member: &Member, user: &[&str], key: &str, value: &str) -> i64 {
    let line = ["put", key, value, "-o", "json", "--command-timeout=20s"];
    let line = line.iter().chain(user).copied();
    let taken = std::cell::OnceCell::new();
    wait_for("the member to take keys again", || {
        let put = member.tool(line.clone()).run();
        put.code == 0 && taken.set(revision(&put)).is_ok()
    });
    taken.into_inner().unwrap()
}

/// Starts a member with authentication.
fn start_with_auth(version: &Version, flags: &[&str]) -> Member {
    let member = Member::start(version, flags);
    for line in ["user add root:pw", "user grant-role root root", "auth enable"] {
        member.tool(line.split(' ')).run().expect(0);
    }
    member
}

/// Starts an interactive watch; returns once the server has created it.
fn start_watch(program: Program, line: &str) -> (Running, ChildStdin) {
    let (mut running, mut stdin) = Running::start_with_stdin(program);
    write!(stdin, "{line}\nprogress\n").unwrap();
    let first = running.line();
    assert!(first.starts_with("progress notify: "), "{first}");
    (running, stdin)
}

fn expect(running: &mut Running, lines: &[&str]) {
    for expected in lines {
        assert_eq!(running.line(), *expected);
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn watch_resumes_after_a_restart_of_the_only_member() {
    // With TLS, a member that stops ends its responses without a result.
    let flags = [&[][..], &[AUTO_TLS]].into_iter();
    let cases = flags.flat_map(|flags| versions().into_iter().map(move |version| (version, flags)));
    in_parallel(&cases.collect::<Vec<_>>(), |(version, flags)| {
        let mut member = Member::start(version, flags);
        put_after_restart(&member, &[], "k", "before");
        let (mut running, _stdin) = start_watch(member.tool(["watch", "-i"]), "watch k");
        for (round, how) in [Signal::KILL, Signal::TERM].into_iter().enumerate() {
            // No event was printed yet. Events from before the watch must not appear.
            member.end(how);
            member.restart();
            let value = round.to_string();
            put_after_restart(&member, &[], "k", &value);
            expect(&mut running, &["PUT", "k", &value]);
        }
        let (code, rest, stderr) = running.signal(Signal::TERM);
        assert_eq!((code, rest.as_str()), (143, ""));
        assert!(stderr.contains("watching again"), "{stderr}");
    });
}

#[test]
fn watch_gives_up_after_the_given_time() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let first = put(&cluster, "k", "v");
    let line = format!("watch k --rev {first} --give-up-after 1s");
    let mut running = Running::start(tool(&cluster, words(&line)));
    expect(&mut running, &["PUT", "k", "v"]);
    signal(cluster.pids[0], Signal::KILL);
    let (code, rest, stderr) = running.end();
    assert_eq!((code, rest.as_str()), (3, ""), "{stderr}");
    let next = format!("continue with --rev {}", first + 1);
    assert!(stderr.contains(&next), "{stderr}");
}

#[test]
fn hint_after_giving_up_skips_no_event_that_the_command_has_not_handled() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let first = put(&cluster, "k", "v");
    let mut watches = Vec::new();
    for (command, next) in [
        ("-- sleep 600", first),
        ("--debounce 1h -- false", first),
        ("--debounce 1h -- true", first + 1),
    ] {
        let line = format!("watch k --rev {first} --give-up-after 1s -o plain {command}");
        let mut running = Running::start(tool(&cluster, words(&line)));
        expect(&mut running, &["PUT", "k", "v"]);
        watches.push((running, next));
    }
    signal(cluster.pids[0], Signal::KILL);
    for (running, next) in watches {
        let (code, _, stderr) = running.end();
        assert_eq!(code, 3, "{stderr}");
        assert!(stderr.contains(&format!("continue with --rev {next}\n")), "{stderr}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn watch_gives_up_on_a_frozen_member_in_time() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let first = put(&cluster, "k", "v");
    let limit = Duration::from_secs(3);
    let line = format!("watch k --rev {first} --give-up-after 3s");
    let mut running = Running::start(tool(&cluster, words(&line)));
    expect(&mut running, &["PUT", "k", "v"]);
    signal(cluster.pids[0], Signal::STOP);
    let frozen = Instant::now();
    let (code, _, stderr) = running.end();
    let took = frozen.elapsed();
    signal(cluster.pids[0], Signal::CONT);
    assert_eq!(code, 3, "{stderr}");
    assert!(limit / 2 < took && took < limit * 2, "{took:?}: {stderr}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn watch_resumes_after_the_loss_of_the_leader() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let first = put(&cluster, "k", "1");
    let line = format!("watch k --rev {first} -v --endpoints {}", cluster.endpoints[0]);
    let mut running = Running::start(tool(&cluster, words(&line)));
    expect(&mut running, &["PUT", "k", "1"]);
    for pid in &cluster.pids[1..] {
        signal(*pid, Signal::STOP);
    }
    running.wait_for_stderr("no leader");
    for pid in &cluster.pids[1..] {
        signal(*pid, Signal::CONT);
    }
    put(&cluster, "k", "2");
    expect(&mut running, &["PUT", "k", "2"]);
    assert_eq!(running.signal(Signal::TERM).1, "");
}

/// Longer than the token's TTL and etcd's interval for removing expired tokens.
const TOKEN_EXPIRY: Duration = Duration::from_secs(3);

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn watch_resumes_with_an_expired_token() {
    for version in versions() {
        println!("on etcd {version}");
        let mut member = start_with_auth(&version, &["--auth-token-ttl=1"]);
        let root = ["--user", "root:pw"];
        let watch = member.tool(["watch", "-i", "--user", "root:pw"]);
        let (mut running, mut stdin) = start_watch(watch, "watch k");
        // A request would extend the token's TTL, so there is no condition to wait for.
        std::thread::sleep(TOKEN_EXPIRY);
        put_after_restart(&member, &root, "k", "1");
        expect(&mut running, &["PUT", "k", "1"]);
        // Another watch on the same stream sends the expired token.
        let first = put_after_restart(&member, &root, "l", "1");
        writeln!(stdin, "watch l --rev {first}").unwrap();
        expect(&mut running, &["PUT", "l", "1"]);
        put_after_restart(&member, &root, "k", "2");
        expect(&mut running, &["PUT", "k", "2"]);
        member.end(Signal::KILL);
        member.restart();
        put_after_restart(&member, &root, "k", "3");
        expect(&mut running, &["PUT", "k", "3"]);
        assert_eq!(running.signal(Signal::TERM).1, "");
    }
}

#[test]
fn watch_ends_after_a_change_of_the_password() {
    let mut member = start_with_auth(&newest(), &[]);
    let words = ["watch", "-i", "--user", "root:pw"];
    let (running, _stdin) = start_watch(member.tool(words), "watch k");
    let change = ["user", "passwd", "root", "--interactive=false", "--user", "root:pw"];
    member.tool(change).stdin("other\n").run().expect(0);
    member.end(Signal::KILL);
    member.restart();
    let (code, _, stderr) = running.end();
    assert_eq!(code, 7, "{stderr}");
    assert!(stderr.contains("authentication failed"), "{stderr}");
}

/// Each connection is closed in the middle of a large fragmented message.
#[test]
fn watch_resumes_after_repeated_disconnects() {
    in_parallel(&versions(), |version| {
        let cluster = Cluster::start(version, 1, &[]);
        let value = "x".repeat(300_000);
        let numbers = 0..24;
        let mut first = 0;
        for number in numbers.clone() {
            let line = ["put", &format!("n/{number:02}"), "--file", "/dev/stdin", "-o", "json"];
            let put = tool(&cluster, line).stdin(value.clone()).run().expect(0);
            let revision = put.json()["header"]["revision"].as_i64().unwrap();
            first = if first == 0 { revision } else { first };
        }
        let connections = Arc::new(AtomicUsize::new(0));
        let counted = Arc::clone(&connections);
        let proxy = Proxy::filtering(&cluster.endpoints[0], move |_, before| {
            if before == 0 {
                counted.fetch_add(1, Ordering::SeqCst);
            }
            // The first four connections are closed before all events have arrived.
            let count = counted.load(Ordering::SeqCst);
            let is_cut = count <= 4 && before > count * 1_500_000;
            if is_cut { Action::Disconnect } else { Action::Forward }
        });
        let line =
            format!("watch n/ --prefix --rev {first} -o jsonl --endpoints {}", proxy.endpoint());
        let mut running = Running::start(tool(&cluster, words(&line)));
        for number in numbers {
            let event: Value = serde_json::from_str(&running.line()).unwrap();
            assert_eq!(event["kv"]["key"], format!("n/{number:02}"));
        }
        assert!(connections.load(Ordering::SeqCst) > 1);
        put(&cluster, "n/last", "1");
        let event: Value = serde_json::from_str(&running.line()).unwrap();
        assert_eq!(event["kv"]["key"], "n/last");
        assert_eq!(running.signal(Signal::TERM).1, "");
    });
}

/// The restored cluster has other events at the revisions that were printed already.
#[test]
fn watch_ends_after_a_restore_of_the_cluster() {
    let mut member = Member::start(&newest(), &[]);
    let (mut watch, _stdin) = start_watch(member.tool(["watch", "-i"]), "watch a");
    for value in ["1", "2", "3"] {
        member.tool(["put", "a", value]).run().expect(0);
    }
    for _ in 0..3 {
        assert_eq!(watch.line(), "PUT");
        watch.line();
        watch.line();
    }
    member.restart_empty();
    watch.wait_for_stderr("was at 4 before");
    member.tool(["put", "a", "4"]).run().expect(0);
    let mut watch = Running::start(member.tool(["watch", "a", "--rev", "2"]));
    assert_eq!(watch.line(), "PUT");
    member.restart_as_other_cluster();
    let (code, _, stderr) = watch.end();
    assert_eq!(code, 3, "{stderr}");
    assert!(stderr.contains("read the keys again"), "{stderr}");
    assert!(!stderr.contains("--rev"), "{stderr}");
}

#[test]
#[ignore = "slow: waits for a request for progress"]
fn quiet_watch_resumes_after_a_compaction_and_a_restart() {
    const SENT: &str = r#"grpc_server_msg_sent_total{grpc_method="Watch",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"}"#;
    let mut member = Member::start(&newest_since(&[3, 6]), &[]);
    let first = put_after_restart(&member, &[], "quiet", "first");
    let mut running = Running::start(member.tool(words(&format!("watch quiet --rev {first}"))));
    expect(&mut running, &["PUT", "quiet", "first"]);
    for value in ["1", "2", "3"] {
        put_after_restart(&member, &[], "other", value);
    }
    let sent = metric(&member.url, SENT);
    wait_for("the progress", || metric(&member.url, SENT) > sent);
    member.tool(words("compaction --latest")).run().expect(0);
    member.end(Signal::TERM);
    member.restart();
    put_after_restart(&member, &[], "quiet", "second");
    expect(&mut running, &["PUT", "quiet", "second"]);
}

#[test]
fn outage_and_its_end_are_warnings_in_json() {
    let mut member = Member::start(&newest(), &[]);
    member.tool(words("put k v")).run().expect(0);
    member.tool(words("lease grant 600 --id 1e")).run().expect(0);
    member.tool(words("put vote/1e me --lease 1e")).run().expect(0);
    let mut running = ["watch k --rev 1 -o jsonl", "elect vote --listen -o jsonl"].map(|line| {
        let mut running = Running::start(member.tool(words(line)));
        running.line();
        running
    });

    // The second outage has the same cause, and must not be skipped as a repetition.
    for _ in 0..2 {
        member.end(Signal::KILL);
        for running in &mut running {
            running.wait_for_stderr(r#"{"warning":"still waiting: "#);
        }
        member.restart();
        for running in &mut running {
            running.wait_for_stderr(r#" again"}"#);
        }
    }
}

#[test]
fn observer_reports_the_end_of_an_outage_that_began_just_after_a_reconnect() {
    let mut member = Member::start(&newest(), &[]);
    member.tool(words("put vote/1 me")).run().expect(0);
    let mut observer = Running::start(member.tool(words("elect vote --listen -o jsonl")));
    observer.line();
    // Without a leader, the next stream has had no message when the second outage begins.
    member.tool(words("del vote/1")).run().expect(0);

    for is_second in [false, true] {
        member.end(Signal::KILL);
        observer.wait_for_stderr(r#"{"warning":"still waiting: "#);
        member.restart();
        if is_second {
            member.wait_until_ready();
            member.tool(words("put vote/2 you")).run().expect(0);
        }
        observer.wait_for_stderr(r#" again"}"#);
    }
}
