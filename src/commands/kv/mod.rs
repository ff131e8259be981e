//! Keys: read, write, delete, copy, export and import.

pub mod apply;
pub mod browse;
pub mod compaction;
pub mod copy;
pub mod count;
pub mod del;
pub mod diff;
pub mod du;
pub mod edit;
pub mod export;
pub mod get;
pub mod history;
pub mod import;
pub mod ls;
pub mod make_mirror;
pub mod mirror;
pub mod put;
pub mod rename;
pub mod revert;
pub mod shared;
pub mod tree;
pub mod txn;
pub mod undelete;
