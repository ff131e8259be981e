//! Errors of log-ins and permissions.

use super::row;
use crate::support::{Cluster, Program, Servers, offline_line, run, versions};

static SERVERS: Servers = Servers::new();

/// A cluster with the user `reader:r`, who may read keys below `open/`, and the user `guest:g`
/// without a role.
fn secured(version: &crate::support::Version) -> Cluster {
    let cluster = Cluster::start(version, 1, &["--auth"]);
    for line in [
        "put open/a 1",
        "role add readers",
        "role grant-permission readers read open/ --prefix",
        "user add reader --new-user-password r",
        "user add guest --new-user-password g",
        "user grant-role reader readers",
    ] {
        run(&cluster, line).expect(0);
    }
    cluster
}

#[test]
fn authentication_errors() {
    for version in versions() {
        let cluster = secured(&version);
        let at = |user: &str, line: &str| -> Program {
            let program = offline_line(&format!("{line} {user}"));
            program.env("ETCDTOOL_ENDPOINTS", &cluster.endpoints[0])
        };
        let reads = at("--user reader:r", "get open/a").run().expect(0);
        assert_eq!(reads.stdout_text(), "open/a\n1\n");

        row("no-user", |flags| at("", &format!("get open/a {flags}")));
        row("wrong-password", |flags| at("--user reader:x", &format!("get open/a {flags}")));
        row("unknown-user", |flags| at("--user stranger:x", &format!("get open/a {flags}")));
        row("bad-token", |flags| at("--auth-jwt-token nonsense.1", &format!("get open/a {flags}")));

        for (name, line) in [
            ("write-denied", "put open/a 2"),
            ("read-denied", "get closed/a"),
            ("prefix-read-denied", "get closed/ --prefix"),
            ("txn-denied", "del open/a --prev-kv"),
            ("root-required", "user list"),
            ("watch-denied", "watch closed/a"),
            ("watch-denied", "watch closed/a --rev 1"),
        ] {
            row(name, |flags| at("--user reader:r", &format!("{line} {flags}")));
        }
        row("user-without-role", |flags| at("--user guest:g", &format!("get open/a {flags}")));
    }
}

/// The command succeeds, as with etcdctl.
#[test]
fn user_flag_without_authentication_prints_a_warning() {
    SERVERS.each(|server| {
        let got = run(server, "get k --user root:x").expect(0);
        let warning = "warning: authentication is off in this cluster: --user has no effect\n";
        assert!(got.stderr_text().contains(warning), "{got}");
        let quiet = run(server, "endpoint health --user root:x -q").expect(0);
        assert_eq!(quiet.stderr_text(), "");
    });
}
