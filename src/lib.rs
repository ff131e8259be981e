//! etcdtool as a library. Only [`run`] and [`Process`] are stable.
//!
//! ARCHITECTURE.md describes the crates, their folders, and which of them may use which.

// The proof that a task is `Send` goes through the nested futures of the lower crates.
#![recursion_limit = "256"]

mod cli;
mod commands;
mod etcdctl;
mod etcdutl;
#[doc(hidden)]
pub mod internal;
mod output;
mod settings;

pub use cli::process::Process;
pub use cli::run::run;
