//! A holder whose watch is refused, as by a learner during `member replace`.

use std::fs;
use std::time::Instant;

use crate::support::{
    Members, Running, metric, newest, offline_line, started_calls, wait_for, words,
};

const WATCHES: &str = r#"grpc_server_started_total{grpc_method="Watch",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"}"#;

#[test]
#[ignore = "slow: replaces a member"]
fn holder_notices_the_deletion_of_its_key_after_a_refused_watch() {
    // Without this check, etcd changes members without first waiting for 5 seconds.
    let unchecked = "--strict-reconfig-check=false";
    let mut members = Members::start(&newest(), 2, &[unchecked]);
    let urls = members.client_urls.clone();
    let at = |place: usize, line: &str| offline_line(line).env("ETCDTOOL_ENDPOINTS", &urls[place]);
    let mut holder = Running::start(at(0, "lock job --ttl 10m -v"));
    let key = holder.line();

    at(1, "move-leader m2").env("ETCDTOOL_ENDPOINTS", urls.join(",")).run().expect(0);
    at(1, "member remove m1 --yes").run().expect(0);
    members.kill(0);
    fs::remove_dir_all(members.folder().join("m1")).unwrap();
    let add = format!("member add m1 --learner --peer-urls {}", members.peer_urls[0]);
    at(1, &add).run().expect(0);
    let start = Instant::now();
    members.start_one(0, &newest(), &[unchecked, "--initial-cluster-state=existing"]);
    holder.wait_for_stderr("the key cannot be watched");

    at(1, "member promote m1 --wait").run().expect(0);
    wait_for("a read at the new voter", || at(0, "get k").run().code == 0);
    at(1, &format!("del {key}")).run().expect(0);
    holder.wait_for_stderr("its key was deleted");
    assert_ne!(holder.end().0, 0);

    let watches = metric(&urls[0], WATCHES);
    assert!(watches <= 2.0 + start.elapsed().as_secs_f64(), "{watches} watches");
}

#[test]
#[ignore = "slow: restarts a member"]
fn holder_warns_of_a_refused_login_and_repeats_it_rarely() {
    let flags = ["--bcrypt-cost=4"];
    let mut members = Members::start(&newest(), 1, &flags);
    for line in ["user add root:old", "user grant-role root root", "auth enable"] {
        members.tool(words(line)).run().expect(0);
    }
    let mut holder = Running::start(members.tool(words("lock job --ttl 10m --user root:old")));
    holder.line();
    let change = members.tool(words("user passwd root --new-password-stdin --user root:old"));
    change.stdin("new\n").run().expect(0);

    members.kill(0);
    let start = Instant::now();
    members.start_one(0, &newest(), &flags);
    holder.wait_for_stderr("warning: the key cannot be watched");
    let url = &members.client_urls[0];
    let before = started_calls(url, "Authenticate");
    std::thread::sleep(std::time::Duration::from_secs(3));
    assert!(started_calls(url, "Authenticate") - before <= start.elapsed().as_secs() / 10);
}
