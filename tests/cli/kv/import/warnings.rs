//! Valid files that probably do not have the keys that the user expects.

use std::fs;

use crate::support::{Servers, put, stderr_of, stdout_of, tool, words};

static SERVERS: Servers = Servers::new();

/// Imports the text, which is both in `keys.json` and on standard input. Returns stderr.
fn import(text: &str, arguments: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("keys.json"), text).unwrap();
    let program = tool(SERVERS.newest(), words(&format!("import {arguments}")));
    stderr_of(program.in_folder(folder.path()).stdin(text), 0)
}

#[test]
fn part_of_a_result_is_reported_once() {
    let server = SERVERS.newest();
    put(server, "part/a", "1");
    put(server, "part/b", "2");
    for format in ["-w json", "-w fields", "-o json"] {
        let first = stdout_of(server, &format!("get part/ --prefix --limit 1 {format}"));
        for arguments in ["keys.json", "-", "- --dry-run"] {
            assert_eq!(
                import(&first, arguments).matches("only part of the result").count(),
                1,
                "{format}"
            );
        }

        let pages = first + &stdout_of(server, &format!("get part/b {format}"));
        assert!(!import(&pages, "-").contains("only part of the result"), "{format}");
    }
}

#[test]
fn keys_in_base64_are_reported_with_the_format_that_decodes_them() {
    let record = r#"{"key":"YjY0L2E=","value":"b24="}"#;
    let text = format!("{record}\n{record}\n");
    assert!(import(&text, "keys.json").contains("use --format etcdctl-json"));
    put(SERVERS.newest(), "b64/a", "off");
    assert!(!import(&text, "keys.json --format etcdctl-json").contains("base64"));
    assert_eq!(stdout_of(SERVERS.newest(), "get b64/a --raw"), "on");
    assert!(import(r#"{"YjY0L2E=":"b24="}"#, "keys.json").contains("`jq to_entries`"));

    for text in [r#"{"host":"a","port":"1"}"#, r#"{"YjY0L2E=":"a","b":"1"}"#] {
        assert!(!import(text, "keys.json").contains("base64"), "{text}");
    }
}

#[test]
fn prune_names_a_directory() {
    let folder = tempfile::tempdir().unwrap();
    let program = tool(SERVERS.newest(), words("import . --prefix a/ --prune"));
    let error = stderr_of(program.in_folder(folder.path()), 2);
    assert!(error.contains("directory"), "{error}");
}

#[test]
fn lost_keys_are_reported_once_by_import_and_diff() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("a.yaml"), "lost:\n  a: 1\n  tls: {}\n").unwrap();
    let run = |line| tool(server, words(line)).in_folder(folder.path()).run();

    let imported = run("import a.yaml -o json").expect(0);
    assert_eq!(imported.json()["warnings"].as_array().unwrap().len(), 1, "{imported}");
    for done in [imported, run("diff a.yaml --prefix lost/").expect(0)] {
        let expected = "empty map or list in a.yaml: 'lost/tls'";
        assert_eq!(done.stderr_text().matches(expected).count(), 1, "{done}");
    }

    assert_eq!(import(r#"{"lost":{"tls":[]}}"#, "-").matches("empty map or list").count(), 1);
}

#[test]
fn unnamed_first_column_needs_the_columns_flag() {
    let server = SERVERS.newest();
    let table = ",key,value\n0,frame/a,1\n";
    let refused = stderr_of(tool(server, words("import -")).stdin(table), 1);
    assert!(refused.contains("with --columns key=key,value=value"), "{refused}");

    assert!(!import(table, "- --columns key=key,value=value").contains("warning"));
    assert_eq!(stdout_of(server, "get frame/a --raw"), "1");
}

#[test]
fn further_columns_are_ignored_with_one_warning() {
    let table = "Owner,key,value,Remarks\nann,sheet/a,1,moved\n,sheet/b,\"2,5\",\n";
    for arguments in ["keys.json --format csv", "-", "- --quiet"] {
        let stderr = import(table, arguments);
        assert_eq!(stderr.matches("warning").count(), 1, "{stderr}");
        assert!(
            stderr.contains(": Owner, Remarks; a value that contains a comma needs quotes"),
            "{stderr}"
        );
    }
    assert_eq!(stdout_of(SERVERS.newest(), "get sheet/ --prefix --print-value-only"), "1\n2,5\n");
    assert!(!import(table, "- --columns key=key,value=value").contains("warning"));
}

#[test]
fn further_columns_are_refused_if_they_could_change_a_row() {
    let server = SERVERS.newest();
    for (table, reason) in [
        ("key,value,Remarks\nunsure/a,1,5\nunsure/b,2\n", "line 3: this row does not have 3 cells"),
        ("key,value,Remarks\nunsure/a,1,5,\n", "line 2: this row does not have 3 cells"),
        ("key,value,Remarks,TTL (s)\nunsure/a,1,,60\n", "--columns key=key,value=value"),
        ("key,value,lease_id\nunsure/a,1,77\n", "--columns key=key,value=value"),
        ("key,value,Encoding\nunsure/a,MQ==,base64\n", "--columns key=key,value=value"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("keys.csv"), table).unwrap();
        let program = tool(server, words("import keys.csv")).in_folder(folder.path());
        let refused = stderr_of(program, 1);
        assert!(refused.contains(reason), "{refused}");
        assert_eq!(stdout_of(server, "count unsure/ --prefix"), "0\n", "{table}");
    }
}
