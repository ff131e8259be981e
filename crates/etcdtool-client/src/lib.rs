//! Errors, files, processes and the connection to etcd. A part of etcdtool: nothing in this crate is stable.

#![warn(unreachable_pub)]

pub mod base;
pub mod client;
