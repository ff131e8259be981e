//! `import`: every key of a file is written, also after interruptions; undo files revert an import.

mod atomic;
mod drift;
mod encodings;
mod formats;
mod interrupted;
mod leases;
mod prune;
mod refused;
mod several_files;
mod snapshots;
mod streams;
mod terminal;
mod undo;
mod warnings;

use std::collections::BTreeMap;
use std::path::Path;

use rustix::fs::{CWD, FileType, Mode, mknodat};
use serde_json::Value;

use crate::support::{
    Cluster, Finished, Servers, measure_memory, newest, run, successful_calls, tool,
};

static SERVERS: Servers = Servers::new();
static UNDOING: Servers = Servers::new();

fn import(server: &Cluster, file: &Path, flags: &str) -> Finished {
    let words = ["import", file.to_str().unwrap()];
    tool(server, words.into_iter().chain(flags.split_whitespace())).run()
}

fn import_text(server: &Cluster, text: &str, flags: &str) -> Finished {
    let words = ["import", "-"];
    tool(server, words.into_iter().chain(flags.split_whitespace())).stdin(text).run()
}

/// The keys below a prefix with their values and leases.
fn state(server: &Cluster, prefix: &str) -> BTreeMap<String, Value> {
    let got = tool(server, ["get", prefix, "--prefix", "-o", "json"]).run();
    let document = got.expect(0).json();
    let kvs = document["kvs"].as_array().unwrap();
    let name = |kv: &Value| format!("{}{}", kv["key"], kv["key_base64"]);
    let held = |kv: &Value| serde_json::json!([kv["value"], kv["value_base64"], kv["lease"]]);
    kvs.iter().map(|kv| (name(kv), held(kv))).collect()
}

/// The keys and values of an export, without its header, footer and revisions.
fn data(export: &[u8]) -> Vec<Value> {
    let text = std::str::from_utf8(export).unwrap();
    let lines: Vec<_> = text.lines().collect();
    let keys = &lines[1..lines.len() - 1];
    keys.iter()
        .map(|line| {
            let mut kv: Value = serde_json::from_str(line).unwrap();
            let kv = kv.as_object_mut().unwrap();
            kv.retain(|name, _| name.starts_with("key") || name.starts_with("value"));
            Value::Object(kv.clone())
        })
        .collect()
}

fn count(answer: &Finished, name: &str) -> u64 {
    let document = answer.json();
    document[name].as_u64().unwrap_or_else(|| panic!("{name}: {document}"))
}

/// Writes 300 keys, some with binary values.
fn fill(server: &Cluster, prefix: &str) {
    let lines = (0..300).map(|number| match number % 3 {
        0 => format!("{{\"key\":\"{prefix}{number:03}\",\"value\":\"v{number}\\n\"}}\n"),
        1 => format!("{{\"key\":\"{prefix}{number:03}\",\"value_base64\":\"/wA=\"}}\n"),
        _ => format!("{{\"key\":\"{prefix}{number:03}/é\",\"value\":\"\"}}\n"),
    });
    import_text(server, &lines.collect::<String>(), "").expect(0);
}

#[test]
fn export_and_import_restore_the_keys() {
    SERVERS.each(|server| {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("keys.jsonl.zst");
        fill(server, "round/");
        let export = |prefix: &str| run(server, &format!("export --prefix {prefix}")).expect(0);
        let first = export("round/").stdout;
        let words = ["export", "--prefix", "round/", file.to_str().unwrap()];
        tool(server, words).run().expect(0);
        run(server, "del round/ --prefix").expect(0);

        let dry_run = import(server, &file, "--dry-run -o json").expect(0);
        assert_eq!(count(&dry_run, "new"), 300, "{dry_run}");
        assert!(state(server, "round/").is_empty());

        let imported = import(server, &file, "-o json").expect(0);
        assert_eq!(count(&imported, "written"), 300, "{imported}");
        assert_eq!(data(&export("round/").stdout), data(&first));

        let again = import(server, &file, "--skip-equal -o json").expect(0);
        assert_eq!((count(&again, "written"), count(&again, "unchanged")), (0, 300));
        let copied = "--strip-prefix round/ --add-prefix other/";
        import(server, &file, copied).expect(0);
        let other: Vec<_> = state(server, "other/").into_values().collect();
        assert_eq!(other, state(server, "round/").into_values().collect::<Vec<_>>());
    });
}

