//! `watch --resync`: compacted history is reported as a gap, and its changes as synthetic events.

mod interruptions;
mod keys;

use std::path::PathBuf;
use std::time::Duration;

use rustix::process::Signal;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::{
    Cluster, Running, deployments, lines, newest, put, run, scratch, tool, wait_for, words,
};

fn del(server: &Cluster, key: &str) {
    run(server, &format!("del {key}")).expect(0);
}

fn compact(server: &Cluster) -> i64 {
    run(server, "compaction --latest").expect(0);
    let now = run(server, "get x -o json").expect(0);
    now.json()["header"]["revision"].as_i64().unwrap()
}

const LONG: Duration = Duration::from_mins(2);

/// The cursor of a stopped watch of `s/`.
struct Stopped {
    folder: TempDir,
    next: i64,
}

impl Stopped {
    /// Runs the watch until it has printed puts of these keys.
    fn after(server: &Cluster, keys: &[&str]) -> Self {
        let folder = tempfile::tempdir_in(scratch()).unwrap();
        let mut stopped = Self { folder, next: 0 };
        let running = stopped.watch(server, "");
        wait_for("the cursor", || stopped.cursor().exists());
        let written = |_, key: &&str| Some(put(server, key, "old"));
        let last = keys.iter().fold(None, written);
        stopped.next = last.unwrap_or_else(|| put(server, "x", "x")) + 1;
        if last.is_some() {
            wait_for("the cursor to move on", || {
                let text = std::fs::read_to_string(stopped.cursor()).unwrap();
                text.contains(&format!(":{}}}", stopped.next))
            });
        }
        assert_eq!(running.signal(Signal::TERM).0, 143);
        stopped
    }

    fn cursor(&self) -> PathBuf {
        self.folder.path().join("at")
    }

    fn has_moved_on(&self) -> bool {
        let text = std::fs::read_to_string(self.cursor()).unwrap();
        !text.contains(&format!(":{}}}", self.next))
    }

    fn keys(&self) -> PathBuf {
        self.folder.path().join("at.keys")
    }

    fn watch(&self, server: &Cluster, flags: &str) -> Running {
        let line = format!("watch s/ --prefix --resync {flags} --cursor");
        Running::start(tool(server, words(&line).chain([self.cursor().to_str().unwrap()])))
    }
}

fn json(running: &mut Running) -> Value {
    serde_json::from_str(&running.line()).unwrap()
}

/// The next event's type, key and value, and whether it is synthetic.
fn event(running: &mut Running) -> Value {
    let event = json(running);
    json!([event["type"], event["kv"]["key"], event["kv"]["value"], event["synthetic"]])
}

#[test]
fn resync_reports_changes_since_the_cursor() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &[]);
        put(&server, "s/before", "old");
        let stopped = Stopped::after(&server, &["s/changed", "s/gone", "s/kept", "s/renewed"]);
        for key in ["s/changed", "s/new", "s/passing"] {
            put(&server, key, "new");
        }
        for key in ["s/before", "s/gone", "s/passing", "s/renewed"] {
            del(&server, key);
        }
        put(&server, "s/renewed", "new");
        put(&server, "elsewhere", "new");
        let now = compact(&server);
        let mut running = stopped.watch(&server, "-o jsonl");
        assert_eq!(
            json(&mut running),
            json!({
                "type": "gap", "from_revision": stopped.next, "to_revision": now,
                "compact_revision": now, "deletes_known": true, "time": null,
            })
        );
        let deleted = json(&mut running);
        assert_eq!(
            (&deleted["type"], &deleted["kv"]["key"], &deleted["kv"]["mod_revision"]),
            (&"delete".into(), &"s/before".into(), &now.into())
        );
        for expected in [
            json!(["put", "s/changed", "new", true]),
            json!(["delete", "s/gone", "", true]),
            json!(["put", "s/new", "new", true]),
            json!(["put", "s/renewed", "new", true]),
        ] {
            assert_eq!(event(&mut running), expected);
        }
        put(&server, "s/kept", "live");
        assert_eq!(event(&mut running), json!(["put", "s/kept", "live", false]));
        let (code, rest, stderr) = running.signal(Signal::TERM);
        assert_eq!((code, rest.as_str()), (143, ""));
        server.assert_only_proxy_warning(&stderr);
        del(&server, "s/new");
        let mut running = stopped.watch(&server, "");
        assert_eq!(lines(&mut running, 3), ["DELETE", "s/new", ""]);
    }
}

