//! Passwords from a program that the user configured. It runs at most once, and only if a password
//! is needed.

use std::io::{self, ErrorKind};
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use secrecy::{ExposeSecret, SecretString};

use crate::base::error::Stage;
use crate::base::{go_duration, prompt};
use crate::{Error, Result};

const TIMEOUT: Duration = Duration::from_mins(1);
/// How often to check whether the program has exited.
const PAUSE: Duration = Duration::from_millis(5);

#[derive(Clone, Debug)]
pub struct PasswordCommand {
    /// The key in the config file.
    pub setting: &'static str,
    /// The program and its arguments. No shell is involved.
    pub words: Vec<String>,
    /// The setting's location in the config file, for errors.
    pub place: String,
    pub allowed: Option<Duration>,
}

impl PasswordCommand {
    /// Runs the program: the first line of its output is the password. No error contains the
    /// output.
    pub fn run(&self) -> Result<SecretString> {
        let start = Instant::now();
        let allowed = self.allowed.unwrap_or(TIMEOUT);
        let late = || {
            self.failed(&format!("it did not print a password within {}", go_duration(allowed)))
                .hint(format!(
                    "check that it is not waiting for input, or increase {}-timeout",
                    self.setting
                ))
        };

        let [program, arguments @ ..] = self.words.as_slice() else {
            return Err(self.failed("there is no program"));
        };
        let spawned = Command::new(program)
            .args(arguments)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .spawn();
        let mut child = spawned.map_err(|error| self.not_started(program, &error))?;

        let stdout = child.stdout.take();
        let (sender, receiver) = mpsc::channel();
        thread::spawn(move || {
            if let Some(mut stdout) = stdout {
                let _ = sender.send(prompt::first_line(&mut stdout));
                // Drain the rest of the output, so that the program does not fail with a broken
                // pipe.
                let _ = io::copy(&mut stdout, &mut io::sink());
            }
        });

        let status = loop {
            match child.try_wait() {
                Ok(Some(status)) => break status,
                Ok(None) if start.elapsed() < allowed => thread::sleep(PAUSE),
                ended => {
                    let _ = child.kill();
                    let _ = child.wait();
                    return Err(match ended {
                        Ok(_) => late(),
                        Err(error) => self.failed(&error.to_string()),
                    });
                }
            }
        };
        if !status.success() {
            let error = self.failed(&format!("it failed: {status}"));
            return Err(error.hint("run it by hand to see why"));
        }

        let password = receiver.recv_timeout(allowed).map_err(|_| late())??;
        if password.expose_secret().is_empty() {
            let error = self.failed("it did not print a password");
            return Err(
                error.hint("it must print the password on the first line of its standard output")
            );
        }
        Ok(password)
    }

    fn not_started(&self, program: &str, error: &io::Error) -> Error {
        match error.kind() {
            ErrorKind::NotFound if program.contains(' ') => self
                .failed("there is no such program")
                .hint("list the program and each argument separately; they are not run through a shell"),
            ErrorKind::NotFound => self
                .failed("there is no such program")
                .hint("check that it is installed and in PATH"),
            ErrorKind::PermissionDenied => self.failed("it is not executable"),
            _ => self.failed(&error.to_string()),
        }
    }

    fn failed(&self, reason: &str) -> Error {
        let program = self.words.first().map_or("", String::as_str);
        let place = &self.place;
        let setting = self.setting;
        Error::usage(format!("{place}: {setting} {program} did not return a password")).cause(
            Stage::Settings,
            None,
            reason,
        )
    }
}
