//! The syntax of a text value.

use serde::de::IgnoredAny;
use serde_saphyr::granit_parser::{Event, Parser};
use toml_edit::Document;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    Json,
    Toml,
    Yaml,
}

impl Syntax {
    /// Detects the syntax, if the text is a document with fields or items.
    pub fn of(text: &str) -> Option<Self> {
        let first = text.trim_start().chars().next()?;
        let all = [Self::Json, Self::Toml, Self::Yaml];
        all.into_iter().find(|syntax| match syntax {
            Self::Json => matches!(first, '{' | '[') && syntax.check(text).is_ok(),
            Self::Toml => syntax.check(text).is_ok(),
            Self::Yaml => has_fields(text) && syntax.check(text).is_ok(),
        })
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Json => "JSON",
            Self::Toml => "TOML",
            Self::Yaml => "YAML",
        }
    }

    /// Checks the syntax, and returns the first error.
    pub fn check(self, text: &str) -> Result<(), String> {
        match self {
            Self::Json => serde_json::from_str::<IgnoredAny>(text)
                .map(drop)
                .map_err(|error| error.to_string()),
            Self::Toml => {
                Document::parse(text).map(drop).map_err(|error| error.message().to_owned())
            }
            Self::Yaml => {
                let mut events = Parser::new_from_str(text);
                events.try_for_each(|event| event.map(drop).map_err(|error| error.to_string()))
            }
        }
    }
}

/// Whether the text has a YAML map or list. Almost any text is valid YAML, but most is just a
/// scalar.
fn has_fields(text: &str) -> bool {
    let mut events = Parser::new_from_str(text).map_while(Result::ok);
    events
        .any(|(event, _)| matches!(event, Event::MappingStart { .. } | Event::SequenceStart { .. }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn documents_are_recognized_and_checked() {
        for (text, syntax) in [
            ("{\"a\": 1}", Some(Syntax::Json)),
            ("a = 1\n", Some(Syntax::Toml)),
            ("a: 1\nb: [2]\n", Some(Syntax::Yaml)),
            ("- 1\n", Some(Syntax::Yaml)),
            ("hello", None),
            ("12", None),
            ("", None),
        ] {
            assert_eq!(Syntax::of(text), syntax, "{text:?}");
        }
        for (syntax, text) in
            [(Syntax::Json, "{\"a\": 1"), (Syntax::Toml, "a = "), (Syntax::Yaml, "a: [1")]
        {
            assert!(syntax.check(text).is_err(), "{text:?}");
        }
    }
}
