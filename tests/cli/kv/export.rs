//! `export`: content, ranges, files and streams.

mod files;
mod jobs;
mod tree;

use std::ffi::OsString;
use std::os::unix::ffi::OsStringExt;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::Value;

use crate::support::{
    Action, Cluster, Program, Proxy, Running, Servers, Terminal, newest, offline, run, scratch,
    stderr_of, tool, words,
};

static SERVERS: Servers = Servers::new();

/// Writes five keys below `prefix`: text, binary, empty and with a lease.
fn fill(server: &Cluster, prefix: &str) {
    let keys: [(&[u8], &[u8]); 4] = [
        (b"a", b"text"),
        (b"a", b"again"),
        ("é \"\\\u{1}".as_bytes(), "日本\n".as_bytes()),
        (b"\xff\n", b"\0\xfe\n"),
    ];
    for (key, value) in keys {
        let key = OsString::from_vec([prefix.as_bytes(), key].concat());
        let put = tool(server, ["put".into(), key]);
        put.stdin(value).run().expect(0);
    }
    tool(server, ["put", &format!("{prefix}empty"), ""]).run().expect(0);
    run(server, "lease grant 6000 --id 1234abcd").expect(0);
    run(server, &format!("put {prefix}leased x --lease 1234abcd")).expect(0);
}

/// The header, the lines of the keys and the last line of an export.
fn parse(bytes: &[u8]) -> (Value, Vec<&str>, Value) {
    let text = std::str::from_utf8(bytes).unwrap();
    let mut lines: Vec<_> = text.lines().collect();
    let json = |line: &str| serde_json::from_str(line).unwrap();
    let last = json(lines.pop().unwrap());
    (json(lines.remove(0)), lines, last)
}

