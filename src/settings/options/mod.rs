//! Options that several commands have.

mod candidates;
mod destination;
mod exported_range;
mod filter;
mod global;
mod guard;
mod ids;
mod implied_prefix;
mod key_range;
mod metrics;
mod order;
mod output;
mod positive;
mod revision;
mod source;
mod superfluous;
mod ttl;
mod when;

pub use candidates::Candidates;
pub use destination::{DestinationOptions, secret};
pub use exported_range::ExportedRangeOptions;
pub use filter::FilterOptions;
pub use global::GlobalOptions;
pub use guard::GuardOptions;
pub use ids::{LeaseArgument, etcdctls_lease_id, member_id};
pub use implied_prefix::ImpliedPrefix;
pub use key_range::{KeyRangeOptions, ReadRangeOptions};
pub use metrics::MetricsOptions;
pub use order::{ConsistencyOptions, OrderOptions};
pub use output::{ColorChoice, OutputChoice, WriteOut};
pub use positive::{not_negative, positive};
pub use revision::revision;
pub use source::{FromOptions, SourceOptions};
pub use superfluous::superfluous_words;
pub use ttl::{Ttl, ttl_seconds};
pub use when::{
    LogOptions, TimeOptions, TimelineOptions, WalOptions, WhenOptions, cluster_id, file_id,
    location,
};

use std::ffi::OsString;

use clap::Arg;

/// Replaces the first paragraph of a shared flag's help, and keeps the details below it.
pub fn with_summary(flag: Arg, summary: &'static str) -> Arg {
    let general = flag.get_long_help().map(ToString::to_string).unwrap_or_default();
    let (_, details) = general.split_once("\n\n").unwrap_or_default();
    flag.help(summary).long_help(format!("{summary}\n\n{details}"))
}

/// The bytes of a command-line argument. On Unix they are unchanged.
pub fn bytes_of(word: &OsString) -> Vec<u8> {
    word.as_encoded_bytes().to_vec()
}

/// Converts bytes to a command-line argument.
#[cfg(unix)]
pub fn os_string(bytes: &[u8]) -> etcdtool_client::Result<OsString> {
    use std::os::unix::ffi::OsStringExt;
    Ok(OsString::from_vec(bytes.to_vec()))
}

/// Converts bytes to a command-line argument, which must be Unicode on this system.
#[cfg(not(unix))]
pub fn os_string(bytes: &[u8]) -> etcdtool_client::Result<OsString> {
    String::from_utf8(bytes.to_vec())
        .map(OsString::from)
        .map_err(|_| etcdtool_client::Error::usage("arguments on this system must be Unicode"))
}
