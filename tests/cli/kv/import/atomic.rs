//! `import --atomic`

use super::{SERVERS, count, import, import_text, lines, state};
use crate::support::{
    Cluster, Relay, Terminal, count_keys, file, newest, put, revision, run, stdout_of, tool, words,
    write_keys,
};

fn record(key: &str, value: &str) -> String {
    format!("{{\"key\":\"{key}\",\"value\":\"{value}\"}}\n")
}

#[test]
fn changes_and_deletions_have_one_revision_and_are_undone() {
    SERVERS.each(|server| {
        let folder = tempfile::tempdir().unwrap();
        let (keys, undo) = (folder.path().join("keys.yaml"), folder.path().join("undo"));
        std::fs::write(&keys, "changed: new\ncreated: new\nequal: old\n").unwrap();
        let equal = put(server, "one/equal", "old");
        put(server, "one/changed", "old");
        put(server, "one/stale", "old");
        run(server, "put one/lock holder --ttl 1h").expect(0);
        let before = state(server, "one/");

        for undo in [String::new(), format!("--undo {}", undo.display())] {
            let flags = format!("--add-prefix one/ --prune --atomic --quiet -o json {undo}");
            let done = import(server, &keys, &flags).expect(0);
            let counts = ["written", "deleted", "unchanged"].map(|name| count(&done, name));
            assert_eq!(counts, [3, 1, 1], "{done}");
            assert_eq!(count(&done, "first_revision"), count(&done, "last_revision"));
            assert_eq!(revision(server, "one/changed"), revision(server, "one/created"));
            assert_eq!(revision(server, "one/equal"), equal);
            let left = "one/changed\none/created\none/equal\none/lock\n";
            assert_eq!(stdout_of(server, "get one/ --prefix --keys-only"), left);

            let again = import(server, &keys, &flags).expect(0);
            assert_eq!(count(&again, "last_revision"), 0, "{again}");
            assert!(again.json()["undo_command"].is_null(), "{again}");

            let command = done.json()["undo_command"].as_str().unwrap().to_owned();
            run(server, command.strip_prefix("etcdtool ").unwrap()).expect(0);
            assert_eq!(state(server, "one/"), before);
        }
        import(server, &undo, "--atomic").expect(2);
    });
}

#[test]
fn repeated_key_gets_the_same_value_as_without_the_flag() {
    let server = SERVERS.newest();
    let text = ["first", "second", "last"].map(|value| record("repeats/a", value)).concat();
    for (flags, value) in [("", "last"), ("--if-absent", "first")] {
        run(server, "del repeats/a").expect(0);
        import_text(server, &text, &format!("--atomic {flags}")).expect(0);
        assert_eq!(stdout_of(server, "get repeats/a --raw"), value);
    }
    put(server, "repeats/a", "last");
    let equal = import_text(server, &text, "--atomic -o json").expect(0);
    assert_eq!(count(&equal, "written"), 0, "{equal}");
}

#[test]
fn key_that_changes_after_it_was_read_stops_all_writes() {
    let server = SERVERS.newest();
    let keys = file("raced.yaml", "raced:\n  changed: new\n  created: new\n");
    let line = format!("import {} --prefix raced/ --prune --atomic", keys.display());
    let with_undo = format!("{line} --undo {}", file("raced.undo", "").display());
    for (line, key) in
        [(&line, "changed"), (&line, "created"), (&line, "stale"), (&with_undo, "stale")]
    {
        run(server, "del raced/created").expect(0);
        put(server, "raced/changed", "old");
        put(server, "raced/stale", "old");
        let mut terminal = Terminal::start(tool(server, words(line)));
        terminal.wait_for("Overwrite 1 key and delete 1? [y/N] ");
        put(server, &format!("raced/{key}"), "old");
        let before = state(server, "raced/");
        terminal.type_line("y");
        let (shown, code) = terminal.end();
        assert!(shown.contains(&format!("raced/{key}")), "{shown}");
        assert!(shown.contains("nothing was written"), "{shown}");
        assert_eq!((code, state(server, "raced/")), (5, before));
    }
}

