//! The text that keys must contain to be shown.

use regex::bytes::{Regex, RegexBuilder};

use crate::base::error::{Error, Result};

#[derive(Clone, Debug)]
pub(super) struct Filter {
    pattern: Regex,
    pub(super) text: String,
    /// Whether the text may also be in the value.
    pub(super) has_values: bool,
}

impl Filter {
    /// Without capital letters in the text, the case does not matter.
    pub(super) fn new(text: &str, has_values: bool) -> Result<Self> {
        let ignores_case = !text.contains(char::is_uppercase);
        let pattern = RegexBuilder::new(&regex::escape(text))
            .case_insensitive(ignores_case)
            .build();
        Ok(Self {
            pattern: pattern.map_err(|error| Error::usage(error.to_string()))?,
            text: text.to_owned(),
            has_values,
        })
    }

    pub(super) fn matches(&self, key: &[u8], value: &[u8]) -> bool {
        self.pattern.is_match(key) || self.has_values && self.pattern.is_match(value)
    }
}
