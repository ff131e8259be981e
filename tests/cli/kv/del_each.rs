//! `del --each`: a list of keys, from the arguments or from standard input.

use super::del_batched::confirm_after;
use crate::manual::shell;
use crate::recovery::assert_ends;
use crate::support::{
    Cluster, Finished, Members, Servers, Terminal, Version, count_keys, drop_in, free_url, newest,
    newest_since, offline_line, put, run, scratch, stdout_of, tool, txn_from_stdin, versions,
    words, write_keys,
};

static SERVERS: Servers = Servers::new();

/// Writes the keys, and returns them as lines.
fn fill(server: &Cluster, prefix: &str, keys: usize) -> String {
    let names = Vec::from_iter((0..keys).map(|number| format!("{prefix}{number:06}")));
    write_keys(server, names.iter().map(|name| name.clone().into_bytes()), b"x");
    names.join("\n") + "\n"
}

fn delete_list(server: &Cluster, flags: &str, list: &str) -> Finished {
    tool(server, words(&format!("del --each - {flags}"))).stdin(list).run()
}

#[test]
fn only_the_named_keys_are_deleted_and_counted() {
    SERVERS.each(|server| {
        for key in ["named/a", "named/a/below", "named/b", "named/c", "named/d", "named/e"] {
            put(server, key, "v");
        }
        assert_eq!(stdout_of(server, "del --each named/c named/a named/none named/a"), "2\n");
        let previous = stdout_of(server, "del --each named/e named/none named/d --prev-kv");
        assert_eq!(previous, "2\nnamed/d\nv\nnamed/e\nv\n");
        assert_eq!(
            stdout_of(server, "get named/ --prefix --keys-only"),
            "named/a/below\nnamed/b\n"
        );
    });
}

#[test]
fn long_list_is_previewed_and_deleted_at_one_revision() {
    for version in versions() {
        // On a shared server, the writes of other tests would raise the revision.
        let server = &Cluster::start(&version, 1, &[]);
        let keys = fill(server, "long/", 4000);
        let list = format!("long/none\n\n{keys}long/000007\n");
        let before = put(server, "long/kept", "v");

        let preview = delete_list(server, "--dry-run", &list).expect(0);
        assert!(preview.stdout_text() == keys, "{preview}");
        assert!(preview.stderr_text().ends_with("000 keys would be deleted\n"), "{preview}");

        let deleted = delete_list(server, "-o json", &list).expect(0).json();
        crate::conventions::schema::check("del", &deleted);
        assert_eq!(deleted["deleted"], 4000);
        assert_eq!(deleted["header"]["revision"], before + 1);
        assert_eq!(count_keys(server, "long/"), 1);
    }
}

