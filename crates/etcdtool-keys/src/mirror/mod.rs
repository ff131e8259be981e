//! Copies keys of one cluster to another one, then every change.

mod checkpoint;
mod comparison;
mod continuous;
mod leases;
mod make_mirror;
mod queue;
mod stats;

pub(super) use self::checkpoint::is_checkpoint;
pub use self::checkpoint::{CheckpointFile, CheckpointLocation};
pub use self::comparison::Differences;
pub use self::continuous::{ContinuousMirror, MirrorOptions};
pub use self::leases::LeaseHandling;
pub use self::make_mirror::{ConfirmedWrites, MakeMirror, MakeMirrorOptions, RESTART_TIMEOUT};
pub use self::stats::{Phase, SharedStats};
use etcdtool_client::Error;

/// The prefix of the checkpoints' keys, which are not mirrored.
pub const CHECKPOINT_PREFIX: &[u8] = b"__etcdtool/mirror/";

fn source_error(error: Error) -> Error {
    error.about("reading the source")
}

fn write_error(error: Error) -> Error {
    error.about("writing to the destination")
}
