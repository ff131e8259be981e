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

    assert!(terminal.wait_for("merged both changes").contains(r#"+  "b": 3"#));
    terminal.wait_for("[y/N]");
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

    assert!(screen.wait_for("Write the merged value?").contains(r#"+  "b": 3"#));
    screen.press("y\r");
    screen.wait_for("u undoes it");
    assert_eq!(value("merging/browse/key"), r#"{"a":11,"between":0,"b":3}"#);
}

#[test]
fn merge_without_a_prompt_is_confirmed_in_the_editor() {
    for (second_run, code, after) in [
        ("true", 5, "a\n-\nB"),
        ("sed -i 1s/.*/A/ $1", 5, "a\n-\nB"),
        ("sed -i -e 1d -e s/A/a/ $1", 5, "a\n-\nB"),
        ("sed -i 1d $1", 0, "A\n-\nB"),
    ] {
        put(SERVERS.newest(), "merging/script", "a\n-\nb");
        let script = format!(
            r#"if grep -q B $1; then {second_run}; else sed -i s/a/A/ $1; "$TOOL" put merging/script "$THEIRS"; fi"#
        );
        let program = edit("merging/script", &script).env("TOOL", binary());
        program.env("THEIRS", "a\n-\nB").run().expect(code);
        assert_eq!(value("merging/script"), after);
    }
}

#[test]
fn json_that_the_other_client_has_indented_is_merged() {
    let indented = "{\n  \"a\": 1,\n  \"between\": 0,\n  \"b\": 3\n}\n";
    put(SERVERS.newest(), "merging/indented", BEFORE);
    let mut terminal = Terminal::start(edit("merging/indented", "sed -i s/1/11/ $1"));
    terminal.wait_for("[y/N]");
    put(SERVERS.newest(), "merging/indented", indented);
    terminal.type_line("y");

    terminal.wait_for("[y/N]");
    terminal.type_line("y");
    assert_eq!(terminal.end().1, 0);
    assert_eq!(value("merging/indented"), indented.replace('1', "11"));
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
