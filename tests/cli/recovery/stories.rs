//! Carries out the commands of docs/undo.md for the write-ahead log.

use std::path::Path;

use crate::manual::ERASED;
use crate::support::{Members, Program, Terminal, newest, words};

/// The deletion in the page, and the entry before it.
const DELETION: &str = ": delete app/";
const BEFORE_DELETION: &str = "4710";

/// A cluster after the deletion of `app/` and a later write.
fn after_the_mistake() -> Members {
    let members = Members::start(&newest(), 1, &[]);
    run(&members, "put app/color red");
    // The copy of an earlier incident has outdated values, and must not be used again.
    carry_out(&members, blocks("From the write-ahead log")[0]);
    for line in [
        "snapshot save last-night.db",
        "put app/color blue",
        "put app/size large",
        "put earlier value",
        "del app/ --prefix --yes",
        "put later value",
    ] {
        run(&members, line);
    }
    members
}

fn run(members: &Members, line: &str) -> String {
    let program = members.tool(words(line).chain(["--wait-for-server", "60s"]));
    let finished = program.in_folder(members.folder()).run().expect(0);
    finished.stdout_text().to_owned()
}

/// The code blocks below a heading, each with its language in the first line.
fn blocks(heading: &str) -> Vec<&'static str> {
    let mut sections = include_str!("../../../docs/undo.md").split("\n## ");
    let section = sections.find(|it| it.starts_with(heading)).unwrap();
    section.split("```").skip(1).step_by(2).collect()
}

/// Runs a command of the page on a terminal, and returns what that shows.
fn shell(members: &Members, command: &str) -> String {
    let program = Path::new(env!("CARGO_BIN_EXE_etcdtool"));
    let folders =
        [program, &newest().program("etcd")].map(|it| it.parent().unwrap().display().to_string());
    let path = format!("{}:{}", folders.join(":"), std::env::var("PATH").unwrap());
    let script = command.replace("/var/lib/etcd", "m1");
    // The commands of the page share a variable.
    let script = format!("copy=$(cat variable 2>/dev/null); {script} && echo \"$copy\" >variable");
    let shell = Program::new("sh", ["-c", &script]).env("PATH", path);
    let shell = shell.env("ETCDTOOL_ENDPOINTS", &members.client_urls[0]);
    let shell = shell.in_folder(members.folder()).env("NO_COLOR", "1");
    let (shown, code) = Terminal::start(shell).end();
    assert_eq!(code, 0, "{shown}");
    let lines = shown.lines().filter_map(|line| line.rsplit(ERASED).next());
    Vec::from_iter(lines).join("\n")
}

/// Runs a block. A `console` block must print what it shows, except for the numbers. Returns the
/// last output.
fn carry_out(members: &Members, block: &str) -> String {
    let mut output = String::new();
    if let Some(commands) = block.strip_prefix("sh\n") {
        for command in commands.lines() {
            output = shell(members, command);
        }
    }
    for step in block.split("\n$ ").skip(1) {
        let (command, expected) = step.split_once('\n').unwrap();
        output = shell(members, command);
        let plain = |text: &str| text.trim_end().replace(char::is_numeric, "");
        assert_eq!(plain(&output), plain(expected), "{command}");
    }
    output
}

#[test]
fn last_nights_backup_and_the_log_bring_back_the_cluster() {
    let mut members = after_the_mistake();
    run(&members, "snapshot save flushed.db");
    let [find, replay, undelete] = blocks("Replay up to the mistake")[..] else {
        panic!("the story has other blocks");
    };
    carry_out(&members, blocks("From the write-ahead log")[0]);
    let history = carry_out(&members, find);
    let deletion = history.lines().find_map(|line| line.split_once(DELETION));
    let before = deletion.unwrap().0.trim_start_matches("entry ").parse::<u64>().unwrap() - 1;
    carry_out(&members, &replay.replace(BEFORE_DELETION, &before.to_string()));
    let at_1402 = "app/color\nblue\napp/size\nlarge\nearlier\nvalue\n";
    carry_out(&members, undelete);
    assert_eq!(run(&members, "get '' --prefix"), format!("{at_1402}later\nvalue\n"));
    members.stop(0);
    let restore = "etcdtool snapshot restore 1402.db --data-dir m1";
    shell(&members, &format!("mv m1 m1.old && {restore}"));
    members.start_one(0, &newest(), &[]);
    assert_eq!(run(&members, "get '' --prefix"), at_1402);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn the_log_alone_brings_back_the_keys() {
    let members = after_the_mistake();
    run(&members, "compaction --latest --physical");
    members.tool(words("undelete app/ --prefix")).run().expect(4);
    for block in blocks("From the write-ahead log") {
        carry_out(&members, block);
    }
    assert_eq!(run(&members, "get app/ --prefix"), "app/color\nblue\napp/size\nlarge\n");
}
