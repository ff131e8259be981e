//! Finds the next row whose last part has a text, in all keys.

use regex::bytes::{Regex, RegexBuilder};

use super::reader::Reader;
use super::tree::{Found, end_of};
use crate::base::error::{Error, Result};
use crate::client::request::{GetRequest, KeyRange};
use crate::keys::keyspace::Levels;
use crate::keys::{Scan, ScanOptions};

#[derive(Clone)]
pub(super) struct Search {
    pattern: Regex,
    text: String,
}

impl Search {
    /// Without capital letters in the text, the case does not matter.
    pub(super) fn new(text: &str) -> Result<Self> {
        let ignores_case = !text.contains(char::is_uppercase);
        let pattern = RegexBuilder::new(&regex::escape(text))
            .case_insensitive(ignores_case)
            .build();
        Ok(Self {
            pattern: pattern.map_err(|error| Error::usage(error.to_string()))?,
            text: text.to_owned(),
        })
    }

    pub(super) fn text(&self) -> &str {
        &self.text
    }

    /// Searches the rows after this one, then those from the first one on.
    pub(super) async fn next(&self, reader: &Reader, after: &Found) -> Result<Option<Found>> {
        // The content of a directory follows it.
        let start = if after.is_directory {
            after.name.clone()
        } else {
            end_of(&after.name, false)
        };
        let rest = KeyRange::from_key(start);
        for range in reader.ranges.iter().filter_map(|it| it.common(&rest)) {
            if let Some(found) = self.first(reader, range, Some(after)).await? {
                return Ok(Some(found));
            }
        }
        for range in &reader.ranges {
            if let Some(found) = self.first(reader, range.clone(), None).await? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    async fn first(
        &self,
        reader: &Reader,
        range: KeyRange,
        after: Option<&Found>,
    ) -> Result<Option<Found>> {
        let request = GetRequest {
            range,
            keys_only: true,
            ..reader.request.clone()
        };
        let options = ScanOptions::new(reader.timeout);
        let mut scan = Scan::start(reader.source.clone(), request, options).await?;
        while let Some(piece) = scan.next().await? {
            for pair in piece.pairs() {
                if let Some(found) = self.row(pair?.key, &reader.levels, after) {
                    return Ok(Some(found));
                }
            }
        }
        Ok(None)
    }

    /// The first row on the way to the key that has the text in its own part of the name.
    fn row(&self, key: &[u8], levels: &Levels, after: Option<&Found>) -> Option<Found> {
        let mut known = levels.prefix.len();
        // Most keys do not have the text at all.
        self.pattern.find(key)?;
        loop {
            let directory = levels.below(key, known);
            let name = directory.unwrap_or(key);
            let is_directory = directory.is_some();
            // The text can have begun in the directory around it.
            let own = known.saturating_sub(self.text.len().saturating_sub(1));
            let has_text = self.pattern.is_match(name.get(own..).unwrap_or_default());
            // A directory comes before a key of the same name.
            let is_after = after.is_none_or(|after| {
                (name, !is_directory) > (after.name.as_slice(), !after.is_directory)
            });
            if has_text && is_after {
                let name = name.to_vec();
                return Some(Found { name, is_directory });
            }
            if !is_directory {
                return None;
            }
            known = name.len();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_found_by_their_own_part_of_the_name() {
        let levels = Levels {
            prefix: b"a/".to_vec(),
            separator: b"/".to_vec(),
        };
        let row = |text: &str, key: &str, after: Option<&str>| {
            let after = after.map(|name| Found {
                name: name.into(),
                is_directory: name.ends_with('/'),
            });
            let found = Search::new(text).unwrap();
            let found = found.row(key.as_bytes(), &levels, after.as_ref())?;
            Some(String::from_utf8(found.name).unwrap())
        };
        for (text, key, after, expected) in [
            ("job", "a/Jobs/job-1", None, Some("a/Jobs/")),
            ("job", "a/Jobs/job-1", Some("a/Jobs/"), Some("a/Jobs/job-1")),
            ("job", "a/Jobs/job-1", Some("a/Jobs/job-1"), None),
            ("Job", "a/jobs/x", None, None),
            ("s/x", "a/jobs/x", None, Some("a/jobs/x")),
            ("a", "a/jobs/x", None, None),
            (".", "a/jobs/x", None, None),
        ] {
            assert_eq!(row(text, key, after).as_deref(), expected, "{text} {key}");
        }
    }
}
