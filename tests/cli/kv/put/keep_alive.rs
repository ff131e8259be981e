//! `put --keep-alive`: the key exists as long as the command, and never replaces another
//! client's key.

use rustix::process::Signal;

use super::SERVERS;
use crate::support::{
    Cluster, Members, Running, drop_in, newest, run, stdout_of, tool, wait_for, words,
};

fn value(server: &Cluster, key: &str) -> String {
    stdout_of(server, &format!("get {key} --raw"))
}

fn lease(server: &Cluster, key: &str) -> String {
    let found = run(server, &format!("get {key} -o json")).json();
    found["kvs"][0]["lease"].as_str().unwrap().to_owned()
}

fn register(server: &Cluster, key: &str) -> Running {
    let line = format!("put {key} mine --ttl 6s --keep-alive");
    let mut running = Running::start(tool(server, words(&line)));
    assert_eq!(running.line(), "OK");
    running
}

#[test]
fn key_exists_while_the_command_runs() {
    SERVERS.each(|server| {
        let line = "put alive/a --ttl 10m --keep-alive -- sh -c";
        let script = ["\"$0\" get alive/a --raw; exit 42", env!("CARGO_BIN_EXE_etcdtool")];
        let ended = tool(server, words(line).chain(script)).stdin("piped").run();
        assert_eq!(ended.expect(42).stdout_text(), "piped");
        run(server, "get alive/a --exit-code").expect(4);
    });
}

#[test]
fn signal_reaches_the_command_and_deletes_the_key() {
    let server = SERVERS.newest();
    let line = "put alive/b v --ttl 10m --keep-alive -- sh -c";
    let script = ["echo started; exec sleep 600"];
    let mut running = Running::start(tool(server, words(line).chain(script)));
    assert_eq!(running.line(), "started");
    assert_eq!(running.signal(Signal::TERM).0, 143);
    run(server, "get alive/b --exit-code").expect(4);
}

#[test]
#[ignore = "slow: outlasts the time that a command has to end"]
fn service_that_reloads_on_sighup_keeps_running() {
    let server = SERVERS.newest();
    let line = "put alive/reloads v --ttl 10m --keep-alive -- sh -c";
    let script = [
        "trap 'echo reloaded; sleep 11; echo running' HUP; echo started; while :; do sleep 0.1; done",
    ];
    let mut running = Running::start(tool(server, words(line).chain(script)));
    assert_eq!(running.line(), "started");
    running.send(Signal::HUP);
    assert_eq!([running.line(), running.line()], ["reloaded", "running"]);
    assert_eq!(value(server, "alive/reloads"), "v");
    assert_eq!(running.signal(Signal::TERM).0, 143);
}

