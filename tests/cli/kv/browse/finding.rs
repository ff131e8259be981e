//! Finding a key: depth, chains, the filter and the mouse.

use super::{SERVERS, browse, import, start};
use crate::support::{Cluster, Screen, newest, put, stdout_of, successful_calls, tool};

const ESC: &str = "\x1b";

#[test]
fn key_twelve_levels_deep_is_found_read_and_changed() {
    let server = SERVERS.newest();
    // A key beside each directory, so that no level is part of a chain.
    let mut directory = "deep/".to_owned();
    for level in 1..=12 {
        put(server, &format!("{directory}other"), "x");
        directory += &format!("level-{level:02}/");
    }
    let key = format!("{directory}timeout");
    put(server, &key, "30s");
    let program = browse(server, "deep/").env("VISUAL", "sed -i s/30/45/");
    let mut screen = Screen::start(program);
    for level in 1..=12 {
        screen.wait_for(&format!("▸ level-{level:02}/"));
        screen.press("lj");
    }
    let shown = screen.wait_for("30s");
    // The key is longer than a line.
    assert!(shown.replace('\n', "").contains(&key), "{shown}");
    let column = |name| shown.lines().find_map(|line| line.find(name)).unwrap();
    assert!(column("▾ level-11/") < column("▾ level-12/"), "{shown}");
    screen.press("e");
    screen.wait_for("Write this value? [y/N]");
    screen.press("y\r");
    screen.wait_for("edited");
    screen.press("q");
    assert_eq!(screen.end(), 0);
    assert_eq!(stdout_of(server, &format!("get {key} --raw")), "45s");
}

