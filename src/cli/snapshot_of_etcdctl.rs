//! `etcdctl snapshot status` and `restore`, which etcdctl had until 3.5. Scripts check and restore
//! backups with them.

use std::ffi::OsString;

use clap::FromArgMatches;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::mode::Mode;

use super::parse::grammar::root;
use super::parse::help_word;
use super::parse::placement::command_first;
use super::process::{Process, show_text};
use crate::commands::shared::line::{explain, like_cobra};
use crate::etcdctl;
use crate::etcdutl::{self, Line};
use crate::settings::options::GlobalOptions;
use crate::settings::table;

/// If the line runs one of these two commands, returns its words with the command names first.
pub(super) fn find(words: &[OsString]) -> Option<Vec<OsString>> {
    // Require two letters, because `s`, like `sa`, abbreviates `save`.
    let is_one = |word: &OsString| {
        let word = word.to_str().filter(|word| word.len() > 1);
        word.is_some_and(|word| ["status", "restore"].iter().any(|it| it.starts_with(word)))
    };
    if !words.iter().any(is_one) {
        return None;
    }
    let words = command_first(&grammar(), words, Mode::Etcdctl);
    let parent = words.get(1)?.to_str().filter(|word| word.len() > 1)?;
    ("snapshot".starts_with(parent) && is_one(words.get(2)?)).then_some(words)
}

/// The subcommands of etcdutl with the flags of etcdctl.
fn grammar() -> clap::Command {
    let snapshot = etcdutl::with_snapshot_commands(clap::Command::new("snapshot"));
    let root = root(Mode::Etcdctl).subcommand(snapshot.infer_subcommands(true));
    like_cobra(root, Mode::Etcdctl)
}

/// Runs a line that `find` has returned.
pub(super) fn run(words: &[OsString], process: Process) -> u8 {
    let reporter = Reporter::new(process.stderr, Mode::Etcdctl.program(), false, 0);
    let outcome = match parse(words) {
        Ok((name, line)) => {
            let advice = format!("Deprecated: Use `etcdutl snapshot {name}` instead.\n");
            reporter.line(&advice);
            line.run(process.stdout, &reporter)
        }
        Err(error) if !error.use_stderr() => {
            match help_word::unknown_flag(grammar, words, Mode::Etcdctl) {
                Some(error) => Err(error),
                None => return show_text(process.stdout, &error.to_string()),
            }
        }
        Err(error) => Err(explain(&error, words, false)),
    };
    etcdctl::finish(outcome, &reporter)
}

/// The name of the command, and the line as etcdutl runs it.
fn parse(words: &[OsString]) -> Result<(&'static str, Line), clap::Error> {
    let matches = grammar().try_get_matches_from(words)?;
    let options = GlobalOptions::from_arg_matches(&matches)?;
    let snapshot = matches.subcommand_matches("snapshot").unwrap_or(&matches);
    let name = match snapshot.subcommand_name() {
        Some("restore") => "restore",
        _ => "status",
    };
    let format = options.settings.get(table::WRITE_OUT).unwrap_or("simple");
    Ok((name, Line::snapshot(snapshot, format)?))
}
