//! Where the user's text is after each way of leaving `edit` and `browse`.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::sync::{Arc, RwLock};

use rustix::process::{Signal, kill_process};

use super::{SERVERS, value};
use crate::support::{Proxy, Terminal, in_parallel, put, run, tool, wait_for};

/// Editors. `WAITS` also writes a backup file.
const SAVES: &str = "echo new > $1";
const WAITS: &str = "cp $1 $1~; echo running; exec cat";
const SAVES_AND_WAITS: &str = "echo new > $1; echo running; exec cat";
const SAVES_AND_FAILS: &str = "echo new > $1; exit 3";
const SURVIVES_CTRL_C: &str = "trap \"\" INT; echo running; read -r line; echo new > $1";

#[derive(Clone, Copy, Debug)]
enum Step {
    See(&'static str),
    Type(&'static str),
    Send(Signal),
    /// The network stops delivering.
    Hold,
    Release,
    /// Another client runs this command on the key.
    Other(&'static str),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Text {
    InEtcd,
    InFile,
    Nowhere,
}

use Step::{Hold, Other, Release, See, Send, Type};
use Text::{InEtcd, InFile, Nowhere};

const PROMPT: Step = See("[y/N]");
const RUNNING: Step = See("running");
const PENDING: Step = See("waiting for the last change");
const CTRL_C: Step = Type("\x03");

/// The command, the editor, the steps after it has started, the exit code, and the result.
type Case = (&'static str, &'static str, &'static [Step], i32, Text);

#[rustfmt::skip]
const CASES: &[Case] = &[
    ("edit",   SAVES,           &[PROMPT, Type("y\r")],                0,   InEtcd),
    ("edit",   SAVES,           &[PROMPT, Type("n\r")],                5,   InFile),
    ("edit",   SAVES,           &[PROMPT, Type("\x04")],               5,   InFile),
    ("edit",   SAVES,           &[PROMPT, CTRL_C],                     130, InFile),
    ("edit",   SAVES,           &[PROMPT, Send(Signal::HUP)],          129, InFile),
    ("edit",   SAVES,           &[PROMPT, Send(Signal::KILL)],         137, InFile),
    ("edit",   SAVES,           &[PROMPT, Other("del KEY"), Type("y\r")], 5, InFile),
    ("edit",   SAVES_AND_FAILS, &[],                                   1,   InFile),
    ("edit",   SAVES_AND_WAITS, &[RUNNING, CTRL_C],                    130, InFile),
    ("edit",   SAVES_AND_WAITS, &[RUNNING, Send(Signal::TERM)],        143, InFile),
    ("edit",   SURVIVES_CTRL_C, &[RUNNING, CTRL_C, Type("\r"), PROMPT, Type("y\r")], 0, InEtcd),
    ("edit",   WAITS,           &[RUNNING, Type("\x04")],              0,   Nowhere),
    ("edit",   WAITS,           &[RUNNING, Send(Signal::HUP)],         129, Nowhere),
    ("edit",   WAITS,           &[RUNNING, Send(Signal::KILL)],        137, Nowhere),
    ("edit -q",        SAVES,   &[PROMPT, CTRL_C],                     130, InFile),
    ("edit --dry-run", SAVES,   &[],                                   0,   Nowhere),
    ("browse", SAVES,           &[PROMPT, Type("n\rq")],               0,   InFile),
    ("browse", SAVES,           &[PROMPT, CTRL_C],                     130, InFile),
    ("browse", SAVES,           &[PROMPT, Send(Signal::HUP)],          129, InFile),
    ("browse", SAVES,           &[PROMPT, Hold, Type("y\r"), See("writing"), Type("q"), PENDING, Release], 0, InEtcd),
    ("browse", SAVES,           &[PROMPT, Hold, Type("y\r"), CTRL_C, PENDING, Release], 130, InEtcd),
    ("browse", SAVES,           &[PROMPT, Other("del KEY"), Hold, Type("y\rq"), PENDING, CTRL_C], 130, InFile),
    ("browse", SAVES,           &[PROMPT, Other("del KEY"), Hold, Type("y\rq"), PENDING, Release], 5, InFile),
    ("browse", SAVES,           &[PROMPT, Other("put KEY x"), Hold, Type("y\rq"), PENDING, Release], 5, InFile),
    ("browse", SAVES_AND_WAITS, &[RUNNING, CTRL_C, See("Ctrl-C"), Type("q")], 0, InFile),
    ("browse", SAVES_AND_WAITS, &[RUNNING, Send(Signal::TERM)],        143, InFile),
    ("browse", WAITS,           &[RUNNING, Send(Signal::TERM)],        143, Nowhere),
];

#[test]
fn saved_text_ends_up_in_etcd_or_in_a_named_private_file() {
    let cases = Vec::from_iter(CASES.iter().enumerate());
    in_parallel(&cases, |(number, case)| check(&format!("leaving/{number}/key"), case));
}

#[test]
fn closed_terminal_ends_browse_without_a_panic() {
    put(SERVERS.newest(), "closed/key", "§§§");
    let browse = tool(SERVERS.newest(), ["browse", "closed/"]).with_size(24, 100);
    // Drawing can fail before the signal arrives.
    let code = Terminal::hang_up_after(browse, "§§§");
    assert!([1, 129].contains(&code), "{code}");
}

fn check(key: &str, case: &Case) {
    let (command, editor, steps, code, text) = *case;
    let server = SERVERS.newest();
    put(server, key, "§§§");
    let folder = tempfile::tempdir().unwrap();
    let gate = Arc::new(RwLock::new(()));
    let network = Arc::clone(&gate);
    let proxy = Proxy::gated(&server.endpoints[0], move |_| drop(network.read()));

    let line = format!("{command} {key} --dial-timeout 60s --command-timeout 60s");
    let program = tool(server, line.split(' '))
        .env("ETCDTOOL_ENDPOINTS", proxy.endpoint())
        .env("TMPDIR", folder.path())
        .env("EDITOR", format!("sh -c '{editor}' editor"));
    let mut terminal = Terminal::start(program.with_size(24, 100));
    if command == "browse" {
        terminal.wait_for("§§§");
        terminal.type_text("e");
    }

    let mut holds = Vec::new();
    for step in steps {
        match *step {
            See(text) => drop(terminal.wait_for(text)),
            Type(keys) => terminal.type_text(keys),
            Send(signal) => kill_process(terminal.foreground(), signal).unwrap(),
            Hold => holds.push(gate.write().unwrap()),
            Release => holds.clear(),
            Other(line) => drop(run(server, &line.replace("KEY", key)).expect(0)),
        }
    }
    let (shown, ended) = terminal.end();
    assert_eq!(ended, code, "{case:?}: {shown}");

    let mut directories = folder.path().read_dir().unwrap();
    if text == InFile {
        let directory = directories.next().expect(&shown).unwrap().path();
        assert_eq!(directory.metadata().unwrap().permissions().mode() & 0o777, 0o700);
        let file = directory.join("value.txt");
        assert!(fs::read_to_string(&file).unwrap().contains("new\n"), "{case:?}");
        let after_view = shown.rsplit("\x1b[?1049l").next().unwrap();
        assert!(after_view.contains(file.to_str().unwrap()), "{case:?}: {shown}");
    } else {
        wait_for("an empty directory", || folder.path().read_dir().unwrap().next().is_none());
        assert_eq!(value(key) == "new", text == InEtcd, "{case:?}");
    }
}
