//! `rename`: one transaction, or batches.

use std::time::Duration;

use etcdtool_keys::PrefixRewrite;
use etcdtool_keys::copy_rename::{CopyRequest, LeasePolicy, preview_rename, rename_atomically};

use super::copy::{SERVERS, below, fill, hidden_progress};
use crate::support::{
    Cluster, Terminal, block_on, connection, newest, run, stdout_of, tool, write_keys,
};

#[test]
fn rename_is_atomic_unless_batched() {
    SERVERS.each(|server| {
        fill(server, "old/");
        let before = below(server, "old/");
        assert_eq!(stdout_of(server, "rename old/ new/ --dry-run"), "would rename 3 keys\n");
        assert_eq!(below(server, "old/"), before);
        run(server, "put new/b taken").expect(0);
        for dry_run in ["--dry-run", ""] {
            let refused = run(server, &format!("rename old/ new/ {dry_run}")).expect(5);
            assert!(refused.stderr_text().contains("'new/b'"), "{refused}");
        }
        run(server, "rename old/ new/ --batched").expect(5);
        assert_eq!(below(server, "old/"), before);
        assert_eq!(
            stdout_of(server, "rename old/ new/ --overwrite"),
            "renamed 3 keys, overwriting 1\n"
        );
        assert_eq!(below(server, "new/"), before);
        assert_eq!(below(server, "old/"), []);
        let get = |key: &str| run(server, &format!("get new/{key} -o json")).expect(0).json();
        assert_eq!(get("a")["kvs"][0]["mod_revision"], get("c/d")["kvs"][0]["mod_revision"]);
        assert_eq!(stdout_of(server, "rename old/ new/"), "renamed 0 keys\n");
        // More operations than a transaction may have.
        for ten in 0..10 {
            let put = |n: u32| format!("put many/{ten}{n} \"x\"\n");
            let puts: String = (0..10).map(put).collect();
            tool(server, ["txn"]).stdin(format!("\n{puts}\n\n")).run().expect(0);
        }
        for dry_run in ["--dry-run", ""] {
            let refused = run(server, &format!("rename many/ moved/ {dry_run}")).expect(1);
            assert!(refused.stderr_text().contains("--batched"), "{refused}");
        }
        assert_eq!(below(server, "moved/"), []);
        assert_eq!(
            stdout_of(server, "rename many/ moved/ --batched --dry-run"),
            "would rename 100 keys\n"
        );
        assert_eq!(stdout_of(server, "rename many/ moved/ --batched"), "renamed 100 keys\n");
        assert_eq!(below(server, "moved/").len(), 100);
        assert_eq!(below(server, "many/"), []);
    });
}

#[test]
fn rename_adds_no_operations_to_a_full_transaction() {
    // Two operations and two conditions a key.
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=280"]);
    let puts: String = (0..140).map(|n| format!("put fit/{n:03} x\n")).collect();
    let puts = tool(&server, ["txn"]).stdin(format!("\n{puts}\n\n"));
    puts.run().expect(0);
    assert_eq!(stdout_of(&server, "rename fit/ fits/"), "renamed 140 keys\n");
}

#[test]
fn rename_fails_if_keys_change_meanwhile() {
    SERVERS.each(|server| {
        fill(server, "racing/");
        let connection = connection(server, Duration::from_mins(1));
        let request = CopyRequest {
            source: connection.clone(),
            destination: connection.clone(),
            is_one_cluster: true,
            leased: LeasePolicy::Keep,
            is_exact: false,
            rewrite: PrefixRewrite::new("racing/", "raced/"),
            timeout: Duration::from_mins(1),
        };
        let copies =
            block_on(preview_rename(&request, &hidden_progress())).unwrap().copies.unwrap();
        let rename = || block_on(rename_atomically(&connection, &copies, true)).unwrap().succeeded;
        run(server, "put raced/b taken").expect(0);
        assert!(!rename());
        run(server, "del raced/b").expect(0);
        run(server, "put racing/b again").expect(0);
        assert!(!rename());
        assert_eq!(below(server, "raced/"), []);
        assert_eq!(below(server, "racing/").len(), 3);
    });
}

#[test]
fn rename_of_many_keys_offers_batches_in_its_only_question() {
    SERVERS.each(|server| {
        let keys = (0..300).map(|number| format!("offer/{number}").into_bytes());
        write_keys(server, keys, b"x");
        for (answer, code, renamed) in [("n", 5, 0), ("y", 0, 300)] {
            let mut terminal = Terminal::start(tool(server, ["rename", "offer/", "offered/"]));
            let shown = terminal.wait_for("Rename 300 keys with --batched? [y/N] ");
            assert!(shown.contains("readers see both prefixes"), "{shown}");
            terminal.type_line(answer);
            assert_eq!(terminal.end().1, code);
            assert_eq!(below(server, "offered/").len(), renamed);
        }
    });
}

#[test]
fn missing_or_superfluous_slash_is_refused_with_the_line_that_was_meant() {
    let server = SERVERS.newest();
    for key in ["slash/cfg/user", "slash/job-1"] {
        run(server, &format!("put {key} v")).expect(0);
    }
    #[rustfmt::skip]
    let cases = [
        ("cp slash/cfg/user slash/to/", Some("copy --dry-run --exact slash/cfg/user slash/to/user")),
        ("cp slash/cfg slash/to/ --if-absent", Some("copy --if-absent --dry-run slash/cfg/ slash/to/")),
        ("mv slash/cfg/ slash/to", Some("rename --dry-run slash/cfg/ slash/to/")),
        ("mv slash/cfg/ slash/to --batched", Some("rename --batched --dry-run slash/cfg/ slash/to/")),
        ("cp slash/cfg/ slash/to/", None),
        ("cp slash/cfg/ slash/old-", None),
        ("cp slash/job- slash/jobs/", None),
        ("cp slash/cfg/user slash/to/user", None),
    ];
    for (line, meant) in cases {
        let done =
            run(server, &format!("{line} --dry-run")).expect(if meant.is_some() { 5 } else { 0 });
        let suggested = done.stderr_text().split('`').nth(1);
        assert_eq!(suggested, meant.map(|it| format!("etcdtool {it}")).as_deref(), "{done}");
    }

    let line = "mv slash/cfg/user slash/archive/";
    run(server, &format!("{line} --yes")).expect(5);
    let forced = run(server, &format!("{line} --force --quiet")).expect(0);
    assert!(forced.stderr_text().contains("becomes a key named"), "{forced}");
    assert_eq!(stdout_of(server, "get slash/archive/ --raw"), "v");
    assert_eq!(run(server, "mv slash/archive/ slash/x").expect(0).stderr_text(), "");
}
