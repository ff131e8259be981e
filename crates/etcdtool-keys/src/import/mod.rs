//! Writes the records of files to a cluster.

pub mod atomic;
mod feed;
mod importer;
mod inspect;
mod is_text;
mod leases;
mod lists;
mod live_leases;
mod object_probes;
mod options;
mod overridden;
mod pipe;
pub mod prune;
mod repeated;
mod rule;
mod sorted;

pub use self::feed::{Feed, Input, file_notice};
pub use self::importer::{ImportPreview, Importer};
pub use self::inspect::{Inspected, inspect};
pub use self::is_text::{is_text_file, is_text_pipe};
pub use self::leases::LeaseMode;
pub use self::lists::{FileLists, ReplacedLists};
pub use self::options::{ImportOptions, WriteIf};
pub use self::overridden::OverriddenRecords;
pub use self::pipe::Pipe;
pub use self::repeated::{RepeatedKey, RepeatedKeys, SharedKeys};
pub use self::sorted::read_sorted;
pub use crate::write::stats::{ImportStats, LeasedKeys, LineProblem, ProblemKind};
