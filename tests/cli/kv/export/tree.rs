//! Exports as a tree, which `import` reads back exactly, and YAML that `import` refuses.

use super::SERVERS;
use crate::support::{put, run, stderr_of, stdout_of, tool, words, write_keys};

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
  db/port: "5432"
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
    let rewritten = "no|Y|OFF|True|007|1.10|1e3|12:30|0x1F|0o17|0b1|1_000|5432|true|2001-1-2|2001-12-14T21:59:43Z|12345678901234567";
    let kept = "30s|512Mi|1st|none|v1.10";
    let texts = |list: &'static str, is_quoted| list.split('|').map(move |it| (it, is_quoted));
    let all: Vec<_> = texts(rewritten, true).chain(texts(kept, false)).collect();
    for text in all.iter().map(|(text, _)| *text) {
        write_keys(server, [format!("quoted/{text}").into_bytes()].into_iter(), text.as_bytes());
    }
    let tree = stdout_of(server, "export --prefix quoted/ -o yaml");
    let list = stdout_of(server, "get quoted/ --prefix -o yaml");
    for (text, is_quoted) in all {
        let quote = if is_quoted { "\"" } else { "" };
        let line = format!("  {quote}{text}{quote}: {quote}{text}{quote}\n");
        assert!(tree.contains(&line), "{line}{tree}");
        assert!(list.contains(&format!("value: {quote}{text}{quote}\n")), "{text}: {list}");
    }
}

#[test]
fn tree_is_imported_as_the_same_keys_and_values() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(server, words(line)).in_folder(folder.path()).run();
    let texts = "|null|~|1.10|true|-|- a|a: b|a:|a #b|#|<<|*a|&a|!a|%|---|...|[]|{}|'|\"|\\|'\"| a|a |\t|\n|\
                 a\n|a\n\n|\na\nb| a\nb|a\n b\n#c\n---|a \nb|a\r\nb\r\n|\0|\x7f|\u{85}|\u{a0}|\u{2028}|\u{feff}|\
                 “a”|é日本😀|/|//|a|a/|a//b|a/b|a/b/c|a-b|/*|//a|“a|\ta\n\tb\n";
    for text in texts.split('|') {
        // As a name, as a directory, and as a value.
        let keys = ["same/{}", "same/in/{}/x"].map(|key| key.replace("{}", text).into_bytes());
        write_keys(server, keys.into_iter(), text.as_bytes());
    }
    let deep = format!("same/{}end", "d/".repeat(2000));
    // YAML needs another notation for a name of this length.
    put(server, &deep, "deep");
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
    assert_eq!(folder.path().read_dir().unwrap().count(), 3);
}

#[test]
fn yaml_of_a_tree_and_of_get_suits_editors_and_other_parsers() {
    let server = SERVERS.newest();
    let long = "word ".repeat(40) + "end";
    for (value, written) in [
        // libyaml refuses a block that begins with a tab, unless its indentation is given.
        ("\ta\n\tb\n", "|2\n"),
        ("a \nb", r#""a \nb""#),
        ("“a”", "\"“a”\""),
        (&long, &long),
    ] {
        write_keys(server, [b"styled/value".to_vec()].into_iter(), value.as_bytes());
        for line in ["export --prefix styled/ -o yaml", "get styled/value -o yaml"] {
            let yaml = stdout_of(server, line);
            assert!(yaml.contains(&format!("value: {written}")), "{line}: {yaml}");
        }
    }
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

#[test]
fn merge_and_tag_on_a_map_or_list_are_refused() {
    let import = |text: &str| tool(SERVERS.newest(), words("import - --dry-run")).stdin(text);
    for (text, reason) in [
        ("app:\n  host: web\n  <<: {port: 80}\n", "line 3: merges are not supported"),
        ("app:\n  host: web\n  db: !secret {port: 80}\n", "line 3: tags on a map or a list"),
        ("app:\n  host: web\n  db: !!set [a]\n", "line 3: tags on a map or a list"),
    ] {
        let refused = stderr_of(import(text), 1);
        assert!(refused.contains(reason), "{refused}");
    }
    import("app:\n  \"<<\": {port: 80}\n  shift: <<\n").run().expect(0);
}

#[test]
#[ignore = "full: size"]
fn endless_value_is_refused() {
    let line = "x".repeat(1000);
    for start in ["|", "\"", "a"] {
        let script = format!(
            r#"ulimit -c 0; ulimit -v 1500000; {{ printf -- '- key: a\n  value: {start}\n'; yes '    {line}'; }} | "$@""#
        );
        let import = tool(SERVERS.newest(), words("import - --format records --dry-run"));
        let refused = stderr_of(import.started_by(&["sh", "-c", &script, "sh"]), 1);
        assert!(refused.contains("a value is longer than 64 MiB"), "{refused}");
    }
}

#[test]
fn keys_with_a_lease_are_left_out_unless_the_lease_is_dropped() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    put(server, "locked/color", "blue");
    run(server, "put locked/lock me --ttl 600").expect(0);
    for (flag, code, has_lock) in
        [("", 5, false), ("--skip-leased", 0, false), ("--leases drop", 0, true)]
    {
        let line = format!("export --prefix locked/ --format yaml {flag}");
        let printed = run(server, &line).expect(code);
        let tree = printed.stdout_text();
        assert!(tree.contains("blue") && tree.contains("lock: me") == has_lock, "{printed}");
        for text in ["--skip-leased", "--leases drop", "diff"] {
            assert_eq!(printed.stderr_text().contains(text), code == 5, "{printed}");
        }

        let export = tool(server, words(&line).chain(["locked.yaml", "-o", "json"]));
        let saved = export.in_folder(folder.path()).run().expect(code);
        assert_eq!(saved.json()["keys"], 1 + u64::from(has_lock));
        assert_eq!(std::fs::read_to_string(folder.path().join("locked.yaml")).unwrap(), tree);
    }
    run(server, "export --prefix locked/ --leases drop").expect(2);
}

#[test]
fn json_value_is_not_escaped() {
    let server = SERVERS.newest();
    put(server, "unescaped/route", r#"{"uri":"/it's","vars":"^\\d+$"}"#);
    let tree = stdout_of(server, "export --prefix unescaped/ -o yaml");
    assert_eq!(tree.lines().last().unwrap(), r#"  route: '{"uri":"/it''s","vars":"^\\d+$"}'"#);
}
