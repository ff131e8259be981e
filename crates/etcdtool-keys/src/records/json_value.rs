//! A document as a JSON value that keeps the order of its names and the digits of its numbers.

use std::io::BufRead;

use indexmap::IndexMap;
use serde::de::IgnoredAny;

use super::document::{BLANK, Document, Event, REPEATED_NAME, Scalar};
use super::tree::{open_document, read_text};
use super::{RecordError, RecordFormat};

/// Two values are equal if they differ only in white space, escapes, the order of names, or the
/// spelling of a fraction.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum JsonValue {
    Null,
    Boolean(bool),
    Number(Number),
    Text(String),
    List(Vec<Self>),
    Map(IndexMap<String, Self>),
}

/// A valid JSON number, as it was written.
#[derive(Clone, Debug)]
pub(crate) struct Number(String);

impl JsonValue {
    /// Reads a map or a list. Returns `None` for a text without a document.
    pub(crate) fn read(
        input: impl BufRead,
        format: RecordFormat,
    ) -> Result<Option<Self>, RecordError> {
        let mut document = open_document(read_text(input)?, format)?;
        let mut only = None;
        while let Some((event, line)) = document.next()? {
            let invalid = |reason| Err(RecordError::file(line, reason));
            match event {
                // Only comments, or a final `---`.
                Event::Scalar(scalar) if scalar.is_null() => {}
                _ if only.is_some() => return invalid("there is more than one document"),
                Event::Scalar(_) => return invalid("the document is neither a map nor a list"),
                event => only = Some(Self::read_rest(event, line, &mut *document, format)?),
            }
        }
        // TOML parses a text with only comments as an empty table.
        only.take_if(|value| format == RecordFormat::Toml && *value == Self::empty_map());
        Ok(only)
    }

    /// Parses a stored value. Returns `None` unless it is a JSON object or array with unique names.
    pub(crate) fn of_stored(value: &[u8]) -> Option<Self> {
        if !Self::is_object_or_array(value) {
            return None;
        }
        Self::read(value, RecordFormat::Tree).ok()?
    }

    pub(crate) fn is_valid(text: &[u8]) -> bool {
        serde_json::from_slice::<IgnoredAny>(text).is_ok()
    }

    pub(crate) fn is_object_or_array(text: &[u8]) -> bool {
        matches!(text.trim_ascii_start(), [b'{' | b'[', ..]) && Self::is_valid(text)
    }

    /// Reads the value that begins with `first`. The document limits the depth of the recursion.
    fn read_rest(
        first: Event,
        line: u64,
        document: &mut dyn Document,
        format: RecordFormat,
    ) -> Result<Self, RecordError> {
        let incomplete = || RecordError::file(line, "the document is incomplete");
        match first {
            Event::Scalar(scalar) => {
                Self::of_scalar(scalar, format).map_err(|reason| RecordError::file(line, reason))
            }
            Event::List => {
                let mut items = Vec::new();
                loop {
                    match document.next()?.ok_or_else(incomplete)? {
                        (Event::End, _) => return Ok(Self::List(items)),
                        (event, line) => {
                            items.push(Self::read_rest(event, line, document, format)?)
                        }
                    }
                }
            }
            Event::Map => {
                let mut fields = IndexMap::new();
                while let (Event::Name(name), line) = document.next()?.ok_or_else(incomplete)? {
                    let name = text(name).map_err(|reason| RecordError::file(line, reason))?;
                    let (event, _) = document.next()?.ok_or_else(incomplete)?;
                    let value = Self::read_rest(event, line, document, format)?;
                    if fields.insert(name, value).is_some() {
                        return Err(RecordError::file(line, REPEATED_NAME));
                    }
                }
                Ok(Self::Map(fields))
            }
            Event::Name(_) | Event::End => Err(incomplete()),
        }
    }

