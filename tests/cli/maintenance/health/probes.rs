//! `health --live` and `health --ready`.

use rustix::process::Signal;

use crate::support::{
    Cluster, Members, Program, in_parallel, offline_line, signal, versions, wait_for,
};

/// A probe of one member, without a user.
fn probe(cluster: &Cluster, member: usize, flag: &str) -> Program {
    let endpoint = &cluster.endpoints[member];
    offline_line(&format!("health {flag} --endpoints {endpoint} --command-timeout 1s"))
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn live_member_is_ready_only_with_a_quorum() {
    // Probes need no user.
    in_parallel(&versions(), |version| {
        let cluster = Cluster::start(version, 3, &["--auth"]);
        for (flag, line) in [("--live", "live\n"), ("--ready", "ready\n")] {
            let finished = probe(&cluster, 0, flag).run().expect(0);
            assert_eq!(finished.stdout_text(), line);
            assert_eq!(finished.stderr_text(), "");
        }
        for &pid in &cluster.pids[1..] {
            signal(pid, Signal::KILL);
        }
        wait_for("the quorum to be lost", || probe(&cluster, 0, "--ready").run().code == 6);
        let not_ready = probe(&cluster, 0, "--ready").run().expect(6);
        assert!(not_ready.stdout_text().starts_with("not ready: "), "{not_ready}");
        assert_eq!(not_ready.stdout_text().lines().count(), 1, "{not_ready}");
        probe(&cluster, 0, "--live").run().expect(0);
        signal(cluster.pids[0], Signal::STOP);
        let dead = probe(&cluster, 0, "--live").run().expect(6);
        assert!(dead.stdout_text().starts_with("not live: "), "{dead}");
        assert_eq!(dead.stderr_text(), "");
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn member_that_waits_for_a_majority_after_its_start_is_live() {
    in_parallel(&versions(), |version| {
        let mut members = Members::planned(3);
        members.start_one(0, version, &[]);
        let (url, peer_url) = (&members.client_urls[0], &members.peer_urls[0]);
        let run = |line: &str| offline_line(&format!("{line} --endpoints {url}")).run();
        let live = format!("health --live --peer-url {peer_url}");
        wait_for("the peer port", || run(&live).code == 0);
        let status = run("endpoint status --dial-timeout 1s").expect(3);
        assert!(status.stderr_text().contains("until a majority"), "{status}");
        signal(members.pid(0), Signal::STOP);
        run(&live).expect(6);
    });
}

#[test]
fn probe_is_for_one_member() {
    for line in [
        "health --live --endpoints 127.0.0.1:1,127.0.0.1:2",
        "health --live --ready --endpoints 127.0.0.1:1",
        "health --ready --sample 1s --endpoints 127.0.0.1:1",
        "health --ready -o json --endpoints 127.0.0.1:1",
    ] {
        offline_line(line).run().expect(2);
    }
}
