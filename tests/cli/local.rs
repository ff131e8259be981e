//! The commands that need no cluster.

pub(crate) mod completion;
mod config;
mod help;
mod man;
mod playground;
