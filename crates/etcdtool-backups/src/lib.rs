//! Snapshots of etcd's database, and the backups that are made of them.
//!
//! [`save`] downloads a snapshot, and [`snapshot`] opens and checks one. [`catalog`] lists the
//! backups of a *location*, which is a directory or a bucket of [`store`], and decides which
//! backups to keep; start reading there. [`changes`] has the files of `backup follow`, which record
//! every write between two snapshots.
//!
//! - A *timeline* is the revisions of a cluster between two restores. A restored cluster reuses
//!   revision numbers for other changes. Stored files, JSON and a few messages call it
//!   "history".
//! - [`KnownTimes`](catalog::KnownTimes) are the good backups of one cluster in order of time, each
//!   with its revision and its timeline.
//! - A *lineage* is the change files of one timeline, in order.
//! - A *route* is one snapshot, and the change files that lead from it to a time or a revision.
//!
//! This crate is internal to etcdtool: nothing in it is stable.

#![warn(unreachable_pub)]

mod address;
pub mod catalog;
pub mod changes;
mod newest;
pub mod save;
pub mod snapshot;
mod storage;
pub mod store;

pub use address::{Address, database_path};
pub use newest::{Origin, find_origin, newest_backup, snapshot_or_newest_backup};
pub use storage::{Storage, StorageSettings};
