//! The commands that need no cluster.

pub(crate) mod completion;
mod config;
pub(crate) mod flags;
pub(crate) mod help;
mod man;
mod playground;
mod short_help;
