//! `watch -i`: watches from typed or piped lines.

use std::io::Write;
use std::process::ChildStdin;

use rustix::process::Signal;
use serde_json::Value;

use crate::support::{Cluster, Running, Servers, Terminal, lines, put, run, tool, words};

static SERVERS: Servers = Servers::new();

fn start(server: &Cluster, line: &str) -> (Running, ChildStdin) {
    Running::start_with_stdin(tool(server, words(line)))
}

fn write(stdin: &mut ChildStdin, line: &str) {
    stdin.write_all(line.as_bytes()).unwrap();
}

#[test]
fn interactive_watch_runs_several_watches() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "several/a", "1");
        let (mut running, mut stdin) = start(server, "watch -i -o jsonl");
        write(&mut stdin, &format!("watch several/a --rev {first}\n"));
        let key = |line: String| {
            let event: Value = serde_json::from_str(&line).unwrap();
            event["kv"]["key"].as_str().unwrap().to_owned()
        };
        assert_eq!(key(running.line()), "several/a");
        let second = put(server, "several/b", "1");
        write(&mut stdin, &format!("watch 'several/b' several/c --rev={second}\n"));
        assert_eq!(key(running.line()), "several/b");
        put(server, "several/c", "unseen");
        put(server, "several/a", "2");
        assert_eq!(key(running.line()), "several/a");
        put(server, "several/b", "2");
        assert_eq!(key(running.line()), "several/b");
        assert_eq!(running.signal(Signal::TERM).0, 143);
    });
}

#[test]
fn watches_continue_after_the_end_of_piped_input() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "piped", "1");
        let (mut running, mut stdin) = start(server, "watch -i");
        // The last line needs no line end.
        write(&mut stdin, &format!("watch piped --rev {first}"));
        drop(stdin);
        assert_eq!(lines(&mut running, 3), ["PUT", "piped", "1"]);
        put(server, "piped", "2");
        assert_eq!(lines(&mut running, 3), ["PUT", "piped", "2"]);
        assert_eq!(running.signal(Signal::INT).0, 130);
    });
    let nothing = run(SERVERS.newest(), "watch -i -o json").expect(0);
    assert_eq!(nothing.stdout_text(), "[]\n");
}

/// The gRPC proxy ignores requests for progress.
#[test]
fn progress_command_reports_every_watch() {
    SERVERS.each(|server| {
        let (mut running, mut stdin) = start(server, "watch -i");
        write(&mut stdin, "watch progress/a\nwatch progress/b\nprogress\n");
        let output = lines(&mut running, 2);
        assert!(output.iter().all(|line| line.starts_with("progress notify: ")), "{output:?}");
    });
}

#[test]
fn commands_of_different_watches_run_concurrently() {
    let server = SERVERS.newest();
    let first = put(server, "side/slow", "1");
    let (mut running, mut stdin) = start(server, "watch -i -o plain");
    // This command ends only when the other watch's command has run.
    let gate = tempfile::tempdir().unwrap().keep();
    let open = gate.join("open").display().to_string();
    let wait = format!("until [ -e {open} ]; do sleep 0.01; done; echo waited");
    write(&mut stdin, &format!("watch side/slow --rev {first} -- sh -c '{wait}'\n"));
    assert_eq!(lines(&mut running, 3), ["PUT", "side/slow", "1"]);
    let second = put(server, "side/quick", "1");
    put(server, "side/slow", "2");
    write(&mut stdin, &format!("watch side/quick --rev {second} -- touch {open}\n"));
    assert_eq!(lines(&mut running, 4), ["PUT", "side/quick", "1", "waited"]);
    // Events that arrived in the meantime are not lost.
    assert_eq!(lines(&mut running, 4), ["PUT", "side/slow", "2", "waited"]);
    write(&mut stdin, &format!("watch side/quick --rev {second} -- sh -c 'exit 42'\n"));
    assert_eq!(running.end().0, 42);
    std::fs::remove_dir_all(gate).unwrap();
}

#[test]
fn mistake_ends_a_piped_but_not_a_typed_watch() {
    let server = SERVERS.newest();
    for (line, message) in [
        ("", "watch and progress supported"),
        ("get a", "only support watch"),
        ("watch", "command type or key is not provided"),
        ("watch a --rev x", "invalid value 'x'"),
        ("watch a --nope", "--nope"),
        ("watch a b c", "a range takes only a start key and an end key"),
        ("watch a --", "found separator --"),
        ("watch 'a", "never closed"),
        ("watch \"\\q\"", "unknown escape"),
        ("watch a -o json", "unknown flag -o"),
    ] {
        let ended = tool(server, ["watch", "-i"]).stdin(format!("{line}\n")).run();
        assert_eq!(ended.code, 2, "{line}: {ended}");
        assert!(ended.stderr_text().contains(message), "{line}: {ended}");
    }
    let first = put(server, "typed", "1");
    let mut terminal = Terminal::start(tool(server, ["watch", "-i"]));
    terminal.wait_for("Ctrl-D ends:");
    terminal.type_line("watch 'typed");
    terminal.wait_for("never closed");
    terminal.type_line("look typed");
    terminal.wait_for("only support watch");
    terminal.type_line(&format!("watch typed --rev {first}"));
    terminal.wait_for("  1\r\n");
    terminal.press_control('d');
    assert_eq!(terminal.end().1, 0);
}

#[test]
fn watch_ended_by_the_server_leaves_the_others_running() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    for value in ["1", "2", "3"] {
        put(&server, "gone", value);
    }
    run(&server, "compaction --latest").expect(0);
    let (mut running, mut stdin) = start(&server, "watch -i");
    write(&mut stdin, "watch gone --rev 2\nwatch gone --rev 4\n");
    assert_eq!(lines(&mut running, 3), ["PUT", "gone", "3"]);
    put(&server, "gone", "4");
    assert_eq!(lines(&mut running, 3), ["PUT", "gone", "4"]);
    let (_, _, stderr) = running.signal(Signal::TERM);
    assert!(stderr.contains("revision 2 was compacted; the oldest available is 4"), "{stderr}");
    let alone = tool(&server, ["watch", "-i"]).stdin("watch gone --rev 2\n");
    alone.run().expect(1);
}
