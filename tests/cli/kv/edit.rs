//! `edit`: an editor changes a value, also while other clients do.

mod filter;
mod leaving;
mod merging;
mod new_value;

use crate::support::{Program, Servers, Terminal, put, run, scratch, stdout_of, tool};

static SERVERS: Servers = Servers::new();

/// Runs `edit` with a shell script as the editor, which gets the file as `$1`.
fn edit(key: &str, script: &str) -> Program {
    let program = tool(SERVERS.newest(), ["edit", key]);
    // The text stays there after a failure.
    let program = program.env("TMPDIR", scratch());
    program.env("EDITOR", format!("sh -c '{script}' editor"))
}

fn value(key: &str) -> String {
    stdout_of(SERVERS.newest(), &format!("get {key} --raw"))
}

#[test]
fn edit_writes_the_saved_text_and_keeps_the_lease() {
    let server = SERVERS.newest();
    run(server, "lease grant 600 --id ed17").expect(0);
    run(server, "put edit/a one --lease ed17").expect(0);
    // Editors add a line break at the end.
    edit("edit/a", "echo two > $1").run().expect(0);
    assert_eq!(value("edit/a"), "two");
    let now = run(server, "get edit/a -o json").json();
    assert_eq!(now["kvs"][0]["lease"], "000000000000ed17");
    let same = edit("edit/a", "true").run().expect(0);
    assert!(same.stderr_text().contains("nothing was written"), "{same}");
    let failed = edit("edit/a", "echo three > $1; exit 3").run().expect(1);
    let (_, kept) = failed.stderr_text().split_once("your text is in ").unwrap();
    assert_eq!(std::fs::read(kept.trim()).unwrap(), b"three\n");
    let aborted = edit("edit/a", "exit 3").run().expect(1);
    assert!(!aborted.stderr_text().contains("your text"), "{aborted}");
    assert_eq!(value("edit/a"), "two");
}

#[test]
fn edit_refuses_values_that_are_no_text() {
    let server = SERVERS.newest();
    edit("edit/none", "true").run().expect(4);
    tool(server, ["put", "edit/binary", "--file", "/bin/true"]).run().expect(0);
    edit("edit/binary", "true").run().expect(2);
    let object = r#"{"apiVersion":"a/v1","kind":"B"}"#;
    tool(server, ["put", "/registry/b/x", object]).run().expect(0);
    let refused = edit("/registry/b/x", "true").run().expect(2);
    assert!(refused.stderr_text().contains("kubectl edit"), "{refused}");
    let program = tool(server, ["edit", "edit/none"]).env("VISUAL", "/no/such/editor");
    program.run().expect(4);
}