#[test]
fn import_conditions_keep_changed_keys() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    run(server, "put if/a 1").expect(0);
    run(server, "put if/b 1").expect(0);
    let words = ["export", "--prefix", "if/", file.to_str().unwrap()];
    tool(server, words).run().expect(0);
    run(server, "put if/a 2").expect(0);
    run(server, "del if/b").expect(0);

    let absent = import(server, &file, "--if-absent -o json").expect(0);
    assert_eq!((count(&absent, "written"), count(&absent, "skipped")), (1, 1));
    assert_eq!(run(server, "get if/a").stdout_text(), "if/a\n2\n");

    let unchanged = import(server, &file, "--if-unchanged").expect(5);
    let stderr = unchanged.stderr_text();
    assert!(stderr.contains("line 2 (if/a)"), "{unchanged}");
    assert_eq!(run(server, "get if/a").stdout_text(), "if/a\n2\n");
}

#[test]
fn import_reads_every_format_and_refuses_an_empty_file() {
    let server = SERVERS.newest();
    import_text(server, "", "--format lines").expect(0);
    // A pipe from an export that failed has no data.
    let nothing = import_text(server, "", "").expect(1);
    assert!(nothing.stderr_text().contains("the file is empty"), "{nothing}");
    let folder = tempfile::tempdir().unwrap();
    for extension in ["json", "yaml", "toml", "properties", "csv", "lines"] {
        let file = folder.path().join(format!("empty.{extension}"));
        std::fs::write(&file, "\r\n").unwrap();
        for flags in ["", "--dry-run"] {
            let refused = import(server, &file, flags).expect(1);
            assert!(refused.stderr_text().contains("the file is empty"), "{refused}");
        }
    }
    import_text(server, "f/a\n1\nf/b\n2\n", "--format lines").expect(0);
    import_text(server, "key,value\nf/c,\"3\n3\"\n", "--format csv").expect(0);
    import_text(server, "f:\n  d: 4\n  e:\n    g: 'x'\n", "--format tree").expect(0);
    let got = run(server, "get f/ --prefix").expect(0);
    assert_eq!(got.stdout_text(), "f/a\n1\nf/b\n2\nf/c\n3\n3\nf/d\n4\nf/e/g\nx\n");
    // An export is recognized whatever the file's name.
    let export = run(server, "export --prefix f/").expect(0).stdout;
    let folder = tempfile::tempdir().unwrap();
    for name in ["keys.json", "keys.csv", "keys.yaml.zst"] {
        let file = folder.path().join(name);
        std::fs::write(&file, &export).unwrap();
        let read = import(server, &file, "--dry-run").expect(0);
        let shown = "new 0, changed 0, equal 5\nformat: jsonl\n";
        assert!(read.stdout_text().starts_with(shown), "{name}: {read}");
        import(server, &file, "--dry-run --format lines").expect(0);
    }
    // Of several lines with the same key the last one counts.
    let lines = (0..200).map(|number| format!("f/same\n{number}\nf/{number:04}\n\n"));
    import_text(server, &lines.collect::<String>(), "--format lines").expect(0);
    let got = run(server, "get f/same --print-value-only").expect(0);
    assert_eq!(got.stdout_text(), "199\n");
}

/// JSON lines for keys with these numbers.
fn lines(prefix: &str, keys: std::ops::Range<usize>) -> String {
    let line = |number| format!("{{\"key\":\"{prefix}{number:05}\",\"value\":\"x\"}}\n");
    keys.map(line).collect()
}

