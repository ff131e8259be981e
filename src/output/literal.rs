//! Keys and values on one line of a terminal, written so that none can be mistaken for another, or
//! for a label.

use std::borrow::Cow;

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::printable;

use super::readable_size;

/// The key, quoted if it has escapes, or spaces that would be invisible or look like the gap before
/// a value.
pub(crate) fn key(key: &[u8]) -> Cow<'_, str> {
    match printable(key) {
        Cow::Borrowed(text) if !is_ambiguous_key(text) => text.into(),
        _ => quote(key).into(),
    }
}

fn is_ambiguous_key(text: &str) -> bool {
    text.starts_with([' ', '"']) || text.ends_with(' ') || text.contains("  ")
}

/// The value: `(empty)`, its plain text, or its text in quotes with escapes. Borrows the value if
/// it needs no change.
pub(crate) fn value(value: &[u8]) -> Cow<'_, str> {
    if value.is_empty() {
        return Cow::Owned("(empty)".to_owned());
    }
    match printable(value) {
        Cow::Borrowed(text) if !is_ambiguous(text) => text.into(),
        _ => quote(value).into(),
    }
}

/// Whether the text has outer spaces, or looks like a quoted value, a label, an empty cell, a line
/// of a block or a cut value.
fn is_ambiguous(text: &str) -> bool {
    text.starts_with([' ', '"', '(', '│']) || text.ends_with([' ', '…']) || text == "-"
}

/// Whether a value is not text.
pub(crate) fn is_binary(value: &[u8]) -> bool {
    value.contains(&0) || str::from_utf8(value).is_err()
}

/// The label for a binary value of `size` bytes.
pub(crate) fn binary_label(size: usize) -> String {
    format!("(binary, {})", readable_size(size as u64))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn different_keys_look_different() {
        for (text, shown) in
            [("a b", "a b"), ("a\nb", r#""a\nb""#), (r"a\nb", r"a\nb"), ("a ", r#""a ""#)]
        {
            assert_eq!(key(text.as_bytes()), shown);
        }
    }

    #[test]
    fn different_values_look_different() {
        for (text, shown) in [
            ("a b", "a b"),
            ("", "(empty)"),
            ("(empty)", r#""(empty)""#),
            ("-", r#""-""#),
            ("a ", r#""a ""#),
            ("a\nb", r#""a\nb""#),
            (r"a\nb", r"a\nb"),
            (r#""a\nb""#, r#""\"a\\nb\"""#),
            ("a…", r#""a…""#),
        ] {
            assert_eq!(value(text.as_bytes()), shown);
        }
    }
}
