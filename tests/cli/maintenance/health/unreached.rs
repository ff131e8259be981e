//! Clusters whose members serve clients only on their own machines, so that one can be reached.

use super::findings;
use crate::support::{
    Cluster, Finished, Members, free_url, newest, offline_line, require_etcd, wait_for, words,
};

const ADVICE: &str = "add --exclude members";
const CAVEAT: &str = "a failed voter may go unnoticed";

#[test]
#[ignore = "slow: starts three members, and kills one"]
fn accepted_members_hide_a_dead_voter_only_without_metrics_and_with_a_warning() {
    require_etcd(&[3, 6]);
    let mut members = Members::planned(3);
    let reachable = members.client_urls[0].clone();
    let metrics = free_url();
    for place in 0..3 {
        let http = if place == 0 { metrics.clone() } else { free_url() };
        let flags = ["--advertise-client-urls", &reachable, "--listen-client-http-urls", &http];
        members.start_one(place, &newest(), &flags);
    }
    wait_for("the members", || members.tool(words("endpoint health")).run().code == 0);
    wait_for("the leader", || members.tool(words("move-leader m2")).run().code == 0);
    let health = |flags: &str| -> Finished {
        let line = "health --members 3 --sample 0 --exclude versions,reads";
        offline_line(&format!("{line} --endpoints {reachable} {flags}")).run()
    };
    let with_metrics = format!("--exclude members --metrics-url {metrics}");

    let unknown = health("").expect(6);
    assert!(unknown.stdout_text().starts_with("unknown\n"), "{unknown}");
    assert!(unknown.stderr_text().contains(ADVICE), "{unknown}");
    assert!(!unknown.stdout_text().contains("--endpoint-map"), "{unknown}");
    assert_eq!(health("--fail-on critical").expect(0).stderr_text(), "");
    let blind = health("--exclude members").expect(0);
    assert!(blind.stderr_text().contains(CAVEAT), "{blind}");
    let connected = health(&with_metrics).expect(0);
    assert!(connected.stderr_text().contains("a frozen voter may go unnoticed"), "{connected}");

    members.kill(2);
    members.wait_for_log(0, 1, "peer became inactive");
    let blind = health("--exclude members").expect(0);
    assert!(blind.stderr_text().contains(CAVEAT), "{blind}");
    let noticed = health(&format!("{with_metrics} -o json")).expect(6);
    assert_eq!(findings(&noticed, "quorum")[0].0, "warn", "{noticed}");
    // Accepting the members would not help here.
    assert_eq!(health(&format!("--metrics-url {metrics}")).expect(6).stderr_text(), "");
}

#[test]
#[ignore = "full: the election takes ten seconds"]
fn unreached_member_is_up_although_heartbeats_are_rare() {
    let mut members = Members::planned(3);
    let unreachable = format!("--advertise-client-urls={}", free_url());
    // m1 wins the election, because the others wait much longer.
    let [short, long] = ["--election-timeout=10000", "--election-timeout=50000"];
    for (place, flags) in [&[short][..], &[long], &[long, &unreachable]].into_iter().enumerate() {
        members.start_one(place, &newest(), &[&["--heartbeat-interval=2000"], flags].concat());
    }
    wait_for("the members", || members.tool(words("endpoint health")).run().code == 0);

    // A run that only waits for a heartbeat misses the next one, which is 2 seconds later.
    let line = format!("member remove m2 --dry-run --endpoints {}", members.client_urls[0]);
    for _ in 0..4 {
        offline_line(&line).run().expect(0);
    }
}

#[test]
fn accepted_members_behind_the_grpc_proxy_get_a_warning() {
    let mut cluster = Cluster::start(&newest(), 1, &[]);
    let proxy = cluster.start_proxy(&newest(), &[]);
    let line = format!("health --sample 0 --exclude versions,reads,members --endpoints {proxy}");
    let blind = offline_line(&line).run().expect(0);
    assert!(blind.stderr_text().contains(CAVEAT), "{blind}");
}

#[test]
#[ignore = "slow: starts three members, and samples their metrics"]
fn member_that_is_out_of_reach_leads_through_diagnose_to_the_endpoint_map() {
    require_etcd(&[3, 6]);
    let mut members = Members::planned(3);
    let hidden_metrics = format!("--listen-client-http-urls={}", free_url());
    let unreachable = format!("--advertise-client-urls={}", free_url());
    members.start_one(0, &newest(), &[&hidden_metrics]);
    members.start_one(1, &newest(), &[]);
    members.start_one(2, &newest(), &[&unreachable]);
    wait_for("the members", || members.tool(words("endpoint health")).run().code == 0);
    let failure = |line: &str| {
        offline_line(&format!("{line} --endpoints {}", members.client_urls[0])).run().expect(6)
    };

    // Only the metrics of the leader show that m3 is up.
    for (leader, finding) in [("m2", "m3 is up"), ("m1", "m3 is not responding")] {
        wait_for("the leader", || members.tool(["move-leader", leader]).run().code == 0);
        let health = failure("health --sample 0");
        let line = health.stdout_text().lines().find(|line| line.contains(finding));
        assert!(
            line.is_some_and(|line| leader == "m2" || line.ends_with(" diagnose`")),
            "{health}"
        );
        let diagnosis = failure("diagnose --sample 2s");
        assert!(diagnosis.stdout_text().contains("--endpoint-map"), "{diagnosis}");
    }
}
