//! The everyday commands for keys, watches, leases and users on a terminal, with data as real
//! programs store it.

use crate::support::{
    Cluster, Program, Terminal, file, newest, run, stdout_of, successful_calls, tool, words,
};

pub(super) const CONFIG: &str = r#"{"ttl":30,"loop_wait":10,"retry_timeout":10,"maximum_lag_on_failover":1048576,"postgresql":{"use_pg_rewind":true,"parameters":{"max_connections":200}}}"#;
const LONG_KEY: &str = "/service/pg/members/ip-10-0-12-34.eu-west-1.compute.internal/status";
const TRANSACTION: &str = "value(\"/service/pg/leader\") = \"pg-0\"\n\nget /service/pg/leader\nget /nope\nget /service/pg/ --prefix --count-only\n\n\n";

/// What a terminal of this width shows of stdout and stderr.
pub(super) fn screen(program: Program, columns: usize) -> String {
    let program = program.env("NO_COLOR", "1").with_columns(columns);
    Terminal::start(program).end().0.replace("\r\n", "\n")
}

/// A server with the revisions 2 to 9.
pub(super) fn server_with_data() -> Cluster {
    let server = Cluster::start(&newest(), 1, &[]);
    // The remaining time is shown in days and hours, so it does not change during the test.
    run(&server, "lease grant 1000h --id a1").expect(0);
    for (key, value, lease) in [
        ("/service/pg/config", CONFIG.as_bytes(), "0"),
        ("/service/pg/failover", b"", "0"),
        ("/service/pg/leader", b"pg-0", "a1"),
        (LONG_KEY, b"running ", "a1"),
        ("/service/pg/motd", b"x\nDELETE\n/w/b\n", "0"),
        ("/service/pg/salt", b"\x00\x01\xfe\xff", "0"),
        ("/service/pg/motd", b"(empty)", "0"),
    ] {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, value).unwrap();
        let path = file.path().to_str().unwrap();
        tool(&server, ["put", key, "--file", path, "--lease", lease]).run().expect(0);
    }
    run(&server, "del /service/pg/salt").expect(0);
    server
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn real_data_is_readable_at_80_and_160_columns() {
    let server = server_with_data();
    for line in [
        "role add auditor",
        "role add patroni",
        "role add readonly",
        "role grant-permission patroni readwrite /service/ --prefix",
        "role grant-permission patroni read /vault/pg/password",
        "role grant-permission readonly read a --from-key",
        "user add patroni --no-password --role patroni --role readonly --role auditor",
        "user add monitoring --no-password --role readonly",
        "user add guest --no-password",
    ] {
        run(&server, line).expect(0);
    }
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("reads.txt"), TRANSACTION).unwrap();
    let long_read = "\nget /service/pg/config\ndel /nope/ --prefix\n\n\n";
    std::fs::write(folder.path().join("long.txt"), long_read).unwrap();
    for columns in [80, 160] {
        let mut page = String::new();
        for line in [
            "get /service/pg/ --prefix",
            "get /service/pg/ --prefix --rev 7",
            "get /service/pg/ --prefix -o table",
            "get /service/pg/ --prefix -o table --rev 7",
            "get /service/pg/ --prefix -o wide --rev 7",
            "get /service/pg/ --prefix -o table --keys-only --limit 3",
            "get --each /service/pg/leader /service/pg/failover",
            "get /service/pg/leader",
            "get /service/pg/leader /service/pg/failover",
            "get /nope/ --prefix -o table",
            "ls /service/pg/ -o table",
            "history /service/pg/ --prefix -o table",
            "watch /service/pg/ --prefix --rev 2 --prev-kv",
            "watch /service/pg/ --prefix --rev 2 --prev-kv -o table",
            "txn --file reads.txt",
            "txn --file long.txt",
            "txn --file long.txt -o table",
            "lease list",
            "user list",
            "user get patroni",
            "user get guest",
            "role list",
            "role get auditor",
            "alarm list -o table",
        ] {
            let program = tool(&server, words(line)).in_folder(folder.path());
            let shown = if line.starts_with("watch") {
                watched(program, columns)
            } else {
                screen(program, columns)
            };
            page += &format!("$ etcdtool {line}\n{shown}\n");
        }
        insta::assert_snapshot!(format!("at_{columns}_columns"), page);
    }
}

