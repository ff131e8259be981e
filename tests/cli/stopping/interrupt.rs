//! Which steps of its job a lock waits for after Ctrl-C.

use rustix::process::{Signal, kill_process};

use super::{
    SERVERS, Target, folder_with, is_running, log, start_group, start_with_step, wait_for_log,
    with_job,
};
use crate::support::Terminal;

#[test]
fn ctrl_c_that_kills_a_script_also_ends_its_background_steps() {
    // The pause lets a scan see the step after it has begun to ignore SIGINT.
    let folder = folder_with("sleep 1; echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; sh step & wait";
    let (running, pid, step) = start_with_step("background", script, folder.path());
    Target::Group.send(pid, Signal::INT);
    assert_eq!(running.end().0, 130);
    assert!(!is_running(step));
}

#[test]
fn step_that_ignores_ctrl_c_during_its_clean_up_is_waited_for() {
    // The first pause lets a scan see the step before the signal.
    let folder = folder_with(
        "trap 'trap \"\" INT; touch cleaning; sleep 1; echo ended >>log; exit' INT; sleep 1; kill -INT 0",
    );
    let folder = folder.path();
    // The script exits once the clean-up has begun. `env` keeps the step in the foreground.
    let script = "exec >/dev/null 2>&1; trap : INT; env --default-signal=INT sh step &
        until [ -e cleaning ]; do sleep 0.02; done";
    start_group(with_job(SERVERS.newest(), "lock cleaning --", script, folder)).0.end();
    assert_eq!(log(folder), "ended\n");
}

#[test]
fn step_that_ctrl_c_does_not_reach_is_named() {
    for wrapper in ["timeout 600", "setsid"] {
        let folder = folder_with("echo $$ >pid; exec sleep 600");
        let script = format!("exec >/dev/null 2>&1; trap 'exit 1' INT; {wrapper} sh step & wait");
        let (running, pid, step) = start_with_step("unreached", &script, folder.path());
        Target::Group.send(pid, Signal::INT);
        let (_, _, stderr) = running.end();
        kill_process(step, Signal::KILL).unwrap();
        let is_named = stderr.contains(&step.as_raw_nonzero().to_string());
        assert!(stderr.contains("still running after Ctrl-C") && is_named, "{stderr}");
    }
}

#[test]
fn step_that_ignores_ctrl_c_from_its_start_is_waited_for() {
    for ignored in ["INT", "HUP INT QUIT TERM"] {
        let step =
            format!("trap '' {ignored}; echo $$ >pid; kill -INT 0; sleep 3; echo ended >>log");
        let folder = folder_with(&step);
        let script = "exec >/dev/null 2>&1; trap 'exit 1' INT; env --default-signal sh step & wait";
        let (running, _, step) = start_with_step("protected", script, folder.path());
        let (_, _, stderr) = running.end();
        assert_eq!(log(folder.path()), "ended\n", "{ignored}");
        assert!(stderr.contains(&format!("of the command: {}", step.as_raw_nonzero())), "{stderr}");
    }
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
fn background_step_with_a_handler_for_sigquit_is_ended() {
    // The step's children do not ignore SIGQUIT, so they look like foreground processes. So does
    // the step until it has its trap, and the pause lets a later scan correct that.
    let folder = folder_with("trap : QUIT; sleep 1; echo $$ >pid; while :; do sleep 0.3; done");
    let script = "exec >/dev/null 2>&1; env --default-signal=QUIT sh step & wait";
    let (running, pid, step) = start_with_step("like-go", script, folder.path());
    Target::Group.send(pid, Signal::INT);
    assert_eq!(running.end().0, 130);
    assert!(!is_running(step));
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
fn protected_bash_script_that_reads_the_terminal_is_waited_for() {
    // bash ignores SIGQUIT by itself, so only its input shows that it is in the foreground.
    let folder = folder_with(
        "trap '' INT; sleep 1; echo started >>log; sleep 0.5; sleep 1; echo ended >>log",
    );
    let folder = folder.path();
    let script = "exec flock file bash step";
    let terminal = Terminal::start(with_job(SERVERS.newest(), "lock bash --", script, folder));
    wait_for_log(folder, "started");
    Target::Group.send(terminal.foreground(), Signal::INT);
    terminal.end();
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
#[ignore = "slow: outlasts the grace period"]
fn rollback_of_a_killed_script_has_no_deadline() {
    let folder = folder_with("touch cleaning; sleep 12; echo ended >>log");
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; trap : INT; kill -INT 0; sleep 2
        env --default-signal sh step &
        until [ -e cleaning ]; do sleep 0.02; done; trap - INT; kill -INT $$";
    let (running, _) = start_group(with_job(SERVERS.newest(), "lock long --", script, folder));
    assert_eq!(running.end().0, 130);
    assert_eq!(log(folder), "ended\n");
}

#[test]
#[ignore = "slow: waits for the grace period"]
fn background_pipeline_that_keeps_the_terminal_is_ended() {
    let folder = folder_with("sleep 600 | cat & sleep 1; echo started >>log; exec sleep 600");
    let folder = folder.path();
    let terminal =
        Terminal::start(with_job(SERVERS.newest(), "lock pipeline --", "exec bash step", folder));
    wait_for_log(folder, "started");
    Target::Group.send(terminal.foreground(), Signal::INT);
    let (screen, code) = terminal.end();
    assert!(code == 130 && screen.contains("the command was killed"), "{code}: {screen}");
}

#[test]
fn step_that_sigterm_ends_after_a_successful_exit_gets_a_warning() {
    let folder = folder_with("trap '' INT; echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; trap 'exit 0' INT; env --default-signal sh step & wait";
    let (mut running, pid, step) = start_with_step("cut-short", script, folder.path());
    Target::Group.send(pid, Signal::INT);
    running.wait_for_stderr("waiting for these processes");
    running.send(Signal::TERM);
    running.wait_for_stderr("their work may be incomplete");
    assert_eq!(running.end().0, 0);
    assert!(!is_running(step));
}
