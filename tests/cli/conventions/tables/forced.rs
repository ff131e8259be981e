//! `--force-tty`.

use super::screens::screen;
use crate::support::{
    Cluster, Servers, drop_in, file, newest, offline_line, put, run, tool, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn pipe_gets_the_output_of_a_terminal_with_the_width_in_columns() {
    let server = SERVERS.newest();
    put(server, "forced/a", &"long ".repeat(40));
    put(server, "forced/b", "\x1b[2J");

    for line in
        ["member list", "get forced/ --prefix", "get forced/ --prefix -o table", "ls forced/ -l"]
    {
        for columns in [50, 160] {
            let program = || tool(server, words(line).chain(["--quiet"]));
            let forced =
                program().env("ETCDTOOL_FORCE_TTY", "1").env("COLUMNS", columns.to_string());
            assert_eq!(forced.run().expect(0).stdout_text(), screen(program(), columns), "{line}");
        }
    }
}

#[test]
fn data_and_the_formats_for_scripts_keep_their_bytes() {
    let server = &Cluster::start(&newest(), 1, &[]);
    put(server, "k", "a\r\u{202e}\x01");

    for line in [
        "get k --raw",
        "get k --print-value-only",
        "wait k --print-value-only",
        "get k -o plain",
        "get k -o json",
        "get k -w simple",
        "export --format json",
    ] {
        let forced = run(server, &format!("{line} --force-tty")).expect(0);
        assert_eq!(forced.stdout, run(server, line).stdout, "{line}");
    }
    let linked = drop_in(server, ["get", "k"]).env("ETCDTOOL_FORCE_TTY", "1").run();
    assert_eq!(linked.stdout, run(server, "get k").stdout);

    let snapshot = run(server, "snapshot save - --force-tty").expect(0).stdout;
    let snapshot = file("forced.db", &snapshot);
    offline_line(&format!("snapshot check {}", snapshot.display())).run().expect(0);
}

#[test]
fn no_prompt_and_no_full_screen_is_turned_on() {
    let server = SERVERS.newest();
    put(server, "unasked/a", "1");
    let deleted = run(server, "del unasked/ --prefix --force-tty").expect(0);
    assert_eq!(deleted.stdout_text(), "deleted 1 key\n");

    // Only standard output is a pipe, as with a pager.
    for (line, expected) in [("browse", "needs a terminal"), ("top -c 1 -i 100ms", " healthy=")] {
        let program = tool(server, words(line).chain(["--force-tty"]));
        let shown = screen(program.started_by(&["sh", "-c", r#""$@" | cat"#, "sh"]), 80);
        assert!(shown.contains(expected) && !shown.contains('\x1b'), "{shown}");
    }
}
