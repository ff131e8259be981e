//! Leases of imported keys.

use serde_json::Value;

use super::{SERVERS, count, import, import_text, state};
use crate::support::{
    Cluster, Terminal, file, newest, put, require_etcd, run, stdout_of, tool, words,
};

#[test]
fn export_keeps_live_leases_and_leaves_out_the_others() {
    SERVERS.each(|server| {
        for key in ["kept/ended", "kept/live"] {
            run(server, &format!("put {key} 1 --ttl 600")).expect(0);
        }
        put(server, "kept/plain", "1");
        let export = stdout_of(server, "export --prefix kept/");
        let records = stdout_of(server, "get kept/ --prefix -o jsonl");
        let mut expected = state(server, "kept/");
        let (_, ended) = expected.pop_first().unwrap();
        run(server, &format!("lease revoke {} --with-keys", ended[2].as_str().unwrap())).expect(0);

        // Only an export of this cluster's past shows that a missing lease has ended.
        let of_other_cluster = with_header(&export, "cluster_id", "1".into());
        let of_later_revision = with_header(&export, "revision", 1_000_000_000.into());
        for (text, code) in
            [(&export, 0), (&records, 5), (&of_other_cluster, 5), (&of_later_revision, 5)]
        {
            run(server, "del kept/ --prefix").expect(0);
            for flags in ["--dry-run", "", "--skip-equal"] {
                let done = import_text(server, text, &format!("-o json {flags}")).expect(code);
                assert_eq!(count(&done, "skipped"), 1, "{done}");
                assert_eq!(done.stderr_text().contains("--skip-leased"), code == 5, "{done}");
            }
            assert_eq!(state(server, "kept/"), expected);
        }

        // The key that is left out may be the replacement for a stale one.
        put(server, "kept/stale", "1");
        let flags = "--prefix kept/ --prune --dry-run -o json";
        let preview = import_text(server, &of_other_cluster, flags).expect(5);
        assert_eq!(count(&preview, "pruned"), 0, "{preview}");
        assert!(preview.stderr_text().contains("--prune would delete nothing"), "{preview}");
        import_text(server, &of_other_cluster, "--prefix kept/ --prune").expect(5);
        assert!(state(server, "kept/").len() > expected.len());

        import_text(server, &records, "--skip-leased").expect(0);
        put(server, "kept/ended", "other");
        import_text(server, &records, "--if-absent").expect(0);
        put(server, "kept/ended", "1");
        let written = import_text(server, &records, "").expect(0);
        assert!(written.stderr_text().contains("1 key has kept its lease"), "{written}");

        run(server, "del kept/ --prefix").expect(0);
        import_text(server, &export, "--leases drop").expect(0);
        let leases = state(server, "kept/").into_values().map(|held| held[2].clone());
        assert_eq!(Vec::from_iter(leases), [Value::Null, Value::Null, Value::Null]);
    });
}

/// The export with another value in its header, and so without a checksum.
fn with_header(export: &str, field: &str, value: Value) -> String {
    let header: Value = export.lines().next().unwrap().parse().unwrap();
    let [old, new] = [&header[field], &value].map(|value| format!("\"{field}\":{value}"));
    let (start, _) = export.rsplit_once(",\"sha256\"").unwrap();
    start.replacen(&old, &new, 1) + "}\n"
}

