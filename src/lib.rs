//! etcdtool as a library. Only [`run`] and [`Process`] are stable.
//!
//! Start reading at `cli/run.rs`, which parses the command line, merges the `settings/` and calls a
//! command. `commands/` has one file or folder per command, grouped by etcd's modules: `cluster/`,
//! `kv/`, `lease/`, `watch/`, `auth/` and `maintenance/`, plus `kube/` and `local/`. A command
//! returns its result to `output/`, which prints it as text, a table, JSON or YAML.
//!
//! The *drop-in* is this program under the name `etcdctl` or `etcdutl`. The folders with those
//! names have its own commands and error messages. Parsing, settings and the connection ask for the
//! `Mode` instead, as ARCHITECTURE.md describes.
//!
//! The rules and the client are in the crates `etcdtool-*`. ARCHITECTURE.md describes them, and
//! which of them may use which.

// Raised because proving that a task is `Send` recurses through the nested futures of the lower
// crates.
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