fn sha256(bytes: &[u8]) -> String {
    use sha2::Digest;
    let digest = sha2::Sha256::digest(bytes);
    digest.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[test]
fn export_has_the_keys_as_get_prints_them() {
    SERVERS.each(|server| {
        fill(server, "all/");
        let now = || run(server, "get all/ --prefix -o json").expect(0).json()["header"].clone();
        let before = now();
        let exported = run(server, "export --prefix all/").expect(0);
        let got = run(server, "get all/ --prefix -o jsonl").expect(0);
        let (first, keys, last) = parse(&exported.stdout);
        assert_eq!(keys, got.stdout_text().lines().collect::<Vec<_>>());
        assert_eq!(keys.len(), 5);
        // Other tests write other keys meanwhile.
        let revision = &first["revision"];
        let at = |header: &Value| header["revision"].as_u64();
        assert!((at(&before)..=at(&now())).contains(&revision.as_u64()), "{first}");
        let expected = serde_json::json!({
            "format": "etcdtool-records",
            "format_version": 1,
            "cluster_id": before["cluster_id"],
            "revision": revision,
            "server_version": server.version.to_string(),
            "tool_version": env!("CARGO_PKG_VERSION"),
            "range": {"key": "all/", "range_end": "all0"},
            "leases": true,
        });
        assert_eq!(first, expected);
        let text = exported.stdout_text().trim_end();
        let before = &text[..=text.rfind('\n').unwrap()];
        let sha256 = sha256(before.as_bytes());
        assert_eq!(last, serde_json::json!({"keys": 5, "sha256": sha256}));
        let summary =
            format!("exported 5 keys ({} B) as of revision {revision}\n", exported.stdout.len());
        assert_eq!(exported.stderr_text(), summary);
        // An export of the same revision has the same bytes.
        run(server, "put all/a later").expect(0);
        let line = format!("export --prefix all/ --rev {revision}");
        assert_eq!(run(server, &line).expect(0).stdout, exported.stdout);
    });
}

#[test]
fn export_range_flags_select_keys() {
    let server = SERVERS.newest();
    for key in ["range/a", "range/b", "range/c"] {
        run(server, &format!("put {key} value")).expect(0);
    }
    let keys = |flags: &str| {
        let exported = run(server, &format!("export {flags}")).expect(0);
        let (first, keys, _) = parse(&exported.stdout);
        let count = keys.iter().filter(|line| line.contains("\"range/")).count();
        (count, first["range"].clone())
    };
    let range = |key: &str, end: &str| serde_json::json!({"key": key, "range_end": end});
    assert_eq!(keys(""), (3, range("\0", "\0")));
    assert_eq!(keys("-"), (3, range("\0", "\0")));
    assert_eq!(keys("--prefix range/b"), (1, range("range/b", "range/c")));
    assert_eq!(keys("--from-key range/b"), (2, range("range/b", "\0")));
    assert_eq!(keys("--range-end range/c"), (2, range("\0", "range/c")));
    let both = "--from-key range/b --range-end range/c";
    assert_eq!(keys(both), (1, range("range/b", "range/c")));
    assert_eq!(keys("--prefix range/none"), (0, range("range/none", "range/nonf")));
}

#[test]
fn export_to_a_file_prints_a_summary() {
    let server = SERVERS.newest();
    run(server, "put file/a value").expect(0);
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let at = |name: &str| folder.path().join(name);
    let export = |path: &Path, flags: &str| {
        let line = format!("export --prefix file/ {} {flags}", path.display());
        run(server, &line).expect(0)
    };
    let (plain, packed) = (at("keys.jsonl"), at("keys.jsonl.zst"));
    let answer = export(&plain, "-o json").json();
    let written = std::fs::read(&plain).unwrap();
    let (first, keys, last) = parse(&written);
    assert_eq!(keys.len(), 1);
    assert_eq!(
        answer,
        serde_json::json!({
            "file": plain,
            "cluster_id": first["cluster_id"],
            "revision": first["revision"],
            "keys": 1,
            "size": written.len(),
            "uncompressed_size": written.len(),
            "sha256": last["sha256"],
        })
    );
    let mode = plain.metadata().unwrap().permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    let revision = first["revision"].to_string();
    let exported = export(&packed, &format!("--rev {revision}"));
    let size = packed.metadata().unwrap().len();
    let expected =
        format!("exported 1 key ({size} B) as of revision {revision} to {}\n", packed.display());
    let output = (exported.stdout_text(), exported.stderr_text());
    assert_eq!(output, (&*expected, ""));
    let unpacked = zstd::decode_all(&*std::fs::read(&packed).unwrap()).unwrap();
    assert_eq!(unpacked, written);
}

#[test]
fn export_writes_to_the_target_of_a_symlink() {
    let server = SERVERS.newest();
    run(server, "put link/a value").expect(0);
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let at = |name: &str| folder.path().join(name);
    std::fs::write(at("old"), "old").unwrap();
    for (link, file) in [("one", "old"), ("dangling", "new")] {
        symlink(file, at(link)).unwrap();
        let line = format!("export --prefix link/ {} -o json", at(link).display());
        let answer = run(server, &line).expect(0).json();
        assert_eq!(answer["file"], at(link).to_str().unwrap());
        assert!(at(link).is_symlink() && !at(file).is_symlink());
        assert_eq!(parse(&std::fs::read(at(file)).unwrap()).1.len(), 1);
    }
    assert_eq!(folder.path().read_dir().unwrap().count(), 4);
}

#[test]
fn export_file_is_the_same_with_progress_on_a_terminal() {
    let server = SERVERS.newest();
    run(server, "put watched/a value").expect(0);
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let file = folder.path().join("keys");
    let line = format!("export --prefix watched/ {}", file.display());
    let mut terminal = Terminal::start(tool(server, words(&line)));
    terminal.wait_for("exported 1 key (");
    let (_, code) = terminal.end();
    assert_eq!(code, 0);
    let written = std::fs::read(&file).unwrap();
    let (first, keys, _) = parse(&written);
    assert_eq!(keys.len(), 1);
    let again = format!("export --prefix watched/ --rev {}", first["revision"]);
    assert_eq!(run(server, &again).expect(0).stdout, written);
}

#[test]
fn export_usage_errors_exit_with_2() {
    for (line, message) in [
        ("export -o table", "remove -o and -w"),
        ("export -o yaml --format json", "remove -o and -w"),
        ("export -w json", "remove -o and -w"),
        ("export /no/such/folder/file", "no such file or directory"),
        ("export /dev", "exists and is not a regular file"),
        ("export --jobs 2 /dev/null", "exists and is not a regular file"),
        ("export --jobs 2 /dev/stdout", "--jobs needs FILE"),
        ("export jobs/", "--prefix to select keys"),
        ("export jobs/", "--format files"),
        ("export --format files", "not standard output"),
        ("export - --format files -o json", "not standard output"),
        ("export jobs.zst --format files", "cannot compress"),
        ("export jobs --format files --jobs 2", "remove --jobs"),
        ("export jobs.jsonl --strip-prefix jobs/", "--strip-prefix"),
        ("export jobs.yaml --documents json", "--format files"),
        ("export jobs --format files --documents expand", "--documents"),
        ("export jobs.csv", "cannot export CSV"),
        ("export jobs.YML.zst --format jsonl", "cannot export YAML"),
        ("export --jobs 2 jobs.yaml", "a tree is one file"),
        ("export jobs.jsonl.gz", "use the extension .zst"),
        ("export --jobs 2 jobs.csv", "cannot export CSV"),
        ("export --rev -1", "revisions start at 1"),
        ("export --prefix a --from-key b", "cannot be used with"),
        ("export --jobs 2", "--jobs needs FILE"),
        ("export --jobs 2 -", "--jobs needs FILE"),
        ("export --jobs 0 keys", "0 is not in 1..=64"),
        ("export --jobs 2 /no/such/folder/file", "no such file or directory"),
    ] {
        let refused = offline(words(line)).run().expect(2);
        assert!(refused.stderr_text().contains(message), "{refused}");
        assert!(refused.stdout.is_empty(), "{refused}");
    }
    let server = SERVERS.newest();
    let future = run(server, "export --rev 9000000000").expect(1);
    assert!(future.stdout.is_empty(), "{future}");
}

#[test]
fn export_writes_to_pipes_and_file_descriptors() {
    let server = SERVERS.newest();
    run(server, "put stream/a one").expect(0);
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let first = run(server, "export --prefix stream/").expect(0).stdout;
    let revision = parse(&first).0["revision"].clone();
    let export =
        format!("{} export --prefix stream/ --rev {revision}", env!("CARGO_BIN_EXE_etcdtool"));
    let shell = |line: &str| {
        let line = line.replace("EXPORT", &export);
        let line = format!("cd {} && {line}", folder.path().display());
        Program::new("sh", ["-c", &line]).at(server).run().expect(0)
    };
    let keys = shell("EXPORT -").stdout;
    for line in [
        "EXPORT /dev/stdout > it; cat it",
        "EXPORT /proc/self/fd/1",
        "EXPORT /dev/stdout -o jsonl | cat",
        "EXPORT /dev/fd/3 3> other > answer; cat other",
        "mkfifo pipe; cat pipe & EXPORT pipe > answer; wait",
    ] {
        assert_eq!(shell(line).stdout, keys, "{line}");
    }
    let appended = shell("echo before > it; EXPORT /dev/stdout >> it; echo after >> it; cat it");
    assert_eq!(appended.stdout, [b"before\n", &keys[..], b"after\n"].concat());
    // The file offset is shared: later writes to the descriptor follow the export.
    let between = shell(
        "exec 3> other; echo before >&3; EXPORT /dev/fd/3 > answer; echo after >&3; cat other",
    );
    assert_eq!(between.stdout, appended.stdout);
    shell("EXPORT /dev/null | grep /dev/null");
    shell(
        "echo it > other; ! EXPORT /dev/fd/3 3< other 2> said; grep 'for reading only' said; grep it other",
    );
}

#[test]
fn export_into_a_closed_pipe_succeeds() {
    let server = SERVERS.newest();
    for number in 0..8 {
        tool(server, ["put", &format!("pipe/{number}")])
            .stdin("0123456789\n".repeat(20_000))
            .run()
            .expect(0);
    }
    let mut export = Running::start(tool(server, words("export --prefix pipe/")));
    export.byte();
    assert_eq!(export.close_stdout(), (0, String::new()));
}

#[test]
fn failed_export_leaves_no_file() {
    let server = SERVERS.newest();
    let value = "v".repeat(20_000);
    tool(server, ["put", "full/a"]).stdin(value).run().expect(0);
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let file = folder.path().join("keys");
    // A limit for the file size, in place of a full disk.
    let program = env!("CARGO_BIN_EXE_etcdtool");
    let line =
        format!("trap '' XFSZ; ulimit -f 8; {program} export --prefix full/ {}", file.display());
    let full = Program::new("sh", ["-c", &line]).at(server).run().expect(1);
    let error = "the incomplete file was removed\n  cause: file too large\n";
    assert!(full.stderr_text().contains(error), "{full}");
    assert_eq!(folder.path().read_dir().unwrap().count(), 0);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn interrupted_export_keeps_the_old_file() {
    let server = SERVERS.newest();
    for number in 0..20 {
        tool(server, ["put", &format!("half/{number:02}")])
            .stdin(vec![b'v'; 100_000])
            .run()
            .expect(0);
    }
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let file = folder.path().join("keys");
    std::fs::write(&file, "old").unwrap();
    let export = |target: &str| {
        let passed = Arc::new(AtomicUsize::new(0));
        let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
            match passed.fetch_add(chunk.len(), Ordering::SeqCst) {
                0..1_000_000 => Action::Forward,
                _ => Action::Disconnect,
            }
        });
        let line = format!("export --prefix half/ --command-timeout 1s {target}");
        offline(words(&line)).env("ETCDTOOL_ENDPOINTS", proxy.endpoint()).run()
    };
    let failed = export(&file.display().to_string());
    assert_ne!(failed.code, 0, "{failed}");
    assert_eq!(std::fs::read(&file).unwrap(), b"old");
    assert_eq!(folder.path().read_dir().unwrap().count(), 1);
    // On stdout, the last line with the checksum is missing.
    let cut_off = export("");
    assert_ne!(cut_off.code, 0, "{}", cut_off.stderr_text());
    assert!(cut_off.stdout.len() > 100_000, "{}", cut_off.stderr_text());
    assert!(!cut_off.stdout_text().contains("\n{\"keys\":"));
}

