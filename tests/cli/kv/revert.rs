//! `revert`, and what `undelete` has in common with it.

use crate::support::{
    Cluster, Servers, Terminal, count_keys, file, put, revision, run, stdout_of, tool, words,
};

pub(super) static SERVERS: Servers = Servers::new();

/// The keys with this prefix and their values, in one line.
pub(super) fn content(server: &Cluster, prefix: &str) -> String {
    stdout_of(server, &format!("get {prefix} --prefix")).replace('\n', " ")
}

#[test]
fn revert_restores_changed_deleted_and_new_keys() {
    SERVERS.each_deployment(|server| {
        put(server, "r/changed", "old");
        put(server, "r/deleted", "old");
        let before = put(server, "r/same", "old");
        put(server, "r/changed", "new");
        put(server, "r/added", "new");
        run(server, "del r/deleted").expect(0);
        let undo = file(&format!("revert-{}.jsonl", server.version), "");
        let line = format!("revert r/ --prefix --rev {before}");
        let shown = run(server, &format!("{line} --dry-run --values")).expect(0);
        assert_eq!(shown.stderr_text(), "would write 2 keys and delete 1\n");
        assert_eq!(
            shown.stdout_text(),
            "- r/added\n    -new\n~ r/changed\n    -new\n    +old\n+ r/deleted\n    +old\n"
        );
        let now = content(server, "r/");
        let undo = undo.to_str().unwrap();
        run(server, &format!("{line} --undo -")).expect(2);
        let done = run(server, &format!("{line} --undo {undo}")).expect(0);
        assert!(done.stdout_text().starts_with("restored 2 keys and deleted 1 "), "{done}");
        assert_eq!(content(server, "r/"), "r/changed old r/deleted old r/same old ");
        run(server, &format!("import {undo}")).expect(0);
        assert_eq!(content(server, "r/"), now);
        run(server, &format!("revert r/changed --rev {before}")).expect(0);
        assert_eq!(stdout_of(server, "get r/changed --print-value-only"), "old\n");
        assert_eq!(count_keys(server, "r/"), 3);
        run(server, "revert r/ --prefix").expect(2);
        let nothing = run(server, &format!("revert r --rev {before}")).expect(0);
        let message = "no key differs from that state\nnote: --prefix finds 3 keys under 'r/'\n";
        assert_eq!(nothing.stderr_text(), message);
    });
}

#[test]
fn revert_takes_the_last_change_back() {
    SERVERS.each(|server| {
        let revert = |change: &str, left: &str| {
            let done = run(server, "revert last/a").expect(0);
            assert!(done.stderr_text().contains(change), "{done}");
            assert_eq!(content(server, "last/a"), left);
        };
        run(server, "revert last/a").expect(4);
        put(server, "last/a", "1");
        revert("which created the key", "");
        revert("which deleted the key", "last/a 1 ");
        put(server, "last/a", "2");
        put(server, "last/b", "later");
        revert("which wrote the key", "last/a 1 ");
        revert("which wrote the key", "last/a 2 ");
    });
}

#[test]
fn another_lease_is_a_change() {
    let server = SERVERS.newest();
    for lease in ["5a", "5b"] {
        run(server, &format!("lease grant 600 --id {lease}")).expect(0);
        run(server, &format!("put service address --lease {lease}")).expect(0);
    }
    run(server, "revert service").expect(0);
    let keys = stdout_of(server, "lease timetolive 5a --keys");
    assert!(keys.contains("service"), "{keys}");
}

#[test]
fn printed_undo_is_refused_by_another_cluster() {
    let [own, other] = [(); 2].map(|()| Cluster::start(&crate::support::newest(), 1, &[]));
    let undo_of = |line: &str| {
        let done = run(&own, line).expect(0);
        let (_, undo) = done.stderr_text().split_once("undo: etcdtool ").unwrap();
        undo.lines().next().unwrap().to_owned()
    };
    let keys = file("guarded.env", "a=1\na=2\n");
    let import = undo_of(&format!("import {} --add-prefix app/ --prune", keys.display()));
    let del = undo_of("del app --prefix --grep 2");
    assert!(del.ends_with(" app/a") && !del.contains("--prefix"), "{del}");
    // The revisions do not exist there yet.
    run(&other, &import).expect(5);
    for value in ["xx", "yy", "zz"] {
        put(&other, "app/a", value);
    }
    for undo in [&import, &del] {
        let refused = run(&other, undo).expect(5);
        assert!(refused.stderr_text().contains("--checksum"), "{refused}");
    }
    assert_eq!(content(&other, "app/"), "app/a zz ");
    run(&own, &import).expect(0);
    run(&own, &del).expect(0);
    assert_eq!(content(&own, "app/"), "app/a 2 ");
    run(&own, "revert app/a --rev 2 --checksum 00000000").expect(2);
}

