//! Protected contexts: the confirmation before a write.

use super::{Home, SERVERS};
use crate::support::{Cluster, Terminal, offline_line, require_namespaces, run, stderr_of};

fn home(name: &str, server: &Cluster) -> Home {
    let endpoints = server.endpoint_list();
    let text = format!(
        "current-context = 'prod'\n[contexts.prod]\nendpoints = ['{endpoints}']\nprotected = true\n"
    );
    Home::with(&format!("protected-{name}-{}", server.version), &text)
}

/// One command line for each kind of write.
const WRITES: &[&str] = &[
    "put protected/a 1",
    "del protected/a",
    "compaction 1",
    "lease grant 60",
    "lease revoke 5c4e",
    "lease keep-alive 5c4e",
    "lease keep-alive 5c4e --once",
    "lock protected/l true",
    "elect protected/e v",
    "user add u --no-password",
    "role add r",
    "defrag",
    "member add x --peer-urls http://127.0.0.1:1 --force",
    "check perf --prefix protected/p --duration 200ms",
    "check datascale --prefix protected/d",
    "bench put --prefix protected/b --total 5",
    "bench watch --prefix protected/b --total 5",
    "bench lease --total 5",
    "bench lock --prefix protected/b --total 5",
];

#[test]
fn protected_context_refuses_writes_without_a_terminal() {
    SERVERS.each(|server| {
        let home = home("refused", server);
        for line in WRITES {
            for program in [home.run(line), home.run(line).env("ETCDTOOL_CONFIRM_CONTEXT", "prod")]
            {
                let refused = stderr_of(program, 2);
                assert!(refused.contains("the context prod is protected"), "{line}: {refused}");
                assert!(refused.contains("--confirm-context"), "{line}: {refused}");
            }
        }
        let refused = stderr_of(home.run("del --yes protected/ --prefix"), 2);
        assert!(refused.contains("the context prod is protected"), "{refused}");
        let txn = home.run("txn").stdin("\nput protected/t 1\n\n\n");
        assert!(stderr_of(txn, 2).contains("the context prod is protected"));
        // The endpoints of the context are protected, too.
        let endpoints = server.endpoint_list();
        let belongs = format!("the context prod is protected, and {endpoints} belongs to it: ");
        for line in [
            format!("put protected/a 1 --endpoints {endpoints}"),
            format!("put protected/a 1 --endpoints {endpoints} --context ''"),
            format!("make-mirror {endpoints} --dest-prefix copy/ --context ''"),
        ] {
            let refused = stderr_of(home.run(&line), 2);
            assert!(refused.contains(&belongs), "{refused}");
        }
        for keys in ["protected/a", "protected/t", "protected/l/", "protected/e/", "copy/"] {
            let got = run(server, &format!("get {keys} --prefix --count-only")).expect(0);
            assert_eq!(got.stdout_text().trim(), "0", "{keys}");
        }
        assert_eq!(run(server, "user list").expect(0).stdout_text(), "");
        for line in [
            "get protected/a",
            "member list",
            "lease list",
            "endpoint health",
            "del protected/a --dry-run",
        ] {
            home.run(line).run().expect(0);
        }
    });
}

#[test]
fn confirm_context_flag_allows_writes() {
    SERVERS.each(|server| {
        let home = home("confirmed", server);
        home.run("put protected/c 1 --confirm-context prod").run().expect(0);
        home.run("del protected/c --confirm-context prod").run().expect(0);
        home.run("lock protected/cl --confirm-context prod true").run().expect(0);
        let other = stderr_of(home.run("put protected/c 1 --confirm-context prd"), 2);
        assert!(other.contains("--confirm-context is set to prd instead"), "{other}");
        let none = stderr_of(offline_line("put a b --confirm-context prod").at(server), 2);
        assert!(none.contains("--confirm-context is set to prod, but the write"), "{none}");
    });
}

#[test]
fn typed_context_name_allows_writes() {
    SERVERS.each(|server| {
        let home = home("typed", server);
        // One prompt for all writes of a command; --yes does not answer it.
        for line in ["put protected/y 1", "lock protected/yl true", "del protected/y --yes"] {
            let mut terminal = Terminal::start(home.run(line));
            terminal.wait_for("The context 'prod' is protected: ");
            terminal.wait_for("Type the name of the context to continue: ");
            terminal.type_line("prod");
            let (rest, code) = terminal.end();
            assert_eq!(code, 0, "{line}: {rest}");
            assert!(!rest.contains("Type the name of the context"), "{rest}");
        }
    });
}

