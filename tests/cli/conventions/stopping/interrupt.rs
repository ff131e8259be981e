//! Which steps of its job a lock waits for after Ctrl-C.

use std::path::Path;

use rustix::process::{Signal, kill_process};

use super::{
    SERVERS, Target, folder_with, is_running, log, start_group, start_with_step, step_in,
    wait_for_log, with_job,
};
use crate::support::{in_parallel, put};

/// A step that needs a second to clean up after SIGTERM.
const WORKER: &str =
    "trap 'sleep 1; echo ended >>log; exit' TERM; echo started >>log; while :; do sleep 0.02; done";
const START_DAEMON: &str = "exec >/dev/null 2>&1; setsid -f sh -c 'echo $$ >pid; exec sleep 600'
    until [ -s pid ] && grep -qa ^sleep /proc/$(cat pid)/cmdline; do sleep 0.02; done";

/// Checks that the daemon of [`START_DAEMON`] is running and was named, and kills it.
fn assert_daemon_is_left(folder: &Path, stderr: &str) {
    let daemon = step_in(folder);
    assert!(is_running(daemon), "{stderr}");
    kill_process(daemon, Signal::KILL).unwrap();
    assert!(
        stderr.contains(&format!("in their own session: {}", daemon.as_raw_nonzero())),
        "{stderr}"
    );
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn second_ctrl_c_ends_the_steps_but_not_a_daemon() {
    let lines = [
        "lock again --",
        "elect again-leader me --exec",
        "put again-key up --ttl 60s --keep-alive --",
    ];
    in_parallel(&lines, |line| {
        let folder = folder_with(WORKER);
        let folder = folder.path();
        let script = format!("{START_DAEMON}; trap 'exit 1' INT; sh step & wait");
        let (mut running, pid) = start_group(with_job(SERVERS.newest(), line, &script, folder));
        wait_for_log(folder, "started");

        Target::Group.send(pid, Signal::INT);
        running.wait_for_stderr("press Ctrl-C again");
        Target::Group.send(pid, Signal::INT);
        let (code, _, stderr) = running.end();

        assert_daemon_is_left(folder, &stderr);
        assert!(code == 1 && stderr.contains("may be incomplete"), "{code}: {stderr}");
        assert_eq!(log(folder), "started\nended\n");
    });
}

#[test]
fn daemon_survives_ctrl_c_and_a_closed_pipe() {
    let server = SERVERS.newest();
    let watch = format!("watch deployed --rev {} --", put(server, "deployed", "1"));
    for (line, end, expected) in [
        ("lock deploy --", "kill -INT 0", 130),
        ("lock deploy --", "kill -PIPE $$", 141),
        (&watch, "kill -INT 0", 130),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let script = format!("{START_DAEMON}; {end}");
        let (code, _, stderr) = start_group(with_job(server, line, &script, folder.path())).0.end();
        assert_daemon_is_left(folder.path(), &stderr);
        assert!(code == expected && !stderr.contains("waiting for"), "{code}: {stderr}");
    }
}

#[test]
fn background_worker_that_a_trap_stops_finishes_its_clean_up() {
    let folder = folder_with(WORKER);
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; trap 'kill $!; exit 1' INT; sh step & wait";
    let (running, pid) = start_group(with_job(SERVERS.newest(), "lock worker --", script, folder));
    wait_for_log(folder, "started");

    Target::Group.send(pid, Signal::INT);
    let (_, _, stderr) = running.end();
    assert_eq!(log(folder), "started\nended\n");
    assert!(!stderr.contains("warning"), "{stderr}");
}

#[test]
#[ignore = "full, timed: a scan must see the step within a second"]
fn step_that_ctrl_c_does_not_reach_is_named_and_ends_only_with_a_killed_script() {
    let cases = [
        ("left-background", "trap 'exit 1' INT;", 1),
        ("left-timeout", "trap 'exit 1' INT; timeout 600", 1),
        ("ended-background", "", 130),
        ("ended-timeout", "timeout 600", 130),
    ];
    in_parallel(&cases, |(name, start, expected)| {
        // The pause lets a scan see the step after it has begun to ignore SIGINT.
        let folder = folder_with("sleep 1; echo $$ >pid; exec sleep 600");
        let script = format!("exec >/dev/null 2>&1; {start} sh step & wait");
        let (running, pid, step) = start_with_step(name, &script, folder.path());

        Target::Group.send(pid, Signal::INT);
        let (code, _, stderr) = running.end();
        let is_left = is_running(step);
        if is_left {
            kill_process(step, Signal::KILL).unwrap();
        }

        assert_eq!((code, is_left), (*expected, *expected == 1), "{name}: {stderr}");
        let (_, warning) = stderr.split_once("warning").unwrap();
        assert!(warning.contains(&step.as_raw_nonzero().to_string()), "{name}: {stderr}");
    });
}

#[test]
#[ignore = "full, timed: Ctrl-C must be handled well before the job exits"]
fn job_that_continues_after_ctrl_c_does_not_wait_for_its_helper() {
    let folder = folder_with("trap : INT; echo $$ >pid; while :; do sleep 0.1; done");
    let script = "exec >/dev/null 2>&1; trap : INT; env --default-signal sh step &
        until [ -s pid ]; do sleep 0.02; done; kill -INT 0; sleep 3";
    let (running, _, helper) = start_with_step("like-psql", script, folder.path());
    let (code, _, stderr) = running.end();
    assert!(is_running(helper));
    kill_process(helper, Signal::KILL).unwrap();
    assert!(code == 0 && stderr.contains("still running after Ctrl-C"), "{code}: {stderr}");
}

#[test]
fn job_that_continues_after_ctrl_c_may_leave_a_later_process_behind() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; trap : INT; kill -INT 0; sleep 2
        timeout 600 sleep 3 & env --default-signal sh step &";
    let (running, _, step) = start_with_step("continued", script, folder.path());
    let (code, _, stderr) = running.end();
    assert!(is_running(step));
    kill_process(step, Signal::KILL).unwrap();
    assert!(code == 0 && !stderr.contains("warning"), "{code}: {stderr}");
}

