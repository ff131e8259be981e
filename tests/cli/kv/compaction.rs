//! `compaction`: absolute and relative revisions, and the question.

use super::formats::transcript;
use crate::support::{Cluster, Terminal, newest, run, stdout_of, tool, versions};

#[test]
fn compaction_accepts_a_revision_or_a_number_to_keep() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &[]);
        for value in 2..10 {
            run(&server, &format!("put k {value}")).expect(0);
        }
        assert_eq!(stdout_of(&server, "compaction 3"), "compacted revision 3\n");
        assert_eq!(stdout_of(&server, "compaction --keep 4 --physical"), "compacted revision 5\n");
        assert_eq!(stdout_of(&server, "get k --rev 5 --raw"), "5");
        let gone = run(&server, "get k --rev 4").expect(1);
        assert!(gone.stderr_text().contains("has been compacted"), "{gone}");
        assert_eq!(stdout_of(&server, "compact --latest --physical"), "compacted revision 9\n");
        run(&server, "compaction 9").expect(1);
        run(&server, "compaction 99").expect(1);
        for wrong in ["", "x", "3 --latest", "--latest --keep 1", "--keep -1"] {
            run(&server, &format!("compaction {wrong}")).expect(2);
        }
    }
}

/// Cron jobs run such a compaction also on idle clusters.
#[test]
fn repeated_relative_compaction_succeeds() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &[]);
        let compact = |flags: &str| stdout_of(&server, &format!("compaction {flags}"));
        assert_eq!(compact("--latest"), "nothing to compact\n");
        for value in 2..10 {
            run(&server, &format!("put k {value}")).expect(0);
        }
        assert_eq!(compact("--keep 100"), "nothing to compact\n");
        assert_eq!(compact("--keep 2"), "compacted revision 7\n");
        for idle in ["--keep 2", "--keep 5", "--keep 2 --physical"] {
            assert_eq!(compact(idle), "nothing to compact\n", "{idle}");
        }
        assert_eq!(compact("--latest"), "compacted revision 9\n");
        assert_eq!(
            compact("--latest -o json"),
            "{\n  \"revision\": 9,\n  \"compacted\": false\n}\n"
        );
    }
}

#[test]
fn compaction_asks_for_confirmation_on_a_terminal() {
    let server = Cluster::start(&newest(), 1, &[]);
    let compact = |flag: &'static str| tool(&server, ["compaction", flag]);
    run(&server, "put k 2").expect(0);
    run(&server, "put k 3").expect(0);
    let mut terminal = Terminal::start(compact("--latest"));
    terminal.wait_for("Drop the history before revision 3? [y/N] ");
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
    assert_eq!(stdout_of(&server, "get k --rev 2 --raw"), "2");
    let mut terminal = Terminal::start(compact("--latest"));
    terminal.wait_for("[y/N] ");
    terminal.type_line("y");
    terminal.wait_for("before revision 3\r\n");
    assert_eq!(terminal.end().1, 0);
    let mut terminal = Terminal::start(compact("--latest"));
    terminal.wait_for("nothing to compact\r\n");
    assert_eq!(terminal.end().1, 0);
    run(&server, "put k 4").expect(0);
    let mut terminal = Terminal::start(tool(&server, ["compaction", "--latest", "--yes"]));
    terminal.wait_for("before revision 4\r\n");
    assert_eq!(terminal.end().1, 0);
}

#[test]
fn compaction_in_every_format() {
    insta::assert_snapshot!(transcript("compaction"));
}
