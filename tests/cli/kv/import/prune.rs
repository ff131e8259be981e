//! `import --prune`

use super::{SERVERS, import, import_text, lines, state};
use crate::support::{
    Cluster, Terminal, count_keys, file, newest, put, run, stdout_of, tool, words, write_keys,
};

#[test]
fn prune_deletes_other_keys_below_the_prefix_and_is_undone() {
    SERVERS.each(|server| {
        let stale = (0..300).map(|number| format!("pruned/old/{number}").into_bytes());
        write_keys(server, stale.chain([b"pruned/\xff".to_vec()]), b"old");
        put(server, "pruned/a", "old");
        put(server, "pruned0", "outside");
        run(server, "put pruned/lock holder --ttl 1h").expect(0);
        let before = state(server, "pruned");
        let folder = tempfile::tempdir().unwrap();
        let (keys, undo) = (folder.path().join("keys.yaml"), folder.path().join("undo"));
        std::fs::write(&keys, "pruned:\n  a: new\n  b: new\n").unwrap();

        let preview = import(server, &keys, "--prefix pruned/ --prune --dry-run").expect(0);
        let shown = preview.stdout_text();
        assert!(shown.starts_with("new 1, changed 1, equal 0, deleted 301\n"), "{preview}");
        assert!(shown.contains("first deleted keys:\n  pruned/old/0\n"), "{preview}");
        assert_eq!(state(server, "pruned"), before);

        let flags = format!("--prefix pruned/ --prune --undo {}", undo.display());
        let done = import(server, &keys, &flags).expect(0);
        assert!(done.stdout_text().starts_with("imported 2 keys and deleted 301 "), "{done}");
        assert!(done.stderr_text().contains("keeps 1 key with a lease"), "{done}");
        let left = "pruned/a\npruned/b\npruned/lock\npruned0\n";
        assert_eq!(stdout_of(server, "get pruned --prefix --keys-only"), left);
        import(server, &undo, "").expect(0);
        assert_eq!(state(server, "pruned"), before);

        // Pruning applies to the added prefix, and the history undoes the import.
        std::fs::write(&keys, "a: new\nb: new\n").unwrap();
        let done = import(server, &keys, "--add-prefix pruned/ --prune").expect(0);
        assert_eq!(stdout_of(server, "get pruned --prefix --keys-only"), left);
        let mut lines = done.stderr_text().lines();
        let undo = lines.find_map(|line| line.strip_prefix("undo: etcdtool "));
        run(server, undo.unwrap()).expect(0);
        assert_eq!(state(server, "pruned"), before);

        let done = import(server, &keys, "--add-prefix pruned/ --prune --quiet -o json").expect(0);
        let undo = done.json()["undo_command"].as_str().unwrap().replace("etcdtool ", "");
        run(server, &undo).expect(0);
        assert_eq!(state(server, "pruned"), before);
    });
}

#[test]
fn prune_deletes_nothing_after_doubtful_input() {
    let server = SERVERS.newest();
    put(server, "suspect/stale", "1");
    let good = "{\"key\":\"suspect/a\",\"value\":\"1\"}\n";
    for (text, flags, code) in [
        (good, "", 2),
        (good, "--prefix suspect/ --keep-going", 2),
        (good, "--prefix suspect/ --partial", 2),
        (good, "--prefix suspect/s", 1),
        ("", "--prefix suspect/", 1),
        ("# no keys\n", "--prefix suspect/", 1),
        (&format!("{good}{{\"key\":1}}\n"), "--prefix suspect/", 1),
        (&format!("{good}{{\"key\":\"do"), "--prefix suspect/", 1),
    ] {
        let keys = file("doubt.jsonl", text);
        for dry_run in ["", "--dry-run"] {
            let refused = import(server, &keys, &format!("--prune {flags} {dry_run}"));
            assert!(refused.expect(code).stdout.is_empty(), "{text} {flags}");
        }
    }
    let piped = tool(server, words("import - --prune --prefix suspect/"));
    piped.stdin(good).run().expect(2);
    // The server refuses a value of this size.
    let large = good.replace('1', &"x".repeat(3 << 20));
    let failed =
        import(server, &file("doubt.jsonl", &large), "--prune --prefix suspect/").expect(1);
    assert!(failed.stderr_text().contains("nothing was deleted"), "{failed}");
    assert_eq!(stdout_of(server, "get suspect/ --prefix"), "suspect/stale\n1\n");
}

