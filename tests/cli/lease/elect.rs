//! `elect`: candidates, leaders, --exec, --proclaim, --leader and --listen.

use std::time::{Duration, Instant};

use rustix::process::Signal;
use serde_json::Value;

use crate::support::{
    AUTO_TLS, Cluster, Member, Members, Program, Running, Servers, count_keys, drop_in, etcdctl,
    newest, offline, run, signal, stderr_of, stdout_of, tool, wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// A candidate that runs the script once it leads.
fn elect_exec(server: &Cluster, line: &str, script: &str) -> Program {
    tool(server, words(line).chain(["--exec", "sh", "-c", script]))
        .env("TOOL", env!("CARGO_BIN_EXE_etcdtool"))
}

fn candidates(server: &Cluster, name: &str) -> u64 {
    count_keys(server, &format!("{name}/"))
}

#[test]
fn elect_prints_the_leader_and_resigns_on_a_signal() {
    SERVERS.each(|server| {
        for (number, code) in [(Signal::INT, 130), (Signal::TERM, 143), (Signal::HUP, 129)] {
            let mut leader = Running::start(tool(server, words("elect shown db-1:5432")));
            let key = leader.line();
            assert!(key.starts_with("shown/"), "{key}");
            assert_eq!(leader.line(), "db-1:5432");
            let shown = stdout_of(server, "elect shown --leader");
            assert_eq!(shown, format!("{key}\ndb-1:5432\n"));
            assert_eq!(leader.signal(number).0, code);
            let error = stderr_of(tool(server, words("elect shown --leader")), 4);
            assert!(error.contains("no leader"), "{error}");
            assert_eq!(candidates(server, "shown"), 0);
        }
    });
}

#[test]
fn elect_leader_is_shown_in_every_format() {
    let server = SERVERS.newest();
    let mut leader = Running::start(tool(server, words("elect format me")));
    let key = leader.line();
    let shown = |format: &str| run(server, &format!("elect format --leader {format}")).expect(0);
    let json = shown("-o json").json();
    assert_eq!(
        (&json["kvs"][0]["key"], &json["kvs"][0]["value"]),
        (&key.as_str().into(), &"me".into())
    );
    let line: Value = serde_json::from_str(shown("-o jsonl").stdout_text()).unwrap();
    assert_eq!(line, json["kvs"][0]);
    assert!(shown("-o yaml").stdout_text().contains("value: me"));
    assert!(shown("-o table").stdout_text().contains(&key));
    assert!(shown("-w fields").stdout_text().contains("\"Value\" : \"me\"\n"));
    run(server, "elect format --leader -w table").expect(2);
}

#[test]
fn elect_exec_runs_the_command_while_leading() {
    SERVERS.each(|server| {
        let script =
            "echo $ETCD_LOCK_KEY $ETCD_LOCK_REV; $TOOL elect exec --leader -o jsonl; exit 9";
        let ran = elect_exec(server, "elect exec me", script).run().expect(9);
        let (held, leader) = ran.stdout_text().split_once('\n').unwrap();
        let leader: Value = serde_json::from_str(leader).unwrap();
        let expected = format!("{} {}", leader["key"].as_str().unwrap(), leader["create_revision"]);
        assert_eq!(held, expected);
        assert_eq!(candidates(server, "exec"), 0);
        let line = words("elect exec me --ttl 5 --exec -- echo --ttl x");
        assert_eq!(tool(server, line).run().expect(0).stdout_text(), "--ttl x\n");
    });
    let read = elect_exec(SERVERS.newest(), "elect exec/input me", "cat").stdin("for the command");
    assert_eq!(read.run().expect(0).stdout_text(), "for the command");
}

#[test]
fn elect_proclaim_needs_the_current_leadership() {
    SERVERS.each(|server| {
        let script = "$TOOL elect proclaim second --proclaim && $TOOL elect proclaim --leader";
        let ran = elect_exec(server, "elect proclaim first", script).run().expect(0);
        let lines: Vec<_> = ran.stdout_text().lines().collect();
        assert_eq!((lines[0], lines[2]), ("OK", "second"));
        // Neither another election nor one that has ended.
        let script = "$TOOL elect else --proclaim x; echo $ETCD_LOCK_KEY $ETCD_LOCK_REV";
        let ended = elect_exec(server, "elect proclaim first", script).run().expect(0);
        assert!(ended.stderr_text().contains("--proclaim only works in a command"), "{ended}");
        let (key, revision) = ended.stdout_text().trim().split_once(' ').unwrap();
        let late = tool(server, words("elect proclaim third --proclaim"))
            .env("ETCD_LOCK_KEY", key)
            .env("ETCD_LOCK_REV", revision);
        let error = stderr_of(late, 5);
        assert!(error.contains("not leader"), "{error}");
    });
}

#[test]
fn elect_listen_prints_each_leader_and_proposal() {
    SERVERS.each(|server| {
        let mut listener = Running::start(tool(server, words("elect listen -l -o jsonl")));
        let mut next = || -> (String, String) {
            let line: Value = serde_json::from_str(&listener.line()).unwrap();
            let text = |name: &str| line[name].as_str().unwrap().to_owned();
            (text("key"), text("value"))
        };
        let mut first = Running::start(tool(server, words("elect listen first")));
        let key = first.line();
        assert_eq!(next(), (key.clone(), "first".to_owned()));
        let script = "echo $ETCD_LOCK_REV; exec sleep 60";
        let mut second = Running::start(elect_exec(server, "elect listen second", script));
        wait_for("a second candidate", || candidates(server, "listen") == 2);
        first.signal(Signal::TERM);
        let (second_key, value) = next();
        assert!(second_key != key && value == "second", "{second_key} {value}");
        let third = tool(server, words("elect listen third --proclaim"));
        let third = third.env("ETCD_LOCK_KEY", &second_key);
        third.env("ETCD_LOCK_REV", second.line()).run().expect(0);
        assert_eq!(next(), (second_key, "third".to_owned()));
        second.signal(Signal::TERM);
        assert_eq!(listener.signal(Signal::INT).0, 130);
    });
    let server = SERVERS.newest();
    run(server, "elect listen -l -o table").expect(2);
    let mut leader = Running::start(tool(server, words("elect listen/formats me")));
    leader.line();
    let mut plain = Running::start(tool(server, words("elect listen/formats --listen")));
    assert!(plain.line().starts_with("listen/formats/"));
    assert_eq!(plain.line(), "me");
    let mut json = Running::start(tool(server, words("elect listen/formats -l -o json")));
    assert_eq!(json.line(), "[");
    let (code, rest, _) = json.signal(Signal::TERM);
    let whole: Value = serde_json::from_str(&format!("[{rest}")).unwrap();
    assert_eq!((code, &whole[0]["kvs"][0]["value"]), (143, &"me".into()));
}

/// Also if the last event is older than the command timeout.
#[test]
#[ignore = "slow: faults and timeouts"]
fn elect_listen_continues_when_its_member_dies() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let timeout = Duration::from_secs(4);
    let mut leader = Running::start(tool(&cluster, words("elect outlive first")));
    leader.line();
    let line = "elect outlive -l -v --command-timeout 4s";
    let mut listener = Running::start(tool(&cluster, words(line)));
    listener.wait_for_stderr("connected to ");
    let endpoint = listener.stderr_line();
    listener.line();
    assert_eq!(listener.line(), "first");
    let quiet = Instant::now();
    wait_for("a time without events", || quiet.elapsed() > timeout);
    let place = cluster.endpoints.iter().position(|one| *one == endpoint);
    signal(cluster.pids[place.unwrap()], Signal::KILL);
    wait_for("a leader of the remaining members", || run(&cluster, "get a").code == 0);
    let change = elect_exec(&cluster, "elect outlive second", "exec sleep 60");
    let _second = Running::start(change);
    wait_for("a second candidate", || candidates(&cluster, "outlive") == 2);
    leader.signal(Signal::TERM);
    listener.line();
    assert_eq!(listener.line(), "second");
}

