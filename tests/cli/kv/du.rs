//! `du --since`, and the table of prefixes on a terminal.

use super::ls::{OTHERS, output};
use crate::support::{Cluster, Terminal, newest, put, run, tool, words, write_keys};

#[test]
fn du_shows_what_has_grown() {
    OTHERS.each(|server| {
        for line in ["put grown/a/1 x", "put grown/a/2 x", "put grown/b/1 x", "put grown/c/1 x"] {
            run(server, line).expect(0);
        }
        let before = run(server, "count -o json").expect(0).json();
        let before = before["header"]["revision"].as_i64().unwrap();
        let backup = tempfile::tempdir().unwrap();
        let backup = backup.path().join("backup.db");
        let backup = backup.to_str().unwrap();
        tool(server, ["snapshot", "save", backup]).run().expect(0);
        for line in ["put grown/a/1 longer", "del grown/b/1", "put grown/d/1 x", "put grown/d/2 x"]
        {
            run(server, line).expect(0);
        }
        for since in [format!("--since {backup}"), format!("--since-rev {before}")] {
            let line = format!("du grown/ {since} -o json");
            let document = run(server, &line).expect(0).json();
            let entries = document["entries"].as_array().unwrap().iter();
            let changes: Vec<_> = entries
                .map(|it| {
                    let number = |name: &str| it[name].as_i64().unwrap();
                    let key = it["key"].as_str().unwrap();
                    (key, number("keys"), number("bytes"), number("revisions"))
                })
                .collect();
            let expected = [
                ("grown/a/", 0, 5, 1),
                ("grown/b/", -1, -10, -1),
                ("grown/d/", 2, 20, 2),
                ("grown/", 1, 15, 2),
            ];
            assert_eq!(changes, expected, "{since}");
        }
        let plain = output(server, &format!("du grown/ --depth 0 --since {backup}"));
        assert_eq!(plain, "       +1     +15 B        +2 (total) grown/\n");
        run(server, "du --since-rev 1 --top 3").expect(2);
        run(server, "du --backups .").expect(2);
    });
}

/// On a server of its own, because it shows all keys.
#[test]
fn terminal_shows_one_table_with_the_largest_prefixes_first() {
    let server = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let here = |line: &str| tool(&server, words(line)).in_folder(folder.path());
    let shown = |line: &str| Terminal::start(here(line).env("TERM", "dumb")).end().0;
    let prefixes = |line: &str| {
        let shown = shown(line);
        let rows = shown.lines().skip(1);
        let names = rows.filter_map(|row| row.split("   ").next());
        names.collect::<Vec<_>>().join(" ")
    };
    put(&server, "/r/a/1", "x");
    put(&server, "/r/b/1", &"x".repeat(100));
    put(&server, "/r/c/1", "xx");
    here("snapshot save backup.db").run().expect(0);
    assert_eq!(prefixes("du"), "/r/ /r/b/ /r/c/ /r/a/ (total)");
    assert_eq!(prefixes("du --depth 1"), "/ (total)");
    put(&server, "/r/a/2", "x");
    put(&server, "/r/b/1", "x");
    put(&server, "/r/c/2", "longer");
    assert_eq!(prefixes("du --since backup.db"), "/r/c/ /r/a/ /r/ /r/b/ (total)");
    assert_eq!(output(&server, "du").lines().count(), 2);
    put(&server, "/r/blob", &"x".repeat(993));
    assert!(prefixes("du").ends_with("/r/b/ (other keys) (total)"));
    assert!(shown("du").contains("(other keys)      1   1.0 kB           1\r\n"));
    assert_eq!(prefixes("du --depth 2"), "/ /r/ (total)");

    let many = (0..250).map(|number| format!("many/{number}/key").into_bytes());
    write_keys(&server, many, b"x");
    assert!(shown("du many/").contains("and 150 more prefixes"));
    assert_eq!(shown("du many/ -o plain").lines().count(), 252);
}