/// Sends SIGHUP to a registered script, and expects its exit code.
fn hang_up(key: &str, script: &str, code: i32) {
    let server = SERVERS.newest();
    let line = format!("put {key} v --ttl 10m --keep-alive -- sh -c");
    let mut running = Running::start(tool(server, words(&line).chain([script])));
    assert_eq!(running.line(), "started");
    // The output ends only after the service.
    assert_eq!(running.signal(Signal::HUP).0, code);
    run(server, &format!("get {key} --exit-code")).expect(4);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn script_that_sighup_ends_leaves_no_step_and_no_key() {
    let service = "sh -c 'echo started; exec sleep 600'";
    hang_up("alive/ends", &format!("{service}; true"), 129);
    let trapping = format!("trap 'exit 1' HUP; {service} & wait");
    hang_up("alive/traps", &trapping, 1);
    let restarting = format!("trap 'sleep 600 & sleep 2; exit 0' HUP; {service} & wait");
    hang_up("alive/restarts", &restarting, 0);
}

/// As when a terminal is closed, which sends the signal to the script, too.
#[test]
fn script_that_sighup_reaches_first_leaves_no_service() {
    let line = "put alive/first v --ttl 10m --keep-alive -- sh -c";
    let script = ["sleep 600 & sleep 2; kill -HUP $$"];
    // The output ends only after the service.
    let running = Running::start(tool(SERVERS.newest(), words(line).chain(script)));
    assert_eq!(running.end().0, 129);
}

#[test]
#[ignore = "slow: the service has 10 seconds to end"]
fn service_that_outlasts_sighup_ends_with_its_script() {
    for (key, ignored) in [("alive/hup", "HUP"), ("alive/term", "HUP TERM")] {
        let service = format!("sh -c 'trap \"\" {ignored}; echo started; exec sleep 600'");
        hang_up(key, &format!("{service}; true"), 129);
    }
}

#[test]
fn key_comes_back_after_its_lease_was_revoked() {
    SERVERS.each(|server| {
        let mut running = register(server, "alive/c");
        run(server, &format!("lease revoke {}", lease(server, "alive/c"))).expect(0);
        running.wait_for_stderr("was missing; recreated it");
        assert_eq!(value(server, "alive/c"), "mine");
        assert_eq!(running.signal(Signal::INT).0, 130);
        run(server, "get alive/c --exit-code").expect(4);
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn key_of_another_client_is_neither_overwritten_nor_deleted() {
    let server = SERVERS.newest();
    let mut running = register(server, "alive/d");
    let ours = lease(server, "alive/d");
    run(server, "put alive/d theirs").expect(0);
    running.wait_for_stderr("another client has written");
    run(server, &format!("lease revoke {ours}")).expect(0);
    wait_for("the new lease", || run(server, &format!("lease timetolive {ours}")).code == 0);
    assert_eq!(value(server, "alive/d"), "theirs");
    run(server, "del alive/d").expect(0);
    running.wait_for_stderr("was missing; recreated it");
    run(server, "put alive/d theirs").expect(0);
    assert_eq!(running.signal(Signal::TERM).0, 143);
    assert_eq!(value(server, "alive/d"), "theirs");
    let line = "put alive/d mine --ttl 9 --keep-alive --if-absent -- echo started";
    assert!(!run(server, line).expect(5).stdout_text().contains("started"));
    assert_eq!(value(server, "alive/d"), "theirs");
}

#[test]
#[ignore = "slow: waits for the end of a TTL"]
fn key_outlives_an_outage() {
    let mut members = Members::start(&newest(), 1, &[]);
    let mut running = Running::start(members.tool(words("put k v --ttl 2 --keep-alive")));
    assert_eq!(running.line(), "OK");
    members.kill(0);
    running.wait_for_stderr("was lost");
    members.start_one(0, &newest(), &[]);
    wait_for("the deletion", || members.tool(words("del k")).run().code == 0);
    running.wait_for_stderr("was missing; recreated it");
    assert_eq!(running.signal(Signal::TERM).0, 143);
    members.tool(words("get k --exit-code")).run().expect(4);
}

#[test]
fn separator_starts_a_command_only_with_keep_alive() {
    let server = SERVERS.newest();
    for line in [
        "put alive/e -- --keep-alive",
        "put alive/e --if-value=--keep-alive -- --keep-alive",
        "put alive/e --ttl 10m --keep-alive=false -- --keep-alive",
    ] {
        run(server, line).expect(0);
        assert_eq!(value(server, "alive/e"), "--keep-alive");
    }
    for line in [
        "put alive/f v --ttl 9 -- true",
        "put alive/f v --keep-alive -- true",
        "put alive/f v --ttl 9 --keep-alive --",
        "put alive/f v --ttl 9 --keep-alive -- no-such-program",
        "put --ttl 9 --keep-alive -- alive/f true",
    ] {
        run(server, line).expect(2);
    }
    run(server, "get alive/f --exit-code").expect(4);
    drop_in(server, words("put alive/f -- v ignored")).run().expect(0);
    assert_eq!(value(server, "alive/f"), "v");
}
