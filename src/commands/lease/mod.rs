//! `lease`, and the locks and elections that are built on leases.

pub mod elect;
pub mod grant;
pub mod keep_alive;
pub mod list;
pub mod lock;
pub mod output;
pub mod revoke;
pub mod revoke_many;
pub mod timetolive;

use clap::Subcommand;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use crate::output::Printer;
use crate::settings::context::Context;

/// Create, renew, revoke and list leases
#[derive(Clone, Debug, Subcommand)]
pub enum LeaseCommand {
    Grant(grant::GrantArgs),
    Revoke(revoke::RevokeArgs),
    Timetolive(timetolive::TimetoliveArgs),
    List(list::ListArgs),
    KeepAlive(keep_alive::KeepAliveArgs),
}

impl LeaseCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Grant(args) => printer.run(grant::run(args, cx)).await,
            Self::Revoke(args) => revoke::run(args, cx, printer).await,
            Self::Timetolive(args) => printer.run(timetolive::run(args, cx)).await,
            Self::List(args) => list::run(args, cx, printer).await,
            Self::KeepAlive(args) => keep_alive::run(args, cx, printer).await,
        }
    }
}
