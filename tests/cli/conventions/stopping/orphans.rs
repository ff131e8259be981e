//! Processes whose parent has exited: a job's orphans are waited for, and the caller's are spared.

use std::fs;

use rustix::process::{Pid, Signal, kill_process};

use super::{
    SERVERS, STEP, Target, folder_with, is_running, log, start_group, start_with_step,
    wait_for_log, with_job,
};
use crate::support::{Running, count_keys, in_parallel, wait_for};

#[test]
fn step_in_another_session_is_found_after_its_parent_has_ended() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; (setsid sh step &); sleep 600";
    let (running, pid, step) = start_with_step("orphan", script, folder.path());
    Target::Group.send(pid, Signal::TERM);
    assert_eq!(running.end().0, 143);
    assert!(!is_running(step));
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn step_without_an_environment_is_found_after_its_parent_has_ended() {
    let folder = folder_with(STEP);
    let folder = folder.path();
    // The step starts between two scans for descendants.
    let script = "exec env -i PATH=$PATH sh -c 'exec >/dev/null 2>&1; sleep 2; sh step; :'";
    let (running, pid) = start_group(with_job(SERVERS.newest(), "lock bare --", script, folder));
    wait_for_log(folder, "started");
    Target::Group.send(pid, Signal::TERM);
    running.end();
    assert_eq!(log(folder), "started\nended\n");
}

#[test]
#[ignore = "slow: waits for the grace period"]
fn process_that_our_caller_has_started_is_not_killed() {
    let server = SERVERS.newest();
    let folder = folder_with("trap '' TERM; echo $$ >pid; echo sibling >>log; exec sleep 600");
    let folder = folder.path();
    // The caller starts its own step some clock ticks after the job, and dies from the signal.
    let caller = r#""$@" & until [ -e log ]; do sleep 0.02; done; sleep 0.1; env -i PATH=$PATH sh step >/dev/null 2>&1 & wait"#;
    let job = "echo started >>log; exec sleep 600";
    let program = with_job(server, "lock sibling --", job, folder);
    let running = Running::start(program.started_by(&["setsid", "sh", "-c", caller, "sh"]));
    wait_for_log(folder, "sibling");
    Target::Group.send(Pid::from_raw(running.pid()).unwrap(), Signal::TERM);
    wait_for("the release", || count_keys(server, "sibling/") == 0);
    let sibling = fs::read_to_string(folder.join("pid")).unwrap();
    let sibling = Pid::from_raw(sibling.trim().parse().unwrap()).unwrap();
    assert!(is_running(sibling));
    kill_process(sibling, Signal::KILL).unwrap();
}

#[test]
fn unknown_orphan_is_named_after_a_signal_to_the_process() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    // The step has no variable, and its parent ends before a scan can see it.
    let script = "exec >/dev/null 2>&1; sleep 1; (env -i PATH=$PATH sh step &); exec sleep 600";
    let (running, pid, step) = start_with_step("unknown", script, folder.path());
    Target::Process.send(pid, Signal::TERM);
    let (_, _, stderr) = running.end();
    // A scan that has seen the parent after all makes the step a known one, which is ended.
    let is_named = stderr.contains(&format!("belong to the command: {}", step.as_raw_nonzero()));
    assert_eq!(is_named, is_running(step), "{stderr}");
    let _ = kill_process(step, Signal::KILL);
}

#[test]
fn orphan_of_our_caller_gets_no_warning() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let folder = folder.path();
    let caller = r#""$@" & until [ -e log ]; do sleep 0.02; done; sleep 0.1; (sh step >/dev/null 2>&1 &)
        until [ -s pid ]; do sleep 0.02; done; kill $!; wait $!; kill $(cat pid)"#;
    let job = "echo started >>log; exec sleep 600";
    let program = with_job(SERVERS.newest(), "lock helper --", job, folder);
    let finished = program.started_by(&["setsid", "sh", "-c", caller, "sh"]).run().expect(0);
    assert!(!finished.stderr_text().contains("warning"), "{finished}");
}

