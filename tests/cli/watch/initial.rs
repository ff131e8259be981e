//! `watch --initial`: the keys that exist, and then every later change.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use rustix::process::Signal;
use serde_json::Value;

use super::SERVERS;
use crate::manual::{scripts, section, shell};
use crate::support::{
    Cluster, Running, folder, newest, put, run, tool, versions, wait_for, words, write_keys,
};

/// The next line, as its type, its key and whether it is synthetic.
fn event(watch: &mut Running) -> String {
    let event: Value = watch.line().parse().unwrap();
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let mark = if event["synthetic"] == true { "*" } else { "" };
    format!("{}{mark} {}", text(&event["type"]), text(&event["kv"]["key"]))
}

/// Runs the watch to its timeout. Returns the exit code, and the words that `script` has printed.
fn with_command(server: &Cluster, folder: &Path, line: &str, script: &str) -> (i32, String) {
    let line = words(line).chain(["--timeout", "3s", "--", "sh", "-c", script]);
    let ran = tool(server, line).in_folder(folder).run();
    (ran.code, Vec::from_iter(ran.stdout_text().split_whitespace()).join(" "))
}

#[test]
fn existing_keys_come_before_the_changes() {
    SERVERS.each(|server| {
        for key in ["first/a", "first/b", "first/skipped"] {
            put(server, key, "1");
        }
        let line = "watch first/ --prefix --initial --match first/? -o jsonl";
        let mut watch = Running::start(tool(server, words(line)));
        assert_eq!(event(&mut watch), "put* first/a");
        run(server, "del first/a").expect(0);
        assert_eq!([event(&mut watch), event(&mut watch)], ["put* first/b", "delete first/a"]);
    });
    for flags in ["--rev 1", "-i", "-w json", "--only delete"] {
        run(SERVERS.newest(), &format!("watch first/ --initial {flags}")).expect(2);
    }
}

