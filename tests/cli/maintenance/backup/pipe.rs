//! `backup create --pipe`: commands get the whole snapshot, or are killed before the end.

use std::assert_matches;
use std::sync::atomic::Ordering;

use rustix::process::Signal;

use super::{SERVERS, listed};
use crate::conventions::schema::check;
use crate::maintenance::snapshot::Folder;
use crate::maintenance::snapshot::interrupted::{damaging_endpoint, large, stalling_endpoint};
use crate::support::{
    Cluster, Program, Running, Terminal, newest, offline, require_namespaces, tool, wait_for, words,
};

fn pipe(server: &Cluster, command: &str, flags: &str) -> Program {
    let line = ["backup", "create", "--pipe", command];
    tool(server, line.into_iter().chain(words(flags)))
}

#[test]
fn command_gets_the_snapshot_and_its_name() {
    let server = SERVERS.newest();
    let folder = Folder::new();
    let target = folder.path("stored");
    std::fs::create_dir(&target).unwrap();
    let command = format!(
        "cat > {}/$ETCD_BACKUP_NAME.db; echo $ETCD_BACKUP_CLUSTER_ID $ETCD_BACKUP_REVISION",
        target.display()
    );
    let piped = pipe(server, &command, "-o json").run().expect(0);
    let created = piped.json();
    check("backup-create", &created);
    assert_eq!(created["file"], serde_json::Value::Null);
    let record = &created["backup"];
    let line = [&record["cluster_id"], &record["revision"]].map(|it| it.to_string());
    assert_eq!(piped.stderr_text().trim(), line.join(" ").replace('"', ""));
    let name = created["name"].as_str().unwrap();
    let file = target.join(format!("{name}.db"));
    let checked = ["snapshot", "check", file.to_str().unwrap()];
    offline(checked).run().expect(0);
    // A directory gets only the JSON file.
    let directory = folder.path("records");
    std::fs::create_dir(&directory).unwrap();
    let in_directory = pipe(server, "cat > /dev/null", directory.to_str().unwrap());
    in_directory.run().expect(0);
    let entries = std::fs::read_dir(&directory).unwrap();
    let names: Vec<_> = entries.map(|it| it.unwrap().file_name()).collect();
    assert_matches!(&names[..], [name] if name.to_str().unwrap().ends_with(".json"));
    let status = ["backup", "status", directory.to_str().unwrap()];
    offline(status).run().expect(0);
}

#[test]
fn failing_command_is_an_error() {
    let server = large();
    let folder = Folder::new();
    for (command, reason) in [
        ("cat > /dev/null; exit 7", "exit code 7"),
        ("echo disk full >&2; exit 7", "disk full"),
        ("(cat > /dev/null; exit 7) | cat", "exit code 7"),
        ("head -c 1000 > /dev/null", "did not read the whole snapshot"),
        ("no-such-command", "exit code 127"),
    ] {
        let directory = folder.path("");
        let failed = pipe(&server, command, directory.to_str().unwrap());
        let failed = failed.run().expect(1);
        assert!(failed.stderr_text().contains(reason), "{command}: {failed}");
    }
    assert!(listed(&folder).is_empty());
    for flags in ["--keep-last 1", "--pipe ''"] {
        pipe(&server, "cat", flags).run().expect(2);
    }
}

/// The last command of the pipeline would store the part that it got.
#[test]
fn command_is_killed_before_the_end_of_an_incomplete_snapshot() {
    let server = large();
    let folder = Folder::new();
    let (part, whole) = (folder.path("part"), folder.path("whole"));
    let (part, whole) = (part.display(), whole.display());
    let command = format!("cat | (cat > {part}; mv {part} {whole})");
    let damaged = format!("--endpoints {}", damaging_endpoint(&server));
    let damaged = pipe(&server, &command, &damaged).run().expect(1);
    assert!(damaged.stderr_text().contains("is damaged"), "{damaged}");
    assert_eq!(folder.names(), ["part"]);
    let (endpoint, is_held) = stalling_endpoint(&server);
    let program = pipe(&server, &command, &format!("--endpoints {endpoint}"));
    let saving = Running::start(program);
    wait_for("half of the snapshot", || is_held.load(Ordering::SeqCst));
    assert_eq!(saving.signal(Signal::TERM).0, 143);
    assert_eq!(folder.names(), ["part"]);
    pipe(&server, &command, "").run().expect(0);
    assert_eq!(folder.names(), ["whole"]);
}

