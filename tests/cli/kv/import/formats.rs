//! Output of other programs, and the name of the recognized format.

use std::path::Path;

use serde_json::json;

use super::{SERVERS, import, import_text, state};
use crate::support::{Cluster, etcdctl, file, measure_memory, run, stdout_of, tool, words};

/// The keys below `from`, with `to` as their prefix.
fn moved(server: &Cluster, from: &str, to: &str) -> Vec<(String, serde_json::Value)> {
    let keys = state(server, from).into_iter();
    keys.map(|(key, value)| (key.replacen(from, to, 1), value)).collect()
}

#[test]
fn import_reads_output_of_etcdctl_and_etcdtool() {
    SERVERS.each(|server| {
        for (key, value) in [("a", "1"), ("b/c", "x y"), ("d", "http://e/?f=g")] {
            run(server, &format!("del written/{key}")).expect(0);
            tool(server, ["put", &format!("written/{key}"), value]).run().expect(0);
        }
        let outputs = [
            (
                "etcdctl-json",
                etcdctl(&server.version, server, words("get written/ --prefix -w json")),
            ),
            (
                "etcdctl-fields",
                etcdctl(&server.version, server, words("get written/ --prefix -w fields")),
            ),
            ("etcdctl-get", etcdctl(&server.version, server, words("get written/ --prefix"))),
            ("records", tool(server, words("get written/ --prefix -o json"))),
            ("records", tool(server, words("get written/ --prefix -o yaml"))),
            ("jsonl", tool(server, words("get written/ --prefix -o jsonl"))),
            ("jsonl", tool(server, words("export --prefix written/"))),
        ];
        for (format, output) in outputs {
            let text = output.run().expect(0).stdout;
            let text = std::str::from_utf8(&text).unwrap();
            let renamed = "--strip-prefix written/ --add-prefix read/";
            let imported = import_text(server, text, renamed).expect(0);
            assert_eq!(imported.stderr_text(), format!("format: {format}\n"));
            assert_eq!(
                moved(server, "read/", "written/"),
                moved(server, "written/", "written/"),
                "{format}"
            );
            run(server, "del read/ --prefix").expect(0);
        }
    });
}

fn write(folder: &Path, name: &str, text: &str) -> std::path::PathBuf {
    let path = folder.join(name);
    std::fs::write(&path, text).unwrap();
    path
}

#[test]
fn import_dry_run_shows_the_format_and_the_first_keys() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let text = "{\n  // old\n  \"users\": [{\"name\": \"a\"}, {\"name\": \"b\"}], /* x */\n}";
    let file = write(folder.path(), "users.json", text);
    let shown = import(server, &file, "--dry-run --add-prefix dry/").expect(0);
    let expected = "new 2, changed 0, equal 0\nformat: tree\nfirst keys:\n  dry/users/0/name\n  dry/users/1/name\n";
    assert_eq!(shown.stdout_text(), expected);
    let shown = import(server, &file, "--dry-run --lists json -o json").expect(0).json();
    assert_eq!(shown["formats"], json!(["tree"]));
    assert_eq!(shown["first_keys"], json!([{"key": "users"}]));
    run(server, "put dry/users/0/name other").expect(0);
    let shown = import(server, &file, "--dry-run --values --add-prefix dry/").expect(0);
    let changes = "first changes:\n~ dry/users/0/name\n    -other\n    +a\n";
    assert!(shown.stdout_text().ends_with(changes), "{shown}");
    run(server, "del dry/users/0/name").expect(0);
    let refused = import(server, &file, "--lists refuse").expect(1);
    assert!(refused.stderr_text().contains("line 3: "), "{refused}");
    let imported = import(server, &file, "--lists json --add-prefix dry/ -o json").expect(0);
    assert_eq!(imported.json()["formats"], json!(["tree"]));
    let got = run(server, "get dry/users --print-value-only").expect(0);
    assert_eq!(got.stdout_text(), "[{\"name\":\"a\"},{\"name\":\"b\"}]\n");
}

