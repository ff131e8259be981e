//! Every command that runs a program ends only after all processes of that program, however it is
//! stopped.

mod interrupt;
mod orphans;
mod watch;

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
#[ignore = "slow, plain: takes several seconds"]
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
    (running, pid, step_in(folder))
}

/// Waits for a process ID in the file `pid`.
fn step_in(folder: &Path) -> Pid {
    let step = || fs::read_to_string(folder.join("pid")).ok()?.trim().parse().ok();
    wait_for("the step", || step().is_some());
    Pid::from_raw(step().unwrap()).unwrap()
}

fn is_running(pid: Pid) -> bool {
    let stat = fs::read_to_string(format!("/proc/{}/stat", pid.as_raw_nonzero()));
    stat.is_ok_and(|stat| !stat.contains(") Z "))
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
#[ignore = "needs: pgrep"]
fn signal_is_forwarded_after_a_signal_to_our_children() {
    let script = "trap : HUP; trap 'exit 7' INT TERM; echo ready; while :; do sleep 0.02; done";
    for signal in [Signal::TERM, Signal::INT] {
        let folder = tempfile::tempdir().unwrap();
        let program = with_job(SERVERS.newest(), "lock reload --", script, folder.path());
        let mut running = Running::start(program);
        assert_eq!(running.line(), "ready");

        let children = children_of(running.pid());
        for child in &children {
            crate::support::signal(*child, Signal::HUP);
        }
        if signal == Signal::INT {
            wait_for("a new sentinel", || {
                children_of(running.pid()).iter().any(|it| !children.contains(it))
            });
        }
        assert_eq!(running.signal(signal).0, 7, "{signal:?}");
    }
}

fn children_of(parent: i32) -> Vec<i32> {
    let found = Program::new("pgrep", ["-P", &parent.to_string()]).run().expect(0);
    found.stdout_text().lines().map(|id| id.parse().unwrap()).collect()
}
