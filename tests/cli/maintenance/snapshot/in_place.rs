//! `snapshot restore --in-place`.

use std::fs;
use std::os::unix::fs::MetadataExt;

use crate::support::{
    Finished, Members, Program, Version, binary, newest, offline, skip, versions, words,
};

const RESTORE: &str = "etcdtool snapshot restore backup.db --data-dir m1 --in-place";

/// A stopped member whose key is `later`, and a snapshot in which it is `saved`.
struct Stopped {
    members: Members,
    version: Version,
    flags: Vec<String>,
}

impl Stopped {
    fn new(version: &Version, has_wal_dir: bool) -> Self {
        let mut members = Members::planned(1);
        let wal_dir = format!("--wal-dir={}/log", members.folder().display());
        let flags = Vec::from_iter(has_wal_dir.then_some(wal_dir));
        members.start_one(0, version, &Vec::from_iter(flags.iter().map(String::as_str)));
        for line in ["put k saved --wait-for-server 1m", "snapshot save backup.db", "put k later"] {
            members.tool(words(line)).in_folder(members.folder()).run().expect(0);
        }
        members.stop(0);
        let version = version.clone();
        Self { members, version, flags }
    }

    fn sh(&self, script: &str) -> Finished {
        let ours = binary().parent().unwrap();
        let path = format!("{}:{}", ours.display(), std::env::var("PATH").unwrap());
        let shell = Program::new("sh", ["-euc", script]).env("PATH", path);
        shell.in_folder(self.members.folder()).run()
    }

    fn start(&mut self) {
        let flags = Vec::from_iter(self.flags.iter().map(String::as_str));
        self.members.start_one(0, &self.version, &flags);
    }

    /// Starts the member, reads the key, and stops it.
    fn value(&mut self) -> String {
        self.start();
        let get = self.members.tool(words("get k --raw --wait-for-server 1m"));
        let value = get.run().expect(0).stdout_text().to_owned();
        self.members.stop(0);
        value
    }
}

fn undo_command(restored: &Finished) -> String {
    let undo = &restored.json()["members"][0]["old_data"]["undo_command"];
    undo.as_str().unwrap().to_owned()
}