#[test]
fn first_keys_do_not_depend_on_the_order_of_the_responses() {
    let server = SERVERS.newest();
    // The keys are read at the same time, and the response with this value ends last.
    tool(server, ["put", "order/a"]).stdin("x".repeat(1_400_000)).run().expect(0);
    let folder = tempfile::tempdir().unwrap();
    let file = write(folder.path(), "order.json", r#"{"a": "1", "b": "2", "c": "3"}"#);
    let shown = import(server, &file, "--dry-run --add-prefix order/").expect(0);
    let first_keys = "first keys:\n  order/a\n  order/b\n  order/c\n";
    assert!(shown.stdout_text().contains(first_keys), "{shown}");
    run(server, "del order/a").expect(0);
}

#[test]
fn import_checks_a_whole_document_before_it_writes() {
    let server = SERVERS.newest();
    let many: String = (0..5_000).map(|number| format!("  k{number}: x\n")).collect();
    let maps: String = (0..9).map(|number| format!("\"a{number}\": {{}},")).collect();
    let json = format!("{{\"late\": {{{maps}\"k1\": 1, \"k1\": 2}}}}");
    for text in [
        &format!("late:\n{many}  k7: twice\n"),
        &format!("late:\n{many}  k: [\n"),
        &json,
        "late/a\ntwo\nlines\nlate/b\nx\ny\n",
    ] {
        let refused = import_text(server, text, "").expect(1);
        assert!(refused.stderr_text().contains("line "), "{refused}");
        assert!(state(server, "late/").is_empty(), "{refused}");
    }
    let twice = import_text(server, &json, "").expect(1);
    let expected = "line 1: duplicate key \"late/k1\" (first seen on line 1)";
    assert!(twice.stderr_text().contains(expected), "{twice}");
}

#[test]
#[ignore = "full: size"]
fn imported_document_takes_less_than_three_times_its_size_in_memory() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let most = |name: &str, text: &str| {
        let file = write(folder.path(), name, text);
        let words = ["import", file.to_str().unwrap()];
        measure_memory(&folder.path().join("out"), tool(server, words))
    };
    let few = most("few.json", "{\"memory\": {\"a\": 1}}");
    let entry = |number: usize| format!("  \"{number:06}\": \"{}\"", "v".repeat(290));
    let entries: Vec<_> = (0..20_000).map(entry).collect();
    let json = format!("{{\"memory\": {{\n{}\n}}}}", entries.join(",\n"));
    let yaml = format!("memory:\n{}\n", entries.join("\n"));
    for (name, text) in [("many.json", json), ("many.yaml", yaml)] {
        let many = most(name, &text);
        let bound = few + 3 * text.len() as u64;
        assert!(many < bound, "{name}: {many} B, and {few} B with one key");
    }
    let large = format!("large: {}\n", "v".repeat(64 << 20));
    let refused = import_text(server, &large, "").expect(1);
    assert!(refused.stderr_text().contains("limited to 64 MiB"), "{refused}");
}

#[test]
fn format_flag_wins_over_the_recognized_format() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = write(folder.path(), "one.json", "{\"key\":\"wins\",\"value\":\"b\"}\n");
    let refused = import(server, &file, "").expect(1);
    for format in ["--format records", "--format tree"] {
        assert!(refused.stderr_text().contains(format), "{refused}");
    }
    let first = |flags: &str| {
        let shown = import(server, &file, &format!("--dry-run -o json {flags}")).expect(0);
        shown.json()["first_keys"][0]["key"].clone()
    };
    assert_eq!(first("--format jsonl"), "wins");
    assert_eq!(first("--format records"), "wins");
    assert_eq!(first("--format tree"), "key");
    // On standard input such a line was always JSON lines.
    assert!(
        import_text(server, "{\"key\":\"wins\",\"value\":\"b\"}", "")
            .expect(0)
            .stdout_text()
            .starts_with("imported 1 key ")
    );
}

