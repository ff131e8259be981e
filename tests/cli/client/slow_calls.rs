//! The cause that is reported for a slow call, and whether the call gets more time.

use std::time::Duration;

use crate::support::{
    Members, Proxy, Running, SlowDisk, SlowProxy, both, metric, newest_since, offline_line,
    stderr_of, versions, wait_for, words,
};

#[test]
#[ignore = "slow: waits for a timeout"]
fn login_at_a_follower_with_a_slow_disk_does_not_suggest_a_lost_majority() {
    let flags = ["--bcrypt-cost=4", "--unsafe-no-fsync=false"];
    let members = Members::start(&newest_since(&[3, 5]), 3, &flags);
    for line in ["user add root:secret", "user grant-role root root", "auth enable"] {
        members.tool(words(line)).run().expect(0);
    }
    let urls = &members.client_urls;
    let as_root = |place: usize, line: &str| {
        let program = offline_line(line).env("ETCDTOOL_ENDPOINTS", &urls[place]);
        program.env("ETCDTOOL_USER", "root:secret")
    };
    let slow = urls.iter().position(|url| metric(url, "etcd_server_is_leader") == 0.0).unwrap();

    let _disk = SlowDisk::of(members.pid(slow), "3600s");
    as_root((slow + 1) % 3, "put k v --command-timeout 1m").run().expect(0);
    let stderr = stderr_of(as_root(slow, "get k --command-timeout 5s"), 3);
    assert!(stderr.contains("has a leader"), "{stderr}");
    assert!(stderr.contains("hint: a disk or the network is slow"), "{stderr}");
    assert!(!stderr.contains("lost-majority"), "{stderr}");
}

/// Older members respond to a status request during a defragmentation, and newer ones do not.
#[test]
#[ignore = "slow: waits for a timeout"]
fn only_a_defragmentation_of_its_own_member_ends_a_slow_call() {
    for version in versions() {
        let members = Members::start(&version, 2, &[]);
        members.tool(["put", "delayed", "v"]).run().expect(0);
        let [defragmenting, other] = [0, 1].map(|place| members.client_urls[place].clone());
        let at = |url: &str, line: &str| offline_line(line).env("ETCDTOOL_ENDPOINTS", url);

        // A defragmentation ends by renaming its new file.
        let _disk = SlowDisk::of_calls(members.pid(0), "/^rename", "3600s");
        let _defrag = Running::start(at(&defragmenting, "defrag --command-timeout 1h"));
        wait_for("the defragmentation", || {
            metric(&defragmenting, "etcd_disk_defrag_inflight") == 1.0
        });

        // The call takes the first connection, and the requests for metrics take the later ones.
        let slow = SlowProxy::delaying(&other, &["delayed"], Duration::from_secs(7));
        let mut targets = vec![defragmenting.clone(); 100];
        targets[0] = slow.endpoint();
        let balancer = Proxy::balancing(&targets);

        let get = "get delayed --dial-timeout 4s";
        let (behind_balancer, direct) =
            both(|| at(&balancer.url(), get).run(), || at(&defragmenting, get).run());
        assert_eq!(behind_balancer.expect(0).stdout_text(), "delayed\nv\n");
        let direct = direct.expect(3);
        assert!(direct.stderr_text().contains("the member is defragmenting"), "{direct}");
    }
}
