//! Reads YAML or JSON configuration files the way Go programs do.
//!
//! Errors give only the line and column, because the parser's messages quote the text, which can
//! contain secrets.

use serde_json::Value;
use serde_saphyr::{DuplicateKeyPolicy, Options};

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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::first_document as parse;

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
