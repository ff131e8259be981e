//! Kubernetes objects in etcd.

pub mod changes;
pub mod check;
mod diff;
pub mod du;
mod empty;
pub mod encryption;
mod excerpts;
mod get;
mod inspection;
pub(in crate::commands) mod kubectl_context;
mod log;
pub mod objects;
mod options;
mod problems;
mod renewal;
mod restore;
mod screen;
pub mod undelete;

use clap::Subcommand;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool kube check
  etcdtool kube restore ns/shop --at '1 hour ago' --backups /var/backups/etcd
  etcdtool kube restore ns/shop --from monday.db > shop.yaml
  etcdtool kube undelete pvc/data -n shop
  etcdtool kube get cm/settings -n shop
  etcdtool kube diff monday.db";

/// Read and check Kubernetes objects, and bring back deleted ones
#[derive(Clone, Debug, Subcommand)]
#[command(after_help = EXAMPLES)]
pub enum KubeCommand {
    Get(get::KubeGetArgs),
    Restore(restore::KubeRestoreArgs),
    Undelete(undelete::KubeUndeleteArgs),
    Diff(diff::KubeDiffArgs),
    Log(log::KubeLogArgs),
    Encryption(encryption::KubeEncryptionArgs),
    Check(check::KubeCheckArgs),
    Du(du::KubeDuArgs),
}

impl KubeCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Get(args) => get::run(args, cx, printer).await,
            Self::Restore(args) => restore::run(args, cx, printer).await,
            Self::Undelete(args) => Box::pin(undelete::run(args, cx, printer)).await,
            Self::Diff(args) => diff::run(args, cx, printer).await,
            Self::Log(args) => log::run(args, cx, printer).await,
            Self::Encryption(args) => printer.run(encryption::run(args, cx)).await,
            Self::Check(args) => check::run(args, cx, printer).await,
            Self::Du(args) => printer.run(du::run(args, cx)).await,
        }
    }
}
