//! Tests of the program on real etcd servers.

// Tests fail by panicking.
#![allow(
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::print_stdout,
    clippy::unwrap_used
)]

mod drop_in;
mod support;

mod auth;
mod client;
mod cluster;
mod conventions;
mod deployments;
mod effects;
mod faults;
mod kine;
mod kube;
mod kv;
mod lease;
mod local;
mod maintenance;
mod manual;
mod project;
mod promises;
mod recovery;
mod watch;