/// The screen of a watch, up to the previous value of its last event.
fn watched(program: Program, columns: usize) -> String {
    let mut terminal = Terminal::start(program.env("NO_COLOR", "1").with_columns(columns));
    let mut shown = String::new();
    for text in ["delete", "(binary, 4 B)", "\n"] {
        shown += &(terminal.wait_for(text) + text);
    }
    shown.replace("\r\n", "\n")
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn pipes_and_plain_text_keep_the_lines_of_etcdctl() {
    let server = server_with_data();
    let expected = "/service/pg/leader\npg-0\n";
    assert_eq!(stdout_of(&server, "get /service/pg/l --prefix"), expected);
    for format in ["-o plain", "-w simple"] {
        let line = format!("get /service/pg/l --from-key --limit 1 {format}");
        assert_eq!(screen(tool(&server, words(&line)), 80), expected);
    }
    // A variable applies to all commands, so it must not turn the lines of a script's watch into a
    // table.
    let watch = tool(&server, words("watch /service/pg/leader --rev 2 --timeout 2s"));
    let watched = watch.env("ETCDTOOL_OUTPUT", "table").run().expect(0);
    assert_eq!(watched.stdout_text(), format!("PUT\n{expected}"));
}

#[test]
fn watch_says_once_that_its_table_cuts_values() {
    let server = server_with_data();
    let watch = tool(&server, words("watch /service/pg/config --rev 2 -o table"));
    let mut terminal = Terminal::start(watch.env("NO_COLOR", "1").with_columns(80));
    terminal.wait_for("long values are cut (-o wide shows all)");
    for value in [CONFIG, "last"] {
        tool(&server, ["put", "/service/pg/config", value]).run().expect(0);
    }
    assert!(!terminal.wait_for("last").contains("-o wide"));
}

#[test]
fn overwritten_value_is_never_cut() {
    let server = server_with_data();
    let put = tool(&server, words("put /service/pg/config new --prev-kv -o table"));
    let shown = screen(put, 80);
    assert!(shown.contains(CONFIG), "{shown}");
    let put = tool(&server, words("put /service/pg/failover new --prev-kv"));
    assert_eq!(screen(put, 80), "OK\n  was: (empty)\n");
}

#[test]
fn transaction_that_writes_never_suggests_a_second_run() {
    let server = server_with_data();
    let requests = file("writing.txn", "\nput k v\nget /service/pg/config\n\n\n");
    let txn = tool(&server, ["txn", "-o", "table", "--file", requests.to_str().unwrap()]);
    let shown = screen(txn, 80);
    assert!(shown.contains(CONFIG) && !shown.contains("-o wide"), "{shown}");
}

#[test]
fn wide_list_of_leases_has_all_keys() {
    let server = server_with_data();
    for key in ["x", "y", "z"] {
        run(&server, &format!("put {key} v --lease a1")).expect(0);
    }
    let shown = screen(tool(&server, words("lease list")), 160);
    assert!(shown.contains("… and 2 more (-o wide shows all)"), "{shown}");
    let shown = screen(tool(&server, words("lease list -o wide")), 160);
    assert!(shown.ends_with(" z\n"), "{shown}");
}

#[test]
fn each_lease_is_looked_up_once_and_never_for_the_past() {
    let server = server_with_data();
    let lookups = || successful_calls(&server, "LeaseTimeToLive");
    let before = lookups();
    screen(tool(&server, words("get /service/ --prefix --rev 7")), 80);
    stdout_of(&server, "get /service/ --prefix");
    assert_eq!(lookups(), before);
    screen(tool(&server, words("get /service/ --prefix")), 80);
    assert_eq!(lookups(), before + 1);
}

#[test]
fn result_that_is_too_long_for_a_table_has_headings() {
    let server = Cluster::start(&newest(), 1, &[]);
    let keys: String = (1000..2001).map(|n| format!("k{n}=v\n")).collect();
    tool(&server, words("import - --format env")).stdin(keys).run().expect(0);
    let shown = screen(tool(&server, words("get k --prefix")), 80);
    assert!(shown.contains("k1000\n  v\nk1001\n"), "{shown}");
    assert_eq!(shown.matches("\n  v\n").count(), 1001);
    let shown = screen(tool(&server, words("get k --prefix --limit 2")), 80);
    assert_eq!(shown, "KEY     VALUE\nk1000   v\nk1001   v\n2 of 1001 keys (--limit)\n");
}

#[test]
fn two_keys_are_explained_as_a_range_only_if_keys_were_probably_meant() {
    let server = server_with_data();
    for (keys, has_note) in [
        ("/service/pg/config /service/pg/leader", true),
        ("/service/pg/leader /service/pg/config", true),
        ("/service/pg/a /service/pg/z", false),
    ] {
        let line = format!("get {keys}");
        let shown = screen(tool(&server, words(&line)), 200);
        assert_eq!(shown.contains("--each"), has_note, "{shown}");
        assert_eq!(run(&server, &line).expect(0).stderr_text(), "");
    }
}

#[test]
fn terminal_names_the_real_server_version_and_revoked_prefix() {
    let server = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let save = tool(&server, words("snapshot save s.db")).in_folder(folder.path());
    let status = run(&server, "endpoint status -o json").expect(0).json();
    let version = status["endpoints"][0]["status"]["version"].as_str().unwrap();
    assert!(screen(save, 80).contains(&format!("s.db (etcd {version})\n")));
    run(&server, "role add r").expect(0);
    run(&server, "role grant-permission r read /y/ --prefix").expect(0);
    let revoke = tool(&server, words("role revoke-permission r /y/ --prefix"));
    assert_eq!(screen(revoke, 80), "revoked the permission on /y/* (prefix) from role r\n");
}

#[test]
fn top_leaves_the_last_counted_measurement_on_the_screen() {
    let server = Cluster::start(&newest(), 1, &[]);
    let shown = screen(tool(&server, words("top -c 1 -i 200ms")), 120);

    let (_, after_full_screen) = shown.rsplit_once("\x1b[?1049l").unwrap();
    assert!(after_full_screen.contains("\nm1 "), "{after_full_screen}");
    assert!(!after_full_screen.contains("q quit"), "{after_full_screen}");
}
