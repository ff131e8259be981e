//! Restores that keep the cluster ID, and the flags that select a backup or a timeline.

use etcdtool_client::base::time;
use rustix::process::Signal;

use super::Followed;
use crate::maintenance::snapshot::Folder;
use crate::recovery::assert_ends;
use crate::support::{Cluster, Member, Running, newest, tool, versions, wait_for, words};

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn restore_that_raises_the_revision_keeps_the_last_backup_before_it() {
    let mut it = Followed::start();
    it.write("put config good");
    it.run("snapshot save first.db").expect(0);
    it.write("put order paid");
    let needed = it.back_up("");
    it.member.restore_raised(&it.folder.path("first.db"));
    let unnoticed = it.run(&format!("get order --at {needed} --backups b"));
    assert_ends(unnoticed, 0, &["is from before a restore"]);
    assert_ends(it.run("backup create b --keep-last 1"), 0, &["the raft log has started over"]);
    let newest = it.back_up("--keep-last 1");

    let choice = format!("--at {needed} selects its last backup");
    let read = it.run(&format!("get config --at {newest} --backups b"));
    assert_ends(read, 0, &["reading timeline 2 of 2", &choice]);
    assert_ends(it.run("backup restore b --data-dir r"), 0, &[&choice]);
    assert_ends(it.run("history config --backups b"), 0, &["timeline 1 was saved from"]);
    assert_eq!(it.value(&format!("order --at {needed} --backups b")), "paid");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn cluster_that_has_passed_all_numbers_is_noticed_by_its_keys() {
    let mut it = Followed::start();
    it.write("put config good");
    it.write("put config lost");
    let needed = it.back_up("");
    it.member.restart_empty();
    for _ in 0..3 {
        it.write("put other 1");
    }
    assert_ends(it.run("backup create b --keep-last 1"), 0, &["keys at revision 3 differ"]);
    assert_ends(it.run("backup create b --keep-last 1"), 0, &[]);

    let flag = format!("--last-file {needed}");
    assert_ends(it.run("history config --backups b"), 0, &[&format!("{flag} selects it")]);
    let earlier = it.run(&format!("history config --backups b {flag}"));
    assert!(earlier.stdout_text().contains("lost"), "{earlier}");
    assert_ends(earlier, 0, &["reading timeline 1 of 2"]);
    assert_eq!(it.value(&format!("config --rev 2 --backups b {flag}")), "good");
    it.write("put config lost");
    let reverted =
        it.run(&format!("revert config --changes 3 --backups b {flag} --dry-run")).expect(0);
    assert!(reverted.stdout_text().contains("config"), "{reverted}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn name_of_a_backup_selects_that_backup() {
    let mut it = Followed::start();
    let follower = it.follow("");
    // The write and the backup are in one second, at whose start the key is missing.
    it.next_second();
    it.write("put release v1");
    let first = it.back_up("");
    it.wait_until_saved(it.write("put release v2"));
    it.next_second();
    follower.signal(Signal::TERM);
    assert_eq!(it.value(&format!("release --at {first} --backups b")), "v1");
    assert_eq!(it.restored("release", &format!("--at {first}")), "v1");
    let since = it.run(&format!("history release --at {first} --backups b")).expect(0);
    assert!(since.stdout_text().contains("v2") && !since.stdout_text().contains("v1"), "{since}");

    it.member.restart_as_other_cluster();
    it.write("put release other");
    let other = it.back_up("");
    let reverted = it.run(&format!("revert release --at {first} --backups b --force"));
    assert_ends(reverted, 0, &["the backups belong to cluster"]);
    assert_eq!(it.value("release"), "v1");
    assert_eq!(it.restored("release", &format!("--at {other}")), "other");
    let cluster = other.rsplit('-').next().unwrap();
    let both = format!("get release --at {first} --backups b --cluster-id {cluster}");
    assert_ends(it.run(&both), 2, &["is not a backup of cluster"]);
    let missing = format!("get release --at etcd-20990101T000000Z-{cluster} --backups b");
    assert_ends(it.run(&missing), 4, &["has no backup"]);
}

#[test]
fn keys_are_not_restored_from_the_backup_of_a_cluster_that_has_started_empty() {
    let mut it = Followed::start();
    for key in ["a", "b", "order"] {
        it.write(&format!("put app/{key} paid"));
    }
    let needed = format!("b/{}", it.back_up(""));
    it.member.restart_empty();
    it.write("put app/a default");
    let emptied = format!("b/{}", it.back_up(""));

    for command in ["undelete", "revert"] {
        let refused = it.run(&format!("{command} app/ --prefix --from b --yes"));
        assert_ends(refused, 5, &["an earlier timeline", &needed, &emptied]);
    }
    assert_eq!(it.value("app/a --from b"), "default");
    for (file, order) in [(emptied, ""), (needed, "paid")] {
        it.run(&format!("revert app/ --prefix --from {file}")).expect(0);
        assert_eq!(it.value("app/order"), order);
    }
}

#[test]
fn revert_takes_back_the_writes_that_the_backups_list() {
    let mut it = Followed::start();
    it.write("put app/config good");
    it.write("put app/gone here");
    let follower = it.follow("");
    let first = it.write("put app/config mistake");
    it.write("del app/gone");
    let last = it.write("put app/busy mistake");
    it.wait_until_saved(last);
    follower.signal(Signal::TERM);
    let later = it.write("put app/busy later");
    it.run(&format!("compaction {later} --yes")).expect(0);

    let line = format!("revert app/ --prefix --changes {first}-{last}");
    assert_ends(it.run(&line), 1, &["--backups"]);
    assert_ends(it.run(&format!("{line} --backups b")), 5, &["app/busy"]);
    let values = ["config", "gone", "busy"].map(|key| it.value(&format!("app/{key}")));
    assert_eq!(values, ["good", "here", "later"]);
    it.run(&format!("revert app/ --prefix --changes {later} --backups b")).expect(4);

    // Another cluster has other writes under these revisions.
    it.member.restart_as_other_cluster();
    while it.write("put app/order paid") < last {}
    let other = it.run(&format!("revert app/ --prefix --changes {first} --backups b"));
    assert_ends(other, 5, &["the backups belong to cluster"]);
    assert_eq!([it.value("app/order"), it.value("app/config")], ["paid", ""]);
}

#[test]
#[ignore = "slow: waits for whole seconds"]
fn time_of_another_cluster_between_two_backups_is_named() {
    let (it, other) = (Followed::start(), Member::start(&newest(), &[]));
    let second = |name: &str| time::parse(name).unwrap();
    let first = second(&it.back_up(""));
    wait_for("the next second", || time::now() > first);
    let between = second(&it.back_up(&format!("--endpoints {}", other.url)));
    assert_ends(
        it.run(&format!("get k --at @{between} --backups b")),
        0,
        &["another cluster may have been running"],
    );
    assert!(
        !it.run(&format!("get k --at @{first} --backups b"))
            .stderr_text()
            .contains("may have been running")
    );
}

#[test]
fn revert_finds_the_writes_in_a_snapshot() {
    let it = Followed::start();
    it.write("put config good");
    let mistake = it.write("put config mistake");
    it.back_up("");
    it.run(&format!("compaction {} --yes", it.write("put other 1"))).expect(0);
    it.run(&format!("revert config --changes {mistake} --backups b")).expect(0);
    assert_eq!(it.value("config"), "good");
}

#[test]
#[ignore = "slow: restarts followers with each version"]
fn compacted_transaction_is_no_restore() {
    for version in versions() {
        let it = Followed { member: Member::start(&version, &[]), ..Followed::start() };
        it.write("put old 1");
        let follower = it.follow("");
        it.tool("txn").stdin("\nput new 1\ndel old\n\n\n").run().expect(0);
        it.wait_until_saved(3);
        follower.signal(Signal::TERM);
        it.run("compaction 3 --physical --yes").expect(0);
        let mut log = it.follow("").signal(Signal::TERM).2;
        it.write("put later 1");
        log += &it.follow("").signal(Signal::TERM).2;
        log += it.run("history new --backups b").expect(0).stderr_text();
        assert!(!log.contains("restore") && !log.contains("reading timeline"), "{version}: {log}");
    }
}

#[test]
fn follower_refuses_a_proxy_with_a_namespace() {
    let (mut server, folder) = (Cluster::start(&newest(), 1, &[]), Folder::new());
    let proxy = server.start_proxy(&newest(), &["--namespace=shop/"]);
    let follow = tool(&server, words(&format!("backup follow . --endpoints {proxy}")));
    assert_ends(follow.in_folder(&folder.path("")).run(), 2, &["--namespace"]);
    assert!(folder.names().is_empty());

    let proxy = server.start_proxy(&newest(), &[]);
    let follow = tool(&server, words(&format!("backup follow . --endpoints {proxy}")));
    Running::start(follow.in_folder(&folder.path(""))).wait_for_stderr("saved etcd-");
}

#[test]
fn way_back_to_compacted_data_keeps_the_backup_of_the_abandoned_timeline() {
    for flags in ["", "--compress"] {
        let mut it = Followed::start();
        for line in ["put a 1", "put b 1", "put c 1", "put c 2", "put c 3"] {
            it.write(line);
            it.run("lease grant 1000").expect(0);
        }
        it.run("compact 6 --yes").expect(0);
        let old = it.folder.path("old");
        it.member.exchange_data(&old);
        for line in ["put a 1", "put order paid", "put c 1"] {
            it.write(line);
        }
        let needed = it.back_up(flags);
        it.member.exchange_data(&old);
        let created = it.run(&format!("backup create b --keep-last 1 {flags}"));
        assert_ends(created, 0, &["cluster's keys at revision"]);
        assert_eq!(it.value(&format!("order --at {needed} --backups b")), "paid");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn restored_cluster_that_overtakes_the_old_one_is_restored_only_once() {
    let mut it = Followed::start();
    let add_entries = |it: &Followed, count| {
        (0..count).for_each(|_| drop(it.run("lease grant 1000").expect(0)));
    };
    it.write("put old 1");
    add_entries(&it, 6);
    it.back_up("");
    it.member.restart_empty();
    it.back_up("--keep-last 1");
    for key in ["a", "b", "order"] {
        it.write(&format!("put {key} paid"));
    }
    it.back_up("--keep-last 1");
    it.member.end(Signal::TERM);
    it.member.restart();
    it.member.wait_until_ready();
    it.run(&format!("compact {} --yes", it.write("del order"))).expect(0);
    add_entries(&it, 10);
    it.back_up("");
    let history = it.run("history order --backups b").expect(0);
    assert!(history.stdout_text().contains("paid"), "{history}");
    assert_ends(history, 0, &["reading timeline 2 of 2"]);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn retention_keeps_the_backup_before_a_rollback_to_data_with_the_same_writes() {
    let mut it = Followed::start();
    let work = |it: &Followed, order| {
        it.write(&format!("put order {order}"));
        for key in ["a", "b", "c"] {
            it.write(&format!("put {key} ready"));
        }
    };
    (0..10).for_each(|_| drop(it.run("lease grant 1000").expect(0)));
    it.back_up("--keep-last 1");
    work(&it, "open");
    let cancelled = it.write("put order cancelled");
    it.run(&format!("compact {cancelled} --yes")).expect(0);
    let old = it.folder.path("old");
    it.member.exchange_data(&old);
    it.back_up("--keep-last 1");
    work(&it, "paid");
    it.back_up("--keep-last 1");
    it.member.exchange_data(&old);
    for _ in 0..2 {
        it.write("put later 1");
        it.back_up("--keep-last 1");
        let history = it.run("history order --backups b").expect(0);
        assert!(history.stdout_text().contains("paid"), "{history}");
    }
}

#[test]
#[ignore = "slow: runs three followers"]
fn follower_begins_a_new_chain_after_a_rollback_to_compacted_data() {
    let mut it = Followed::start();
    let follow = |it: &Followed, values: &[&str]| {
        let follower = it.follow("");
        for value in values {
            it.wait_until_saved(it.write(&format!("put config {value}")));
        }
        follower.signal(Signal::TERM).2
    };
    follow(&it, &["1", "2", "3", "4", "final"]);
    it.run("compact 6 --yes").expect(0);
    let old = it.folder.path("old");
    it.member.exchange_data(&old);
    let follower = it.follow("");
    it.write("put config abandoned");
    wait_for("the file", || it.files().last().is_some_and(|it| it.last == 2));
    follower.signal(Signal::TERM);
    it.member.exchange_data(&old);
    let log = follow(&it, &["later"]);
    assert!(log.contains("may have been rolled back"), "{log}");
    let history = it.run("history config --backups b").expect(0);
    assert!(!history.stdout_text().contains("abandoned"), "{history}");
    it.run("revert config --changes 3 --backups b --yes");
    assert_eq!(it.value("config"), "later");
}
