//! Encodings, line ends and CSV dialects of editors, spreadsheets and shells.

use super::{SERVERS, import, import_text, state};
use crate::support::{compressed, run, tool};

fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn import_reads_every_encoding_and_line_end() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let crlf = "saved/a\r\nZ\u{fc}rich\r\n";
    let marked = format!("\u{feff}{crlf}");
    let latin_1 = b"saved/a\nZ\xfcrich\n".to_vec();
    for (name, content, flags) in [
        ("crlf", crlf.into(), "--format lines"),
        ("mark", marked.clone().into(), "--format lines"),
        ("little", utf_16(&marked, u16::to_le_bytes), "--format lines"),
        ("big", utf_16(&marked, u16::to_be_bytes), "--format lines"),
        ("latin1", latin_1, "--format lines --encoding latin1"),
        ("a.csv", "\u{feff}Key;Value\r\nsaved/a;Z\u{fc}rich\r\n".into(), ""),
        ("b.csv", utf_16("\u{feff}key\tvalue\r\nsaved/a\tZ\u{fc}rich\r\n", u16::to_le_bytes), ""),
        (
            "c.csv",
            "Name,Setting,Note\nsaved/a,Z\u{fc}rich,x\n".into(),
            "--columns key=Name,value=Setting",
        ),
        ("a.json", "\u{feff}{\"saved\": {\"a\": \"Z\u{fc}rich\"}}\r\n".into(), ""),
        ("a.jsonl", "\u{feff}{\"key\":\"saved/a\",\"value\":\"Z\u{fc}rich\"}\r\n".into(), ""),
    ] {
        let file = folder.path().join(name);
        std::fs::write(&file, &content).unwrap();
        import(server, &file, flags).expect(0);
        let value = run(server, "get saved/ --prefix").expect(0);
        assert_eq!(value.stdout_text(), "saved/a\nZ\u{fc}rich\n", "{name}");
        run(server, "del saved/ --prefix").expect(0);
    }
    for (kind, content) in compressed("a", marked.as_bytes()) {
        let piped = tool(server, ["import", "-", "--format", "lines"]);
        piped.stdin(content).run().expect(0);
        assert_eq!(state(server, "saved/").len(), 1, "{kind}");
        run(server, "del saved/ --prefix").expect(0);
    }
}

#[test]
fn export_saved_again_by_an_editor_is_accepted() {
    let server = SERVERS.newest();
    run(server, "put resaved/a 1").expect(0);
    let export = run(server, "export --prefix resaved/").expect(0);
    let text = format!("\u{feff}{}", export.stdout_text().replace('\n', "\r\n"));
    import_text(server, &text, "").expect(0);
}

#[test]
fn incomplete_input_is_reported_with_a_hint() {
    let server = SERVERS.newest();
    run(server, "put incomplete/a 1").expect(0);
    let export = run(server, "export --prefix incomplete/").expect(0);
    let (text, _) = export.stdout_text().trim_end().rsplit_once('\n').unwrap();
    let refused = import_text(server, &format!("{text}\n"), "--keep-going").expect(1);
    let hint = "hint: the keys up to that point were written; ";
    assert!(refused.stderr_text().contains(hint), "{refused}");
}

#[test]
fn refused_file_has_a_hint_with_the_missing_flag() {
    let server = SERVERS.newest();
    for (content, flags, hint) in [
        (
            &b"refused/a\nZ\xfcrich\n"[..],
            "--format lines",
            "line 2: its value is not UTF-8 text: specify its encoding, for example --encoding windows-1252",
        ),
        (b"key,value\nrefused/a,Z\xfcrich\n", "--format csv", "--encoding windows-1252"),
        (b"key,value,ttl\nrefused/a,1,60\n", "--format csv", "--columns key=key,value=value"),
        (
            b"key,value\nrefused/a,\"hello\nb,\"x\"\n",
            "--format csv",
            "line 2: a quote in this row is unclosed or misplaced",
        ),
        (b"BZh91AY&SY", "", "bzip2 -dc | etcdtool import -"),
    ] {
        let line = format!("import - {flags}");
        let refused = tool(server, line.split_whitespace()).stdin(content).run().expect(1);
        assert!(refused.stderr_text().contains(hint), "{refused}");
        assert!(state(server, "refused/").is_empty());
    }
}
