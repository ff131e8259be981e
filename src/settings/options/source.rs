//! Where a command reads keys, and how.

use clap::Args;
use etcdtool_backups::Address;

use super::{ConsistencyOptions, WhenOptions};

/// The current state or an earlier one.
#[derive(Args, Clone, Debug)]
#[command(mut_arg("from", |from| from.conflicts_with("consistency")))]
pub struct SourceOptions {
    #[command(flatten)]
    pub when: WhenOptions,
    #[command(flatten)]
    consistency: ConsistencyOptions,
}

impl SourceOptions {
    /// The snapshot that `--from` names.
    pub fn file(&self) -> Option<&Address> {
        self.when.from.as_ref()
    }

    /// Whether the response of a single member is enough.
    pub fn is_serializable(&self) -> bool {
        self.consistency.is_serializable()
    }
}

/// The latest state of a cluster or of a file, for commands that judge the whole of it.
#[derive(Args, Clone, Debug)]
pub struct FromOptions {
    /// Read a snapshot, or a directory's newest backup
    #[arg(long, value_name = "FILE", conflicts_with = "consistency", value_hint = clap::ValueHint::AnyPath)]
    from: Option<Address>,
    #[command(flatten)]
    consistency: ConsistencyOptions,
}

impl FromOptions {
    /// The snapshot that `--from` names; `None` for a cluster.
    pub fn file(&self) -> Option<&Address> {
        self.from.as_ref()
    }

    /// Whether the response of a single member is enough.
    pub fn is_serializable(&self) -> bool {
        self.consistency.is_serializable()
    }
}
