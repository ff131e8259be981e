//! Backups that are compressed, come from a pipe, or are something else.

use std::io::Write;

use serde_json::Value;

use super::zip::{ZipStyle, zipped};
use super::{Folder, SERVERS, save};
use crate::support::{Finished, compressed, offline, offline_line, put, run, tool, words};

/// Runs a command that reads a backup, from a file or from standard input.
fn read(line: &str, content: &[u8], flags: &str, is_piped: bool) -> Finished {
    let folder = Folder::new();
    let path = folder.path("backup");
    std::fs::write(&path, content).unwrap();
    let path = if is_piped { "-" } else { path.to_str().unwrap() };
    let program = offline(words(line).chain([path]).chain(words(flags)));
    if is_piped { program.stdin(content.to_vec()).run() } else { program.run() }
}

#[test]
#[ignore = "slow: many cases"]
fn compressed_backups_are_read_directly() {
    let server = SERVERS.newest();
    run(server, "put compressed yes").expect(0);
    // Incompressible data, of which a decompressor returns the first part.
    let mut random = vec![0; 300_000];
    fastrand::Rng::with_seed(1).fill(&mut random);
    tool(server, ["put", "random"]).stdin(random).run().expect(0);
    let folder = Folder::new();
    let file = folder.path("backup.db");
    save(server, &file, "").run().expect(0);
    let content = std::fs::read(&file).unwrap();
    let status = |content: &[u8], is_piped| {
        let mut status = read("snapshot status", content, "-o json", is_piped).expect(0).json();
        status["file"] = Value::Null;
        status
    };
    let expected = status(&content, false);
    assert_eq!(status(&content, true), expected);
    for (kind, content) in compressed("backup.db", &content) {
        for is_piped in [false, true] {
            assert_eq!(status(&content, is_piped), expected, "{kind}");
            read("snapshot check", &content, "", is_piped).expect(0);
            let value = read("get compressed --raw --from", &content, "", is_piped);
            assert_eq!(value.expect(0).stdout, b"yes", "{kind}");
            let data = folder.path(&format!("{kind}-{is_piped}"));
            let flags = format!("--data-dir {}", data.display());
            read("snapshot restore", &content, &flags, is_piped).expect(0);
            let restored = ["snapshot", "status", data.to_str().unwrap(), "-o", "json"];
            let restored = offline(restored).run().expect(0).json();
            assert_eq!(restored["keys"], expected["keys"]);
        }
        let part = &content[..content.len() * 9 / 10];
        let damaged = read("snapshot check", part, "", false).expect(6);
        assert!(damaged.stderr_text().contains("salvage"), "{damaged}");
        let keys = folder.path(&format!("{kind}.jsonl"));
        let salvaged = read("snapshot salvage", part, keys.to_str().unwrap(), true);
        assert!(salvaged.stderr_text().contains("reading the part before that"), "{salvaged}");
    }
}

#[test]
fn other_files_are_named_with_the_next_command() {
    let answer = b"<?xml version=\"1.0\"?>\n<Error><Code>AccessDenied</Code><Message>Request has expired</Message></Error>";
    for (content, expected) in [
        (&b""[..], "it is empty"),
        (answer, "AccessDenied: Request has expired"),
        (b"not a backup\n", "it is text that begins with not a backup"),
    ] {
        for line in ["snapshot status", "snapshot check", "snapshot restore", "count --from"] {
            let refused = read(line, content, "", false).expect(6);
            assert!(refused.stderr_text().contains(expected), "{refused}");
            assert!(!refused.stderr_text().contains("salvage"), "{refused}");
        }
    }
}

/// A snapshot with an object of Kubernetes.
fn backup() -> Vec<u8> {
    let server = SERVERS.newest();
    let object =
        r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"b","namespace":"a"}}"#;
    put(server, "/registry/configmaps/a/b", object);
    let folder = Folder::new();
    let file = folder.path("backup.db");
    save(server, &file, "").run().expect(0);
    std::fs::read(file).unwrap()
}

