//! `help`

mod markdown;
pub mod topics;

use clap::Args;

use crate::base::error::{Error, Result};
use crate::base::{Outcome, nearest};
use crate::commands::shared::line::suggestion;
use crate::output::Printer;

const EXAMPLES: &str = "\
Examples:
  etcdtool help                    # all commands and topics
  etcdtool help member list
  etcdtool help which-command
  etcdtool help backups | less

A topic is a page of the manual. If a command has the same name, the page follows its help.";

/// The width of a page in a pipe.
const WIDTH: usize = 100;

/// Show the help of a command, or a page of the manual
#[derive(Args, Clone, Debug)]
// The abbreviation is ambiguous without an alias.
#[command(after_help = EXAMPLES, alias = "h")]
pub struct HelpArgs {
    /// Command or topic; words after the name of a command are ignored
    #[arg(value_name = "COMMAND|TOPIC")]
    pub(crate) command: Vec<String>,
}

/// `help_of` returns the help of a command. The drop-in has no topics.
pub fn run(
    args: &HelpArgs,
    help_of: impl Fn(&[String], bool) -> Option<String>,
    has_topics: bool,
    printer: &mut Printer,
) -> Result<Outcome> {
    let color = printer.is_colorful();
    let width = printer.columns().unwrap_or(WIDTH);
    let page = topics::page(&args.command.join("-")).filter(|_| has_topics);
    let page = page.map(|page| markdown::render(page, width, color));
    let parts: Vec<_> = help_of(&args.command, color)
        .into_iter()
        .chain(page)
        .collect();
    if parts.is_empty() {
        return Err(unknown(&args.command));
    }
    // For its colours.
    printer.allow_controls();
    printer.raw(parts.join("\n").as_bytes())?;
    Ok(Outcome::DONE)
}

fn unknown(command: &[String]) -> Error {
    let (name, parents) = command
        .split_last()
        .map_or(("", &[][..]), |(name, parents)| (name.as_str(), parents));
    let advice = suggestion(&parents.join(" "), name).map(str::to_owned);
    let similar = || nearest(name, topics::names()).map(|topic| format!("did you mean {topic}?"));
    let lists = || "`etcdtool help` lists the commands and topics".to_owned();
    let command = command.join(" ");
    Error::usage(format!("there is no command '{command}'"))
        .hint(advice.or_else(similar).unwrap_or_else(lists))
}
