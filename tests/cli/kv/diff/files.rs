//! Files in the formats of `import` as sources.

use super::SERVERS;
use crate::support::{put, tool, words};

#[test]
fn files_of_import_are_compared() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(server, words(line)).in_folder(folder.path());
    let write = |name: &str, text: &[u8]| std::fs::write(folder.path().join(name), text).unwrap();
    put(server, "git/a", "1");
    put(server, "git/b", "2");
    here("export --prefix git/ keys.jsonl.zst").run().expect(0);
    here("del git/a").run().expect(0);
    put(server, "git/b", "3");
    put(server, "git/c", "4");
    let yaml = b"\xef\xbb\xbfgit:\r\n  b: 2\r\n  a: 1\r\nother: 5\r\n";
    write("keys.yaml", yaml);
    write("keys.csv", b"Name,Wert\ngit/b,\xe4\ngit/b,2\ngit/a,1\n");
    for source in [
        "keys.yaml",
        "keys.jsonl.zst",
        "keys.csv --columns key=Name,value=Wert --encoding latin1",
        "- --format tree",
        "-",
    ] {
        let diff = here(&format!("diff {source} --prefix git/")).stdin(yaml);
        let shown = diff.run().expect(5);
        assert_eq!(shown.stdout_text(), "- git/a\n~ git/b\n+ git/c\n", "{source}");
    }
    let all = here("diff keys.yaml --summary").run().expect(5);
    assert!(all.stderr_text().contains("--prefix"), "{all}");
    let files = here("diff keys.yaml keys.jsonl.zst --prefix git/");
    files.run().expect(0);

    here("snapshot save keys.db").run().expect(0);
    here("snapshot save keys.db.zst").run().expect(0);
    for (name, code) in [("keys.jsonl.zst", 5), ("keys.db", 0), ("keys.db.zst", 0)] {
        let bytes = std::fs::read(folder.path().join(name)).unwrap();
        here("diff - --prefix git/").stdin(bytes).run().expect(code);
    }
    let columns = here("diff - --prefix git/b -q").stdin("key,value,Remarks\ngit/b,3,5\n");
    let warned = columns.run().expect(0);
    assert!(warned.stderr_text().contains("Remarks"), "{warned}");
    write("download.db", b"<html>Not found");
    here("diff download.db").run().expect(6);

    // Equal keys before a mistake are no success.
    write("broken.yaml", b"git:\n  b: 3\n  c: 4\n  d: [\n");
    here("diff broken.yaml --prefix git/").run().expect(1);
    let export = here("export --prefix git/").run().expect(0);
    let (cut, _) = export.stdout_text().rsplit_once("{\"keys\"").unwrap();
    write("cut.jsonl", cut.as_bytes());
    here("diff cut.jsonl --prefix git/").run().expect(1);
}

#[test]
fn wrong_prefix_and_empty_file_are_named() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(server, words(line)).in_folder(folder.path()).run();
    std::fs::write(folder.path().join("keys.yaml"), "typo/a: 1\n").unwrap();
    std::fs::write(folder.path().join("empty.yaml"), "").unwrap();
    put(server, "typo/live/a", "1");
    for (line, code, message) in [
        ("keys.yaml --prefix /typo/", 5, "--new-prefix"),
        ("keys.yaml --prefix typo/none/", 0, r#"{"warning":"neither source"#),
        ("keys.yaml --prefix typo/live/", 5, r#"{"warning":"the file has no"#),
        ("empty.yaml", 1, "the file is empty"),
    ] {
        let shown = here(&format!("diff {line} -o json")).expect(code);
        assert!(shown.stderr_text().contains(message), "{shown}");
    }
}

#[test]
fn keys_of_a_tree_outside_of_the_prefix_are_counted() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("w.yaml"), "indent:\n  a: 1\nnew: 5\n").unwrap();
    for command in ["import --dry-run", "import", "import --prune", "diff"] {
        let line = format!("{command} w.yaml --prefix indent/");
        let done = tool(server, words(&line)).in_folder(folder.path()).run().expect(0);
        let warnings = done.stderr_text().matches("leaves out 1 key ('new')");
        assert_eq!(warnings.count(), 1, "{done}");
    }
}

#[test]
fn unusual_text_is_not_taken_for_a_damaged_snapshot() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(server, words(line)).in_folder(folder.path()).run();
    let write = |name: &str, text: &[u8]| std::fs::write(folder.path().join(name), text).unwrap();

    for name in ["sheet.csv", "sheet"] {
        write(name, b"key,value\r\nodd/city,Z\xfcrich\r\n");
        let refused = here(&format!("diff {name} --prefix odd/")).expect(1);
        assert!(refused.stderr_text().contains("--encoding"), "{refused}");
    }
    write("colors", b"key,value\nodd/banner,\x1b[32mopen\n");
    here("import colors").expect(0);
    here("diff colors --prefix odd/").expect(0);
    write("zero.csv", b"key,value\nodd/banner,a\0b\n");
    let refused = here("diff zero.csv --prefix odd/").expect(1);
    assert!(refused.stderr_text().contains("NUL"), "{refused}");

    let rows = String::from_iter((0..1000).map(|number| format!("odd/{number},Bern\n")));
    let compressed = zstd::encode_all(rows.as_bytes(), 0).unwrap();
    write("half.csv.zst", &compressed[..compressed.len() / 2]);
    let refused = here("diff half.csv.zst --prefix odd/").expect(6);
    assert!(refused.stderr_text().contains("incomplete"), "{refused}");

    here("snapshot save good.db").expect(0);
    let mut snapshot = std::fs::read(folder.path().join("good.db")).unwrap();
    write("snapshot.txt", &snapshot);
    here("diff snapshot.txt --prefix odd/").expect(0);
    for filler in [0, 0xfc] {
        snapshot[..8192].fill(filler);
        write("monday", &snapshot);
        let refused = here("diff monday --prefix odd/").expect(6);
        assert!(refused.stderr_text().contains("damaged"), "{refused}");
    }
}