#[test]
fn intact_archives_are_read() {
    let backup = backup();
    let (snapshot, state) = (("backup/monday", &*backup), ("monday.rkestate", &b"{}"[..]));
    let attributes = ("__MACOSX/._monday", &b"\0\x05\x16\x07"[..]);
    let mut archives = Vec::new();
    for style in [ZipStyle::Streamed, ZipStyle::Streamed64, ZipStyle::Stored64] {
        archives.push(zipped(style, &[snapshot, state]));
        archives.push(zipped(style, &[("backup/", b""), state, snapshot, attributes]));
    }
    let mut long = zstd::Encoder::new(Vec::new(), 1).unwrap();
    long.window_log(28).unwrap();
    long.write_all(&backup).unwrap();
    archives.push(long.finish().unwrap());
    let gzip = |content| compressed("", content)[0].1.clone();
    let (first, second) = backup.split_at(1000);
    archives.push([gzip(first), gzip(second)].concat());
    for archive in archives {
        for is_piped in [false, true] {
            let checked = read("snapshot check", &archive, "", is_piped).expect(0);
            assert!(checked.stdout_text().ends_with("no damage\n"), "{checked}");
        }
    }
}

#[test]
fn unsupported_archives_are_not_called_damaged() {
    let backup = backup();
    let changed = |place: usize, byte| {
        let mut archive = zipped(ZipStyle::Stored64, &[("a", &backup)]);
        archive[place] = byte;
        archive
    };
    for (content, code, expected) in [
        (zipped(ZipStyle::Streamed, &[("a", &backup), ("b", &backup)]), 1, "several files"),
        (changed(6, 1), 1, "encrypted"),
        (changed(8, 12), 1, "unusual format"),
        ([compressed("a", &backup)[0].1.clone(), vec![0; 300]].concat(), 1, "`gzip -d`"),
        ([compressed("a", &backup)[0].1.clone(), vec![0]].concat(), 1, "`gzip -d`"),
        (b"BZh91AY&SY".to_vec(), 1, "bzip2 -dc"),
        // A frame of zstd that needs a dictionary.
        (b"\x28\xb5\x2f\xfd\x21\x07\x01\x09\0\0a".to_vec(), 1, "unsupported format"),
        (changed(5000, 0xAB), 6, "the archive is damaged"),
        (zipped(ZipStyle::Streamed, &[("a", b"{}")]), 6, "without a snapshot"),
    ] {
        let refused = read("snapshot check", &content, "", false).expect(code);
        assert!(refused.stderr_text().contains(expected), "{refused}");
    }
}

#[test]
fn snapshot_that_ends_within_its_checksum_is_damaged() {
    let backup = backup();
    for missing in [1, 10, 31] {
        let cut = read("snapshot check", &backup[..backup.len() - missing], "", false);
        assert!(cut.expect(6).stdout_text().contains("in the middle of its checksum"));
    }
}

#[test]
fn new_volume_counts_as_empty() {
    let (backup, folder) = (backup(), Folder::new());
    let members = "--members a=http://127.0.0.1:1,b=http://127.0.0.1:2 --into";
    for (name, flags, written) in [("one", "--data-dir", "member"), ("all", members, "b/member")] {
        let volume = folder.path(name);
        std::fs::create_dir_all(volume.join("lost+found")).unwrap();
        let flags = format!("{flags} {}", volume.display());
        read("snapshot restore", &backup, &flags, false).expect(0);
        assert!(volume.join(written).is_dir() && volume.join("lost+found").is_dir());
        read("snapshot restore", &backup, &flags, false).expect(2);
    }
}

#[test]
fn pipe_is_read_only_once() {
    let (backup, folder) = (backup(), Folder::new());
    std::fs::write(folder.path("backup.db"), &backup).unwrap();
    for line in [
        "kube du --from FILE",
        "kube check --from FILE",
        "kube get cm -A --from FILE",
        "kube encryption --from FILE",
        "du --from FILE --since FILE",
        "count /registry --from FILE",
        "export --prefix a.json keys --from FILE",
        "undelete /registry --from FILE",
        "diff FILE backup.db",
    ] {
        let run = |file: &str| {
            let program = offline_line(&line.replace("FILE", file)).at(SERVERS.newest());
            let program = program.in_folder(&folder.path(""));
            let finished = program.stdin(backup.clone()).run();
            assert!(!finished.stderr_text().contains("it is empty"), "{finished}");
            (finished.code, finished.stderr_text().contains("--prefix"))
        };
        assert_eq!(run("-"), run("backup.db"), "{line}");
    }
    offline_line("diff - -").run().expect(2);
}
