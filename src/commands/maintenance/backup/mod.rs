//! `backup`: checked snapshots in a directory, with retention and monitoring.

mod check;
mod create;
mod list;
pub mod output;
mod pipe;
mod prune;
mod status;

use std::path::PathBuf;

use clap::{Args, Subcommand};

use crate::base::Outcome;
use crate::base::error::Result;
use crate::cluster::backups::{self, Backup};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::member_id;

/// Save, list, check and remove scheduled backups
#[derive(Clone, Debug, Subcommand)]
pub enum BackupCommand {
    Create(create::CreateArgs),
    List(list::ListArgs),
    Check(check::CheckArgs),
    Status(status::StatusArgs),
    Prune(prune::PruneArgs),
}

/// A directory, and which of its backups to use.
#[derive(Args, Clone, Debug)]
pub struct SelectionArgs {
    /// Directory with the backups
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// Use only backups of this cluster (ID in hex)
    #[arg(long = "cluster-id", alias = "cluster", value_name = "ID", value_parser = cluster_id)]
    cluster: Option<u64>,
}

fn cluster_id(text: &str) -> std::result::Result<u64, String> {
    member_id(text).map_err(|_| "expected a cluster ID in hex".to_owned())
}

impl SelectionArgs {
    /// The selected backups, the oldest first.
    fn backups(&self) -> Result<Vec<Backup>> {
        let mut backups = backups::list(&self.directory)?;
        backups.retain(|it| {
            self.cluster
                .is_none_or(|cluster| it.name.cluster == cluster)
        });
        Ok(backups)
    }
}

impl BackupCommand {
    /// Whether it works without a cluster.
    pub fn is_local(&self) -> bool {
        !matches!(self, Self::Create(_))
    }

    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Create(args) => create::run(args, cx, printer).await,
            Self::List(args) => list::run(args, printer),
            Self::Check(args) => check::run(args, cx, printer).await,
            Self::Status(args) => status::run(args, printer),
            Self::Prune(args) => prune::run(args, cx, printer),
        }
    }
}
