//! The file that `snapshot status`, `check` and `restore` read.

use clap::Args;
use etcdtool_backups::Address;

#[derive(Args, Clone, Debug)]
pub struct FileArg {
    /// File to read, s3://BUCKET/PATH or az://CONTAINER/PATH
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::AnyPath)]
    pub file: Address,
}
