//! Configuration files of Kubernetes.

use serde_json::Value;
use serde_saphyr::{DuplicateKeyPolicy, Options};

/// Reads the first document of a YAML or JSON text. The error has only the place: the parser's messages quote the text, which
/// has secrets.
pub(super) fn parse(text: &str) -> Result<Value, String> {
    let mut options = Options::default();
    options.duplicate_keys = DuplicateKeyPolicy::LastWins;
    options.strict_booleans = true;
    let mut text = text.as_bytes();
    let first = serde_saphyr::read_with_options(&mut text, options).next();
    let first = first.ok_or("the file is empty")?;
    first.map_err(|error| match error.location() {
        Some(at) => format!("invalid YAML in line {}, column {}", at.line(), at.column()),
        None => "invalid YAML".to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::parse;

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
