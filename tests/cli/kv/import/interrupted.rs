//! An import that is killed or interrupted, or whose member dies.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use rustix::process::Signal;
use serde_json::Value;

use super::{SERVERS, count, import, import_text, lines, state};
use crate::support::{
    Action, Cluster, Member, Proxy, Running, newest, offline, run, signal, tool, wait_for, words,
};

#[test]
#[ignore = "slow: faults and timeouts"]
fn killed_import_can_be_repeated() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=16"]);
    let folder = tempfile::tempdir().unwrap();
    let (file, undo) = (folder.path().join("keys.jsonl"), folder.path().join("undo"));
    let lines = |value: &str| -> String {
        (0..3_000)
            .map(|number| format!("{{\"key\":\"k/{number:04}\",\"value\":\"{value}\"}}\n"))
            .collect()
    };
    import_text(&server, &lines("old"), "").expect(0);
    let before = state(&server, "");
    assert_eq!(before.len(), 3_000);
    std::fs::write(&file, lines("new")).unwrap();
    let words = ["import", file.to_str().unwrap(), "--undo", undo.to_str().unwrap()];
    let mut killed = 0;
    for round in 1..6 {
        let mut child = tool(&server, words).command().spawn().unwrap();
        std::thread::sleep(Duration::from_millis(40 * round));
        killed += i32::from(child.try_wait().unwrap().is_none());
        child.kill().unwrap();
        child.wait().unwrap();
    }
    assert!(killed > 0, "every import ended before it was killed");
    import(&server, &file, words[2..].join(" ").as_str()).expect(0);
    assert!(state(&server, "").values().all(|held| held[0] == "new"));
    import(&server, &undo, "").expect(0);
    assert!(state(&server, "") == before);
}

#[test]
fn import_waits_for_unreachable_endpoints() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, lines("none/", 0..1)).unwrap();
    let line = ["import", file.to_str().unwrap(), "--endpoints=127.0.0.1:1"];
    let mut waiting = Running::start(offline(line));
    waiting.wait_for_stderr("no endpoint could be reached: trying again");
    assert_eq!(waiting.signal(Signal::INT).0, 130);
}

fn handles_sigint(process: i32) -> bool {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap();
    let caught = status.lines().find_map(|line| line.strip_prefix("SigCgt:"));
    let caught = u64::from_str_radix(caught.unwrap().trim(), 16).unwrap();
    caught & (1 << (Signal::INT.as_raw() - 1)) != 0
}

#[test]
fn interrupted_prune_prints_its_undo() {
    let server = SERVERS.newest();
    run(server, "put halted/stale 1").expect(0);
    let before = state(server, "halted/");
    let file = crate::support::file("halted.jsonl", &lines("halted/", 0..5_000));
    let line = format!("import {} --prefix halted/ --prune --max-rate 200", file.display());
    let running = Running::start(tool(server, words(&line)));
    wait_for("the first keys", || state(server, "halted/") != before);
    let (code, _, stderr) = running.signal(Signal::INT);
    assert_eq!(code, 130, "{stderr}");
    let (_, undo) = stderr.split_once("undo: etcdtool ").unwrap();
    run(server, undo.lines().next().unwrap()).expect(0);
    assert_eq!(state(server, "halted/"), before);
}

#[test]
fn interrupted_import_finishes_its_current_transactions() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, lines("signal/", 0..5_000)).unwrap();
    let file = file.to_str().unwrap();
    let slow = tool(server, ["import", file, "--max-rate", "200", "-o", "json"]);
    let running = Running::start(slow);
    wait_for("the first keys", || !state(server, "signal/").is_empty());
    let (code, stdout, _) = running.signal(Signal::INT);
    assert_eq!(code, 130);
    let answer: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!(answer["complete"], false);
    let there = state(server, "signal/").len();
    assert_eq!(answer["written"], there);
    assert!(there < 5_000);

    // Without any input so far, the program ends at once.
    let streaming = tool(server, ["import", "-", "--keep-going"]);
    let (mut running, _typing) = Running::start_with_stdin(streaming);
    wait_for("the signal handler", || handles_sigint(running.pid()));
    running.send(Signal::INT);
    running.wait_for_stderr("waiting");
    assert_eq!(running.end().0, 130);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn import_reports_a_file_that_changes_while_it_is_read() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, lines("changing/", 0..200)).unwrap();
    let name = file.to_str().unwrap();
    let slow = tool(server, ["import", name, "--max-rate", "50", "-o", "json"]);
    let running = Running::start(slow);
    wait_for("the first keys", || !state(server, "changing/").is_empty());
    std::fs::write(&file, lines("changing/", 0..300)).unwrap();
    let (code, stdout, stderr) = running.end();
    assert_eq!(code, 1, "{stderr}");
    assert!(stderr.contains("changed while it was being imported"), "{stderr}");
    let answer: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!(answer["complete"], false);
}

