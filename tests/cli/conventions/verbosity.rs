//! Colour, `-v` and `--quiet`.

use rustix::process::Signal;

use crate::support::{
    Cluster, Program, Running, Servers, drop_in, newest, offline_line, stderr_of, tool, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn colour_is_off_without_a_terminal_unless_requested() {
    let server = SERVERS.newest();
    let colored = |program: Program| {
        let finished = program.run();
        let found = finished.stdout_text().contains('\x1b');
        assert_eq!(finished.stderr_text().contains('\x1b'), found, "{finished}");
        found
    };
    // One healthy and one unreachable endpoint.
    let health = |flags: &str| {
        let both = format!("{},127.0.0.1:1", server.endpoint_list());
        let line = format!("endpoint health -o table --endpoints {both} {flags}");
        tool(server, words(&line))
    };
    let table = |program: Program| program.run().expect(6).stdout_text().contains('\x1b');
    assert!(!table(health("")));
    assert!(table(health("--color always")));
    assert!(table(health("").env("CLICOLOR_FORCE", "1")));
    assert!(!table(health("").env("CLICOLOR_FORCE", "0")));
    assert!(!table(health("").env("CLICOLOR_FORCE", "1").env("NO_COLOR", "1")));
    assert!(table(health("--color always").env("NO_COLOR", "1")));
    assert!(!table(health("--color never").env("CLICOLOR_FORCE", "1")));
    assert!(table(health("").env("ETCDTOOL_COLOR", "always")));
    assert!(!colored(offline_line("get a --endpoints 127.0.0.1:1")));
    for line in [
        "get a --endpoints 127.0.0.1:1 --color always",
        "get a --nope --color=always",
        "get a --dial-timeout x --color always",
    ] {
        assert!(stderr_of_any_code(offline_line(line)).contains('\x1b'), "{line}");
    }
    assert!(
        stderr_of_any_code(offline_line("get a --nope").env("CLICOLOR_FORCE", "1"))
            .contains('\x1b')
    );
    assert!(
        !stderr_of_any_code(offline_line("get a --nope --color never").env("CLICOLOR_FORCE", "1"))
            .contains('\x1b')
    );
}

fn stderr_of_any_code(program: Program) -> String {
    program.run().stderr_text().to_owned()
}

#[test]
fn verbose_adds_and_quiet_removes_messages() {
    let server: &Cluster = SERVERS.newest();
    assert_eq!(stderr_of(tool(server, words("get a")), 0), "");
    let connected = format!("etcdtool: connected to {}\n", server.endpoints[0]);
    for more in ["-v", "--verbose"] {
        assert_eq!(stderr_of(tool(server, words(&format!("get a {more}"))), 0), connected);
    }
    let with_call = format!("{connected}etcdtool: KV/Range at {}: OK (", server.endpoints[0]);
    for more in ["-vv", "--debug", "--debug=true"] {
        let log = stderr_of(tool(server, words(&format!("get a {more}"))), 0);
        assert!(log.starts_with(&with_call), "{log}");
    }
    let log = stderr_of(tool(server, words("get a")).env("ETCDCTL_DEBUG", "true"), 0);
    assert!(log.starts_with(&with_call), "{log}");
    assert_eq!(
        stderr_of(tool(server, words("get a --debug=false")).env("ETCDCTL_DEBUG", "true"), 0),
        ""
    );
    assert_ne!(stderr_of(tool(server, words("del quiet --dry-run")), 0), "");
    for less in ["-q", "--quiet"] {
        assert_eq!(stderr_of(tool(server, words(&format!("del quiet --dry-run {less}"))), 0), "");
        assert_ne!(
            stderr_of(offline_line(&format!("get a --endpoints 127.0.0.1:1 {less}")), 3),
            ""
        );
    }
}

#[test]
fn debug_logs_each_call_without_its_data() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    let url = &server.endpoints[0];
    let password = &server.environment["ETCDTOOL_PASSWORD"];
    // With several endpoints, a command can use the connection with which it has probed them.
    let both = format!("--endpoints {url},127.0.0.1:1");
    for (line, code, method, result) in [
        ("put k hunter2", 0, "KV/Put", "OK ("),
        ("ping", 0, "Maintenance/Status", "OK ("),
        ("get k", 0, "Auth/Authenticate", "OK ("),
        (&format!("put k hunter2 {both}"), 0, "KV/Put", "OK ("),
        ("put k hunter2 --lease 7", 4, "KV/Put", "failed: etcdserver: requested lease not found ("),
    ] {
        let log = stderr_of(tool(&server, words(&format!("{line} --debug"))), code);
        let call = format!("etcdtool: {method} at {url}: {result}");
        assert_eq!(log.matches(&call).count(), 1, "{line}: {log}");
        assert!(!log.contains("hunter2") && !log.contains(password), "{log}");
    }

    let mut watch = Running::start(tool(&server, words("watch k --rev 1 --debug")));
    assert_eq!(watch.line(), "PUT");
    let (_, _, log) = watch.signal(Signal::TERM);
    assert!(log.contains(&format!("Watch/Watch at {url}: stream opened (")), "{log}");
    assert!(!log.contains("hunter2"), "{log}");

    let log = stderr_of(drop_in(&server, words("put k v --debug")), 0);
    assert!(!log.contains("KV/Put"), "{log}");
}