#[test]
fn file_name_as_the_prefix_is_refused() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let export = |line: &str| {
        let line = format!("export {line}");
        tool(server, words(&line)).in_folder(folder.path()).run()
    };
    for prefix in ["swapped", "swapped/"] {
        let refused = export(&format!("{prefix} --prefix keys.jsonl")).expect(2);
        let command = format!("etcdtool export --prefix {prefix} keys.jsonl");
        assert!(refused.stderr_text().contains(&command), "{refused}");
    }
    export("a --prefix keys.json").expect(2);
    assert_eq!(folder.path().read_dir().unwrap().count(), 0);
    run(server, "put stored.jsonl x").expect(0);
    for line in ["b --prefix stored.jsonl", "c --prefix none", "d.jsonl --prefix none.jsonl"] {
        assert_eq!(export(line).expect(0).stderr_text(), "");
    }
}

#[test]
#[ignore = "full: size"]
fn value_is_in_base64_if_its_line_would_be_too_long_for_import() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-request-bytes=33554432"]);
    let folder = tempfile::tempdir().unwrap();
    let program = |line: &str| {
        tool(&server, words(&format!("{line} --command-timeout 60s"))).in_folder(folder.path())
    };
    // JSON needs six bytes for each zero, so only the second line exceeds 64 MiB.
    program("put fits").stdin(vec![0; 11_100_000]).run().expect(0);
    program("put large").stdin(vec![0; 11_200_000]).run().expect(0);

    assert_eq!(stderr_of(program("export all.jsonl --quiet"), 0), "");
    let export = std::fs::read_to_string(folder.path().join("all.jsonl")).unwrap();
    let in_base64 = Vec::from_iter(export.lines().map(|line| line.contains("\"value_base64\"")));
    assert_eq!(in_base64, [false, false, true, false]);
    program("diff all.jsonl").run().expect(0);
}
