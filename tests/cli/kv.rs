//! The commands for keys.

mod browse;
mod bytes;
mod compaction;
mod copy;
mod del;
mod diff;
mod du;
mod edit;
mod export;
mod filter;
mod formats;
mod from_backup;
mod get;
mod history;
mod import;
mod ls;
mod many_keys;
mod mirror;
mod model;
mod put;
mod quota;
mod recorded;
mod rename;
mod revert;
mod txn;
mod undelete;
