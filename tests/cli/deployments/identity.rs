//! Addresses that lead to another member than they seem to.

use std::fs;

use rustix::process::Signal;

use crate::support::{
    Action, Layout, Members, Proxy, Site, SlowProxy, both, newest, offline_line, signal, wait_for,
};

const DEFRAGMENTATIONS: &str = "etcd_disk_backend_defrag_duration_seconds_count";

#[test]
#[ignore = "full: deployment"]
fn member_with_other_data_is_found_through_a_balancer() {
    let version = newest();
    let mut members = Members::start(&version, 3, &[]);
    members.tool(["put", "k", "AAAAAAAAAAAAAAAA"]).run().expect(0);
    members.tool(["endpoint", "health"]).run().expect(0);
    members.stop(2);
    let mut bytes = fs::read(members.database(2)).unwrap();
    while let Some(place) = bytes.windows(16).position(|it| it == [b'A'; 16]) {
        bytes[place..place + 16].fill(b'B');
    }
    fs::write(members.database(2), bytes).unwrap();
    let balancer = Proxy::balancing(&members.client_urls).url();
    members.start_one(2, &version, &["--advertise-client-urls", &balancer]);
    wait_for("m3", || members.tool(["endpoint", "health"]).run().code == 0);
    for _ in 0..6 {
        let deep = offline_line(&format!("health --deep --sample 0 --endpoints {balancer}"));
        let deep = deep.run().expect(6);
        assert!(deep.stdout_text().contains("different data"), "{deep}");
    }
    let compare = format!("endpoint hashkv --compare --endpoints {balancer}");
    let compared = offline_line(&compare).run().expect(6);
    assert!(compared.stderr_text().contains("starting with the key k"), "{compared}");
}

