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

mod abbreviations;
mod architecture;
mod auth;
mod client;
mod cluster;
mod deployments;
mod distance;
mod dropped_words;
mod effects;
mod error_table;
mod errors;
mod exit_codes;
mod faults;
mod fuzz;
mod generated;
mod hints;
mod kine;
mod kube;
mod kv;
mod lease;
mod limited_access;
mod local;
mod maintenance;
mod manual;
mod nohup;
mod oversized;
mod own_flags;
mod pasted;
mod piped_questions;
mod pipes;
mod program_name;
mod promises;
mod recovery;
mod round_trips;
mod saved_files;
mod schema;
mod scripts;
mod secrets;
mod settings;
mod smoke;
mod sources;
mod stopping;
mod suggestions;
mod tables;
mod terminal_cluster;
mod terminal_text;
mod tls;
mod values;
mod variables;
mod verbosity;
mod watch;
mod yes;
