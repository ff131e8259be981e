//! Filters for keys and values.

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use etcdtool_client::base::pattern::{Glob, Pattern};
use etcdtool_client::base::printable;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeyFilter;

/// Options that select keys of a range as they arrive.
#[derive(Args, Clone, Debug, Default)]
pub struct FilterOptions {
    /// Only keys that match GLOB; use !GLOB to exclude them
    ///
    /// GLOB must match the whole key. * and ? do not match /, but ** does; [a-f] and {tls,ssl}
    /// match one of the alternatives.
    #[arg(long = "match", value_name = "GLOB", value_parser = OsStringValueParser::new().try_map(Glob::parse))]
    glob: Option<Glob>,
    /// Only keys with a value that matches REGEX
    #[arg(long, value_name = "REGEX", value_parser = Pattern::parse)]
    grep: Option<Pattern>,
}

impl FilterOptions {
    pub fn is_empty(&self) -> bool {
        // List all fields, because `del` ignores a filter that counts as empty, and deletes more.
        let Self { glob, grep } = self;
        glob.is_none() && grep.is_none()
    }

    /// Whether the filter accepts every key, as happens with an unset shell variable:
    /// `--grep "$PATTERN"`, `--match "$START**"`.
    pub fn accepts_all(&self) -> bool {
        self.glob.as_ref().is_none_or(Glob::matches_all)
            && self.grep.as_ref().is_none_or(Pattern::matches_all)
    }

    /// Whether `--grep` is given, but accepts every value.
    pub fn has_empty_grep(&self) -> bool {
        self.grep.as_ref().is_some_and(Pattern::matches_all)
    }

    /// Whether the filter is exactly `--match '**'`, which people write on purpose.
    pub fn is_any_key(&self) -> bool {
        self.grep.is_none() && self.glob.as_ref().is_some_and(|glob| glob.as_bytes() == b"**")
    }

    /// Whether the glob has a `*`, but cannot match a key with a slash.
    pub fn stops_at_slashes(&self) -> bool {
        let glob = self.glob.as_ref().map_or(&[][..], Glob::as_bytes);
        let crosses_levels = glob.contains(&b'/') || glob.windows(2).any(|pair| pair == b"**");
        glob.contains(&b'*') && !crosses_levels && !Glob::is_exclusion(glob)
    }

    pub fn needs_values(&self) -> bool {
        self.grep.is_some()
    }

    /// Refuses a pattern that cannot match the only key of the range.
    pub fn check_range(&self, range: &KeyRange) -> Result<()> {
        match &self.glob {
            Some(glob) if range.is_single() && !glob.matches(range.key()) => {
                let key = printable(range.key());
                let message = format!(
                    "--match selects nothing, because '{key}' is a single key and does not match"
                );
                Err(Error::usage(message).hint("add --prefix to search the keys under it"))
            }
            _ => Ok(()),
        }
    }

    pub fn patterns(&self) -> KeyFilter {
        KeyFilter { key: self.glob.clone(), value: self.grep.clone(), skips_leased: false }
    }
}
