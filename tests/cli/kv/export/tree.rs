//! Exports as a tree, which `import` reads back exactly.

use super::SERVERS;
use crate::support::{put, run, stdout_of, tool, words, write_keys};

#[test]
fn tree_is_nested_and_readable() {
    let server = SERVERS.newest();
    for (key, value) in [
        ("db", "on"),
        ("db/port", "5432"),
        ("web/motd", "one\n\ntwo\n"),
        ("web/route", r#"{"a":1}"#),
    ] {
        let key = format!("/nested/{key}").into_bytes();
        write_keys(server, [key].into_iter(), value.as_bytes());
    }
    let yaml = r#"/nested:
  db: "on"
  db/port: 5432
  web:
    motd: |
      one

      two
    route: '{"a":1}'
"#;
    assert_eq!(stdout_of(server, "export --prefix /nested/ -o yaml"), yaml);
    let json = run(server, "export --prefix /nested/ --format json").expect(0);
    assert_eq!(json.json()["/nested"]["web"]["motd"], "one\n\ntwo\n");
    assert_eq!(stdout_of(server, "export --prefix /none/ -o yaml"), "{}\n");
}

#[test]
fn text_that_other_programs_would_rewrite_has_quotes() {
    let server = SERVERS.newest();
    let rewritten = "no|Y|OFF|True|007|1.10|1e3|12:30|0x1F|0o17|0b1|1_000|1,000|2001-1-2|2001-12-14T21:59:43Z|12345678901234567";
    let kept = "0|5432|30s|512Mi|1st|none|v1.10";
    let texts = |list: &'static str, is_quoted| list.split('|').map(move |it| (it, is_quoted));
    let all: Vec<_> = texts(rewritten, true).chain(texts(kept, false)).collect();
    for text in all.iter().map(|(text, _)| *text).chain(["true"]) {
        write_keys(server, [format!("quoted/{text}").into_bytes()].into_iter(), text.as_bytes());
    }
    let tree = stdout_of(server, "export --prefix quoted/ -o yaml");
    assert!(tree.contains("  \"true\": true\n"), "{tree}");
    let list = stdout_of(server, "get quoted/ --prefix -o yaml");
    for (text, is_quoted) in all {
        let quote = if is_quoted { "\"" } else { "" };
        let line = format!("  {quote}{text}{quote}: {quote}{text}{quote}\n");
        assert!(tree.contains(&line), "{line}{tree}");
        // Only Ruby reads a number with a comma.
        let is_bare = list.contains(&format!("value: {text}\n"));
        assert!(!is_quoted || !is_bare || text == "1,000", "{text}: {list}");
    }
}

#[test]
fn tree_is_imported_as_the_same_keys_and_values() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(server, words(line)).in_folder(folder.path()).run();
    let texts = "|null|~|1.10|true|-|- a|a: b|a:|a #b|#|<<|*a|&a|!a|%|---|...|[]|{}|'|\"|\\|'\"| a|a |\t|\n|\
                 a\n|a\n\n|\na\nb| a\nb|a\n b\n#c\n---|a \nb|a\r\nb\r\n|\0|\x7f|\u{85}|\u{a0}|\u{2028}|\u{feff}|\
                 “a”|é日本😀|/|//|a|a/|a//b|a/b|a/b/c|a-b|/*";
    for text in texts.split('|') {
        // As a name, as a directory, and as a value.
        let keys = ["same/{}", "same/in/{}/x"].map(|key| key.replace("{}", text).into_bytes());
        write_keys(server, keys.into_iter(), text.as_bytes());
    }
    let deep = format!("same/{}end", "d/".repeat(2000));
    put(server, &deep[..600], "deep");
    let round_trip = |file: &str, flags: &str| {
        let content = || here("get same/ --prefix --null").expect(0).stdout;
        let before = content();
        here(&format!("export --prefix same/ {file} {flags}")).expect(0);
        here("del same/ --prefix").expect(0);
        let imported = here(&format!("import {file}")).expect(0);
        assert_eq!(imported.stderr_text(), "format: tree\n");
        assert_eq!(content(), before, "{file}");
        here(&format!("diff {file} --prefix same/")).expect(0);
    };
    round_trip("same.json", "--format json");
    write_keys(server, [b"same/\xff/\xfe".to_vec()].into_iter(), b"\x00\xff");
    round_trip("same.yaml", "");
    round_trip("same.yml.zst", "");

    let refused = here("export --prefix same/ binary.json --format json").expect(1);
    assert!(refused.stderr_text().contains(r"'same/\xff/\xfe'"), "{refused}");
    // YAML limits the length of names.
    put(server, &deep, "deep");
    let refused = here("export --prefix same/ deep.yaml").expect(1);
    assert!(refused.stderr_text().contains("cannot hold 'same/d/d/"), "{refused}");
    assert_eq!(folder.path().read_dir().unwrap().count(), 3);
}

#[test]
fn tree_that_looks_like_another_format_is_refused() {
    let server = SERVERS.newest();
    put(server, "apiVersion", "v1");
    put(server, "kind", "Pod");
    let refused = run(server, "export --match {apiVersion,kind} -o yaml").expect(1);
    assert!(refused.stderr_text().contains("'apiVersion'"), "{refused}");
    assert!(refused.stdout.is_empty(), "{refused}");
}
