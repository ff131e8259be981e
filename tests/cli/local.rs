//! The commands that need no cluster.

pub(crate) mod completion;
mod config;
mod flags;
mod help;
mod man;
mod playground;
mod short_help;
