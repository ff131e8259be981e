//! `member`: lists and changes the members.

pub mod add;
pub mod can_stop;
mod change;
mod list;
pub mod output;
pub mod plan;
pub mod promote;
pub mod recover;
pub mod remove;
mod replace;
pub mod set_aside;
mod states;
pub mod update;
mod waiting;

use clap::Subcommand;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use crate::output::Printer;
use crate::settings::context::Context;

/// List, add, remove, replace, update and promote members
#[derive(Clone, Debug, Subcommand)]
pub enum MemberCommand {
    Add(add::AddArgs),
    Remove(remove::RemoveArgs),
    Replace(replace::ReplaceArgs),
    Recover(recover::RecoverArgs),
    SetAside(set_aside::SetAsideArgs),
    Update(update::UpdateArgs),
    List(list::ListArgs),
    Promote(promote::PromoteArgs),
    CanStop(can_stop::CanStopArgs),
}

impl MemberCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Add(args) => Box::pin(add::run(args, cx, printer)).await,
            Self::Remove(args) => Box::pin(remove::run(args, cx, printer)).await,
            Self::Replace(args) => Box::pin(replace::run(args, cx, printer)).await,
            Self::Recover(args) => Box::pin(recover::run(args, cx, printer)).await,
            Self::SetAside(args) => Box::pin(printer.run(set_aside::run(args, cx))).await,
            Self::Update(args) => Box::pin(update::run(args, cx, printer)).await,
            Self::List(args) => list::run(args, cx, printer).await,
            Self::Promote(args) => Box::pin(promote::run(args, cx, printer)).await,
            Self::CanStop(args) => Box::pin(can_stop::run(args, cx, printer)).await,
        }
    }
}
