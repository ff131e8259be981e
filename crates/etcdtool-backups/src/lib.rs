//! Snapshots of etcd's database: saving them, storing them in a directory or a bucket, finding and opening them.

#![warn(unreachable_pub)]

mod address;
pub mod catalog;
pub mod changes;
pub mod save;
pub mod snapshot;
mod storage;
pub mod store;

pub use address::{Address, database_path};
pub use storage::{Storage, StorageSettings};
