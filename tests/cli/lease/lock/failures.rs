//! Failed locks and elections leave nothing behind, or report what may remain.

use std::time::{Duration, Instant};

use rustix::process::Signal;

use super::{SERVERS, locked, queue_length};
use crate::support::{
    Cluster, Program, Proxy, Running, etcdctl, newest, offline_line, run, signal, stderr_of, tool,
    words,
};

#[test]
fn lock_and_elect_exit_with_3_if_endpoints_refuse() {
    for line in ["lock a true", "lock a", "elect a b", "elect a --leader", "elect a -l"] {
        offline_line(line).env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1").run().expect(3);
    }
}

/// The request was never sent, so the outcome is certain.
#[test]
fn lock_and_elect_exit_with_3_if_endpoints_are_silent() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint = silent.local_addr().unwrap().to_string();
    for line in ["lock a true", "elect a b"] {
        let program = offline_line(line).env("ETCDTOOL_ENDPOINTS", &endpoint);
        let program = program.env("ETCDTOOL_COMMAND_TIMEOUT", "300ms");
        program.run().expect(3);
    }
}

/// The key was written, but the response was lost: revoking the lease deletes the key.
#[test]
fn lost_response_to_the_lock_key_revokes_the_lease() {
    SERVERS.each(|server| {
        let proxy = Proxy::losing_response_to(&server.endpoints[0], "ghost/place/");
        let line = format!(
            "lock ghost/place --ttl 600 --command-timeout 1s --endpoints {}",
            proxy.endpoint()
        );
        let stderr = stderr_of(locked(server, &line, "echo never"), 3);
        assert!(stderr.contains("its lease was revoked"), "{stderr}");
        assert_eq!(queue_length(server, "ghost/place"), 0);
        locked(server, "lock ghost/place --wait 0", "true").run().expect(0);
    });
}

/// The lease was granted, but the response was lost. The client chose the ID and can revoke the
/// lease.
#[test]
fn lost_response_to_the_grant_revokes_the_lease() {
    SERVERS.each(|server| {
        // A protobuf request for a TTL of 65 seconds; the ID follows.
        let proxy = Proxy::losing_response_to(&server.endpoints[0], "\x08A\x10");
        let line = format!(
            "lock ghost/grant --ttl 65 --command-timeout 1s --endpoints {}",
            proxy.endpoint()
        );
        let stderr = stderr_of(locked(server, &line, "echo never"), 3);
        assert!(stderr.contains("its lease was revoked"), "{stderr}");
        let leases = etcdctl(&server.version, server, ["lease", "list", "-w", "json"]);
        let leases = leases.run().expect(0).json();
        for lease in leases["leases"].as_array().into_iter().flatten() {
            let id = format!("{:x}", lease["id"].as_i64().unwrap());
            let asked = etcdctl(&server.version, server, ["lease", "timetolive", &id]).run();
            assert!(!asked.stdout_text().contains("granted with TTL(65s)"), "{asked}");
        }
    });
}

