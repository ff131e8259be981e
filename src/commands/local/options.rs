//! `options`: shows the global flags.

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use crate::output::Printer;

const EXAMPLES: &str = "\
Examples:
  etcdtool options";

/// Show the flags common to all commands
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct OptionsArgs {}

pub fn run(help: &str, printer: &mut Printer) -> Result<Outcome> {
    printer.refuse_formats("a help text")?;
    // Allow control characters, so that the colours are kept.
    printer.allow_controls();
    printer.raw(help.as_bytes())?;
    Ok(Outcome::DONE)
}
