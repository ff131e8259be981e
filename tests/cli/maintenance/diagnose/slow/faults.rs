//! Faults of disks, CPUs, links and clocks, alone and together.

use std::time::{Duration, UNIX_EPOCH};

use super::lab::{Lab, Link, causes, diagnose, expect_first, syncs};
use crate::support::{
    Action, Members, Proxy, Running, SlowDisk, free_url, installed, newest, versions, wait_for,
    words,
};

const DELAY: Link = Link::Delayed(Duration::from_millis(200));

/// As if TCP had to send a packet again, and more than once: for half a second of each 1.2 s,
/// nothing arrives.
fn lossy() -> Link {
    let millis = UNIX_EPOCH.elapsed().unwrap().as_millis() % 1200;
    Link::Delayed(Duration::from_millis(500_u64.saturating_sub(millis as u64)))
}

#[test]
#[ignore = "full, timed: incident"]
fn slow_disk_of_the_leader_is_found_in_each_minor_version() {
    for minor in 4..=7 {
        let version = installed(&[3, minor]);
        let lab = Lab::start(&version, 3, syncs(&version));
        let disk = lab.slow_disk(0, "120ms");
        let found = lab.diagnose("disk-slow-leader");
        expect_first(&found, "disk-slow m1", "move-leader");
        lab.remedy(&found, disk);
    }
}

#[test]
#[ignore = "full, timed: incident"]
fn slow_disk_of_a_follower_slows_only_its_clients() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let _disk = lab.slow_disk(2, "120ms");
    expect_first(
        &lab.diagnose("disk-slow-follower"),
        "disk-slow m3",
        "send clients to the other members",
    );
}

#[test]
#[ignore = "full, timed: incident"]
fn leader_is_not_moved_if_all_disks_are_slow() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let _disks = [0, 1, 2].map(|place| lab.slow_disk(place, "120ms"));
    let found = lab.diagnose("disk-slow-all");
    expect_first(&found, "disk-slow m1", "faster disk");
    assert!(!found.stdout_text().contains("move-leader"), "{found}");
}

#[test]
#[ignore = "full, timed: incident"]
fn hanging_disk_is_told_from_a_dead_member() {
    for version in versions() {
        let lab = Lab::start(&version, 3, syncs(&version));
        let _disk = lab.slow_disk(2, "3600s");
        lab.tool_at(0, "put other v").run().expect(0);
        lab.wait_until_reads_fail(2);
        expect_first(&lab.diagnose("disk-hangs"), "disk-hangs m3", "stop m3");
    }
}

#[test]
#[ignore = "full, timed: incident"]
fn stall_of_a_disk_is_found_afterwards() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let disk = lab.slow_disk(2, "1100ms");
    for _ in 0..2 {
        lab.tool_at(2, "put other v --command-timeout 1m").run().expect(0);
    }
    drop(disk);
    expect_first(&lab.diagnose("disk-stalled"), "disk-stalled m3", "more than a second");
}

#[test]
#[ignore = "full, timed: incident"]
fn cpu_limit_is_found_at_a_follower_and_at_the_leader() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let limit = lab.limit_cpu(2);
    expect_first(
        &lab.diagnose("cpu-follower"),
        "cpu-shortage m3",
        "send clients to the other members",
    );
    drop(limit);
    let limit = lab.limit_cpu(0);
    let found = lab.diagnose("cpu-leader");
    expect_first(&found, "cpu-shortage m1", "move-leader");
    lab.remedy(&found, limit);
}

#[test]
#[ignore = "full, timed: incident"]
fn cut_link_is_bypassed_by_the_member_that_reaches_both() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|from, to| if from != 1 && to != 1 { Link::Cut } else { Link::Good });
    lab.wait_for_metric(2, "etcd_server_has_leader", |it| it == 0.0);
    // m2 shows that it reaches m3 by a request for votes, which comes after 5 s at the latest in
    // this cluster.
    let found = lab.diagnose_with("link-cut", "--sample 6s");
    expect_first(&found, "link-cut m3", "move-leader m2");
    lab.remedy(&found, ());
}

#[test]
#[ignore = "full, timed: incident"]
fn blocked_peer_port_is_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|_, to| if to == 2 { Link::Cut } else { Link::Good });
    lab.wait_until_reads_fail(2);
    expect_first(
        &lab.diagnose("peer-port-blocked"),
        "peer-port-blocked m3",
        &lab.members.peer_urls[2],
    );
}

#[test]
#[ignore = "full, timed: incident"]
fn slow_link_is_found_at_a_follower_and_at_the_leader() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|from, to| if from == 2 || to == 2 { DELAY } else { Link::Good });
    expect_first(&lab.diagnose("peer-delay-follower"), "peer-delay m3", "round trip to the leader");
    lab.set_network(|from, to| if from == 0 || to == 0 { DELAY } else { Link::Good });
    let found = lab.diagnose("peer-delay-leader");
    expect_first(&found, "peer-delay m1", "move-leader");
    lab.remedy(&found, ());
}