#[test]
fn revert_takes_only_the_given_changes_back() {
    let server = SERVERS.newest();
    put(server, "only/a", "old");
    let first = put(server, "only/a", "1");
    put(server, "only/other", "1");
    let others = [("only/a", "2"), ("only/b", "1"), ("only/c", "1")];
    let others = others.map(|(key, value)| put(server, key, value).to_string());
    put(server, "only/c", "2");
    let line = format!("revert only/ --prefix --changes {first},{}", others.join(","));
    let planned = run(server, &format!("{line} --dry-run")).expect(0);
    assert!(planned.stderr_text().contains("would skip 1 key"), "{planned}");
    // The second run finds the keys restored.
    for written in ["restored 1 key and deleted 1 ", "restored 0 keys"] {
        let done = run(server, &line).expect(5);
        assert!(done.stdout_text().starts_with(written), "{done}");
        assert!(done.stdout_text().contains("; 1 changed by other clients"), "{done}");
        assert_eq!(content(server, "only/"), "only/a old only/c 2 only/other 1 ");
    }
    run(server, &format!("revert only/b --changes {first}")).expect(4);
    run(server, &format!("revert only/a --changes {first}-999999999")).expect(4);
}

#[test]
fn two_deploys_are_undone_newest_first() {
    let server = SERVERS.newest();
    let deploy = |text: &str| {
        let keys = file("deploys.env", text);
        let line = format!("import {} --add-prefix deploys/ --prune --atomic", keys.display());
        let done = run(server, &format!("{line} -o json")).expect(0).json();
        done["undo_command"].as_str().unwrap().replace("etcdtool ", "")
    };
    let [_, second, third] = ["a=1\nb=1\n", "a=2\nb=2\n", "a=2\nb=3\n"].map(deploy);
    run(server, &third).expect(0);
    run(server, &second).expect(0);
    assert_eq!(content(server, "deploys/"), "deploys/a 1 deploys/b 1 ");
}

#[test]
fn revert_of_a_prefix_keeps_keys_with_a_lease_unless_they_were_permanent() {
    let server = SERVERS.newest();
    for line in ["lease grant 600 --id 1a", "put live/leader one --lease 1a", "put live/pool 20"] {
        run(server, line).expect(0);
    }
    let before = put(server, "live/mode", "old");
    for line in [
        "lease revoke 1a",
        "lease grant 600 --id 1b",
        "put live/leader two --lease 1b",
        "put live/mode new --lease 1b",
        "put live/pool 50",
        "put live/web up --lease 1b",
    ] {
        run(server, line).expect(0);
    }
    for written in [2, 0] {
        let done = run(server, &format!("revert live/ --prefix --rev {before} -o json")).expect(0);
        let counts = ["written", "skipped"].map(|name| done.json()[name].as_u64().unwrap());
        assert_eq!(counts, [written, 2], "{done}");
        let left = "live/leader two live/mode old live/pool 20 live/web up ";
        assert_eq!(content(server, "live/"), left);
    }

    // A named key and named changes are reverted despite their lease.
    run(server, &format!("revert live/web --rev {before}")).expect(0);
    let elected = revision(server, "live/leader");
    run(server, &format!("revert live/ --prefix --changes {elected}")).expect(0);
    assert_eq!(content(server, "live/"), "live/mode old live/pool 20 ");
}

#[test]
fn revert_and_du_take_a_time() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(server, words(line)).in_folder(folder.path()).run();
    put(server, "timed/a/1", "old");
    std::fs::create_dir(folder.path().join("backups")).unwrap();
    here("backup create backups").expect(0);
    put(server, "timed/a/1", "new");
    put(server, "timed/a/2", "new");
    let grown = here("du timed/ --since now --backups backups").expect(0);
    assert!(grown.stdout_text().starts_with("       +1 "), "{grown}");
    let refused = here("du timed/ --since now").expect(2);
    assert!(refused.stderr_text().contains("--backups"), "{refused}");
    // An existing file wins.
    here("snapshot save now").expect(0);
    let same = here("du timed/ --since now --backups backups").expect(0);
    assert!(same.stdout_text().starts_with("       +0 "), "{same}");

    here("revert timed/ --prefix --at 2020-01-01 --backups backups").expect(4);
    here("revert timed/ --prefix --at now --backups backups").expect(0);
    assert_eq!(content(server, "timed/"), "timed/a/1 old ");
}

#[test]
fn revert_of_one_key_asks_after_a_warning_about_the_backups() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(server, words(line)).in_folder(folder.path());
    let back_up = |value: &str| {
        put(server, "warned", value);
        let created = here("backup create . -o json").run().expect(0).json();
        put(server, "warned", "wrong");
        folder.path().join(created["name"].as_str().unwrap()).with_extension("db")
    };
    let revert = || Terminal::start(here("revert warned --at now --backups ."));
    back_up("first");
    let (shown, code) = revert().end();
    assert!(code == 0 && !shown.contains("[y/N]"), "{shown}");

    std::fs::remove_file(back_up("second")).unwrap();
    let mut terminal = revert();
    let shown = terminal.wait_for("Write 1 key? [y/N] ");
    assert!(shown.contains("the snapshot is missing"), "{shown}");
    terminal.type_line("n");
    assert_ne!(terminal.end().1, 0);
    assert_eq!(content(server, "warned"), "warned wrong ");
}

