//! Every command that runs a program ends only after all processes of that program, however it is
//! stopped.

use std::fs;
use std::path::Path;

use rustix::process::{Pid, Signal, kill_process, kill_process_group};
use tempfile::TempDir;

use crate::support::{
    Cluster, Program, Running, Servers, Terminal, count_keys, in_parallel, put, run, tool,
    wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// A step that needs a moment to clean up after a signal.
const STEP: &str = r#"
trap 'trap "" HUP INT TERM; sleep 0.3; echo ended >>log; exit 1' HUP INT TERM
echo started >>log
while :; do sleep 0.02; done
"#;
/// A script that dies at once after a signal, and leaves its step running. It has no output, so
/// that the test does not wait for the step by reading a pipe.
const WRAPPER: &str = "exec >/dev/null 2>&1; sh step; echo done >>log";

fn folder_with(step: &str) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("step"), step).unwrap();
    folder
}

fn log(folder: &Path) -> String {
    fs::read_to_string(folder.join("log")).unwrap_or_default()
}

fn wait_for_log(folder: &Path, line: &str) {
    wait_for(line, || log(folder).contains(line));
}

fn with_job(server: &Cluster, line: &str, script: &str, folder: &Path) -> Program {
    tool(server, words(line).chain(["sh", "-c", script])).in_folder(folder)
}

/// Starts the program as the leader of a process group, as systemd does.
fn start_group(program: Program) -> (Running, Pid) {
    let running = Running::start(program.started_by(&["setsid"]));
    let pid = Pid::from_raw(running.pid()).unwrap();
    (running, pid)
}

#[derive(Clone, Copy, Debug)]
enum Target {
    Process,
    Group,
}

impl Target {
    fn send(self, pid: Pid, signal: Signal) {
        match self {
            Self::Process => kill_process(pid, signal).unwrap(),
            Self::Group => kill_process_group(pid, signal).unwrap(),
        }
    }
}

/// Stops a command whose job is a wrapper script, and checks that the step has ended before the
/// command.
fn stop(server: &Cluster, line: &str, signal: Signal, target: Target, has_terminal: bool) {
    let folder = folder_with(STEP);
    let folder = folder.path();
    let program = with_job(server, line, WRAPPER, folder);
    if has_terminal {
        let terminal = Terminal::start(program);
        wait_for_log(folder, "started");
        target.send(terminal.foreground(), signal);
        terminal.end();
    } else {
        let (running, pid) = start_group(program);
        wait_for_log(folder, "started");
        target.send(pid, signal);
        running.end();
    }
    let case = format!("{line}: {signal:?} to the {target:?}, terminal: {has_terminal}");
    assert_eq!(log(folder), "started\nended\n", "{case}");
}

#[test]
fn command_outlasts_the_step_of_its_wrapper_script() {
    let server = SERVERS.newest();
    let revision = put(server, "stop/event", "1");
    let watch = format!("watch stop/event --rev {revision}");
    let lines = [
        "lock stop/lock --".to_owned(),
        "elect stop/leader me --exec".to_owned(),
        "put stop/service up --ttl 60s --keep-alive --".to_owned(),
        format!("{watch} --"),
        format!("{watch} --cursor at.json --"),
    ];
    in_parallel(&lines, |line| {
        for has_terminal in [false, true] {
            for target in [Target::Process, Target::Group] {
                for signal in [Signal::TERM, Signal::HUP] {
                    stop(server, line, signal, target, has_terminal);
                }
            }
            stop(server, line, Signal::INT, Target::Group, has_terminal);
        }
    });
}

#[test]
#[ignore = "slow: 50 stops"]
fn jobs_under_a_lock_never_overlap() {
    let server = SERVERS.newest();
    for _ in 0..50 {
        let folder = folder_with(STEP);
        let folder = folder.path();
        let (first, pid) = start_group(with_job(server, "lock overlap --", WRAPPER, folder));
        wait_for_log(folder, "started");
        let mut second =
            Running::start(with_job(server, "lock overlap --", "echo second >>log", folder));
        second.wait_for_stderr("waiting for the lock");
        Target::Group.send(pid, Signal::TERM);
        assert_eq!((first.end().0, second.end().0), (143, 0));
        assert_eq!(log(folder), "started\nended\nsecond\n");
    }
}