#[test]
#[ignore = "full, timed: incident"]
fn lossy_link_is_found_at_a_follower_and_at_the_leader() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|from, to| if from == 2 || to == 2 { lossy() } else { Link::Good });
    let found = lab.diagnose_with("peer-loss-follower", "--sample 6s");
    expect_first(&found, "peer-loss m3", "reads through m3");
    lab.set_network(|from, to| if from == 0 || to == 0 { lossy() } else { Link::Good });
    let found = lab.diagnose_with("peer-loss-leader", "--sample 6s");
    expect_first(&found, "peer-loss m1", "move-leader");
    lab.remedy(&found, ());
}

#[test]
#[ignore = "full, timed: incident"]
fn clock_that_differs_from_the_majority_is_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    let urls = &lab.members.client_urls;
    let shifted = Proxy::filtering(&urls[2], |chunk, before| {
        // Changes the tens of the minutes in `Date: Sat, 26 Dec 2026 07:21:07 GMT`.
        let date = chunk.windows(6).position(|it| it == b"Date: ");
        if let Some(date) = date.filter(|_| before == 0) {
            chunk[date + 26] ^= 1;
        }
        Action::Forward
    });
    let flags = format!("--metrics-url {},{},{}", urls[0], urls[1], shifted.url());
    expect_first(&lab.diagnose_with("clock-drift", &flags), "clock-drift m3", "NTP");
}

#[test]
#[ignore = "full, timed: incident"]
fn defragmentation_is_told_from_a_dead_member() {
    let lab = Lab::start(&newest(), 3, &[]);
    // Its last step replaces the file.
    let _disk = SlowDisk::of_calls(lab.members.pid(2), "/^rename", "3600s");
    let _defragmentation = Running::start(lab.tool_at(2, "defrag --command-timeout 1h"));
    lab.wait_for_metric(2, "etcd_disk_defrag_inflight", |it| it == 1.0);
    expect_first(&lab.diagnose("defragmentation"), "defragmentation m3", "wait until");
}

#[test]
#[ignore = "full, timed: incident"]
fn three_faults_among_five_members_are_three_causes() {
    let lab = Lab::start(&newest(), 5, syncs(&newest()));
    let _disk = lab.slow_disk(1, "250ms");
    let _limit = lab.limit_cpu(2);
    lab.set_network(|from, to| if from == 4 || to == 4 { DELAY } else { Link::Good });
    let found = lab.diagnose("three-faults");
    let expected = ["disk-slow m2", "cpu-shortage m3", "peer-delay m5"];
    assert_eq!(causes(&found), expected, "{found}");
}

#[test]
#[ignore = "full, timed: incident"]
fn dead_member_does_not_hide_a_slow_disk() {
    let mut lab = Lab::start(&newest(), 3, syncs(&newest()));
    lab.members.kill(2);
    let _disk = lab.slow_disk(0, "120ms");
    let found = lab.diagnose("dead-member-and-slow-disk");
    assert_eq!(causes(&found), ["member-down m3", "disk-slow m1"], "{found}");
}

#[test]
#[ignore = "full, timed: incident"]
fn metrics_at_another_port_are_used_with_tls() {
    let mut members = Members::planned(3);
    let metrics = [(); 3].map(|()| free_url());
    for (place, url) in metrics.iter().enumerate() {
        members.client_urls[place] = members.client_urls[place].replace("http:", "https:");
        let flags = ["--auto-tls", "--listen-metrics-urls", url, "--unsafe-no-fsync=false"];
        members.start_one(place, &newest(), &flags);
    }
    let run = |line: &str| members.tool(words(&format!("{line} --insecure-skip-tls-verify"))).run();
    wait_for("the members", || run("endpoint health").code == 0);
    let _disk = SlowDisk::of(members.pid(1), "120ms");
    let flags = format!("--metrics-url {}", metrics.join(","));
    let found = diagnose("disk-slow-with-tls", &flags, run);
    expect_first(&found, "disk-slow m2", "syncing its log takes");
}

#[test]
#[ignore = "full, timed: incident"]
fn health_does_not_wait_for_a_follower_that_catches_up() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|from, to| if from == 2 || to == 2 { DELAY } else { Link::Good });
    let put = format!("put large --endpoints {}", lab.members.client_urls[0]);
    for _ in 0..100 {
        lab.tool(&put).stdin(vec![b'x'; 200_000]).run().expect(0);
    }
    lab.tool("health --deep --wait 1s --command-timeout 2s")
        .run_with_timeout(Duration::from_secs(15))
        .expect(6);
}
