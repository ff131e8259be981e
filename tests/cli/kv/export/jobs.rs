//! `export --jobs`: several files, written in parallel.

use std::os::unix::fs::PermissionsExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use rustix::process::Signal;
use serde_json::Value;

use super::{SERVERS, parse};
use crate::support::{
    Action, Cluster, Program, Proxy, Running, offline, run, scratch, tool, wait_for, words,
};

/// Writes many keys with one import.
fn put_all(server: &Cluster, pairs: impl Iterator<Item = (String, String)>) {
    let line = |(key, value)| serde_json::json!({"key": key, "value": value}).to_string() + "\n";
    let import = tool(server, ["import", "-"]);
    import.stdin(pairs.map(line).collect::<String>()).run().expect(0);
}

/// Checks the headers of the files; returns all lines of keys, and their number in each file.
fn join(parts: &[Vec<u8>], whole: &Value) -> (Vec<String>, Vec<usize>) {
    let (mut all, mut sizes) = (Vec::new(), Vec::new());
    let mut start = whole["range"]["key"].clone();
    for (number, part) in (1..).zip(parts) {
        let (first, keys, last) = parse(part);
        let place = serde_json::json!({"number": number, "of": parts.len()});
        assert_eq!(first["part"], place);
        // The ranges have no gaps.
        assert_eq!(first["range"]["key"], start, "{first}");
        start = first["range"]["range_end"].clone();
        for same in ["cluster_id", "revision", "server_version", "leases"] {
            assert_eq!(first[same], whole[same]);
        }
        assert_eq!(last["keys"], keys.len());
        sizes.push(keys.len());
        all.extend(keys.into_iter().map(str::to_owned));
    }
    assert_eq!(start, whole["range"]["range_end"]);
    (all, sizes)
}

#[test]
fn export_jobs_write_all_keys_in_order() {
    SERVERS.each(|server| {
        let numbered = (0..300).map(|number| format!("parts/n/{number:05}"));
        let odd = ["parts/a", "parts/\u{e9}", "parts/n", "parts/ ", "parts/z"];
        let keys = numbered.chain(odd.map(str::to_owned));
        put_all(server, keys.map(|key| (key, "v".to_owned())));
        let single = run(server, "export --prefix parts/").expect(0).stdout;
        let (whole, keys, _) = parse(&single);
        // A later key is in no file.
        run(server, "put parts/n/00000/later x").expect(0);
        let folder = tempfile::tempdir_in(scratch()).unwrap();
        let at = |name: &str| folder.path().join(name);
        let revision = &whole["revision"];
        for (name, jobs, end) in [("a.b.jsonl.zst", 4, ".jsonl.zst"), ("a.b.jsonl", 3, ".jsonl")] {
            let file = at(name);
            let line = format!(
                "export --prefix parts/ --rev {revision} --jobs {jobs} {} -o json",
                file.display()
            );
            let answer = run(server, &line).expect(0).json();
            crate::conventions::schema::check("export-jobs", &answer);
            assert_eq!(answer["keys"], 305, "{answer}");
            let parts: Vec<_> = (1..=jobs)
                .map(|number| {
                    let path = at(&format!("a.b.{number}-of-{jobs}{end}"));
                    assert_eq!(path.metadata().unwrap().permissions().mode() & 0o777, 0o600);
                    let bytes = std::fs::read(&path).unwrap();
                    match end {
                        ".jsonl" => bytes,
                        _ => zstd::decode_all(&*bytes).unwrap(),
                    }
                })
                .collect();
            let (all, sizes) = join(&parts, &whole);
            assert_eq!(all, keys);
            let share = 305 / jobs;
            assert!(sizes.iter().all(|size| size.abs_diff(share) <= share / 4), "{sizes:?}");
            assert!(!file.exists());
        }
        // There are no empty files.
        for (prefix, files) in [("parts/a", 1), ("parts/none", 1), ("parts/n/0000", 8)] {
            let few = at("few");
            let line = format!("export --prefix {prefix} --jobs 8 {} -o jsonl", few.display());
            let written = run(server, &line).expect(0);
            assert_eq!(written.stdout_text().lines().count(), files, "{written}");
            assert!(at(&format!("few.1-of-{files}")).exists(), "{written}");
        }
    });
}

#[test]
fn interrupted_export_jobs_leave_no_files() {
    let server = SERVERS.newest();
    let keys = (0..40).map(|number| (format!("held/{number:02}"), "v".repeat(100_000)));
    put_all(server, keys);
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let files = || {
        let files = folder.path().read_dir().unwrap();
        files.map(|file| file.unwrap().metadata().map_or(0, |file| file.len()))
    };
    let export = || {
        let passed = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&passed);
        let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
            match counter.fetch_add(chunk.len(), Ordering::SeqCst) {
                0..3_000_000 => Action::Forward,
                _ => Action::Hold,
            }
        });
        let file = folder.path().join("keys");
        let line = format!("export --prefix held/ --jobs 2 {}", file.display());
        let export = offline(words(&line)).env("ETCDTOOL_ENDPOINTS", proxy.endpoint());
        let running = Running::start(export);
        wait_for("the first bytes", || passed.load(Ordering::SeqCst) > 3_000_000);
        running
    };
    let (code, stdout, stderr) = export().signal(Signal::INT);
    assert_eq!((code, stdout.as_str()), (130, ""));
    let message = "keys was not written; run the same command again";
    assert!(stderr.contains(message), "{stderr}");
    assert_eq!(files().count(), 0);
    // A limit for the file size, in place of a full disk.
    let keys = folder.path().join("keys");
    let line = format!(
        "ulimit -f 500; exec {} export --prefix held/ --jobs 2 {}",
        env!("CARGO_BIN_EXE_etcdtool"),
        keys.display()
    );
    let full = Program::new("sh", ["-c", &line]).at(server).run().expect(1);
    let error = full.stderr_text();
    assert!(error.contains("-of-2 failed; the incomplete file was removed"), "{error}");
    assert!(!error.contains("os error"), "{error}");
    assert_eq!(files().count(), 0);
    // A killed process cannot remove its files, but they have temporary names.
    export().signal(Signal::KILL);
    let names = folder.path().read_dir().unwrap();
    let names: Vec<_> =
        names.map(|file| file.unwrap().file_name().into_string().unwrap()).collect();
    assert!(names.iter().all(|name| name.ends_with(".part")), "{names:?}");
}
