//! Separate servers with the same IDs, and one server with several addresses.

use std::time::Duration;

use crate::support::{
    Action, Finished, Members, Proxy, Running, free_url, newest, require_etcd, words,
};

/// A cluster of one member with the IDs of all others here: they come from the token and the peer
/// URLs.
fn copy(flags: &[&str]) -> Members {
    let same = [
        "--initial-cluster=m1=http://127.0.0.1:1",
        "--initial-advertise-peer-urls=http://127.0.0.1:1",
    ];
    Members::start(&newest(), 1, &[&same, flags].concat())
}

fn run(server: &Members, line: &str) -> Finished {
    server.tool(words(line)).run()
}

const SEPARATE: &str = "are separate servers with the same IDs";

#[test]
fn servers_with_the_same_ids_are_not_one_healthy_member() {
    let [one, two] = [(); 2].map(|()| copy(&[]));
    let both = format!("--endpoints {},{}", one.client_urls[0], two.client_urls[0]);
    let run_on_both = |line: &str| run(&one, &format!("{line} {both}"));
    // The revisions are equal.
    run(&one, "put k one").expect(0);
    run(&two, "put k two").expect(0);
    let health = run_on_both("health --sample 0 --deep --fail-on critical").expect(6);
    for text in [SEPARATE, "different data"] {
        assert!(health.stdout_text().contains(text), "{health}");
    }
    assert!(!health.stderr_text().contains(SEPARATE), "{health}");
    for line in ["space", "top -i 100ms -c 2 --no-writes"] {
        let warned = run_on_both(line).expect(0);
        assert_eq!(warned.stderr_text().matches(SEPARATE).count(), 1, "{warned}");
    }
    run_on_both("endpoint hashkv --compare --cluster").expect(6);
    let done = run_on_both("defrag -o jsonl").expect(0);
    assert_eq!(done.stdout_text().lines().count(), 2, "{done}");
}

#[test]
#[ignore = "needs: etcd 3.6 or later"]
fn copies_without_metrics_are_found_by_their_data_and_revisions() {
    require_etcd(&[3, 6]);
    let without_metrics = |()| copy(&[&format!("--listen-client-http-urls={}", free_url())]);
    let [one, two] = [(); 2].map(without_metrics);
    let both = format!("--endpoints {},{}", one.client_urls[0], two.client_urls[0]);
    run(&one, "put k one").expect(0);
    run(&two, "put k two").expect(0);
    let is_note = |line: &str| line.starts_with("note: ") && line.ends_with(" health --deep`");
    let upgrade = run(&one, &format!("upgrade check --to {} {both}", newest())).expect(0);
    assert!(upgrade.stdout_text().lines().any(is_note), "{upgrade}");
    let planned = run(&one, &format!("defrag --dry-run {both}")).expect(0);
    let skipped = format!("skipping {}: ", two.client_urls[0]);
    assert!(planned.stderr_text().contains(&skipped), "{planned}");
    // `health` comes last, because its write adds an entry to the log of one copy only.
    let open = run(&one, &format!("health --sample 0 {both}")).expect(0);
    assert!(open.stdout_text().lines().any(is_note), "{open}");
    let deep = run(&one, &format!("health --sample 0 --deep {both}")).expect(6);
    assert!(deep.stdout_text().contains("different data"), "{deep}");
    for _ in 0..3 {
        run(&two, "put k more").expect(0);
    }
    let health = run(&one, &format!("health --sample 0 {both}")).expect(6);
    assert!(health.stdout_text().contains(SEPARATE), "{health}");
}

#[test]
fn addresses_of_one_busy_server_are_no_copies() {
    let server = copy(&[]);
    let own = &server.client_urls[0];
    let (name, forward) = (own.replace("127.0.0.1", "localhost"), Proxy::balancing(&[own]));
    let all = format!("--endpoints {own},{name},{}", forward.url());
    let _writer = Running::start(server.tool(words("bench put --clients 1 --duration 60s")));
    for _ in 0..3 {
        let health = run(&server, &format!("health --sample 0 --deep -o json {all}"));
        assert_eq!(super::problems(&health), [""; 0], "{health}");
    }
    let planned = run(&server, &format!("defrag --dry-run -o jsonl {all}")).expect(0);
    assert_eq!(planned.stdout_text().lines().count(), 1, "{planned}");
}

#[test]
fn endpoint_without_a_status_is_named() {
    let (server, closed) = (copy(&[]), free_url());
    let both = format!("--endpoints {},{closed}", server.client_urls[0]);
    for line in
        ["health --sample 0 --deep --fail-on critical", "endpoint hashkv --compare --cluster"]
    {
        let checked = run(&server, &format!("{line} {both}")).expect(0);
        let warning = format!("warning: {closed} did not return its status: ");
        assert!(checked.stderr_text().contains(&warning), "{checked}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn data_is_unknown_if_a_slow_endpoint_of_a_member_returns_no_hash() {
    let server = copy(&[]);
    let own = &server.client_urls[0];
    let hash = run(&server, "endpoint hashkv --compare -o json").expect(0).json();
    let mut hash = hash["endpoints"][0]["hash"]["hash"].as_u64().unwrap();
    // The hash as a varint of protobuf.
    let mut encoded = Vec::new();
    while hash >= 0x80 {
        encoded.push(u8::try_from(hash & 0x7f).unwrap() | 0x80);
        hash >>= 7;
    }
    let version = newest().to_string().into_bytes();
    let slow = Proxy::filtering(own, move |chunk, _| {
        let has = |text: &[u8]| chunk.windows(text.len()).any(|it| it == text);
        if has(&version) {
            // The survey waits for half of the timeout.
            std::thread::sleep(Duration::from_millis(1100));
        }
        if has(&encoded) { Action::Hold } else { Action::Forward }
    });
    let both = format!("--endpoints {own},{} --command-timeout 2s", slow.url());
    let deep = run(&server, &format!("health --sample 0 --deep -o json {both}")).expect(6);
    assert_eq!(super::problems(&deep), ["unknown data"], "{deep}");
}
