//! Interrupted and damaged snapshots leave no partial file, and keep an existing one.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rustix::process::Signal;

use super::{Folder, LARGE, fill, save};
use crate::support::{
    Action, Cluster, Finished, Program, Proxy, Running, Terminal, newest, signal, wait_for,
};

/// The number of bytes that a proxy forwards before it holds or closes the connection.
const HELD_AFTER: usize = LARGE / 2;

/// A server with a large database.
pub(crate) fn large() -> Cluster {
    let server = Cluster::start(&newest(), 1, &[]);
    fill(&server);
    server
}

#[test]
fn failed_snapshot_keeps_the_existing_file() {
    let server = large();
    let folder = Folder::new();
    let file = folder.path("backup.db");
    std::fs::write(&file, "old").unwrap();
    let assert_kept = |what: &str| {
        assert_eq!(std::fs::read(&file).unwrap(), b"old", "{what}");
        assert_eq!(folder.names(), ["backup.db"], "{what}");
    };
    save(&server, &file, "--endpoints 127.0.0.1:1").run().expect(3);
    assert_kept("unreachable endpoint");
    let cut = Proxy::filtering(&server.endpoints[0], |_, so_far| match so_far {
        0..HELD_AFTER => Action::Forward,
        _ => Action::Disconnect,
    });
    let flags = format!("--endpoints {}", cut.endpoint());
    let lost = save(&server, &file, &flags).run().expect(3);
    assert!(lost.stderr_text().contains("taking the snapshot failed"), "{lost}");
    assert_kept("connection lost");
    // A limit for the file size has the same effect as a full disk.
    let line = format!(
        "ulimit -f 500; exec {} snapshot save {}",
        env!("CARGO_BIN_EXE_etcdtool"),
        file.display()
    );
    let full = Program::new("sh", ["-c", &line]).at(&server).run().expect(1);
    assert!(full.stderr_text().contains("the incomplete file was removed"), "{full}");
    assert_kept("no room");
    save(&server, &file, "").run().expect(0);
    assert!(file.metadata().unwrap().len() > LARGE as u64);
    assert_eq!(folder.names(), ["backup.db"]);
}

/// Starts to save a snapshot through a proxy that stops in the middle; returns when it has stopped.
fn start_and_stall(server: &Cluster, file: &Path, flags: &str) -> Running {
    let (program, is_held) = stalling_save(server, file, flags);
    let running = Running::start(program);
    wait_for("half of the snapshot", || is_held.load(Ordering::SeqCst));
    running
}

/// A program whose snapshot will stall in the middle, and whether it has stalled.
fn stalling_save(server: &Cluster, file: &Path, flags: &str) -> (Program, Arc<AtomicBool>) {
    let (endpoint, is_held) = stalling_endpoint(server);
    let flags = format!("{flags} --endpoints {endpoint}");
    (save(server, file, &flags), is_held)
}

/// An endpoint that stops in the middle of a snapshot, and whether it has stopped.
pub(crate) fn stalling_endpoint(server: &Cluster) -> (String, Arc<AtomicBool>) {
    let holding = Arc::new(AtomicBool::new(false));
    let held = Arc::clone(&holding);
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, so_far| {
        if so_far < HELD_AFTER {
            return Action::Forward;
        }
        held.store(true, Ordering::SeqCst);
        Action::Hold
    });
    (proxy.endpoint().to_owned(), holding)
}

#[test]
fn snapshot_shows_its_progress_on_a_terminal() {
    let server = large();
    let folder = Folder::new();
    let (program, _) = stalling_save(&server, &folder.path("backup.db"), "");
    let mut terminal = Terminal::start(program);
    terminal.wait_for("saving");
    terminal.wait_for("iB/");
    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);
    assert!(folder.names().is_empty());
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn interrupted_snapshot_leaves_no_file() {
    let server = large();
    let folder = Folder::new();
    for (number, code) in [(Signal::INT, 130), (Signal::TERM, 143), (Signal::HUP, 129)] {
        let saving = start_and_stall(&server, &folder.path("backup.db"), "");
        let (ended, stdout, stderr) = saving.signal(number);
        assert_eq!((ended, stdout.as_str(), stderr.as_str()), (code, "", ""));
        assert!(folder.names().is_empty());
    }
    // Unfinished files have no name, so that even this leaves none.
    start_and_stall(&server, &folder.path("backup.db"), "").signal(Signal::KILL);
    assert!(folder.names().is_empty());
    let timed = start_and_stall(&server, &folder.path("backup.db"), "--command-timeout 2s");
    let (code, _, stderr) = timed.end();
    assert_eq!(code, 3, "{stderr}");
    let expected = ["timeout at 127.0.0.1:", ": it did not finish within 2s"];
    assert!(expected.iter().all(|expected| stderr.contains(expected)), "{stderr}");
    assert!(folder.names().is_empty());
    let dying = start_and_stall(&server, &folder.path("backup.db"), "");
    signal(server.pids[0], Signal::KILL);
    let (code, _, stderr) = dying.end();
    assert_eq!(code, 3, "{stderr}");
    assert!(folder.names().is_empty());
}

/// An endpoint that changes one byte of a snapshot.
pub(crate) fn damaging_endpoint(server: &Cluster) -> String {
    let done = Arc::new(AtomicBool::new(false));
    let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
        let values = chunk.windows(64).position(|part| part == [b'x'; 64]);
        if let Some(place) = values
            && !done.swap(true, Ordering::SeqCst)
        {
            chunk[place + 32] = b'y';
        }
        Action::Forward
    });
    proxy.endpoint().to_owned()
}

fn save_damaged(server: &Cluster, file: &Path) -> Finished {
    let flags = format!("--endpoints {}", damaging_endpoint(server));
    save(server, file, &flags).run().expect(1)
}

#[test]
fn damaged_snapshot_is_detected() {
    let server = large();
    let folder = Folder::new();
    let refused = save_damaged(&server, &folder.path("backup.db"));
    assert!(refused.stderr_text().contains("the snapshot is damaged"), "{refused}");
    assert_eq!(refused.stdout_text(), "");
    assert!(folder.names().is_empty());
    let streamed = save_damaged(&server, Path::new("-"));
    assert!(streamed.stdout.len() > LARGE);
}
