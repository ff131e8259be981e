//! `revert` and `undelete`: the earlier state of keys, from the history and from backups.

use crate::support::{
    Cluster, Servers, Terminal, count_keys, file, put, revision, run, stdout_of, tool, words,
    write_keys, write_revisions,
};

static SERVERS: Servers = Servers::new();

/// The keys with this prefix and their values, in one line.
fn content(server: &Cluster, prefix: &str) -> String {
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
        let shown = run(server, &format!("{line} --dry-run")).expect(0);
        assert_eq!(shown.stderr_text(), "would write 2 keys and delete 1\n");
        assert_eq!(
            shown.stdout_text(),
            "- r/added\n    -new\n~ r/changed\n    -new\n    +old\n+ r/deleted\n    +old\n"
        );
        let now = content(server, "r/");
        let undo = undo.to_str().unwrap();
        let done = run(server, &format!("{line} --undo {undo}")).expect(0);
        assert!(done.stdout_text().starts_with("written 3 "), "{done}");
        assert!(
            done.stdout_text().ends_with(", 1 of them deleted\n"),
            "{done}"
        );
        assert_eq!(
            content(server, "r/"),
            "r/changed old r/deleted old r/same old "
        );
        run(server, &format!("import {undo}")).expect(0);
        assert_eq!(content(server, "r/"), now);
        run(server, &format!("revert r/changed --rev {before}")).expect(0);
        assert_eq!(
            stdout_of(server, "get r/changed --print-value-only"),
            "old\n"
        );
        assert_eq!(count_keys(server, "r/"), 3);
    });
    run(SERVERS.newest(), "revert r/changed").expect(2);
    let nothing = run(SERVERS.newest(), "revert r --rev 2").expect(0);
    let message = "no key differs from that state\nnote: --prefix finds 3 keys below 'r/'\n";
    assert_eq!(nothing.stderr_text(), message);
}

#[test]
fn undelete_restores_the_last_deletion() {
    SERVERS.each_deployment(|server| {
        for key in ["u/1", "u/2", "u/3", "u/early"] {
            put(server, key, "old");
        }
        run(server, "del u/early").expect(0);
        put(server, "u/again", "old");
        run(server, "del u/again").expect(0);
        put(server, "u/again", "new");
        run(server, "del u/ --prefix --yes").expect(0);
        put(server, "u/2", "new");
        // An expired key is no accident.
        run(server, "lease grant 600 --id 7e57").expect(0);
        run(server, "put u/leased x --lease 7e57").expect(0);
        run(server, "lease revoke 7e57").expect(0);
        let done = run(server, "undelete u/ --prefix").expect(0);
        assert!(done.stdout_text().starts_with("written 3 "), "{done}");
        let (_, earlier) = done
            .stderr_text()
            .split_once("before is revision ")
            .unwrap();
        let (deletion, _) = earlier.split_once(':').unwrap();
        let now = "u/1 old u/2 new u/3 old u/again new ";
        assert_eq!(content(server, "u/"), now);
        let line = format!("undelete u/ --prefix --rev {deletion}");
        let nothing = run(server, &line);
        let reason = "no key of that state is missing\n";
        assert_eq!(nothing.expect(0).stderr_text(), reason);
        run(server, "undelete u/leased").expect(0);
        run(server, "undelete u/early").expect(0);
        assert_eq!(count_keys(server, "u/"), 6);
        let none = run(server, "undelete u/none").expect(4);
        assert!(
            none.stderr_text().contains("no deletion of 'u/none'"),
            "{none}"
        );
    });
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
    assert!(
        shown.contains("busy/1: it was changed at revision"),
        "{shown}"
    );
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
    for line in ["undelete damaged/gone", "revert damaged/there"] {
        let from = ["--from", file.to_str().unwrap()];
        let refused = tool(server, words(line).chain(from)).run().expect(6);
        assert!(refused.stderr_text().contains("checksum"), "{refused}");
    }
    assert_eq!(content(server, "damaged/"), before);
}

#[test]
fn lost_leases_are_reported() {
    let server = SERVERS.newest();
    let lease = run(server, "lease grant 600 -o json").expect(0).json();
    let lease = lease["id"].as_str().unwrap();
    run(server, &format!("put leased/a 1 --lease {lease}")).expect(0);
    run(server, &format!("lease revoke {lease}")).expect(0);
    let ignored = run(server, "undelete leased/ --prefix").expect(4);
    let error = ignored.stderr_text();
    assert!(
        error.contains("only keys with a lease were deleted"),
        "{error}"
    );
    let (_, rest) = error.split_once("--rev ").unwrap();
    let (revision, _) = rest.split_once(' ').unwrap();
    let line = format!("undelete leased/ --prefix --rev {revision}");
    let restored = run(server, &line).expect(0);
    let error = restored.stderr_text();
    assert!(error.contains("warning: 1 key had a lease"), "{error}");
    assert_eq!(content(server, "leased/"), "leased/a 1 ");
}