    fn of_scalar(scalar: Scalar, format: RecordFormat) -> Result<Self, &'static str> {
        if scalar.is_blank() {
            return Err(BLANK);
        }
        if scalar.is_null() {
            return Ok(Self::Null);
        }
        let is_plain = scalar.is_plain;
        let text = text(scalar.bytes)?;
        if !is_plain {
            return Ok(Self::Text(text));
        }

        let lower = text.to_ascii_lowercase();
        let is_toml_float = format == RecordFormat::Toml
            && matches!(lower.trim_start_matches(['+', '-']), "inf" | "nan");
        match text.as_str() {
            "true" | "True" | "TRUE" => Ok(Self::Boolean(true)),
            "false" | "False" | "FALSE" => Ok(Self::Boolean(false)),
            _ if Self::is_valid(text.as_bytes()) => Ok(Self::Number(Number(text))),
            _ if matches!(lower.as_str(), "yes" | "no" | "on" | "off") => Err(
                "this value could be text or a boolean: put quotes around it, or write true or false",
            ),
            _ if is_toml_float || is_other_number(&lower) => Err(
                "this number is not valid in JSON as written: put quotes around it, or write a plain decimal number",
            ),
            _ => Ok(Self::Text(text)),
        }
    }

    pub(crate) fn empty_map() -> Self {
        Self::Map(IndexMap::new())
    }

    pub(crate) fn is_map(&self) -> bool {
        matches!(self, Self::Map(_))
    }

    /// Whether any text in it, at any depth, begins with `start`.
    pub(crate) fn has_text(&self, start: &str) -> bool {
        match self {
            Self::Text(text) => text.starts_with(start),
            Self::List(items) => items.iter().any(|item| item.has_text(start)),
            Self::Map(fields) => fields.values().any(|field| field.has_text(start)),
            _ => false,
        }
    }

    /// Applies a JSON merge patch, as defined by RFC 7396.
    pub(crate) fn patch(&mut self, patch: &Self) {
        let Self::Map(changes) = patch else {
            return self.clone_from(patch);
        };
        let mut fields = match std::mem::replace(self, Self::Null) {
            Self::Map(fields) => fields,
            _ => IndexMap::new(),
        };
        for (name, change) in changes {
            if *change != Self::Null {
                fields.entry(name.clone()).or_insert(Self::Null).patch(change);
            }
        }
        // Remove all fields in one pass, because each single removal would move the later ones.
        fields.retain(|name, _| changes.get(name) != Some(&Self::Null));
        *self = Self::Map(fields);
    }

    /// The value as compact JSON.
    pub(crate) fn to_text(&self) -> String {
        let quoted = |text: &str| serde_json::Value::from(text).to_string();
        match self {
            Self::Null => "null".to_owned(),
            Self::Boolean(value) => value.to_string(),
            Self::Number(Number(digits)) => digits.clone(),
            Self::Text(text) => quoted(text),
            Self::List(items) => {
                format!("[{}]", Vec::from_iter(items.iter().map(Self::to_text)).join(","))
            }
            Self::Map(fields) => {
                let fields = fields
                    .iter()
                    .map(|(name, value)| format!("{}:{}", quoted(name), value.to_text()));
                format!("{{{}}}", Vec::from_iter(fields).join(","))
            }
        }
    }
}

fn text(bytes: Vec<u8>) -> Result<String, &'static str> {
    String::from_utf8(bytes).map_err(|_| "JSON text cannot hold binary data")
}

/// Whether YAML 1.1, YAML 1.2 or TOML can read this lower-case text as a number.
fn is_other_number(text: &str) -> bool {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    if !unsigned.starts_with(|first: char| first.is_ascii_digit() || first == '.') {
        return false;
    }
    let digits = unsigned.replace('_', "");
    for (prefix, radix) in [("0x", 16), ("0o", 8), ("0b", 2)] {
        if let Some(rest) = digits.strip_prefix(prefix) {
            return !rest.is_empty() && rest.chars().all(|digit| digit.is_digit(radix));
        }
    }
    // YAML 1.1 reads 22:22 as a number in base 60.
    if let Some((first, rest)) = digits.split_once(':') {
        let is_sixtieth = |part: &str| part.len() <= 2 && part.parse().is_ok_and(|it: u8| it < 60);
        return !first.starts_with('0')
            && first.parse::<u64>().is_ok()
            && rest.split(':').all(is_sixtieth);
    }
    matches!(unsigned, ".inf" | ".nan") || digits.parse::<f64>().is_ok()
}

