//! The program as `etcdutl`: its commands, flags, output and exit codes.

mod bbolt;
mod check;
mod defrag;
mod file_args;
mod grammar;
mod log;
mod migrate;
mod restore;

use std::ffi::OsString;
use std::fs::{File, TryLockError};
use std::io::Write;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::error::ContextKind;
use clap::{ArgMatches, CommandFactory, FromArgMatches, Subcommand, ValueEnum};
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_backups::{Address, Storage, database_path};
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::exit::etcdctl;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{Outcome, Reporter};
use etcdtool_client::{Error, Result};

use self::grammar::{Command, SnapshotCommand};
use self::log::Log;
use crate::commands::local::version::version_of_original;
use crate::commands::maintenance::hashkv;
use crate::commands::maintenance::snapshot::status::status;
use crate::commands::shared::line::{explain, like_cobra, text};
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::options::WriteOut;

pub use self::grammar::Line;

pub fn grammar() -> clap::Command {
    like_cobra(Line::command(), Mode::Etcdutl)
}

pub fn parse(words: &[OsString]) -> std::result::Result<Line, clap::Error> {
    Line::from_arg_matches(&grammar().try_get_matches_from(words)?)
}

/// Converts a clap error to the real etcdutl's wording.
pub fn wrong_line(error: &clap::Error, words: &[OsString]) -> Error {
    let flag = text(error, ContextKind::InvalidArg);
    let flag = flag.and_then(|flag| Some(flag.strip_prefix("--")?.split(' ').next()?.to_owned()));
    let error = explain(error, words, false).etcdctl_code(etcdctl::ERROR);
    let message = match flag {
        Some(flag) if error.etcdctl_text().contains(" were not provided") => {
            format!("required flag(s) \"{flag}\" not set")
        }
        _ => error.etcdctl_text().replace("\"etcdctl", "\"etcdutl"),
    };
    error.etcdctl_message(message)
}

/// Adds `status` and `restore`, the commands of `snapshot`.
pub fn with_snapshot_commands(parent: clap::Command) -> clap::Command {
    SnapshotCommand::augment_subcommands(parent)
}

impl Line {
    /// Builds a command line from the `snapshot` subcommand in `matches`.
    pub fn snapshot(
        matches: &ArgMatches,
        write_out: &str,
    ) -> std::result::Result<Self, clap::Error> {
        let command = Some(SnapshotCommand::from_arg_matches(matches)?);
        Ok(Self {
            write_out: write_out.to_owned(),
            timeout: Duration::ZERO,
            command: Some(Command::Snapshot { command }),
        })
    }

    pub fn run(&self, stdout: Box<dyn Write + Send>, reporter: &Reporter) -> Result<Outcome> {
        let format = WriteOut::from_str(&self.write_out, false).unwrap_or(WriteOut::Simple);
        let mut printer = Printer::new(stdout, Format::Etcdctl(format), false, false, false);
        printer.stop_at_closed_pipe();

        let result = self.run_command(&mut printer, &Log(reporter));
        printer.conclude(result)
    }

    fn run_command(&self, printer: &mut Printer, log: &Log<'_>) -> Result<Outcome> {
        let format = WriteOut::from_str(&self.write_out, false);
        let storage = Storage::files_only(&Reporter::silent());
        let open = |file: &Path| -> Result<Snapshot> {
            let snapshot = Snapshot::new(&Address::local(file), &storage).without_log();
            file_args::refuse_leading_text(file, &snapshot.transfer()?)?;
            Ok(snapshot)
        };
        let unsupported =
            |_| Error::usage("unsupported output format").etcdctl_code(etcdctl::BAD_FEATURE);

        match &self.command {
            None => print_help(&[], printer),
            Some(Command::Snapshot { command }) => match command {
                Some(SnapshotCommand::Status(args)) => {
                    let file = args.only("status")?;
                    check_exists(file)?;
                    format.map_err(unsupported)?;
                    let shown = open(file).and_then(|it| status(&it, printer));
                    shown.map_err(with_reason).map_err(without_bad_args)
                }
                Some(SnapshotCommand::Restore(args)) => args.run(log),
                Some(SnapshotCommand::Unknown(_)) | None => print_help(&["snapshot"], printer),
            },
            Some(Command::Hashkv { file, rev }) => {
                format.map_err(unsupported)?;
                check_exists(file)?;
                let shown = open(file).and_then(|it| hashkv::hash(&it, *rev, printer));
                shown.map_err(without_bad_args)
            }
            Some(Command::Defrag { data_dir, .. }) => {
                wait_until_unused(&database_path(data_dir), self.timeout);
                defrag::run(data_dir, printer, log).map_err(without_bad_args)
            }
            Some(Command::Migrate { args, .. }) => {
                let target = args.target()?;
                wait_until_unused(&database_path(&args.data_dir), self.timeout);
                args.run(target, log).map_err(without_bad_args)
            }
            Some(Command::Check { command }) => match command {
                Some(command) => command.run(printer),
                None => print_help(&["check"], printer),
            },
            Some(Command::Bbolt { command }) => match command {
                Some(command) => {
                    let done = command.run(self.timeout, printer);
                    done.map_err(without_bad_args)
                }
                None => print_help(&["bbolt"], printer),
            },
            Some(Command::Version { .. }) => {
                printer.raw(version_of_original("etcdutl").as_bytes())?;
                Ok(Outcome::DONE)
            }
            Some(Command::Completion { shell }) => {
                let mut script = Vec::new();
                clap_complete::generate(*shell, &mut Line::command(), "etcdutl", &mut script);
                printer.raw(&script)?;
                Ok(Outcome::DONE)
            }
        }
    }
}

fn print_help(command: &[&str], printer: &mut Printer) -> Result<Outcome> {
    let words = [&["etcdutl"], command, &["--help"]].concat();
    let help = Line::command().try_get_matches_from(words).err();
    let help = help.map_or_else(String::new, |help| help.to_string());
    printer.raw(help.as_bytes())?;
    Ok(Outcome::DONE)
}

/// Fails with the real etcdutl's message if the file does not exist.
fn check_exists(file: &Path) -> Result<()> {
    let found = file.metadata().map(drop);
    found.map_err(|error| {
        let reason = system_reason(&error).to_lowercase();
        Error::failed(format!("stat {}: {reason}", file.display()))
    })
}

/// Replaces the usage exit code with the general one, because etcdutl does not treat a bad file as
/// a usage error.
fn without_bad_args(error: Error) -> Error {
    match error.code_of_etcdctl() {
        etcdctl::BAD_ARGS => error.etcdctl_code(etcdctl::ERROR),
        _ => error,
    }
}

/// Gives the silent error for a damaged file a message, because etcdutl's output does not contain
/// the reason.
fn with_reason(error: Error) -> Error {
    if error.is_silent() && error.kind() == Kind::Unhealthy {
        Error::failed("the checksum is wrong: the file is damaged or was changed")
    } else {
        error
    }
}

/// The time between two attempts to lock a file.
const LOCK_INTERVAL: Duration = Duration::from_millis(50);

/// Waits until no other process has locked the file. The command itself reports if it is still
/// locked.
fn wait_until_unused(file: &Path, timeout: Duration) {
    let start = Instant::now();
    let is_locked = || {
        let file = File::open(file).ok();
        file.is_some_and(|file| matches!(file.try_lock(), Err(TryLockError::WouldBlock)))
    };
    while is_locked() && (timeout.is_zero() || start.elapsed() < timeout) {
        sleep(LOCK_INTERVAL);
    }
}
