use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::output::ConfigChangeOutput;
use super::{file, warn_of_overriding_variable};
use crate::output::{FilePath, Printer};
use crate::settings::config::edit;
use crate::settings::context::Context;
use crate::settings::options::Candidates;

const EXAMPLES: &str = "\
Examples:
  etcdtool config use staging
  etcdtool config use ''          # no context by default";

/// Select the current context
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct UseArgs {
    /// Name of the context; '' for none
    #[arg(add = Candidates::Contexts)]
    name: String,
}

pub fn run(args: &UseArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigChangeOutput>()?;
    let path = file(cx)?;
    let name = args.name.as_str();
    edit(&path, |before, draft| {
        if name.is_empty() {
            draft.set_current(None);
            return Ok(());
        }
        before.context(name)?;
        draft.set_current(Some(name));
        Ok(())
    })?;

    let message = if name.is_empty() {
        "there is no current context".to_owned()
    } else {
        format!("the current context is {name}")
    };

    warn_of_overriding_variable(name, cx);

    printer.print(&ConfigChangeOutput {
        file: FilePath(path),
        context: (!name.is_empty()).then(|| name.to_owned()),
        message,
    })?;
    Ok(Outcome::DONE)
}
