//! Healthy clusters have no cause.

use super::lab::{Lab, causes};
use crate::support::{Running, Version, installed, wait_for};

/// On a busy machine requests can be slow for no reason in the cluster, so that the result is `unknown`.
fn expect_no_cause(lab: &Lab, version: &Version) {
    let diagnosed = lab.tool("diagnose -o json").run();
    let mut found = causes(&diagnosed);
    // etcd 3.4 always syncs, and other tests can really slow the disk down.
    found.retain(|it| version.at_least(&[3, 5]) || !it.starts_with("disk-s"));
    assert!(found.is_empty(), "{diagnosed}");
}

#[test]
#[ignore = "make test-incidents"]
fn healthy_cluster_has_no_cause_idle_or_under_ordinary_load() {
    for (minor, size) in [(4, 3), (5, 5), (6, 1), (7, 3)] {
        let version = installed(&[3, minor]);
        let lab = Lab::start(&version, size, &[]);
        let revision = || lab.tool("get k -o json").run().json()["header"]["revision"].clone();
        let before = revision();
        expect_no_cause(&lab, &version);
        assert_eq!(revision(), before);
        let _load = [
            "watch --watchers 10 --rate 100",
            "range --rate 50 --keys 200 --prefix /read/",
        ]
        .map(|load| Running::start(lab.tool(&format!("bench {load} --duration 10m --yes"))));
        wait_for("the load", || {
            revision().as_i64() > before.as_i64().map(|it| it + 20)
        });
        expect_no_cause(&lab, &version);
    }
}
