//! Healthy clusters have no cause.

use super::lab::Lab;
use crate::support::{Running, installed, wait_for};

fn expect_nothing_found(lab: &Lab, recording: &str) {
    let diagnosed = lab.diagnose(recording).expect(0);
    assert_eq!(diagnosed.json()["result"], "nothing_found", "{diagnosed}");
}

#[test]
#[ignore = "full, timed: incident"]
fn healthy_cluster_has_no_cause_idle_or_under_ordinary_load() {
    for (minor, size) in [(4, 3), (5, 5), (6, 1), (7, 3)] {
        let lab = Lab::start(&installed(&[3, minor]), size, &[]);
        let revision = || lab.tool("get k -o json").run().json()["header"]["revision"].clone();
        let before = revision();
        expect_nothing_found(&lab, "healthy-idle");
        assert_eq!(revision(), before);
        let _load =
            ["watch --watchers 10 --rate 100", "range --rate 50 --keys 200 --prefix /read/"].map(
                |load| Running::start(lab.tool(&format!("bench {load} --duration 10m --yes"))),
            );
        wait_for("the load", || revision().as_i64() > before.as_i64().map(|it| it + 20));
        expect_nothing_found(&lab, &format!("healthy-3.{minor}"));
    }
}
