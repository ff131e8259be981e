//! Key range arguments and flags.

use std::collections::HashSet;
use std::ffi::OsString;

use clap::Args;
use etcdtool_client::kv::KeyRange;

use super::{Candidates, bytes_of};

/// A key or a range of keys.
#[derive(Args, Clone, Debug)]
pub struct KeyRangeOptions {
    /// Key, or first key of the range
    #[arg(add = Candidates::Keys)]
    pub key: OsString,
    /// End of the range, not included
    #[arg(conflicts_with_all = ["prefix", "from_key"], add = Candidates::Keys)]
    pub range_end: Option<OsString>,
    /// All keys with the prefix KEY
    #[arg(long, conflicts_with = "from_key")]
    pub prefix: bool,
    /// All keys from KEY on, in byte order
    #[arg(long)]
    pub from_key: bool,
}

impl KeyRangeOptions {
    /// The keys that the flags ask for.
    pub fn range(&self) -> KeyRange {
        range(&self.key, self.range_end.as_ref(), self.prefix, self.from_key)
    }
}

/// A key or a range of keys, which can be left out with `--readable`.
#[derive(Args, Clone, Debug)]
pub struct ReadRangeOptions {
    /// Key, or first key of the range
    #[arg(required_unless_present_any = ["readable", "each"], add = Candidates::Keys)]
    key: Option<OsString>,
    /// End of the range, not included
    #[arg(conflicts_with_all = ["prefix", "from_key"], add = Candidates::Keys)]
    range_end: Option<OsString>,
    /// All keys with the prefix KEY
    #[arg(long, conflicts_with = "from_key", requires = "key")]
    prefix: bool,
    /// All keys from KEY on, in byte order
    #[arg(long, requires = "key")]
    from_key: bool,
    /// Skip keys that the user is not allowed to read
    #[arg(long, conflicts_with_all = ["from", "at", "limit", "order", "sort_by"])]
    pub readable: bool,
    /// Read each KEY, all at the same revision
    #[arg(long, value_name = "KEY", num_args = 1.., add = Candidates::Keys,
        conflicts_with_all = ["key", "prefix", "from_key", "readable", "limit", "order", "sort_by"])]
    each: Vec<OsString>,
}

impl ReadRangeOptions {
    /// The keys given with `--each`, in order and without duplicates.
    pub fn each(&self) -> Vec<Vec<u8>> {
        let mut seen = HashSet::new();
        self.each.iter().filter(|key| seen.insert(*key)).map(bytes_of).collect()
    }

    /// Whether a second key was given as the end of a range.
    pub fn has_end(&self) -> bool {
        self.range_end.is_some()
    }

    /// Whether `--each` names a key twice.
    pub fn has_duplicates(&self) -> bool {
        self.each().len() < self.each.len()
    }

    /// The keys that the flags ask for; with `--each`, the smallest range that has them.
    pub fn range(&self) -> KeyRange {
        let each = self.each();
        if let (Some(first), Some(last)) = (each.iter().min(), each.iter().max()) {
            return KeyRange::between(first.as_slice(), [last.as_slice(), b"\0"].concat());
        }
        match &self.key {
            Some(key) => range(key, self.range_end.as_ref(), self.prefix, self.from_key),
            None => KeyRange::prefix(""),
        }
    }
}

fn range(key: &OsString, end: Option<&OsString>, is_prefix: bool, from_key: bool) -> KeyRange {
    let key = bytes_of(key);
    match end {
        Some(end) => KeyRange::between(key, bytes_of(end)),
        None if is_prefix => KeyRange::prefix(key),
        None if from_key => KeyRange::from_key(key),
        None => KeyRange::single(key),
    }
}
