//! The text that keys must contain to be shown.

use std::ops::Range;

use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};
use regex::bytes::{Regex, RegexBuilder};

#[derive(Clone, Debug)]
pub(super) struct Filter {
    pattern: Regex,
    pub(super) text: String,
    /// Whether the text may also be in the value.
    pub(super) has_values: bool,
    /// Whether the text is still being typed. Only the first keys are searched then.
    pub(super) is_draft: bool,
}

impl Filter {
    /// Creates a filter that ignores case unless the text has a capital letter.
    pub(super) fn new(text: &str, has_values: bool) -> Result<Self> {
        let ignores_case = !text.contains(char::is_uppercase);
        let pattern =
            RegexBuilder::new(&regex::escape(text)).case_insensitive(ignores_case).build();
        Ok(Self {
            pattern: pattern.map_err(|error| Error::usage(error.to_string()))?,
            text: text.to_owned(),
            has_values,
            is_draft: false,
        })
    }

    /// The byte range of each match.
    pub(super) fn find_in(&self, text: &[u8]) -> impl Iterator<Item = Range<usize>> {
        self.pattern.find_iter(text).map(|it| it.range())
    }

    /// Whether a key passes the filter. Its escaped form is tried too, because unprintable bytes
    /// cannot be typed.
    pub(super) fn matches(&self, key: &[u8], value: &[u8]) -> bool {
        self.pattern.is_match(key)
            || (self.text.contains('\\') && self.pattern.is_match(printable(key).as_bytes()))
            || (self.has_values && self.pattern.is_match(value))
    }
}
