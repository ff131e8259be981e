//! Requests get their time while they make progress, and lose it when their member freezes.

use std::time::Duration;

use rustix::process::Signal;

use crate::support::{
    AUTO_TLS, Cluster, LARGE, Link, Member, Program, Running, count_keys, in_parallel, newest,
    offline_line, signal, successful_calls, wait_for, write_large,
};

const ROUND_TRIP: Duration = Duration::from_millis(200);

/// The program behind a link of its own, with this rate in bytes per second.
fn distant(cluster: &Cluster, rate: Option<u64>, line: &str) -> Program {
    let link = Link::new(&cluster.endpoints[0], ROUND_TRIP, rate);
    offline_line(&format!("{line} --endpoints {}", link.address()))
}

#[test]
#[ignore = "slow: each command takes longer than the timeout of a request"]
fn commands_outlast_the_timeout_while_their_requests_make_progress() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    write_large(&cluster, "from/");
    let permissions: String = (0..30).map(|number| format!(" --read p{number}/")).collect();
    let many_requests = format!("user add shop --no-password --yes {permissions}");
    let value = vec![b'x'; 1_400_000];

    in_parallel(&["requests", "copy", "upload", "download"], |case| {
        let program = match *case {
            "requests" => distant(&cluster, None, &many_requests),
            "copy" => distant(&cluster, Some(1_000_000), "copy from/ to/ --yes"),
            "upload" => distant(&cluster, Some(200_000), "put large").stdin(value.clone()),
            // A transaction's response comes in one message.
            _ => distant(&cluster, Some(1_500_000), "txn").stdin("\nget from/ --prefix\n\n\n"),
        };
        let finished = program.run().expect(0);
        assert!(!finished.stderr_text().contains("frozen"), "{case}: {}", finished.stderr_text());
    });
    assert_eq!(count_keys(&cluster, "to/"), LARGE.len() as u64);
}

#[test]
#[ignore = "slow: the upload takes longer than the timeout of a request"]
fn large_upload_shows_progress_over_tls() {
    let member = Member::start(&newest(), &[AUTO_TLS]);
    let link = Link::new(&member.url, ROUND_TRIP, Some(150_000));
    let endpoint = format!("https://{}", link.address());
    let put = member.tool(["put", "large", "--endpoints", &endpoint]).stdin(vec![b'x'; 1_300_000]);
    let finished = put.run().expect(0);
    assert!(!finished.stderr_text().contains("frozen"), "{finished}");
}

#[test]
#[ignore = "slow: takes a sample over a narrow link"]
fn metrics_are_small_enough_for_a_narrow_link() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let link = Link::new(&cluster.endpoints[0], ROUND_TRIP, Some(30_000));
    let [advertised, near_end] = [&cluster.endpoints[0], &link.address()];
    let flags = format!("--endpoints {near_end} --endpoint-map {advertised}={near_end}");
    let health = offline_line(&format!("health --sample 1s -o json {flags}")).run();
    assert!(health.stdout_text().contains("failed proposals per second"), "{health}");
}

#[test]
#[ignore = "slow: connects over a distant link"]
fn default_dial_timeout_grows_with_the_round_trip() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let first = Link::new(&cluster.endpoints[0], Duration::from_millis(500), None).address();
    // Connecting over this link takes two round trips, which is longer than the default limit.
    let second = Link::new(&cluster.endpoints[0], Duration::from_millis(1100), None).address();
    let map = format!("{}={second}", cluster.endpoints[0]);
    let line = format!("endpoint status --cluster --endpoints {first} --endpoint-map {map}");
    offline_line(&line).run().expect(0);
    offline_line(&format!("{line} --dial-timeout 2s")).run().expect(3);
}

#[test]
#[ignore = "slow: waits for the timeout of a request"]
fn member_that_freezes_during_a_transfer_is_noticed() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    write_large(&cluster, "from/");
    let before = successful_calls(&cluster, "Txn");
    let mut copy = Running::start(distant(&cluster, Some(1_000_000), "copy from/ to/ --yes"));
    wait_for("the first writes", || successful_calls(&cluster, "Txn") > before + 1);

    signal(cluster.pids[0], Signal::STOP);
    copy.wait_for_stderr("frozen");
    signal(cluster.pids[0], Signal::CONT);
}