/// The command with which a repetition leads back to `member.old`.
fn older_undo_command(repeated: &Finished) -> &str {
    let mut lines = repeated.stdout_text().lines();
    let note = lines.find_map(|it| it.split_once("/member.old instead, stop etcd, and run only: "));
    note.unwrap_or_else(|| panic!("{repeated}")).1
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn member_keeps_its_name_and_owner_and_can_go_back() {
    let mut stopped = Stopped::new(&newest(), false);
    let is_root = rustix::process::geteuid().is_root();
    if is_root {
        stopped.sh("chown -R 4711:4712 m1").expect(0);
    }
    let owner = fs::metadata(stopped.members.database(0)).unwrap();
    let restored = stopped.sh(&format!("{RESTORE} -o json")).expect(0);
    let member = &restored.json()["members"][0];
    assert_eq!(member["name"], "m1");
    assert_eq!(member["peer_urls"][0], stopped.members.peer_urls[0]);
    let foreign =
        format!("find m1/member ! -user {} -o ! -group {}; ls -A m1", owner.uid(), owner.gid());
    assert_eq!(stopped.sh(&foreign).expect(0).stdout_text(), "member\nmember.old\n");
    assert_eq!(stopped.value(), "saved");
    let undo = undo_command(&restored);
    let while_locked = format!("exec 9<m1/member/snap/db; flock 9; {undo}");
    assert_eq!(stopped.sh(&while_locked).expect(1).stdout_text(), "stop etcd first\n");
    stopped.sh(&undo).expect(0);
    assert_ne!(stopped.sh(&undo).code, 0);
    assert_eq!(stopped.value(), "later");
}

#[test]
fn second_restore_does_not_reuse_revisions_that_clients_may_have_seen() {
    let mut stopped = Stopped::new(&newest(), false);
    stopped.sh(&format!("{RESTORE} --bump-revision 2000000000")).expect(0);
    // etcd has not run on that data yet.
    let restore = format!("{RESTORE} --bump-revision 1000000000");
    stopped.sh(&restore).expect(0);
    stopped.start();
    stopped.members.tool(words("put k seen --wait-for-server 1m")).run().expect(0);
    stopped.members.stop(0);

    let before = stopped.sh("ls -A m1").stdout;
    let refused = stopped.sh(&restore).expect(5);
    assert!(refused.stderr_text().contains("--bump-revision 2000000000 "), "{refused}");
    assert_eq!(stopped.sh("ls -A m1").stdout, before);
    stopped.sh("cp -a --sparse=always m1 copy").expect(0);
    stopped.sh(&format!("{RESTORE} --bump-revision 2000000000")).expect(0);
    stopped.sh(&format!("{} --force", restore.replace("m1", "copy"))).expect(0);
}

#[test]
fn original_data_is_named_after_a_failed_output_and_by_each_repetition() {
    let stopped = Stopped::new(&newest(), false);
    stopped.sh("cp -a --sparse=always m1 copy").expect(0);
    let failed = stopped.sh(&format!("{RESTORE} >/dev/full")).expect(1);
    assert!(failed.stderr_text().contains("/m1/member.old; to go back"), "{failed}");
    let undo = failed.stderr_text().lines().find_map(|it| it.strip_prefix("undo: ")).unwrap();
    for _ in 0..2 {
        let repeated = stopped.sh(RESTORE).expect(0);
        assert_eq!(older_undo_command(&repeated), undo);
        for text in ["'To go back' only brings back that data", "to go back to revision "] {
            assert!(repeated.stdout_text().contains(text), "{repeated}");
        }
        assert!(!repeated.stderr_text().contains("warning"), "{repeated}");
    }
    stopped.sh(undo).expect(0);
    stopped.sh("cmp m1/member/snap/db copy/member/snap/db").expect(0);

    let recover = "etcdtool member recover copy --in-place --force --yes --etcd";
    let etcd = stopped.version.program("etcd");
    let failed = stopped.sh(&format!("{recover} {} >/dev/full", etcd.display())).expect(1);
    assert!(failed.stderr_text().contains("/copy/member.old; to go back"), "{failed}");
    let repeated = stopped.sh(&format!("{recover} {}", etcd.display())).expect(0);
    stopped.sh(older_undo_command(&repeated)).expect(0);
    stopped.sh("cmp m1/member/snap/db copy/member/snap/db").expect(0);
}

#[test]
fn wrong_directories_and_backups_change_nothing() {
    let mut stopped = Stopped::new(&newest(), true);
    stopped.sh("head -c 8192 backup.db > cut.db; mkdir other; touch other/file").expect(0);
    let list = "find m1 log other -type d -o -printf '%p %s\\n' | sort";
    let before = stopped.sh(list).expect(0);
    let restore = |flags: &str| format!("etcdtool snapshot restore --in-place {flags}");
    for (flags, code, text) in [
        ("backup.db --data-dir m1", 2, "if etcd runs with --wal-dir"),
        ("backup.db --data-dir m1 --wal-dir typo", 2, "typo does not exist"),
        ("backup.db --data-dir .", 2, "/m1: specify the directory"),
        ("backup.db --data-dir other", 2, "no etcd data"),
        ("backup.db --data-dir m1/member", 2, "/m1, the directory"),
        ("cut.db --data-dir m1 --wal-dir log", 6, "damaged"),
    ] {
        let refused = stopped.sh(&restore(flags)).expect(code);
        assert!(refused.stderr_text().contains(text), "{refused}");
        assert_eq!(stopped.sh(list).stdout_text(), before.stdout_text());
    }
    stopped.start();
    stopped.members.tool(words("get k --wait-for-server 1m")).run().expect(0);
    for data_dir in ["m1", "typo"] {
        let flags = format!("backup.db --data-dir {data_dir} --wal-dir log");
        let refused = stopped.sh(&restore(&flags)).expect(5);
        assert!(refused.stderr_text().contains("etcd is running"), "{refused}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn one_of_several_members_is_not_restored_alone_or_twice() {
    let mut members = Members::start(&newest(), 2, &[]);
    let folder = members.folder().to_owned();
    let run = |line: &str| offline(words(line)).in_folder(&folder).run();
    run(&format!("snapshot save backup.db --endpoints {}", members.client_urls[0])).expect(0);
    (0..2).for_each(|place| members.stop(place));
    let restore = "snapshot restore backup.db --in-place --data-dir";
    let list = format!("m1={},m2={}", members.peer_urls[0], members.peer_urls[1]);
    let alone = run(&format!("{restore} m1")).expect(2);
    assert!(alone.stderr_text().contains(&list), "{alone}");
    let restore = |name: &str| {
        run(&format!(
            "{restore} {name} --name {name} --initial-cluster {list} --initial-cluster-token t"
        ))
    };
    let elsewhere = run(&format!(
        "snapshot restore backup.db --in-place --data-dir m1 --name m2 --initial-cluster {list}"
    ));
    assert!(elsewhere.expect(5).stderr_text().contains("belongs to member m1, not m2"));
    for (name, is_repeated) in [("m1", false), ("m1", true), ("m2", false)] {
        let restored = restore(name).expect(0);
        assert_eq!(restored.stdout_text().contains("an earlier restore"), is_repeated);
    }
    (0..2).for_each(|place| members.start_one(place, &newest(), &[]));
    members.tool(words("put k v --wait-for-server 1m")).run().expect(0);
    members.stop(0);
    let twice = restore("m1").expect(5);
    assert!(twice.stderr_text().contains("has already been used"), "{twice}");
    for (bump, is_too_low) in [(1000, false), (10, true)] {
        let line =
            format!("snapshot restore backup.db --in-place --data-dir new --bump-revision {bump}");
        let restored = run(&line).expect(0);
        assert_eq!(restored.stdout_text().contains("has reached"), is_too_low);
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn data_and_log_can_be_mount_points() {
    let mut stopped = Stopped::new(&newest(), true);
    if stopped.sh("unshare --mount true").code != 0 {
        skip("needs root, with the permission to mount");
    }
    let mounted = |line: &str| {
        let line = line.replace('\'', r"'\''");
        format!("unshare --mount sh -euc 'mount --bind m1 m1; mount --bind log log; {line}'")
    };
    let restored = stopped.sh(&mounted(&format!("{RESTORE} --wal-dir log -o json"))).expect(0);
    let directories = &restored.json()["members"][0]["old_data"]["directories"];
    assert!(directories[1].as_str().unwrap().ends_with("/log/wal.old"), "{restored}");
    assert_eq!(stopped.value(), "saved");
    stopped.sh(&mounted(&undo_command(&restored))).expect(0);
    assert_eq!(stopped.value(), "later");
}

#[test]
#[ignore = "slow: many starts of etcd"]
fn etcd_refuses_to_start_after_a_kill_until_the_command_is_repeated() {
    for version in versions() {
        let mut stopped = Stopped::new(&version, true);
        if stopped.sh("strace -o /dev/null true").code != 0 {
            skip("needs strace");
        }
        stopped.sh("mkdir original; cp -a --sparse=always m1 log original").expect(0);
        let blocker = stopped.members.folder().join("log/ffffffffffffffff-ffffffffffffffff.wal");
        let (restore, mut refusals) = (format!("{RESTORE} --wal-dir log -o json"), 0);
        for rename in 1.. {
            stopped.sh("rm -r m1 log; cp -a original/* .").expect(0);
            let kill =
                format!("strace -f -o /dev/null -e inject=/^rename:signal=KILL:when={rename}");
            if stopped.sh(&format!("{kill} {restore}")).code == 0 {
                break;
            }
            if blocker.exists() {
                stopped.start();
                stopped.members.wait_for_end(0);
                refusals += 1;
            }
            let restored = stopped.sh(&restore).expect(0);
            let key = "etcdtool get k --raw --from m1 -q";
            assert_eq!(stopped.sh(key).stdout_text(), "saved");
            stopped.sh(&undo_command(&restored)).expect(0);
            assert_eq!(stopped.sh(key).stdout_text(), "later");
            stopped.sh("cmp log/0*.wal original/log/0*.wal").expect(0);
        }
        assert!(refusals >= 6, "{refusals}");
        assert_eq!(stopped.value(), "saved");
    }
}