#[test]
fn elect_candidate_waits_for_the_wait_duration() {
    SERVERS.each(|server| {
        let mut leader = Running::start(tool(server, words("elect wait me")));
        leader.line();
        for wait in ["0", "200ms"] {
            let line = format!("elect wait other --wait {wait}");
            let error = stderr_of(elect_exec(server, &line, "echo never"), 5);
            assert!(error.contains("the leadership of 'wait'"), "{error}");
        }
        let waiter = Running::start(tool(server, words("elect wait other")));
        wait_for("a second candidate", || candidates(server, "wait") == 2);
        assert_eq!(waiter.signal(Signal::TERM).0, 143);
        assert_eq!(candidates(server, "wait"), 1);
        let patient = Running::start(elect_exec(server, "elect wait other --wait 1m", "echo lead"));
        wait_for("a second candidate", || candidates(server, "wait") == 2);
        leader.signal(Signal::TERM);
        let (code, stdout, _) = patient.end();
        assert_eq!((code, stdout.as_str()), (0, "lead\n"));
    });
}

#[test]
fn lost_leadership_terminates_the_command() {
    SERVERS.each(|server| {
        let script = "echo $ETCD_LOCK_KEY; exec sleep 60";
        let mut leader = Running::start(elect_exec(server, "elect lost me", script));
        let key = leader.line();
        let revoke = ["lease", "revoke", key.rsplit('/').next().unwrap()];
        etcdctl(&server.version, server, revoke).run().expect(0);
        let (code, _, stderr) = leader.end();
        assert_eq!(code, 8);
        assert!(
            stderr.contains("the leadership of 'lost' was lost, and sh was terminated"),
            "{stderr}"
        );
    });
}

#[test]
fn elect_usage_errors_exit_with_2() {
    for line in [
        "elect",
        "elect a",
        "elect a b c",
        "elect a b -l",
        "elect a b --leader",
        "elect a --leader -l",
        "elect a --proclaim",
        "elect a b --proclaim",
        "elect a b --proclaim --exec true",
        "elect a -l --exec true",
        "elect a --leader --exec true",
        "elect a b --exec",
        "elect a b --exec no-such-program",
        "elect a b --ttl x",
        "elect a b --wait x",
        "elect a b -w table",
        "elect a -l -o table",
    ] {
        offline(words(line)).run().expect(2);
    }
}

