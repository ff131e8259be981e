use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::output::ConfigContextsOutput;
use super::{read, warn_of_overriding_variable};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool config get-contexts
  etcdtool config get-contexts -o json |
    jq -r '.contexts[] | select(.protected).name'";

/// List the contexts
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct GetContextsArgs {}

pub fn run(_: &GetContextsArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigContextsOutput>()?;
    let file = read(cx)?;
    if let Some((current, _)) = &file.config.current {
        warn_of_overriding_variable(current, cx);
    }
    printer.print(&ConfigContextsOutput::from(file))?;
    Ok(Outcome::DONE)
}
