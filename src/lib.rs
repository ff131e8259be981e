//! etcdtool as a library. Only [`run`] and [`Process`] are stable.
//!
//! ARCHITECTURE.md describes the folders and which of them may use which.

mod auth;
mod backups;
mod base;
mod cli;
mod client;
mod cluster;
mod commands;
mod etcdctl;
mod etcdutl;
#[doc(hidden)]
pub mod internal;
mod keys;
mod kubernetes;
mod output;
mod playground;
mod settings;

pub use cli::process::Process;
pub use cli::run::run;
