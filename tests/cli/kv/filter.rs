//! `--match` and `--grep` of the commands that read or delete a range.

use std::time::Duration;

use rustix::process::Signal;

use crate::support::{
    Cluster, Program, Running, Servers, SlowProxy, Terminal, count_keys, newest, offline_line, put,
    run, skip, stdout_of, tool, wait_for, words, write_keys,
};

static SERVERS: Servers = Servers::new();

/// Writes keys below the prefix.
fn fill(server: &Cluster, prefix: &str) {
    for (key, value) in [
        ("a/state", "failed"),
        ("a/log", "failed twice"),
        ("b/state", "done"),
        ("b/c/state", "failed"),
    ] {
        put(server, &format!("{prefix}{key}"), &value.replace(' ', "-"));
    }
}

#[test]
fn filters_select_keys_and_values() {
    SERVERS.each(|server| {
        fill(server, "f/");
        for (line, expected) in [
            ("get f/ --prefix --keys-only --match f/*/state", "f/a/state f/b/state"),
            ("get f/ --prefix --keys-only --match f/**/state", "f/a/state f/b/c/state f/b/state"),
            ("get f/ --prefix --keys-only --grep ^failed$", "f/a/state f/b/c/state"),
            ("get f/ --prefix --keys-only --match **/log --grep twice", "f/a/log"),
            ("get f/ --prefix --keys-only --grep failed --limit 2", "f/a/log f/a/state"),
            ("get f/ --prefix --count-only --grep failed", "3"),
            ("count f/ --prefix --grep failed", "3"),
            ("count f/ --prefix --match f/*/state", "2"),
            ("ls f/ --grep done", "f/b/"),
            ("ls f/ -r --match **/{log,x}", "f/a/log"),
            ("del f/ --prefix --match f/a/* --dry-run", "f/a/log f/a/state"),
            ("get f/ --prefix --match none", ""),
        ] {
            let shown = stdout_of(server, line);
            assert_eq!(shown.lines().collect::<Vec<_>>().join(" "), expected, "{line}");
        }
        let limited = |limit| {
            let line = format!("get f/ --prefix --grep failed --limit {limit} -o json");
            run(server, &line).expect(0).json()["more"].clone()
        };
        assert_eq!((limited(2), limited(3)), (true.into(), false.into()));
        let exported = stdout_of(server, "export --prefix f/ --grep done");
        assert!(exported.contains("f/b/state") && !exported.contains("f/a/"), "{exported}");
    });
    run(SERVERS.newest(), "get f/ --prefix --grep (").expect(2);
    run(SERVERS.newest(), "get f/ --prefix --match none --exit-code").expect(4);
}

#[test]
fn del_with_a_filter_shows_the_keys_first() {
    let server = SERVERS.newest();
    fill(server, "d/");
    let line = "del d/ --prefix --grep failed";
    let mut terminal = Terminal::start(tool(server, words(line)));
    let shown = terminal.wait_for("Delete 3 keys? [y/N] ");
    assert!(shown.contains("  d/b/c/state\r\n"), "{shown}");
    put(server, "d/a/log", "changed");
    terminal.type_line("y");
    let (shown, code) = terminal.end();
    assert_eq!(code, 5, "{shown}");
    assert!(shown.contains("1 key was not deleted"), "{shown}");
    assert_eq!(stdout_of(server, "get d/ --prefix --keys-only"), "d/a/log\nd/b/state\n");
    assert_eq!(stdout_of(server, "del '' --prefix --match d/*/state"), "1\n");
    run(server, "del d/ --prefix --match d/* --prev-kv").expect(2);
}

#[test]
fn filter_reads_a_large_range_to_its_end() {
    SERVERS.each(|server| {
        let keys = (0..20_000).map(|number| format!("wide/{number:05}").into_bytes());
        write_keys(server, keys, b"x");
        let line = "get wide/ --prefix --match wide/*9999 --keys-only";
        assert_eq!(stdout_of(server, line), "wide/09999\nwide/19999\n");
        assert_eq!(stdout_of(server, "count wide/ --prefix --match wide/0*"), "10000\n");
    });
}

