//! Undo files of imports.

use super::{SERVERS, UNDOING, count, import, import_text, lines, state};
use crate::support::{run, tool, words};

#[test]
fn undo_keeps_keys_that_changed_after_the_import() {
    UNDOING.each(|server| {
        let folder = tempfile::tempdir().unwrap();
        let undo = folder.path().join("undo");
        let undo_flag = format!("--undo {}", undo.display());
        run(server, "put undo/old before").expect(0);
        run(server, "put undo/other before").expect(0);
        run(server, "put undo/equal same").expect(0);
        let before = state(server, "undo/");
        let lines: String = ["old", "other", "new", "equal"]
            .map(|key| {
                let value = if key == "equal" { "same" } else { "after" };
                format!("{{\"key\":\"undo/{key}\",\"value\":\"{value}\"}}\n")
            })
            .concat();
        let done = import_text(server, &lines, &format!("{undo_flag} -o json")).expect(0);
        assert_eq!((count(&done, "written"), count(&done, "unchanged")), (3, 1));

        run(server, "put undo/other later").expect(0);
        let undone = import(server, &undo, "").expect(5);
        assert!(undone.stderr_text().contains("undo/other"), "{undone}");
        let mut expected = before;
        expected.insert("\"undo/other\"null".to_owned(), serde_json::json!(["later", null, null]));
        assert_eq!(state(server, "undo/"), expected);
    });
}

#[test]
fn undo_file_of_another_cluster_is_refused() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let undo = folder.path().join("undo");
    let header = "{\"format\":\"etcdtool-undo\",\"format_version\":1,\"cluster_id\":\"1234\"}\n";
    std::fs::write(&undo, header).unwrap();
    let refused = import(server, &undo, "").expect(2);
    assert!(refused.stderr_text().contains("belongs to cluster 1234"), "{refused}");
    let flag = format!("--undo {}", undo.display());
    import_text(server, &lines("foreign/", 0..1), &flag).expect(2);
    assert!(state(server, "foreign/").is_empty());
    for flags in [
        "--if-absent",
        "--leases keep",
        "--add-prefix a",
        "--format jsonl",
        "--keep-going",
        "--partial",
    ] {
        let refused = import(server, &undo, flags).expect(2);
        let (flag, _) = flags.split_once(' ').unwrap_or((flags, ""));
        let stderr = refused.stderr_text();
        assert!(stderr.contains(&format!("{flag} has no effect")), "{refused}");
    }
}

#[test]
fn undo_names_keys_that_were_deleted_or_expired() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let undo = folder.path().join("undo");
    run(server, "lease grant 600 --id 77cc01").expect(0);
    run(server, "lease grant 600 --id 77cc02").expect(0);
    let lines = ["gone/expired", "gone/removed"].map(|key| {
        run(server, &format!("put {key} before")).expect(0);
        let lease = if key == "gone/expired" { "77cc01" } else { "77cc02" };
        format!("{{\"key\":\"{key}\",\"value\":\"after\",\"lease\":\"{lease}\"}}\n")
    });
    let flags = format!("--leases keep --undo {}", undo.display());
    import_text(server, &lines.concat(), &flags).expect(0);
    run(server, "lease revoke 77cc01").expect(0);
    run(server, "del gone/removed").expect(0);
    let undone = import(server, &undo, "").expect(5);
    // The keys are in no particular order.
    for message in [
        " (gone/expired): it was deleted, or its lease has expired\n",
        " (gone/removed): it was deleted, or its lease has expired\n",
    ] {
        assert!(undone.stderr_text().contains(message), "{undone}");
    }
}

/// The first import's values are those before the second one.
#[test]
fn dry_run_of_an_undo_counts_keys_that_were_written_twice() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let undo = folder.path().join("undo");
    run(server, "put twice/a before").expect(0);
    for value in [1, 2] {
        let line = format!("{{\"key\":\"twice/a\",\"value\":\"{value}\"}}\n");
        import_text(server, &line, &format!("--undo {}", undo.display())).expect(0);
    }
    let dry_run = import(server, &undo, "--dry-run -o json").expect(0);
    let undone = import(server, &undo, "-o json").expect(0);
    for finished in [&dry_run, &undone] {
        let counts = (count(finished, "written"), count(finished, "conflicts"));
        assert_eq!(counts, (2, 0), "{finished}");
    }
    let restored = run(server, "get twice/a --print-value-only").expect(0);
    assert_eq!(restored.stdout_text(), "before\n");
}

/// The key would not exist any more.
#[test]
fn undo_deletes_a_key_whose_lease_has_expired() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let undo = folder.path().join("undo");
    run(server, "lease grant 600 --id 77cc03").expect(0);
    run(server, "put over/a before --lease 77cc03").expect(0);
    let line = "{\"key\":\"over/a\",\"value\":\"after\"}\n";
    import_text(server, line, &format!("--leases drop --undo {}", undo.display())).expect(0);
    run(server, "lease revoke 77cc03").expect(0);
    for flags in ["--dry-run -o json", "-o json"] {
        let undone = import(server, &undo, flags).expect(0);
        assert_eq!((count(&undone, "written"), count(&undone, "deleted")), (1, 1));
    }
    assert!(state(server, "over/").is_empty());
}

#[test]
fn dash_is_standard_input_and_no_undo_file() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let import = |flags: &str, input: &[u8]| {
        let import = tool(server, words(&format!("import - {flags}")));
        import.in_folder(folder.path()).stdin(input).run()
    };
    let record = |key| format!(r#"{{"key":"dash/{key}","value":"1"}}"#).into_bytes();
    import("--undo -", &record("a")).expect(2);
    import("--undo ./-", &record("a")).expect(0);
    import("", &record("b")).expect(0);
    assert_eq!(state(server, "dash/").len(), 2);

    let piped = import("", &std::fs::read(folder.path().join("-")).unwrap()).expect(1);
    assert!(piped.stderr_text().contains("read from a pipe"), "{piped}");
}

#[test]
fn no_key_is_written_that_the_undo_file_lacks() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    tool(server, ["put", "unsaved/a", &"x".repeat(20_000)]).run().expect(0);
    let before = state(server, "unsaved/");

    let import = tool(server, words("import - --undo undo")).in_folder(folder.path());
    let limited = import.started_by(&["sh", "-c", "trap '' XFSZ; ulimit -f 8; exec \"$@\"", "sh"]);
    limited.stdin(r#"{"key":"unsaved/a","value":"new"}"#).run().expect(1);
    assert_eq!(state(server, "unsaved/"), before);
}
