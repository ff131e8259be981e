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

mod alarm;
mod architecture;
mod auth;
mod auth_keys;
mod backup;
mod bench;
mod browse;
mod bulk;
mod bytes;
mod check;
mod compaction;
mod completion;
mod config;
mod copy;
mod defrag;
mod del;
mod diagnosis;
mod diff;
mod discovery;
mod downgrade;
mod edit;
mod elect;
mod endpoint;
mod errors;
mod exit_codes;
mod export;
mod faults;
mod filter;
mod from_backup;
mod fuzz;
mod generated;
mod get;
mod hashkv;
mod health;
mod help;
mod history;
mod https_proxy;
mod identity;
mod import;
mod keyspace;
mod kube;
mod kv;
mod lease;
mod lock;
mod lost_majority;
mod man;
mod member;
mod member_changes;
mod member_replace;
mod mirror;
mod model;
mod move_leader;
mod nohup;
mod own_flags;
mod ping;
mod pipes;
mod playground;
mod put;
mod quota;
mod range_stream;
mod readme;
mod revert;
mod role;
mod role_changes;
mod rpcs;
mod scan;
mod schema;
mod secrets;
mod settings;
mod sizes;
mod smoke;
mod snapshot;
mod space;
mod startup;
mod tables;
mod tls;
mod token;
mod token_cache;
mod top;
mod txn;
mod txn_mistakes;
mod upgrade;
mod user;
mod values;
mod verbosity;
mod wait;
mod watch;
mod watch_cursor;
mod watch_interactive;
mod watch_resume;
mod watch_resync;
