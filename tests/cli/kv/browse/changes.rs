//! New keys, renames, reverts and undos, also against the writes of other clients.

use super::{LEFT, SERVERS, browse, start};
use crate::support::{Cluster, Screen, Terminal, put, run, stdout_of, tool, words};

const CONFLICT: &str = "another client has written a key since the prompt";

/// Presses keys that lead to a question, and agrees.
fn confirm(screen: &mut Screen, keys: &str, question: &str, result: &str) {
    screen.press(keys);
    screen.wait_for(question);
    screen.press("y\r");
    screen.wait_for(result);
}

fn undo(screen: &mut Screen, change: &str) {
    confirm(screen, "u", &format!("Undo {change}"), &format!("undone: {change}"));
}

/// All keys and values, separated by spaces.
fn all(server: &Cluster, prefix: &str) -> String {
    let lines = stdout_of(server, &format!("get {prefix} --prefix -w simple"));
    Vec::from_iter(lines.lines()).join(" ")
}

#[test]
fn changes_are_undone_in_reverse_order() {
    SERVERS.each(|server| {
        put(server, "undo/dir/a", "1");
        put(server, "undo/z", "2");
        let program = browse(server, "undo/").env("VISUAL", "sed -i s/3/4/");
        let mut screen = Screen::start(program);
        screen.wait_for("1 key with this prefix");
        confirm(&mut screen, "ab\r3\r", "Create this key?", "created");
        confirm(&mut screen, "e", "Write this value?", "edited");
        confirm(&mut screen, &format!("m{LEFT}é\r"), "Rename 1 key?", "renamed");
        assert_eq!(all(server, "undo/"), "undo/dir/a 1 undo/dir/éb 4 undo/z 2");
        // The separator at the end of a directory is added.
        confirm(&mut screen, "gm\x15undo/new\r", "Rename 2 keys?", "renamed");
        assert_eq!(all(server, "undo/"), "undo/new/a 1 undo/new/éb 4 undo/z 2");
        screen.wait_for_loss("▾ dir/");
        screen.press("g");
        screen.wait_for("2 keys with this prefix");
        confirm(&mut screen, "d", "Delete 2 keys", "deleted 2 keys");
        // It is not a part of any change.
        put(server, "undo/new/other", "5");
        let changes = [
            "the deletion of 2 keys with the prefix 'undo/new/'",
            "the renaming of 'undo/dir/' to 'undo/new/'",
            "the renaming of 'undo/dir/b' to 'undo/dir/éb'",
            "the edit of 'undo/dir/b'",
            "the creation of 'undo/dir/b'",
        ];
        let states = [
            "undo/new/a 1 undo/new/other 5 undo/new/éb 4 undo/z 2",
            "undo/dir/a 1 undo/dir/éb 4 undo/new/other 5 undo/z 2",
            "undo/dir/a 1 undo/dir/b 4 undo/new/other 5 undo/z 2",
            "undo/dir/a 1 undo/dir/b 3 undo/new/other 5 undo/z 2",
            "undo/dir/a 1 undo/new/other 5 undo/z 2",
        ];
        for (change, expected) in changes.into_iter().zip(states) {
            undo(&mut screen, change);
            assert_eq!(all(server, "undo/"), expected);
        }
        screen.press("u");
        screen.wait_for("nothing to undo");
        screen.press("q");
        assert_eq!(screen.end(), 0);
    });
}

#[test]
fn writes_of_other_clients_are_never_overwritten() {
    let server = SERVERS.newest();
    put(server, "race/a", "1");
    put(server, "race/taken", "2");
    let mut screen = start(server, "race/");
    screen.wait_for("version 1");
    screen.press("ataken\rmine\r");
    screen.wait_for("'race/taken' already exists");
    screen.press("g");
    screen.wait_for("q quit");
    screen.press("m\x15race/taken\r");
    screen.wait_for("'race/taken' already exists");
    // The other client writes between the question and the answer.
    let race = |screen: &mut Screen, keys: &str, key: &str| {
        screen.press(keys);
        screen.wait_for("? [y/N]");
        put(server, key, "theirs");
        screen.press("y\r");
        screen.wait_for(CONFLICT);
    };
    race(&mut screen, "ab\rmine\r", "race/b");
    race(&mut screen, "m1\r", "race/a1");
    race(&mut screen, "m2\r", "race/a");
    confirm(&mut screen, "ac\rmine\r", "Create this key?", "created");
    race(&mut screen, "u", "race/c");
    screen.press("u");
    screen.wait_for("'race/c' has changed since your write");
    screen.press("h");
    screen.wait_for("2 changes");
    race(&mut screen, "j\r", "race/c");
    screen.press("q");
    assert_eq!(screen.end(), 0);
    let expected = "race/a theirs race/a1 theirs race/b theirs race/c theirs race/taken 2";
    assert_eq!(all(server, "race/"), expected);
}

