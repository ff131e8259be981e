//! Questions and progress on a terminal.

use super::{SERVERS, lines, state};
use crate::support::{Terminal, run, tool};

#[test]
fn import_asks_before_it_overwrites_keys() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    std::fs::write(&file, lines("asked/", 0..3)).unwrap();
    let start = |flags: &[&str]| {
        let words = ["import", file.to_str().unwrap()];
        Terminal::start(tool(server, words.iter().chain(flags)))
    };
    // New and equal keys need no question, and neither does a single key.
    run(server, "put asked/00000 other").expect(0);
    assert_eq!(start(&[]).end().1, 0);
    assert_eq!(start(&[]).end().1, 0);

    for key in ["asked/00000", "asked/00002"] {
        run(server, &format!("put {key} other")).expect(0);
    }
    let before = state(server, "asked/");
    let mut asking = start(&[]);
    asking.wait_for("Overwrite 2 keys? [y/N] ");
    asking.type_line("n");
    assert_eq!(asking.end().1, 5);
    // Ctrl-C ends the program at the question.
    let mut asking = start(&[]);
    asking.wait_for("Overwrite 2 keys? [y/N] ");
    asking.press_control('c');
    assert_eq!(asking.end().1, 130);
    assert_eq!(start(&["--if-absent"]).end().1, 0);
    assert_eq!(state(server, "asked/"), before);
    // Keys that were written after the confirmation prompt are conflicts.
    let mut asking = start(&[]);
    asking.wait_for("Overwrite 2 keys? [y/N] ");
    run(server, "put asked/00001 later").expect(0);
    asking.type_line("y");
    asking.wait_for("(asked/00001): it was changed at revision");
    assert_eq!(asking.end().1, 5);
    assert_eq!(run(server, "get asked/00001 --raw").expect(0).stdout, b"later");
    run(server, "put asked/00000 other").expect(0);
    assert_eq!(start(&["--yes"]).end().1, 0);
    assert_ne!(state(server, "asked/"), before);
}

#[test]
fn interrupted_import_shows_its_progress() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("tree.json");
    let keys: Vec<_> = (0..5_000).map(|key| format!("\"{key}\": 1")).collect();
    std::fs::write(&file, format!("{{\"bar\": {{{}}}}}", keys.join(","))).unwrap();
    let words = ["import", file.to_str().unwrap(), "--max-rate", "200"];
    let mut terminal = Terminal::start(tool(server, words));
    terminal.wait_for("importing");
    let later = terminal.wait_for("/5,000 ");
    let keys = later.rsplit(' ').next().unwrap();
    assert!(keys.replace(',', "").parse::<u32>().unwrap() < 5_000, "{later}");
    let rate = terminal.wait_for("/s ");
    assert!(!rate.contains('.'), "{rate}");
    terminal.press_control('c');
    terminal.wait_for("interrupted: ");
    let (rest, code) = terminal.end();
    assert!(rest.contains(" of 5,000 keys written; run the same command again"), "{rest}");
    assert_eq!(code, 130);
}
