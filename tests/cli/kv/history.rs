//! `history`: every change that the cluster still has, also after a compaction.

mod compaction;
mod ends;
mod restored;

use serde_json::{Value, json};

use crate::support::{Cluster, Servers, deployments, put, run, stdout_of, tool, words, write_keys};

static SERVERS: Servers = Servers::new();

fn compact(server: &Cluster, revision: i64) {
    run(server, &format!("compaction {revision}")).expect(0);
}

#[test]
fn history_has_each_change_and_ends() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "past/a", "1");
        let second = put(server, "past/b", "2");
        let deleted = run(server, "del past/a -o json").expect(0).json();
        let deleted = &deleted["header"]["revision"];
        let last = put(server, "past/a", "3");
        let expected = format!(
            "revision {first}: put past/a\n    1\nrevision {deleted}: delete past/a\nrevision {last}: put past/a\n    3\n"
        );
        assert_eq!(stdout_of(server, "history past/a"), expected);
        let all = stdout_of(server, "history past/ --prefix");
        assert!(all.contains(&format!("revision {second}: put past/b\n    2\n")), "{all}");
        assert_eq!(all.matches(" put ").count(), 3);
        let late = stdout_of(server, &format!("history past/a --rev {last}"));
        assert_eq!(late, format!("revision {last}: put past/a\n    3\n"));
        let later = run(server, &format!("history past/a --rev {}", last + 1)).expect(0);
        assert_eq!(later.stdout_text(), "");
        let future = run(server, "history past/a --rev 999999999").expect(0);
        assert!(future.stderr_text().contains("is in the future"), "{future}");
        let none = run(server, "history past/none").expect(0);
        assert_eq!(none.stderr_text(), "no such key: 'past/none'\n");
    });
}

#[test]
fn history_with_diff_has_only_changed_lines() {
    let server = SERVERS.newest();
    for value in ["a\nb\nc\n", "a\nB\nc\n"] {
        crate::support::tool(server, ["put", "lines", value]).run().expect(0);
    }
    run(server, "del lines").expect(0);
    let shown = stdout_of(server, "history lines --diff");
    let changes: Vec<_> = shown.split_inclusive("lines\n").skip(1).collect();
    assert!(changes[0].starts_with("    +a\n    +b\n    +c\n"), "{shown}");
    assert!(changes[1].starts_with("     a\n    -b\n    +B\n     c\n"), "{shown}");
    assert_eq!(changes[2], "    -a\n    -B\n    -c\n");
}

/// On servers of its own, because it compacts.
#[test]
fn history_after_a_compaction_begins_with_the_last_write_of_each_key() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &[]);
        let kept = put(&server, "h/kept", "1");
        put(&server, "h/changed", "1");
        let changed = put(&server, "h/changed", "2");
        put(&server, "h/gone", "1");
        run(&server, "del h/gone").expect(0);
        let compacted = put(&server, "other", "1");
        compact(&server, compacted);
        let event = |change: &Value| {
            json!([change["kv"]["mod_revision"], change["type"], change["kv"]["key"]])
        };
        let before = [json!([kept, "put", "h/kept"]), json!([changed, "put", "h/changed"])];
        let events = |line: &str| -> Vec<Value> {
            let history = run(&server, line).expect(0).json();
            assert_eq!(history["compact_revision"], compacted);
            history["changes"].as_array().unwrap().iter().map(event).collect()
        };
        // The current revision is the compacted one.
        assert_eq!(events("history h/ --prefix -o json"), before);
        let later = put(&server, "h/changed", "3");
        let all = [&before[..], &[json!([later, "put", "h/changed"])]].concat();
        assert_eq!(events("history h/ --prefix -o json"), all);
        assert_eq!(events(&format!("history h/ --prefix --rev {changed} -o json")), all[1..]);
        let shown = run(&server, "history h/kept").expect(0);
        let note = format!("warning: changes before revision {compacted} were compacted");
        assert!(shown.stderr_text().starts_with(&note), "{shown}");
        let shown = run(&server, "history h/kept -o json").expect(0);
        let warning: Value = serde_json::from_slice(&shown.stderr).unwrap();
        assert!(warning["warning"].as_str().unwrap().contains("compacted"));
        assert_eq!(shown.json()["warnings"], json!([warning["warning"]]));
    }
}

