//! `member list`

use clap::Args;

use super::output::MemberListOutput;
use crate::base::Outcome;
use crate::base::error::Result;
use crate::client;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::ConsistencyOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool member list
  etcdtool member list -o json |
    jq -r '.members[] | select(.is_learner) | .name'
  etcdtool member list --consistency s   # works without a majority";

/// List the members
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ListArgs {
    #[command(flatten)]
    consistency: ConsistencyOptions,
}

pub(super) async fn run(args: &ListArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<MemberListOutput>()?;
    let linearizable = !args.consistency.is_serializable();
    let response = client::list_members(&cx.connection(), linearizable).await?;
    printer.print(&MemberListOutput::from(response))?;
    Ok(Outcome::DONE)
}
