//! Commands for authentication, users and roles.

pub mod disable;
mod enable;
pub mod forget;
pub mod role;
pub mod status;
pub mod user;

use clap::Subcommand;
use etcd_client::AuthClient;

use crate::base::Outcome;
use crate::base::error::Result;
use crate::output::Printer;
use crate::settings::context::Context;

/// Turn authentication on or off
#[derive(Clone, Debug, Subcommand)]
pub enum AuthCommand {
    Enable(enable::EnableArgs),
    Disable(disable::DisableArgs),
    Status(status::StatusArgs),
    Forget(forget::ForgetArgs),
}

impl AuthCommand {
    /// Whether it works without a cluster.
    pub fn is_local(&self) -> bool {
        matches!(self, Self::Forget(_))
    }

    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Enable(_) => printer.run(enable::enable(cx)).await,
            Self::Disable(args) => disable::disable(args, cx, printer).await,
            Self::Status(_) => printer.run(status::status(cx)).await,
            Self::Forget(_) => forget::run(cx, printer),
        }
    }
}

async fn connect(cx: &Context) -> Result<AuthClient> {
    Ok(cx.connection().client().await?.auth_client())
}