#[test]
fn history_of_thousands_of_changes_is_complete() {
    SERVERS.each_deployment(|server| {
        // More than a member sends at once.
        let keys = (0..5_000).map(|number| format!("many/{number}").into_bytes());
        write_keys(server, keys, b"x");
        run(server, "del many/ --prefix --yes").expect(0);
        let lines = stdout_of(server, "history many/ --prefix -o jsonl");
        assert_eq!(lines.lines().count(), 10_000);
        assert_eq!(lines.matches("\"type\":\"delete\"").count(), 5_000);
    });
}

/// On a server of its own, because it compacts.
#[test]
fn backups_have_earlier_changes_and_times() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &[]);
        let folder = tempfile::tempdir().unwrap();
        let directory = folder.path().to_str().unwrap();
        let back_up = |time: &str| {
            tool(&server, ["backup", "create", directory]).run().expect(0);
            // The times in the names are those that count.
            let entries = std::fs::read_dir(directory).unwrap();
            for path in entries.map(|entry| entry.unwrap().path()) {
                let name = path.file_name().unwrap().to_str().unwrap();
                let (_, cluster) = name.rsplit_once('-').unwrap();
                if !name.starts_with("etcd-2026010") {
                    std::fs::rename(&path, folder.path().join(format!("etcd-{time}-{cluster}")))
                        .unwrap();
                }
            }
        };
        let first = put(&server, "saved/a", "1");
        put(&server, "saved/gone", "1");
        let second = put(&server, "saved/a", "2");
        back_up("20260101T100000Z");
        run(&server, "del saved/gone").expect(0);
        let third = put(&server, "saved/a", "3");
        put(&server, "saved/a", "4");
        run(&server, "compaction --latest --physical").expect(0);
        back_up("20260102T100000Z");
        let last = put(&server, "saved/a", "5");
        let (monday, tuesday) = ("2026-01-01T10:00:00Z", "2026-01-02T10:00:00Z");

        let line = format!("history saved/a --backups {directory}");
        let expected = format!(
            "revision {first}: put saved/a (before {monday})\n    1\n\
             revision {second}: put saved/a (before {monday})\n    2\n\
             revision {}: put saved/a (between {monday} and {tuesday})\n    4\n\
             revision {last}: put saved/a (after {tuesday})\n    5\n",
            third + 1
        );
        assert_eq!(stdout_of(&server, &line), expected);
        let gone = run(&server, &format!("history saved/gone --backups {directory} -o json"));
        let gone = gone.expect(0).json();
        let deleted = &gone["changes"][1];
        assert_eq!(
            (&deleted["type"], &deleted["after"], &deleted["before"]),
            (&json!("delete"), &json!(monday), &json!(tuesday))
        );

        let at = |line: &str, time: &str| {
            let words_after = ["--at", time, "--backups", directory];
            tool(&server, words(line).chain(words_after)).run()
        };
        let recent = at("history saved/a", "2026-01-02 11:00").expect(0);
        assert_eq!(recent.stdout_text().lines().count(), 2, "{recent}");
        let then = at("get saved/ --prefix", "2026-01-01T12:00:00Z").expect(0);
        assert_eq!(then.stdout_text(), "saved/a\n2\nsaved/gone\n1\n");
        let message = format!(
            "using the state at {monday} (revision {second}); the next known time is {tuesday}"
        );
        assert!(then.stderr_text().starts_with(&message), "{then}");
        let listed = at("ls saved/", "2026-01-02 11:00").expect(0);
        assert_eq!(listed.stdout_text(), "saved/a\n");
        assert!(
            listed.stderr_text().ends_with("is now; the requested time is 2026-01-02T11:00:00Z\n"),
            "{listed}"
        );
        let changed = at("diff", "2026-01-01 12:00").expect(5);
        assert_eq!(changed.stdout_text(), "~ saved/a\n- saved/gone\n");
        let early = at("get saved/a", "2025-12-31").expect(4);
        assert!(
            early.stderr_text().contains("the oldest one is from 2026-01-01T10:00:00Z"),
            "{early}"
        );
        let table = stdout_of(&server, &format!("{line} -o table"));
        assert!(table.contains(&format!("between {monday} and {tuesday}")), "{table}");
        // Another cluster's revisions are not mixed with the backups' revisions.
        let other = Cluster::deploy(&deployment, &[]);
        let mixed = tool(&other, words(&line)).run().expect(0);
        let message = "not the cluster's history: the backups belong to cluster";
        assert!(mixed.stderr_text().contains(message), "{mixed}");
        for line in ["get k --at now", "get k --at 2026-01-01", "get k --backups ."] {
            run(&server, line).expect(2);
        }
    }
}