#[test]
fn pattern_for_a_single_key_is_a_mistake() {
    let server = SERVERS.newest();
    for line in ["get one", "del one", "del one --dry-run"] {
        let refused = run(server, &format!("{line} --match one/*")).expect(2);
        assert!(refused.stderr_text().contains("add --prefix"), "{refused}");
    }
    run(server, "get one/a --match one/*").expect(0);
}

#[test]
fn patterns_may_begin_with_a_dash() {
    let server = SERVERS.newest();
    put(server, "-----key", "-----BEGIN");
    for filter in ["--grep -----BEGIN", "--match -----*"] {
        let line = format!("get -----key --keys-only {filter}");
        assert_eq!(stdout_of(server, &line).trim(), "-----key", "{line}");
    }
}

#[test]
fn pattern_with_an_open_bracket_is_refused() {
    let refused = run(SERVERS.newest(), "get f/ --prefix --match f/[a").expect(2);
    assert!(refused.stderr_text().contains("unclosed [: expected a matching ]"), "{refused}");
}

/// On a server of its own, because a mistake deletes every key.
#[test]
fn filter_that_accepts_everything_needs_all() {
    let server = Cluster::start(&newest(), 1, &[]);
    for key in ["a", "keep/b"] {
        put(&server, key, "1");
    }
    for filter in ["--grep done|", "--grep .*", "--match **/*", "--match ! --grep ^"] {
        let refused = run(&server, &format!("del '' --prefix {filter}")).expect(2);
        assert!(refused.stderr_text().contains("--all"), "{refused}");
    }
    assert_eq!(stdout_of(&server, "del '' --prefix --match !keep/**"), "1\n");
    for (filter, advice) in [
        ("--grep ''", "remove --grep"),
        ("--grep done|", "remove --grep"),
        ("--match ** --grep ''", "remove --grep"),
        ("--match keep/* --grep ''", "remove --grep"),
        ("--match **/*", "remove the filter"),
    ] {
        let refused = run(&server, &format!("del keep/ --prefix {filter} --yes")).expect(2);
        assert!(refused.stderr_text().contains(advice), "{refused}");
    }
    run(&server, "del keep/ --prefix --match ** --grep other").expect(0);
    run(&server, "del keep/ --prefix --match other/* --grep '' --all").expect(0);
    let deleted = run(&server, "del keep/ --prefix --match **").expect(0);
    assert_eq!(deleted.stdout_text(), "1\n");
    assert!(deleted.stderr_text().contains("matches every key"), "{deleted}");
}

#[test]
fn del_with_a_filter_names_the_command_that_undoes_it() {
    let server = SERVERS.newest();
    fill(server, "undo/");
    let endpoints = format!("--endpoints {}", server.endpoints[0]);
    let line = format!("del undo/a undo/c --range --grep ^failed {endpoints}");
    let deleted = run(server, &line).expect(0);
    run(server, "del undo/b/state").expect(0);
    let command = deleted.stderr_text().strip_prefix("undo: etcdtool ");
    let command = command.unwrap().trim_end().replace('\'', "");
    assert!(command.starts_with(&endpoints), "{deleted}");
    offline_line(&command).run().expect(0);
    assert_eq!(
        stdout_of(server, "get undo/ --prefix --keys-only"),
        "undo/a/log\nundo/a/state\nundo/b/c/state\n"
    );
}

