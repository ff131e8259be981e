//! `watch --debounce`: one run of the command for many events, and no event without a run.

use std::path::Path;

use rustix::process::Signal;
use serde_json::Value;

use super::SERVERS;
use crate::support::{
    Cluster, Member, Running, folder, lines, newest, put, run, tool, wait_for, words,
};

/// Appends a line to `runs`: the number of events on standard input, and the key of the last one.
const RECORD: &str = "echo $(wc -l) $ETCD_WATCH_KEY >> runs";

fn watch(server: &Cluster, folder: &Path, line: &str, script: &str) -> Running {
    let line = words(line).chain(["--", "sh", "-c", script]);
    Running::start(tool(server, line).in_folder(folder))
}

fn runs(folder: &Path) -> Vec<String> {
    let text = std::fs::read_to_string(folder.join("runs")).unwrap_or_default();
    text.lines().map(str::to_owned).collect()
}

/// The number of events that all runs have got.
fn delivered(folder: &Path) -> usize {
    let count = |run: &String| run.split(' ').next().unwrap().parse::<usize>().unwrap();
    runs(folder).iter().map(count).sum()
}

#[test]
fn burst_leads_to_one_run_with_all_events() {
    SERVERS.each(|server| {
        let folder = folder("debounce-burst");
        let first = put(server, "burst/a", "1");
        for key in ["burst/b", "burst/c", "burst/skipped"] {
            put(server, key, "1");
        }
        let line = format!("watch burst/ --prefix --match burst/? --rev {first} --debounce 300ms");
        let _watch = watch(server, &folder, &line, RECORD);
        wait_for("the first run", || delivered(&folder) == 3);
        put(server, "burst/d", "1");
        wait_for("the second run", || delivered(&folder) == 4);
        assert_eq!(runs(&folder), [r#"3 "burst/c""#, r#"1 "burst/d""#]);
    });
}

#[test]
fn steady_writes_do_not_postpone_the_command() {
    let (server, folder) = (SERVERS.newest(), folder("debounce-steady"));
    let first = put(server, "steady/a", "0");
    let line = format!("watch steady/a --rev {first} --debounce 200ms");
    let _watch = watch(server, &folder, &line, &format!("{RECORD}; sleep 0.2"));
    let writes = std::cell::Cell::new(1);
    wait_for("a run among the writes", || {
        let has_run = delivered(&folder) > 0;
        // The last one arrives while the command runs.
        put(server, "steady/a", "1");
        writes.set(writes.get() + 1);
        has_run
    });
    wait_for("a run for the rest", || delivered(&folder) == writes.get());
}

#[test]
fn cursor_moves_only_after_the_command_has_succeeded() {
    let (server, folder) = (SERVERS.newest(), folder("debounce-cursor"));
    let first = put(server, "kept/a", "1");
    put(server, "kept/b", "1");
    put(server, "kept/skipped", "1");
    let line = |time: &str| {
        format!(
            "watch kept/ --prefix --match kept/? --rev {first} --cursor at.json --debounce {time} -o jsonl"
        )
    };
    for signal in [Signal::TERM, Signal::KILL] {
        let mut waiting = watch(server, &folder, &line("1h"), RECORD);
        lines(&mut waiting, 2);
        waiting.signal(signal);
    }
    assert_eq!(watch(server, &folder, &line("50ms"), "exit 9").end().0, 9);
    let _watch = watch(server, &folder, &line("50ms"), RECORD);
    wait_for("the cursor to move", || {
        let saved: Value =
            serde_json::from_slice(&std::fs::read(folder.join("at.json")).unwrap()).unwrap();
        saved["next_revision"].as_i64() >= Some(first + 2)
    });
    assert_eq!(runs(&folder), [r#"2 "kept/b""#]);
}

#[test]
fn waiting_events_get_their_run_before_the_watch_fails_and_after_a_resync() {
    let (mut member, folder) = (Member::start(&newest(), &[]), folder("debounce-end"));
    let start = |member: &Member, flags: &str| {
        let line = format!("watch k --prefix --rev 2 --debounce 1h -o jsonl {flags}");
        let line = words(&line).chain(["--", "sh", "-c", RECORD]);
        Running::start(member.tool(line).in_folder(&folder))
    };
    for line in ["put k1 v", "put k2 v", "put other v", "put other w"] {
        member.tool(words(line)).run().expect(0);
    }
    let mut watch = start(&member, "--give-up-after 1s");
    lines(&mut watch, 2);
    member.tool(words("compaction --latest")).run().expect(0);
    let resynced = start(&member, "--resync");
    wait_for("the run of the resync", || delivered(&folder) == 2);
    drop(resynced);
    member.end(Signal::KILL);
    assert_eq!(watch.end().0, 3);
    assert_eq!(runs(&folder), [r#"2 "k2""#; 2]);
}

#[test]
fn debounce_needs_a_command_and_a_duration() {
    for line in ["k --debounce 1s", "k --debounce 0s -- true", "-i --debounce 1s -- true"] {
        run(SERVERS.newest(), &format!("watch {line}")).expect(2);
    }
}
