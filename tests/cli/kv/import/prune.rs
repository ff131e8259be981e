//! `import --prune`

use super::{SERVERS, import, state};
use crate::support::{Terminal, file, put, run, stdout_of, tool, words, write_keys};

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
        assert!(done.stdout_text().ends_with(", 301 of them deleted\n"), "{done}");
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
fn prefix_that_selects_no_key_is_reported() {
    let keys = file("slip", "slip:\n  db/a: 1\n  web/a: 1\n");
    let nothing = import(SERVERS.newest(), &keys, "--prefix /slip/").expect(0);
    assert!(nothing.stderr_text().contains("leaves out 2 keys"), "{nothing}");
}

/// `undelete` takes another order for the mark of `del` with a filter.
#[test]
fn prune_deletes_in_ascending_order() {
    let server = SERVERS.newest();
    let stale = (1..=6).map(|number| format!("ordered/{number}"));
    write_keys(server, stale.clone().map(String::into_bytes), b"old");
    let keys = file("prune-ordered.yaml", "ordered:\n  new: a\n");
    import(server, &keys, "--prefix ordered/ --prune").expect(0);
    let history = stdout_of(server, "history ordered/ --prefix");
    let lines = history.lines();
    let deleted = lines.filter_map(|line| Some(line.split_once(" delete ")?.1));
    assert_eq!(Vec::from_iter(deleted), Vec::from_iter(stale));
}