#[test]
fn only_an_export_removes_the_lease_of_an_existing_key() {
    let server = SERVERS.newest();
    put(server, "held/a", "new");
    let export = stdout_of(server, "export --prefix held/");
    run(server, "put held/a old --ttl 600").expect(0);
    let before = state(server, "held/a");
    for flags in ["--dry-run", "", "--skip-equal", "--prefix held/ --prune"] {
        let done = import_text(server, r#"{"held": {"a": "new", "b": 1}}"#, flags).expect(5);
        assert!(done.stderr_text().contains("--leases drop"), "{done}");
        import_text(server, r#"{"held": {"a": "old", "b": 1}}"#, flags).expect(0);
        assert_eq!(state(server, "held/a"), before);
    }
    assert_eq!(stdout_of(server, "get held/b --raw"), "1");

    let done = import_text(server, &export, "").expect(0);
    assert!(done.stderr_text().contains("removes the lease"), "{done}");
    assert_eq!(stdout_of(server, "get held/a --raw"), "new");
}

#[test]
fn leases_new_grants_one_lease_per_lease_in_the_file() {
    let server = SERVERS.newest();
    let line = |key: &str, lease: &str| {
        format!("{{\"key\":\"leased/{key}\",\"value\":\"x\",\"lease\":{lease}}}\n")
    };
    let text =
        [line("a", "\"77aa\""), line("b", "\"77bb\""), line("c", "\"77aa\""), line("d", "null")];
    let text = text.concat();
    import_text(server, &text, "--leases new").expect(2);
    import_text(server, &text, "--leases new --lease-ttl 600").expect(0);
    let held = state(server, "leased/");
    let leases: Vec<_> = held.values().map(|held| held[2].clone()).collect();
    assert_eq!(leases[0], leases[2], "{leases:?}");
    assert_ne!(leases[0], leases[1], "{leases:?}");
    assert_eq!(leases[3], Value::Null);
    for lease in &leases[..2] {
        let lease = lease.as_str().unwrap();
        assert!(!lease.contains("77aa") && !lease.contains("77bb"), "{lease}");
        let left = run(server, &format!("lease timetolive {lease} -o json")).expect(0);
        assert_eq!(left.json()["granted_ttl"], 600, "{left}");
    }

    // New leases differ on each import, so leased keys are never equal. The dry run counts like the
    // import.
    let flags = "--leases new --lease-ttl 600 --skip-equal -o json";
    let dry_run = import_text(server, &text, &format!("{flags} --dry-run")).expect(0);
    assert_eq!(["new", "changed", "equal"].map(|name| count(&dry_run, name)), [0, 3, 1]);
    let done = import_text(server, &text, flags).expect(0);
    assert_eq!((count(&done, "written"), count(&done, "unchanged")), (3, 1));
}

#[test]
fn dry_run_shows_only_the_lease_of_an_equal_value() {
    let server = SERVERS.newest();
    run(server, "put only-lease 1 --ttl 600").expect(0);
    let record = r#"{"key":"only-lease","value":"1"}"#;
    let shown = import_text(server, record, "--leases drop --dry-run --values").expect(0);
    let shown = shown.stdout_text();
    assert!(shown.contains("lease: ") && !shown.contains("revision:"), "{shown}");
}

#[test]
fn removal_of_a_lease_warns_and_asks() {
    let server = SERVERS.newest();
    let keys = file("loses.yaml", "loses: 1\n");
    let warning = "removes the lease from 1 key ('loses')";
    for flags in ["", "--skip-equal", "-o json -q", "--dry-run"] {
        run(server, "put loses 1 --ttl 600").expect(0);
        let done = import(server, &keys, &format!("--leases drop {flags}")).expect(0);
        assert!(done.stderr_text().contains(warning), "{done}");
    }
    let line = format!("import {} --leases drop", keys.display());
    let mut terminal = Terminal::start(tool(server, words(&line)));
    let shown = terminal.wait_for("Overwrite 1 key? [y/N] ");
    assert!(shown.contains(warning), "{shown}");
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
}

#[test]
fn skip_leased_leaves_keys_with_a_lease_to_their_owners() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| {
        let line = format!("{line} --prefix owned/");
        tool(server, words(&line)).in_folder(folder.path()).run()
    };
    put(server, "owned/taken", "1");
    run(server, "put owned/gone 1 --ttl 600").expect(0);
    here("export keys.yaml --skip-leased").expect(0);
    here("export keys.jsonl").expect(0);
    run(server, "del owned/gone").expect(0);
    run(server, "put owned/taken 2 --ttl 600").expect(0);
    run(server, "put owned/new 1 --ttl 600").expect(0);
    let before = state(server, "owned/");
    for (name, skipped) in [("keys.yaml", 1), ("keys.jsonl", 2)] {
        for flags in ["--dry-run", ""] {
            let line = format!("import {name} --prune --skip-leased -o json {flags}");
            let done = here(&line).expect(0);
            assert_eq!((count(&done, "skipped"), done.stderr_text()), (skipped, ""));
        }
        assert_eq!(state(server, "owned/"), before);
        here(&format!("diff {name} --skip-leased")).expect(0);
        here(&format!("diff {name}")).expect(5);
    }
}

/// A cluster with authentication, whose user `db` may write `service/` and has a key with a lease.
fn with_service() -> (Cluster, String) {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    for line in [
        "role add db",
        "role grant-permission db readwrite service/ --prefix",
        "user add db:pw --role db",
        "put service/config 1",
        "put service/leader me --ttl 600",
    ] {
        run(&server, line).expect(0);
    }
    let (_, leader) = state(&server, "service/leader").pop_first().unwrap();
    (server, leader[2].as_str().unwrap().to_owned())
}

#[test]
fn copy_under_another_name_does_not_lock_the_owner_out_of_its_lease() {
    let (server, lease) = with_service();
    let export = stdout_of(&server, "export --prefix service/");
    let import = "import - --strip-prefix service/ --add-prefix copy/";
    for line in [import, "copy service/ copy/"] {
        let copy =
            |flags| tool(&server, words(line).chain(words(flags))).stdin(export.as_str()).run();
        for flags in ["--dry-run", ""] {
            let refused = copy(flags).expect(5);
            assert!(refused.stderr_text().contains("--leases keep"), "{refused}");
        }
        assert_eq!(state(&server, "copy/").len(), 1);
        run(&server, &format!("put service/leader me --lease {lease} --user db:pw")).expect(0);

        copy("--leases keep").expect(0);
        assert_eq!(state(&server, "copy/leader").pop_first().unwrap().1[2], *lease);
        run(&server, "del copy/ --prefix").expect(0);
    }
    import_text(&server, &export, "").expect(0);
    run(&server, "rename service/leader service/chief --exact").expect(0);
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn denied_key_with_a_lease_names_the_other_keys_of_the_lease() {
    // Debian's etcd 3.4 accepts such a write in a transaction.
    require_etcd(&[3, 5]);
    let (server, lease) = with_service();
    let export = stdout_of(&server, "export --prefix service/");
    run(&server, &format!("put locks/db me --lease {lease}")).expect(0);
    run(&server, "put service/leader old --ignore-lease").expect(0);
    for line in
        ["import -", "import - --atomic", "copy service/leader service/old --exact --leases keep"]
    {
        let program = tool(&server, words(line).chain(words("--user db:pw")));
        let denied = program.stdin(export.as_str()).run();
        let stderr = denied.stderr_text();
        assert!(stderr.contains("every other key of the lease"), "{denied}");
        assert!(stderr.contains("--skip-leased") && !stderr.contains("may not write"), "{denied}");
    }
}

#[test]
fn lease_of_a_cluster_with_the_same_id_has_not_ended() {
    let (server, twin) = (SERVERS.newest(), Cluster::start(&newest(), 1, &[]));
    run(&twin, "put twin/session 1 --ttl 600").expect(0);
    let export = stdout_of(&twin, "export --prefix twin/");
    put(server, "twin-past", "1");
    let own = stdout_of(server, "export --prefix twin-past");
    let header: Value = own.lines().next().unwrap().parse().unwrap();
    let old_id = export.lines().next().unwrap().parse::<Value>().unwrap()["cluster_id"].to_string();
    let export = with_header(&export, "revision", header["revision"].clone());
    let export = export.replacen(&old_id, &header["cluster_id"].to_string(), 1);

    let refused = import_text(server, &export, "--add-prefix new-").expect(5);
    assert!(refused.stderr_text().contains("not found in this cluster"), "{refused}");
}
