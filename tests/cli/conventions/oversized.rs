//! A wrong file of any size is refused before anything is sent, and without being read to its end.

use std::fs::File;

use crate::support::{
    Program, Servers, drop_in, file, offline_line, stderr_of, tool, words, write_script,
};

static SERVERS: Servers = Servers::new();

/// Gives the program an endless standard input.
fn with_endless_input(program: Program) -> Program {
    program.started_by(&["sh", "-c", r#"exec "$@" </dev/zero"#, "sh"])
}

#[test]
#[ignore = "full: size"]
fn endless_input_is_refused_with_its_limit() {
    for (line, limit) in [
        ("put k", "256 MiB"),
        ("put k --file /dev/zero", "256 MiB"),
        ("put k --max-request-bytes 314572800", "300 MiB"),
        ("txn", "256 MiB"),
        ("txn --file /dev/zero", "256 MiB"),
        ("lease revoke -", "256 MiB"),
        ("auth apply -", "16 MiB"),
        ("watch -i", "16 MiB"),
    ] {
        let refused = with_endless_input(tool(SERVERS.newest(), words(line))).run().expect(2);
        let reason = format!("it is larger than {limit}");
        assert!(refused.stderr_text().contains(&reason), "{refused}");
    }
    for line in ["put k", "txn", "watch -i"] {
        let refused = with_endless_input(drop_in(SERVERS.newest(), words(line))).run();
        assert!(
            refused.code != 0 && refused.stderr_text().contains("it is larger than"),
            "{refused}"
        );
    }
}

#[test]
fn endless_output_of_a_program_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    for name in ["kubectl", "ssh", "etcd"] {
        write_script(&folder.path().join(name), "#!/bin/sh\nexec cat /dev/zero\n");
    }
    let snapshot = folder.path().join("a.db");
    tool(SERVERS.newest(), ["snapshot", "save", snapshot.to_str().unwrap()]).run().expect(0);

    let too_large = "cannot read its output: it is larger than 64 MiB";
    for (line, code, reason) in [
        ("get k --via kube://shop/etcd", 3, too_large),
        ("get k --via ssh://host.invalid", 3, too_large),
        ("snapshot check a.db --boot", 2, "is not etcd"),
    ] {
        let program = offline_line(line)
            .in_folder(folder.path())
            .env("PATH", format!("{}:/usr/bin:/bin", folder.path().display()))
            .started_by(&["sh", "-c", r#"ulimit -c 0; ulimit -v 1500000; exec "$@""#, "sh"]);
        let refused = stderr_of(program, code);
        assert!(refused.contains(reason), "{line}: {refused}");
    }
}

#[test]
#[ignore = "slow: size"]
fn endless_requests_are_refused_before_the_memory_runs_out() {
    for (input, line, limit) in [
        ("echo; yes 'get a'", "txn", "the transaction has more than 1000000 words"),
        ("yes 'ver(\"a\") = 1'", "txn", "the transaction has more than 1000000 words"),
        ("echo; yes a | head -n 40000000 | tr '\\n' ' '; echo", "txn", "the line has more than"),
        ("echo '{\"success\": ['; yes '{\"get\": {\"key\": \"a\"}},'", "txn --file -", "256 MiB"),
        ("yes", "put k", "256 MiB"),
    ] {
        let script = format!(r#"{{ {input}; }} | (ulimit -v 1500000; exec "$@")"#);
        let program = tool(SERVERS.newest(), words(line)).started_by(&["sh", "-c", &script, "sh"]);
        let refused = program.run().expect(2);
        assert!(refused.stderr_text().contains(limit), "{refused}");
    }
}

#[test]
fn huge_cursor_file_is_refused_and_kept() {
    let path = file("huge-cursor", "");
    File::create(&path).unwrap().set_len(3 << 30).unwrap();
    let refused = tool(SERVERS.newest(), ["watch", "k", "--cursor", path.to_str().unwrap()]).run();
    assert!(refused.code != 0 && refused.stderr_text().contains("256 MiB"), "{refused}");
    assert_eq!(path.metadata().unwrap().len(), 3 << 30);
    std::fs::remove_file(path).unwrap();
}

#[test]
fn huge_line_of_an_undo_file_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let import = |line| tool(SERVERS.newest(), words(line)).in_folder(folder.path());
    import("import - --format env --undo undo.jsonl --yes").stdin("HUGE_UNDO=1\n").run().expect(0);
    let undo = File::options().write(true).open(folder.path().join("undo.jsonl")).unwrap();
    undo.set_len(300 << 20).unwrap();
    let refused = import("import undo.jsonl --yes").run();
    let is_named = refused.stderr_text().contains("a line is longer than 256 MiB");
    assert!(refused.code != 0 && is_named, "{refused}");
}

#[test]
fn error_quotes_only_the_beginning_of_a_long_line() {
    let long = "x".repeat(100_000);
    for (line, input) in [
        ("txn", format!("{long}\n")),
        ("txn", format!("\n{long}\n\n\n")),
        ("txn", format!("\nput a b --{long}\n\n\n")),
        ("txn", format!("\nput {long} 1\nput {long} 2\n\n\n")),
        ("txn --file /dev/stdin", format!(r#"{{"{long}": 1}}"#)),
        ("lease revoke -", long.clone()),
        ("auth apply -", format!("{{\"{long}\": 1}}")),
        ("auth apply -", format!("users: {{a: {{roles: [{long}]}}}}")),
        ("watch -i", format!("{long}\n")),
        ("import - --dry-run", format!(r#"{{"key": "a", "{long}": 1}}"#)),
    ] {
        let refused = tool(SERVERS.newest(), words(line)).stdin(input).run();
        let size = refused.stderr_text().len();
        assert!(refused.code != 0 && (1..2_000).contains(&size), "{line}: {size} bytes");
    }
}
