//! Faults of disks, CPUs, links and clocks, alone and together.

use std::time::Duration;

use super::lab::{Lab, Link, causes, first_cause, syncs};
use crate::support::{
    Action, Members, Proxy, Running, SlowDisk, free_url, installed, newest, versions, wait_for,
    words,
};

const DELAY: Link = Link::Delayed(Duration::from_millis(200));

/// As if TCP had to send one of 40 packets again, and more than once.
fn lossy() -> Link {
    if fastrand::u8(..40) == 0 {
        Link::Delayed(Duration::from_millis(600))
    } else {
        Link::Good
    }
}

#[test]
#[ignore = "make test-incidents"]
fn slow_disk_of_the_leader_is_found_in_each_minor_version() {
    for minor in 4..=7 {
        let version = installed(&[3, minor]);
        let lab = Lab::start(&version, 3, syncs(&version));
        let disk = lab.slow_disk(0, "120ms");
        let found = lab.first_cause("disk-slow", "m1", "move-leader");
        lab.remedy(&found, disk);
    }
}

#[test]
#[ignore = "make test-incidents"]
fn slow_disk_of_a_follower_slows_only_its_clients() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let _disk = lab.slow_disk(2, "120ms");
    lab.first_cause("disk-slow", "m3", "send clients to the other members");
}

#[test]
#[ignore = "make test-incidents"]
fn leader_is_not_moved_if_all_disks_are_slow() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let _disks = [0, 1, 2].map(|place| lab.slow_disk(place, "120ms"));
    let found = lab.first_cause("disk-slow", "m1", "faster disk");
    assert!(!found.stdout_text().contains("move-leader"), "{found}");
}

#[test]
#[ignore = "make test-incidents"]
fn hanging_disk_is_told_from_a_dead_member() {
    for version in versions() {
        let lab = Lab::start(&version, 3, syncs(&version));
        let _disk = lab.slow_disk(2, "3600s");
        lab.tool_at(0, "put other v").run();
        lab.first_cause("disk-hangs", "m3", "stop m3");
    }
}

#[test]
#[ignore = "make test-incidents"]
fn stall_of_a_disk_is_found_afterwards() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let disk = lab.slow_disk(2, "1100ms");
    for _ in 0..2 {
        lab.tool_at(2, "put other v --command-timeout 1m")
            .run()
            .expect(0);
    }
    drop(disk);
    lab.first_cause("disk-stalled", "m3", "more than a second");
}

#[test]
#[ignore = "make test-incidents"]
fn cpu_limit_is_found_at_a_follower_and_at_the_leader() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let limit = lab.limit_cpu(2);
    lab.first_cause("cpu-shortage", "m3", "send clients to the other members");
    drop(limit);
    let limit = lab.limit_cpu(0);
    let found = lab.first_cause("cpu-shortage", "m1", "move-leader");
    lab.remedy(&found, limit);
}

#[test]
#[ignore = "make test-incidents"]
fn cut_link_is_bypassed_by_the_member_that_reaches_both() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|from, to| {
        if from != 1 && to != 1 {
            Link::Cut
        } else {
            Link::Good
        }
    });
    let found = lab.first_cause("link-cut", "m3", "move-leader m2");
    lab.remedy(&found, ());
}

#[test]
#[ignore = "make test-incidents"]
fn blocked_peer_port_is_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|_, to| if to == 2 { Link::Cut } else { Link::Good });
    lab.first_cause("peer-port-blocked", "m3", &lab.members.peer_urls[2]);
}

#[test]
#[ignore = "make test-incidents"]
fn slow_link_is_found_at_a_follower_and_at_the_leader() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|from, to| {
        if from == 2 || to == 2 {
            DELAY
        } else {
            Link::Good
        }
    });
    lab.first_cause("peer-delay", "m3", "round trip to the leader");
    lab.set_network(|from, to| {
        if from == 0 || to == 0 {
            DELAY
        } else {
            Link::Good
        }
    });
    let found = lab.first_cause("peer-delay", "m1", "move-leader");
    lab.remedy(&found, ());
}