#[test]
fn import_reports_keys_that_it_may_have_written() {
    let server = SERVERS.newest();
    let import = |prefix: &str, format: &str| {
        run(server, &format!("put {prefix}00000 other")).expect(0);
        // The first long response is the transaction's.
        let is_lost = Arc::new(AtomicBool::new(false));
        let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
            if chunk.len() > 400 && !is_lost.swap(true, Ordering::SeqCst) {
                Action::Disconnect
            } else {
                Action::Forward
            }
        });
        offline(words(&format!("import - --if-absent -o {format}")))
            .env("ETCDTOOL_ENDPOINTS", proxy.endpoint())
            .stdin(lines(prefix, 0..50))
            .run()
            .expect(8)
    };
    let finished = import("doubt/plain/", "plain");
    assert_eq!(
        finished.stdout_text(),
        "imported 0 keys; 49 already equal; 1 skipped\n",
        "{finished}"
    );
    let warning = "49 unchanged keys may have been written by this command: a response was lost";
    assert!(finished.stderr_text().contains(warning), "{finished}");
    assert!(finished.stderr_text().contains("history --prefix ''"), "{finished}");
    let finished = import("doubt/json/", "json");
    let counts = ["written", "unchanged", "perhaps_written", "skipped"];
    assert_eq!(counts.map(|name| count(&finished, name)), [0, 49, 49, 1]);
}

/// Whether a write is in flight when its member dies depends on the timing.
fn assert_finished(code: i32, stderr: &str) {
    let has_repeated = stderr.contains("retrying a write that got no response");
    assert_eq!(code, if has_repeated { 8 } else { 0 }, "{stderr}");
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn import_survives_the_death_of_the_leader() {
    let server = Cluster::start(&newest(), 3, &[]);
    let status = run(&server, "endpoint status -o json").expect(0).json();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, lines("death/", 0..2_000)).unwrap();
    let line = ["import", file.to_str().unwrap(), "--max-rate", "1000", "-o", "json"];
    let running = Running::start(tool(&server, line));
    let members = status["endpoints"].as_array().unwrap();
    let leads = |member: &Value| member["status"]["is_leader"] == true;
    let leader = members.iter().position(leads).unwrap_or_else(|| panic!("{status}"));
    let other = (leader + 1) % 3;
    let here =
        format!("get death/ --prefix --count-only -o json --endpoints {}", server.endpoints[other]);
    wait_for("the first keys", || {
        let counted = tool(&server, words(&here)).run();
        counted.json()["count"].as_u64().unwrap() > 100
    });
    signal(server.pids[leader], Signal::KILL);
    let (code, stdout, stderr) = running.end();
    assert_finished(code, &stderr);
    let answer: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!((&answer["written"], &answer["failed"]), (&2_000.into(), &0.into()), "{answer}");
    let counted = tool(&server, words(&here)).run().expect(0);
    assert_eq!(counted.json()["count"], 2_000);
}

/// Reads wait for the server as long as writes do.
#[test]
#[ignore = "slow: faults and timeouts"]
fn import_with_undo_continues_after_a_restart() {
    let mut member = Member::start(&newest(), &[]);
    let folder = tempfile::tempdir().unwrap();
    let (file, undo) = (folder.path().join("keys.jsonl"), folder.path().join("undo"));
    std::fs::write(&file, lines("k/", 0..20_000)).unwrap();
    let words = ["import", file.to_str().unwrap(), "--max-rate", "8000"];
    let words = words.into_iter().chain(["--undo", undo.to_str().unwrap()]);
    let running = Running::start(member.tool(words));
    for _ in 0..2 {
        wait_for("more keys", || undo.metadata().is_ok_and(|it| it.len() > 100_000));
        member.end(Signal::KILL);
        member.restart();
        member.wait_until_ready();
    }
    let (code, _, stderr) = running.end();
    assert_finished(code, &stderr);
    let counted = member.tool(["count"]).run().expect(0);
    assert_eq!(counted.stdout_text(), "20000\n");
}
