//! A time of a backup or a state has the writes that were confirmed before it, or a warning says
//! that it may not.

use std::time::Duration;

use etcdtool_client::base::time;
use rustix::process::Signal;

use super::Followed;
use crate::maintenance::diagnose::slow::lab::{Lab, Link};
use crate::maintenance::snapshot::Folder;
use crate::recovery::assert_ends;
use crate::support::{Running, newest, wait_for};

#[test]
#[ignore = "slow: waits for whole seconds"]
fn short_stall_of_the_follower_is_named() {
    let it = Followed::start();
    let follower = Running::start(it.tool("backup follow b --interval 4s"));
    wait_for("a snapshot", || it.newest_snapshot().is_some());
    it.next_second();
    follower.send(Signal::STOP);
    it.write("put order paid");
    let second = time::now() + 2;
    wait_for("the end of the stall", || time::now() >= second);
    follower.send(Signal::CONT);
    it.next_second();
    let read = it.run(&format!("get order --at @{second} --backups b"));
    assert!(read.stderr_text().contains("older than their recorded times"), "{read}");
}

#[test]
#[ignore = "slow: a member that lags"]
fn snapshot_has_the_writes_that_its_member_lacked() {
    let (lab, folder) = (Lab::start(&newest(), 3, &[]), Folder::new());
    let run = |line: &str| lab.tool(line).in_folder(&folder.path("")).run();
    let [leader, slow] = [0, 1].map(|place| &lab.members.client_urls[place]);
    let write = |value: &str| run(&format!("put k {value} --endpoints {leader}")).expect(0);
    let saved = |file: &str| {
        run(&format!("get k --from {file} --print-value-only")).expect(0).stdout_text().to_owned()
    };

    lab.set_network(|from, to| {
        if from == 1 || to == 1 { Link::Delayed(Duration::from_millis(300)) } else { Link::Good }
    });
    write("late");
    let created =
        run(&format!("backup create . -o json --command-timeout 30s --endpoints {slow}")).expect(0);
    assert_eq!(saved(&format!("{}.db", created.json()["name"].as_str().unwrap())), "late\n");

    // The member still believes in its leader, until the election timeout is over.
    lab.set_network(|from, to| if from == 1 || to == 1 { Link::Cut } else { Link::Good });
    write("cut");
    let alone = run(&format!("snapshot save old.db --command-timeout 1500ms --endpoints {slow}"));
    assert_ends(alone, 0, &["warning: "]);

    // Cut the link anew, because the member's election timeout is nearly over.
    lab.set_network(|_, _| Link::Good);
    lab.succeed(&format!("get k --endpoints {slow}"));
    lab.set_network(|from, to| if from == 1 || to == 1 { Link::Cut } else { Link::Good });
    write("again");
    run(&format!("snapshot save new.db --command-timeout 3s --endpoints {slow},{leader}"))
        .expect(0);
    assert_eq!(saved("new.db"), "again\n");
}
