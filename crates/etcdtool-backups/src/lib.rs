//! Snapshots, backups and their stores. A part of etcdtool: nothing in this crate is stable.

#![warn(unreachable_pub)]

pub mod backups;

use etcdtool_client::{base, client};
