//! The state of a time needs only the names around it.

use etcdtool_client::base::time;
use rustix::process::Signal;

use crate::support::{Cluster, Running, Store, newest, put, tool, wait_for, words};

#[test]
#[ignore = "slow: MinIO and Azurite"]
fn state_of_a_time_lists_only_its_hours() {
    for store in [Store::minio(), Store::azurite()] {
        let (server, location) = (Cluster::start(&newest(), 1, &[]), store.url("hours"));
        let program = |line: &str| tool(&server, words(&format!("{line} {location}")));
        let mut follower = Running::start(store.serve(program("backup follow --interval 200ms")));
        follower.wait_for_stderr("saved etcd-");
        put(&server, "k", "saved");
        let get = format!("get k --at @{} --backups", time::now() + 2);
        let has_changes =
            || store.serve(program(&get)).run().stderr_text().contains("1 revision after it");
        wait_for("the second", has_changes);
        follower.signal(Signal::TERM);

        let relay = store.relay(|_| None);
        let read = store.serve_through(&relay, program(&get)).run().expect(0);
        assert_eq!(read.stdout_text(), "k\nsaved\n");
        let hours = relay.count(&["prefix=hours%2Fchanges%2F20"]);
        assert!(hours > 0 && hours == relay.count(&["prefix=hours%2Fchanges%2F"]));
    }
}
