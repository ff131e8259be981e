//! `du --since`

use super::ls::{OTHERS, output};
use crate::support::{run, tool};

#[test]
fn du_shows_what_has_grown() {
    OTHERS.each(|server| {
        for line in [
            "put grown/a/1 x",
            "put grown/a/2 x",
            "put grown/b/1 x",
            "put grown/c/1 x",
        ] {
            run(server, line).expect(0);
        }
        let before = run(server, "count -o json").expect(0).json();
        let before = before["header"]["revision"].as_i64().unwrap();
        let backup = tempfile::tempdir().unwrap();
        let backup = backup.path().join("backup.db");
        let backup = backup.to_str().unwrap();
        tool(server, ["snapshot", "save", backup]).run().expect(0);
        for line in [
            "put grown/a/1 longer",
            "del grown/b/1",
            "put grown/d/1 x",
            "put grown/d/2 x",
        ] {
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
    });
}
