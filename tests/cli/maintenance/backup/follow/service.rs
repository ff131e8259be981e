//! A follower as a service: its metrics, and what it does by itself.

use super::{Followed, Key};
use crate::support::prometheus::{http_request, parse_samples};
use crate::support::{Running, Store, wait_for};

#[test]
#[ignore = "slow: waits for a check of the store"]
fn follower_mends_a_broken_chain_and_shows_that_in_its_metrics() {
    let followed = Followed::start();
    let mut follower = followed.follow("--metrics-addr :0");
    follower.wait_for_stderr("serving metrics at http://");
    let address = follower.stderr_line();
    let address = address.trim_end().strip_suffix("/metrics").unwrap();
    let metric = |name: &str| {
        let (_, body) = http_request(address, "GET /metrics");
        parse_samples(&body)[&format!("etcdtool_follow_{name}")]
    };
    assert!(http_request(address, "GET /livez").0.contains("200 OK"));
    let revision = followed.write("put k 1");
    wait_for("the revision", || metric("saved_revision") == revision as f64);
    assert_eq!(["restorable", "snapshots_total", "gaps_total"].map(metric), [1.0, 1.0, 0.0]);

    std::fs::remove_file(followed.path_of(revision)).unwrap();
    follower.wait_for_stderr("a new snapshot will be saved");
    wait_for("a snapshot", || metric("gaps_total") == 1.0 && metric("restorable") == 1.0);
    assert_eq!(metric("snapshots_total"), 2.0);
    assert_eq!(followed.restored("k", ""), "1");

    // A restart would lose the files that wait for the store.
    let (location, away) = (followed.folder.path("b"), followed.folder.path("away"));
    std::fs::rename(&location, &away).unwrap();
    wait_for("the lag", || metric("lag_seconds") > 1.0 && metric("waiting_files") > 1.0);
    wait_for("a failure", || metric("failures_total{work=\"changes\"}") > 0.0);
    assert!(http_request(address, "GET /livez").0.contains("200 OK"));
}

#[test]
#[ignore = "slow: MinIO"]
fn documented_unit_and_deployment_follow() {
    let page = ["etcd-follow.service", "follow-deployment.yaml"];
    let page = page.map(|name| crate::manual::file(&format!("examples/{name}"))).concat();
    let (it, key, minio) = (Followed::start(), Key::new(), Store::minio());
    let unit = page.lines().find_map(|it| it.strip_prefix("ExecStart=/usr/bin/etcdtool "));
    let arguments = page.split_once("args:\n").unwrap().1.lines();
    let arguments =
        Vec::from_iter(arguments.map_while(|it| it.trim().strip_prefix("- "))).join(" ");
    for line in [unit.unwrap(), &arguments] {
        let line = line
            .replace("/var/backups/etcd", "b")
            .replace("PUBLIC_KEY", &key.public)
            .replace(":9379", ":0");
        let line = line.replace("backups/etcd", "backups/deployment");
        Running::start(minio.serve(it.tool(&line))).wait_for_stderr("saved etcd-");
    }
}