#[test]
fn wrong_context_name_or_ctrl_c_prevents_writes() {
    let server = SERVERS.newest();
    let home = home("mistyped", server);
    for typed in ["dev", "y", ""] {
        let mut terminal = Terminal::start(home.run("put protected/m 1"));
        terminal.wait_for("to continue: ");
        terminal.type_line(typed);
        let (rest, code) = terminal.end();
        assert_eq!(code, 5, "{rest}");
        assert!(rest.contains("nothing was changed"), "{rest}");
    }
    for line in ["put protected/m 1", "lock protected/m true"] {
        let mut terminal = Terminal::start(home.run(line));
        terminal.wait_for("to continue: ");
        terminal.press_control('c');
        assert_eq!(terminal.end().1, 130, "{line}");
    }
    let got = run(server, "get protected/m --count-only").expect(0);
    assert_eq!(got.stdout_text().trim(), "0");
}

#[test]
fn confirmation_prompt_does_not_use_up_the_command_timeout() {
    let server = SERVERS.newest();
    let home = home("slow", server);
    let mut terminal = Terminal::start(home.run("put protected/s 1 --command-timeout 2s"));
    terminal.wait_for("to continue: ");
    // Longer than the timeout.
    std::thread::sleep(std::time::Duration::from_millis(2_100));
    terminal.type_line("prod");
    let (rest, code) = terminal.end();
    assert_eq!(code, 0, "{rest}");
}

/// A config file with a protected context that is not in use.
fn protecting(name: &str, endpoint: &str) -> Home {
    let text = format!("[contexts.prod]\nendpoints = ['{endpoint}']\nprotected = true\n");
    Home::with(&format!("protected-{name}"), &text)
}

#[test]
fn server_is_protected_by_any_name() {
    let server = SERVERS.newest();
    let (_, port) = server.endpoints[0].rsplit_once(':').unwrap();
    for (own, given) in [
        ("127.0.0.1", "localhost"),
        ("localhost", "127.0.0.1"),
        ("127.0.0.1", "LocalHost"),
        ("127.0.0.1", "127.1"),
        ("[::1]", "127.0.0.1"),
        ("[::ffff:127.0.0.1]", "127.0.0.1"),
    ] {
        let home = protecting("names", &format!("{own}:{port}"));
        let put = format!("put protected/n 1 --endpoints {given}:{port}");
        let refused = stderr_of(home.run(&put), 2);
        let belongs = format!("the context prod is protected, and {given}:{port} belongs to it");
        assert!(refused.contains(&belongs), "{own}: {refused}");
        home.run(&format!("{put} --confirm-context prod")).run().expect(0);
    }
}

#[test]
fn socket_is_protected_by_any_path() {
    let folder = tempfile::tempdir().unwrap();
    let [socket, link] = ["etcd.sock", "link"].map(|name| folder.path().join(name));
    let _listener = std::os::unix::net::UnixListener::bind(&socket).unwrap();
    std::os::unix::fs::symlink(&socket, &link).unwrap();
    let home = protecting("socket", &format!("unix://{}", socket.display()));
    let put = format!("put a 1 --endpoints unix://{}", link.display());
    assert!(stderr_of(home.run(&put), 2).contains("the context prod is protected"));
}

#[test]
fn other_servers_are_not_protected() {
    let server = SERVERS.newest();
    let (_, port) = server.endpoints[0].rsplit_once(':').unwrap();
    // The label is too long for DNS, so the lookup fails without a query.
    let unknown = format!("{}.localhost:{port}", "x".repeat(64));
    for own in ["127.0.0.1:1", &format!("127.0.0.2:{port}"), &unknown] {
        let put = format!("put protected/o 1 --endpoints localhost:{port}");
        protecting("others", own).run(&put).run().expect(0);
    }
}

/// Runs its arguments without a network. Each host name lookup waits at a pipe, which opens after
/// `$0` seconds.
const SLOW_LOOKUPS: &str = r#"
    cd "$XDG_CONFIG_HOME"
    rm -f pipe; mkfifo pipe; echo 127.0.0.1 etcd.example.test >hosts
    mount --bind hosts /etc/hosts && mount --bind pipe /etc/resolv.conf || exit 99
    (sleep "$0"; while :; do : >pipe; done) >/dev/null 2>&1 &
    "$@""#;

#[test]
#[ignore = "needs: namespaces"]
fn protection_waits_for_a_slow_lookup_and_warns_if_that_times_out() {
    const UNSHARE: [&str; 2] = ["unshare", "-rmnfp"];
    require_namespaces(&UNSHARE);
    let text = "[contexts.prod]\nendpoints = ['etcd.example.test:2379']\nprotected = true\n";
    let home = Home::with("protected-slow-lookup", text);
    let put = |delay| {
        let shell = [&UNSHARE[..], &["sh", "-c", SLOW_LOOKUPS, delay]].concat();
        home.run("put k v --endpoints 127.0.0.1:2379").started_by(&shell)
    };

    assert!(stderr_of(put("0.5"), 2).contains("the context prod is protected"));
    assert!(stderr_of(put("600"), 3).contains("could not check whether these endpoints belong"));
}