#[test]
fn orphan_that_has_removed_only_the_variable_of_its_job_is_waited_for() {
    let folder = folder_with(STEP);
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; sleep 1; (env -u $(env | grep -o '^_ETCDTOOL_JOB[^=]*') sh step &); exec sleep 600";
    let (running, pid) =
        start_group(with_job(SERVERS.newest(), "lock unmarked --", script, folder));
    wait_for_log(folder, "started");
    Target::Group.send(pid, Signal::TERM);
    running.end();
    assert_eq!(log(folder), "started\nended\n");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn orphans_without_an_environment_are_waited_for_after_an_early_signal_to_the_group() {
    let step = "trap 'sleep 0.5; echo ended >>log; exit' TERM; echo started >>log; kill -TERM 0";
    // This parent exits before its step, so the step becomes an orphan only during the wait.
    let parent = "trap 'sleep 0.2; exit' TERM; sh step & wait";
    for first in ["step", "parent"] {
        for _ in 0..3 {
            let folder = folder_with(step);
            let folder = folder.path();
            fs::write(folder.join("parent"), parent).unwrap();
            let script = format!("exec >/dev/null 2>&1; env -i PATH=\"$PATH\" sh {first}; :");
            start_group(with_job(SERVERS.newest(), "lock early --", &script, folder)).0.end();
            assert_eq!(log(folder), "started\nended\n", "{first}");
        }
    }
}

#[test]
fn orphans_that_our_caller_keeps_starting_do_not_delay_the_release() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    // The loop ends after etcdtool, or writes to the log once half of the grace period has passed.
    let caller = r#"trap : TERM
        (trap '' TERM; for _ in $(seq 50); do [ -e end ] && exit; (sleep 0.3 &); sleep 0.1; done; echo delayed >>log) &
        "$@"; touch end; wait"#;
    let program = with_job(SERVERS.newest(), "lock caller --", "sleep 0.3; kill -TERM 0", folder);
    program.started_by(&["setsid", "sh", "-c", caller, "sh"]).run().expect(0);
    assert_eq!(log(folder), "");
}

#[test]
#[ignore = "full: 100 stops"]
fn process_whose_parent_exits_during_a_scan_is_waited_for() {
    let runs: Vec<u32> = (0..100).collect();
    in_parallel(&runs, |run| {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        let clean_up =
            format!("(sleep 0.{:03}; (sleep 0.3; echo ended >>log) &) & exit", 100 + run);
        let script = format!(
            "exec >/dev/null 2>&1; trap 'trap \"\" TERM; {clean_up}' TERM; kill $PPID; sleep 600 & wait"
        );
        with_job(SERVERS.newest(), &format!("lock forking/{run} --"), &script, folder).run();
        assert_eq!(log(folder), "ended\n");
    });
}

#[test]
fn chain_of_short_processes_is_waited_for() {
    // Each process starts the next one and exits.
    let step = "if [ $1 -gt 0 ]; then sh step $(($1 - 1)) & else echo ended >>log; fi";
    let folder = folder_with(step);
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; trap 'sh step 200; exit' TERM; sleep 0.1; kill -TERM 0";
    start_group(with_job(SERVERS.newest(), "lock chain --", script, folder)).0.end();
    assert_eq!(log(folder), "ended\n");
}

#[test]
#[ignore = "full, timed: a scan must see the step within two seconds"]
fn periodic_scan_finds_a_step_before_its_parent_exits() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; sleep 0.3; (env -i PATH=$PATH setsid sh step & sleep 2)
        echo orphaned >>log; exec sleep 600";
    let (running, pid, step) = start_with_step("tracked", script, folder.path());
    wait_for_log(folder.path(), "orphaned");
    Target::Process.send(pid, Signal::TERM);
    assert_eq!(running.end().0, 143);
    assert!(!is_running(step));
}
