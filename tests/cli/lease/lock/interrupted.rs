//! Interrupted holders and waiters, and how soon the next waiter gets the lock.

use std::time::{Duration, Instant};

use rustix::process::Signal;

use super::{PRINT_KEY_AND_WAIT, SERVERS, is_released, locked, queue_length};
use crate::support::{
    Cluster, Program, Running, both, drop_in, etcdctl, newest, require_etcd, tool, wait_for, words,
};

const SIGNALS: [(Signal, i32); 3] = [(Signal::INT, 130), (Signal::TERM, 143), (Signal::HUP, 129)];

#[test]
fn interrupted_holder_releases_the_lock() {
    SERVERS.each(|server| {
        for (signal, code) in SIGNALS {
            let mut holder = Running::start(tool(server, words("lock ends/holder --ttl 600")));
            let key = holder.line();
            assert_eq!(holder.signal(signal).0, code);
            assert!(is_released(server, &key), "{key}");
        }
    });
}

#[test]
fn interrupted_waiter_leaves_no_key() {
    SERVERS.each(|server| {
        let mut holder = Running::start(tool(server, words("lock ends/waiter")));
        let key = holder.line();
        for (signal, code) in SIGNALS {
            let waiter = Running::start(locked(server, "lock ends/waiter", "echo never"));
            wait_for("a place in the queue", || queue_length(server, "ends/waiter") == 2);
            let (ended, stdout, _) = waiter.signal(signal);
            assert_eq!((ended, stdout.as_str()), (code, ""));
            assert_eq!(queue_length(server, "ends/waiter"), 1);
        }
        holder.signal(Signal::TERM);
        assert!(is_released(server, &key));
    });
}

#[test]
fn signals_are_passed_to_the_command() {
    SERVERS.each(|server| {
        for (name, signal) in [
            ("INT", Signal::INT),
            ("TERM", Signal::TERM),
            ("HUP", Signal::HUP),
        ] {
            let script = format!(
                "trap 'echo trapped; exit 9' {name}; echo $ETCD_LOCK_KEY; while :; do sleep 0.02; done"
            );
            let mut running = Running::start(locked(server, "lock ends/command", &script));
            let key = running.line();
            let (code, stdout, _) = running.signal(signal);
            assert_eq!((code, stdout.as_str()), (9, "trapped\n"), "{name}");
            assert!(is_released(server, &key));
        }
        let mut dying = Running::start(locked(server, "lock ends/command", PRINT_KEY_AND_WAIT));
        dying.line();
        assert_eq!(dying.signal(Signal::TERM).0, 143);
    });
}

/// Starts a waiter that prints a line when it gets the lock.
fn waiter(server: &Cluster, name: &str, is_etcdtool: bool) -> Running {
    let line = ["lock", name, "echo", "mine"];
    Running::start(if is_etcdtool { tool(server, line) } else { etcdctl(&newest(), server, line) })
}

/// Ends the holder with the signal; returns the time until the waiter has the lock.
fn handover_time(server: &Cluster, is_etcdtool: bool, ttl: u32, signal: Signal) -> Duration {
    let name = &format!("ends/handed-{is_etcdtool}");
    let mut holder = Running::start(tool(server, words(&format!("lock {name} --ttl {ttl}"))));
    holder.line();
    let mut waiter = waiter(server, name, is_etcdtool);
    wait_for("a place in the queue", || queue_length(server, name) == 2);
    let since = Instant::now();
    holder.signal(signal);
    assert_eq!(waiter.line(), "mine");
    let took = since.elapsed();
    assert_eq!(waiter.end().0, 0);
    took
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn killed_holder_keeps_the_lock_until_its_ttl_ends() {
    let server = SERVERS.newest();
    let check = |is_etcdtool| {
        let took = handover_time(server, is_etcdtool, 600, Signal::TERM);
        assert!(took < Duration::from_mins(1), "{took:?}");
        // The last renewal may be a third of the TTL ago.
        let took = handover_time(server, is_etcdtool, 4, Signal::KILL);
        assert!(took > Duration::from_millis(1500), "{took:?}");
        assert!(took < Duration::from_mins(1), "{took:?}");
    };
    both(|| check(true), || check(false));
}

/// Ends a program with the signal; returns its exit code, its stderr and the number of keys left.
fn end_with(server: &Cluster, program: Program, signal: Signal) -> (i32, String, u64) {
    let mut running = Running::start(program);
    assert!(running.line().starts_with("ends/drop-in/"));
    let (code, _, stderr) = running.signal(signal);
    (code, stderr, queue_length(server, "ends/drop-in"))
}

/// A holder exits with 0 and a waiter with 1, and a running command finishes first.
#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn interrupted_drop_in_lock_ends_like_etcdctl() {
    require_etcd(&[3, 5]);
    SERVERS.each(|server| {
        for signal in [Signal::INT, Signal::TERM] {
            let lock = ["lock", "ends/drop-in"];
            let expected = end_with(server, etcdctl(&newest(), server, lock), signal);
            let actual = end_with(server, drop_in(server, lock), signal);
            assert_eq!(expected, (0, String::new(), 0));
            assert_eq!(actual, expected);

            let command = ["lock", "ends/drop-in", "--"];
            let script = "trap : INT TERM; echo $ETCD_LOCK_KEY; sleep 0.3; exit 7";
            let command = command.into_iter().chain(["sh", "-c", script]);
            let expected = end_with(server, etcdctl(&newest(), server, command.clone()), signal);
            let actual = end_with(server, drop_in(server, command), signal);
            assert_eq!(expected, (7, "Error: exit status 7\n".to_owned(), 0));
            assert_eq!(actual, expected);

            let mut holder = Running::start(tool(server, lock));
            holder.line();
            for program in [etcdctl(&newest(), server, lock), drop_in(server, lock)] {
                let waiter = Running::start(program);
                wait_for("a place in the queue", || queue_length(server, "ends/drop-in") == 2);
                let (code, stdout, stderr) = waiter.signal(signal);
                assert_eq!((code, stdout.as_str()), (1, ""));
                // etcdctl's client logs calls that the signal interrupts.
                let errors = stderr.lines().filter(|line| !line.starts_with("{\"level\":"));
                assert_eq!(errors.collect::<Vec<_>>(), ["Error: context canceled"]);
                assert_eq!(queue_length(server, "ends/drop-in"), 1);
            }
            holder.signal(Signal::TERM);
        }
    });
}
