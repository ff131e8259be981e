//! A lock whose lease is granted late, as when the cluster has no quorum.

use std::thread::sleep;
use std::time::Duration;

use crate::support::{
    Members, Program, Proxy, Running, SlowDisk, in_parallel, metric, newest, offline,
    started_calls, tool_as, wait_for, words,
};

const TTL: u64 = 6;
/// How the request for a lease with that TTL begins.
const GRANT: &str = "\x08\x06\x10";

/// Two members, of which the second has been killed.
fn without_quorum(prepare: &[&str]) -> Members {
    let mut members = Members::start(&newest(), 2, &["--bcrypt-cost=4"]);
    for line in prepare {
        members.tool(words(line)).run().expect(0);
    }
    members.kill(1);
    let url = &members.client_urls[0];
    wait_for("the leader to step down", || metric(url, "etcd_server_has_leader") == 0.0);
    members
}

/// `lock` with a command that prints a line, and then runs for two TTLs.
fn lock(name: &str, endpoint: &str, flags: &str) -> Program {
    let line = format!("lock job --ttl {TTL} --endpoints {endpoint} {flags}");
    let script = format!("echo started; sleep {}", TTL * 2);
    let line = line.split_whitespace().chain(["--", "sh", "-c", &script]);
    if name == "etcdtool" { offline(line) } else { tool_as(name, line) }
}

/// Checks that the command runs to its end, and still has the lock after more than a TTL.
fn assert_lock_is_kept(mut holder: Running, members: &Members) {
    assert_eq!(holder.line(), "started");
    sleep(Duration::from_secs(TTL + 2));
    members.tool(words("lock job --wait 0 true")).run().expect(5);
    let (code, _, stderr) = holder.end();
    assert_eq!(code, 0, "{stderr}");
}

#[test]
#[ignore = "slow: waits for several TTLs"]
fn lease_is_renewed_after_a_grant_that_took_longer_than_its_ttl() {
    in_parallel(&["etcdtool", "etcdctl"], |name| {
        let members = Members::start(&newest(), 1, &[]);
        let delay = || sleep(Duration::from_secs(TTL + 1));
        let slow = Proxy::before_request_with(&members.client_urls[0], GRANT, delay);
        let holder = Running::start(lock(name, &slow.endpoint(), "--command-timeout 1m"));
        assert_lock_is_kept(holder, &members);
    });
}

#[test]
#[ignore = "slow: waits for several TTLs"]
fn drop_in_waits_for_a_quorum_beyond_its_timeout() {
    let mut members = without_quorum(&[]);
    let url = members.client_urls[0].clone();
    let holder = Running::start(lock("etcdctl", &url, ""));
    wait_for("a second grant", || started_calls(&url, "LeaseGrant") > 1);
    members.start_one(1, &newest(), &[]);
    assert_lock_is_kept(holder, &members);
}

#[test]
#[ignore = "slow: waits for a timeout"]
fn drop_in_with_a_password_does_not_wait_for_a_quorum() {
    let members =
        without_quorum(&["user add root:secret", "user grant-role root root", "auth enable"]);
    let finished = lock("etcdctl", &members.client_urls[0], "--user root:secret").run().expect(2);
    assert_eq!(finished.stdout_text(), "");
    assert_eq!(started_calls(&members.client_urls[0], "LeaseGrant"), 0);
}

#[test]
#[ignore = "slow: waits for slow grants"]
fn drop_in_gets_a_grant_that_takes_longer_than_its_timeout() {
    let syncs = newest().no_fsync().map(|_| "--unsafe-no-fsync=false");
    let members = Members::start(&newest(), 1, syncs.as_slice());
    let url = &members.client_urls[0];
    let _disk = SlowDisk::of(members.pid(0), "1500ms");
    let line = format!("lock job --command-timeout 1s --endpoints {url} true");
    let _holder = Running::start(tool_as("etcdctl", words(&line)));
    let grants = || started_calls(url, "LeaseGrant");
    wait_for("the lock's key, or a second grant", || started_calls(url, "Txn") > 0 || grants() > 1);
    assert_eq!(grants(), 1);
}
