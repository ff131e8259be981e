//! Flags that only etcdtool has also take effect under the name etcdctl.

use std::collections::BTreeSet;

use crate::support::{Cluster, drop_in, newest, newest_since, run, tool_as, words};

/// Commands of etcdctl to which etcdtool adds `--dry-run`, with arguments for a change.
const CHANGES: &[(&str, &str)] = &[
    ("auth disable", ""),
    ("defrag", ""),
    ("del", "own/ --prefix"),
    ("downgrade enable", "3.6"),
    ("lease revoke", "1234"),
    ("member add", "m2 --peer-urls http://127.0.0.1:1 --learner"),
    ("member promote", "m1"),
    ("member remove", "m1"),
    ("member update", "m1 --peer-urls http://127.0.0.1:1"),
    ("put", "own/a 2"),
    ("role delete", "own"),
    ("user add", "other --no-password --readwrite own/"),
    ("user delete", "own"),
];

/// All that the changes would change.
fn state(cluster: &Cluster) -> String {
    let lines = [
        "get '' --prefix",
        "lease list -w json",
        "member list",
        "role list",
        "user list",
        "auth status -w json",
    ];
    let shown = lines.map(|line| run(cluster, line).expect(0).stdout_text().to_owned());
    shown.concat()
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn dry_runs_as_etcdctl_change_nothing() {
    // The state includes `auth status`, which etcd 3.4 lacks.
    let cluster = Cluster::start(&newest_since(&[3, 5]), 1, &[]);
    for line in [
        "lease grant 600 --id 1234",
        "put own/a 1 --lease 1234",
        "role add own",
        "user add own --no-password",
    ] {
        run(&cluster, line).expect(0);
    }
    let before = state(&cluster);
    for (command, arguments) in CHANGES {
        for format in ["", "-o json"] {
            let line = format!("{command} {arguments} --dry-run {format}");
            let shown = drop_in(&cluster, words(&line)).run();
            assert!([0, 1].contains(&shown.code), "{shown}");
            assert!(!shown.stdout.is_empty() || !shown.stderr.is_empty(), "{shown}");
            assert_eq!(state(&cluster), before, "{shown}");
        }
    }
}

/// A new command with the flag has to be in the list above.
#[test]
#[ignore = "slow: comparison with etcdctl"]
fn every_dry_run_of_etcdctl_is_tested() {
    let mut found = BTreeSet::new();
    for command in etcdtool::internal::cli::command().get_subcommands() {
        let name = command.get_name();
        let below = command.get_subcommands().map(|it| format!("{name} {}", it.get_name()));
        let paths = if command.has_subcommands() { below.collect() } else { vec![name.to_owned()] };
        for path in paths {
            let help = tool_as("etcdctl", words(&format!("{path} --help"))).run();
            let mut lines = help.stdout_text().lines();
            if lines.any(|line| line.trim_start().starts_with("--dry-run")) {
                found.insert(path);
            }
        }
    }
    let tested = CHANGES.iter().map(|(command, _)| (*command).to_owned());
    assert_eq!(found, tested.collect());
}

#[test]
fn conditions_as_etcdctl_are_checked() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let etcdctl = |line: &str| drop_in(&cluster, words(line)).run();
    etcdctl("put a 1 --if-absent").expect(0);
    etcdctl("put a 2 --if-absent").expect(1);
    assert_eq!(etcdctl("get a --exit-code").expect(0).stdout_text(), "a\n1\n");
    assert_eq!(etcdctl("get a --raw").expect(0).stdout_text(), "1");
    // The exit code still matches etcdctl's exit code.
    let failed = "value(\"a\") = \"2\"\n\nput a 3\n\n\n";
    let file = crate::support::file("own-flags.txn", failed);
    let line = format!("txn --file {}", file.display());
    assert!(etcdctl(&line).expect(0).stdout_text().starts_with("FAILURE"));
}
