//! The guards of `del` against mistakes: prompts, `--range`, `--all` and `--dry-run`.

use super::formats::transcript;
use crate::support::{Cluster, Servers, Terminal, count_keys, run, stdout_of, tool, words};

static SERVERS: Servers = Servers::new();

fn put(server: &Cluster, keys: &[&str]) {
    for key in keys {
        run(server, &format!("put {key} x")).expect(0);
    }
}

#[test]
fn del_of_a_range_needs_the_range_flag() {
    let server = SERVERS.newest();
    put(server, &["two/a", "two/b", "two/c"]);
    let refused = run(server, "del two/a two/c").expect(2);
    insta::assert_snapshot!(refused.snapshot(), @r#"
        code: 2
        --- stdout
        --- stderr
        error: two keys specify a range, which needs --range
          hint: to remove two keys, put --each before them; to remove all keys in between, add --range
        "#);
    run(server, "del two/a two/c --dry-run").expect(2);
    assert_eq!(count_keys(server, "two/"), 3);
    let range = run(server, "del two/a two/c --range").expect(0);
    assert_eq!(range.stdout_text(), "2\n");
    assert_eq!(count_keys(server, "two/"), 1);
    run(server, "del two/a two/c --prefix").expect(2);
    run(server, "del two/a --prefix --from-key").expect(2);
}

/// On a server of its own, since it deletes all keys.
#[test]
fn del_of_every_key_needs_the_all_flag() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    put(&server, &["a", "b"]);
    for line in [
        "del '' --prefix",
        "del '' --from-key",
        "del '' --prefix --yes",
        "del '' --prefix --grep ''",
        "del '' --prefix --match **",
    ] {
        let refused = run(&server, line).expect(2);
        assert!(refused.stderr_text().contains("needs --all"), "{refused}");
    }
    let shown = run(&server, "del '' --prefix --dry-run").expect(0);
    assert_eq!(shown.stdout_text(), "a\nb\n");
    assert_eq!(count_keys(&server, ""), 2);
    assert_eq!(run(&server, "del '' --prefix --all").expect(0).stdout_text(), "2\n");
}

#[test]
fn del_dry_run_deletes_nothing() {
    let server = SERVERS.newest();
    put(server, &["dry/a", "dry/b"]);
    let shown = run(server, "del dry/ --prefix --dry-run").expect(0);
    assert_eq!(shown.stdout_text(), "dry/a\ndry/b\n");
    assert_eq!(shown.stderr_text(), "2 keys would be deleted\n");
    assert_eq!(run(server, "del dry/a --dry-run --quiet").expect(0).stderr_text(), "");
    assert_eq!(count_keys(server, "dry/"), 2);
}

#[test]
fn del_prompts_for_more_than_one_key() {
    let server = SERVERS.newest();
    for (answer, left, code) in [("n", 12, 5), ("", 12, 5), ("yup", 12, 5), ("y", 0, 0)] {
        let keys: Vec<_> = (10..22).map(|number| format!("ask/{number}")).collect();
        put(server, &keys.iter().map(String::as_str).collect::<Vec<_>>());
        let mut terminal = Terminal::start(tool(server, words("del ask/ --prefix")));
        let shown = terminal.wait_for("Delete 12 keys? [y/N] ");
        assert!(shown.contains("  ask/10\r\n") && shown.contains("  ask/19\r\n"), "{shown}");
        assert!(shown.contains(" and 2 more") && !shown.contains("ask/20"), "{shown}");
        terminal.type_line(answer);
        let (rest, ended) = terminal.end();
        assert_eq!(ended, code, "{rest}");
        assert_eq!(rest.contains("nothing was changed"), code == 5, "{rest}");
        assert_eq!(count_keys(server, "ask/"), left);
    }
}

#[test]
fn del_does_not_prompt_for_one_key_or_with_yes() {
    let server = SERVERS.newest();
    for line in ["del need/a", "del need/ --prefix --yes", "del need/ --prefix"] {
        put(server, &["need/a"]);
        let terminal = Terminal::start(tool(server, words(line)));
        let (shown, code) = terminal.end();
        assert_eq!((shown.as_str(), code), ("deleted 1 key\r\n", 0), "{line}");
    }
    put(server, &["need/a", "need/b"]);
    let terminal = Terminal::start(tool(server, words("del need/ --prefix -y")));
    assert_eq!(terminal.end(), ("deleted 2 keys\r\n".to_owned(), 0));
}