impl Number {
    /// The sign, the significant digits and the power of ten of a fraction. An integer has none,
    /// because programs that expect `1` can reject `1.0`.
    fn fraction(&self) -> Option<(bool, String, i64)> {
        let unsigned = self.0.trim_prefix('-');
        if !unsigned.contains(['.', 'e', 'E']) {
            return None;
        }
        let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
        let (whole, decimals) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let all = [whole, decimals].concat();
        let digits = all.trim_end_matches('0');
        let power =
            i64::from(exponent.parse::<i32>().ok()?) + whole.len() as i64 - digits.len() as i64;
        let digits = digits.trim_start_matches('0');
        Some((
            self.0.starts_with('-'),
            digits.to_owned(),
            if digits.is_empty() { 0 } else { power },
        ))
    }
}

impl PartialEq for Number {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0 || self.fraction().is_some_and(|own| Some(own) == other.fraction())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn convert(text: &str, format: RecordFormat) -> Option<String> {
        Some(JsonValue::read(text.as_bytes(), format).ok()??.to_text())
    }

    #[test]
    fn values_keep_their_type_and_their_digits() {
        for (yaml, json) in [
            ("1.50", "1.50"),
            ("12345678901234567890123", "12345678901234567890123"),
            ("-1e3", "-1e3"),
            ("True", "true"),
            ("~", "null"),
            ("'on'", r#""on""#),
            ("192.0.2.1", r#""192.0.2.1""#),
            ("8080:80", r#""8080:80""#),
            ("2027-01-08", r#""2027-01-08""#),
            ("10s", r#""10s""#),
            ("nan", r#""nan""#),
            ("{b: [], a: \"\\n\"}", r#"{"b":[],"a":"\n"}"#),
        ] {
            let converted = convert(&format!("k: {yaml}"), RecordFormat::Tree);
            assert_eq!(converted, Some(format!(r#"{{"k":{json}}}"#)));
        }
    }

    #[test]
    fn value_with_two_readings_is_an_error() {
        for yaml in [
            "yes",
            "Off",
            "0755",
            "0x1F",
            "0o7",
            "1_000",
            "+1",
            ".5",
            "1.",
            "-.inf",
            "22:22",
            "",
            "!!binary /w==",
            "1\nk: 2",
            "1\n---\nk: 2",
        ] {
            assert_eq!(convert(&format!("k: {yaml}"), RecordFormat::Tree), None, "{yaml}");
        }
        assert_eq!(convert("k = inf", RecordFormat::Toml), None);
    }

    #[test]
    fn rewritten_json_is_equal_unless_its_meaning_differs() {
        let parse = |text: &str| JsonValue::of_stored(text.as_bytes());
        for (one, other, is_equal) in [
            (r#"{"a":"/ü","b":1}"#, r#" {"b": 1, "a": "\/\u00fc"}"#, true),
            ("[0.90,1e3,0.0,0.050]", "[0.9,1000.0,0.00,5E-2]", true),
            ("[1]", "[1.0]", false),
            ("[0.1]", "[0.10000000000000000001]", false),
            ("[0.5]", "[-0.5]", false),
            ("[1.5]", "[15.0]", false),
            ("[1]", r#"["1"]"#, false),
            ("[1,2]", "[2,1]", false),
            ("[1]", "[1,]", false),
            (r#"{"a":1}"#, r#"{"a":2,"a":1}"#, false),
        ] {
            assert!(parse(one).is_some(), "{one}");
            assert_eq!(parse(one) == parse(other), is_equal, "{one} {other}");
        }
    }
}
