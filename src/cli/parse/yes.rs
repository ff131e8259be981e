//! Adds `--yes` to every command. Most commands can prompt, if only because their name was
//! abbreviated, and a script that runs on a terminal must be able to skip that. `Context` honours
//! the flag in all its prompts.

use clap::{Arg, ArgAction, ArgMatches, Command as Grammar};
use etcdtool_client::base::mode::Mode;

use crate::cli::row::{Fact, Row};

/// Adds the flag to the command, or to its subcommands, where it is missing.
pub(in crate::cli) fn with_yes(command: Grammar, row: &Row, mode: Mode) -> Grammar {
    if command.has_subcommands() {
        return command.mut_subcommands(|below| match row.subcommand(below.get_name()) {
            Some(row) => with_yes(below, row, mode),
            None => below,
        });
    }

    let has_prompt = row.has(Fact::Prompts);
    let has_flag = command.get_arguments().any(|it| it.get_id() == "yes");
    // The drop-in does not ask about abbreviations, so it refuses the flag as etcdctl does.
    if has_flag || mode.is_drop_in() && !has_prompt {
        return command;
    }
    let flag = Arg::new("yes").short('y').long("yes");
    let flag = flag.action(ArgAction::SetTrue).hide(!has_prompt);
    // Without this, the flag would get the heading of the arguments before it.
    command.arg(flag.help("Don't ask for confirmation").help_heading(None))
}

/// Whether the command line has `--yes`.
pub(in crate::cli) fn is_given(line: &ArgMatches) -> bool {
    match line.subcommand() {
        Some((_, below)) => is_given(below),
        None => matches!(line.try_get_one::<bool>("yes"), Ok(Some(true))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::command;

    /// The commands without subcommands.
    fn leaves(command: &Grammar) -> Vec<&Grammar> {
        if command.has_subcommands() {
            command.get_subcommands().flat_map(leaves).collect()
        } else {
            vec![command]
        }
    }

    #[test]
    fn every_command_accepts_yes() {
        let root = command();
        let commands = leaves(&root);
        assert!(commands.len() > 80, "{}", commands.len());
        for command in commands {
            let is_yes = |flag: &Arg| {
                flag.get_id() == "yes"
                    && (flag.get_long(), flag.get_short()) == (Some("yes"), Some('y'))
            };
            assert!(command.get_arguments().any(is_yes), "{command}");
        }
    }
}
