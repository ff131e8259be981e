//! What a command takes from standard input, and what it leaves.

use super::SERVERS;
use crate::support::{Running, stdout_of, tool, tool_as, words};

#[test]
fn password_consumes_one_line() {
    let server = SERVERS.newest();
    let endpoint = &server.endpoints[0];
    for (name, line) in [
        ("etcdtool", "user add piped --new-password-stdin"),
        ("etcdtool", "user passwd piped --new-password-file /dev/stdin"),
        ("etcdctl", "user passwd piped --interactive=false"),
    ] {
        let program = tool_as(name, words(&format!("{line} --endpoints {endpoint}")));
        let script = program.started_by(&["sh", "-c", "\"$@\" >/dev/null && cat", "sh"]);
        assert_eq!(
            script.stdin("secret\nrest\n").run().expect(0).stdout_text(),
            "rest\n",
            "{line}"
        );
    }
}

#[test]
fn txn_does_not_wait_for_further_text() {
    let server = SERVERS.newest();
    let (running, mut stdin) = Running::start_with_stdin(tool(server, ["txn"]));
    std::io::Write::write_all(&mut stdin, b"\nput shifted/a 2\n\n\n \r\n\n").unwrap();
    let (code, _, stderr) = running.end();
    assert_eq!((code, stderr.as_str()), (0, ""));
}

#[test]
fn misplaced_line_of_a_txn_names_its_part() {
    for (text, part) in [
        ("if mod(\"a\") > \"0\"\n", "first part"),
        ("compares:\nmod(\"a\") > \"0\"\n\n\n\n", "first part"),
        ("mod(\"a\") > \"0\"\nput a b\n", "first part"),
        ("\nmod(\"a\") > \"0\"\n\n\n", "second part"),
        ("mod(\"a\") > \"0\"\n\n\nelse:\nput a b\n\n", "third part"),
    ] {
        for line in ["txn", "txn --file -"] {
            let refused = tool(SERVERS.newest(), words(line)).stdin(text).run();
            assert_eq!(refused.code, 2, "{refused}");
            let stderr = refused.stderr_text();
            assert!(stderr.contains(part) && stderr.contains("blank line"), "{line}: {stderr}");
        }
    }
}

#[test]
fn dash_is_standard_input_unless_a_file_has_that_name() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let value_after = |line, input: &str| {
        tool(server, words(line)).in_folder(folder.path()).stdin(input).run().expect(0);
        stdout_of(server, "get dash --raw")
    };
    assert_eq!(value_after("put dash --file -", "piped\n"), "piped\n");
    let json = r#"{"success": [{"put": {"key": "dash", "value": "json"}}]}"#;
    assert_eq!(value_after("txn --file -", json), "json");
    for cut in ["", "\nput dash cu"] {
        tool(server, words("txn --file -")).stdin(cut).run().expect(2);
    }

    std::fs::write(folder.path().join("-"), "\nput dash file\n").unwrap();
    assert_eq!(value_after("txn --file -", json), "file");
    assert_eq!(value_after("put dash --file -", "piped"), "\nput dash file\n");
}
