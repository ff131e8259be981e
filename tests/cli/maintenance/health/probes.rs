//! `health --live` and `health --ready`.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::sleep;
use std::time::Duration;

use etcd_client::{AlarmAction, AlarmOptions, AlarmType};
use rustix::process::Signal;

use crate::support::{
    Action, Cluster, Members, Program, Proxy, Running, SlowDisk, block_on, connections, free_url,
    in_parallel, metric, newest_since, offline_line, signal, versions, wait_for, words,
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
#[ignore = "slow: starts a member with strace"]
fn defragmenting_member_with_a_grpc_port_is_live_with_its_metrics_url() {
    let http = free_url();
    let flag = format!("--listen-client-http-urls={http}");
    let members = Members::start(&newest_since(&[3, 7]), 1, &[&flag]);
    let _disk = SlowDisk::of_calls(members.pid(0), "renameat,renameat2", "600s");
    let _defrag = Running::start(members.tool(["defrag"]));
    wait_for("the defragmentation", || metric(&http, "etcd_disk_defrag_inflight") == 1.0);

    members.tool(words("health --live --command-timeout 1s")).run().expect(6);
    let live = format!("health --live --metrics-url {http}");
    assert_eq!(members.tool(words(&live)).run().expect(0).stdout_text(), "live\n");
}

#[test]
#[ignore = "slow: starts a member with strace"]
fn defragmenting_member_with_authentication_is_not_ready_and_is_waited_for() {
    let members = Members::start(&newest_since(&[3, 7]), 1, &["--bcrypt-cost=4"]);
    for line in ["user add root:secret", "user grant-role root root", "auth enable"] {
        members.tool(words(line)).run().expect(0);
    }
    let ready = || members.tool(words("health --ready")).run();
    ready().expect(0);

    let _disk = SlowDisk::of_calls(members.pid(0), "renameat,renameat2", "600s");
    let _defrag = Running::start(members.tool(["defrag"]).env("ETCDTOOL_USER", "root:secret"));
    let url = &members.client_urls[0];
    wait_for("the defragmentation", || metric(url, "etcd_disk_defrag_inflight") == 1.0);
    assert_eq!(ready().expect(6).stdout_text(), "not ready: the member is defragmenting\n");

    // Metrics that can no longer be read do not show that the defragmentation has ended.
    let responses = Arc::new(AtomicUsize::new(0));
    let proxy = Proxy::filtering(url, move |chunk, _| {
        let is_later = chunk.starts_with(b"HTTP/") && responses.fetch_add(1, Ordering::SeqCst) > 0;
        if is_later { Action::Disconnect } else { Action::Forward }
    });
    let line =
        format!("put k v --user root:secret --wait-for-server 4s --endpoints {}", proxy.url());
    let put = members.tool(words(&line)).run().expect(3);
    assert!(put.stderr_text().contains("defragmenting"), "{put}");
    assert!(!put.stderr_text().contains("logging in"), "{put}");
}

#[test]
#[ignore = "slow: waits for a response that does not come"]
fn corrupt_alarm_is_found_although_the_status_needs_a_login() {
    let cluster = Cluster::start(&newest_since(&[3, 7]), 1, &["--auth"]);
    let member = &cluster.endpoints[0];
    let ready = |endpoint: &str| offline_line(&format!("health --ready --endpoints {endpoint}"));
    ready(member).run().expect(0);

    block_on(async {
        let mut options = AlarmOptions::new();
        options.with_member(0x77);
        let mut client = connections(&cluster, 1)[0].maintenance().await.unwrap();
        client.alarm(AlarmAction::Activate, AlarmType::Corrupt, Some(options)).await.unwrap();
    });
    let not_ready = ready(member).run().expect(6);
    assert_eq!(not_ready.stdout_text(), "not ready: the CORRUPT alarm is raised\n");

    // Without evidence of the alarm, the probe passes.
    let (missing, _) = Proxy::replacing(member, b"/readyz", b"/absent");
    let silent = Proxy::before_request_with(member, "/readyz", || sleep(Duration::from_mins(1)));
    let unnamed = Proxy::filtering(member, |response, _| {
        if let Some(start) = memchr::memmem::find(response, b"CORRUPT") {
            response[start..start + 7].copy_from_slice(b"offline");
        }
        Action::Forward
    });
    for proxy in [missing, silent, unnamed] {
        ready(&proxy.url()).run().expect(0);
    }
}

#[test]
fn probe_is_for_one_member() {
    for line in [
        "health --live --endpoints 127.0.0.1:1,127.0.0.1:2",
        "health --live --endpoints 127.0.0.1:1 --metrics-url 127.0.0.1:2,127.0.0.1:3",
        "health --live --ready --endpoints 127.0.0.1:1",
        "health --ready --sample 1s --endpoints 127.0.0.1:1",
        "health --ready -o json --endpoints 127.0.0.1:1",
    ] {
        offline_line(line).run().expect(2);
    }
}
