//! The numbers of keys and matches, and the marks of changed keys.

use super::{LIVE, SERVERS, import, start};
use crate::support::{Screen, put, run};

/// Waits for the number beside a prefix.
fn wait_for_count(screen: &mut Screen, row: &str, count: &str) {
    screen.wait_until(&format!("{row} with {count}"), |shown| {
        let mut rows = shown.lines().filter_map(|line| line.split('│').next());
        rows.any(|it| it.starts_with(row) && it.split_whitespace().last() == Some(count))
    });
}

#[test]
fn keys_are_counted_and_the_counts_follow_changes() {
    SERVERS.each(|server| {
        import(server, "count/big/", 1_200);
        put(server, "count/small/a", "1");
        let mut screen = start(server, "count/");
        screen.wait_for("1,201 keys");
        wait_for_count(&mut screen, "▸ big/", "1,200");
        wait_for_count(&mut screen, "▸ small/", "1");
        // The list of a large prefix is not read again.
        screen.wait_for("1,200 keys with this prefix at revision");
        put(server, "count/small/a", "overwritten");
        put(server, "count/small/b", "new");
        run(server, "del count/big/001 --prefix --yes").expect(0);
        screen.wait_for("1,102 keys");
        wait_for_count(&mut screen, "▸ big/", "1,100");
        wait_for_count(&mut screen, "▸ small/", "2");
        // The question must not have the number of the old list.
        screen.press("d");
        screen.wait_for("the keys have changed");
        screen.wait_for("1,100 keys with this prefix");
        screen.press("d");
        screen.wait_for("Delete 1,100 keys");
    });
}

#[test]
fn incomplete_number_of_matches_has_a_plus() {
    let server = SERVERS.newest();
    import(server, "plus/k", 300);
    let mut screen = start(server, "plus/");
    screen.wait_for("300 keys");
    screen.press("/k\r");
    screen.wait_for("200+ matches in 300 keys");
    screen.press("/k0012\r");
    screen.wait_for(" 10 matches in 300 keys");
    put(server, "plus/k0012x", "1");
    put(server, "plus/other", "1");
    screen.wait_for(" 11 matches in 302 keys");
}

#[test]
fn changed_keys_and_their_closed_prefixes_are_marked() {
    let server = SERVERS.newest();
    for key in ["mark/a", "mark/b", "mark/c/1", "mark/c/2"] {
        put(server, key, "1");
    }
    let mut screen = start(server, "mark/");
    screen.wait_for(LIVE);
    assert!(!screen.wait_for("▸ c/").contains('●'));
    put(server, "mark/b", "2");
    assert_eq!(screen.wait_for("b ●").matches('●').count(), 1);
    run(server, "del mark/c/1").expect(0);
    screen.wait_for("c/ ●");
}

#[test]
#[ignore = "full: a mark lasts 5 seconds"]
fn marks_expire() {
    let server = SERVERS.newest();
    put(server, "fade/a", "1");
    let mut screen = start(server, "fade/");
    screen.wait_for(LIVE);
    put(server, "fade/a", "2");
    screen.wait_for("a ●");
    screen.wait_for_loss("●");
}
