//! `help`

use clap::Args;

use crate::base::Outcome;
use crate::base::error::{Error, Result};
use crate::commands::shared::line::suggestion;
use crate::output::Printer;

const EXAMPLES: &str = "\
Examples:
  etcdtool help
  etcdtool help member list";

/// Show the help of a command
#[derive(Args, Clone, Debug)]
// `h` was unambiguous before `hashkv` existed.
#[command(after_help = EXAMPLES, alias = "h")]
pub struct HelpArgs {
    /// Command; words after its name are ignored
    pub(crate) command: Vec<String>,
}

pub fn run(
    args: &HelpArgs,
    help_of: impl Fn(&[String], bool) -> Option<String>,
    printer: &mut Printer,
) -> Result<Outcome> {
    let text = help_of(&args.command, printer.is_colorful());
    let text = text.ok_or_else(|| unknown(&args.command))?;
    // For its colours.
    printer.allow_controls();
    printer.raw(text.as_bytes())?;
    Ok(Outcome::DONE)
}

fn unknown(command: &[String]) -> Error {
    let (name, parents) = command
        .split_last()
        .map_or(("", &[][..]), |(name, parents)| (name.as_str(), parents));
    let advice = suggestion(&parents.join(" "), name);
    let command = command.join(" ");
    Error::usage(format!("there is no command '{command}'"))
        .hint(advice.unwrap_or("`etcdtool help` lists the commands"))
}
