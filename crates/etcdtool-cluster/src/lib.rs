//! Members, health, diagnosis and local clusters. A part of etcdtool: nothing in this crate is stable.

#![warn(unreachable_pub)]

pub mod cluster;
pub mod playground;

use etcdtool_backups::backups;
use etcdtool_client::{base, client};
