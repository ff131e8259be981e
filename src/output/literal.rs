//! Keys and values on one line of a terminal, written so that none can be mistaken for another, or
//! for a label.

use std::borrow::Cow;

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::printable::{is_binary, printable};
use etcdtool_client::base::to_hex;
use sha2::{Digest, Sha256};

use super::readable_size;

/// The size up to which [`summary`] shows the bytes of a binary value.
pub(crate) const MAX_SHOWN_BINARY: usize = 64;
const END_OF_LINE: char = '¶';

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

/// One line of a longer value. A mark follows white space at its end. The line is quoted only if it
/// has invisible characters other than tabs and a final CR, or looks like such a quoted line.
pub(crate) fn line(line: &str) -> Cow<'_, str> {
    let text = line.trim_suffix('\r');
    let has_escapes = text.split('\t').any(|part| printable(part.as_bytes()) != part);
    let looks_quoted = line.starts_with('"') && line.ends_with('"') && line.contains('\\');

    if has_escapes || looks_quoted {
        quote(line.as_bytes()).into()
    } else if line.ends_with([' ', '\t', '\r', END_OF_LINE]) {
        format!("{line}{END_OF_LINE}").into()
    } else {
        line.into()
    }
}

/// Like [`value`], but with a label before a binary value. A long binary value is replaced by the
/// start of its hash, which is enough to tell two values apart.
pub(crate) fn summary(bytes: &[u8]) -> Cow<'_, str> {
    if !is_binary(bytes) {
        return value(bytes);
    }

    let label = binary_label(bytes.len());
    if bytes.len() <= MAX_SHOWN_BINARY {
        return format!("{label} {}", value(bytes)).into();
    }
    format!("{label} sha256:{:.12}", to_hex(&Sha256::digest(bytes))).into()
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
