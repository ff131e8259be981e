//! Files with lines that cannot be written.

use super::{SERVERS, count, fill, import, import_text, lines, state};
use crate::support::{Cluster, Program, newest, run, tool, versions, words};

#[test]
fn import_names_the_line_that_cannot_be_written() {
    let server = SERVERS.newest();
    let text =
        "{\"key\":\"bad/1\",\"value\":\"x\"}\nno JSON\n{\"key\":\"bad/3\",\"value\":\"x\"}\n";
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, text).unwrap();
    let refused = import(server, &file, "").expect(1);
    assert!(refused.stderr_text().contains("line 2: "), "{refused}");
    assert!(state(server, "bad/").is_empty(), "something was sent");
    import_text(server, text, "").expect(1);
    assert!(state(server, "bad/").is_empty(), "something was sent from the pipe");
    let others = import(server, &file, "--keep-going").expect(1);
    assert!(others.stderr_text().contains("line 2: "), "{others}");
    assert_eq!(state(server, "bad/").len(), 2);

    // The cluster refuses a key whose lease doesn't exist.
    let text = "{\"key\":\"bad/4\",\"value\":\"x\",\"lease\":\"abc123\"}\n{\"key\":\"bad/5\",\"value\":\"x\"}\n";
    let leased = import_text(server, text, "--leases keep").expect(1);
    assert!(leased.stderr_text().contains("line 1 (bad/4): "), "{leased}");
    assert_eq!(state(server, "bad/").len(), 3);
    let granted = import_text(server, text, "--leases keep --lease-ttl 600").expect(0);
    assert_eq!(granted.stderr_text(), "format: jsonl\n");
    run(server, "lease timetolive abc123").expect(0);
}

#[test]
fn truncated_export_is_refused() {
    let server = SERVERS.newest();
    fill(server, "cut/");
    let whole = run(server, "export --prefix cut/").expect(0).stdout;
    run(server, "del cut/ --prefix").expect(0);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, &whole[..whole.len() / 2]).unwrap();
    let refused = import(server, &file, "").expect(1);
    assert!(refused.stderr_text().contains("truncated"), "{refused}");
    assert!(state(server, "cut/").is_empty());
    import(server, &file, "--partial").expect(0);
    assert!(state(server, "cut/").len() > 100);
}

#[test]
fn import_detects_a_changed_export() {
    let server = SERVERS.newest();
    fill(server, "changed/");
    let whole = run(server, "export --prefix changed/").expect(0);
    run(server, "del changed/ --prefix").expect(0);
    let changed = whole.stdout_text().replace("v150", "w150");
    assert_ne!(changed, whole.stdout_text());
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, &changed).unwrap();
    for flags in ["", "--dry-run", "--partial --keep-going"] {
        let refused = import(server, &file, flags).expect(1);
        assert!(refused.stderr_text().contains("SHA-256"), "{refused}");
        assert!(state(server, "changed/").is_empty(), "{flags}");
    }
    import_text(server, &changed, "").expect(1);
    assert!(state(server, "changed/").is_empty());
    // With --keep-going, the keys of a pipe are written before the checksum is known.
    let refused = import_text(server, &changed, "--keep-going").expect(1);
    assert!(refused.stderr_text().contains("SHA-256"), "{refused}");
    assert_eq!(state(server, "changed/").len(), 300);
}

#[test]
fn kubernetes_object_is_replaced_by_other_data_only_with_force() {
    let server = SERVERS.newest();
    run(server, "put /objects/pods/a k8s:enc:aescbc:v1:key:x").expect(0);
    let text = lines("/objects/other", 0..1) + r#"{"key":"/objects/pods/a","value":"text"}"#;
    for flags in ["--yes", "--dry-run"] {
        let refused = import_text(server, &text, flags).expect(5);
        assert!(refused.stderr_text().contains("1 Kubernetes object"), "{refused}");
    }
    assert_eq!(state(server, "/objects/").len(), 1);
    // With --keep-going, a pipe is written in batches, without a preview.
    let object = text.lines().last().unwrap();
    let streamed = import_text(server, object, "--keep-going").expect(5);
    assert!(streamed.stderr_text().contains("1 Kubernetes object"), "{streamed}");
    assert!(run(server, "get /objects/pods/a --raw").stdout_text().starts_with("k8s:"));
    import_text(server, &lines("/objects/other", 0..1), "--keep-going").expect(0);
    import_text(server, &text, "--force").expect(0);
    assert_eq!(run(server, "get /objects/pods/a --raw").stdout_text(), "text");
}

/// Adds a user `half` with read and write permission for `may/`, and read permission for `no/`.
fn add_user_half(server: &Cluster) {
    for line in [
        "user add root --no-password --force",
        "role add root",
        "user grant-role root root",
        "role add half",
        "role grant-permission half readwrite may/ --prefix",
        "role grant-permission half read no/ --prefix",
    ] {
        run(server, line).expect(0);
    }
    for (user, role) in [("admin", "root"), ("half", "half")] {
        let add = format!("user add {user} --new-password-stdin");
        tool(server, words(&add)).stdin("pw").run().expect(0);
        run(server, &format!("user grant-role {user} {role}")).expect(0);
    }
    run(server, "auth enable").expect(0);
}

