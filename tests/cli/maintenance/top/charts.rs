//! The charts of the live view.

use rustix::process::Signal;

use super::{SERVERS, start};
use crate::support::{Cluster, Screen, newest, signal, tool, words};

const BARS: &str = "▁▂▃▄▅▆▇█";

/// The lines from the first heading of the charts to the writes by prefix.
fn charts(shown: &str) -> Vec<&str> {
    let lines = shown.lines().skip_while(|it| !it.contains("WRITES/S 0–"));
    lines.take_while(|it| !it.contains("PREFIX")).collect()
}

/// The text of the charts of a member at 80 columns.
fn row(shown: &str, name: &str) -> String {
    let lines = charts(shown).into_iter();
    let mut lines = lines.skip_while(|line| !line.starts_with(name));
    let first = lines.next();
    let rest = lines.take_while(|line| line.starts_with(' ') && !line.contains("now"));
    Vec::from_iter(first.into_iter().chain(rest)).join("\n")
}

#[test]
fn charts_fill_the_screen_and_show_writes() {
    SERVERS.each(|server| {
        let top = tool(server, words("top -i 200ms --no-writes"));
        let mut screen = Screen::with_size(top, 50, 200);
        for heading in ["WRITES/S 0–", "READ 0–", "FSYNC 0–", "DB 0–", "─ now"] {
            screen.wait_for(heading);
        }
        let writer = start(server, "bench put --clients 2 --duration 60s --prefix top/chart/");
        screen.wait_until("a high bar and a number of writes", |shown| {
            let lines = charts(shown);
            let current = lines.get(1).and_then(|it| it.split_whitespace().nth(1));
            let mut first_band = lines.iter().take_while(|it| !it.contains("now"));
            current.is_some_and(|it| it != "0" && it != "-")
                && first_band.any(|line| line.chars().take(100).any(|c| c == '█'))
                && lines.len() > 30
        });
        writer.signal(Signal::INT);
        screen.press("c");
        screen.wait_for_loss("0–");
        screen.press("?");
        screen.wait_for("show or hide the charts");
    });
}

#[test]
fn dead_member_has_a_gap_and_an_idle_one_has_the_lowest_bar() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let mut screen = Screen::start(tool(&cluster, words("top -i 100ms")));
    screen.wait_until("no writes", |shown| row(shown, "m3").contains("▁▁▁"));
    signal(cluster.pids[2], Signal::KILL);
    screen.wait_until("a gap after the bars", |shown| {
        let last_bar = |name| {
            let row = row(shown, name);
            let columns = row.lines().flat_map(|line| line.chars().enumerate());
            let bars = columns.filter(|(_, c)| BARS.contains(*c));
            bars.map(|(column, _)| column).max()
        };
        let dead = row(shown, "m3");
        dead.matches('-').count() == 4 && last_bar("m3") < last_bar("m1")
    });
}

#[test]
fn charts_have_colors_unless_they_are_turned_off() {
    let top = || tool(SERVERS.newest(), words("top -i 200ms"));
    let color = |program| Screen::start(program).color_of("▁");
    assert_ne!(color(top()), vt100::Color::Default);
    assert_eq!(color(top().env("NO_COLOR", "1")), vt100::Color::Default);
}

#[test]
#[ignore = "full: five members"]
fn five_members_fit_into_80_columns_and_tiny_terminals_are_survived() {
    let cluster = Cluster::start(&newest(), 5, &[]);
    let mut screen = Screen::start(tool(&cluster, words("top -i 200ms")));
    screen.wait_until("charts of all members", |shown| {
        let has_bar = |n| row(shown, &format!("m{n}")).contains('▁');
        (1..=5).all(has_bar) && shown.contains("all keys")
    });
    for (rows, columns) in [(1, 1), (3, 10), (5, 80), (24, 5), (24, 40), (20, 66)] {
        let top = tool(&cluster, words("top -i 100ms -c 3")).with_size(rows, columns);
        assert_eq!(Screen::start(top).end(), 0);
    }
}
