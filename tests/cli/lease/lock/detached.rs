//! `lock --detach` and the writes that need a lock.

use super::{SERVERS, is_released, locked};
use crate::support::{
    Cluster, Proxy, Running, put, run, stderr_of, stdout_of, tool, versions, words,
};

#[test]
fn detached_lock_is_held_until_its_release() {
    SERVERS.each(|server| {
        let token = stdout_of(server, "lock apart/a --detach --ttl 60s");
        let token = token.trim_end();
        assert!(token.starts_with("apart/a/"), "{token}");
        run(server, "lock --wait 0 apart/a -- true").expect(5);
        let renewed = run(server, &format!("lock --renew {token} -o json")).expect(0);
        assert_eq!(renewed.json()["ttl"], 60, "{renewed}");
        assert_eq!(renewed.json()["token"], token, "{renewed}");
        let released = stdout_of(server, &format!("lock --release {token}"));
        assert_eq!(released, format!("released {token}\n"));
        assert!(is_released(server, token));
        run(server, "lock --wait 0 apart/a -- true").expect(0);
        for flag in ["--renew", "--release"] {
            let error = stderr_of(tool(server, ["lock", flag, token]), 4);
            assert!(error.contains("is no longer held"), "{error}");
        }
    });
}

#[test]
fn lock_that_may_be_held_without_a_token_exits_with_8() {
    let server = SERVERS.newest();
    for (line, code) in [("apart/cut --detach", 8), ("apart/cut-job", 3)] {
        let proxy = Proxy::failing_after(&server.endpoints[0], "holder:");
        let line = format!("lock {line} --ttl 1m --command-timeout 1s --endpoints {}", proxy.url());
        let failed = run(server, &line).expect(code);
        assert!(failed.stderr_text().contains("may stay held"), "{failed}");
    }
}

#[test]
fn fenced_writes_need_the_lock() {
    SERVERS.each(|server| {
        let token = stdout_of(server, "lock apart/fence --detach --ttl 1m");
        let fence = format!("--fence {}", token.trim_end());
        let txn = |text: &str, code| {
            let program = tool(server, words(&format!("txn {fence}")));
            program.stdin(text).run().expect(code)
        };
        run(server, &format!("put fenced/a 1 {fence}")).expect(0);
        run(server, &format!("put fenced/a 2 --if-value 3 {fence}")).expect(5);
        run(server, &format!("put fenced/b 1 --ttl 1m {fence}")).expect(0);
        let written = txn("val(\"fenced/a\") = \"1\"\n\nput fenced/c 1\n\n\n", 0);
        assert!(written.stdout_text().contains("SUCCESS"), "{written}");
        txn("val(\"fenced/a\") = \"2\"\n\n\nput fenced/d 1\n\n", 5);
        let deleted = stdout_of(server, &format!("del fenced/ --prefix --yes {fence}"));
        assert_eq!(deleted, "4\n");

        run(server, &format!("lock --release {}", token.trim_end())).expect(0);
        put(server, "fenced/a", "kept");
        for line in ["put fenced/a 2", "put fenced/a 2 --ttl 1m", "del fenced/a"] {
            let error = stderr_of(tool(server, words(&format!("{line} {fence}"))), 5);
            assert!(error.contains("is no longer held"), "{error}");
        }
        // The requests for the case that a compare fails are not executed, either.
        txn("val(\"fenced/a\") = \"2\"\n\n\nput fenced/a 2\n\n", 5);
        assert_eq!(stdout_of(server, "get fenced/a"), "fenced/a\nkept\n");
    });
}

#[test]
fn key_of_a_released_lock_is_no_lock() {
    let server = SERVERS.newest();
    let token = stdout_of(server, "lock apart/back --detach --ttl 1m");
    let token = token.trim_end();
    run(server, &format!("lock --release {token}")).expect(0);
    // As after an import, without a lease or with a new one.
    for key in [token, &format!("{token} --ttl 1m"), "apart/other"] {
        run(server, &format!("put {key} ''")).expect(0);
        let fence = key.split(' ').next().unwrap();
        run(server, &format!("put fenced/back 1 --fence {fence}")).expect(5);
    }
    run(server, "put fenced/back 1 --fence missing/0").expect(5);
    run(server, "get fenced/back --exit-code").expect(4);
}

