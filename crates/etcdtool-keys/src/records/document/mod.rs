//! JSON, YAML and TOML documents as a stream of events.

mod bounded;
mod json;
pub(crate) mod node;
mod toml;
mod yaml;

use encoding_rs::UTF_8;

use self::bounded::Bounded;
use self::json::Json;
pub(crate) use self::json::is_json;
pub(super) use self::toml::{is_toml, open_toml};
use etcdtool_client::base::files::Decoded;

use self::yaml::Yaml;
use super::{Input, RecordError};

/// Why `apply` rejects a blank value, which a failed template leaves behind.
pub(super) const BLANK: &str = "the value is missing: write \"\" for an empty value, or null to remove the key of an earlier source";

pub(super) const REPEATED_NAME: &str = "this name occurs twice in its map";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Event {
    /// A map begins. Names and values follow alternately.
    Map,
    /// A list begins.
    List,
    /// The innermost map or list ends.
    End,
    /// The name of the value that follows.
    Name(Vec<u8>),
    /// A value that is neither a map nor a list.
    Scalar(Scalar),
}

/// A value as written in the document, so that `1.10` does not become 1.1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Scalar {
    /// Without quotes and escapes.
    pub(super) bytes: Vec<u8>,
    /// Whether it has no quotes, like numbers, booleans and null.
    pub(super) is_plain: bool,
}

impl Scalar {
    pub(super) fn is_null(&self) -> bool {
        self.is_plain && matches!(&*self.bytes, b"" | b"~" | b"null" | b"Null" | b"NULL")
    }

    /// Whether the value is missing, as in `password:`.
    pub(super) fn is_blank(&self) -> bool {
        self.is_plain && self.bytes.is_empty()
    }

    /// Whether it is a number, a boolean or null, as JSON writes them.
    pub(super) fn is_json_literal(&self) -> bool {
        self.is_plain && serde_json::from_slice::<serde::de::IgnoredAny>(&self.bytes).is_ok()
    }
}

pub(super) trait Document: Send {
    /// Returns the next event and its line, or none at the end. It must not be called after an
    /// error.
    fn next(&mut self) -> Result<Option<(Event, u64)>, RecordError>;
}

/// Skips the rest of the map or list that has just begun.
pub(super) fn skip_rest(document: &mut dyn Document) -> Result<(), RecordError> {
    let mut depth = 1_u64;
    while depth > 0
        && let Some((event, _)) = document.next()?
    {
        match event {
            Event::Map | Event::List => depth += 1,
            Event::End => depth -= 1,
            _ => {}
        }
    }
    Ok(())
}

/// Detects JSON or YAML. A text may have several documents.
pub(super) fn open_json_or_yaml<'r>(
    mut input: Input<'r>,
) -> Result<Box<dyn Document + 'r>, RecordError> {
    let start = input.fill_buf();
    let is_json = is_json(start.map_err(|error| RecordError::unreadable(1, error))?);
    Ok(Box::new(Bounded::new(input, |input| {
        // Decode even UTF-8, so that invalid bytes are reported with their line.
        let input = Decoded::new(input, UTF_8);
        if is_json { Box::new(Json::new(input)) } else { Box::new(Yaml::new(input)) }
    })))
}
