//! Guards against running a modifying command by an abbreviation: `rev KEY` runs `revert`, but
//! looks like a revision query.

use std::ffi::OsString;

use clap::{ArgMatches, Command as Grammar};
use etcdtool_client::{Error, Result};

use crate::cli::groups::has;
use crate::cli::row::Fact;
use crate::commands::shared::likely_mistake;
use crate::settings::context::Context;

/// A modifying command whose name was abbreviated on the command line.
#[derive(Debug)]
pub(in crate::cli) struct Abbreviation {
    command: String,
    /// The first line of the command's help.
    about: String,
}

impl Abbreviation {
    /// Detects an abbreviated modifying command. Returns `None` with `--yes` or `--dry-run`, which
    /// show that a change is intended.
    pub(in crate::cli) fn find(
        root: &Grammar,
        line: &ArgMatches,
        words: &[OsString],
    ) -> Option<Self> {
        let mut command = root;
        let mut matches = line;
        let mut path = Vec::new();
        while let Some((name, below)) = matches.subcommand() {
            command = command.find_subcommand(name)?;
            matches = below;
            path.push(command);
        }
        if path.iter().all(|command| is_in_full(command, words)) {
            return None;
        }
        let name = path.into_iter().map(Grammar::get_name).collect::<Vec<_>>().join(" ");
        let is_set = |flag| matches!(matches.try_get_one::<bool>(flag), Ok(Some(true)));
        let is_safe = has(&name, Fact::Reads) || is_set("yes") || is_set("dry_run");
        let about = command.get_about().map(ToString::to_string);
        (!is_safe).then(|| Self { command: name, about: about.unwrap_or_default() })
    }

    /// Fails for `revert`, whose abbreviation looks like a query. For other commands, asks for
    /// confirmation on a terminal; without one, only prints a warning.
    pub(in crate::cli) fn confirm(&self, cx: &Context) -> Result<()> {
        let Self { command, about } = self;
        let warning = format!("the command is an abbreviation of '{command}': {about}");
        if command == "revert" {
            let hint = "write 'revert' in full; to see a key's revisions, use 'history'";
            return Err(Error::usage(warning).hint(hint));
        }
        likely_mistake::confirm(&warning, &format!("Run '{command}'?"), false, cx)
    }
}

/// Whether one of the words is the command's full name or an alias.
fn is_in_full(command: &Grammar, words: &[OsString]) -> bool {
    let mut names = command.get_all_aliases().chain([command.get_name()]);
    names.any(|name| words.iter().any(|word| word == name))
}

#[cfg(test)]
mod tests {
    use etcdtool_client::base::mode::Mode;

    use super::*;
    use crate::cli::{Parsed, parse};

    #[test]
    fn only_abbreviated_changes_are_guarded() {
        let guarded = |line: &str, mode: Mode| {
            let words = [mode.program()].into_iter().chain(line.split(' '));
            let Parsed::Run(cli) = parse(words.map(OsString::from).collect(), mode, false) else {
                panic!("{line}");
            };
            cli.abbreviation.map(|it| it.command)
        };
        for (line, expected) in [
            ("rev k", Some("revert")),
            ("-o json move", Some("move-leader")),
            ("ren a b", Some("rename")),
            ("mem remove m1", Some("member remove")),
            ("member rem m1", Some("member remove")),
            ("space rec", Some("space reclaim")),
            ("rev k --yes=false", Some("revert")),
            ("rev k --yes", None),
            ("rev k --dry-run", None),
            ("--user r revert rev", None),
            ("compact 5", None),
            ("config use-context a", None),
            ("mem l", None),
        ] {
            assert_eq!(guarded(line, Mode::Native).as_deref(), expected, "{line}");
        }
        assert_eq!(guarded("mov 1", Mode::Etcdctl), None);
    }
}
