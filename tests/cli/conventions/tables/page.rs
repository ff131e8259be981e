//! One recorded page with each command that prints a table on a terminal, so that a difference in
//! style is seen at once.

use std::path::Path;

use crate::support::{Cluster, Terminal, newest_since, tool, words};

/// Commands, and the headings of their columns that differ between runs. `*` records only the
/// headings: the rows differ.
#[rustfmt::skip]
const PAGE: &[(&str, &[&str])] = &[
    ("ls -l app/", &[]),
    ("du", &[]),
    ("du app/ --top 1", &[]),
    ("du --since-rev 3", &[]),
    ("get app/ --prefix -o table", &["TTL"]),
    ("lease list", &["TTL"]),
    ("lease revoke a1 b2 --dry-run", &[]),
    ("user list", &[]),
    ("user get alice", &[]),
    ("user get alice --detail", &[]),
    ("role list", &[]),
    ("role get shop", &[]),
    ("auth who-can read app/web", &[]),
    ("member list", &["ID", "CLIENT URLS", "PEER URLS"]),
    ("ping", &["ENDPOINT", "TOOK", "VERSION"]),
    ("ping -v", &["*"]),
    ("endpoint status", &["ENDPOINT", "ID", "VERSION", "STORAGE", "SIZE", "IN USE", "TERM", "APPLIED", "LAG"]),
    ("endpoint health", &["ENDPOINT", "TOOK"]),
    ("endpoint hashkv", &["ENDPOINT", "ID", "HASH"]),
    ("endpoint hashkv --compare", &["ENDPOINT", "ID", "HASH"]),
    (
        "space --keys",
        &["ENDPOINT", "SIZE", "IN USE", "FREE", "QUOTA"],
    ),
    ("snapshot status s.db", &[]),
    ("backup list backups", &["NAME", "AGE", "SIZE", "ETCD"]),
    ("backup prune backups --keep-last 1 --dry-run", &["NAME"]),
    ("config get-contexts", &[]),
    ("config explain", &["*"]),
    ("bench put --total 10", &["*"]),
    ("check disk . --duration 10ms", &["VALUE"]),
    ("check perf --duration 1s", &["*"]),
    ("check datascale", &["VALUE"]),
];
/// The keys of these commands would change the tables above.
const LATER: &[(&str, &[&str])] = &[
    ("lock deploy --status", &["KEY", "TTL", "SINCE REVISION"]),
    ("ls -l /registry/namespaces/", &["REV"]),
    ("kube get namespaces", &["AGE", "REVISION"]),
    ("kube du --by namespace", &[]),
    ("kube encryption", &[]),
];

fn cells(line: &str) -> Vec<&str> {
    let parts = line.split("   ").map(str::trim);
    parts.filter(|cell| !cell.is_empty()).collect()
}

/// The tables in an output, with a bar between the cells, and with `~` in the varying columns. Each
/// table ends at an empty line.
fn tables(shown: &str, varying: &[&str]) -> String {
    let mut page = String::new();
    let mut headings = Vec::new();
    for line in shown.lines() {
        let mut row = cells(line);
        if row.is_empty() {
            headings.clear();
            continue;
        }
        if headings.is_empty() {
            if !line.chars().all(|c| c.is_ascii_uppercase() || c == ' ') {
                continue;
            }
            headings.clone_from(&row);
        } else if varying == ["*"] {
            continue;
        } else {
            for (cell, heading) in row.iter_mut().zip(&headings) {
                if varying.contains(heading) {
                    *cell = "~";
                }
            }
        }
        page += &(row.join(" | ") + "\n");
    }
    assert!(!page.is_empty(), "no table in:\n{shown}");
    page
}

fn record(server: &Cluster, folder: &Path, commands: &[(&str, &[&str])]) -> String {
    let recorded = commands.iter().map(|(line, varying)| {
        let program = tool(server, words(line)).in_folder(folder).env("XDG_CONFIG_HOME", folder);
        let program = program.env("NO_COLOR", "1").env("ETCDTOOL_COMMAND_TIMEOUT", "50s");
        // Messages and progress bars are no part of a table.
        let program = program.started_by(&["sh", "-c", "exec \"$@\" 2> messages", "sh"]);
        let (shown, _) = Terminal::start(program.with_columns(250)).end();
        println!("{line}:\n{shown}{}", std::fs::read_to_string(folder.join("messages")).unwrap());
        format!("$ etcdtool {line}\n{}\n", tables(&shown, varying))
    });
    recorded.collect()
}