#[test]
fn key_that_is_left_out_for_its_lease_stops_all_writes() {
    let server = SERVERS.newest();
    run(server, "put spared/leased 1 --ttl 1h").expect(0);
    put(server, "spared/plain", "1");
    let export = stdout_of(server, "export --prefix spared/");
    let records = stdout_of(server, "get spared/ --prefix -o jsonl");
    run(server, "del spared/leased").expect(0);
    import_text(server, &export, "--atomic").expect(0);
    let lease = state(server, "spared/leased").pop_first().unwrap().1[2].clone();
    run(server, &format!("lease revoke {} --with-keys", lease.as_str().unwrap())).expect(0);
    run(server, "put spared/held 1 --ttl 1h").expect(0);
    let settings = record("spared/held", "2") + &record("spared/plain", "1");

    for (text, reason) in
        [(&export, "has ended"), (&records, "was not found"), (&settings, "none in the file")]
    {
        let before = put(server, "spared/plain", "other");
        for flags in ["--atomic", "--atomic --dry-run", "--atomic --force --yes"] {
            let refused = import_text(server, text, flags).expect(5);
            assert!(refused.stderr_text().contains(reason), "{refused}");
        }
        assert_eq!(revision(server, "spared/plain"), before);
        let done = import_text(server, text, "--atomic --skip-leased -o json").expect(0);
        assert_eq!((count(&done, "written"), count(&done, "skipped")), (1, 1), "{done}");
    }

    import_text(server, &export, "--atomic --leases new --lease-ttl 1h").expect(0);
    let granted = state(server, "spared/leased").pop_first().unwrap().1[2].clone();
    assert!(granted.is_string() && granted != lease);
}

#[test]
fn refusals_of_an_import_hold() {
    let server = SERVERS.newest();
    let pod = "/registry/pods/atomic/a";
    write_keys(server, std::iter::once(pod.into()), b"k8s\0\n\t\n\x02v1\x12\x03Pod");
    put(server, "holds/stale", "1");
    let endpoints = server.endpoint_list();
    let config = format!("[contexts.prod]\nendpoints = ['{endpoints}']\nprotected = true\n");
    let protected = format!("--yes --config {}", file("holds.toml", &config).display());
    let text = record("holds/a", "1");
    let keys = file("holds.jsonl", &text);
    for (flags, code) in [
        ("--prefix holds/ --prune --max-deletes 0", 5),
        (protected.as_str(), 2),
        ("--keep-going", 2),
        ("--partial", 2),
        ("--max-rate 5", 2),
    ] {
        import(server, &keys, &format!("--atomic {flags}")).expect(code);
    }
    import_text(server, &format!("{text}{{\"key\":1}}\n"), "--atomic").expect(1);
    import_text(server, &(text + &record(pod, "text")), "--atomic").expect(5);
    assert_eq!(stdout_of(server, "get holds/ --prefix --keys-only"), "holds/stale\n");
    run(server, &format!("del {pod} --yes")).expect(0);
}

#[test]
fn transaction_that_does_not_fit_names_the_limit() {
    SERVERS.each_deployment(|server| {
        let large = |size: usize| record("fits/large", &"x".repeat(size));
        for (text, limit) in [
            (lines("fits/", 0..129), "--max-txn-ops"),
            // etcd refuses the first size, and gRPC the second.
            (large(1_700_000), "--max-request-bytes"),
            (large(3_000_000), "--max-request-bytes"),
        ] {
            let preview = import_text(server, &text, "--atomic --dry-run").expect(0);
            assert!(preview.stderr_text().contains(limit), "{preview}");
            let refused = import_text(server, &text, "--atomic").expect(1);
            let error = refused.stderr_text();
            assert!(error.contains(limit), "{refused}");
            // Without --atomic, a value that is too large would fail after the others are written.
            let is_one_value = limit == "--max-request-bytes";
            assert_eq!(error.contains("'fits/large'"), is_one_value, "{refused}");
            assert_eq!(error.contains("without --atomic"), !is_one_value, "{refused}");
            assert_eq!(count_keys(server, "fits/"), 0);
        }
        // Only changes count.
        for keys in [128, 256] {
            let text = lines("fits/", 0..keys);
            let preview = import_text(server, &text, "--atomic --dry-run").expect(0);
            assert!(!preview.stderr_text().contains("--max-"), "{preview}");
            import_text(server, &text, "--atomic").expect(0);
        }
    });
}

#[test]
fn server_with_higher_limits_accepts_more() {
    let limits = ["--etcd-arg=--max-txn-ops=500", "--etcd-arg=--max-request-bytes=4000000"];
    let server = Cluster::start(&newest(), 1, &limits);
    let text = lines("k/", 0..499) + &record("k/large", &"x".repeat(3_000_000));
    let done = import_text(&server, &text, "--atomic").expect(0);
    assert_eq!(done.stdout_text(), "imported 500 keys in revision 2\n");
}

#[test]
fn transaction_without_a_response_is_not_sent_again() {
    let server = SERVERS.newest();
    let relay = Relay::new(&server.endpoints[0]);
    relay.hold("in doubt");
    let text = record("unanswered/a", "in doubt") + &record("unanswered/b", "1");
    let lost = import_text(server, &text, &format!("--atomic --endpoints {}", relay.url()));
    assert!(lost.expect(8).stderr_text().contains("all changes were written or none"));
    assert_eq!(count_keys(server, "unanswered/"), 0);

    // The late request must not undo a newer write.
    put(server, "unanswered/b", "newer");
    relay.deliver();
    assert_eq!(stdout_of(server, "get unanswered/ --prefix"), "unanswered/b\nnewer\n");
}
