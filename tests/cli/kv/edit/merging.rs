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
fn script_writes_a_merge_unless_it_is_doubtful() {
    let script = r#"sed -i s/a/A/ $1; "$TOOL" put merging/script "$THEIRS""#;
    for (before, theirs, code, after) in
        [("a\n-\nb", "a\n-\nB", 0, "A\n-\nB"), ("a\n-\n\x01b", "a\n-\n\x01B", 5, "a\n-\n\x01B")]
    {
        put(SERVERS.newest(), "merging/script", before);
        edit("merging/script", script)
            .env("TOOL", binary())
            .env("THEIRS", theirs)
            .run()
            .expect(code);
        assert_eq!(value("merging/script"), after);
    }
}
