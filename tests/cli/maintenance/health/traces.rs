//! Commands that run every minute leave nothing in a sound cluster's log output, and only the
//! entries that they need in its raft log.

use std::fs;

use crate::support::{Layout, Site, Version, in_parallel, newest_since, offline, wait_for};

const LINES: [&str; 6] = [
    "health --sample 1s",
    "diagnose --sample 1s",
    "top --count 2 -i 500ms",
    "ping --cluster",
    "endpoint status --cluster",
    "endpoint health --cluster",
];

#[test]
#[ignore = "slow: runs six commands on two clusters"]
fn monitoring_leaves_no_trace() {
    let version = newest_since(&[3, 7]);
    in_parallel(&[Layout::Kubeadm, Layout::PrefixUser], |layout| {
        // A server's request for a certificate comes at another point of a TLS 1.2 handshake.
        let site = Site::start_with(*layout, &version, "--tls-max-version=TLS1.2");
        wait_for_last_entry(&site, &version);
        let rejected_before = rejected_connections(&site);

        for line in LINES {
            let before = RaftLog::of(&site);
            let finished = site.run(line);
            // A busy machine can make the verdict worse.
            assert!(matches!(finished.code, 0 | 6), "{finished}");
            let after = RaftLog::of(&site);

            let mut allowed = after.logins - before.logins;
            if line.starts_with("diagnose") || line.starts_with("endpoint health") {
                allowed += after.alarm_lists - before.alarm_lists;
            } else if line.starts_with("health --sample") {
                allowed += 1.0;
            }
            let added = after.entries - before.entries;
            assert!(added <= allowed, "{line} has added {added} entries, not {allowed}");
        }

        if *layout == Layout::Kubeadm {
            // The probes still get the peer certificates, which would otherwise be `unknown`.
            let health = site.run("health --sample 0 -o json");
            let certificates = super::findings(&health, "certificates");
            assert!(certificates.iter().all(|(level, _)| level == "ok"), "{health}");
        }
        assert_eq!(rejected_connections(&site), rejected_before);
        for place in 0..3 {
            let log = site.members.log(place);
            let diagnosis = offline(["diagnose", "--log", log.to_str().unwrap()]).run();
            assert!(!diagnosis.stdout_text().contains("certificate"), "{diagnosis}");
        }
    });
}

/// Waits until the cluster has agreed on its version, which is the last entry of its start.
fn wait_for_last_entry(site: &Site, version: &Version) {
    let name = format!("etcd_cluster_version{{cluster_version=\"3.{}\"}}", version.minor());
    wait_for("the version of the cluster", || site.sum_of_metric(&[&name]) == 3.0);
}

fn rejected_connections(site: &Site) -> Vec<String> {
    let mut lines = Vec::new();
    for place in 0..3 {
        let log = fs::read_to_string(site.members.log(place)).unwrap();
        lines.extend(log.lines().filter(|it| it.contains("rejected connection")).map(String::from));
    }
    lines
}

/// The length of the raft log, and the numbers of the calls that are expected to add to it.
struct RaftLog {
    entries: f64,
    logins: f64,
    /// `diagnose` times this call as a write, and `endpoint health` needs its result.
    alarm_lists: f64,
}

impl RaftLog {
    fn of(site: &Site) -> Self {
        let committed = |place| site.metric(place, "etcd_server_proposals_committed_total");
        let calls = |method| site.sum_of_metric(&["grpc_server_started_total", method]);
        Self {
            entries: (0..3).map(committed).fold(0.0, f64::max),
            logins: calls("grpc_method=\"Authenticate\""),
            alarm_lists: calls("grpc_method=\"Alarm\""),
        }
    }
}
