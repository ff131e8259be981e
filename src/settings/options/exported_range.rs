//! Key range flags of commands that take all keys by default.

use std::ffi::{OsStr, OsString};

use clap::Args;
use etcdtool_client::kv::KeyRange;

use super::{Candidates, bytes_of};

/// All keys, or a range of them.
#[derive(Args, Clone, Debug)]
pub struct ExportedRangeOptions {
    /// Only keys with this prefix [default: all keys]
    #[arg(long, value_name = "PREFIX", add = Candidates::Keys)]
    prefix: Option<OsString>,
    /// Only keys at or after this one, in byte order
    #[arg(long, value_name = "KEY", conflicts_with = "prefix", add = Candidates::Keys)]
    from_key: Option<OsString>,
    /// Only keys before this one, in byte order
    #[arg(long, value_name = "KEY", conflicts_with = "prefix", add = Candidates::Keys)]
    range_end: Option<OsString>,
}

impl ExportedRangeOptions {
    pub fn prefix(&self) -> Option<&OsStr> {
        self.prefix.as_deref()
    }

    /// The keys that the flags ask for.
    pub fn range(&self) -> KeyRange {
        let bytes = |word: &Option<OsString>| word.as_ref().map(bytes_of).unwrap_or_default();
        let first = bytes(&self.from_key);
        match &self.range_end {
            Some(end) => KeyRange::between(first, bytes_of(end)).for_reading(),
            None if self.from_key.is_some() => KeyRange::from_key(first),
            None => KeyRange::prefix(bytes(&self.prefix)),
        }
    }
}