#[test]
fn undo_does_not_delete_a_key_that_has_got_a_lease() {
    let server = SERVERS.newest();
    put(server, "held/a", "1");
    let mut screen = start(server, "held/");
    screen.wait_for("version 1");
    confirm(&mut screen, "ab\r1\r", "Create this key?", "created");
    run(server, "put held/b 1 --ttl 600").expect(0);
    screen.press("u");
    screen.wait_for("'held/b' has changed since your write");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn earlier_value_is_written_from_the_history_and_the_lease_stays() {
    SERVERS.each(|server| {
        put(server, "past/a", "one");
        put(server, "past/a", "two");
        run(server, "put past/a three --ttl 3000").expect(0);
        let mut screen = start(server, "past/");
        screen.wait_for("three");
        screen.press("h");
        screen.wait_for("3 changes");
        confirm(&mut screen, "jj\r", "again? [y/N]", "reverted");
        assert_eq!(all(server, "past/"), "past/a one");
        screen.wait_for("expires in");
        undo(&mut screen, "the revert of 'past/a' to revision");
        assert_eq!(all(server, "past/"), "past/a three");
        screen.press("q");
        assert_eq!(screen.end(), 0);
    });
}

#[test]
fn large_deletion_names_the_command_that_restores_it() {
    let server = SERVERS.newest();
    let lines: String =
        (0..200).map(|n| format!("{{\"key\":\"large/dir/{n}\",\"value\":\"\"}}\n")).collect();
    let import = tool(server, words("import - --format jsonl --yes"));
    import.stdin(&*lines).run().expect(0);
    let mut screen = Screen::with_size(browse(server, "large/"), 24, 160);
    screen.wait_for("200 keys with this prefix");
    screen.press("m2\r");
    screen.wait_for("too many keys for one transaction");
    confirm(&mut screen, "d", "Delete 200 keys", "deleted 200 keys");
    let shown = screen.wait_for("restores them");
    let command = shown.split('`').nth(1).unwrap().trim_start_matches("etcdtool ");
    run(server, command).expect(0);
    assert_eq!(stdout_of(server, "count large/ --prefix"), "200\n");
    screen.press("q");
    screen.wait_for(&format!("undo: etcdtool {command}"));
    assert_eq!(screen.end(), 0);
}

#[test]
fn pasted_text_is_never_read_as_keys() {
    let server = SERVERS.newest();
    let pasted = |text: &str| format!("\x1b[200~{text}\x1b[201~");
    put(server, "paste/a", "precious");
    let mut screen = start(server, "paste/");
    screen.wait_for("precious");
    screen.press(&pasted("body\r"));
    screen.wait_for("pasted text is ignored");
    // The line break does not end the name.
    let keys = format!("a{}c\r{}\r", pasted("b\r"), pasted("1\r2\r"));
    confirm(&mut screen, &keys, "Create this key?", "created");
    assert_eq!(all(server, "paste/"), "paste/a precious paste/bc 1 2");
}

#[test]
fn screens_turn_bracketed_paste_on_and_off() {
    for line in ["browse paste/", "top"] {
        let program = tool(SERVERS.newest(), words(line)).with_size(24, 80);
        let mut terminal = Terminal::start(program);
        terminal.wait_for("\x1b[?2004h");
        terminal.type_text("q");
        terminal.wait_for("\x1b[?2004l");
        assert_eq!(terminal.end().1, 0);
    }
}

#[test]
fn undo_selects_a_key_that_matches_only_by_its_value() {
    let server = SERVERS.newest();
    put(server, "chosen/a", "needle");
    put(server, "chosen/b", "needle");
    let mut screen = start(server, "chosen/");
    screen.wait_for("version 1");
    screen.press("/\tneedle\r");
    screen.wait_for("2 matches");
    confirm(&mut screen, "m1\r", "? [y/N]", "renamed");
    // A late event of the renaming would remove the row that the undo has selected.
    screen.wait_for("a1 ●");
    screen.press("G");
    undo(&mut screen, "the renaming of 'chosen/a'");
    screen.press("m");
    screen.wait_for("New name: chosen/a");
}

#[test]
fn deletion_that_is_larger_than_a_request_names_undelete() {
    let server = SERVERS.newest();
    for key in ["heavy/dir/a", "heavy/dir/b"] {
        put(server, key, &"x".repeat(800_000));
    }
    put(server, "heavy/z", "1");
    let mut screen = start(server, "heavy/");
    screen.wait_for("2 keys with");
    confirm(&mut screen, "d", "Delete 2 keys", "undelete");

    confirm(&mut screen, "u", "Undo the deletion", "do not fit into one request");
    screen.wait_for("undelete");
}
