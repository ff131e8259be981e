//! Findings from the members' metrics.

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::sleep;
use std::time::Duration;

use rustix::process::Signal;

use super::{expect, findings};
use crate::support::{
    Cluster, Link, Members, Running, SLOW_ELECTIONS, both, free_url, in_parallel, newest,
    offline_line, require_etcd, run, signal, tool, versions, wait_for, words,
};

/// Starts a load that runs until the return value is dropped.
fn busy(cluster: &Cluster, flags: &str) -> Running {
    let line = format!("bench put --duration 1m {flags}");
    let writer = Running::start(tool(cluster, words(&line)));
    wait_for("the first write", || {
        run(cluster, "get /etcdtool-bench/ --prefix --limit 1 --exit-code").code == 0
    });
    writer
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn rates_and_percentiles_are_those_during_the_sample() {
    in_parallel(&versions(), |version| {
        let syncs = "--etcd-arg=--unsafe-no-fsync=false";
        let cluster = Cluster::start(version, 3, &[syncs]);
        let idle = run(&cluster, "health --sample 0 -o json");
        assert!(findings(&idle, "disk").is_empty(), "{idle}");
        let _writer = busy(&cluster, "--clients 10");
        let health = run(&cluster, "health --sample 1s -o json");
        let disk = findings(&health, "disk");
        let is_shown = |text: &str| disk.iter().any(|(_, message)| message.contains(text));
        assert!(is_shown(" to commit to its database (99th percentile)"), "{health}");
        assert!(is_shown(" to sync its log to disk (99th percentile)"), "{health}");
        assert!(findings(&health, "requests")[1].1.contains(" requests"), "{health}");
        assert!(findings(&health, "clock")[0].1.contains(" differ by less than "), "{health}");
    });
}

#[test]
#[ignore = "full: many cases"]
fn fast_growth_and_failed_requests_are_found() {
    let quota = "--etcd-arg=--quota-backend-bytes=134217728";
    let cluster = Cluster::start(&newest(), 1, &[quota]);
    let _writer = busy(&cluster, "--clients 20 --value-size 20000");
    let health = || run(&cluster, "health --sample 500ms -o json");
    wait_for("growth", || {
        let found = findings(&health(), "space");
        let is_growth = |(level, message): &(String, String)| {
            level == "warn" && message.contains("and will run out in ")
        };
        found.iter().any(is_growth)
    });
    // Then the quota is used up, and every write fails.
    wait_for("failed requests", || {
        let found = findings(&health(), "requests");
        found.iter().any(|(level, message)| {
            level == "critical" && message.ends_with(", most often Put with ResourceExhausted")
        })
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn repeated_leader_changes_are_a_warning() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let stable = run(&cluster, "health --sample 0 --exclude versions -o json").expect(0);
    expect(&stable, "leader", "ok", " is the leader in term ");
    for member in ["m1", "m2", "m3", "m1", "m2"] {
        let line = format!("move-leader {member}");
        wait_for("the new leader", || run(&cluster, &line).code == 0);
    }
    let changed = run(&cluster, "health --sample 0 --exclude versions -o json").expect(6);
    expect(&changed, "leader", "warn", " leader changes");
    let leader = &changed.json()["findings"][0];
    assert!(leader["since"].as_str().unwrap().ends_with('Z'), "{leader}");
    let (during, _) = both(
        || run(&cluster, "health --sample 2s -o json"),
        || {
            for member in ["m3", "m1"] {
                std::thread::sleep(std::time::Duration::from_millis(600));
                run(&cluster, &format!("move-leader {member}"));
            }
        },
    );
    for text in [" leader change", " within 2 s"] {
        expect(&during, "leader", "warn", text);
    }
}

#[test]
#[ignore = "needs: etcd 3.6 or later"]
fn closed_metrics_are_unknown_and_can_be_named() {
    require_etcd(&[3, 6]);
    let [http, metrics] = [free_url(), free_url()];
    let flags =
        [format!("--listen-client-http-urls={http}"), format!("--listen-metrics-urls={metrics}")];
    let member = Members::start(&newest(), 1, &[&flags[0], &flags[1]]);
    let line = "health --sample 100ms -o json";
    let closed = member.tool(words(line)).run().expect(0);
    expect(&closed, "metrics", "unknown", "m1 did not return metrics: ");
    expect(&closed, "metrics", "unknown", "pass --metrics-url");
    assert_eq!(closed.json()["verdict"], "healthy");
    let line = format!("{line} --metrics-url {metrics}");
    let open = member.tool(words(&line)).run().expect(0);
    assert!(findings(&open, "metrics").is_empty(), "{open}");
    assert!(!findings(&open, "requests").is_empty(), "{open}");
    let other = Cluster::start(&newest(), 1, &[]);
    let wrong = run(&other, &line).expect(0);
    expect(&wrong, "metrics", "unknown", "no --metrics-url serves");
}

#[test]
#[ignore = "needs: etcd 3.6 or later"]
fn port_without_metrics_gets_ten_attempts_only_once() {
    require_etcd(&[3, 6]);
    let mut members = Members::planned(1);
    let link = Link::new(&members.client_urls[0], Duration::ZERO, None);
    let url = format!("http://{}", link.address());
    let flags = ["--advertise-client-urls", &url, "--listen-client-http-urls", &free_url()];
    members.start_one(0, &newest(), &flags);
    members.tool(words("get k --wait-for-server 60s")).run().expect(0);

    offline_line(&format!("defrag --endpoints {url}")).run().expect(0);
    assert!(link.connections() < 30, "{} connections", link.connections());
}

#[test]
#[ignore = "full: faults and timeouts"]
fn leader_without_cpu_is_found() {
    let cluster = Cluster::start(&newest(), 3, &[SLOW_ELECTIONS]);
    wait_for("the leader", || run(&cluster, "move-leader m1").code == 0);
    // It runs for a small part of the time.
    let (is_done, pid) = (AtomicBool::new(false), cluster.pids[0]);
    let throttle = || {
        while !is_done.load(Ordering::SeqCst) {
            signal(pid, Signal::STOP);
            sleep(Duration::from_millis(600));
            signal(pid, Signal::CONT);
            sleep(Duration::from_millis(30));
        }
    };
    let health = || {
        wait_for("the finding", || {
            let health = run(&cluster, "health --sample 5s -o json --command-timeout 30s");
            let found = findings(&health, "cpu");
            matches!(&found[..], [(level, message)] if level == "warn"
                && message.starts_with("m1 is the leader, but is short of CPU"))
        });
        is_done.store(true, Ordering::SeqCst);
    };
    both(health, throttle);
}

/// Leaves 105 MiB of keys in a database file that is more than twice as large.
pub(super) fn free_most_pages(cluster: &Cluster) {
    let value = vec![b'x'; 1 << 20];
    let keys = |name: &str, count: usize| {
        let name = name.to_owned();
        (0..count).map(move |number| format!("{name}/{number}").into_bytes())
    };
    crate::support::write_keys(cluster, keys("kept", 105), &value);
    crate::support::write_keys(cluster, keys("deleted", 125), &value);
    run(cluster, "del deleted/ --prefix --yes").expect(0);
    run(cluster, "compaction --latest --yes").expect(0);
    wait_for("the compaction", || {
        // Pages become free with the next writes.
        run(cluster, "put k v").expect(0);
        findings(&run(cluster, "health --sample 0 -o json"), "fragmentation")[0].0 != "ok"
    });
}

#[test]
#[ignore = "full: size"]
fn large_unused_part_of_a_database_is_a_warning_from_half_of_the_quota() {
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=450000000"]);
    free_most_pages(&cluster);
    let health = run(&cluster, "health --sample 0 -o json").expect(6);
    expect(&health, "fragmentation", "warn", " database file");
    run(&cluster, "defrag --cluster").expect(0);
    run(&cluster, "health --sample 0 --exclude versions").expect(0);
}