#[test]
fn prune_asks_and_leaves_keys_that_changed_meanwhile() {
    let server = SERVERS.newest();
    put(server, "asks/changed", "1");
    put(server, "asks/stale", "1");
    let keys = file("asks.yaml", "asks:\n  a: 1\n");
    let line = format!("import {} --prefix asks/ --prune", keys.display());
    let mut terminal = Terminal::start(tool(server, words(&line)));
    let shown = terminal.wait_for("Overwrite 0 keys and delete 2? [y/N] ");
    assert!(shown.contains("- asks/stale"), "{shown}");
    put(server, "asks/changed", "2");
    put(server, "asks/created", "2");
    terminal.type_line("y");
    assert_eq!(terminal.end().1, 5);
    let left = stdout_of(server, "get asks/ --prefix --keys-only");
    assert_eq!(left, "asks/a\nasks/changed\nasks/created\n");
}

#[test]
fn printed_undo_leaves_locks_and_later_writes() {
    let server = SERVERS.newest();
    for key in ["later/changed", "later/old", "later/taken"] {
        put(server, key, "old");
    }
    run(server, "put later/first-lock held --ttl 600").expect(0);
    let keys = file("later.yaml", "later:\n  changed: new\n  new: new\n");
    let done = import(server, &keys, "--prefix later/ --prune").expect(0);
    run(server, "del later/first-lock").expect(0);
    run(server, "put later/second-lock held --ttl 600").expect(0);
    put(server, "later/other", "theirs");
    put(server, "later/taken", "theirs");
    let (_, undo) = done.stderr_text().split_once("undo: etcdtool ").unwrap();
    run(server, undo.lines().next().unwrap()).expect(5);
    assert_eq!(
        stdout_of(server, "get later/ --prefix").replace('\n', " "),
        "later/changed old later/old old later/other theirs later/second-lock held later/taken theirs "
    );
}

#[test]
fn prefix_that_selects_no_key_is_refused_unless_a_key_has_its_first_folder() {
    let server = SERVERS.newest();
    let keys = file("slip", "slip:\n  db/a: 1\n  web/a: 1\n");
    let with_other = format!("--prefix /slip/ {}", file("slip.yaml", "/slip/a: 1\n").display());
    for (flags, code, message) in [
        ("--prefix /slip/", 5, "--add-prefix /slip/"),
        ("--prefix /slip/ --dry-run", 5, "--add-prefix /slip/"),
        ("--prefix /slip/ --force", 0, "excludes 2 keys"),
        ("--prefix slip/mail/", 0, "excludes 2 keys"),
        (&with_other, 0, ""),
    ] {
        let ended = import(server, &keys, flags).expect(code);
        assert!(ended.stderr_text().contains(message), "{ended}");
    }

    let (export, records) = (stdout_of(server, "export --prefix /slip/"), lines("slip/", 0..2));
    for (text, flags, code) in [
        (&*records, "--keep-going", 5),
        (&export, "--keep-going", 0),
        (&export, "", 0),
        ("", "--format lines", 0),
    ] {
        import_text(server, text, &format!("--prefix elsewhere/ {flags}")).expect(code);
    }
    assert_eq!(count_keys(server, "slip/"), 0);
}

#[test]
fn undelete_restores_all_transactions_of_a_pruning() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=16"]);
    import_text(&server, &lines("ordered/", 0..20), "").expect(0);
    let keys = file("prune-ordered.yaml", "ordered:\n  new: a\n");
    import(&server, &keys, "--prefix ordered/ --prune").expect(0);
    run(&server, "undelete ordered/ --prefix").expect(0);
    assert_eq!(count_keys(&server, "ordered/"), 21);
}

