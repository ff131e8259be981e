//! A member without a leader refuses a login, which shows nothing about the other members.

use crate::support::{
    Members, Running, both, in_parallel, metric, newest, offline_line, stderr_of, wait_for, words,
};

#[test]
#[ignore = "slow: waits for elections and timeouts"]
fn failed_login_gets_a_cautious_verdict_and_hints_that_work() {
    let mut members = Members::start(&newest(), 2, &["--bcrypt-cost=4"]);
    for line in ["user add root:secret", "user grant-role root root", "auth enable"] {
        members.tool(words(line)).run().expect(0);
    }
    let url = members.client_urls[0].clone();
    let as_root = |line: &str| {
        let program = offline_line(line);
        program.env("ETCDTOOL_ENDPOINTS", &url).env("ETCDTOOL_USER", "root:secret")
    };
    members.kill(1);
    wait_for("the member to lose its leader", || metric(&url, "etcd_server_has_leader") == 0.0);

    in_parallel(&["health --sample 0", "diagnose --sample 1s"], |line| {
        let finished = as_root(line).run().expect(6);
        let report = finished.stdout_text().split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(report.contains("cut off or the cluster has lost its quorum"), "{finished}");
        assert!(!report.contains("has no quorum"), "{finished}");
        assert!(report.contains("`etcdtool endpoint status` with all of them"), "{finished}");
        let first = report.find("check the other members").unwrap();
        assert!(first < report.find("member recover").unwrap(), "{finished}");
    });

    in_parallel(&["get k", "member list", "snapshot save -"], |line| {
        let stderr = stderr_of(as_root(line), 3);
        assert!(stderr.contains("with a password needs a quorum"), "{stderr}");
        assert!(stderr.contains("`etcdtool endpoint status`"), "{stderr}");
        assert!(!stderr.contains("--cluster") && !stderr.contains("--consistency"), "{stderr}");
        assert_eq!(stderr.contains("data directory"), line.starts_with("snapshot"), "{stderr}");
    });

    let with_all =
        |line: &str| as_root(line).env("ETCDTOOL_ENDPOINTS", members.client_urls.join(","));
    let (health, status) =
        both(|| with_all("health --sample 0").run(), || with_all("endpoint status").run());
    let dead = format!("{} is unreachable", members.client_urls[1]);
    assert!(health.stdout_text().contains(&dead), "{health}");
    assert!(status.stderr_text().contains("start the members that are down"), "{status}");
    assert!(!status.stderr_text().contains("endpoint status"), "{status}");

    let mut put = Running::start(as_root("put k v --wait-for-server 100s"));
    put.wait_for_stderr("waiting for a server: the member has no leader");
    members.start_one(1, &newest(), &["--bcrypt-cost=4"]);
    let (code, _, stderr) = put.end();
    assert_eq!(code, 0, "{stderr}");
}
