use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::output::ConfigExplainOutput;
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool config explain
  etcdtool config explain --context prod -o json |
    jq '.settings[] | select(.source == \"variable\")'";

/// Show each setting with its value and source; secrets are hidden
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ExplainArgs {}

pub fn run(_: &ExplainArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigExplainOutput>()?;
    let settings = cx.settings();
    for warning in settings.warnings.iter().chain(&settings.ignored_variables) {
        cx.reporter().warn(warning);
    }
    if let Err(unclear) = settings.check_cluster() {
        cx.reporter().warn(unclear.message());
    }
    for (secret, flag) in &settings.visible_secrets {
        cx.reporter().warn_of_visible(secret, flag);
    }
    printer.print(&ConfigExplainOutput::new(&settings.contexts, &settings.explained))?;
    Ok(Outcome::DONE)
}
