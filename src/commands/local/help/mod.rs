//! `help`: shows a command's help or a page of the manual.

mod markdown;
mod pager;
mod table;
pub mod topics;

use clap::Args;
use etcdtool_client::base::{Message, Outcome, Suggestion, message, nearest};
use etcdtool_client::{Error, Result};

use crate::commands::shared::line::suggestion;
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool help                    # all commands and topics
  etcdtool help member list
  etcdtool help tutorial
  etcdtool help exit-codes

A topic is a page of the manual, or a part of one. If a command has the same name, the topic follows its help. On a terminal, a long text opens in PAGER, by default less; an empty PAGER turns that off.";

/// The width of a page in a pipe.
const WIDTH: usize = 100;

/// Show help for a command, or a page of the manual
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct HelpArgs {
    /// Command or topic; words after the name of a command are ignored
    #[arg(value_name = "COMMAND|TOPIC")]
    pub(crate) command: Vec<String>,
}

/// Shows the help. `help_of` returns a command's help text. The drop-in has no topics and no pager.
pub async fn run(
    args: &HelpArgs,
    help_of: impl Fn(&[String], bool) -> Option<String>,
    has_topics: bool,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let color = printer.is_colorful();
    let width = printer.columns().unwrap_or(WIDTH);
    let mut parts = Vec::new();
    parts.extend(help_of(&args.command, color));
    if has_topics && let Some(topic) = topics::text(&args.command.join("-")) {
        parts.push(markdown::render(&topic, width, color));
    }
    if parts.is_empty() {
        return Err(unknown(&args.command));
    }
    let text = parts.join("\n");
    let is_long = printer.rows().is_some_and(|it| text.lines().count() >= it);
    // Require a keyboard, because the pager could not be closed without one.
    let is_paged = printer.audience().is_person() && is_long && cx.has_keyboard();
    if !is_paged || pager::show(&text, cx.environment()).await.is_none() {
        // Allow control characters, so that the colours are kept.
        printer.allow_controls();
        printer.raw(text.as_bytes())?;
    }
    Ok(Outcome::DONE)
}

fn unknown(command: &[String]) -> Error {
    let (name, parents) = match command.split_last() {
        Some((name, parents)) => (name.as_str(), parents.join(" ")),
        None => ("", String::new()),
    };
    let hint = if let Some(advice) = suggestion(&parents, name) {
        Message::from(advice.to_owned())
    } else if let Some(topic) = nearest(name, topics::names()) {
        Message::from(format!("did you mean {topic}?"))
    } else {
        message!("`{}` lists the commands and topics", Suggestion::local("help"))
    };
    let command = command.join(" ");
    Error::usage(format!("there is no command or topic '{command}'")).hint(hint)
}