#[test]
fn cursor_gets_a_position_only_after_the_initial_keys() {
    let (server, folder) = (SERVERS.newest(), folder("initial-cursor"));
    put(server, "again/a", "1");
    put(server, "again/b", "1");
    let follow = |failing: &str| {
        let script = format!(r#"echo $ETCD_WATCH_KEY; [ $ETCD_WATCH_KEY != '"{failing}"' ]"#);
        with_command(server, &folder, "watch again/ --prefix --initial --cursor at.json", &script)
    };
    let both = r#""again/a" "again/b""#.to_owned();
    assert_eq!(follow("again/b"), (1, both.clone()));
    assert_eq!(follow(""), (0, both));
    put(server, "again/c", "1");
    assert_eq!(follow(""), (0, r#""again/c""#.to_owned()));
}

#[test]
fn deletion_of_a_key_that_an_interrupted_run_has_delivered_is_reported() {
    let (server, folder) = (SERVERS.newest(), folder("initial-interrupted"));
    for key in ["cut/a", "cut/b", "cut/c"] {
        put(server, key, "1");
    }
    let follow = |failing: &str| {
        let script = format!(
            r#"echo $ETCD_WATCH_EVENT_TYPE$ETCD_WATCH_KEY | tr -d '"'; [ $ETCD_WATCH_KEY != '"{failing}"' ]"#
        );
        let line = "watch cut/ --prefix --initial --cursor at.json --resync";
        with_command(server, &folder, line, &script)
    };
    assert_eq!(follow("cut/c"), (1, "PUTcut/a PUTcut/b PUTcut/c".to_owned()));
    run(server, "del cut/a").expect(0);
    // The names of both interrupted runs are kept.
    assert_eq!(follow("cut/a"), (1, "DELETEcut/a".to_owned()));
    run(server, "del cut/b").expect(0);
    assert_eq!(follow(""), (0, "DELETEcut/a DELETEcut/b PUTcut/c".to_owned()));
    assert_eq!(follow(""), (0, String::new()));
}

#[test]
fn debounced_command_runs_once_for_all_prefixes_even_without_keys() {
    let (server, folder) = (SERVERS.newest(), folder("initial-burst"));
    let line = "watch once/a once/b --prefix --initial --debounce 100ms";
    assert_eq!(with_command(server, &folder, line, "wc -l"), (0, "0".to_owned()));
    for key in ["once/a1", "once/a2", "once/b1"] {
        put(server, key, "1");
    }
    assert_eq!(with_command(server, &folder, line, "wc -l"), (0, "3".to_owned()));
}

/// The first burst deletes the first and the last key, and compacts the rest of the list.
#[test]
fn compaction_in_the_initial_keys_fails_or_is_resynced_without_repeats() {
    const KEYS: usize = 3000;
    let (server, folder) = (Cluster::start(&newest(), 1, &[]), folder("initial-compaction"));
    let script = "cat >> events; [ -e compacted ] && exit; touch compacted
        etcdtool del k/0000; etcdtool del k/2999; etcdtool compaction --latest --physical";
    let follow = |flags: &str| {
        let keys = (0..KEYS).map(|number| format!("k/{number:04}").into_bytes());
        write_keys(&server, keys, &[b'x'; 10_000]);
        let line = format!(
            "rm -f compacted
            exec etcdtool watch k/ --prefix --initial --debounce 1s {flags} -- sh -c '{script}'"
        );
        shell(&folder, &line).at(&server)
    };
    let failed = follow("").run().expect(1);
    assert!(failed.stderr_text().contains("was compacted"), "{failed}");

    fs::remove_file(folder.join("events")).unwrap();
    let watch = Running::start(follow("--resync"));
    let received = || fs::read_to_string(folder.join("events")).unwrap_or_default();
    wait_for("the end of the list", || received().contains(r#""k/2998""#));
    // The watch reports this change after all that it still owes.
    put(&server, "k/end", "1");
    wait_for("the next change", || received().contains(r#""k/end""#));
    watch.signal(Signal::TERM);

    let mut events = Vec::new();
    for line in received().lines() {
        let event: Value = line.parse().unwrap();
        events.push(format!("{} {}", event["type"], event["kv"]["key"]).replace('"', ""));
    }
    // The scan reads ahead, so it may have had the last key before its deletion.
    let last = Vec::from_iter(events.extract_if(.., |event| event.ends_with("k/2999")));
    assert!(last.is_empty() || last == ["put k/2999", "delete k/2999"], "{last:?}");
    assert_eq!(events.pop().unwrap(), "put k/end");
    events.sort();
    let puts = (0..KEYS - 1).map(|number| format!("put k/{number:04}"));
    assert_eq!(events, Vec::from_iter(std::iter::once("delete k/0000".to_owned()).chain(puts)));
}

/// Versions before 3.6 silently omit deletions at the compacted revision. The command for the
/// initial key deletes that key and compacts, before the watch itself begins.
#[test]
fn deletion_at_the_compacted_revision_is_reported_or_fails_the_watch() {
    for version in versions() {
        let (server, folder) = (Cluster::start(&version, 1, &[]), folder("initial-deletion"));
        put(&server, "k/a", "1");
        let script = r#"echo $ETCD_WATCH_EVENT_TYPE; [ $ETCD_WATCH_EVENT_TYPE = \"PUT\" ] || exit 7
            etcdtool del k/a; etcdtool compaction --latest --physical"#;
        let line =
            format!("etcdtool watch k/ --prefix --initial --timeout 20s -- sh -c '{script}'");
        let ended = shell(&folder, &line).at(&server).run();
        if version.at_least(&[3, 6]) {
            assert!(ended.code == 7 && ended.stdout_text().contains("DELETE"), "{ended}");
        } else {
            assert!(ended.code == 1 && ended.stderr_text().contains("again"), "{ended}");
            assert!(!ended.stderr_text().contains("--rev"), "{ended}");
        }
    }
}

#[test]
fn recipe_of_the_manual_keeps_a_directory_equal_to_a_prefix() {
    let (server, folder) = (Cluster::start(&newest(), 1, &[]), folder("initial-recipe"));
    let [script, line] = &scripts(&section("watching", "Keep a directory equal to a prefix"))[..]
    else {
        panic!("the section has two scripts");
    };
    let reload = "#!/bin/sh\necho $(cat current/db/host) $(ls current/) >> reloads";
    for (name, text) in [("sync-config", script.as_str()), ("systemctl", reload)] {
        fs::write(folder.join(name), text).unwrap();
        fs::set_permissions(folder.join(name), fs::Permissions::from_mode(0o755)).unwrap();
    }
    let reloads = || fs::read_to_string(folder.join("reloads")).unwrap_or_default();
    put(&server, "app/db/host", "one");
    put(&server, "app/port", "80");

    let line = format!("PATH=$PWD:$PATH; exec {line}");
    let watch = Running::start(shell(&folder, &line).at(&server));
    wait_for("the first state", || reloads() == "one db port\n");
    run(&server, "del app/port").expect(0);
    wait_for("the deletion", || reloads() == "one db port\none db\n");

    // No directory can hold this key beside app/db/host.
    put(&server, "app/db", "conflict");
    assert_ne!(watch.end().0, 0);
    assert_eq!(fs::read_to_string(folder.join("current/db/host")).unwrap(), "one");
    assert_eq!(reloads().lines().count(), 2);
}
