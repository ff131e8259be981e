//! The style and the width of tables on terminals.

mod forced;
mod members;
mod page;
mod piped;
mod root_role;
mod screens;
mod values;

use unicode_width::UnicodeWidthStr;

use crate::support::{Cluster, Program, Terminal, newest, offline, run, tool, words};

/// Runs the program on a terminal of this width; fails the test if a line is longer.
fn run_on_terminal(program: Program, columns: usize) -> String {
    let program = program.env("NO_COLOR", "1").with_columns(columns);
    let (shown, code) = Terminal::start(program).end();
    assert_eq!(code, 0, "{shown}");
    // The path of the config file is never cut, so its row can be wider.
    let lines = shown.lines().filter(|line| !line.starts_with("config "));
    let widest = lines.map(UnicodeWidthStr::width).max();
    assert!(widest <= Some(columns), "{columns} columns:\n{shown}");
    shown
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn tables_fit_the_terminal_and_never_split_names_or_urls() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    run(&cluster, "put key value").expect(0);
    let names = ["m1", "m2", "m3"].map(str::to_owned);
    let endpoints: Vec<_> = cluster.endpoints.clone();
    for columns in [80, 120] {
        for (line, expected) in [
            ("endpoint status --cluster", &names[..]),
            ("endpoint health --cluster", &names),
            ("endpoint hashkv --cluster", &names),
            ("endpoint hashkv --compare", &names),
            ("member list", &names),
            ("member list", &endpoints),
            ("get key -o table", &["value".to_owned()]),
            ("config explain", &endpoints),
            ("ping --cluster", &endpoints),
            ("ping --cluster", &names),
        ] {
            let shown = run_on_terminal(tool(&cluster, words(line)), columns);
            for whole in expected {
                assert!(shown.contains(whole), "{line} at {columns}:\n{shown}");
            }
        }
    }
    let piped = run(&cluster, "endpoint status --cluster -o table").expect(0);
    for heading in ["ENDPOINT", "STORAGE", "TERM", "APPLIED"] {
        assert!(piped.stdout_text().contains(heading), "{piped}");
    }
}

#[test]
fn terminals_show_members_by_name() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    for (line, expected) in [
        ("ping", " m1 "),
        ("ping -v", " DETAIL m1 ok "),
        ("endpoint status", " m1 "),
        ("move-leader m1", "m1 is already"),
        ("member promote m1", "member m1 ("),
    ] {
        let shown = run_on_terminal(tool(&cluster, words(line)), 200);
        let shown = Vec::from_iter(shown.split_whitespace()).join(" ");
        assert!(shown.contains(expected), "{line}: {shown}");
    }
}

#[test]
fn tables_never_split_long_host_names() {
    let url = "http://etcd-0.etcd-headless.kube-system.svc.cluster.local:2379";
    let flag = format!("--etcd-arg=--advertise-client-urls={url}");
    let cluster = Cluster::start(&newest(), 3, &[&flag]);
    for columns in [80, 120] {
        let shown = run_on_terminal(tool(&cluster, ["member", "list"]), columns);
        assert_eq!(shown.matches(url).count(), 3, "{shown}");
    }
}

#[test]
fn config_explain_fits_80_columns() {
    run_on_terminal(offline(["config", "explain"]), 80);
}
