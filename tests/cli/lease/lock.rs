//! `lock`: one holder at a time, commands under the lock, and no keys or leases left behind.

mod contended;
mod detached;
mod failures;
mod interrupted;
mod killed;
mod lost;
mod refused_watch;
mod slow_grant;
mod subcommand;
mod two_clusters;

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;

use serde_json::Value;

use crate::support::{
    Cluster, Program, Running, Servers, count_keys, drop_in, etcdctl, offline, put, stderr_of,
    tool, wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// A command that prints its key and runs until a signal ends it.
const PRINT_KEY_AND_WAIT: &str = "echo $ETCD_LOCK_KEY; exec sleep 60";

/// Runs a shell script under the lock.
fn locked(server: &Cluster, line: &str, script: &str) -> Program {
    tool(server, words(line).chain(["--", "sh", "-c", script]))
}

/// The number of holders and waiters of the lock.
fn queue_length(server: &Cluster, name: &str) -> u64 {
    count_keys(server, &format!("{name}/"))
}

/// Whether the lease in the lock key's name is gone.
fn is_released(server: &Cluster, key: &str) -> bool {
    let lease = key.rsplit('/').next().unwrap();
    let finished = etcdctl(&server.version, server, ["lease", "timetolive", lease]).run();
    let output = String::from_utf8_lossy(&[finished.stdout, finished.stderr].concat()).into_owned();
    output.contains("already expired") || output.contains("lease not found")
}

#[test]
fn lock_runs_a_command_while_it_holds_the_lock() {
    SERVERS.each(|server| {
        let script = "echo $ETCD_LOCK_KEY $ETCD_LOCK_REV";
        let ran = locked(server, "lock run/a", script).run().expect(0);
        let (key, revision) = ran.stdout_text().trim().split_once(' ').unwrap();
        assert!(key.starts_with("run/a/"), "{ran}");
        assert!(revision.parse::<i64>().unwrap() > 1, "{ran}");
        assert_eq!(ran.stderr_text(), "");
        assert!(is_released(server, key), "{ran}");
        assert_eq!(queue_length(server, "run/a"), 0);
        // While the script runs, the key exists on its lease.
        let look = "etcdctl get $ETCD_LOCK_KEY -w fields";
        let path = server.version.program("etcdctl");
        let look = look.replace("etcdctl", path.to_str().unwrap());
        let shown = locked(server, "lock run/b --ttl 30", &look).run().expect(0);
        assert!(shown.stdout_text().contains("\"Key\" : \"run/b/"), "{shown}");
        assert!(shown.stdout_text().contains("\"Version\" : 1"), "{shown}");
    });
}

#[test]
fn lock_status_lists_the_holder_and_then_the_waiting_clients() {
    SERVERS.each(|server| {
        let status =
            |flags: &str| tool(server, words("lock queue --status").chain(words(flags))).run();
        status("").expect(4);
        let mut clients = Vec::new();
        for length in 1..=3 {
            clients.push(Running::start(tool(server, words("lock queue --ttl 600"))));
            wait_for("the client's key", || queue_length(server, "queue") == length);
        }
        let document = status("-o json").expect(0).json();
        crate::conventions::schema::check("lock-status", &document);
        assert!(document["queue"][2]["ttl"].as_i64() > Some(300), "{document}");
        let listed = status("").expect(0);
        let lines = Vec::from_iter(listed.stdout_text().lines());
        assert_eq!(lines.len(), 3, "{listed}");
        // The clients get the lock in the listed order.
        for (place, (line, mut client)) in lines.iter().zip(clients).enumerate() {
            let state = if place == 0 { "holder " } else { "waiting " };
            assert!(line.starts_with(state) && line.ends_with(&client.line()), "{listed}");
            client.signal(rustix::process::Signal::TERM);
        }
        status("").expect(4);
    });
}

#[test]
fn lock_passes_on_input_and_exit_code() {
    let server = SERVERS.newest();
    for (script, code) in [("exit 0", 0), ("exit 42", 42), ("kill -9 $$", 137)] {
        locked(server, "lock code", script).run().expect(code);
    }
    let read = locked(server, "lock input", "cat").stdin("for the command");
    assert_eq!(read.run().expect(0).stdout_text(), "for the command");
    assert_eq!(queue_length(server, "code") + queue_length(server, "input"), 0);
}

#[test]
fn lock_without_a_command_prints_its_key() {
    SERVERS.each(|server| {
        let mut plain = Running::start(tool(server, words("lock shown/plain")));
        let key = plain.line();
        assert!(key.starts_with("shown/plain/"), "{key}");
        assert_eq!(plain.line(), "");
        assert_eq!(plain.signal(rustix::process::Signal::TERM).0, 143);
        assert!(is_released(server, &key));
    });
    let server = SERVERS.newest();
    let mut jsonl = Running::start(tool(server, words("lock shown/jsonl -o jsonl")));
    let shown: Value = serde_json::from_str(&jsonl.line()).unwrap();
    assert_eq!(shown["version"], 1);
    assert!(shown["value"].as_str().unwrap().starts_with("holder: "), "{shown}");
    let lease = shown["lease"].as_str().unwrap().trim_start_matches('0');
    assert_eq!(shown["key"], format!("shown/jsonl/{lease}"));
    let mut json = Running::start(tool(server, words("lock shown/json -o json")));
    assert_eq!(json.line(), "{");
    let mut table = Running::start(tool(server, words("lock shown/table -o table")));
    let head = [table.line(), table.line()].concat();
    assert!(head.contains("KEY") && head.contains("LEASE"), "{head}");
    let mut yaml = Running::start(tool(server, words("lock shown/yaml -o yaml")));
    assert_eq!(yaml.line(), "header:");
}

#[test]
fn lock_names_may_be_binary() {
    let server = SERVERS.newest();
    let name = OsStr::from_bytes(b"any/\xff\xc3\xa4 \n");
    let script = OsStr::new("printf %s \"$ETCD_LOCK_KEY\"");
    let words = ["lock", "--"].map(OsStr::new);
    let command = [name, OsStr::new("sh"), OsStr::new("-c"), script];
    let ran = tool(server, words.into_iter().chain(command)).run().expect(0);
    assert!(ran.stdout.starts_with(b"any/\xff\xc3\xa4 \n/"), "{ran}");
    tool(server, ["lock", "", "true"]).run().expect(0);
}

#[test]
fn waiters_get_the_lock_in_order() {
    SERVERS.each(|server| {
        let mut holder = Running::start(tool(server, words("lock turn")));
        let first = holder.line();
        let mut waiting = Vec::new();
        for number in 1..=3 {
            let script = format!("echo {number} $ETCD_LOCK_KEY; sleep 0.1");
            waiting.push(Running::start(locked(server, "lock turn", &script)));
            wait_for("a place in the queue", || queue_length(server, "turn") == number + 1);
        }
        assert_eq!(holder.signal(rustix::process::Signal::INT).0, 130);
        assert!(is_released(server, &first));
        for (number, mut waiter) in (1..).zip(waiting) {
            assert!(waiter.line().starts_with(&format!("{number} turn/")));
            assert!(queue_length(server, "turn") <= 4 - number);
            assert_eq!(waiter.end().0, 0);
        }
        assert_eq!(queue_length(server, "turn"), 0);
    });
}

#[test]
fn lock_wait_limits_the_waiting_time() {
    SERVERS.each(|server| {
        let mut holder = Running::start(tool(server, words("lock wait")));
        let key = holder.line();
        for (wait, message) in [
            ("0", "is held by another client"),
            ("200ms", "is still held by another client after 200ms"),
        ] {
            let line = format!("lock wait --wait {wait}");
            let stderr = stderr_of(locked(server, &line, "echo never"), 5);
            assert!(stderr.contains(message) && stderr.contains(&key), "{stderr}");
            assert_eq!(queue_length(server, "wait"), 1);
        }
        let patient = Running::start(locked(server, "lock wait --wait 1m", "echo mine"));
        wait_for("a place in the queue", || queue_length(server, "wait") == 2);
        holder.signal(rustix::process::Signal::TERM);
        let (code, stdout, _) = patient.end();
        assert_eq!((code, stdout.as_str()), (0, "mine\n"));
        locked(server, "lock wait --wait 0", "exit 3").run().expect(3);
    });
}

#[test]
fn held_lock_is_reported_once() {
    let server = SERVERS.newest();
    let mut holder = Running::start(tool(server, words("lock once --holder job")));
    let key = holder.line();
    let refused = |flags: &str| stderr_of(locked(server, &format!("lock once {flags}"), "true"), 5);

    let expected = format!("error: the lock 'once' is held by another client: {key} (job)\n");
    assert_eq!(refused("--wait 0"), expected);
    assert!(refused("--wait 100ms").starts_with("waiting for the lock 'once': "));

    let error: Value = serde_json::from_str(&refused("--wait 0 -o json")).unwrap();
    assert_eq!(error["message"], format!("the lock 'once' is held by another client: {key} (job)"));
}

#[test]
fn conflict_exit_code_replaces_only_the_code_of_an_expired_wait() {
    let server = SERVERS.newest();
    let lock = |flags: &str| format!("lock conflict --conflict-exit-code {flags}");
    locked(server, &lock("75 --wait 0"), "exit 5").run().expect(5);
    tool(server, words("lock conflict --detach --ttl 600")).run().expect(0);
    for (flags, code) in [("75 --wait 0", 75), ("255 --wait 50ms", 255), ("0 --wait 0", 0)] {
        let held = locked(server, &lock(flags), "echo never").run().expect(code);
        assert_eq!(held.stdout_text(), "");
    }
    let detached = tool(server, words(&lock("75 --wait 0 --detach --ttl 5 -o json")));
    let error: Value = serde_json::from_str(&stderr_of(detached, 75)).unwrap();
    assert_eq!(error["code"], 75);
    assert_eq!(queue_length(server, "conflict"), 1);
}

#[test]
fn quiet_conflict_with_exit_code_0_reports_only_a_key_without_a_lease() {
    let server = SERVERS.newest();
    let stderr = |flags: &str, code| {
        let skipped = locked(server, &format!("lock --wait 0 {flags}"), "echo never");
        let skipped = skipped.run().expect(code);
        assert_eq!(skipped.stdout_text(), "");
        skipped.stderr_text().to_owned()
    };
    tool(server, words("lock cron --detach --ttl 600")).run().expect(0);
    assert_eq!(stderr("cron -q --conflict-exit-code 0", 0), "");
    assert_eq!(stderr("cron -q --conflict-exit-code 0 -o json", 0), "");
    assert!(stderr("cron --conflict-exit-code 0", 0).contains("is held"));
    assert!(stderr("cron -q --conflict-exit-code 75", 75).contains("is held"));
    assert!(stderr("cron -q", 5).contains("is held"));

    let as_etcdctl = drop_in(server, words("lock cron -q --wait 0 --conflict-exit-code 0 true"));
    assert!(as_etcdctl.run().stderr_text().contains("is held"));

    put(server, "cron-data/last", "20270101");
    let warning = stderr("cron-data -q --conflict-exit-code 0", 0);
    assert!(warning.contains("'cron-data/last' has no lease"), "{warning}");
}

#[test]
fn lock_mistakes_are_usage_errors() {
    for line in [
        "lock",
        "lock a --ttl x true",
        "lock a --wait x true",
        "lock a --wait 5 true",
        "lock a --wait 0 --conflict-exit-code 256 true",
        "lock a --conflict-exit-code 75 true",
        "lock a -o nope true",
        "lock a -w table",
        "lock a no-such-program",
        "lock a /no/such/program",
        "lock a /etc",
    ] {
        offline(words(line)).run().expect(2);
    }
    let flag = offline(["lock", "a", "sh", "-c", "true"]);
    let flag = flag.run().expect_unknown(2);
    let stderr = flag.stderr_text();
    assert!(stderr.contains("put -- before a command"), "{stderr}");
}

#[test]
fn lock_ttl_0_means_60_seconds_like_in_etcdctl() {
    let server = SERVERS.newest();
    let stderr = stderr_of(locked(server, "lock ttl --ttl 0", "true"), 0);
    assert_eq!(stderr, "--ttl 0 is not positive: using 60 seconds\n");
    let stderr = stderr_of(locked(server, "lock ttl --ttl 99999999999", "true"), 1);
    assert!(stderr.contains("too large lease TTL"), "{stderr}");
}

/// A transaction can depend on the lock's key, which exists as long as the lock is held.
#[test]
fn transactions_can_depend_on_the_lock() {
    SERVERS.each(|server| {
        let write =
            r#"printf 'create("%s") > "0"\n\nput fenced yes\n\n\n' $ETCD_LOCK_KEY | "$TOOL" txn"#;
        let with_tool = |program: Program| program.env("TOOL", env!("CARGO_BIN_EXE_etcdtool"));
        with_tool(locked(server, "lock fence", write)).run().expect(0);
        let late = format!("etcdctl del $ETCD_LOCK_KEY >&2; {write}");
        let late = late.replace("etcdctl", env!("CARGO_BIN_EXE_etcdtool"));
        // 5 if the transaction's condition fails first, 8 if the loss of the lock is noticed first.
        let late = with_tool(locked(server, "lock fence", &late)).run();
        assert!(matches!(late.code, 5 | 8), "{late}");
        assert!(!late.stdout_text().contains("SUCCESS"), "{late}");
    });
}
