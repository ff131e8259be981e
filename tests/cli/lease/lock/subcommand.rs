//! Lines of `lock` and `elect` that are valid, but were probably meant otherwise.

use super::SERVERS;
use crate::support::{Terminal, drop_in, run, tool, words};

#[test]
fn name_like_a_subcommand_asks_on_a_terminal() {
    let server = SERVERS.newest();
    for (line, question, answer, code) in [
        ("lock status false", "run the program 'false'?", "n", 5),
        ("lock status false", "run the program 'false'?", "y", 1),
        ("lock list", "hold it until Ctrl-C?", "n", 5),
        ("elect status primary", "the election 'status'?", "n", 5),
    ] {
        let mut terminal = Terminal::start(tool(server, words(line)));
        terminal.wait_for(question);
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code, "{line}");
    }
    for line in ["lock release /usr/bin/env", "lock release echo 1", "lock --yes release true"] {
        assert_eq!(Terminal::start(tool(server, words(line))).end().1, 0);
    }
}

#[test]
fn name_like_a_subcommand_warns_in_a_script() {
    let done = run(SERVERS.newest(), "lock show true").expect(0);
    let warning = "warning: 'show' is read as the name of a lock";
    assert!(done.stderr_text().starts_with(warning), "{done}");
}

#[test]
fn drop_in_reports_a_flag_after_the_command_before_the_command_runs() {
    let program = drop_in(SERVERS.newest(), ["lock", "flags", "bash", "/dev/fd/9", "-q", "apply"]);
    // The job writes to stderr, so that the order shows.
    let with_job = ["bash", "-c", r#""$@" 9<<< 'echo "got $*" >&2'"#, "bash"];
    let done = program.started_by(&with_job).run().expect(0);
    let stderr = done.stderr_text();
    assert!(stderr.starts_with("warning: '-q' went to lock"), "{done}");
    assert!(stderr.contains(" lock flags -- bash <…>`"), "{done}");
    assert!(stderr.ends_with("\ngot apply\n"), "{done}");
}

#[test]
fn command_is_not_run_if_a_flag_follows_it() {
    let endpoints = format!("--endpoints {}", SERVERS.newest().endpoint_list());
    for flags in ["-q", "--wait 0", "--context ''", "--ttl 5", "--hex", &endpoints] {
        let refused = run(SERVERS.newest(), &format!("lock flags echo ran {flags}")).expect(2);
        assert_eq!(refused.stdout_text(), "");
        assert!(refused.stderr_text().contains(" lock flags -- echo <…>`"), "{refused}");
    }
}

#[test]
fn help_instead_of_the_command_is_reported() {
    let server = SERVERS.newest();
    let line = ["lock", "backup", "./dump", "-h", "db"];
    for (program, code, label) in
        [(tool(server, line), 2, "error"), (drop_in(server, line), 0, "warning")]
    {
        let done = program.run().expect(code);
        let stderr = done.stderr_text();
        assert!(stderr.starts_with(&format!("{label}: './dump' was not run")), "{done}");
        assert_eq!(done.stdout.is_empty(), code == 2, "{done}");
        assert!(stderr.contains(" lock backup -- ./dump <…>`"), "{done}");
    }
    assert_eq!(run(server, "lock backup -h").expect(0).stderr_text(), "");
    assert_eq!(run(server, "lock backup -- echo -h db").expect(0).stdout_text(), "-h db\n");
}
