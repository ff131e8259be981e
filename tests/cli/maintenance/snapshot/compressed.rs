//! Backups that are compressed, come from a pipe, or are something else.

use serde_json::Value;

use super::{Folder, SERVERS, save};
use crate::support::{Finished, compressed, offline, run, tool, words};

/// Runs a command that reads a backup, from a file or from standard input.
fn read(line: &str, content: &[u8], flags: &str, is_piped: bool) -> Finished {
    let folder = Folder::new();
    let path = folder.path("backup");
    std::fs::write(&path, content).unwrap();
    let path = if is_piped {
        "-"
    } else {
        path.to_str().unwrap()
    };
    let program = offline(words(line).chain([path]).chain(words(flags)));
    if is_piped {
        program.stdin(content.to_vec()).run()
    } else {
        program.run()
    }
}

#[test]
fn compressed_backups_are_read_directly() {
    let server = SERVERS.newest();
    run(server, "put compressed yes").expect(0);
    // Incompressible data, of which a decompressor returns the first part.
    let mut random = vec![0; 300_000];
    fastrand::Rng::with_seed(1).fill(&mut random);
    tool(server, ["put", "random"])
        .stdin(random)
        .run()
        .expect(0);
    let folder = Folder::new();
    let file = folder.path("backup.db");
    save(server, &file, "").run().expect(0);
    let content = std::fs::read(&file).unwrap();
    let status = |content: &[u8], is_piped| {
        let mut status = read("snapshot status", content, "-o json", is_piped)
            .expect(0)
            .json();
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
        assert!(
            salvaged
                .stderr_text()
                .contains("reading the part before that"),
            "{salvaged}"
        );
    }
}

#[test]
fn other_files_are_named_with_the_next_command() {
    let answer = b"<?xml version=\"1.0\"?>\n<Error><Code>AccessDenied</Code><Message>Request has expired</Message></Error>";
    for (content, expected) in [
        (&b""[..], "it is empty"),
        (b"BZh91AY&SY", "bzip2 -dc"),
        (answer, "AccessDenied: Request has expired"),
        (
            b"not a backup\n",
            "it is text that begins with not a backup",
        ),
    ] {
        for line in [
            "snapshot status",
            "snapshot check",
            "snapshot restore",
            "count --from",
        ] {
            let refused = read(line, content, "", false).expect(6);
            assert!(refused.stderr_text().contains(expected), "{refused}");
            assert!(!refused.stderr_text().contains("salvage"), "{refused}");
        }
    }
}