#[test]
fn import_reads_keys_of_etcds_v2_api() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let text = r#"{"action":"get","node":{"dir":true,"nodes":[
        {"key":"/v2","dir":true,"nodes":[
            {"key":"/v2/empty","dir":true,"modifiedIndex":4,"createdIndex":4},
            {"key":"/v2/web","value":"10.0.0.7:80","modifiedIndex":5,"createdIndex":5},
            {"key":"/v2/lock","value":"","expiration":"2026-01-01T00:00:00Z","ttl":60,"modifiedIndex":7,"createdIndex":6}
        ],"modifiedIndex":4,"createdIndex":4}]}}"#;
    let file = write(folder.path(), "keys.json", text);
    let imported = import(server, &file, "").expect(5);
    let stderr = imported.stderr_text();
    assert!(stderr.starts_with("format: etcd-v2\n"), "{imported}");
    assert!(stderr.contains("skipped 1 key ('/v2/lock')"), "{imported}");
    import(server, &file, "--leases drop").expect(0);
    let got = run(server, "get /v2 --prefix").expect(0);
    assert_eq!(got.stdout_text(), "/v2/lock\n\n/v2/web\n10.0.0.7:80\n");
    import(server, &file, "--leases new --lease-ttl 1h").expect(0);
    let got = run(server, "get /v2 --prefix -o json").expect(0).json();
    let leases = [0, 1].map(|key| got["kvs"][key]["lease"].is_string());
    assert_eq!(leases, [true, false]);

    let flat = r#"{"action":"get","node":{"dir":true,"nodes":[{"key":"/v2","dir":true,"modifiedIndex":4},{"key":"/a","value":"1"}]}}"#;
    let file = write(folder.path(), "flat.json", flat);
    let refused = import(server, &file, "").expect(1);
    assert!(refused.stderr_text().contains("?recursive=true"), "{refused}");
    import(server, &file, "--format etcd-v2").expect(0);
    let error = r#"{"errorCode":100,"message":"Key not found","cause":"/x","index":6}"#;
    let refused = import_text(server, error, "").expect(1);
    assert!(refused.stderr_text().contains("an etcd error message"), "{refused}");
}

#[test]
fn repeated_keys_are_reported_with_their_lines() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("repeated.csv");
    std::fs::write(&file, "key,value\nrow/a,1\nrow/b,1\nrow/a,2\nrow/b,1\n").unwrap();
    for flags in ["--dry-run", "-q"] {
        let finished = import(server, &file, flags).expect(0);
        let message = "contains 'row/a' on lines 2 and 4, and 1 more repeated key:";
        assert!(finished.stderr_text().contains(message), "{finished}");
    }
}

#[test]
fn output_of_etcdctl_with_an_equals_sign_is_not_read_as_properties() {
    let server = SERVERS.newest();
    for text in [
        "equals/dt=1/state\ndone\n",
        "equals/dt=1/url\nhttp://a\nequals/ü\nb\n",
        "equals/dt=1/state\na=1\nequals/dt=2/state\nb=2\n",
    ] {
        let refused = import_text(server, text, "").expect(1);
        assert!(refused.stderr_text().contains("ambiguous"), "{refused}");
        assert!(state(server, "equals/").is_empty());
        import_text(server, text, "--format lines").expect(0);
        assert_eq!(stdout_of(server, "get equals/ --prefix"), text);
        run(server, "del equals/ --prefix").expect(0);
    }
    let properties = "equals/a=1\n# b\nequals/b=x y\n\nequals/c: 3\n";
    import_text(server, properties, "").expect(0);
    assert_eq!(state(server, "equals/").len(), 3);
}

#[test]
fn keys_without_values_are_refused() {
    SERVERS.each(|server| {
        run(server, "put names/leased 1 --ttl 10m").expect(0);
        run(server, "put names/plain 1").expect(0);
        for key in ["names/leased", "names/plain"] {
            for format in ["json", "yaml", "jsonl"] {
                let names = stdout_of(server, &format!("get {key} --keys-only -o {format}"));
                let refused = import_text(server, &names, "").expect(1);
                assert!(refused.stderr_text().contains("value"), "{refused}");
            }
        }
    });
}

#[test]
fn env_values_can_have_several_quoted_parts() {
    let server = SERVERS.newest();
    let text = "A='it'\\''s' # a\nB='it'\"'\"'s\nü'\\'\n";
    import_text(server, text, "--format env --add-prefix parts/").expect(0);
    let values = "parts/A\nit's\nparts/B\nit's\nü'\n";
    assert_eq!(stdout_of(server, "get parts/ --prefix"), values);
    for wrong in ["C='a'b\n", "C='a'\"$B\"\n", "C='a'\\''b\n"] {
        import_text(server, wrong, "--format env --add-prefix parts/").expect(1);
    }
}

#[test]
fn empty_env_file_is_imported_with_a_warning() {
    for text in ["", "\r\n", "# A=1\n"] {
        let imported = import(SERVERS.newest(), &file("overrides.env", text), "").expect(0);
        assert!(imported.stderr_text().contains("has no keys"), "{imported}");
    }
}
