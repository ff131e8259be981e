//! A preliminary request that shows that the cluster is unusable ends the command, which would
//! otherwise wait for the same failure again.

use std::time::Duration;

use super::{SERVERS, SLACK};
use crate::support::{Members, SlowProxy, newest, run_within, tool, wait_for, words};

#[test]
#[ignore = "slow: faults and timeouts"]
fn deletion_of_a_range_is_not_sent_to_a_member_without_a_leader() {
    let mut members = Members::start(&newest(), 2, &[]);
    members.kill(1);
    wait_for("the loss of the leader", || {
        let get = members.tool(words("get k --command-timeout 1s")).run();
        get.stderr_text().contains("no leader")
    });

    let failed = members.tool(words("del app/ --prefix --yes --debug")).run().expect(3);
    let stderr = failed.stderr_text();
    assert!(
        stderr.contains("error: deleting keys failed") && stderr.contains("no leader"),
        "{failed}"
    );
    assert!(stderr.contains("Range") && !stderr.contains("DeleteRange"), "{failed}");
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn lock_waits_once_for_a_login_that_hangs() {
    let server = SERVERS.newest();
    let hanging =
        || SlowProxy::delaying(&server.endpoints[0], &["Authenticate"], Duration::from_mins(1));
    let endpoints = [hanging().endpoint(), hanging().endpoint()].join(",");

    let lock = tool(server, words("lock job --endpoints").chain([&endpoints, "--", "true"]));
    // The second member's login begins after a quarter of the timeout.
    let limit = Duration::from_millis(6250) + SLACK;
    let (failed, _) = run_within(limit, lock.env("ETCDTOOL_USER", "root:secret"));
    assert!(failed.expect(3).stderr_text().contains("logging in failed"));
}
