//! A pipe that is written while it is read, as with `--keep-going` or beyond 64 MiB.

use std::io::Write;

use rustix::process::Signal;

use super::{import_text, lines};
use crate::support::{
    Cluster, Member, Running, metric, metric_sum, newest, put, run, tool, wait_for, words,
};

/// One key in each of these top-level folders.
fn in_folders(count: usize) -> String {
    (0..count).map(|number| lines(&format!("/{number:03}/"), 0..1)).collect()
}

#[test]
fn old_values_are_not_read_in_a_folder_without_kubernetes_objects() {
    let server = Cluster::start(&newest(), 1, &[]);
    let value = "x".repeat(2000);
    let record = |number| format!("{{\"key\":\"/app/{number:04}\",\"value\":\"{value}\"}}\n");
    let text = String::from_iter((0..500).map(record));
    import_text(&server, &text, "").expect(0);

    let sent = "etcd_network_client_grpc_sent_bytes_total";
    let before = metric(&server.endpoints[0], sent);
    import_text(&server, &text, "--keep-going").expect(0);
    let read = metric(&server.endpoints[0], sent) - before;
    assert!(read > 0.0 && read < 100_000.0, "{read} bytes");
}

#[test]
fn object_is_spared_after_more_folders_than_are_probed() {
    let server = Cluster::start(&newest(), 1, &[]);
    put(&server, "/registry/pods/a", "k8s:enc:aescbc:v1:key:x");
    let text = in_folders(40) + r#"{"key":"/registry/pods/a","value":"text"}"#;
    import_text(&server, &text, "--keep-going").expect(5);
    assert!(run(&server, "get /registry/pods/a --raw").stdout_text().starts_with("k8s:"));
}

#[test]
fn user_who_may_only_write_is_denied_few_reads() {
    let server = Cluster::start(&newest(), 1, &[]);
    for line in ["user add root:pw --role root", "user add writer:pw --write /", "auth enable"] {
        run(&server, line).expect(0);
    }
    let import = tool(&server, words("import - --keep-going --user writer:pw"));
    import.stdin(in_folders(200)).run().expect(0);
    let denied =
        metric_sum(&server.endpoints[0], "grpc_server_handled_total", &["PermissionDenied"]);
    assert!((1..30).contains(&denied), "{denied} denied calls");
}

#[test]
#[ignore = "slow: waits for a timeout"]
fn probes_and_reads_wait_for_a_member_that_restarts() {
    // The keys of a folder with objects are read, and a new folder is probed.
    for later in ["/registry/later/", "/later/"] {
        let mut member = Member::start(&newest(), &[]);
        let has = |key: &str| member.tool(["get", key, "--exit-code"]).run().code == 0;
        member.tool(["put", "/registry/a/a", "k8s:enc:aescbc:v1:key:x"]).run().expect(0);
        let line = words("import - --keep-going --format jsonl --command-timeout 1s");
        let (mut import, mut stdin) = Running::start_with_stdin(member.tool(line));
        // The import reads 2,048 records at a time, and holds its last 128 writes back until more
        // arrive.
        stdin.write_all(lines("/registry/first/", 0..4096).as_bytes()).unwrap();
        wait_for("the first keys", || has("/registry/first/03967"));

        member.end(Signal::TERM);
        stdin.write_all(lines(later, 0..10).as_bytes()).unwrap();
        drop(stdin);
        import.wait_for_stderr("still waiting");
        member.restart();
        let (code, _, stderr) = import.end();
        assert_eq!(code, 0, "{stderr}");
        member.tool(["get", &format!("{later}00009"), "--exit-code"]).run().expect(0);
    }
}