#[test]
#[ignore = "make test-incidents"]
fn lossy_link_is_found_at_a_follower_and_at_the_leader() {
    let lab = Lab::start(&newest(), 3, &[]);
    lab.set_network(|from, to| {
        if from == 2 || to == 2 {
            lossy()
        } else {
            Link::Good
        }
    });
    let diagnose = || lab.tool("diagnose --sample 6s -o json").run();
    first_cause(diagnose, "peer-loss", "m3", "reads through m3");
    lab.set_network(|from, to| {
        if from == 0 || to == 0 {
            lossy()
        } else {
            Link::Good
        }
    });
    let found = first_cause(diagnose, "peer-loss", "m1", "move-leader");
    lab.remedy(&found, ());
}

#[test]
#[ignore = "make test-incidents"]
fn clock_that_differs_from_the_majority_is_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    let urls = &lab.members.client_urls;
    let shifted = Proxy::filtering(&urls[2], |piece, before| {
        // Changes the tens of the minutes in `Date: Sat, 26 Dec 2026 07:21:07 GMT`.
        let date = piece.windows(6).position(|it| it == b"Date: ");
        if let Some(date) = date.filter(|_| before == 0) {
            piece[date + 26] ^= 1;
        }
        Action::Forward
    });
    let line = format!(
        "diagnose -o json --metrics-url {},{},{}",
        urls[0],
        urls[1],
        shifted.url()
    );
    first_cause(|| lab.tool(&line).run(), "clock-drift", "m3", "NTP");
}

#[test]
#[ignore = "make test-incidents"]
fn defragmentation_is_told_from_a_dead_member() {
    let lab = Lab::start(&newest(), 3, &[]);
    // Its last step replaces the file.
    let _disk = SlowDisk::of_calls(lab.members.pid(2), "/^rename", "3600s").unwrap();
    let _defragmentation = Running::start(lab.tool_at(2, "defrag --command-timeout 1h"));
    lab.first_cause("defragmentation", "m3", "wait until");
}

#[test]
#[ignore = "make test-incidents"]
fn three_faults_among_five_members_are_three_causes() {
    let lab = Lab::start(&newest(), 5, syncs(&newest()));
    let _disk = lab.slow_disk(1, "250ms");
    let _limit = lab.limit_cpu(2);
    lab.set_network(|from, to| {
        if from == 4 || to == 4 {
            DELAY
        } else {
            Link::Good
        }
    });
    wait_for("all causes", || {
        let found = causes(&lab.first_cause("disk-slow", "m2", ""));
        found.starts_with(&["disk-slow m2", "cpu-shortage m3", "peer-delay m5"].map(String::from))
    });
}

#[test]
#[ignore = "make test-incidents"]
fn dead_member_does_not_hide_a_slow_disk() {
    let mut lab = Lab::start(&newest(), 3, syncs(&newest()));
    lab.members.kill(2);
    let _disk = lab.slow_disk(0, "120ms");
    wait_for("both causes", || {
        let found = lab.first_cause("member-down", "m3", "");
        causes(&found).get(1).is_some_and(|it| it == "disk-slow m1")
    });
}

#[test]
#[ignore = "make test-incidents"]
fn metrics_at_another_port_are_used_with_tls() {
    let mut members = Members::planned(3);
    let metrics = [(); 3].map(|()| free_url());
    for (place, url) in metrics.iter().enumerate() {
        members.client_urls[place] = members.client_urls[place].replace("http:", "https:");
        let flags = [
            "--auto-tls",
            "--listen-metrics-urls",
            url,
            "--unsafe-no-fsync=false",
        ];
        members.start_one(place, &newest(), &flags);
    }
    let run = |line: &str| {
        members
            .tool(words(&format!("{line} --insecure-skip-tls-verify")))
            .run()
    };
    wait_for("the members", || run("endpoint health").code == 0);
    let _disk = SlowDisk::of(members.pid(1), "120ms").unwrap();
    let line = format!("diagnose -o json --metrics-url {}", metrics.join(","));
    first_cause(|| run(&line), "disk-slow", "m2", "a sync of its log takes");
}
