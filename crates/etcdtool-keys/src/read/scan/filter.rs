//! Leaves out keys as they arrive.

use etcdtool_client::Result;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::pattern::{Glob, Pattern};
use etcdtool_client::kv::{Chunk, Pair};

use super::Scan;
use super::progress::SearchProgress;

/// Selects keys by their names, values and leases.
#[derive(Clone, Debug, Default)]
pub struct KeyFilter {
    pub key: Option<Glob>,
    pub value: Option<Pattern>,
    /// Whether keys with a lease are left out.
    pub skips_leased: bool,
}

impl KeyFilter {
    /// Whether it selects keys by their names or values.
    pub fn has_pattern(&self) -> bool {
        self.key.is_some() || self.value.is_some()
    }

    pub fn is_empty(&self) -> bool {
        self.key.is_none() && self.value.is_none() && !self.skips_leased
    }

    pub fn accepts(&self, pair: &Pair<'_>) -> bool {
        self.accepts_name(pair.key) && self.accepts_content(pair)
    }

    fn accepts_name(&self, key: &[u8]) -> bool {
        self.key.as_ref().is_none_or(|it| it.matches(key))
    }

    fn accepts_content(&self, pair: &Pair<'_>) -> bool {
        self.value.as_ref().is_none_or(|it| it.matches(pair.value))
            && !(self.skips_leased && pair.lease != 0)
    }
}

pub(super) struct Filter {
    patterns: KeyFilter,
    /// The maximum number of keys to return; 0 for no limit.
    limit: usize,
    /// The number of keys whose names did not match.
    other_names: i64,
}

impl Scan {
    /// Returns only the keys that the filter accepts, up to `limit` (0 for no limit). The request
    /// itself must have no limit, and must read values if the filter needs them.
    #[must_use]
    pub fn filtered(mut self, patterns: &KeyFilter, limit: i64) -> Self {
        self.filter = (!patterns.is_empty()).then(|| Filter {
            patterns: patterns.clone(),
            limit: usize::try_from(limit).unwrap_or_default(),
            other_names: 0,
        });
        self
    }

    /// The number of existing keys that may have a wanted name, even if their values or revisions
    /// have ruled them out. Only valid after the last key.
    pub fn candidates(&self) -> i64 {
        self.summary.count - self.filter.as_ref().map_or(0, |filter| filter.other_names)
    }

    /// Shows a progress bar on a terminal until the last key, if the scan is
    /// [filtered](Self::filtered).
    #[must_use]
    pub fn with_progress(mut self, reporter: &Reporter) -> Self {
        self.progress = self.filter.is_some().then(|| SearchProgress::new(reporter));
        self
    }

    /// Like `with_progress`, but also without a filter, for callers that filter the keys
    /// themselves.
    #[must_use]
    pub fn always_with_progress(mut self, reporter: &Reporter) -> Self {
        self.progress = Some(SearchProgress::new(reporter));
        self
    }

    pub(super) fn filter(&mut self, chunk: Chunk) -> Result<Chunk> {
        let Some(Filter { patterns, limit, other_names }) = &mut self.filter else {
            return Ok(chunk);
        };
        let mut keys = self.keys;
        let mut more = false;
        let accepted = chunk.retain(|pair| {
            if !patterns.accepts_name(pair.key) {
                *other_names += 1;
                return false;
            }
            if more || !patterns.accepts_content(pair) {
                return false;
            }
            more = *limit > 0 && keys >= *limit;
            keys += usize::from(!more);
            !more
        })?;
        if more {
            self.summary.more = true;
            self.is_over = true;
        }
        Ok(accepted)
    }
}
