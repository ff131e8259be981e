//! A script that follows the manual keeps working: each line of `lines.toml` has its promised
//! result.

use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use regex::{Captures, Regex};
use serde_json::Value;
use toml_edit::DocumentMut;

use crate::support::{
    EtcdLine, KilledOnDrop, Program, binary, free_url, installed, offline_line,
    wait_for_storage_version,
};

/// A line of a script, and its promised result.
struct Line {
    run: String,
    code: i64,
    stdout: String,
}

impl Line {
    /// Whether a script that relies on the promised result works with this one.
    fn accepts(&self, code: i32, stdout: &str) -> bool {
        if self.code != i64::from(code) {
            return false;
        }
        if self.stdout == stdout {
            return true;
        }
        match (documents(&self.stdout), documents(stdout)) {
            (Some(old), Some(new)) => self.run.contains("json") && has_only_gained(&old, &new),
            _ => false,
        }
    }
}

fn read_lines() -> Vec<Line> {
    let file: DocumentMut = include_str!("lines.toml").parse().unwrap();
    assert_eq!(file.len(), 1, "each table must be a [[line]]");

    let mut lines = Vec::new();
    for table in file["line"].as_array_of_tables().unwrap() {
        lines.push(Line {
            run: table["run"].as_str().unwrap().to_owned(),
            code: table["code"].as_integer().unwrap(),
            stdout: table["stdout"].as_str().unwrap().to_owned(),
        });
    }
    lines
}

/// Parses JSON Lines into an array, and indented JSON into an object. The two then never match,
/// because a script that reads lines would break on indented JSON.
fn documents(text: &str) -> Option<Value> {
    if let Ok(lines) = text.lines().map(serde_json::from_str::<Value>).collect() {
        return Some(Value::Array(lines));
    }
    let document: Value = serde_json::from_str(text).ok()?;
    Some(serde_json::json!({ "indented": document }))
}

/// Whether `new` equals `old`, except for additional fields.
fn has_only_gained(old: &Value, new: &Value) -> bool {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            old.iter().all(|(name, old)| new.get(name).is_some_and(|new| has_only_gained(old, new)))
        }
        (Value::Array(old), Value::Array(new)) => {
            old.len() == new.len() && old.iter().zip(new).all(|(a, b)| has_only_gained(a, b))
        }
        _ => old == new,
    }
}

/// Replaces the values that differ from run to run.
fn normalize(stdout: &str, directory: &Path) -> String {
    let text = stdout.replace(directory.to_str().unwrap(), "WORK");
    // The lines choose short lease IDs, which are padded with zeros and must stay as they are.
    let ids = Regex::new(r"\b(0{12}[0-9a-f]{1,4})\b|\b[0-9a-f]{13,16}\b").unwrap();
    let replace_id = |id: &Captures| id.get(1).map_or("ID", |chosen| chosen.as_str()).to_owned();
    let mut text = ids.replace_all(&text, replace_id).into_owned();

    for (pattern, replacement) in [
        (r"127\.0\.0\.1:[0-9]{4,}", "ADDRESS"),
        // The remaining time of a lease of 600 seconds.
        (r"\b59[0-9](s?)\b", "599$1"),
        (r#""(hash|size|size_in_use|[a-z_]*bytes)": "?[[:word:]]+"?"#, r#""$1": 0"#),
        (r"\([0-9]+ B\) as of", "(SIZE) as of"),
        (r#""(tool|server)_version":"[0-9.]+""#, r#""${1}_version":"VERSION""#),
    ] {
        text = Regex::new(pattern).unwrap().replace_all(&text, replacement).into_owned();
    }
    text
}

/// Starts a member with etcd's default settings. Returns its address, too.
fn start_member(data: &Path) -> (KilledOnDrop, String) {
    let (url, peer_url) = (free_url(), free_url());
    let line = EtcdLine::new(&installed(&[3, 7]), data, &url)
        .peer_url(&peer_url)
        .flags(["--initial-cluster", &format!("default={peer_url}")]);
    let member = KilledOnDrop(line.spawn_by(&[], Stdio::null()));

    offline_line(&format!("get x --endpoints {url} --wait-for-server 60s")).run().expect(0);
    wait_for_storage_version(&peer_url);
    (member, url.trim_start_matches("http://").to_owned())
}

#[test]
#[ignore = "slow, timed: the lines have short timeouts and check the health"]
fn lines_of_scripts_have_their_promised_results() {
    let directory = tempfile::tempdir().unwrap();
    let work = directory.path();
    let (_one, endpoint) = start_member(&work.join("one"));
    let (_two, other) = start_member(&work.join("two"));
    std::fs::create_dir(work.join("bin")).unwrap();
    std::os::unix::fs::symlink(binary(), work.join("bin/etcdtool")).unwrap();
    let path = format!("{}/bin:{}", work.display(), std::env::var("PATH").unwrap());

    let mut changes = Vec::new();
    for line in read_lines() {
        let finished = Program::new("bash", ["-c", &format!("exec </dev/null; {}", line.run)])
            .in_folder(work)
            .env("PATH", &path)
            .env("HOME", work)
            .env("ETCDTOOL_ENDPOINTS", &endpoint)
            .env("OTHER", &other)
            .without_env("TERM")
            .without_terminal()
            .run_with_timeout(Duration::from_mins(1));

        let stdout = normalize(finished.stdout_text(), work);
        if !line.accepts(finished.code, &stdout) {
            changes.push(format!(
                "$ {}\npromised: code {}, {:?}\nactual:   code {}, {stdout:?}\n{}",
                line.run,
                line.code,
                line.stdout,
                finished.code,
                finished.stderr_text()
            ));
        }
    }
    assert!(changes.is_empty(), "{} lines have changed:\n{}", changes.len(), changes.join("\n"));
}

#[test]
fn only_new_json_fields_are_accepted_as_a_change() {
    let stdout = r#"{"kvs":[{"key":"a"}]}"#;
    let mut line = Line { run: "get -o jsonl".to_owned(), code: 0, stdout: stdout.to_owned() };
    let with_new_field = r#"{"kvs":[{"key":"a","new":1}]}"#;
    assert!(line.accepts(0, stdout) && line.accepts(0, with_new_field));

    assert!(!line.accepts(1, stdout));
    for changed in [
        "",
        r#"{"kvs":[{}]}"#,
        r#"{"kvs":[{"key":"b"}]}"#,
        r#"{"kvs":[{"key":"a"},{"key":"b"}]}"#,
        &stdout.replace('[', "[\n"),
        &format!("{stdout}\n{stdout}"),
    ] {
        assert!(!line.accepts(0, changed), "{changed}");
    }

    line.run = "get --print-value-only".to_owned();
    assert!(!line.accepts(0, with_new_field));
}
