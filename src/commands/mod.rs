//! The subcommands. The folders are the groups of the help: `etcdtool a b` is `GROUP/a/b.rs`.

#![allow(refining_impl_trait, reason = "an output's own methods use the fields of its document")]

pub mod auth;
pub mod cluster;
pub mod kube;
pub mod kv;
pub mod lease;
pub mod local;
pub mod maintenance;
pub mod shared;
pub mod watch;

use etcdtool_client::base::process::{Signal, Signals};

/// Waits for the next signal; never returns if `signals` is `None`.
async fn next_signal(signals: &mut Option<Signals>) -> Signal {
    match signals {
        Some(signals) => signals.next().await,
        None => std::future::pending().await,
    }
}
