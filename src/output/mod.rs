//! What the outputs of commands have in common: the formats, headers, IDs, keys and values, and
//! differences.

#![allow(refining_impl_trait, reason = "an output's own methods use the fields of its document")]

pub mod diff;
pub(crate) mod done;
mod durations;
pub(crate) mod entry;
pub(crate) mod etcdctl;
mod format;
mod header;
pub mod json_text;
pub mod key_value;
pub(crate) mod literal;
pub(crate) mod prefixes;
mod strings;
pub mod undecided;

use std::time::Duration;

pub(crate) use etcdtool_client::base::readable_size;
use serde::Serializer;

pub use self::done::{DoneOutput, DoneTextOutput};
pub(crate) use self::durations::{human_duration, with_human_durations};
pub use self::format::*;
pub use self::header::Header;
pub use self::strings::{FilePath, Id, LeaseId};
pub(crate) use etcdtool_client::base::wrap::wrap;
pub(crate) use etcdtool_client::base::{go_duration, readable_duration};

/// The sort key for member names: `etcd-2` comes before `etcd-10`, and an empty name last.
pub(crate) fn name_order(name: &str) -> (bool, &str, usize, &str) {
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    (name.is_empty(), stem, name.len(), name)
}

/// Writes a duration as a number of seconds.
pub(crate) fn seconds<S: Serializer>(took: &Duration, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_f64(took.as_secs_f64())
}