#[test]
fn prefix_opens_its_directory_and_chains_are_one_row() {
    let server = SERVERS.newest();
    for key in ["/chain/db-old/leader", "/chain/db/a/b/c/1", "/chain/db/leader"] {
        put(server, key, "x");
    }
    let mut screen = start(server, "/chain/db --prefix");
    let shown = screen.wait_for("▸ a/b/c/");
    assert!(shown.contains("▸ db-old/") && shown.contains("▾ db/"), "{shown}");
    put(server, "/chain/db/a/b/other", "x");
    screen.wait_for_loss("▸ a/b/c/");
    screen.wait_for("▸ a/b/");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn filter_shows_matching_keys_and_values() {
    SERVERS.each(|server| {
        for (key, value) in
            [("a/Job", "first"), ("b/c/job", "second"), ("plain", "my-JOB"), ("rest", "x")]
        {
            put(server, &format!("filter/{key}"), value);
        }
        let mut screen = start(server, "filter/");
        screen.wait_for("rest");
        screen.press("/job\r");
        let shown = screen.wait_for("  b/c/job");
        assert!(shown.contains("a/Job") && !shown.contains("plain"), "{shown}");
        screen.press("/Job\r");
        screen.wait_for("key has 'Job'");
        let shown = screen.wait_for("  a/Job");
        assert!(!shown.contains("b/c/job"), "{shown}");
        screen.press("/\tjob\r");
        let shown = screen.wait_for("  plain");
        assert!(!shown.contains("rest"), "{shown}");
        // The list follows the values.
        put(server, "filter/rest", "job");
        screen.wait_for("  rest");
        put(server, "filter/rest", "x");
        screen.wait_for_loss("rest");
        screen.press(ESC);
        screen.wait_for("▸ b/c/");
        for (key, value) in
            [("n", "second"), ("n", "my-JOB"), ("n", "first"), ("N", "my-JOB"), ("N", "second")]
        {
            screen.press(key);
            screen.wait_for(value);
        }
        screen.press("/SECOND\r");
        screen.wait_for("no match");
        screen.press("/second\r");
        screen.wait_for("key has 'second'");
        screen.wait_for("no match");
        screen.press("\t");
        screen.wait_for("  b/c/job");
        screen.press("q");
        assert_eq!(screen.end(), 0);
    });
}

#[test]
fn mouse_selects_and_scrolls_but_not_in_a_full_screen_value() {
    let server = SERVERS.newest();
    let lines: String = (1..=60).map(|n| format!("line {n:02}\n")).collect();
    tool(server, ["put", "mouse/a/long", &lines]).run().expect(0);
    put(server, "mouse/b", "short");
    let mut screen = start(server, "mouse/");
    screen.wait_for("▸ a/");
    assert!(screen.has_mouse());
    // A button, a column and a row; 65 is the wheel.
    let event = |button: u8, column: u8, row: u8| format!("\x1b[<{button};{column};{row}M");
    screen.press(&event(0, 3, 2));
    screen.wait_for("│   long");
    screen.press(&event(0, 6, 3));
    screen.wait_for("line 01");
    screen.press(&event(65, 60, 9));
    screen.wait_for_loss("line 03");
    screen.press("f");
    screen.wait_for("\nline 04");
    assert!(!screen.has_mouse());
    screen.press("f");
    screen.wait_for("▾ a/");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn filter_applies_while_typing_and_escape_returns() {
    let server = SERVERS.newest();
    for key in ["a/one", "b/one", "b/only", "c"] {
        put(server, &format!("typing/{key}"), &format!("value-of-{key}"));
    }
    let mut screen = start(server, "typing/");
    screen.wait_for("▸ b/");
    screen.press("jj");
    screen.wait_for("value-of-c");
    screen.press("/on");
    screen.wait_for("3 matches in 4 keys");
    screen.press("l");
    let shown = screen.wait_for("1 match in 4 keys");
    assert!(shown.contains("Filter by key"), "{shown}");
    screen.press("\x7f");
    screen.wait_for("3 matches in 4 keys");
    screen.press(ESC);
    screen.wait_for("▸ b/");
    screen.wait_for("value-of-c");
}

#[test]
fn typed_filter_reads_only_the_first_keys_and_not_for_each_letter() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    import(&cluster, "k", 1_100);
    let mut screen = start(&cluster, "");
    screen.wait_for("1,100 keys");
    let before = successful_calls(&cluster, "Range");
    screen.press(&format!("/\t{}\x15v1099", "x".repeat(100)));
    screen.wait_for("has 'v1099'");
    screen.wait_for("0+ matches in 1,100 keys");
    screen.wait_for("no match so far: Enter searches all keys");
    let calls = successful_calls(&cluster, "Range") - before;
    assert!(calls < 20, "{calls}");
    screen.press("\r");
    screen.wait_for("1 match in 1,100 keys");
}

#[test]
fn text_is_searched_in_the_value() {
    let server = SERVERS.newest();
    let mut lines: String = (1..=90).map(|n| format!("line {n:02}\n")).collect();
    lines = lines.replace("line 40", "first Needle");
    // This match is far down in a wrapped line.
    lines += &format!("{} needle last\n", "x".repeat(46 * 40));
    tool(server, ["put", "search/a", &lines]).run().expect(0);
    let mut screen = Screen::start(browse(server, "search/ --color always"));
    screen.wait_for("line 01");
    screen.press("sneedle");
    screen.wait_for("'needle': match 1 of 2");
    assert_ne!(screen.color_of("Needle"), screen.color_of("first"));
    screen.press("\rn");
    screen.wait_for("match 2 of 2");
    screen.wait_for("needle last");
    screen.press("n");
    screen.wait_for("first Needle");
    screen.press("N");
    screen.wait_for("needle last");
    put(server, "search/a", "hay");
    screen.wait_for("'needle': no match");
    screen.press(ESC);
    screen.wait_for_loss("needle");
    screen.press("f/ha");
    screen.wait_for("'ha': match 1 of 1");
}

#[test]
fn selection_that_no_longer_passes_the_filter_is_not_restored() {
    let server = SERVERS.newest();
    put(server, "stale/a", "hit");
    put(server, "stale/b", "hit");
    let mut screen = start(server, "stale/");
    screen.wait_for("2 keys");
    screen.press("/\thit\r");
    screen.wait_for("2 matches");
    screen.press("//b");
    screen.wait_for("1 match in");
    put(server, "stale/a", "other");
    screen.press(ESC);
    screen.wait_for("has 'hit'");
    screen.wait_for("1 match in 2 keys");
}

#[test]
fn discarded_filter_leaves_the_prefixes_open() {
    let server = SERVERS.newest();
    put(server, "opened/a/inner", "1");
    put(server, "opened/c", "1");
    let mut screen = start(server, "opened/");
    screen.wait_for("▸ a/");
    screen.press("l");
    screen.wait_for("inner");
    screen.press("jj/inn");
    screen.wait_for("1 match in");
    screen.press(ESC);
    screen.wait_until("the open prefix", |shown| {
        shown.contains("▾ a/") && !shown.contains("1 match in")
    });
}

#[test]
fn search_finds_text_that_the_formatting_has_changed() {
    let server = SERVERS.newest();
    put(server, "compact/k", r#"{"port":8080}"#);
    let mut screen = start(server, "compact/");
    screen.wait_for(r#""port": 8080"#);
    screen.press(r#"s":8080"#);
    screen.wait_for("at byte 6 of the stored value");
    screen.press("0");
    screen.wait_for("no match in the formatted text");
}

#[test]
fn long_filter_finds_a_key_by_its_displayed_name_and_keeps_the_count() {
    let server = SERVERS.newest();
    let end = "x".repeat(60);
    tool(server, ["put", &format!("escaped/\x01{end}"), "1"]).run().expect(0);
    put(server, "escaped/other", "1");
    let mut screen = start(server, "escaped/");
    screen.wait_for("2 keys");
    screen.press(&format!("/\\x01{end}\r"));
    screen.wait_for("1 match in 2 keys");
}

#[test]
fn count_of_an_earlier_revision_names_that_revision() {
    let server = SERVERS.newest();
    // Only the count of a large prefix has a revision.
    import(server, "earlier/a/k", 1_200);
    let revision = put(server, "earlier/a/1", "1");
    put(server, "earlier/a/2", "1");
    let mut screen = start(server, &format!("earlier --rev {revision}"));
    screen.wait_for(&format!("with this prefix at revision {revision}"));
}
