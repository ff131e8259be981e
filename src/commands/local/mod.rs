//! Commands that work without a cluster.

pub mod bound_to_parent;
pub mod completion;
pub mod config;
pub mod help;
pub mod man;
pub mod options;
pub mod playground;
pub mod version;