#[test]
fn edit_shows_the_change_and_asks() {
    put(SERVERS.newest(), "edit/json", r#"{"a":1}"#);
    for (answer, code, left) in [("n", 5, r#"{"a":1}"#), ("y", 0, r#"{"a":1"#)] {
        let script = r#"printf "{\"a\":1" > $1"#;
        let mut terminal = Terminal::start(edit("edit/json", script));
        let shown = terminal.wait_for("Write this value? [y/N] ");
        assert!(shown.contains(r#"-{"a":1}"#), "{shown}");
        assert!(shown.contains("no longer valid JSON"), "{shown}");
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
        assert_eq!(value("edit/json"), left);
    }
}

#[test]
fn edit_opens_again_with_both_versions() {
    put(SERVERS.newest(), "edit/both", "mine");
    // The first time another client writes, and the second time the user removes the other version.
    let script = format!(
        "if grep -q theirs $1; then sed -i /[\\<=\\>]/d\\;/theirs/d $1; else echo ours > $1; {} put edit/both theirs; fi",
        env!("CARGO_BIN_EXE_etcdtool")
    );
    let merged = edit("edit/both", &script).run().expect(0);
    assert!(merged.stderr_text().contains("opening the editor again"), "{merged}");
    assert_eq!(value("edit/both"), "ours");
    let script = script.replace("sed -i /[\\<=\\>]/d\\;/theirs/d $1", "true");
    put(SERVERS.newest(), "edit/both", "mine");
    let unmerged = edit("edit/both", &script).run().expect(5);
    let error = unmerged.stderr_text();
    assert!(error.contains("markers"), "{unmerged}");
    assert!(error.contains("your text is in"), "{unmerged}");
    assert_eq!(value("edit/both"), "theirs");
}

#[test]
fn edit_leaves_out_what_editors_add() {
    let server = SERVERS.newest();
    for (before, saved, after) in [
        ("a=1\r\nb=2", "a=1\r\nb=2\r\n", "a=1\r\nb=2"),
        ("off", "on\r\n", "on"),
        ("off", "\u{feff}on", "on"),
        ("a\nü\n", "\u{feff}a\r\nü\r\n", "a\nü\n"),
        ("\u{feff}a\r", "\u{feff}b\r\n", "\u{feff}b\r"),
        // These are changes of the user.
        ("a\nb\n", "a\r\nb\n", "a\r\nb\n"),
        ("\u{feff}a\r\n", "a\n", "a\n"),
    ] {
        tool(server, ["put", "edit/added"]).stdin(before).run().expect(0);
        let editor = edit("edit/added", "printf %s \"$SAVED\" > $1").env("SAVED", saved);
        let edited = editor.run().expect(0);
        assert_eq!(value("edit/added"), after);
        assert_eq!(edited.stdout.is_empty(), before == after, "{edited}");
    }
}

#[test]
fn changed_binary_value_is_written_with_a_warning() {
    let server = SERVERS.newest();
    for (before, warns) in [("\n\x01a\x12\x01/", true), ("\x1b[31ma\x1b[m\t.", false)] {
        let filter = tool(server, ["edit", "edit/proto", "--", "sed", "s/a/bb/"]);
        for program in [edit("edit/proto", "sed -i s/a/bb/ $1"), filter] {
            put(server, "edit/proto", before);
            let edited = program.run().expect(0);
            assert_eq!(edited.stderr_text().contains("the value is binary"), warns, "{edited}");
            assert_eq!(value("edit/proto"), before.replace('a', "bb"));
        }
    }
}

#[test]
fn json_is_edited_indented_and_written_in_its_old_form() {
    let server = SERVERS.newest();
    let write = |text: &str| tool(server, ["put", "edit/form", text]).run().expect(0);
    // Only a line of its own matches.
    let script = r#"sed -i "s/^  .b.: 1,/\"b\":   2,/" $1"#;
    for before in [
        r#"{"b":1,"a":[1.10,"\u00e9"]}"#,
        "{\"b\": 1, \"a\": []}\n",
        "{\n  \"b\": 1,\n\t\"a\": []}",
    ] {
        write(before);
        let (unchanged, code) = Terminal::start(edit("edit/form", "true")).end();
        assert!(code == 0 && unchanged.contains("nothing was written"), "{unchanged}");
        let mut terminal = Terminal::start(edit("edit/form", script));
        terminal.wait_for("Write this value? [y/N] ");
        terminal.type_line("y");
        assert_eq!(terminal.end().1, 0);
        let expected = before.replace("  \"b\": 1", "\"b\":   2").replacen("1,", "2,", 1);
        assert_eq!(value("edit/form"), expected);
    }
    // A script gets the stored text.
    write(r#"{"b":1}"#);
    edit("edit/form", "sed -i s/:1}/:2}/ $1").run().expect(0);
    assert_eq!(value("edit/form"), r#"{"b":2}"#);
}

#[test]
fn json_is_indented_and_coloured_only_on_a_terminal() {
    let server = SERVERS.newest();
    let json = r#"{"b":1.10,"a":"x"}"#;
    put(server, "edit/shown", json);
    let shown = |flag: &str| Terminal::start(tool(server, ["get", "edit/shown", flag])).end().0;
    let indented = "edit/shown\r\n{\r\n  \"b\": 1.10,\r\n  \"a\": \"x\"\r\n}\r\n";
    assert_eq!(shown("--color=never"), indented);
    let coloured = shown("--color=always");
    assert!(coloured.contains("\x1b[1;34m\"a\"\x1b[0m: \x1b[32m\"x\"\x1b[0m"), "{coloured:?}");
    assert_eq!(shown("--raw"), json);
    assert_eq!(shown("-wsimple"), format!("edit/shown\r\n{json}\r\n"));
    let piped = stdout_of(server, "get edit/shown --decode --color=always");
    assert_eq!(piped, format!("edit/shown\n{json}\n"));
}