/// The small snapshot fits into the buffer of the pipe, so every write succeeds.
#[test]
fn command_that_leaves_a_small_snapshot_unread_is_an_error() {
    let server = Cluster::start(&newest(), 1, &[]);
    for command in ["sleep 1", "head -c 100 >/dev/null; sleep 1"] {
        let failed = pipe(&server, command, "").run().expect(1);
        assert!(failed.stderr_text().contains("did not read the whole snapshot"), "{failed}");
    }
}

/// `timeout` moves the upload into a process group of its own, and `env -i` removes the variable
/// that marks it.
#[test]
fn no_process_of_the_command_sees_the_end_of_a_broken_snapshot() {
    let server = large();
    let upload = "cat | timeout 600 env -i sh -c 'echo $$ >pid; cat >part; mv part whole'";
    for has_terminal in [false, true] {
        for signal in [Signal::TERM, Signal::KILL] {
            let folder = Folder::new();
            let (endpoint, is_held) = stalling_endpoint(&server);
            let program = pipe(&server, upload, &format!("--endpoints {endpoint}"));
            let program = program.in_folder(&folder.path(""));
            let wait = || {
                wait_for("half of the snapshot", || {
                    is_held.load(Ordering::SeqCst) && folder.path("part").exists()
                })
            };
            if has_terminal {
                // The shell outlives the program, because the end of a session would hang up the
                // upload.
                let script =
                    "sh -c 'echo $$ >tool; exec \"$@\"' sh \"$@\"; echo finished; read -r line";
                let mut terminal = Terminal::start(program.started_by(&["sh", "-c", script, "sh"]));
                wait();
                crate::support::signal(number_in(&folder, "tool"), signal);
                terminal.wait_for("finished");
                wait_for_upload(&folder);
            } else {
                let saving = Running::start(program);
                wait();
                saving.signal(signal);
                wait_for_upload(&folder);
            }
            assert!(!folder.path("whole").exists(), "{signal:?}, terminal: {has_terminal}");
        }
    }
}

/// systemd sends SIGTERM to each process of a unit.
#[test]
fn backup_that_a_stopped_pipeline_may_have_published_is_named() {
    let server = large();
    let folder = Folder::new();
    let upload = "sh -c 'echo $$ >first; exec cat' | (trap '' TERM; cat >part; echo $ETCD_BACKUP_NAME >name; mv name published)";
    let (endpoint, is_held) = stalling_endpoint(&server);
    let program = pipe(&server, upload, &format!("--endpoints {endpoint} --quiet"));
    let saving = Running::start(program.in_folder(&folder.path("")));
    wait_for("half of the snapshot", || {
        let has_started = std::fs::metadata(folder.path("first")).is_ok_and(|it| it.len() > 0);
        is_held.load(Ordering::SeqCst) && has_started
    });
    crate::support::signal(number_in(&folder, "first"), Signal::TERM);
    wait_for("the upload", || folder.path("published").exists());
    let (code, _, stderr) = saving.signal(Signal::TERM);
    assert_ne!(code, 0);
    let name = std::fs::read_to_string(folder.path("published")).unwrap();
    let warning = format!("for {}, it may be incomplete", name.trim());
    assert!(stderr.contains(&warning), "{stderr}");
}

