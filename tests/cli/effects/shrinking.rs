//! Dropping the history, and defragmenting.

use etcd_client::{AlarmAction, AlarmType};

use super::Site;
use crate::support::{block_on, connections, free_url, put};

#[test]
fn refusal_comes_before_the_history_is_dropped() {
    let site = Site::start(&["--auth"]);
    site.run("user add writer:secret --readwrite /").expect(0);
    let [one, other] = [Site::start(&[]), Site::start(&[])];
    let both = format!("--endpoints {},{}", one.cluster.endpoints[0], other.cluster.endpoints[0]);
    for site in [&site, &one, &other] {
        put(&site.cluster, "a", "1");
        put(&site.cluster, "a", "2");
    }

    // With this alarm, etcd 3.4 lets every user make requests of the Auth module.
    block_on(async {
        let connection = connections(&site.cluster, 1).remove(0);
        let mut maintenance = connection.maintenance().await.unwrap();
        maintenance.alarm(AlarmAction::Activate, AlarmType::Nospace, None).await.unwrap();
    });

    site.expect("space reclaim --user writer:secret", 7, "hint:");
    one.expect(&format!("space reclaim {both}"), 2, "different clusters");
    for line in ["space reclaim", "check perf --duration 1s --auto-compact --auto-defrag"] {
        site.expect(&format!("{line} --user writer:secret"), 7, "nothing was changed");
    }
    for site in [&site, &one, &other] {
        site.run("get a --rev 2").expect(0);
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn dead_endpoint_after_a_defragmentation_has_exit_code_6() {
    let site = Site::start(&[]);
    let live = &site.cluster.endpoints[0];
    for line in ["defrag --keep-going", "check perf --duration 1s --auto-defrag"] {
        let failed = site.run(&format!("{line} --endpoints {live},{}", free_url())).expect(6);
        assert!(failed.stdout_text().contains(live), "{failed}");
        assert!(failed.stderr_text().contains("defragmenting failed on"), "{failed}");
    }
}
