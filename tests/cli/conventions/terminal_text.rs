//! Sentences, results and durations on a terminal. Pipes, `-w` and etcdctl keep their bytes.

use unicode_width::UnicodeWidthStr;

use crate::support::{
    Cluster, Program, Servers, Terminal, drop_in, file, free_url, newest, offline, put, revision,
    run, stderr_of, stdout_of, tool, words,
};

static SERVERS: Servers = Servers::new();

fn start(program: Program, columns: usize) -> Terminal {
    Terminal::start(program.env("NO_COLOR", "1").with_columns(columns))
}

fn screen(program: Program, columns: usize) -> String {
    start(program, columns).end().0.replace('\r', "")
}

/// The last lines of a command on a wide terminal, without what its progress bar has left.
fn result(server: &Cluster, line: &str, expected: &str) {
    let shown = screen(tool(server, words(line)), 200);
    assert!(shown.ends_with(expected), "{line}:\n{shown}");
}

/// Only a single word or command may be wider than the terminal, and no command is broken.
fn assert_wrapped(shown: &str, columns: usize) {
    for line in shown.lines() {
        let is_one_part = !line.trim().contains(' ') || line.trim().starts_with('`');
        assert!(line.width() <= columns || is_one_part, "{line}:\n{shown}");
        assert_eq!(line.matches('`').count() % 2, 0, "{line}:\n{shown}");
    }
}

