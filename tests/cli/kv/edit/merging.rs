//! Another client writes during an edit.

use super::{SERVERS, edit, value};
use crate::support::{Screen, Terminal, binary, put, scratch, tool};

const BEFORE: &str = r#"{"a":1,"between":0,"b":2}"#;
const THEIRS: &str = r#"{"a":1,"between":0,"b":3}"#;

#[test]
fn same_value_is_no_conflict_and_a_merge_is_confirmed() {
    let server = SERVERS.newest();
    put(server, "merging/edit", BEFORE);
    let mut terminal = Terminal::start(edit("merging/edit", "sed -i s/1/11/ $1"));
    terminal.wait_for("[y/N]");
    put(server, "merging/edit", THEIRS);
    terminal.type_line("y");

    assert!(terminal.wait_for("[y/N]").contains("merged both changes"));
    assert_eq!(value("merging/edit"), THEIRS);
    put(server, "merging/edit", THEIRS);
    terminal.type_line("y");
    assert_eq!(terminal.end().1, 0);
    assert_eq!(value("merging/edit"), r#"{"a":11,"between":0,"b":3}"#);
}

#[test]
fn browse_asks_before_it_writes_a_merge() {
    let server = SERVERS.newest();
    put(server, "merging/browse/key", BEFORE);
    let browse = tool(server, ["browse", "merging/browse/"]).env("TMPDIR", scratch());
    let mut screen = Screen::start(browse.env("EDITOR", "sed -i s/1/11/"));
    screen.wait_for("JSON");
    screen.press("e");
    screen.wait_for("[y/N]");
    put(server, "merging/browse/key", THEIRS);
    screen.press("y\r");

    screen.wait_for("Write the merged value?");
    screen.press("y\r");
    screen.wait_for("u undoes it");
    assert_eq!(value("merging/browse/key"), r#"{"a":11,"between":0,"b":3}"#);
}

#[test]
fn script_writes_no_merge() {
    put(SERVERS.newest(), "merging/script", "a\n-\nb");
    let script = r#"sed -i s/a/A/ $1; "$TOOL" put merging/script "$THEIRS""#;
    let program = edit("merging/script", script).env("TOOL", binary()).env("THEIRS", "a\n-\nB");
    let refused = program.run().expect(5);

    assert_eq!(value("merging/script"), "a\n-\nB");
    let (_, kept) = refused.stderr_text().split_once("your text is in ").unwrap();
    assert_eq!(std::fs::read(kept.trim()).unwrap(), b"A\n-\nB");
}

#[test]
fn field_that_both_have_added_is_reported() {
    put(SERVERS.newest(), "merging/twice", r#"{"a":{"x":0},"b":2}"#);
    let mut terminal = Terminal::start(edit("merging/twice", r#"sed -i "1a\"x\":1," $1"#));
    assert!(!terminal.wait_for("[y/N]").contains("warning"));
    put(SERVERS.newest(), "merging/twice", r#"{"a":{"x":0},"b":2,"x":4}"#);
    terminal.type_line("y");
    assert!(terminal.wait_for("[y/N]").contains(r#"the field "x" twice"#));
}
