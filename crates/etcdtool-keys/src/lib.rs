//! Keys, earlier states, users and Kubernetes objects. A part of etcdtool: nothing in this crate is stable.

#![warn(unreachable_pub)]

pub mod auth;
pub mod keys;
pub mod kubernetes;

use etcdtool_backups::backups;
use etcdtool_client::{base, client};
