//! `snapshot`: a backup of a member's database.

pub mod check;
pub mod file;
pub mod replay;
pub mod restore;
pub mod salvage;
pub mod save;
pub mod status;

use clap::Subcommand;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use self::check::{CheckArgs, check};
use self::replay::ReplayArgs;
use self::restore::RestoreArgs;
use self::salvage::SalvageArgs;
use self::save::{SaveArgs, run_save};
use self::status::StatusArgs;
use crate::output::Printer;
use crate::settings::context::Context;

/// Save, check, restore and salvage snapshots
#[derive(Clone, Debug, Subcommand)]
pub enum SnapshotCommand {
    Save(SaveArgs),
    Status(StatusArgs),
    Check(CheckArgs),
    Restore(RestoreArgs),
    Replay(ReplayArgs),
    Salvage(SalvageArgs),
}

impl SnapshotCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Save(args) => run_save(args, cx, printer).await,
            Self::Status(args) => args.run(cx, printer),
            Self::Check(args) => check(args, cx, printer).await,
            Self::Restore(args) => restore::run(args, cx, printer).await,
            Self::Replay(args) => Box::pin(replay::run(args, cx, printer)).await,
            Self::Salvage(args) => salvage::run(args, cx, printer).await,
        }
    }
}