/// The member answers neither the grant nor its revocation.
#[test]
#[ignore = "slow: many cases"]
fn lock_that_was_never_held_exits_with_3_even_if_its_lease_may_remain() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let signal_others = |kind| {
        for &pid in &cluster.pids[1..] {
            signal(pid, kind);
        }
    };
    let first = format!("--command-timeout 1500ms --endpoints {}", cluster.endpoints[0]);
    for line in [format!("lock ghost/quorum {first}"), format!("elect ghost/quorum me {first}")] {
        // A member that has noticed the loss of its leader would refuse the grant.
        run(&cluster, "put ghost/leader yes --command-timeout 20s").expect(0);
        signal_others(Signal::STOP);
        let stderr = stderr_of(tool(&cluster, words(&line)), 3);
        signal_others(Signal::CONT);
        assert!(stderr.contains("'ghost/quorum' may stay held"), "{stderr}");
        assert!(stderr.contains("lease revoke"), "{stderr}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn waiting_lock_exits_with_3_if_its_lease_expires_in_an_outage() {
    let server = Cluster::start(&newest(), 1, &[]);
    run(&server, "lock outage --detach --ttl 10m").expect(0);
    let line = "lock outage --ttl 3 --command-timeout 1s";
    let mut waiting = Running::start(locked(&server, line, "echo never"));
    waiting.wait_for_stderr("waiting for the lock");
    signal(server.pids[0], Signal::STOP);
    let (code, stdout, stderr) = waiting.end();
    signal(server.pids[0], Signal::CONT);
    assert_eq!((code, stdout.as_str()), (3, ""), "{stderr}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn lock_exits_with_8_if_it_cannot_be_released() {
    let server = Cluster::start(&newest(), 1, &[]);
    let pid = server.pids[0];
    for (end, code) in [("exit 0", 8), ("exit 3", 3)] {
        // The member may run on for a moment after the signal.
        let script = format!(
            "kill -STOP {pid}; until grep -q '^State:.T' /proc/{pid}/status; do sleep 0.01; done; {end}"
        );
        let ran = locked(&server, "lock ghost/kept --command-timeout 1s", &script).run();
        signal(pid, Signal::CONT);
        let ran = ran.expect(code);
        assert!(ran.stderr_text().contains("may stay held for 10 s"), "{ran}");
        run(&server, "del ghost/kept --prefix").expect(0);
    }
}

/// The only reachable member has no quorum for a while. The other endpoint, which the program tries
/// in the meantime, accepts connections and never answers.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn lock_is_released_once_there_is_a_quorum_again() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let others = [cluster.pids[1], cluster.pids[2]];
    let closed = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let line = format!(
        "lock ghost/later --ttl 600 --command-timeout 20s --endpoints {},{}",
        cluster.endpoints[0],
        closed.local_addr().unwrap()
    );
    let stop = others.map(|pid| {
        format!(
            "kill -STOP {pid}; until grep -q '^State:.T' /proc/{pid}/status; do sleep 0.01; done"
        )
    });
    let mut holder =
        Running::start(locked(&cluster, &line, &format!("{}; echo stopped", stop.join("; "))));
    assert_eq!(holder.line(), "stopped");
    let stopped = Instant::now();
    std::thread::spawn(move || {
        // Longer than the program waits before it tries the other endpoint.
        while closed.accept().is_ok() && stopped.elapsed() < Duration::from_secs(2) {}
        for pid in others {
            signal(pid, Signal::CONT);
        }
    });
    let (code, _, stderr) = holder.end();
    assert_eq!(code, 0, "{stderr}");
    assert_eq!(queue_length(&cluster, "ghost/later"), 0);
}

#[test]
fn permission_denied_exits_with_7() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    for arguments in [
        vec!["user", "add", "guest:guest"],
        vec!["role", "add", "guests"],
        vec!["role", "grant-permission", "guests", "readwrite", "open/", "open0"],
        vec!["user", "grant-role", "guest", "guests"],
    ] {
        etcdctl(&server.version, &server, arguments).run().expect(0);
    }
    let guest = |program: Program| {
        let program = program.env("ETCDTOOL_USER", "guest:guest");
        program.without_env("ETCDTOOL_PASSWORD").without_env("ETCDCTL_PASSWORD")
    };
    for line in ["lock closed true", "elect closed me", "elect closed --leader"] {
        guest(tool(&server, words(line))).run().expect(7);
    }
    assert_eq!(queue_length(&server, "closed"), 0);
    guest(tool(&server, words("lock open true"))).run().expect(0);
    guest(tool(&server, words("elect open --leader"))).run().expect(4);
    let leader = "elect open me --exec";
    let ask = [env!("CARGO_BIN_EXE_etcdtool"), "elect", "open", "--leader"];
    let finished = guest(tool(&server, words(leader).chain(ask))).run().expect(0);
    assert!(finished.stdout_text().ends_with("\nme\n"), "{finished}");
}
