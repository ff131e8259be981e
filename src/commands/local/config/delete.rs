use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::file;
use super::output::ConfigChangeOutput;
use crate::output::{FilePath, Printer};
use crate::settings::config::edit;
use crate::settings::context::Context;
use crate::settings::options::Candidates;

const EXAMPLES: &str = "\
Examples:
  etcdtool config delete staging";

/// Delete a context
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DeleteArgs {
    /// Name of the context
    #[arg(add = Candidates::Contexts)]
    name: String,
}

pub fn run(args: &DeleteArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigChangeOutput>()?;
    let path = file(cx)?;
    let name = args.name.as_str();
    let was_current = edit(&path, |before, draft| {
        before.context(name)?;
        draft.remove(name);
        let current = before.config.current.as_ref();
        let was_current = current.is_some_and(|(current, _)| current == name);
        if was_current {
            draft.set_current(None);
        }
        Ok(was_current)
    })?;
    let and = if was_current { "; there is no current context" } else { "" };
    printer.print(&ConfigChangeOutput {
        file: FilePath(path),
        context: Some(name.to_owned()),
        message: format!("the context {name} is deleted{and}"),
    })?;
    Ok(Outcome::DONE)
}