#[test]
fn resync_marks_synthetic_events_in_every_format() {
    let server = Cluster::start(&newest(), 1, &[]);
    let stopped = Stopped::after(&server, &["s/gone"]);
    del(&server, "s/gone");
    put(&server, "s/new", "1");
    let (from, to) = (stopped.next, compact(&server));
    let saved = std::fs::read(stopped.cursor()).unwrap();
    let keys = std::fs::read(stopped.keys()).unwrap();
    let again = || {
        std::fs::write(stopped.cursor(), &saved).unwrap();
        std::fs::write(stopped.keys(), &keys).unwrap();
    };
    let mut plain = stopped.watch(&server, "");
    assert_eq!(
        lines(&mut plain, 7),
        [
            &format!("gap: revisions {from} to {to} are missing"),
            "DELETE (synthetic)",
            "s/gone",
            "",
            "PUT (synthetic)",
            "s/new",
            "1",
        ]
    );
    assert_eq!(plain.signal(Signal::TERM).1, "");
    again();
    let mut document = stopped.watch(&server, "-o json");
    let mut text = lines(&mut document, 2).join("\n");
    wait_for("the end of the list", || stopped.has_moved_on());
    text += &document.signal(Signal::TERM).1;
    let document: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(document[0]["gap"]["from_revision"], from);
    assert_eq!((&document[0]["events"], &document[1]["gap"]), (&json!([]), &Value::Null));
    let events = document[1]["events"].as_array().unwrap();
    assert!(
        events.len() == 2 && events.iter().all(|event| event["synthetic"] == true),
        "{document}"
    );
    again();
    let yaml = stopped.watch(&server, "-o yaml");
    wait_for("the end of the list", || stopped.has_moved_on());
    let text = yaml.signal(Signal::TERM).1;
    assert!(text.contains(&format!("from_revision: {from}")), "{text}");
    assert_eq!(text.matches("synthetic: true").count(), 2, "{text}");
    again();
    let script = "echo ran $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_KEY $ETCD_WATCH_SYNTHETIC";
    let line = [
        "watch",
        "s/",
        "--prefix",
        "--resync",
        "--cursor",
        stopped.cursor().to_str().unwrap(),
        "--output=plain",
        "--",
        "sh",
        "-c",
        script,
    ]
    .map(str::to_owned);
    let mut commands = Running::start(tool(&server, line));
    let output = lines(&mut commands, 9);
    let ran: Vec<_> = output.iter().filter(|line| line.starts_with("ran")).collect();
    assert_eq!(ran, [r#"ran "DELETE" "s/gone" true"#, r#"ran "PUT" "s/new" true"#]);
    put(&server, "s/live", "1");
    assert_eq!(lines(&mut commands, 4)[3], r#"ran "PUT" "s/live""#);
}

#[test]
fn resync_of_no_keys_reports_only_a_gap() {
    let server = Cluster::start(&newest(), 1, &[]);
    let stopped = Stopped::after(&server, &[]);
    let now = compact(&server);
    put(&server, "x", "1");
    compact(&server);
    let mut running = stopped.watch(&server, "");
    let line = running.line();
    assert!(line.starts_with("gap: revisions ") && line.ends_with(" are missing"), "{line}");
    put(&server, "s/first", "1");
    assert_eq!(lines(&mut running, 3), ["PUT", "s/first", "1"], "{now}");
}

#[test]
fn cursor_at_a_compacted_revision_exits_with_1_without_resync() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &[]);
        let stopped = Stopped::after(&server, &["s/a"]);
        put(&server, "s/a", "1");
        put(&server, "x", "1");
        let now = compact(&server);
        for flags in ["", "--exit-on-compaction"] {
            let line = format!("watch s/ --prefix {flags} --cursor");
            let ended = tool(&server, words(&line).chain([stopped.cursor().to_str().unwrap()]));
            let ended = ended.run().expect(1);
            let expected =
                format!("revision {} was compacted; the oldest available is {now}", stopped.next);
            assert!(ended.stderr_text().contains(&expected), "{ended}");
            assert!(ended.stderr_text().contains("hint: add --resync"), "{ended}");
        }
    }
}

/// Versions before 3.6 silently omit deletions at the compacted revision.
#[test]
fn resync_reports_deletions_at_the_compacted_revision() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &[]);
        let stopped = Stopped::after(&server, &["s/gone"]);
        del(&server, "s/gone");
        assert_eq!(compact(&server), stopped.next);
        put(&server, "s/new", "1");
        let is_sent = server.version.at_least(&[3, 6]);
        if !is_sent {
            let cursor = stopped.cursor();
            let words = ["watch", "s/", "--prefix", "--cursor"];
            // The failing command ends the watch if an event arrives.
            let words = words.into_iter().chain([cursor.to_str().unwrap(), "--", "false"]);
            let ended = tool(&server, words).run().expect(1);
            let expected = format!("the deletions in revision {} were compacted", stopped.next);
            assert!(ended.stderr_text().contains(&expected), "{ended}");
            let hint = format!("start with another cursor file and --rev {}", stopped.next + 1);
            assert!(ended.stderr_text().contains(&hint), "{ended}");
        }
        let mut running = stopped.watch(&server, "-o jsonl");
        if !is_sent {
            assert_eq!(json(&mut running)["from_revision"], stopped.next);
        }
        assert_eq!(event(&mut running), json!(["delete", "s/gone", "", !is_sent]));
        assert_eq!(event(&mut running), json!(["put", "s/new", "1", !is_sent]));
    }
}
