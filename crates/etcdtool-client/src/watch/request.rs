//! Requests of the Watch service.

use clap::ValueEnum;
use serde::{Deserialize, Serialize};

use crate::kv::KeyRange;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchRequest {
    pub range: KeyRange,
    /// The first revision, in the past or in the future; 0 for new events only.
    pub revision: i64,
    pub prev_kv: bool,
    pub progress_notify: bool,
    /// The server leaves out events of the other kind.
    pub only: Option<EventKind>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ValueEnum)]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    Put,
    Delete,
}
