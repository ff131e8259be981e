//! Closed pipes, full disks, and standard streams that are no terminal.

mod failed_writes;
mod input;
mod slow_reader;

use std::process::Stdio;

use crate::support::{Cluster, Running, Servers, offline, run, tool, words};

static SERVERS: Servers = Servers::new();

/// Writes more data than a pipe's buffer takes.
fn fill(server: &Cluster) {
    for number in 0..2 {
        tool(server, ["put", &format!("pipes/{number}")])
            .stdin("0123456789\n".repeat(20_000))
            .run()
            .expect(0);
    }
}

#[test]
fn output_pipe_closed_early_is_no_error() {
    let server = SERVERS.newest();
    fill(server);
    for flags in
        ["", "-o json", "-o jsonl", "-o yaml", "-o table", "--raw", "-0", "-w json", "-w fields"]
    {
        let mut get = Running::start(tool(server, words(&format!("get pipes/ --prefix {flags}"))));
        get.byte();
        assert_eq!(get.close_stdout(), (0, String::new()), "{flags}");
    }
}

#[test]
fn output_pipe_closed_before_the_start_is_no_error() {
    let server = SERVERS.newest();
    for line in [
        "--help",
        "get --help",
        "--version",
        "completion bash",
        "version",
        "member list",
        "get a",
        "get a --nope",
    ] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let mut command = tool(server, words(line)).command();
        let ended =
            command.stdin(Stdio::null()).stdout(writer).stderr(Stdio::piped()).output().unwrap();
        let expected = if line.ends_with("--nope") { 2 } else { 0 };
        assert_eq!(ended.status.code(), Some(expected), "{line}");
        assert_eq!(ended.stderr.is_empty(), expected == 0, "{line}");
    }
}

#[test]
fn closed_stderr_keeps_the_exit_code() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut command = offline(words("get a --endpoints 127.0.0.1:1 -vv")).command();
    let ended = command.stdin(Stdio::null()).stderr(writer).output().unwrap();
    assert_eq!(ended.status.code(), Some(3));
}

#[test]
fn full_disk_exits_with_1() {
    let server = SERVERS.newest();
    run(server, "put disk x").expect(0);
    let full = || std::fs::File::options().write(true).open("/dev/full").unwrap();
    for (line, is_in_chunks) in [
        ("get disk", true),
        ("get disk -o json", true),
        ("get disk --raw", true),
        ("export --prefix disk", true),
        ("snapshot save -", true),
        ("member list", false),
        ("completion bash", false),
    ] {
        let mut command = tool(server, words(line)).command();
        let ended =
            command.stdin(Stdio::null()).stdout(full()).stderr(Stdio::piped()).output().unwrap();
        let stderr = String::from_utf8(ended.stderr).unwrap();
        assert_eq!(ended.status.code(), Some(1), "{line}: {stderr}");
        let message = if is_in_chunks {
            "writing the output failed: it is incomplete"
        } else {
            "the command succeeded, but writing its output failed"
        };
        assert!(stderr.contains(message), "{line}: {stderr}");
    }
}

#[test]
fn no_questions_without_a_terminal() {
    let server = SERVERS.newest();
    run(server, "put alone/a x").expect(0);
    run(server, "put alone/b x").expect(0);
    let alone = |line: &str| tool(server, words(line)).without_terminal().run();
    assert_eq!(alone("del alone/ --prefix").expect(0).stderr_text(), "");
    let refused = alone("get a --user root").expect(2);
    let stderr = refused.stderr_text();
    assert!(
        stderr.contains("no terminal for the password prompt")
            && stderr.contains("ETCDTOOL_PASSWORD"),
        "{stderr}"
    );
}