fn import_as(server: &Cluster, user: &str, text: &str, flags: &str) -> Program {
    let line = format!("import - --user {user} {flags}");
    let program = tool(server, words(&line)).env("ETCDTOOL_PASSWORD", "pw");
    program.stdin(text)
}

#[test]
fn import_reports_denied_keys_and_writes_the_others() {
    let text = [lines("may/", 0..150), lines("no/", 0..2), lines("may/", 150..300)];
    let text = text.concat();
    for version in versions() {
        let server = Cluster::start(&version, 1, &[]);
        add_user_half(&server);
        let folder = tempfile::tempdir().unwrap();
        let undo = format!("--undo {}", folder.path().join("undo").display());
        for flags in ["", "--skip-equal", "--if-absent", &undo] {
            let imported = import_as(&server, "half", &text, flags).run().expect(1);
            let stderr = imported.stderr_text();
            for line in ["line 151 (no/00000): ", "line 152 (no/00001): "] {
                assert!(stderr.contains(line), "{flags}: {imported}");
            }
            assert!(stderr.contains("2 lines were not written"), "{imported}");
            let count = "get may/ --prefix --count-only -o json --user admin";
            let count = tool(&server, words(count)).env("ETCDTOOL_PASSWORD", "pw");
            assert_eq!(count.run().expect(0).json()["count"], 300);
            let clear = "del may/ --prefix --user admin";
            let clear = tool(&server, words(clear)).env("ETCDTOOL_PASSWORD", "pw");
            clear.run().expect(0);
        }
        let denied = import_as(&server, "half", &lines("no/", 0..2), "");
        denied.run().expect(7);
        check_if_unchanged(&server, &text);
    }
}

/// The same with `--if-unchanged` and existing keys.
fn check_if_unchanged(server: &Cluster, text: &str) {
    import_as(server, "admin", text, "").run().expect(0);
    let all = || {
        let get = tool(server, words("get m --from-key --user admin -o jsonl"));
        let got = get.env("ETCDTOOL_PASSWORD", "pw").run().expect(0);
        got.stdout_text().to_owned()
    };
    let changed = all().replace("\"value\":\"x\"", "\"value\":\"y\"");
    let imported = import_as(server, "half", &changed, "--if-unchanged");
    let imported = imported.run().expect(1);
    for line in ["line 301 (no/00000): ", "line 302 (no/00001): "] {
        assert!(imported.stderr_text().contains(line), "{imported}");
    }
    let is_changed = |line: &str| line.contains("\"value\":\"y\"");
    let all = all();
    let (allowed, denied): (Vec<_>, Vec<_>) = all.lines().partition(|line| line.contains("may/"));
    assert_eq!((allowed.len(), denied.len()), (300, 2));
    assert!(allowed.iter().all(|line| is_changed(line)));
    assert!(!denied.iter().any(|line| is_changed(line)));
}

#[test]
fn import_reports_too_large_values_and_writes_the_others() {
    let arguments = ["--etcd-arg=--max-request-bytes=16384"];
    let server = Cluster::start(&newest(), 1, &arguments);
    let large = format!("{{\"key\":\"large\",\"value\":\"{}\"}}\n", "x".repeat(40_000));
    let text = [lines("k/", 0..1_000), large, lines("k/", 1_000..2_000)].concat();
    let imported = import_text(&server, &text, "-o json").expect(1);
    assert_eq!(count(&imported, "written"), 2_000);
    let document = imported.json();
    assert_eq!(document["problems"].as_array().unwrap().len(), 1);
    assert_eq!(document["problems"][0]["line"], 1_001);
    assert_eq!(document["problems"][0]["key"], "large");
}

#[test]
fn import_dry_run_never_reports_written_keys() {
    let server = SERVERS.newest();
    let header = run(server, "export --prefix unwritten/").expect(0);
    let header = header.stdout_text().lines().next().unwrap();
    let cut_off = format!("{header}\n{}", lines("unwritten/", 0..2));
    let dry = import_text(server, &cut_off, "--keep-going --dry-run").expect(1);
    assert!(!dry.stderr_text().contains("were written"), "{dry}");
    assert!(state(server, "unwritten/").is_empty());
    let done = import_text(server, &cut_off, "--keep-going").expect(1);
    assert!(done.stderr_text().contains("were written"), "{done}");
}

#[test]
fn lease_warnings_name_refused_reads_and_omit_refused_writes() {
    let server = Cluster::start(&newest(), 1, &[]);
    for key in ["may/00000", "no/00000"] {
        run(&server, &format!("put {key} 1 --ttl 600")).expect(0);
    }
    add_user_half(&server);
    let text = lines("no/", 0..1) + &lines("may/", 0..1);
    let done = import_as(&server, "half", &text, "--leases drop").run().expect(1);
    assert!(done.stderr_text().contains("lease from 1 key ('may/00000')"), "{done}");
    let done = import_as(&server, "half", &text, "--skip-equal --leases drop").run().expect(7);
    assert!(!done.stderr_text().contains("lease"), "{done}");
    let text = lines("unreadable/", 0..2) + &text;
    let done = import_as(&server, "half", &text, "").run().expect(1);
    assert_eq!(done.stderr_text().matches("leases could not be checked").count(), 1, "{done}");
}