#[test]
fn keys_that_the_file_does_not_cover_are_pruned_only_with_force() {
    let server = SERVERS.newest();
    let fill = || {
        run(server, "del cover --prefix").expect(0);
        for key in ["cover/db/a", "cover/web/a", "coverage/a"] {
            put(server, key, "old");
        }
    };
    fill();
    let export = stdout_of(server, "export --prefix cover/db/");
    let page = stdout_of(server, "get cover/ --prefix --limit 1 -w json");
    let matched = stdout_of(server, "export --prefix cover/ --match cover/db/*");
    let searched = stdout_of(server, "export --prefix cover/ --grep old");
    import_text(server, &matched, "").expect(0);
    assert!(searched.contains(r#""filtered":true"#) && !export.contains("filtered"));
    let tree = "cover: {db/a: new, web/a: new}";
    for (text, flags, hint) in [
        (tree, "--prefix cover", "use --prefix cover/"),
        (tree, "--add-prefix cover/", "use --prefix cover/ instead"),
        (tree, "--strip-prefix cover --add-prefix cover/", "use --strip-prefix cover/"),
        ("db/a: new", "--add-prefix cover", "use --add-prefix cover/"),
        (&export, "--prefix cover/", "use --prefix cover/db/"),
        (&page, "--prefix cover/", "without --limit"),
        (&matched, "--prefix cover/", "export without a filter"),
    ] {
        let (keys, before) = (file("cover.yaml", text), state(server, "cover"));
        for more in ["--yes", "--dry-run"] {
            let refused = import(server, &keys, &format!("--prune {flags} {more}")).expect(5);
            assert!(refused.stderr_text().contains(hint), "{refused}");
        }
        assert_eq!(state(server, "cover"), before);
        let forced = import(server, &keys, &format!("--prune {flags} --force -q")).expect(0);
        assert!(forced.stderr_text().contains("warning: "), "{forced}");
        assert_ne!(state(server, "cover"), before);
        fill();
    }
}

#[test]
fn pipe_is_pruned_only_if_it_shows_its_end() {
    let server = SERVERS.newest();
    put(server, "piped/a", "1");
    let export = stdout_of(server, "export --prefix piped/");
    let response = stdout_of(server, "get piped/ --prefix -w json");
    let record = r#"{"key":"piped/a","value":"1"}"#;
    for (text, flags, code) in [
        (&*export, "", 0),
        (&response, "", 0),
        (&format!("[{record}]"), "", 0),
        (r#"{"piped": {"a": 1}}"#, "", 0),
        (r#"{"piped": {"a": 1"#, "", 1),
        (record, "", 2),
        (record, "--format records", 2),
        (&format!("[{record}]\n[{record}]"), "--format records", 2),
        ("piped:\n  a: 1\n", "", 2),
        ("key,value\npiped/a,1\n", "", 2),
    ] {
        put(server, "piped/stale", "1");
        import_text(server, text, &format!("--prefix piped/ --prune {flags}")).expect(code);
        assert_eq!(count_keys(server, "piped/"), if code == 0 { 1 } else { 2 }, "{text}");
    }
}

#[test]
#[ignore = "slow: size"]
fn pipe_of_over_64_mib_is_streamed_and_not_pruned() {
    let server = SERVERS.newest();
    let padding = format!("{}\n", " ".repeat(1 << 20)).repeat(64);
    let text = lines("long/", 0..1) + &padding + "no JSON\n" + &lines("long/", 1..2);
    let refused = import_text(server, &text, "--prefix long/ --prune").expect(2);
    assert!(refused.stderr_text().contains("larger than 64 MiB"), "{refused}");
    import_text(server, &text, "").expect(1);
    assert_eq!(count_keys(server, "long/"), 2);
}