#[test]
fn list_that_does_not_fit_needs_batched_and_can_be_undone() {
    let server = Cluster::start(&newest(), 1, &[]);
    let many = fill(&server, "a/", 2500) + &fill(&server, "b/", 2500);
    let large = fill(&server, &"c".repeat(30_000), 100);
    put(&server, "a/kept", "v");

    for list in [&many, &large] {
        for flags in ["-o json", "-o json --dry-run"] {
            let refused = delete_list(&server, flags, list);
            assert_ends(refused, 1, &[r#""reason":"too_large""#, "add --batched"]);
        }
    }
    let preview = delete_list(&server, "--batched --dry-run", &many).expect(0);
    assert!(preview.stdout_text() == many, "{preview}");
    assert_eq!(count_keys(&server, ""), 5101);

    let deleted = delete_list(&server, "--batched -o json", &format!("{many}none\n")).expect(0);
    assert_eq!(deleted.json()["deleted"], 5000);
    assert_eq!(count_keys(&server, ""), 101);

    let undo = shell(scratch(), deleted.json()["undo_command"].as_str().unwrap());
    undo.at(&server).run().expect(0);
    assert_eq!(count_keys(&server, ""), 5101);
}

#[test]
#[ignore = "slow: starts a proxy"]
fn size_limit_of_a_proxy_also_suggests_batched() {
    let mut server = Cluster::start(&newest(), 1, &[]);
    let proxy = server.start_proxy(&newest(), &[]);
    let list = fill(&server, &"c".repeat(30_000), 100);
    let refused = delete_list(&server, &format!("-o json --endpoints {proxy}"), &list);
    assert_ends(refused, 1, &[r#""reason":"too_large""#, "add --batched"]);
    assert_eq!(count_keys(&server, "c"), 100);
}

#[test]
fn names_are_never_trimmed() {
    let server = SERVERS.newest();
    for key in ["trim/1", "trim/2", "trim/1\r", "trim/1 ", " trim/2", "trim/x\ntrim/2"] {
        put(server, key, "v");
    }
    for (flags, list, message) in [
        ("", "trim/2\ntrim/1", "does not end with a newline"),
        ("", "trim/2\ntrim/1\r\n", "line 2 of standard input ends with CRLF"),
        ("", "trim/1\0trim/2\0", "add -0"),
        ("-0", "trim/2\0trim/1", "does not end with a NUL byte"),
        ("-0", "trim/1\n", "does not end with a NUL byte"),
    ] {
        assert_ends(delete_list(server, flags, list), 2, &[message]);
    }
    assert_eq!(count_keys(server, "trim/"), 5);

    for (flags, list) in [("", "trim/1 \n trim/2\n"), ("-0", "trim/1\r\0\0trim/x\ntrim/2\0")] {
        assert_eq!(delete_list(server, flags, list).expect(0).stdout_text(), "2\n");
    }
    assert_eq!(stdout_of(server, "get trim/ --prefix --keys-only"), "trim/1\ntrim/2\n");
}

#[test]
fn mistakes_are_usage_errors() {
    for line in [
        "del --each",
        "del --each a ''",
        "del --each a -",
        "del --each - -",
        "del --each a -0",
        "del a -0",
        "del a --each b",
        "del --each a --yes b",
        "del --each a --prefix",
        "del --each a --from-key",
        "del --each a b --range",
        "del --each a --all",
        "del --each a --match a",
        "del --each a --grep a",
        "del --each a --if-value v",
        "del --each a --if-mod-rev 1",
        "del --each a --fence ''",
        "del --each a --batched --fence l/1",
        "del --each a --batched --prev-kv",
    ] {
        offline_line(line).env("ETCDTOOL_ENDPOINTS", free_url()).run().expect(2);
    }
    for line in ["del a b", "del a b c", "del a --each b"] {
        assert_ends(
            offline_line(line).env("ETCDTOOL_ENDPOINTS", free_url()).run(),
            2,
            &[" --each"],
        );
    }
    let in_txn = txn_from_stdin(SERVERS.newest(), "\ndel --each a b\n\n\n");
    assert_ends(in_txn, 2, &["--each has no effect inside a transaction"]);
}

#[test]
fn empty_list_deletes_nothing_but_needs_a_cluster() {
    let server = SERVERS.newest();
    put(server, "empty/kept", "v");
    for (flags, count) in [("", "0\n"), ("--batched", "0\n"), ("--dry-run", "")] {
        assert_eq!(delete_list(server, flags, "\n").expect(0).stdout_text(), count);
        let down = format!("{flags} --endpoints {} --command-timeout 300ms", free_url());
        delete_list(server, &down, "").expect(3);
    }
    assert_eq!(count_keys(server, "empty/"), 1);
}

#[test]
#[ignore = "slow: three members"]
fn empty_list_fails_without_a_quorum() {
    let mut members = Members::start(&newest(), 3, &[]);
    members.stop(1);
    members.stop(2);
    let line = format!("del --each - --command-timeout 1s --endpoints {}", members.client_urls[0]);
    offline_line(&line).stdin("").run().expect(3);
}

#[test]
fn fence_deletes_only_while_the_lock_is_held() {
    SERVERS.each(|server| {
        let token = stdout_of(server, "lock fence-lock --detach --ttl 600");
        let fence = format!("--fence {}", token.trim_end());
        let list = fill(server, "fenced/", 300);
        assert_eq!(delete_list(server, &fence, &list).expect(0).stdout_text(), "300\n");

        fill(server, "fenced/", 300);
        run(server, &format!("lock --release {}", token.trim_end())).expect(0);
        for (flags, list) in [("", list.as_str()), ("--dry-run", &list), ("", "")] {
            let refused = delete_list(server, &format!("{fence} {flags} -o json"), list);
            assert_ends(refused, 5, &[r#""reason":"lock_not_held""#]);
        }
        assert_eq!(count_keys(server, "fenced/"), 300);
    });
}

#[test]
fn prompt_counts_existing_keys_and_spares_later_writes() {
    let server = SERVERS.newest();
    fill(server, "ask/", 3);
    let line = "del --each ask/000000 ask/000001 ask/none";

    let mut declined = Terminal::start(tool(server, words(line)));
    declined.wait_for("Delete 2 keys? [y/N] ");
    declined.type_line("n");
    assert_eq!(declined.end().1, 5);

    let (shown, code) = confirm_after(server, line, || _ = put(server, "ask/none", "new"));
    assert!(code == 5 && shown.contains("nothing was deleted"), "{shown}");
    assert_eq!(count_keys(server, "ask/"), 4);

    let batched = format!("{line} --batched");
    let (shown, code) = confirm_after(server, &batched, || _ = put(server, "ask/none", "newer"));
    assert!(code == 5 && shown.contains("deleted: 2; 1 key was not deleted"), "{shown}");

    let (shown, code) = Terminal::start(tool(server, words(line))).end();
    assert_eq!((shown.trim_end(), code), ("deleted 1 key", 0));

    fill(server, "ask/", 3);
    let (shown, code) = confirm_after(server, line, || _ = put(server, "ask/000002", "unlisted"));
    assert!(code == 0 && shown.contains("deleted 2 keys"), "{shown}");
}

/// Starts a cluster on which the user `writer` may only write `own/`.
fn with_writer(version: &Version) -> Cluster {
    let server = Cluster::start(version, 1, &[]);
    fill(&server, "own/", 300);
    put(&server, "foreign", "v");
    for line in ["user add root:pw --role root", "user add writer:pw --write own/", "auth enable"] {
        run(&server, line).expect(0);
    }
    server
}

#[test]
fn permission_to_write_is_enough() {
    for version in versions() {
        let server = with_writer(&version);
        run(&server, "del --each own/000000 foreign --user writer:pw").expect(7);
        assert_eq!(stdout_of(&server, "del --each own/000000 own/none --user writer:pw"), "1\n");
        assert_eq!(delete_list(&server, "--user writer:pw", "").expect(0).stdout_text(), "0\n");

        let line = "del --each own/000001 own/000002 --user writer:pw";
        let (shown, code) = confirm_after(&server, line, || ());
        assert!(code == 0 && shown.contains("deleted 2 keys"), "{shown}");
    }
}

#[test]
#[ignore = "needs: etcd 3.7"]
fn nested_deletions_need_the_permission_for_each_key() {
    let server = with_writer(&newest_since(&[3, 7]));
    let list = String::from_iter((0..300).map(|number| format!("own/{number:06}\n")));
    delete_list(&server, "--user writer:pw", &format!("{list}private\n")).expect(7);
    assert_eq!(delete_list(&server, "--user writer:pw", &list).expect(0).stdout_text(), "300\n");
}

#[test]
fn dash_stays_a_key_without_each() {
    let server = SERVERS.newest();
    put(server, "dash/listed", "v");
    let delete = |line: &str| tool(server, words(line)).stdin("dash/listed\n").run().expect(0);
    for line in ["del -", "del - --dry-run", "del - --batched"] {
        assert_ends(delete(line), 0, &["warning: there is no key '-'", "--each -"]);
    }

    put(server, "-", "v");
    let deleted = delete("del -");
    assert_eq!((deleted.stdout_text(), deleted.stderr_text()), ("1\n", ""));
    assert_eq!(count_keys(server, "dash/"), 1);

    put(server, "-", "v");
    assert_eq!(delete_list(server, "", "-\n").expect(0).stdout_text(), "1\n");
    assert_eq!(drop_in(server, ["del", "-"]).run().expect(0).stderr_text(), "");
}

#[test]
fn etcdctl_does_not_have_the_flags() {
    let server = SERVERS.newest();
    for line in ["del --each a", "del a --null"] {
        drop_in(server, words(line)).run().expect_unknown(1);
    }
    let in_txn = drop_in(server, ["txn"]).stdin("\ndel --each a\n\n\n").run();
    assert_ends(in_txn, 3, &["invalid txn request"]);
    let help = drop_in(server, words("del --help")).run().expect(0);
    assert!(!help.stdout_text().contains("--each"), "{help}");
}

#[test]
fn list_with_a_byte_order_mark_deletes_nothing() {
    let server = Cluster::start(&newest(), 1, &[]);
    for key in ["a", "b"] {
        put(&server, key, "1");
    }
    for (list, line) in
        [(&b"\xef\xbb\xbfa\nb\n"[..], "del --each -"), (b"\xff\xfea\0b\0\n\0", "del --each - -0")]
    {
        assert_ends(tool(&server, words(line)).stdin(list).run(), 2, &["byte order mark"]);
    }
    assert_eq!(count_keys(&server, ""), 2);
}