#[test]
fn del_prompt_can_be_interrupted() {
    let server = SERVERS.newest();
    put(server, &["away/a", "away/b"]);
    for (key, code) in [('d', 5), ('c', 130)] {
        let mut terminal = Terminal::start(tool(server, words("del away/ --prefix")));
        terminal.wait_for("[y/N] ");
        terminal.press_control(key);
        assert_eq!(terminal.end().1, code);
        assert_eq!(count_keys(server, "away/"), 2);
    }
}

#[test]
fn del_deletes_only_if_its_conditions_hold() {
    SERVERS.each(|server| {
        let written = crate::support::put(server, "if/del", "1");
        let refused = run(server, "del if/del --if-value 2").expect(5);
        let reason =
            format!("'if/del' has a different value, last written at revision {written}\n");
        assert!(refused.stderr_text().ends_with(&reason), "{refused}");
        run(server, &format!("del if/del --if-mod-rev {}", written - 1)).expect(5);
        run(server, "del if/ --prefix --if-value 1").expect(2);
        assert_eq!(count_keys(server, "if/"), 1);
        let line = format!("del if/del --if-value 1 --if-mod-rev {written} --prev-kv");
        assert_eq!(run(server, &line).expect(0).stdout_text(), "1\nif/del\n1\n");
        run(server, "del if/del --if-value 1").expect(5);
    });
}

#[test]
fn del_does_not_ask_without_a_terminal_or_keys() {
    let server = SERVERS.newest();
    run(server, "put pipe/1 x").expect(0);
    run(server, "put pipe/2 x").expect(0);
    assert_eq!(stdout_of(server, "del pipe/ --prefix"), "2\n");
    let mut terminal = Terminal::start(tool(server, ["del", "pipe/none", "--prefix"]));
    terminal.wait_for("deleted 0 keys\r\n");
    assert_eq!(terminal.end().1, 0);
}

#[test]
fn del_keeps_keys_that_were_written_after_the_question() {
    let server = SERVERS.newest();
    put(server, &["asked/1", "asked/2"]);
    for written in ["asked/3", "asked/1"] {
        let mut terminal = Terminal::start(tool(server, words("del asked/ --prefix")));
        terminal.wait_for("[y/N] ");
        put(server, &[written]);
        terminal.type_line("y");
        terminal.wait_for("nothing was deleted");
        assert_eq!(terminal.end().1, 5);
        assert_eq!(count_keys(server, "asked/"), 3);
    }
    let mut terminal = Terminal::start(tool(server, words("del asked/ --prefix")));
    terminal.wait_for("[y/N] ");
    terminal.type_line("y");
    terminal.wait_for("deleted 3 keys\r\n");
    assert_eq!(terminal.end().1, 0);
}

#[test]
fn dry_run_checks_the_conditions() {
    let server = SERVERS.newest();
    run(server, "put planned/a 1").expect(0);
    let planned = run(server, "del planned/a --if-value 1 --dry-run").expect(0);
    assert_eq!(planned.stdout_text(), "planned/a\n");
    for condition in ["--if-value 2", "--if-mod-rev 1", "--fence lock/1"] {
        run(server, &format!("del planned/a {condition} --dry-run")).expect(5);
    }
    run(server, "get planned/a --exit-code").expect(0);
}

#[test]
fn del_in_every_format() {
    insta::assert_snapshot!(transcript("del"));
}

#[test]
fn undo_command_restores_a_key_with_a_nul() {
    let server = SERVERS.newest();
    crate::support::put(server, "nul/a\0b", "gone");
    crate::support::put(server, "nul/ab", "kept");
    let deleted = run(server, "del nul/ --prefix --grep gone --yes").expect(0);
    let (_, undo) = deleted.stderr_text().split_once("undo: ").unwrap();
    let shell = crate::manual::shell(crate::support::scratch(), undo.lines().next().unwrap());
    shell.at(server).run().expect(0);
    let values = run(server, "get nul/ --prefix --print-value-only").expect(0);
    assert_eq!(values.stdout_text(), "gone\nkept\n");
}

#[test]
fn dry_run_shows_the_leases() {
    SERVERS.each(|server| {
        run(server, "lease grant 600 --id 1ea5e").expect(0);
        run(server, "put shown/leased secret --lease 1ea5e").expect(0);
        for format in ["json", "jsonl", "table"] {
            let shown = stdout_of(server, &format!("del shown/ --prefix --dry-run -o {format}"));
            assert!(shown.contains("1ea5e") && !shown.contains("secret"), "{shown}");
        }
    });
}
