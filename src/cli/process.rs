//! The arguments, environment and standard streams of the process.

use std::ffi::OsString;
use std::io::{self, IsTerminal, Write};

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::exit;
use etcdtool_client::base::mode::Mode;

use crate::settings::context::{Stdin, Terminals};

/// Everything that the program takes from its process.
pub struct Process {
    /// The program name and its arguments.
    pub words: Vec<OsString>,
    pub environment: Environment,
    pub stdin: Stdin,
    pub stdout: Box<dyn Write + Send>,
    /// Standard output without a buffer, for etcdctl's prompts.
    pub prompts: Box<dyn Write + Send>,
    pub stderr: Box<dyn Write + Send>,
    pub terminals: Terminals,
}

impl Process {
    pub fn this() -> Self {
        let words: Vec<OsString> = std::env::args_os().collect();
        let mode = mode(&words);
        let terminals = Terminals {
            stdin: io::stdin().is_terminal(),
            stdout: io::stdout().is_terminal(),
            stderr: io::stderr().is_terminal(),
        };
        #[cfg(windows)]
        if terminals.stdout || terminals.stderr {
            // Turn on ANSI support, because a Windows console otherwise prints colour codes
            // literally.
            crossterm::ansi_support::supports_ansi();
        }
        Self {
            words,
            environment: Environment::of_process(mode),
            stdin: stdin(),
            stdout: stdout(),
            prompts: Box::new(io::stdout()),
            stderr: Box::new(io::stderr()),
            terminals,
        }
    }
}

/// Standard input without a buffer, so that reading a password leaves the following lines to the
/// next program.
#[cfg(unix)]
fn stdin() -> Stdin {
    use std::os::fd::AsFd;
    match io::stdin().as_fd().try_clone_to_owned() {
        Ok(stdin) => Box::new(std::fs::File::from(stdin)),
        Err(_) => Box::new(io::stdin()),
    }
}

/// Standard input without a buffer, except on a console, where only the standard library can read
/// Unicode.
#[cfg(windows)]
fn stdin() -> Stdin {
    use std::os::windows::io::AsHandle;
    match io::stdin().as_handle().try_clone_to_owned() {
        Ok(stdin) if !io::stdin().is_terminal() => Box::new(std::fs::File::from(stdin)),
        _ => Box::new(io::stdin()),
    }
}

/// Standard output without the line buffer of the standard library.
#[cfg(unix)]
fn stdout() -> Box<dyn Write + Send> {
    use std::os::fd::AsFd;
    match io::stdout().as_fd().try_clone_to_owned() {
        Ok(stdout) => Box::new(std::fs::File::from(stdout)),
        Err(_) => Box::new(io::stdout()),
    }
}

/// Standard output without the line buffer, except on a console, where only the standard library
/// can write Unicode.
#[cfg(windows)]
fn stdout() -> Box<dyn Write + Send> {
    use std::os::windows::io::AsHandle;
    match io::stdout().as_handle().try_clone_to_owned() {
        Ok(stdout) if !io::stdout().is_terminal() => Box::new(std::fs::File::from(stdout)),
        _ => Box::new(io::stdout()),
    }
}

pub(super) fn mode(words: &[OsString]) -> Mode {
    words.first().map_or(Mode::Native, |program| Mode::from_program(program))
}

pub(super) fn show_text(mut printer: Box<dyn Write + Send>, text: &str) -> u8 {
    // Ignore write errors, so that a closed pipe does not make the command fail.
    let _ = printer.write_all(text.as_bytes()).and_then(|()| printer.flush());
    exit::OK
}
