//! `put`: sources of the value, leases, and conditions.

mod keep_alive;

use super::formats::transcript;
use crate::support::{
    Cluster, Servers, Terminal, etcdctl, revision, run, scratch, stdout_of, tool,
};

static SERVERS: Servers = Servers::new();

fn lease(server: &Cluster) -> String {
    let granted = etcdctl(&server.version, server, ["lease", "grant", "600"]).run();
    let words = granted.stdout_text().split_whitespace().nth(1);
    words.unwrap().to_owned()
}

#[test]
fn put_reads_the_value_from_an_argument_a_file_or_stdin() {
    let server = SERVERS.newest();
    let file = scratch().join("value");
    std::fs::write(&file, "from a file\n").unwrap();
    tool(server, ["put", "from"]).stdin("from a pipe\n").run().expect(0);
    assert_eq!(stdout_of(server, "get from --raw"), "from a pipe\n");
    tool(server, ["put", "from", "--file", file.to_str().unwrap()]).run().expect(0);
    assert_eq!(stdout_of(server, "get from --raw"), "from a file\n");
    run(server, "put from -- -5").expect(0);
    assert_eq!(stdout_of(server, "get from --raw"), "-5");
    run(server, "put from --file /dev/null").expect(0);
    run(server, "put from/empty ''").expect(0);
    assert_eq!(stdout_of(server, "get from --prefix --print-value-only"), "\n\n");
    let nothing = run(server, "put from").expect(2);
    assert!(nothing.stderr_text().contains("no value"), "{nothing}");
    let missing = run(server, "put from --file /no/such/file").expect(2);
    assert!(missing.stderr_text().contains("cannot read /no/such/file"), "{missing}");
    run(server, "put from value --file /dev/null").expect(2);
    run(server, "put from value --ignore-value").expect(2);
}

#[test]
fn put_can_keep_the_lease_or_the_value() {
    SERVERS.each(|server| {
        let lease = lease(server);
        run(server, &format!("put keep/a 1 --lease {lease}")).expect(0);
        let held = |field: &str| run(server, "get keep/a -o json").json()["kvs"][0][field].clone();
        assert_eq!(held("lease"), lease.as_str());
        run(server, "put keep/a 2 --ignore-lease").expect(0);
        assert_eq!((held("lease"), held("value")), (lease.as_str().into(), "2".into()));
        run(server, "put keep/a --ignore-value").expect(0);
        assert_eq!((held("lease"), held("value")), (serde_json::Value::Null, "2".into()));
        run(server, "put keep/a 3 --lease 1234567").expect(4);
        run(server, "put keep/a 3 --lease xyz").expect(2);
        run(server, "put keep/none --ignore-value").expect(4);
    });
}

#[test]
fn put_writes_only_if_its_conditions_hold() {
    SERVERS.each(|server| {
        let lease = lease(server);
        run(server, "put if/a x --if-mod-rev 1").expect(5);
        run(server, "put if/a x --if-value x").expect(5);
        let absent = run(server, "put if/a x --if-value ''").expect(5);
        assert!(absent.stderr_text().ends_with("'if/a' doesn't exist\n"), "{absent}");
        assert_eq!(stdout_of(server, "put if/a 1 --if-absent --if-mod-rev 0"), "OK\n");
        let written = revision(server, "if/a");
        let refused = run(server, "put if/a 2 --if-absent --prev-kv").expect(5);
        assert_eq!(refused.stdout_text(), "if/a\n1\n");
        // The stored value can be a secret.
        assert_eq!(run(server, "put if/a 2 --if-absent").expect(5).stdout_text(), "");
        assert!(
            run(server, "put if/a 2 --if-absent -o json").expect(5).json()["present"].is_null()
        );
        assert!(
            refused.stderr_text().contains(&format!("last written at revision {written}")),
            "{refused}"
        );
        run(server, &format!("put if/a 2 --if-value 0 --if-mod-rev {written}")).expect(5);
        run(server, &format!("put if/a 2 --if-value 1 --if-mod-rev {}", written - 1)).expect(5);
        assert_eq!(stdout_of(server, "get if/a --raw"), "1");
        let line =
            format!("put if/a 2 --if-value 1 --if-mod-rev {written} --prev-kv --lease {lease}");
        assert_eq!(stdout_of(server, &line), "OK\nif/a\n1\n");
        let now = run(server, "get if/a -o json").json();
        assert_eq!(now["kvs"][0]["lease"], lease.as_str());
        assert_eq!(now["kvs"][0]["value"], "2");
    });
}

#[test]
fn put_with_a_ttl_grants_a_lease_only_for_the_write() {
    SERVERS.each(|server| {
        run(server, "put ttl/a 1 --ttl 10m").expect(0);
        let now = run(server, "get ttl/a -o json").json();
        let lease = now["kvs"][0]["lease"].as_str().unwrap();
        let left = run(server, &format!("lease timetolive {lease} -o json")).json();
        assert_eq!(left["granted_ttl"], 600);
        run(server, "put ttl/a 2 --ttl 4321 --if-absent").expect(5);
        let leases = stdout_of(server, "lease list");
        assert!(!leases.contains("4321"), "{leases}");
        for wrong in ["--ttl 0", "--ttl x", "--ttl 60 --lease 1", "--ttl 60 --ignore-lease"] {
            run(server, &format!("put ttl/a 3 {wrong}")).expect(2);
        }
        assert_eq!(stdout_of(server, "get ttl/a --raw"), "1");
    });
}

#[test]
fn put_says_on_a_terminal_that_it_reads_the_value() {
    let server = SERVERS.newest();
    let mut terminal = Terminal::start(tool(server, ["put", "typed"]));
    terminal.wait_for("reading the value from standard input; press Ctrl-D to finish");
    terminal.type_line("by hand");
    terminal.press_control('d');
    assert_eq!(terminal.end().1, 0);
    assert_eq!(stdout_of(server, "get typed --raw"), "by hand\n");
}

#[test]
fn put_in_every_format() {
    insta::assert_snapshot!(transcript("put"));
}

#[test]
fn put_dry_run_shows_the_change_and_writes_nothing() {
    let server = SERVERS.newest();
    run(server, "put dry/a old").expect(0);
    let shown =
        run(server, "put dry/a new --ttl 9 --keep-alive --dry-run --values -o json -- false");
    let shown = shown.expect(0).json();
    assert_eq!([&shown["old"]["value"], &shown["new"]["value"]], ["old", "new"]);
    run(server, "put dry/a new --if-absent --dry-run").expect(5);
    run(server, "put dry/b --ignore-value --dry-run").expect(4);
    tool(server, ["txn"]).stdin("\nput dry/a new --dry-run\n\n\n").run().expect(2);
    assert_eq!(stdout_of(server, "get dry/ --prefix"), "dry/a\nold\n");
}

#[test]
fn failed_condition_says_whether_the_value_differs() {
    let server = SERVERS.newest();
    run(server, "put differs/mode Secr3t").expect(0);
    for command in ["put differs/mode new", "put differs/mode new --dry-run", "del differs/mode"] {
        for (conditions, state) in [
            ("--if-value off", "' has a different value, "),
            ("--if-value Secr3t --if-mod-rev 1", "' exists, "),
        ] {
            let refused = run(server, &format!("{command} {conditions}")).expect(5);
            let error = refused.stderr_text();
            assert!(error.contains(state) && !error.contains("Secr3t"), "{refused}");
        }
    }
}
