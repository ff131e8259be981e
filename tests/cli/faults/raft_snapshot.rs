//! A member that has caught up from a raft snapshot reports its old term and index until the next
//! write.

use std::fs;

use rustix::process::Signal;

use crate::support::{Cluster, Members, newest, require_etcd_flag, signal, wait_for, words};

#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn outdated_term_is_no_restore_and_no_lag() {
    require_etcd_flag("--snapshot-catchup-entries");
    let flags = ["--snapshot-count=100", "--snapshot-catchup-entries=100"];
    let members = Members::start(&newest(), 3, &flags);
    let copy = Cluster::start(&newest(), 1, &[]);
    let tool = |place: usize, line: &str| {
        let program = members.tool(words(line)).in_folder(members.folder());
        program.env("ETCDTOOL_ENDPOINTS", &members.client_urls[place])
    };
    let run = |place, line: &str| tool(place, line).run().expect(0);
    let term = |place| run(place, "get k -o json").json()["header"]["raft_term"].as_u64();
    let jobs = [
        "backup create b --keep-last 1".to_owned(),
        format!("mirror {} --prefix app/ --prune --once", copy.endpoint_list()),
        "watch app/ --prefix --cursor cursor --timeout 1s".to_owned(),
    ];
    fs::create_dir(members.folder().join("b")).unwrap();
    run(0, "move-leader m1");
    run(0, "put app/a 1");

    signal(members.pid(2), Signal::STOP);
    // More entries than the leader sends to a member without a confirmation.
    run(0, "bench put --total 6000");
    run(0, "move-leader m2");
    run(1, "put app/a 2");
    jobs.iter().for_each(|job| drop(run(1, job)));
    signal(members.pid(2), Signal::CONT);
    wait_for("m3 to catch up", || tool(2, "get k").run().code == 0);
    assert!(term(2) < term(1), "m3 has applied an entry");

    for job in &jobs {
        let finished = run(2, job);
        assert!(!finished.stderr_text().contains("restore"), "{finished}");
    }
    assert_eq!(fs::read_dir(members.folder().join("b")).unwrap().count(), 2);
    let health = tool(1, "health").run();
    assert!(!health.stdout_text().contains("behind"), "{health}");
}