#[test]
fn clean_up_that_begins_after_ctrl_c_is_waited_for() {
    let folder = folder_with("touch cleaning; sleep 1; echo ended >>log");
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; trap : INT; kill -INT 0; sleep 0.5
        env --default-signal sh step &
        until [ -e cleaning ]; do sleep 0.02; done; exit 1";
    start_group(with_job(SERVERS.newest(), "lock rollback --", script, folder)).0.end();
    assert_eq!(log(folder), "ended\n");
}

#[test]
fn job_under_timeout_finishes_its_clean_up() {
    let folder = folder_with(
        "trap 'trap \"\" INT; sleep 1; echo ended >>log; exit' INT; echo started >>log; while :; do :; done",
    );
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; env --default-signal sh step & wait";
    let (running, pid) =
        start_group(with_job(SERVERS.newest(), "lock limited -- timeout 600", script, folder));
    wait_for_log(folder, "started");
    Target::Group.send(pid, Signal::INT);
    running.end();
    assert_eq!(log(folder), "started\nended\n");
}

#[test]
#[ignore = "slow: waits for the grace period"]
fn service_that_a_rollback_restarts_is_named_and_keeps_running() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; trap : INT; kill -INT 0; sleep 2
        env --default-signal sh step &
        until [ -e pid ]; do sleep 0.02; done; exit 1";
    let (running, _, service) = start_with_step("restarted", script, folder.path());
    let (code, _, stderr) = running.end();
    assert!(is_running(service));
    kill_process(service, Signal::KILL).unwrap();
    let warning = format!("still running after Ctrl-C: {}", service.as_raw_nonzero());
    assert!(code == 1 && stderr.contains(&warning), "{code}: {stderr}");
}

#[test]
#[ignore = "full, timed: a scan must see the step within a second"]
fn step_that_ctrl_c_has_reached_has_no_deadline() {
    // The first pause lets a scan see the step before it ignores the signal.
    let folder = folder_with(
        "trap 'trap \"\" INT; sleep 12; echo ended >>log; exit' INT; sleep 1; kill -INT 0",
    );
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; env --default-signal sh step & wait";
    let (running, _) = start_group(with_job(SERVERS.newest(), "lock long --", script, folder));
    assert_eq!(running.end().0, 130);
    assert_eq!(log(folder), "ended\n");
}

#[test]
fn step_that_sigterm_ends_after_a_successful_exit_gets_a_warning() {
    let folder = folder_with("trap '' INT; echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; trap 'exit 0' INT; env --default-signal sh step & wait";
    let (mut running, pid, step) = start_with_step("cut-short", script, folder.path());
    Target::Group.send(pid, Signal::INT);
    running.wait_for_stderr("waiting for the command's remaining processes");
    running.send(Signal::TERM);
    running.wait_for_stderr("their work may be incomplete");
    assert_eq!(running.end().0, 0);
    assert!(!is_running(step));
}

#[test]
fn orphan_without_an_environment_is_named_after_ctrl_c() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; trap 'exit 1' INT; sleep 1
        (trap '' INT; env -i PATH=$PATH sh step &)
        while :; do sleep 0.02; done";
    let (running, pid, step) = start_with_step("bare-orphan", script, folder.path());
    Target::Group.send(pid, Signal::INT);
    let (_, _, stderr) = running.end();
    kill_process(step, Signal::KILL).unwrap();
    assert!(stderr.contains(&format!(": {}", step.as_raw_nonzero())), "{stderr}");
}