/// Runs a script under a lock, until it has written the process ID of a step to the file `pid`.
fn start_with_step(name: &str, script: &str, folder: &Path) -> (Running, Pid, Pid) {
    let line = format!("lock {name} --");
    let (running, pid) = start_group(with_job(SERVERS.newest(), &line, script, folder));
    let step = || fs::read_to_string(folder.join("pid")).ok()?.trim().parse().ok();
    wait_for("the step", || step().is_some());
    (running, pid, Pid::from_raw(step().unwrap()).unwrap())
}

fn is_running(pid: Pid) -> bool {
    let stat = fs::read_to_string(format!("/proc/{}/stat", pid.as_raw_nonzero()));
    stat.is_ok_and(|stat| !stat.contains(") Z "))
}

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
#[ignore = "slow: waits for the grace period"]
fn step_that_ignores_signals_is_killed_before_the_release() {
    let folder = folder_with("trap '' TERM; echo $$ >pid; exec sleep 600");
    let (running, pid, step) = start_with_step("stubborn", WRAPPER, folder.path());
    Target::Group.send(pid, Signal::TERM);
    let (code, _, stderr) = running.end();
    assert_eq!(code, 143);
    assert!(stderr.contains("killed 1 process"), "{stderr}");
    assert!(!is_running(step));
}

#[test]
fn job_that_exits_may_leave_a_daemon_behind() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; sh step &";
    let (running, _, daemon) = start_with_step("daemon", script, folder.path());
    assert_eq!(running.end().0, 0);
    assert_eq!(count_keys(SERVERS.newest(), "daemon/"), 0);
    assert!(is_running(daemon));
    kill_process(daemon, Signal::KILL).unwrap();
}

#[test]
fn other_signals_reach_the_job_and_keep_the_lock() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let script = "for name in QUIT USR1 USR2; do trap \"echo $name\" $name; done; echo ready; while :; do sleep 0.02; done";
    let mut running = Running::start(with_job(server, "lock others --", script, folder.path()));
    assert_eq!(running.line(), "ready");
    for (signal, name) in [(Signal::QUIT, "QUIT"), (Signal::USR1, "USR1"), (Signal::USR2, "USR2")] {
        running.send(signal);
        assert_eq!(running.line(), name);
    }
    assert_eq!(count_keys(server, "others/"), 1);
    assert_eq!(running.signal(Signal::TERM).0, 143);
}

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
fn data_in_the_way_of_a_lock_gets_a_warning() {
    let server = SERVERS.newest();
    let holder = run(server, "lock app --detach --ttl 10m").expect(0);
    let behind_holder = run(server, "lock app --wait 0 -- true").expect(5);
    assert!(!behind_holder.stderr_text().contains("warning"), "{behind_holder}");
    put(server, "app/color", "blue");
    let mut waiter = Running::start(tool(server, words("lock app -- echo mine")));
    waiter.wait_for_stderr("'app/color' has no lease");
    run(server, &format!("lock --release {}", holder.stdout_text().trim())).expect(0);
    run(server, "del app/color").expect(0);
    assert_eq!(waiter.line(), "mine");
}

#[test]
fn signal_to_the_group_is_not_repeated_during_the_clean_up() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let script = "trap 'echo stopping >>log; sleep 1; echo ended >>log; exit' TERM; echo started >>log; while :; do sleep 0.02; done";
    let (running, pid) = start_group(with_job(SERVERS.newest(), "lock once --", script, folder));
    wait_for_log(folder, "started");
    Target::Group.send(pid, Signal::TERM);
    running.end();
    assert_eq!(log(folder), "started\nstopping\nended\n");
}

#[test]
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
fn ctrl_c_that_kills_a_script_also_ends_its_background_steps() {
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; sh step & wait";
    let (running, pid, step) = start_with_step("background", script, folder.path());
    Target::Group.send(pid, Signal::INT);
    assert_eq!(running.end().0, 130);
    assert!(!is_running(step));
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
    let mut running = Running::start(tool(server, words("watch blocked --rev 1 -- true")));
    assert_eq!(running.line(), "PUT");
    running.send(Signal::TERM);
    let pid = Pid::from_raw(running.pid()).unwrap();
    wait_for("the end of the watch", || !is_running(pid));
    assert_eq!(running.end().0, 143);
}

