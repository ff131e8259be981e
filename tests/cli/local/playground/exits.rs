//! Exit codes and cleanup of a playground, however it ends.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};

use super::folder::{Running, TempFolder, until};
use crate::support::{Cluster, newest, offline, repeats, run, versions, write_script};

const SIGNALS: [(Signal, i32); 2] = [(Signal::INT, 130), (Signal::TERM, 143)];

#[test]
fn playground_exits_with_the_code_of_its_command() {
    for version in versions() {
        for (script, code) in [("exit 0", 0), ("exit 7", 7), ("kill -9 $$", 137)] {
            let folder = TempFolder::new();
            let done = folder.playground(&version, &["--", "sh", "-c", script]).run();
            assert_eq!((done.code, done.stderr_text()), (code, ""), "{done}");
            folder.expect_nothing_left(script);
        }
    }
}

#[test]
fn interrupted_start_of_a_playground_leaves_nothing() {
    for (signal, code) in SIGNALS {
        for _ in 0..repeats(3, 8) {
            let folder = TempFolder::new();
            let mut running =
                Running::start(folder.playground(&newest(), &["--size=3", "--tls", "--auth"]));
            let delay = Duration::from_millis(u64::from(getrandom::u32().unwrap() % 300));
            // Each run interrupts the start at another moment.
            std::thread::sleep(delay);
            running.send(signal);
            assert_eq!(running.code(), code, "after {delay:?}");
            folder.expect_nothing_left(&format!("{delay:?}"));
        }
    }
}

/// Sends the signal while the playground's command runs; returns the exit code.
fn interrupted(folder: &TempFolder, signal: Signal, script: &str) -> i32 {
    let script = format!("{script}; echo ready; while :; do sleep 0.05; done");
    let words = ["--", "sh", "-c", &script];
    let mut running = Running::start(folder.playground(&newest(), &words));
    let mut line = String::new();
    BufReader::new(running.stdout()).read_line(&mut line).unwrap();
    assert_eq!(line, "ready\n");
    running.send(signal);
    running.code()
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn playground_passes_signals_to_its_command() {
    for (signal, code) in SIGNALS {
        let folder = TempFolder::new();
        assert_eq!(interrupted(&folder, signal, ":"), code);
        folder.expect_nothing_left("a signal while the command ran");
        assert_eq!(interrupted(&folder, signal, "trap 'exit 9' INT TERM"), 9);
        folder.expect_nothing_left("a signal that the command caught");
    }
}

#[test]
fn killed_playground_leaves_nothing() {
    let folder = TempFolder::new();
    let mut running = Running::start(folder.playground(&newest(), &["--size=3"]));
    let mut line = String::new();
    BufReader::new(running.stdout()).read_line(&mut line).unwrap();
    assert_eq!(folder.processes().len(), 3);
    running.send(Signal::KILL);
    assert_eq!(running.code(), 137);
    until("the members are gone", || folder.processes().is_empty());
    until("the folder is gone", || folder.files().is_empty());
}

#[test]
fn playground_ends_after_the_death_of_its_last_member() {
    let folder = TempFolder::new();
    let mut running = Running::start(folder.playground(&newest(), &["-o", "json"]));
    let mut documents = serde_json::Deserializer::from_reader(running.stdout()).into_iter();
    let started: serde_json::Value = documents.next().unwrap().unwrap();
    let pid = started["members"][0]["pid"].as_i64().unwrap();
    let pid = Pid::from_raw(pid.try_into().unwrap()).unwrap();
    kill_process(pid, Signal::KILL).unwrap();
    assert_eq!(running.code(), 1);
    folder.expect_nothing_left("the death of all members");
}

#[test]
fn killed_boot_check_leaves_no_database() {
    let (folder, files) = (TempFolder::new(), tempfile::tempdir().unwrap());
    let path = |name: &str| files.path().join(name).display().to_string();
    let (snapshot, etcd, started) = (path("saved.db"), path("etcd"), path("started"));
    run(&Cluster::start(&newest(), 1, &[]), &format!("snapshot save {snapshot}")).expect(0);
    // This etcd never gets ready, so the copy of the database still exists at the kill.
    let script = format!(
        "#!/bin/sh\n[ \"$1\" != --version ] || exec '{}' --version\n: >'{started}'; exec sleep 600\n",
        newest().program("etcd").display()
    );
    write_script(Path::new(&etcd), &script);

    let check = offline(["snapshot", "check", &snapshot, "--boot", "--etcd", &etcd]);
    let mut running = Running::start(check.env("TMPDIR", folder.path()));
    until("etcd has started", || Path::new(&started).exists());
    assert!(!folder.files().is_empty());
    running.send(Signal::KILL);
    assert_eq!(running.code(), 137);
    until("the folders are gone", || folder.files().is_empty());
}