#[test]
#[ignore = "full: deployment"]
fn member_that_has_founded_another_cluster_is_no_voter() {
    let version = newest();
    let mut members = Members::start(&version, 3, &[]);
    members.kill(2);
    fs::remove_dir_all(members.folder().join("m3")).unwrap();
    let peer_url = members.peer_urls[2].clone();
    members.start_one(2, &version, &["--initial-cluster", &format!("m3={peer_url}")]);
    let run = |line: &str, place: usize| {
        offline_line(&format!("{line} --endpoints {}", members.client_urls[place])).run()
    };
    wait_for("both clusters", || [0, 1, 2].map(|it| run("put k v", it).code) == [0; 3]);
    for line in ["health --sample 0", "endpoint health --cluster", "ping --cluster"] {
        let failed = run(line, 0).expect(6);
        let is_on_stderr = line.starts_with("endpoint");
        let report = if is_on_stderr { failed.stderr_text() } else { failed.stdout_text() };
        assert!(report.contains("another cluster"), "{failed}");
    }
    run("member remove m2 --dry-run", 0).expect(5);
    run(&format!("member replace m3 --peer-urls {peer_url} --dry-run"), 0).expect(0);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn member_is_not_compared_with_itself() {
    let mut site = Site::start(Layout::OneAddress, &newest());
    let first = site.members.client_urls[0].clone();
    site.flags = format!("--endpoints {first},{}", first.replace("127.0.0.1", "localhost"));
    for line in ["endpoint hashkv --compare", "endpoint health --cluster"] {
        let failed = site.run(line).expect(6);
        assert!(failed.stderr_text().contains("from here"), "{failed}");
    }
}

/// `top` has half a second to see the leader's heartbeats in two samples of the metrics.
#[test]
#[ignore = "full, timed: limit of a command"]
fn follower_behind_a_port_forward_shows_only_the_leader() {
    let site = Site::start(Layout::PortForward, &newest());
    site.make_leader(1);
    let plan = site.run("member remove m3 --dry-run").expect(0);
    for line in ["leader, up, but not reached from here", "voter, unknown: "] {
        assert!(plan.stdout_text().contains(line), "{plan}");
    }
    let top = site.run("top -i 200ms -c 2 --no-writes").expect(0);
    assert_eq!(top.stderr_text().matches("--endpoint-map").count(), 2, "{top}");
    // Each warning has the flag for both members.
    let has_both = |line: &&str| line.contains("=HOST:PORT,") && line.ends_with("=HOST:PORT");
    assert_eq!(top.stderr_text().lines().filter(has_both).count(), 2, "{top}");
    // m3 may be down.
    site.run("member remove m2 --dry-run").expect(5);
    let replace = format!("member replace m2 --dry-run --peer-urls {}", site.members.peer_urls[1]);
    site.run(&replace).expect(5);
    let replace = format!("member replace m3 --peer-urls {}", site.members.peer_urls[2]);
    let refused = site.run(&format!("{replace} --dry-run")).expect(5);
    assert!(refused.stdout_text().contains("may still be running"), "{refused}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn frozen_member_behind_a_port_forward_is_down() {
    let site = Site::start(Layout::PortForward, &newest());
    signal(site.members.pid(2), Signal::STOP);
    let health = site.run("health --sample 0").expect(6);
    assert!(health.stdout_text().contains("m3 is not responding"), "{health}");
    site.run("member remove m2 --dry-run").expect(5);
}

#[test]
fn proxy_that_chooses_a_member_for_each_request_defragments_none() {
    let site = Site::start(Layout::GrpcProxy, &newest());
    wait_for("the proxy to use several members", || {
        let member = || {
            site.run("endpoint status -o json").json()["endpoints"][0]["status"]["member_id"]
                .clone()
        };
        member() != member()
    });
    let refused = site.run("defrag").expect(3);
    assert!(refused.stderr_text().contains("for each request"), "{refused}");
    assert_eq!([0, 1, 2].map(|it| site.metric(it, DEFRAGMENTATIONS)), [0.0; 3]);
}

#[test]
#[ignore = "full: deployment"]
fn learner_among_the_endpoints_is_skipped_and_has_no_failures() {
    let site = Site::start(Layout::Learner, &newest());
    let done = site.run("defrag").expect(0);
    assert!(done.stderr_text().contains("skipping m4"), "{done}");
    assert_eq!([0, 1, 2].map(|it| site.metric(it, DEFRAGMENTATIONS)), [1.0; 3]);
    let put = format!("put k v --endpoints {}", site.members.client_urls[3]);
    let refusals = || (0..40).for_each(|_| assert_ne!(offline_line(&put).run().code, 0));
    let health = || site.run("health --sample 3s -o json");
    let (health, ()) = both(health, refusals);
    assert_eq!(super::problems(&health), [""; 0], "{health}");
}

#[test]
#[ignore = "full: deployment"]
fn members_answer_through_a_balancer_that_chooses_one_for_each_request() {
    let mut site = Site::start(Layout::Balancer, &newest());
    let balancer = SlowProxy::balancing(&site.members.client_urls);
    site.flags = format!("--endpoints {}", balancer.endpoint());
    for place in [1, 2, 0] {
        let health = site.run("health --sample 0 --deep -o json");
        assert_eq!(super::problems(&health), [""; 0], "{health}");
        site.run(&format!("move-leader m{}", place + 1)).expect(0);
        assert!(site.leads(place));
    }
}

#[test]
#[ignore = "full: deployment"]
fn frozen_member_behind_a_balancer_is_passed() {
    let site = Site::start(Layout::Balancer, &newest());
    signal(site.members.pid(2), Signal::STOP);
    for _ in 0..3 {
        site.run("put k v").expect(0);
    }
    let health = site.run("health --sample 0 --fail-on critical").expect(0);
    assert!(health.stdout_text().contains("2 of 3 voters respond"), "{health}");
}

/// A member that starts exchanges heartbeats before it serves clients.
#[test]
#[ignore = "full: deployment"]
fn member_that_accepts_a_connection_and_is_silent_is_not_healthy() {
    let members = Members::start(&newest(), 3, &[]);
    let [first, _, third] = &members.client_urls[..] else { unreachable!() };
    let silent = Proxy::filtering(third, |_, _| Action::Hold).url();
    // In the second run, the command timeout expires before the connection timeout.
    for flags in ["", " --command-timeout 3s"] {
        let line = format!(
            "member remove m2 --dry-run --endpoints {first} --endpoint-map {third}={silent}{flags}"
        );
        let plan = offline_line(&line).run().expect(5);
        assert!(plan.stdout_text().contains(", down: "), "{plan}");
    }
}
