//! Behaviour under the name `etcdctl`: the commands that differ from etcdtool's, and how failures
//! are reported.

pub mod alarm;
pub mod auth;
pub mod check;
pub mod downgrade;
pub mod endpoint;
pub mod failure;
pub mod kv;
pub mod lease;
pub mod lock;
pub mod make_mirror;
pub mod member;
pub mod move_leader;
pub mod snapshot;
pub mod txn;
pub mod watch;

pub use failure::{Failure, Result, finish};