#[test]
fn outer_lock_does_not_end_the_input_of_a_later_program() {
    let server = large();
    let folder = Folder::new();
    let upload = "cat | sh -c 'trap \"\" TERM; echo $$ >pid; cat >part; mv part whole'";
    let (endpoint, is_held) = stalling_endpoint(&server);
    let program = pipe(&server, upload, &format!("--endpoints {endpoint}"));
    let tool = crate::support::binary();
    let outer = [tool.to_str().unwrap(), "lock", "piped", "--"];
    let wrapper = ["sh", "-c", "\"$@\"; :", "sh"];
    let program = program.started_by(&[&outer[..], &wrapper].concat());
    let saving = Running::start(program.in_folder(&folder.path("")));
    wait_for("half of the snapshot", || {
        is_held.load(Ordering::SeqCst) && folder.path("part").exists()
    });
    assert_eq!(saving.signal(Signal::TERM).0, 143);
    wait_for_upload(&folder);
    assert!(!folder.path("whole").exists());
}

fn number_in(folder: &Folder, name: &str) -> i32 {
    std::fs::read_to_string(folder.path(name)).unwrap().trim().parse().unwrap()
}

fn wait_for_upload(folder: &Folder) {
    let stat = format!("/proc/{}/stat", number_in(folder, "pid"));
    wait_for("the end of the upload", || {
        !std::fs::read_to_string(&stat).is_ok_and(|stat| !stat.contains(") Z "))
    });
}

#[test]
fn ctrl_c_does_not_end_the_input_of_a_later_program() {
    let server = large();
    let folder = Folder::new();
    let upload = "cat | timeout 600 sh -c 'echo $$ >pid; cat >part; mv part whole'";
    let (endpoint, is_held) = stalling_endpoint(&server);
    let program = pipe(&server, upload, &format!("--endpoints {endpoint}"));
    let mut terminal = Terminal::start(program.in_folder(&folder.path("")));
    wait_for("half of the snapshot", || {
        is_held.load(Ordering::SeqCst) && folder.path("part").exists()
    });
    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);
    wait_for_upload(&folder);
    assert!(!folder.path("whole").exists());
}

#[test]
fn command_on_a_terminal_can_end_its_helper() {
    let upload = "sleep 20 & cat >/dev/null; kill $!; wait $!; [ $? = 143 ]";
    let (screen, code) = Terminal::start(pipe(SERVERS.newest(), upload, "")).end();
    assert_eq!(code, 0, "{screen}");
}

#[test]
#[ignore = "needs: namespaces"]
fn ctrl_c_ends_the_pipeline_on_a_system_without_proc() {
    let without_proc =
        ["unshare", "-rm", "sh", "-c", "mount -t tmpfs none /proc && exec \"$@\"", "sh"];
    require_namespaces(&without_proc);
    let server = large();
    let folder = Folder::new();
    let upload = "cat | sh -c 'echo $$ >pid; cat >part && mv part whole'";
    let (endpoint, is_held) = stalling_endpoint(&server);
    let program = pipe(&server, upload, &format!("--endpoints {endpoint}"));
    let mut terminal =
        Terminal::start(program.in_folder(&folder.path("")).started_by(&without_proc));
    wait_for("half of the snapshot", || {
        is_held.load(Ordering::SeqCst) && folder.path("part").exists()
    });

    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);
    wait_for_upload(&folder);
    assert!(!folder.path("whole").exists());
}

#[test]
#[ignore = "slow: waits for a timeout that leaves the member enough time"]
fn timeout_names_the_member_only_if_it_was_slow() {
    let server = large();
    let failed = pipe(&server, "sleep 600", "--command-timeout 10s").run().expect(3);
    let stderr = failed.stderr_text();
    assert!(stderr.contains("the receiver did not") && !stderr.contains("timeout at"), "{failed}");

    let flags = format!("--command-timeout 10s --endpoints {}", stalling_endpoint(&server).0);
    let failed = pipe(&server, "cat >/dev/null", &flags).run().expect(3);
    assert!(failed.stderr_text().contains("timeout at 127.0.0.1:"), "{failed}");
}

#[test]
fn signal_that_also_ends_the_command_decides_the_exit_code() {
    for _ in 0..8 {
        let program = pipe(SERVERS.newest(), "cat >/dev/null; kill -TERM 0", "");
        let (screen, code) = Terminal::start(program).end();
        assert_eq!(code, 143, "{screen}");
    }
}
