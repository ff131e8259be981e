//! Readers of everything that comes from outside. Each target passes bytes to the code that reads
//! them in the program, and panics if that code does or if its result is impossible.
//!
//! `tests/cli/project/fuzz.rs` feeds them seeded inputs, `scripts/fuzz` runs them under cargo-fuzz.

mod answer;
mod archive;
mod auth_file;
mod aws_profile;
mod backend;
mod certificate;
mod changes;
mod command_line;
mod config_file;
mod diagnosed_log;
mod dns;
mod duration;
mod endpoint;
mod etcd_settings;
mod first_bytes;
mod kubernetes;
mod list;
mod log_entry;
mod member_log;
mod metrics;
mod number;
mod pattern;
mod pem;
mod quote;
mod raft_snapshot;
mod records;
mod refusal;
mod secret;
mod settings;
mod support;
mod time;
mod txn_json;
mod txn_script;
mod value;
mod wal;
mod watch_line;
mod watch_stream;

/// A name, which is also a folder in `fuzz/corpus`, and a reader.
type Target = (&'static str, fn(&[u8]));

pub(crate) const TARGETS: &[Target] = &[
    ("answer", answer::run),
    ("archive", archive::run),
    ("auth_file", auth_file::run),
    ("aws_profile", aws_profile::run),
    ("backend", backend::run),
    ("certificate", certificate::run),
    ("changes", changes::run),
    ("command_line", command_line::run),
    ("config_file", config_file::run),
    ("diagnosed_log", diagnosed_log::run),
    ("dns", dns::run),
    ("duration", duration::run),
    ("endpoint", endpoint::run),
    ("etcd_settings", etcd_settings::run),
    ("first_bytes", first_bytes::run),
    ("kubernetes", kubernetes::run),
    ("list", list::run),
    ("log_entry", log_entry::run),
    ("member_log", member_log::run),
    ("metrics", metrics::run),
    ("number", number::run),
    ("pattern", pattern::run),
    ("pem", pem::run),
    ("quote", quote::run),
    ("raft_snapshot", raft_snapshot::run),
    ("records", records::run),
    ("refusal", refusal::run),
    ("secret", secret::run),
    ("settings", settings::run),
    ("time", time::run),
    ("txn_json", txn_json::run),
    ("txn_script", txn_script::run),
    ("value", value::run),
    ("wal", wal::run),
    ("watch_line", watch_line::run),
    ("watch_stream", watch_stream::run),
];
