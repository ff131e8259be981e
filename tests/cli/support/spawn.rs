//! Starts programs that end with the test run, even if it is killed.
//!
//! The kernel ends a program when the thread that started it ends. The thread of a test ends with
//! the test, so one thread that lives as long as the process starts all programs.

use std::process::{Child, Command};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Mutex, OnceLock};

type Request = (Command, Sender<std::io::Result<Child>>);

static SPAWNER: OnceLock<Mutex<Sender<Request>>> = OnceLock::new();

/// Starts the program that `build` adds to the command line of `etcdtool bound-to-parent`.
pub(crate) fn spawn(build: impl FnOnce(&mut Command)) -> Child {
    let mut command = super::isolated_command(env!("CARGO_BIN_EXE_etcdtool"));
    command.args(["bound-to-parent", "--ask", &std::process::id().to_string(), "--"]);
    super::child_output::capture(&mut command);
    build(&mut command);
    let spawner = SPAWNER.get_or_init(|| {
        let (requests, inbox) = channel::<Request>();
        std::thread::spawn(move || {
            for (mut command, answer) in inbox {
                let _ = answer.send(command.spawn());
            }
        });
        Mutex::new(requests)
    });
    let (answer, spawned) = channel();
    spawner.lock().unwrap().send((command, answer)).unwrap();
    spawned.recv().unwrap().unwrap()
}