fn filled_server(folder: &Path) -> Cluster {
    let server = Cluster::start(&newest_since(&[3, 7]), 1, &[]);
    std::fs::create_dir(folder.join("backups")).unwrap();
    let here = |line| tool(&server, words(line)).in_folder(folder).env("XDG_CONFIG_HOME", folder);
    for line in [
        "lease grant 1h --id a1",
        "lease grant 1h --id b2",
        "put app/web 80",
        "put app/jobs/1 waiting --lease a1",
        "put shop/cart/7 book",
        "put motd hello",
        "role add shop",
        "role grant-permission shop read app/ --prefix",
        "user add alice --no-password --role shop",
        "snapshot save s.db",
        "backup create backups",
        "config set prod endpoints=https://etcd.example.com:2379",
    ] {
        here(line).run().expect(0);
    }
    server
}

#[test]
#[ignore = "full: runs the load tests"]
fn tables_have_one_style() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let server = filled_server(folder);
    let here = |line| tool(&server, words(line)).in_folder(folder);
    let mut page = record(&server, folder, PAGE);
    let objects = include_bytes!("../../kube/before.jsonl.zst");
    here("import -").stdin(*objects).run().expect(0);
    here("lock deploy --detach --ttl 1h --holder ci").run().expect(0);
    page += &record(&server, folder, LATER);
    insta::assert_snapshot!(page);
}

const LONG_KEY: &str = "/registry/pods/kube-system/coredns-autoscaler-7d9f8c6b5d-x2x7k";
/// The tables that show or change [`LONG_KEY`], which replaces `KEY`.
const WITH_KEY: &[&str] = &[
    "du /registry/pods/ --top 3",
    "du /registry/pods/ --top 3 -o table",
    "du /registry/pods/kube-system/ --top 3",
    "du /registry/pods/kube-system/ --top 3 -o table",
    "du /registry/pods/kube-system/",
    "du /registry/pods/kube-system/ --since-rev 3 -o table",
    "ls -l /registry/pods/kube-system/",
    "ls -l /registry/pods/kube-system/ -o table",
    "get KEY -o table",
    "history KEY -o table",
    "revert KEY --dry-run -o table",
    "revert KEY -o table",
    "del KEY -o table",
    "undelete KEY -o table",
];

#[test]
#[ignore = "slow: many cases"]
fn tables_fit_80_columns_with_a_long_key() {
    let folder = tempfile::tempdir().unwrap();
    let server = filled_server(folder.path());
    let here = |line: &str| {
        tool(&server, words(line)).in_folder(folder.path()).env("XDG_CONFIG_HOME", folder.path())
    };
    here("import -").stdin(*include_bytes!("../../kube/before.jsonl.zst")).run().expect(0);
    for line in ["lock deploy --detach --ttl 1h", "put KEY a", "put KEY b"] {
        here(&line.replace("KEY", LONG_KEY)).run().expect(0);
    }

    let mut too_wide = Vec::new();
    let recorded = PAGE.iter().chain(LATER).map(|(line, _)| line);
    // `check datascale` takes long, and shows no keys.
    for line in recorded.chain(WITH_KEY).filter(|line| **line != "check datascale") {
        let line = line.replace("KEY", LONG_KEY) + " --force-tty";
        let shown = here(&line).env("COLUMNS", "80").run();
        let text = shown.stdout_text();
        assert!(!text.is_empty(), "{shown}");
        assert_eq!(text.contains("/coredns-auto"), text.contains(LONG_KEY), "{shown}");
        if text.lines().any(|row| row.chars().count() > 80) {
            too_wide.push(shown.to_string());
        }
    }
    assert!(too_wide.is_empty(), "{}", too_wide.join("\n"));
}