#[test]
fn undo_of_del_leaves_the_deletions_of_others_and_ended_leases() {
    let server = SERVERS.newest();
    for key in ["own/a", "own/b", "own/c", "own/d"] {
        run(server, &format!("put {key} 1")).expect(0);
    }
    run(server, "lease grant 600 --id 10cc").expect(0);
    run(server, "put own/a-lock 1 --lease 10cc").expect(0);
    let deleted = run(server, "del own/a own/d --range --grep 1").expect(0);
    for line in ["lease revoke 10cc", "del own/d", "put own/b 2"] {
        run(server, line).expect(0);
    }
    let command = deleted.stderr_text().strip_prefix("undo: etcdtool ");
    let undone = run(server, command.unwrap()).expect(5);
    let shown = undone.stderr_text();
    assert!(shown.contains("own/b: "), "{undone}");
    assert!(
        shown.contains("1 key had a lease that has ended: expired keys are not restored"),
        "{undone}"
    );
    let left = stdout_of(server, "get own/ --prefix --keys-only");
    assert_eq!(left, "own/a\nown/b\nown/c\n");
    assert_eq!(stdout_of(server, "get own/b --raw"), "2");
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn interrupted_del_prints_its_undo() {
    let server = Cluster::start(&newest(), 1, &[]);
    let keys = (0..4_000).map(|number| format!("halt/{number:04}").into_bytes());
    write_keys(&server, keys, b"1");
    // All transactions that may be sent at once wait for these responses.
    let proxy = SlowProxy::delaying(&server.endpoints[0], &["halt/2"], Duration::from_secs(2));
    let line = "del halt/ --prefix --grep 1";
    let running = Running::start(offline_line(line).env("ETCDTOOL_ENDPOINTS", proxy.endpoint()));
    wait_for("the first deletions", || count_keys(&server, "halt/") < 3_000);
    let (code, _, stderr) = running.signal(Signal::INT);
    assert_eq!(code, 130, "{stderr}");
    let (_, undo) = stderr.split_once("undo: etcdtool ").unwrap();
    run(&server, &format!("{} --dry-run", undo.lines().next().unwrap())).expect(0);
    // A last transaction with a single key would make the deletion's beginning unclear.
    run(&server, "undelete halt/ --prefix --dry-run").expect(0);
    run(&server, undo.lines().next().unwrap()).expect(0);
    assert_eq!(count_keys(&server, "halt/"), 4_000);
}

#[test]
fn limit_does_not_cap_a_count() {
    let server = SERVERS.newest();
    fill(server, "capped/");
    for filter in ["", "--match capped/**", "--grep .", "--min-mod-rev 1"] {
        let line = format!("get capped/ --prefix --count-only {filter}");
        let count = stdout_of(server, &line);
        assert_eq!(stdout_of(server, &format!("{line} --limit 1")), count, "{filter}");
    }
}

#[test]
#[ignore = "needs: dash, fish and zsh"]
fn no_shell_runs_a_part_of_a_key_in_the_undo_command() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let shells = ["bash", "dash", "fish", "zsh"];
    if shells.iter().any(|shell| Program::new("env", [shell, "-c", "true"]).run().code != 0) {
        skip("needs dash, fish and zsh");
    }
    for key in ["shell/\t';touch ran;#", r"shell/\';touch ran;#", r"shell/\\a\"] {
        tool(server, ["put", key, "x"]).run().expect(0);
        let deleted = run(server, "del shell/ --prefix --batched").expect(0);
        let arguments = deleted.stderr_text().strip_prefix("undo: etcdtool ").unwrap();
        for shell in shells {
            let line = format!("printf '%s\\n' {arguments}");
            let printed = Program::new(shell, ["-c", &line]).in_folder(folder.path()).run();
            assert!(!folder.path().join("ran").exists(), "{printed}");
            // Only bash and zsh have a notation for control characters.
            if !key.contains('\t') || ["bash", "zsh"].contains(&shell) {
                assert_eq!(printed.stdout_text().lines().last(), Some(key), "{printed}");
            }
        }
    }
}

#[test]
fn glob_that_stops_at_a_slash_gets_a_note_on_a_terminal() {
    let server = SERVERS.newest();
    run(server, "put star/db/name x").expect(0);
    run(server, "put starred x").expect(0);
    for command in ["get star --prefix", "count star --prefix", "ls -r", "ls"] {
        let program = |glob| tool(server, words(command).chain(["--match", glob]));
        for (glob, has_note) in
            [("*db*", true), ("starr*", false), ("**none", false), ("star/*", false), ("db", false)]
        {
            let (shown, code) = Terminal::start(program(glob)).end();
            assert_eq!(
                (shown.contains("but ** does"), code),
                (has_note, 0),
                "{command} {glob}: {shown}"
            );
        }
        assert!(!program("*db*").run().expect(0).stderr_text().contains("**"), "{command}");
    }
}

#[test]
fn del_that_matches_nothing_gets_the_note_on_slashes() {
    let server = SERVERS.newest();
    put(server, "slash/db/name", "x");
    for flag in ["--dry-run", "--yes"] {
        let line = format!("del slash/ --prefix --match *name* {flag}");
        let (shown, code) = Terminal::start(tool(server, words(&line))).end();
        assert_eq!((shown.contains("but ** does"), code), (true, 0), "{shown}");
    }
}
