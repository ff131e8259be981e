//! Reads YAML or JSON configuration files the way Go programs do, and writes all YAML.
//!
//! Errors give only the line and column, because the parser's messages quote the text, which can
//! contain secrets.

use std::io;

use serde::{Serialize, Serializer};
use serde_json::Value;
use serde_saphyr::{DoubleQuoted, DuplicateKeyPolicy, Options, Tagged, ser_options};

/// Quotes that word processors insert instead of straight ones.
pub const CURLY_QUOTES: &[char] =
    &['\u{2018}', '\u{2019}', '\u{201a}', '\u{201c}', '\u{201d}', '\u{201e}'];

/// The value of a scalar that is one of YAML's three spellings of true or false.
pub fn boolean(scalar: &[u8]) -> Option<bool> {
    match scalar {
        b"true" | b"True" | b"TRUE" => Some(true),
        b"false" | b"False" | b"FALSE" => Some(false),
        _ => None,
    }
}

pub fn first_document(text: &str) -> Result<Value, String> {
    let first = documents(text, 1)?.pop();
    first.ok_or_else(|| "the file is empty".to_owned())
}

/// The first `limit` documents.
pub fn documents(text: &str, limit: usize) -> Result<Vec<Value>, String> {
    let mut options = Options::default();
    options.duplicate_keys = DuplicateKeyPolicy::LastWins;
    options.strict_booleans = true;
    let mut text = text.as_bytes();
    let documents =
        serde_saphyr::read_with_options(&mut text, options).take(limit).collect::<Result<_, _>>();
    documents.map_err(|error| match error.location() {
        Some(at) => format!("invalid YAML in line {}, column {}", at.line(), at.column()),
        None => "invalid YAML".to_owned(),
    })
}

/// Whether a name begins like a comment of another language.
pub fn is_like_comment(name: &str) -> bool {
    name.starts_with("//") || name.starts_with("/*")
}

/// Writes a document. Long lines are not folded, so that grep and Git see each value in one line.
pub fn to_string(value: &impl Serialize) -> io::Result<String> {
    let options = ser_options! { folded_wrap_chars: usize::MAX };
    serde_saphyr::to_string_with_options(value, options).map_err(io::Error::other)
}

/// Writes JSON as a document, with each text as [`Text`] and each name as [`Name`].
pub fn of_json(value: &Value) -> io::Result<String> {
    to_string(&Json(value))
}

struct Json<'a>(&'a Value);

impl Serialize for Json<'_> {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            Value::String(text) => Text(text.as_bytes()).serialize(out),
            Value::Array(items) => out.collect_seq(items.iter().map(Json)),
            Value::Object(fields) => {
                out.collect_map(fields.iter().map(|(name, it)| (Name(name.as_bytes()), Json(it))))
            }
            other => other.serialize(out),
        }
    }
}

/// A value that survives an editor and `import`. Bytes that are not UTF-8 become `!!binary`.
pub struct Text<'a>(pub &'a [u8]);

impl Serialize for Text<'_> {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        match str::from_utf8(self.0) {
            Ok(text) => serialize_text(text, out),
            Err(_) => out.serialize_bytes(self.0),
        }
    }
}

/// Writes a text like [`Text`]. In JSON, the result is an ordinary string.
pub fn serialize_text<S: Serializer>(text: &str, out: S) -> Result<S::Ok, S::Error> {
    // `import` takes unquoted curly quotes for a mistake, and editors strip blanks from the line
    // ends of a block.
    if text.starts_with(CURLY_QUOTES) || text.contains(" \n") {
        return DoubleQuoted(text).serialize(out);
    }
    out.serialize_str(text)
}

/// A name in a map that `import` reads back. Bytes that are not UTF-8 become `!!binary`.
pub struct Name<'a>(pub &'a [u8]);

impl Serialize for Name<'_> {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        match str::from_utf8(self.0) {
            // `import` takes these for mistakes unless they have quotes or a tag, and the library
            // ignores a request to quote a name.
            Ok(name) if is_like_comment(name) || name.starts_with(CURLY_QUOTES) => {
                Tagged(name, Some("tag:yaml.org,2002:str".to_owned())).serialize(out)
            }
            Ok(name) => out.serialize_str(name),
            Err(_) => out.serialize_bytes(self.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{first_document as parse, of_json};

    /// Kubernetes' parser follows YAML 1.1, where `on` is a boolean and `1e-7` is a text.
    #[test]
    fn json_is_written_in_the_layout_of_kubectl() {
        let object = json!({
            "data": {"app.ini": "[http]\nport = 8080\n", "on": "yes", "port": "8080"},
            "items": [{"args": ["-c", []], "name": "web"}, [1, 0.212_918_907_267_134_58, 1e-7], null],
            "blank": "a \nb", "none": {},
        });
        let expected = r#"blank: "a \nb"
data:
  app.ini: |
    [http]
    port = 8080
  "on": "yes"
  port: "8080"
items:
- args:
  - -c
  - []
  name: web
- - 1
  - 0.21291890726713458
  - 1.0e-7
- null
none: {}
"#;
        assert_eq!(of_json(&object).unwrap(), expected);
    }

    #[test]
    fn the_first_document_is_read_with_its_aliases() {
        let text = "\u{feff}a: &list [n, y]\r\nb: 1\r\nb: *list\r\n---\r\nc: 1\r\n";
        assert_eq!(parse(text), Ok(json!({"a": ["n", "y"], "b": ["n", "y"]})));
        assert!(parse("").is_err());
        for wrong in ["a: [s3cr3t", "a: *s3cr3t", "a: !!int s3cr3t"] {
            assert!(!parse(wrong).unwrap_err().contains("s3cr3t"));
        }
    }
}