/// The exit codes and the stderr of a candidate, an observer and a leader after SIGTERM.
fn ends(server: &Cluster, make: impl Fn(&[&str]) -> Program) -> Vec<(i32, String)> {
    let mut leader = Running::start(make(&["elect", "theirs", "me"]));
    let first = leader.line();
    assert_eq!(leader.line(), "me");
    let mut observer = Running::start(make(&["elect", "-l", "theirs"]));
    assert_eq!([observer.line(), observer.line()], [first.as_str(), "me"]);
    let candidate = Running::start(make(&["elect", "theirs", "other"]));
    wait_for("a second candidate", || candidates(server, "theirs") == 2);
    let mut ends = Vec::new();
    for running in [candidate, observer, leader] {
        let (code, rest, stderr) = running.signal(Signal::TERM);
        assert_eq!(rest, "");
        // etcdctl sometimes logs a failed retry as well.
        let errors = stderr.lines().filter(|line| !line.starts_with("{\"level\""));
        ends.push((code, errors.collect::<Vec<_>>().join("\n")));
    }
    ends
}

#[test]
fn drop_in_elect_ends_like_etcdctl() {
    SERVERS.each(|server| {
        let ours = ends(server, |words| drop_in(server, words));
        assert_eq!(candidates(server, "theirs"), 0);

        // The original runs last, because it leaves its key behind if the signal arrives before the
        // response to its transaction.
        let theirs = ends(server, |words| etcdctl(&newest(), server, words));
        assert_eq!(ours, theirs);
        assert_eq!(theirs[0], (1, "Error: context canceled".to_owned()));
    });
}

/// Also if there was no leader before.
#[test]
fn elect_listen_continues_after_a_restart() {
    let mut member = Member::start(&newest(), &[]);
    let mut listener = Running::start(member.tool(["elect", "late", "-l", "-v"]));
    listener.wait_for_stderr("connected to ");
    std::thread::sleep(Duration::from_millis(500));
    member.end(Signal::KILL);
    member.restart();
    member.wait_until_ready();
    let _leader = Running::start(member.tool(["elect", "late", "first"]));
    assert!(listener.line().starts_with("late/"));
    assert_eq!(listener.line(), "first");
}

#[test]
fn elect_listen_says_that_it_waits_and_ends_only_at_an_explicit_timeout() {
    let mut member = Member::start(&newest(), &[AUTO_TLS]);
    member.tool(words("put outage/1 first")).run().expect(0);
    let listen = || member.tool(words("elect outage --listen"));
    let mut patient = Running::start(listen());
    let mut limited = Running::start(listen().env("ETCDTOOL_COMMAND_TIMEOUT", "2s"));
    for listener in [&mut patient, &mut limited] {
        assert_eq!(listener.line(), "outage/1");
    }

    member.end(Signal::TERM);
    let (code, _, stderr) = limited.end();
    assert!(code == 3 && !stderr.contains("applied"), "{stderr}");
    patient.wait_for_stderr("still waiting: ");
    member.restart();
    patient.wait_for_stderr("observing the election again");
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn elect_listen_prints_each_reason_once_without_a_quorum() {
    let mut members = Members::start(&newest(), 2, &[]);
    let first = members.client_urls[0].clone();
    members.tool(words("put outage/1 first")).run().expect(0);
    let listen = members.tool(words("elect outage --listen")).env("ETCDTOOL_ENDPOINTS", &first);
    let mut listener = Running::start(listen);
    assert_eq!(listener.line(), "outage/1");

    members.kill(1);
    listener.wait_for_stderr("still reading the leader: ");
    let reason = listener.stderr_line();
    // Let two more attempts of 5 seconds pass, which must print nothing new.
    std::thread::sleep(Duration::from_secs(12));
    let (_, _, stderr) = listener.signal(Signal::TERM);
    assert!(!stderr.contains(&format!("still reading the leader: {reason}")), "{stderr}");
}

/// With authentication, the proxy fails each stream of an election.
#[test]
#[ignore = "slow: faults and timeouts"]
fn elect_listen_shows_leaders_behind_the_grpc_proxy_and_keeps_its_timeout() {
    let mut cluster = Cluster::start(&newest(), 1, &["--auth"]);
    let proxy = cluster.start_proxy(&newest(), &[]);
    run(&cluster, "put proxied/1 first").expect(0);
    let line = format!("elect proxied --listen --endpoints {proxy}");

    let mut listener = Running::start(tool(&cluster, words(&line)));
    assert_eq!([listener.line(), listener.line()], ["proxied/1", "first"]);
    run(&cluster, "put proxied/1 second").expect(0);
    assert_eq!([listener.line(), listener.line()], ["proxied/1", "second"]);

    run(&cluster, &format!("{line} --command-timeout 2s")).expect(3);
}