/// On a server of its own, because it compacts.
#[test]
fn backup_restores_keys_after_a_compaction() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    put(&server, "b/1", "old");
    put(&server, "b/2", "old");
    let backup = file("revert.db", "");
    let backup = backup.to_str().unwrap();
    run(&server, &format!("snapshot save {backup} --yes")).expect(0);
    put(&server, "b/2", "new");
    run(&server, "del b/1").expect(0);
    run(&server, "compaction --latest").expect(0);
    let compacted = run(&server, "revert b/2").expect(1);
    assert!(compacted.stderr_text().contains("--from FILE"), "{compacted}");
    for changes in [4, 5] {
        let line = format!("revert b/ --prefix --changes {changes}");
        let compacted = run(&server, &line).expect(1);
        assert!(compacted.stderr_text().contains("compacted"), "{compacted}");
    }
    put(&server, "b/2", "new");
    let same = run(&server, "revert b/2").expect(5);
    assert!(same.stderr_text().contains("not changed since the compaction"), "{same}");
    let lost = run(&server, "undelete b/ --prefix").expect(4);
    assert!(lost.stderr_text().contains("--from FILE"), "{lost}");
    run(&server, &format!("undelete b/ --prefix --from {backup}")).expect(0);
    assert_eq!(content(&server, "b/"), "b/1 old b/2 new ");
    run(&server, &format!("revert b/ --prefix --from {backup}")).expect(0);
    assert_eq!(content(&server, "b/"), "b/1 old b/2 old ");
}

#[test]
fn revert_leaves_keys_that_changed_during_the_question() {
    let server = SERVERS.newest();
    put(server, "busy/1", "old");
    let before = put(server, "busy/2", "old");
    put(server, "busy/1", "new");
    put(server, "busy/2", "new");
    let line = format!("revert busy/ --prefix --rev {before}");
    let mut terminal = Terminal::start(tool(server, words(&line)));
    terminal.wait_for("Write 2 keys? [y/N] ");
    put(server, "busy/1", "other");
    terminal.type_line("y");
    let (shown, code) = terminal.end();
    assert_eq!(code, 5, "{shown}");
    assert!(shown.contains("busy/1: it was changed at revision"), "{shown}");
    assert_eq!(content(server, "busy/"), "busy/1 other busy/2 old ");
}

#[test]
fn values_of_a_damaged_backup_are_not_written() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("backup.db");
    for line in ["put damaged/gone value1", "put damaged/there value2"] {
        run(server, line).expect(0);
    }
    let save = ["snapshot", "save", file.to_str().unwrap()];
    tool(server, save).run().expect(0);
    let mut bytes = std::fs::read(&file).unwrap();
    for value in [b"value1", b"value2"] {
        let place = memchr::memmem::find(&bytes, value).unwrap();
        bytes[place] = b'V';
    }
    std::fs::write(&file, bytes).unwrap();
    run(server, "del damaged/gone").expect(0);
    run(server, "put damaged/there later").expect(0);
    let before = content(server, "damaged/");
    for line in ["get damaged/gone", "undelete damaged/gone", "revert damaged/there"] {
        let from = ["--from", file.to_str().unwrap()];
        let refused = tool(server, words(line).chain(from)).run().expect(6);
        assert!(refused.stderr_text().contains("checksum"), "{refused}");
    }
    assert_eq!(content(server, "damaged/"), before);
}

#[test]
fn revert_restores_the_lease() {
    let server = SERVERS.newest();
    let lease = || run(server, "get ttl -o json").expect(0).json()["kvs"][0]["lease"].clone();
    let without = put(server, "ttl", "v");
    run(server, "put ttl v --ttl 600").expect(0);
    let (with, first) = (revision(server, "ttl"), lease());
    run(server, &format!("revert ttl --rev {without}")).expect(0);
    assert!(lease().is_null());
    run(server, &format!("revert ttl --rev {with}")).expect(0);
    assert_eq!(lease(), first);
    // A key that is registered again must not become permanent.
    run(server, &format!("lease revoke {}", first.as_str().unwrap())).expect(0);
    run(server, "put ttl new --ttl 600").expect(0);
    let second = lease();
    run(server, &format!("revert ttl --rev {with}")).expect(0);
    assert_eq!((content(server, "ttl"), lease()), ("ttl v ".into(), second));
}

#[test]
fn snapshot_without_a_key_of_the_prefix_is_refused() {
    let server = SERVERS.newest();
    let backup = file("without-prefix.db", "");
    run(server, &format!("snapshot save {} --yes", backup.display())).expect(0);
    put(server, "younger/a", "v");
    let line = format!("revert younger/ --prefix --from {}", backup.display());
    for (flag, code, left) in [("--dry-run", 5, 1), ("--yes", 5, 1), ("--force", 0, 0)] {
        let ended = run(server, &format!("{line} {flag}")).expect(code);
        assert!(ended.stderr_text().contains("only deletes 1 key"), "{ended}");
        assert_eq!(count_keys(server, "younger/"), left);
    }
}
