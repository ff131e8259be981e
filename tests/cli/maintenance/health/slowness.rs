//! Slow links and slow disks: the finding names the cause that was measured.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::sleep;
use std::time::Duration;

use super::findings;
use crate::support::{
    Finished, Members, Proxy, SlowDisk, SlowProxy, both, installed, newest, offline_line,
    require_etcd_flag, wait_for, words,
};

fn has(health: &Finished, check: &str, level: &str, start: &str) -> bool {
    let mut found = findings(health, check).into_iter();
    found.any(|(of, message)| of == level && message.starts_with(start))
}

/// Three members that reach each other through proxies, which call `wait` with the place of their
/// member. `flags` are for etcd. m1 leads.
fn relayed(flags: &[&str], wait: impl Fn(usize) + Clone + Send + 'static) -> Members {
    let mut members = Members::planned(3);
    let listening = members.peer_urls.clone();
    for (place, url) in members.peer_urls.iter_mut().enumerate() {
        let wait = wait.clone();
        *url = Proxy::gated(url, move |_| wait(place)).url();
    }
    for (place, url) in listening.iter().enumerate() {
        members.start_one(place, &newest(), &[&["--listen-peer-urls", url], flags].concat());
    }
    for line in ["endpoint health", "move-leader m1"] {
        wait_for(line, || members.tool(words(line)).run().code == 0);
    }
    members
}

#[test]
#[ignore = "full, timed: incident"]
fn slow_network_is_a_warning_also_beside_a_disk_that_cannot_explain_it() {
    require_etcd_flag("--unsafe-no-fsync");
    let is_slow = Arc::new(AtomicBool::new(false));
    let slows = Arc::clone(&is_slow);
    let members = relayed(&["--unsafe-no-fsync=false"], move |_| {
        if slows.load(Ordering::SeqCst) {
            sleep(Duration::from_millis(90));
        }
    });
    is_slow.store(true, Ordering::SeqCst);
    let health = members.tool(words("health --sample 3s -o json")).run();
    assert!(has(&health, "network", "warn", "m1 takes about "), "{health}");

    let _disk = SlowDisk::of(members.pid(2), "30ms");
    let writes = || (0..12).for_each(|_| drop(members.tool(["put", "k", "v"]).run()));
    let (health, ()) = both(|| members.tool(words("health --sample 4s -o json")).run(), writes);
    assert!(has(&health, "disk", "note", "m3 takes "), "{health}");
    assert!(has(&health, "network", "warn", "m1 takes about "), "{health}");
}

#[test]
#[ignore = "full: faults and timeouts"]
fn member_without_a_leader_does_not_count_the_requests_of_the_check() {
    let is_cut = Arc::new(AtomicBool::new(false));
    let cuts = Arc::clone(&is_cut);
    // A member receives on the connections that it has opened: m3 gets nothing from m1.
    let members = relayed(&[], move |place| {
        while place != 1 && cuts.load(Ordering::SeqCst) {
            sleep(Duration::from_millis(50));
        }
    });
    is_cut.store(true, Ordering::SeqCst);
    wait_for("a member without a leader", || {
        let health = members.tool(words("health -o json")).run();
        let is_cut = findings(&health, "members").iter().any(|it| it.1.ends_with("has no leader"));
        assert!(!has(&health, "requests", "critical", ""), "{health}");
        is_cut
    });
    is_cut.store(false, Ordering::SeqCst);
}

/// Three members that sync their disks, as etcd 3.4 always does. m1 leads.
fn syncing() -> Members {
    let members = Members::start(&installed(&[3, 4]), 3, &[]);
    wait_for("the leader", || members.tool(words("move-leader m1")).run().code == 0);
    members
}

#[test]
#[ignore = "full, timed: incident"]
fn slow_disk_of_the_leader_is_a_warning() {
    let members = syncing();
    let _disk = SlowDisk::of(members.pid(0), "80ms");
    let writes = || (0..24).for_each(|_| drop(members.tool(["put", "k", "v"]).run()));
    let (health, ()) = both(|| members.tool(words("health -o json")).run(), writes);
    assert!(!has(&health, "network", "warn", "m1 takes about "), "{health}");
    assert!(has(&health, "disk", "warn", "m1 is the leader, but takes "), "{health}");
}

#[test]
#[ignore = "slow, timed: verdict on the speed"]
fn leader_is_a_warning_although_all_disks_are_equally_slow() {
    let members = syncing();
    let _disks = [0, 1, 2].map(|place| SlowDisk::of(members.pid(place), "80ms"));
    let writes = || (0..24).for_each(|_| drop(members.tool(["put", "k", "v"]).run()));
    let (health, ()) = both(|| members.tool(words("health -o json")).run(), writes);
    assert!(has(&health, "disk", "warn", "m1 usually takes more than "), "{health}");
}

#[test]
#[ignore = "slow: waits for two timeouts"]
fn idle_cluster_whose_disks_hang_is_unhealthy() {
    let members = syncing();
    let _disks = [0, 1, 2].map(|place| SlowDisk::of(members.pid(place), "600s"));
    let line = "health --exclude versions,disk,requests,reads --fail-on critical -o json";
    let health = members.tool(words(line)).run().expect(6);
    assert!(has(&health, "quorum", "critical", ""), "{health}");
}

#[test]
#[ignore = "slow: waits for a timeout"]
fn unconfirmed_write_is_a_warning_only_if_another_voter_confirms_one() {
    for (size, verdict) in [(1, "unhealthy"), (3, "degraded")] {
        let members = Members::start(&newest(), size, &[]);
        wait_for("the leader", || members.tool(words("move-leader m1")).run().code == 0);
        let proxy =
            SlowProxy::delaying(&members.client_urls[0], &["Alarm"], Duration::from_mins(10));
        let url = format!("http://{}", proxy.endpoint());
        let map = format!("{}={url}", members.client_urls[0]);
        let line = format!(
            "health --sample 0 --exclude versions -o json --endpoints {url} --endpoint-map {map}"
        );
        let health = offline_line(&line).run().expect(6);
        assert_eq!(health.json()["verdict"], verdict, "{health}");
        assert!(health.stdout_text().contains(" write"), "{health}");
    }
}

#[test]
#[ignore = "slow: waits for a slow sync"]
fn sync_that_outlasts_the_sample_is_critical() {
    let members = syncing();
    let _disks = [0, 1, 2].map(|place| SlowDisk::of(members.pid(place), "1500ms"));
    let line = "health --sample 200ms --command-timeout 30s -o json";
    let health = members.tool(words(line)).run().expect(6);
    assert!(has(&health, "disk", "critical", ""), "{health}");
}

#[test]
#[ignore = "full: older etcd"]
fn commands_end_if_the_disk_of_a_follower_hangs() {
    let members = syncing();
    let _disk = SlowDisk::of(members.pid(2), "600s");
    let at = |place: usize, line: &str| {
        offline_line(&format!("{line} --endpoints {}", members.client_urls[place])).run()
    };
    wait_for("the disk to hang", || {
        at(0, "put k v").expect(0);
        at(2, "get k --command-timeout 1s").code != 0
    });
    let (health, get) = both(|| at(0, "health --sample 0"), || at(2, "get k"));
    assert!(health.expect(6).stdout_text().starts_with("degraded\n"));
    get.expect(3);
}
