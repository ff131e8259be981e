//! Keys: read, write, delete, copy, export and import.

pub mod compaction;
mod condition;
pub mod copy;
mod copy_source;
pub mod del;
pub mod edit;
pub mod export;
mod fence;
pub mod get;
pub mod history;
pub mod import;
mod kubernetes;
pub mod put;
pub(in crate::commands) mod readable;
pub mod rename;
pub mod revert;
pub mod txn;
pub mod wait;
