use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::output::ConfigViewOutput;
use super::read;
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool config view
  etcdtool config view --context prod -o json";

/// Show the settings of all contexts, or of the one given by --context
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ViewArgs {}

pub fn run(_: &ViewArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigViewOutput>()?;
    let mut file = read(cx)?;
    if let Some(name) = &cx.settings().contexts.named {
        let only = file.context(name)?.clone();
        file.config.contexts = vec![only];
    }
    printer.print(&ConfigViewOutput::from(file))?;
    Ok(Outcome::DONE)
}
