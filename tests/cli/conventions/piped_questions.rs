//! A person who pipes data to a command is asked on the terminal. Scripts are not.

use std::path::Path;

use crate::support::{Cluster, Program, Terminal, binary, count_keys, newest, put, run};

/// A shell line, in which `$0` is the program.
fn shell(server: &Cluster, folder: &Path, line: &str) -> Program {
    let arguments = ["-c", line, binary().to_str().unwrap()];
    Program::new("bash", arguments).at(server).in_folder(folder)
}

/// A shell with a prompt, at which a person has typed the line. The program is `$T`.
fn typed(server: &Cluster, folder: &Path, line: &str) -> Terminal {
    let shell = Program::new("bash", ["--norc"]).env("T", binary());
    let mut terminal = Terminal::start(shell.env("HISTFILE", "").at(server).in_folder(folder));
    terminal.type_line(&format!("{line}; exit"));
    terminal
}

fn put_leased(server: &Cluster) {
    run(server, "put leased/a 1 --ttl 10m").expect(0);
}

const REVOKE: &str = r#""$0" lease list | "$0" lease revoke - --with-keys"#;

#[test]
fn piped_data_does_not_skip_the_question() {
    let (server, folder) = (Cluster::start(&newest(), 1, &[]), tempfile::tempdir().unwrap());
    put_leased(&server);
    put(&server, "app/a", "old");
    put(&server, "app/b", "old");
    let here = |line| shell(&server, folder.path(), line);
    let save = r#""$0" export --prefix app/ app.jsonl && "$0" snapshot save app.db"#;
    here(save).run().expect(0);
    run(&server, "role add shop").expect(0);
    let state = || {
        let lines = ["get '' --prefix", "role list"];
        lines.map(|line| run(&server, line).expect(0).stdout)
    };
    for line in [
        r#""$T" lease list | "$T" lease revoke - --with-keys"#,
        r#"cat app.jsonl | "$T" import -"#,
        r#""$T" ls app/ | "$T" del --each -"#,
        r#"cat app.db | "$T" revert app/ --prefix --from -"#,
        r#"echo '{roles: {}, users: {}}' | "$T" auth apply - --prune"#,
    ] {
        put(&server, "app/a", "new");
        put(&server, "app/b", "new");
        let before = state();
        for (answer, code) in [("n", 5), ("y", 0)] {
            let mut terminal = typed(&server, folder.path(), line);
            terminal.wait_for("[y/N]");
            terminal.type_line(answer);
            assert_eq!(terminal.end().1, code, "{line}");
            assert_eq!(state() == before, answer == "n", "{line}");
        }
    }
}

#[test]
fn scripts_are_not_asked() {
    let (server, folder) = (Cluster::start(&newest(), 1, &[]), tempfile::tempdir().unwrap());
    for line in [
        format!("{REVOKE} --yes"),
        format!("{REVOKE} 2> log"),
        format!("export CI=true; {REVOKE}"),
        // A script that a person has started.
        format!(r#"set -m; bash -c '{REVOKE}; true' "$0"; true"#),
        r#""$0" lease list > ids; "$0" lease revoke - --with-keys < ids; true"#.to_owned(),
        // A job in the background.
        format!("set -m; {REVOKE} & wait $!"),
        // Without a controlling terminal.
        r#""$0" lease list | setsid --wait "$0" lease revoke - --with-keys"#.to_owned(),
        // The pipe is not the input of the command.
        r#"echo leased/ | while read -r it; do "$0" del "$it" --prefix; done"#.to_owned(),
    ] {
        put_leased(&server);
        let (shown, code) = Terminal::start(shell(&server, folder.path(), &line)).end();
        assert_eq!((code, count_keys(&server, "leased/")), (0, 0), "{line}: {shown}");
        assert!(!shown.contains(UNASKED), "{line}: {shown}");
    }
}

const UNASKED: &str = "not asking for confirmation";

/// As under `ssh -t HOST ./script` and `docker run -t`.
#[test]
fn first_process_of_a_terminal_is_warned_and_not_asked() {
    let server = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let import = r#"echo '{"key":"k","value":"new"}' | "$T" import -; echo ended"#;
    std::fs::write(folder.path().join("deploy.sh"), import).unwrap();
    for line in ["exec sh deploy.sh", "exec bash -m deploy.sh", "exec bash -m < deploy.sh", import]
    {
        put(&server, "k", "old");
        let script = shell(&server, folder.path(), line).env("T", binary());
        let (shown, code) = Terminal::start(script).end();
        assert_eq!((code, shown.matches(UNASKED).count()), (0, 1), "{shown}");
        assert_eq!(run(&server, "get k --raw").stdout_text(), "new", "{line}");
    }
    let (shown, _) = typed(&server, folder.path(), &format!("({import})")).end();
    assert!(shown.contains(UNASKED), "{shown}");
}
