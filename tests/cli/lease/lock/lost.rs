//! A lock that is lost while it is held: its command is ended, and the exit code is 8.

use rustix::process::{Pid, Signal, test_kill_process};

use super::{PRINT_KEY_AND_WAIT, SERVERS, is_released, locked};
use crate::support::{
    Cluster, Program, Running, drop_in, etcdctl, metric, newest, run, signal, tool, wait_for, words,
};

fn revoke(server: &Cluster, key: &str) {
    let lease = key.rsplit('/').next().unwrap();
    let revoke = ["lease", "revoke", lease];
    etcdctl(&server.version, server, revoke).run().expect(0);
}

#[test]
fn revoked_lease_ends_the_command() {
    SERVERS.each(|server| {
        let mut running = Running::start(locked(server, "lock lost/revoked", PRINT_KEY_AND_WAIT));
        revoke(server, &running.line());
        let (code, _, stderr) = running.end();
        assert_eq!(code, 8);
        assert!(
            stderr.contains("error: the lock 'lost/revoked' was lost, and sh was terminated"),
            "{stderr}"
        );
        assert!(stderr.contains("hint: another client may hold it by now"), "{stderr}");
    });
}

#[test]
fn deleted_lock_key_ends_the_lock() {
    SERVERS.each(|server| {
        let mut running = Running::start(tool(server, words("lock lost/deleted -o jsonl")));
        let shown: serde_json::Value = serde_json::from_str(&running.line()).unwrap();
        let key = shown["key"].as_str().unwrap();
        run(server, &format!("del {key}")).expect(0);
        let (code, _, stderr) = running.end();
        assert_eq!(code, 8);
        assert!(stderr.contains("\"kind\":\"outcome_unknown\""), "{stderr}");
        assert!(is_released(server, key));
    });
}

#[test]
fn holder_that_can_no_longer_log_in_notices_the_deletion_of_its_key() {
    let server = &Cluster::start(&newest(), 1, &["--auth"]);
    for line in ["user add job:first", "user grant-role job root"] {
        run(server, line).expect(0);
    }
    let holder = locked(server, "lock job --ttl 10m", PRINT_KEY_AND_WAIT);
    let holder = holder.env("ETCDTOOL_USER", "job").env("ETCDTOOL_PASSWORD", "first");
    let mut holder = Running::start(holder);
    let key = holder.line();
    let watchers = || metric(&server.endpoints[0], "etcd_debugging_mvcc_watcher_total");
    wait_for("the holder's watch", || watchers() > 0.0);

    tool(server, words("user passwd job --new-password-stdin")).stdin("second\n").run().expect(0);
    run(server, &format!("del {key}")).expect(0);
    let (code, _, stderr) = holder.end();
    assert_eq!(code, 8, "{stderr}");
    assert!(stderr.contains("its key was deleted"), "{stderr}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn command_that_ignores_sigterm_is_killed() {
    let server = SERVERS.newest();
    let stubborn = "trap '' TERM; echo $$; echo $ETCD_LOCK_KEY; while :; do sleep 0.05; done";
    let mut running = Running::start(locked(server, "lock lost/killed", stubborn));
    let pid: i32 = running.line().parse().unwrap();
    revoke(server, &running.line());
    assert_eq!(running.end().0, 8);
    let pid = Pid::from_raw(pid).unwrap();
    wait_for("the command's end", || test_kill_process(pid).is_err());
}

/// A shell without a trap dies of SIGTERM at once, and leaves its step behind. One with a trap
/// waits for the step.
#[test]
#[ignore = "slow: faults and timeouts"]
fn running_step_of_a_script_ends_before_the_lock() {
    let server = SERVERS.newest();
    let stops = "echo stopped; exit";
    for (script_trap, trap, is_lost, expected) in [
        ("-", stops, true, (8, "stopped\n")),
        ("-", stops, false, (143, "stopped\n")),
        ("-", "", true, (8, "")),
        ("'exit 9'", stops, false, (9, "stopped\n")),
    ] {
        let step = format!(
            "trap \"{trap}\" TERM; echo $ETCD_LOCK_KEY; for i in $(seq 600); do sleep 0.1; done; echo done"
        );
        let script = format!("trap {script_trap} TERM; sh -c '{step}' 2>&-; echo not reached");
        let mut running = Running::start(locked(server, "lock lost/step", &script));
        let key = running.line();
        if is_lost {
            revoke(server, &key);
        } else {
            running.send(Signal::TERM);
        }
        // The pipe ends with the last process that has it.
        let (code, rest, _) = running.end();
        assert_eq!((code, rest.as_str()), expected, "{script}");
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn cluster_without_answers_for_the_ttl_ends_the_command() {
    let server = Cluster::start(&newest(), 1, &[]);
    let line = "lock lost/away --ttl 4 --command-timeout 2s";
    let mut running = Running::start(locked(&server, line, PRINT_KEY_AND_WAIT));
    running.line();
    signal(server.pids[0], Signal::STOP);
    let (code, _, stderr) = running.end();
    signal(server.pids[0], Signal::CONT);
    assert_eq!(code, 8);
    assert!(stderr.contains("could not be renewed within its 4 seconds"), "{stderr}");
}

#[test]
fn outage_below_the_ttl_keeps_the_lock() {
    let server = Cluster::start(&newest(), 1, &[]);
    let script = "echo $ETCD_LOCK_KEY; read go; echo still here";
    let mut command = locked(&server, "lock lost/break --ttl 10", script).command();
    let streams = [std::process::Stdio::piped(), std::process::Stdio::piped()];
    let [stdin, stdout] = streams;
    let mut child = command.stdin(stdin).stdout(stdout).spawn().unwrap();
    let held = || super::queue_length(&server, "lost/break") == 1;
    wait_for("the lock", held);
    signal(server.pids[0], Signal::STOP);
    std::thread::sleep(std::time::Duration::from_secs(1));
    signal(server.pids[0], Signal::CONT);
    wait_for("the member", held);
    use std::io::Write;
    child.stdin.take().unwrap().write_all(b"\n").unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success());
    assert!(output.stdout.ends_with(b"still here\n"));
}

/// The command revokes the lease itself, so the loss is noticed only after its end.
#[test]
fn success_after_the_loss_of_the_lock_exits_with_8() {
    let server = SERVERS.newest();
    let script = format!(
        "{} lease revoke ${{ETCD_LOCK_KEY##*/}}",
        server.version.program("etcdctl").display()
    );
    let ran = locked(server, "lock lost/late", &script).run().expect(8);
    assert!(ran.stderr_text().contains("the lock 'lost/late' was lost"), "{ran}");
}

/// etcdctl watches the lease only without a command, and then exits with 1.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn drop_in_reports_a_lost_lock_like_etcdctl() {
    SERVERS.each(|server| {
        let lock = ["lock", "lost/drop-in", "--ttl", "2"];
        let end_after_revocation = |program: Program| {
            let mut running = Running::start(program);
            revoke(server, &running.line());
            let (code, _, stderr) = running.end();
            (code, stderr)
        };
        let expected = end_after_revocation(etcdctl(&newest(), server, lock));
        assert_eq!(expected, (1, "Error: session expired\n".to_owned()));
        assert_eq!(end_after_revocation(drop_in(server, lock)), expected);

        let script = "echo $ETCD_LOCK_KEY; sleep 1; exit 0";
        let command = lock.into_iter().chain(["--", "sh", "-c", script]);
        let expected = end_after_revocation(etcdctl(&newest(), server, command.clone()));
        assert_eq!(expected, (0, String::new()));
        assert_eq!(end_after_revocation(drop_in(server, command)), expected);
    });
}