/// A variable without a value and a wrong revision are ordinary mistakes of scripts.
#[test]
fn revert_does_not_empty_the_store() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    for key in ["a", "b"] {
        put(&server, key, "1");
    }
    let refused = tool(&server, ["revert", "", "--prefix", "--rev", "1", "--yes"]).run();
    let refused = refused.expect(2);
    assert!(refused.stderr_text().contains("every key"), "{refused}");
    assert_eq!(count_keys(&server, "''"), 2);
    let some = tool(&server, ["revert", "", "--prefix", "--rev", "2", "--yes"]).run();
    some.expect(0);
    assert_eq!(content(&server, "a"), "a 1 ");
    assert_eq!(count_keys(&server, "''"), 1);
}

/// `del --match` deletes many keys in several transactions.
#[test]
fn undelete_restores_all_transactions_of_a_deletion() {
    SERVERS.each_deployment(|server| {
        let keys = (0..1000).map(|number| format!("many/{number:03}").into_bytes());
        write_keys(server, keys, b"v");
        run(server, "del many/999").expect(0);
        run(server, "del many/ --prefix --match many/*").expect(0);
        // A part of the range lacks the beginning.
        let unclear = run(server, "undelete many/2 --prefix").expect(5);
        assert_eq!(count_keys(server, "many/"), 0);
        let (_, advice) = unclear.stderr_text().split_once("--rev ").unwrap();
        let (revision, _) = advice.split_once(' ').unwrap();
        run(
            server,
            &format!("undelete many/2 --prefix --rev {revision}"),
        )
        .expect(0);
        assert_eq!(count_keys(server, "many/"), 100);
        run(server, "undelete many/ --prefix").expect(0);
        assert_eq!(count_keys(server, "many/"), 999);
    });
}

#[test]
fn undelete_restores_a_deletion_of_small_transactions() {
    let server = Cluster::start(
        &crate::support::newest(),
        1,
        &["--etcd-arg=--max-txn-ops=16"],
    );
    let keys = (0..100).map(|number| format!("small/{number}").into_bytes());
    write_keys(&server, keys, b"v");
    let deleted = run(&server, "del small/ --prefix --grep v -o json").expect(0);
    assert!(
        deleted.stderr_text().starts_with(r#"{"undo":"etcdtool "#),
        "{deleted}"
    );
    run(&server, "undelete small/ --prefix").expect(0);
    assert_eq!(count_keys(&server, "small/"), 100);
}

/// The first search covers a part of the deletion, and then nothing of it.
#[test]
fn undelete_finds_a_deletion_behind_many_revisions() {
    let server = SERVERS.newest();
    let keys = (0..600).map(|number| format!("far/{number}").into_bytes());
    write_keys(server, keys, b"v");
    run(server, "del far/ --prefix --match far/*").expect(0);
    for later in [897, 300] {
        write_revisions(server, "near", later);
        let planned = stdout_of(server, "undelete far/ --prefix --dry-run -o jsonl");
        assert_eq!(planned.lines().count(), 600);
    }
}

#[test]
fn undelete_fails_if_the_key_stays_missing() {
    let server = SERVERS.newest();
    let before = put(server, "lacking/other", "1");
    let backup = file("lacking.db", "");
    let backup = backup.to_str().unwrap();
    run(server, &format!("snapshot save {backup}")).expect(0);
    let last = put(server, "lacking/dir/key", "1");
    run(server, "del lacking/dir/key").expect(0);
    for (line, message) in [
        (format!("lacking/dir/key --from {backup}"), "does not have"),
        (
            format!("lacking/dir/ --prefix --rev {before}"),
            "does not have",
        ),
        (format!("lacking/dir --rev {last}"), "--prefix finds 1 key"),
    ] {
        let missing = run(server, &format!("undelete {line}")).expect(4);
        assert!(missing.stderr_text().contains(message), "{missing}");
    }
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

/// A lock that came back without its lease would be held for ever.
#[test]
fn undelete_of_a_prefix_leaves_out_keys_with_a_lease() {
    let server = SERVERS.newest();
    put(server, "mixed/config", "1");
    run(server, "put mixed/lock 1 --ttl 600").expect(0);
    run(server, "del mixed/ --prefix").expect(0);
    let restored = run(server, "undelete mixed/ --prefix").expect(0);
    let message = "leaving out 1 key with a lease";
    assert!(restored.stderr_text().contains(message), "{restored}");
    assert_eq!(content(server, "mixed/"), "mixed/config 1 ");
}

#[test]
fn revision_0_is_refused() {
    for line in ["revert zero --rev 0", "undelete zero --rev 0"] {
        let refused = run(SERVERS.newest(), line).expect(2);
        assert!(refused.stderr_text().contains("count from 1"), "{refused}");
    }
}
