//! A failed write to stdout hides no failure, and leaves no work half done.

use std::fs::File;
use std::process::Stdio;

use rustix::process::Signal;

use super::SERVERS;
use crate::support::{
    Cluster, Program, Running, count_keys, drop_in, file, newest, put, run, stdout_of, tool,
    wait_for, words,
};

fn closed_pipe() -> Stdio {
    std::io::pipe().unwrap().1.into()
}

fn full_disk() -> Stdio {
    File::options().write(true).open("/dev/full").unwrap().into()
}

/// The exit code and stderr.
fn run_into(stdout: Stdio, program: Program) -> (i32, String) {
    let mut command = program.command();
    let ended =
        command.stdin(Stdio::null()).stdout(stdout).stderr(Stdio::piped()).output().unwrap();
    (ended.status.code().unwrap(), String::from_utf8(ended.stderr).unwrap())
}

#[test]
fn failing_commands_of_each_module_still_fail() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    put(&server, "large", &"x".repeat(100_000));
    let object = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"large"}}"#;
    put(&server, "/registry/configmaps/default/large", object);
    put(&server, "/registry/configmaps/default/damaged", "?");
    run(&server, "user add nobody:secret").expect(0);
    run(&server, "lease grant 600 --id 7").expect(0);
    run(&server, "put leased x --lease 7").expect(0);
    let txn = file("failing.txn", "create(\"large\") = \"0\"\n\n\nget large\n");
    let folder = tempfile::tempdir().unwrap();
    let empty = folder.path().display();
    let with_dead = format!("--endpoints {},127.0.0.1:1", server.endpoints[0]);

    for (line, code) in [
        ("member remove m1 --dry-run", 5),
        (&format!("txn --file {}", txn.display()), 5),
        ("put large new --if-absent", 5),
        ("get missing --exit-code -o json", 4),
        ("get --each large missing --print-value-only", 4),
        ("kube get cm large missing -o yaml", 4),
        ("kube get cm -o yaml", 1),
        ("diff rev=1 --values", 5),
        ("lease revoke 7 8", 5),
        ("wait large --absent --timeout 200ms", 5),
        ("auth can-i read large --as nobody", 5),
        (&format!("backup status {empty}"), 6),
        (&format!("health --sample 0 --backups {empty}"), 6),
        ("health --sample 0 --members 3 --exit-codes nagios", 2),
        (&format!("endpoint health {with_dead}"), 6),
        (&format!("ping -c 2 -i 1ms {with_dead}"), 6),
    ] {
        let (actual, stderr) = run_into(closed_pipe(), tool(&server, words(line)));
        assert_eq!(actual, code, "{line}: {stderr}");

        let (actual, stderr) = run_into(full_disk(), tool(&server, words(line)));
        assert!(actual != 0 && !stderr.contains("succeeded"), "{line}: {actual}: {stderr}");
    }
}

#[test]
fn drop_in_keeps_the_codes_of_etcdctl() {
    let server = SERVERS.newest();
    assert_eq!(run_into(closed_pipe(), drop_in(server, words("member list"))).0, 141);
    assert_eq!(run_into(full_disk(), drop_in(server, words("member list"))).0, 0);
}

#[test]
fn every_member_is_defragmented_without_a_reader() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    tool(&cluster, ["put", "large"]).stdin("x".repeat(1_000_000)).run().expect(0);
    put(&cluster, "large", "small");
    // `--physical` waits only for the member that gets the request.
    for url in &cluster.endpoints {
        let revision = put(&cluster, "a", "b");
        run(&cluster, &format!("compaction {revision} --physical --endpoints {url}")).expect(0);
    }

    assert_eq!(run_into(closed_pipe(), tool(&cluster, words("defrag --cluster"))).0, 0);
    let status = run(&cluster, "endpoint status --cluster -w json").expect(0).json();
    for member in status.as_array().unwrap() {
        assert!(member["Status"]["dbSize"].as_u64().unwrap() < 500_000, "{status}");
    }
}

#[test]
fn lock_is_released_if_its_key_cannot_be_printed() {
    let server = SERVERS.newest();
    for (line, stdout, code) in [
        ("lock unprinted --detach --ttl 600", closed_pipe(), 1),
        ("lock unprinted --detach --ttl 600", full_disk(), 1),
        ("lock unprinted", closed_pipe(), 0),
        ("put unprinted/key x --ttl 600 --keep-alive", full_disk(), 1),
    ] {
        let (actual, stderr) = run_into(stdout, tool(server, words(line)));
        assert!(actual == code && !stderr.contains("succeeded"), "{line}: {actual}: {stderr}");
        assert_eq!(count_keys(server, "unprinted/"), 0, "{line}");
    }
}

#[test]
fn cursor_stays_before_the_events_that_were_not_written() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let revision = put(server, "unwritten", "event");
    let line = format!("watch unwritten --rev {revision} --cursor {}/at", folder.path().display());

    // The timeout only keeps a broken program from hanging the test.
    let first = tool(server, words(&format!("{line} --timeout 2m")));
    assert_eq!(run_into(full_disk(), first).0, 1);

    put(server, "unwritten", "later");
    let mut second = Running::start(tool(server, words(&line)));
    assert_eq!([second.line(), second.line(), second.line()], ["PUT", "unwritten", "event"]);
}

#[test]
fn endless_json_in_a_pipe_names_jsonl_once() {
    let server = SERVERS.newest();
    let revision = put(server, "array", "first");
    let watch =
        |flags| tool(server, words(&format!("watch array --rev {revision} -o json {flags}")));

    for (flags, count) in [("", 1), ("--quiet", 0), ("--timeout 1h", 0)] {
        let mut piped = Running::start(watch(flags));
        assert_eq!(piped.line(), "[");
        // Only a second response ends the line of the first one.
        put(server, "array", "second");
        assert!(piped.line().contains("first"));
        let (_, _, stderr) = piped.signal(Signal::TERM);
        assert_eq!(stderr.matches("-o jsonl").count(), count, "{flags}: {stderr}");
    }

    let events = tempfile::NamedTempFile::new().unwrap();
    let into_file = ["sh", "-c", r#"exec "$@" >"$0""#, events.path().to_str().unwrap()];
    let redirected = Running::start(watch("").started_by(&into_file));
    wait_for("the events", || std::fs::read_to_string(&events).unwrap().contains("second"));
    let (_, _, stderr) = redirected.signal(Signal::TERM);
    assert!(!stderr.contains("-o jsonl"), "{stderr}");

    assert!(stdout_of(server, "watch -h").contains("jsonl"));
}

#[test]
fn table_of_a_failure_is_followed_by_the_reason() {
    let folder = tempfile::tempdir().unwrap();
    let report = folder.path().join("report.json");
    run(SERVERS.newest(), &format!("health --sample 0 --save {}", report.display()));
    for (line, code, reason) in [
        (
            format!("diagnose --from {}", report.display()).as_str(),
            6,
            "not checked: the members' load",
        ),
        ("member remove m1 --dry-run", 5, "it is the last voter"),
        (&format!("backup status {}", folder.path().display()), 6, "no backup"),
    ] {
        let failed = run(SERVERS.newest(), &format!("{line} -o table")).expect(code);
        assert!(failed.stderr_text().contains(reason), "{failed}");
    }
}