#[test]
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
fn service_that_exits_after_a_reload_may_leave_a_daemon_behind() {
    let folder = folder_with("echo $$ >pid; echo daemon >>log; exec sleep 600");
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; trap 'sh step & exit 0' HUP; echo started >>log; while :; do :; done";
    let line = "put reloaded up --ttl 60s --keep-alive --";
    let running = Running::start(with_job(SERVERS.newest(), line, script, folder));
    wait_for_log(folder, "started");
    assert_eq!(running.signal(Signal::HUP).0, 0);
    wait_for_log(folder, "daemon");
    let daemon = fs::read_to_string(folder.join("pid")).unwrap();
    let daemon = Pid::from_raw(daemon.trim().parse().unwrap()).unwrap();
    assert!(is_running(daemon));
    kill_process(daemon, Signal::KILL).unwrap();
}

#[test]
fn job_of_a_nested_lock_gets_one_signal() {
    let folder = folder_with(
        "trap 'echo signal >>log; left=25' TERM; echo started >>log; left=-1
        while [ $left != 0 ]; do sleep 0.02; left=$((left - 1)); done",
    );
    let folder = folder.path();
    let server = SERVERS.newest();
    let inner = with_job(server, "lock inner --", "exec sh step", folder);
    let tool = crate::support::binary();
    let outer = [tool.to_str().unwrap(), "lock", "outer", "--"];
    let wrapper = ["sh", "-c", "\"$@\"; :", "sh"];
    let running = Running::start(inner.started_by(&[&outer[..], &wrapper].concat()));
    wait_for_log(folder, "started");
    assert_eq!(running.signal(Signal::TERM).0, 143);
    assert_eq!(log(folder), "started\nsignal\n");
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
#[ignore = "slow: outlasts half of the grace period"]
fn step_of_a_nested_lock_gets_one_signal_after_its_script_has_died() {
    let folder = folder_with(
        "trap 'echo signal >>log; end=$(($(date +%s) + 7))' TERM; echo started >>log; end=9999999999
        while [ $(date +%s) -lt $end ]; do sleep 0.1; done",
    );
    let folder = folder.path();
    let inner = with_job(SERVERS.newest(), "lock orphaned-inner --", WRAPPER, folder);
    let tool = crate::support::binary();
    let outer = [tool.to_str().unwrap(), "lock", "orphaned-outer", "--"];
    let running = Running::start(inner.started_by(&outer));
    wait_for_log(folder, "started");
    running.signal(Signal::TERM);
    assert_eq!(log(folder), "started\nsignal\n");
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
fn daemon_from_before_a_reload_outlives_its_service() {
    let folder = folder_with("echo $$ >pid; echo daemon >>log; exec sleep 600");
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; trap 'exit 0' HUP; setsid sh step & while :; do :; done";
    let line = "put with-daemon up --ttl 60s --keep-alive --";
    let running = Running::start(with_job(SERVERS.newest(), line, script, folder));
    wait_for_log(folder, "daemon");
    assert_eq!(running.signal(Signal::HUP).0, 0);
    let daemon = fs::read_to_string(folder.join("pid")).unwrap();
    let daemon = Pid::from_raw(daemon.trim().parse().unwrap()).unwrap();
    assert!(is_running(daemon));
    kill_process(daemon, Signal::KILL).unwrap();
}

#[test]
fn step_in_its_own_group_ends_with_a_service_that_exits_after_a_hangup() {
    let folder = folder_with("echo $$ >pid; echo step >>log; exec sleep 600");
    let folder = folder.path();
    let script = "exec >/dev/null 2>&1; trap 'exit 0' HUP; timeout 600 sh step & wait";
    let line = "put with-step up --ttl 60s --keep-alive --";
    let running = Running::start(with_job(SERVERS.newest(), line, script, folder));
    wait_for_log(folder, "step");
    running.signal(Signal::HUP);
    let step = fs::read_to_string(folder.join("pid")).unwrap();
    assert!(!is_running(Pid::from_raw(step.trim().parse().unwrap()).unwrap()));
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
#[ignore = "slow: 200 stops"]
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
#[ignore = "slow: 60 stops"]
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

#[test]
#[ignore = "slow: 100 stops"]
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
    let folder = folder_with("echo $$ >pid; exec sleep 600");
    let script = "exec >/dev/null 2>&1; trap 'exit 1' INT; timeout 600 sh step & wait";
    let (running, pid, step) = start_with_step("unreached", script, folder.path());
    Target::Group.send(pid, Signal::INT);
    let (_, _, stderr) = running.end();
    kill_process(step, Signal::KILL).unwrap();
    let is_named = stderr.contains(&step.as_raw_nonzero().to_string());
    assert!(stderr.contains("Ctrl-C has not reached") && is_named, "{stderr}");
}
