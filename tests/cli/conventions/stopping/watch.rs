//! A watch that is stopped while its command runs: the command's signals, and the cursor.

use std::fs;
use std::path::Path;

use rustix::process::{Pid, Signal};

use super::{
    SERVERS, STEP, Target, folder_with, is_running, log, start_group, wait_for_log, with_job,
};
use crate::support::{Cluster, Running, in_parallel, put, tool, wait_for, words};

/// Resumes a watch from its cursor, and returns the key of its first event.
fn next_key(server: &Cluster, line: &str, folder: &Path) -> String {
    let mut watch = Running::start(tool(server, words(line)).in_folder(folder));
    assert_eq!(watch.line(), "PUT");
    watch.line()
}

#[test]
fn cursor_moves_only_if_the_stopped_command_succeeds() {
    let server = SERVERS.newest();
    let first = put(server, "handled/a", "1");
    put(server, "handled/b", "2");
    for (code, next) in [(0, "handled/b"), (1, "handled/a")] {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        let line = format!("watch handled/ --prefix --rev {first} --cursor at.json");
        let script =
            format!("trap 'exit {code}' TERM; echo started >>log; while :; do sleep 0.02; done");
        let running = Running::start(with_job(server, &format!("{line} --"), &script, folder));
        wait_for_log(folder, "started");
        assert_eq!(running.signal(Signal::TERM).0, 143);
        assert_eq!(log(folder), "started\n");
        assert_eq!(next_key(server, &line, folder), next);
    }
}

#[test]
fn cursor_stays_if_a_step_was_ended_and_its_script_succeeds() {
    let server = SERVERS.newest();
    let first = put(server, "cut/a", "1");
    let folder = folder_with(STEP);
    let folder = folder.path();
    let line = format!("watch cut/ --prefix --rev {first} --cursor at.json");
    let script = "trap 'exit 0' TERM; sh step & wait";
    let running = Running::start(with_job(server, &format!("{line} --"), script, folder));
    wait_for_log(folder, "started");
    assert_eq!(running.signal(Signal::TERM).0, 143);
    put(server, "cut/b", "1");
    assert_eq!(next_key(server, &line, folder), "cut/a");
}

#[test]
#[ignore = "slow: waits for the watchdog"]
fn watch_whose_output_is_blocked_still_ends_after_a_signal() {
    let server = SERVERS.newest();
    tool(server, ["put", "blocked"]).stdin(vec![b'v'; 1 << 20]).run().expect(0);
    let mut running = Running::start(tool(server, words("watch blocked --rev 1 -o plain -- true")));
    assert_eq!(running.line(), "PUT");
    running.send(Signal::TERM);
    let pid = Pid::from_raw(running.pid()).unwrap();
    wait_for("the end of the watch", || !is_running(pid));
    assert_eq!(running.end().0, 143);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn cursor_stays_if_a_signal_to_the_group_has_ended_a_step() {
    let server = SERVERS.newest();
    let first = put(server, "group/a", "1");
    put(server, "group/b", "1");
    let line = format!("watch group/ --prefix --rev {first} --cursor at.json");
    // The step sends the signal itself, so that the signal can arrive right after the start.
    for delay in ["0", "0.02", "0.1"] {
        for clean_up in [":", "sleep 0.3"] {
            let folder = folder_with(&format!("sleep {delay}; kill -TERM 0; exec sleep 600"));
            let folder = folder.path();
            let script = format!("trap '{clean_up}' TERM; sh step; exit 0");
            let (running, _) =
                start_group(with_job(server, &format!("{line} --"), &script, folder));
            assert_eq!(running.end().0, 143);
            assert_eq!(next_key(server, &line, folder), "group/a", "{delay} s, {clean_up}");
        }
    }
}

#[test]
fn cursor_moves_if_the_command_succeeds_right_after_a_signal_to_the_watch() {
    let server = SERVERS.newest();
    let first = put(server, "quick/a", "1");
    put(server, "quick/b", "1");
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let line = format!("watch quick/ --prefix --rev {first} --cursor at.json");
    let script = "trap '' TERM; kill -TERM $PPID; sleep 0.05";
    with_job(server, &format!("{line} --"), script, folder).run().expect(143);
    assert_eq!(next_key(server, &line, folder), "quick/b");
}

#[test]
fn cursor_stays_if_a_second_signal_to_the_group_has_ended_a_step() {
    let server = SERVERS.newest();
    let first = put(server, "twice/a", "1");
    let folder = folder_with("echo second step >>log; exec sleep 600");
    let folder = folder.path();
    let line = format!("watch twice/ --prefix --rev {first} --cursor at.json");
    let script = "trap 'trap : TERM; sh step; exit 0' TERM; sleep 0.1; echo started >>log; while :; do :; done";
    let (running, pid) = start_group(with_job(server, &format!("{line} --"), script, folder));
    wait_for_log(folder, "started");
    Target::Process.send(pid, Signal::TERM);
    wait_for_log(folder, "second step");
    Target::Group.send(pid, Signal::TERM);
    assert_eq!(running.end().0, 143);
    put(server, "twice/b", "1");
    assert_eq!(next_key(server, &line, folder), "twice/a");
}

#[test]
fn cursor_of_a_watch_under_a_lock_moves_if_its_stopped_command_succeeds() {
    let server = SERVERS.newest();
    let first = put(server, "nested/a", "1");
    put(server, "nested/b", "1");
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let line = format!("watch nested/ --prefix --rev {first} --cursor at.json");
    // Clear the environment, so that only the sentinel shows `lock` that a watch is running.
    let script = "trap 'exit 0' TERM; echo started >>log; while :; do :; done";
    let watch = with_job(server, &format!("{line} -- env -i"), script, folder);
    let binary = crate::support::binary();
    let lock = [binary.to_str().unwrap(), "lock", "watcher", "--", "sh", "-c", "\"$@\"; :", "sh"];
    let running = Running::start(watch.started_by(&lock));
    wait_for_log(folder, "started");
    assert_eq!(running.signal(Signal::TERM).0, 143);
    assert_eq!(next_key(server, &line, folder), "nested/b");
}

#[test]
#[ignore = "full: 200 stops"]
fn command_that_starts_just_after_a_signal_to_the_group_gets_the_signal() {
    let server = SERVERS.newest();
    let first = put(server, "busy/a", "1");
    for _ in 0..200 {
        put(server, "busy/a", "1");
    }
    let line = format!("watch busy/ --prefix --rev {first} --cursor at.json --");
    let script = "[ -e slow ] && exec sleep 600; echo started >>log";
    in_parallel(&[(); 200], |()| {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        let (running, pid) = start_group(with_job(server, &line, script, folder));
        wait_for_log(folder, "started");
        fs::write(folder.join("slow"), "").unwrap();
        Target::Group.send(pid, Signal::TERM);
        let (code, _, stderr) = running.end();
        assert!(code == 143 && !stderr.contains("killed"), "{code}: {stderr}");
    });
}

#[test]
#[ignore = "full: 60 stops"]
fn command_that_signals_its_group_at_once_gets_one_signal() {
    let server = SERVERS.newest();
    let first = put(server, "single/a", "1");
    let line = format!("watch single/ --prefix --rev {first} --cursor at.json --");
    let script = "trap 'echo signal >>log' TERM; kill -TERM 0; sleep 0.15; sleep 0.05";
    in_parallel(&[(); 60], |()| {
        let folder = tempfile::tempdir().unwrap();
        start_group(with_job(server, &line, script, folder.path())).0.end();
        assert_eq!(log(folder.path()), "signal\n");
    });
}