fn unwrapped(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

#[test]
fn errors_wrap_between_words_and_outside_commands() {
    let line = ["renamenx", "a", "b"];
    let piped = offline(line).env("COLUMNS", "20").run().expect_unknown(2);
    for columns in [20, 30, 40] {
        let shown = screen(offline(line), columns);
        assert_wrapped(&shown, columns);
        assert!(shown.contains("`etcdtool rename --exact`"), "{shown}");
        assert_eq!(unwrapped(&shown), unwrapped(piped.stderr_text()));
        assert!(shown.lines().count() > piped.stderr_text().lines().count());
    }
    let shown = screen(offline(line), 20);
    assert!(shown.lines().count() > 1, "{shown}");
    assert!(shown.lines().skip(1).all(|it| it.starts_with(' ')), "{shown}");
    let json = screen(offline(["renamenx", "a", "b", "-o", "json"]), 20);
    assert_eq!(json.lines().count(), 1, "{json}");
}

#[test]
fn warnings_wrap_behind_their_label() {
    let program = || tool(SERVERS.newest(), words("del warned/ --prefix --match ** --yes"));
    let shown = screen(program(), 28);
    let start = "warning: the filter matches\n         every key\n";
    assert!(shown.starts_with(start), "{shown}");
    let piped = stderr_of(program(), 0);
    assert!(piped.starts_with("warning: the filter matches every key\n"));
}

#[test]
fn command_stays_whole_if_its_key_has_backticks() {
    let server = SERVERS.newest();
    let key = "ticks/run `make all` now or else wait";
    tool(server, ["put", key, "v"]).run().expect(0);
    let shown = screen(tool(server, ["rename", "--exact", "--dry-run", key, "archive/"]), 60);
    let command = shown.lines().find(|line| line.contains("`etcdtool rename")).unwrap();
    assert!(command.contains("'archive/run `make all` now or else wait'"), "{shown}");
}

#[test]
fn booleans_in_a_table_are_yes_or_no() {
    let (server, line) = (SERVERS.newest(), "put flag 1 -o table");
    assert_eq!(screen(tool(server, words(line)), 80), "WRITTEN\nyes\n");
    assert!(stdout_of(server, line).contains("│ yes "));
}

#[test]
fn etcdctl_does_not_wrap() {
    let line = ["lease", "revoke", "1234"];
    let piped = stderr_of(drop_in(SERVERS.newest(), line), 1);
    assert_eq!(screen(drop_in(SERVERS.newest(), line), 20), piped);
}

#[test]
fn findings_wrap_only_on_a_terminal() {
    let url = free_url();
    for command in ["health", "diagnose"] {
        let program = || offline([command, "--endpoints", &url, "--command-timeout", "1s"]);
        let piped = program().run().expect(6);
        let piped = piped.stdout_text();
        assert!(piped.lines().any(|line| line.len() > 40), "{piped}");
        assert!(!piped.contains("\n    ") || command == "diagnose", "{piped}");
        let shown = screen(program(), 40);
        let is_step = |line: &&str| line.get(6..).is_some_and(|it| it.starts_with("etcdtool "));
        let sentences = Vec::from_iter(shown.lines().filter(|line| !is_step(line)));
        assert!(!sentences.is_empty(), "{shown}");
        assert_wrapped(&sentences.join("\n"), 40);
        for step in piped.lines().filter(is_step) {
            assert!(shown.contains(step), "{step}:\n{shown}");
        }
    }
}

#[test]
fn tables_break_quoted_values_but_no_commands() {
    let url = free_url();
    let shown = screen(offline(["health", "-o", "table", "--endpoints", &url]), 100);
    assert!(shown.contains(&format!("etcdtool --endpoints {url} ping")), "{shown}");
    let full = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=1"]);
    assert_ne!(run(&full, "put k v").code, 0);
    let flags = format!("--endpoints {}", full.endpoints[0]);
    let diagnose = format!("diagnose --sample 0 -o table {flags}");
    let shown = screen(offline(words(&diagnose)), 80);
    let reclaim = format!("etcdtool {flags} space reclaim");
    assert!(shown.contains(&reclaim), "{shown}");

    let server = SERVERS.newest();
    let value = format!("kubectl '{}end' `a command in the middle` and more", "word ".repeat(30));
    tool(server, ["put", "quoted", &value]).run().expect(0);
    for columns in [60, 70, 80] {
        assert_wrapped(&screen(tool(server, words("history quoted -o table")), columns), columns);
    }
}

#[test]
fn question_wraps_but_not_its_keys_and_declining_is_no_error() {
    let server = SERVERS.newest();
    let key = "asked/a key with many words in it";
    tool(server, ["put", key, "1"]).run().expect(0);
    put(server, "asked/b", "1");
    let mut terminal = start(tool(server, words("del asked/ --prefix")), 16);
    let asked = terminal.wait_for("[y/N] ");
    assert!(asked.contains(key), "{asked}");
    assert!(asked.ends_with("Delete 2 keys?\r\n  "), "{asked:?}");
    terminal.type_line("n");
    let (rest, code) = terminal.end();
    assert_eq!(unwrapped(&rest), "cancelled, nothing was changed");
    assert_eq!(code, 5);
}

#[test]
fn revert_and_undelete_show_sizes_instead_of_values() {
    let server = Cluster::start(&newest(), 1, &[]);
    put(&server, "a", "old");
    put(&server, "a", "new");
    result(
        &server,
        "revert a",
        "restored 1 key in revision 4\n  a (3 B)\nvalues: etcdtool get a\n",
    );
    let piped = "restored 1 key in revision 5\n  a (3 B)\nvalues: etcdtool get a\n";
    assert_eq!(stdout_of(&server, "revert a"), piped);
    result(&server, "del a", "deleted 1 key\n");
    result(
        &server,
        "undelete a",
        "restored 1 key in revision 7\n  a (3 B)\nvalues: etcdtool get a\n",
    );
    put(&server, "b", "1");
    result(&server, "revert b", "deleted 1 key in revision 9\n  b (deleted)\n");

    for number in 10..22 {
        put(&server, &format!("many/{number}"), "v");
    }
    assert_eq!(stdout_of(&server, "del many/ --prefix"), "12\n");
    let end = "  many/19 (1 B)\n  … and 2 more\nvalues: etcdtool get --prefix many/\n";
    result(&server, "undelete many/ --prefix --yes", end);
}

#[test]
fn results_of_writes_and_history_have_nouns() {
    let server = SERVERS.newest();
    let made = put(server, "from/a", "1");
    let history = format!("revision {made}: put from/a\n");
    assert!(stdout_of(server, "history from/a").starts_with(&history));
    let shown = screen(tool(server, words("history from/a")), 80);
    assert!(shown.contains(&history), "{shown}");

    result(server, "copy from/ to/ --yes", "copied 1 key\n");
    result(server, "copy from/ to/ --yes", "copied 0 keys; 1 already equal\n");
    let piped = stdout_of(server, "copy from/ to/");
    assert_eq!(piped, "copied 0 keys; 1 already equal\n");
    result(server, "rename to/ moved/ --yes", "renamed 1 key\n");
    assert_eq!(screen(tool(server, words("del moved/a -w simple")), 80), "1\n");
    assert_eq!(screen(drop_in(server, words("del from/a")), 80), "1\n");

    let path = file("terminal-text.jsonl", r#"{"key":"imported","value":"1"}"#);
    let import = || tool(server, ["import", path.to_str().unwrap(), "--yes"]);
    let shown = screen(import(), 80);
    let expected = format!("imported 1 key in revision {}\n", revision(server, "imported"));
    assert!(shown.contains(&expected), "{shown}");
    let piped = import().run().expect(0);
    assert!(piped.stdout_text().starts_with("imported 1 key in revision "), "{piped}");
}

#[test]
fn tables_have_no_borders_and_durations_have_units() {
    let server = SERVERS.newest();
    // Rounded to hours, so that the speed of the test does not matter.
    result(server, "lease grant 180000", " for 2d 2h\n");
    let shown = screen(tool(server, words("lease list")), 80);
    let (heading, row) = shown.trim_end().rsplit_once('\n').unwrap();
    assert!(heading.ends_with("LEASE                TTL   GRANTED TTL   KEYS"), "{shown}");
    let (lease, times) = row.split_once(' ').unwrap();
    assert_eq!(times, "  2d 2h         2d 2h   -");
    let line = format!("lease timetolive {lease}");
    result(server, &line, " expires in 2d 2h, granted for 2d 2h\n");
    assert!(stdout_of(server, &line).contains("granted with TTL(180000s)"));
    assert!(stdout_of(server, "lease list -o table").contains("┆ 2d 2h "));
    let simple = screen(tool(server, words(&format!("{line} -w simple"))), 80);
    assert!(simple.contains("TTL(180000s)"), "{simple}");
}

#[test]
fn backups_have_an_age() {
    let folder = tempfile::tempdir().unwrap();
    let backup = |line: &str| tool(SERVERS.newest(), words(line)).in_folder(folder.path());
    backup("backup create .").run().expect(0);
    let shown = screen(backup("backup list ."), 80);
    let age = shown.lines().nth(1).unwrap().split_whitespace().nth(1);
    assert!(unwrapped(&shown).starts_with("NAME AGE "), "{shown}");
    assert!(age.unwrap().ends_with(['s', 'm']), "{shown}");
    let piped = backup("backup list . -o table").run().expect(0);
    assert!(piped.stdout_text().contains("AGE"), "{piped}");

    let taken = Vec::from_iter(std::fs::read_dir(folder.path()).unwrap());
    for path in taken.into_iter().map(|entry| entry.unwrap().path()) {
        let name = path.file_name().unwrap().to_str().unwrap();
        let old = format!("etcd-2020{}", &name["etcd-2020".len()..]);
        std::fs::rename(&path, path.with_file_name(old)).unwrap();
    }
    let status = "backup status . --max-age 150m";
    let shown = screen(backup(status), 200);
    assert!(shown.contains(": older than 2h 30m\n"), "{shown}");
    let piped = backup(status).run().expect(6);
    assert!(piped.stdout_text().ends_with(": older than 2h30m0s\n"), "{piped}");
}

#[test]
fn declined_edit_names_the_file_with_the_text() {
    let server = SERVERS.newest();
    put(server, "declined", "old");
    let folder = tempfile::tempdir().unwrap();
    let edit = tool(server, words("edit declined")).env("EDITOR", "sed -i s/old/new/");
    let mut terminal = start(edit.env("TMPDIR", folder.path()), 200);
    terminal.wait_for("[y/N] ");
    terminal.type_line("n");
    let (rest, _) = terminal.end();
    assert!(rest.contains("hint: your text is in "), "{rest}");
}