#[test]
#[ignore = "full: size"]
fn import_memory_does_not_grow_with_the_file() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let most = |keys: usize, value: usize| {
        let text: String = (0..keys)
            .map(|number| {
                let value = "x".repeat(value);
                format!("{{\"key\":\"memory/{number:05}\",\"value\":\"{value}\"}}\n")
            })
            .collect();
        let file = folder.path().join("keys.jsonl");
        std::fs::write(&file, text).unwrap();
        let undo = folder.path().join(format!("undo-{keys}"));
        let out = folder.path().join("out");
        let words = ["import", file.to_str().unwrap(), "--undo"];
        let words = words.into_iter().chain([undo.to_str().unwrap()]);
        measure_memory(&out, tool(server, words))
    };
    let few = most(100, 1_000);
    // 40 MB, first into an empty prefix and then over existing keys.
    let many = most(8_000, 5_000).max(most(8_001, 5_001));
    assert!(many < few + (24 << 20), "{many} B with many keys, {few} B with few");
}

/// Large values are read and compared before they are sent.
#[test]
fn skip_equal_leaves_large_values_unchanged() {
    let server = SERVERS.newest();
    let text = |last: &str| -> String {
        let line = |number| {
            format!("{{\"key\":\"large/{number}\",\"value\":\"{}{last}\"}}\n", "v".repeat(900_000))
        };
        (0..3).map(line).collect()
    };
    import_text(server, &text("1"), "").expect(0);
    let same = import_text(server, &text("1"), "--skip-equal -o json").expect(0);
    assert_eq!((count(&same, "written"), count(&same, "unchanged")), (0, 3));
    run(server, "put large/1 small").expect(0);
    let one = import_text(server, &text("1"), "--skip-equal -o json").expect(0);
    assert_eq!((count(&one, "written"), count(&one, "unchanged")), (1, 2));
    let all = import_text(server, &text("2"), "--skip-equal -o json").expect(0);
    assert_eq!((count(&all, "written"), count(&all, "unchanged")), (3, 0));
}

#[test]
fn named_pipe_is_read_only_once() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let pipe = folder.path().join("pipe");
    let mode = Mode::from(0o600);
    mknodat(CWD, &pipe, FileType::Fifo, mode, 0).unwrap();
    let path = pipe.clone();
    let text = "once/of-more-than-a-few-letters\nv\nonce/other\nw\n";
    std::thread::spawn(move || {
        std::fs::write(&path, text).unwrap();
        // If the program opens the pipe again, it gets an empty file instead of waiting for ever.
        std::fs::write(&path, "")
    });
    import(server, &pipe, "--format lines").expect(0);
    let got = run(server, "get once/ --prefix").expect(0);
    assert_eq!(got.stdout_text(), text);
}

#[test]
#[ignore = "slow: many cases"]
fn unsorted_keys_are_compared_in_few_requests() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=40"]);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    let sorted = lines("shuffled/", 0..10_000);
    let mut shuffled: Vec<_> = sorted.lines().collect();
    fastrand::Rng::with_seed(1).shuffle(&mut shuffled);
    std::fs::write(&file, shuffled.join("\n")).unwrap();
    import(&server, &file, "").expect(0);
    let calls = || {
        let methods = ["Range", "RangeStream", "Txn"];
        let calls = methods.map(|method| successful_calls(&server, method));
        calls.iter().sum::<u64>()
    };
    let before = calls();
    let dry_run = import(&server, &file, "--dry-run -o json").expect(0);
    assert_eq!(count(&dry_run, "equal"), 10_000);
    let skipped = import(&server, &file, "--skip-equal -o json").expect(0);
    assert_eq!(count(&skipped, "unchanged"), 10_000);
    let calls = calls() - before;
    assert!(calls < 2 * 10_000 / 10, "{calls} requests");
}
