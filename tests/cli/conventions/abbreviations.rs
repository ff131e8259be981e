//! Abbreviated commands that make changes ask on a terminal, and warn in scripts. An abbreviation
//! of `revert` is a usage error, and so is an ambiguous one.

use crate::support::{
    Servers, Terminal, drop_in, offline, put, run, stdout_of, tool, tool_as, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn abbreviated_change_asks_on_a_terminal() {
    let server = SERVERS.newest();
    put(server, "asked", "old");
    for (answer, code, value) in [("n", 5, "old"), ("y", 0, "new")] {
        let mut terminal = Terminal::start(tool(server, words("pu asked new")));
        terminal.wait_for("'put': Write a key");
        terminal.wait_for("Run 'put'? [y/N] ");
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
        assert_eq!(stdout_of(server, "get asked --raw"), value);
    }
    for program in [tool(server, words("ge asked")), drop_in(server, words("pu asked 1"))] {
        let (shown, code) = Terminal::start(program).end();
        assert_eq!((shown.contains("abbreviation"), code), (false, 0));
    }
}

#[test]
fn abbreviated_change_warns_in_a_script() {
    let done = run(SERVERS.newest(), "pu warned 1").expect(0);
    assert_eq!(done.stdout_text(), "OK\n");
    let warning = "warning: the command is an abbreviation of 'put'";
    assert!(done.stderr_text().starts_with(warning), "{done}");
}

#[test]
fn abbreviation_of_revert_is_a_usage_error() {
    let server = SERVERS.newest();
    put(server, "queried", "old");
    put(server, "queried", "new");
    let refused = run(server, "rev queried").expect(2);
    assert!(refused.stderr_text().contains("write 'revert' in full"), "{refused}");
    assert_eq!(Terminal::start(tool(server, words("rev queried"))).end().1, 2);
    assert_eq!(stdout_of(server, "get queried --raw"), "new");

    run(server, "rev queried --yes").expect(0);
    assert_eq!(stdout_of(server, "get queried --raw"), "old");
}

#[test]
fn alias_has_the_guards_of_its_command() {
    let server = SERVERS.newest();
    put(server, "alias/a", "1");
    for line in ["cp alias/a alias/b", "mv alias/b alias/c"] {
        let done = run(server, line).expect(0);
        assert!(!done.stderr_text().contains("warning"), "{done}");
    }
    run(server, "rm alias/a alias/z").expect(2);
    let mut terminal = Terminal::start(tool(server, words("rm alias/ --prefix")));
    terminal.wait_for("2 keys? [y/N] ");
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
    assert_eq!(stdout_of(server, "help rm"), stdout_of(server, "help del"));
    drop_in(server, words("rm alias/a")).run().expect_unknown(1);
    assert_eq!(stdout_of(server, "get alias/c --raw"), "1");
}

#[test]
fn alias_can_follow_combined_short_flags() {
    let server = SERVERS.newest();
    put(server, "combined", "1");
    assert_eq!(run(server, "-qo json rm combined").expect(0).json()["deleted"], 1);
}

#[test]
fn file_of_auth_apply_can_follow_the_flag_of_kubectl() {
    let apply = |line| {
        let program = tool(SERVERS.newest(), words(line));
        program.stdin("roles: {shop: {}}").run().expect(0).stdout
    };
    assert_eq!(apply("auth apply -f - --dry-run"), apply("auth apply - --dry-run"));
}

#[test]
fn ambiguous_abbreviation_is_a_usage_error_that_names_the_candidates() {
    for (line, candidates) in [
        ("member re m1", "remove, replace, recover"),
        ("-o json member r m1 --yes", "remove, replace, recover"),
        ("re a b", "rename, revert"),
        ("wa key", "watch, wait"),
        ("di -h", "diff, diagnose"),
        ("mi", "mirror, migrate"),
        ("ma", "make-mirror, man"),
        ("h", "history, health, hashkv, help"),
        ("auth e", "enable, export"),
        ("check d", "datascale, disk"),
        ("snapshot sa file", "save, salvage"),
        ("snapshot re file", "restore, replay"),
        ("config import", "import-env, import-kube"),
    ] {
        let refused = offline(words(line)).run().expect_unknown(2);
        let hint = format!("the abbreviation is ambiguous; write one of: {candidates}");
        assert!(refused.stderr_text().contains(&hint), "{line}: {refused}");
    }
}

#[test]
fn commands_of_etcdtool_make_no_abbreviation_ambiguous_in_etcdctl() {
    let help = |line| tool_as("etcdctl", words(&format!("{line} -h"))).run().expect(0).stdout;
    for (typed, command) in [
        ("w", "watch"),
        ("ma", "make-mirror"),
        ("h", "help"),
        ("auth e", "auth enable"),
        ("check d", "check datascale"),
        ("member r", "member remove"),
        ("snapshot s", "snapshot save"),
    ] {
        assert_eq!(help(typed), help(command), "{typed}");
    }
}