/// The oldest version checks no permissions in a nested transaction.
#[test]
fn fence_gives_no_permissions() {
    let server = Cluster::start(&versions()[0], 1, &["--auth"]);
    for line in [
        "user add app:secret",
        "role add app",
        "role grant-permission app readwrite app/ --prefix",
        "user grant-role app app",
        "put secret kept",
    ] {
        run(&server, line).expect(0);
    }
    let token = stdout_of(&server, "lock app/lock --detach --ttl 1m --user app:secret");
    for (line, stdin, code) in [
        ("put secret x", "", 7),
        ("del secret", "", 7),
        ("txn", "\nget secret\n\n\n", 7),
        ("txn", "ver(\"app/a\") = \"9\"\n\n\nput secret x\n\n", 7),
        ("put app/a x", "", 0),
    ] {
        let line = format!("{line} --user app:secret --fence {}", token.trim_end());
        tool(&server, words(&line)).stdin(stdin).run().expect(code);
    }
    assert_eq!(stdout_of(&server, "get secret"), "secret\nkept\n");
}

#[test]
fn fence_fits_the_key_of_a_running_lock() {
    let server = SERVERS.newest();
    let script =
        format!("{} put inner/fenced 1 --fence \"$ETCD_LOCK_KEY\"", env!("CARGO_BIN_EXE_etcdtool"));
    locked(server, "lock inside", &script).run().expect(0);
    assert_eq!(stdout_of(server, "get inner/fenced"), "inner/fenced\n1\n");
}

#[test]
fn mistakes_with_tokens_are_refused() {
    let server = SERVERS.newest();
    let lease = stdout_of(server, "lease grant 600 --id 5eed1");
    assert!(lease.contains("5eed1"), "{lease}");
    run(server, "put data/of/5eed1 1 --lease 5eed1").expect(0);
    put(server, "other/5eed1", "1");
    for (line, code, message) in [
        ("lock a --detach", 2, "--ttl"),
        ("lock a --detach --ttl 1m -- true", 2, "cannot be used with"),
        ("lock a --detach --ttl 0", 2, "at least 1 second"),
        ("lock --renew name", 2, "is not a lock token"),
        ("lock --release other/5eed1", 4, "is no longer held"),
        ("lock --release data/of/5eed1", 4, "is no longer held"),
        ("put a 1 --fence ''", 2, "--fence is empty: it needs a lock key"),
        ("del a --prefix --match * --fence a/1", 2, "--fence"),
    ] {
        let error = stderr_of(tool(server, words(line)), code);
        assert!(error.contains(message), "{line}: {error}");
    }
    assert_eq!(stdout_of(server, "get data/of/5eed1"), "data/of/5eed1\n1\n");
}

#[test]
fn other_clients_see_the_holder_but_no_other_value() {
    let server = SERVERS.newest();
    let mut holder = Running::start(tool(server, words("lock named/own")));
    holder.line();
    assert_eq!(holder.line(), "");
    let named = ["lock", "named/job", "--detach", "--ttl", "60", "--holder", "job 7\x1b[2J"];
    tool(server, named).run().expect(0);
    put(server, "named/data/password", "secret");

    let pid = format!(", pid {}", holder.pid());
    for (name, text, is_shown) in
        [("own", pid.as_str(), true), ("job", "job 7", true), ("data", "secret", false)]
    {
        for flags in ["--status", "--status -o table", "--wait 0 true", "--wait 50ms true"] {
            let ran = run(server, &format!("lock named/{name} {flags}"));
            let said = format!("{}{}", ran.stdout_text(), ran.stderr_text());
            assert_eq!(said.contains(text), is_shown, "{ran}");
            assert!(!said.contains('\x1b'), "{ran}");
        }
    }
    assert!(!stdout_of(server, "lock named/job --status").contains("job 7"));
}
