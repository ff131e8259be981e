//! Escapes text, so that nothing in it can control a terminal or break a table.

use std::borrow::Cow;

use crate::base::golang::{is_printable, quote::quote};

/// The text with control characters, invisible ones and invalid UTF-8 escaped (`\n`, `\x00`,
/// `\u200b`).
pub fn printable(bytes: &[u8]) -> Cow<'_, str> {
    match std::str::from_utf8(bytes) {
        Ok(text) if is_printable_ascii(bytes) || text.chars().all(is_printable) => {
            Cow::Borrowed(text)
        }
        _ => {
            let quoted = quote(bytes);
            let inner = quoted.trim_start_matches('"');
            Cow::Owned(inner.trim_suffix('"').to_owned())
        }
    }
}

/// A fast path for the common case: checking bytes is much faster than classifying each character.
fn is_printable_ascii(bytes: &[u8]) -> bool {
    bytes.iter().all(|byte| matches!(byte, b' '..=b'~'))
}

/// Makes text safe for a terminal by escaping invalid UTF-8, text direction marks, and control
/// characters other than newline and tab. Valid JSON stays valid.
pub fn without_controls(bytes: &[u8]) -> Cow<'_, str> {
    let is_shown = |c: char| match c {
        '\n' | '\t' => true,
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            false
        }
        _ => !c.is_control(),
    };
    if let Ok(text) = std::str::from_utf8(bytes)
        && text.chars().all(is_shown)
    {
        return text.into();
    }
    let mut shown = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            if is_shown(c) {
                shown.push(c);
            } else if c == '\x7f' {
                // JSON does not escape DEL itself and has no `\x7f` notation, so use the `\u` form.
                shown += r"\u007f";
            } else {
                shown += &printable(c.encode_utf8(&mut [0; 4]).as_bytes());
            }
        }
        shown += &printable(chunk.invalid());
    }
    shown.into()
}

/// Like [`printable`], but line breaks stay.
pub fn printable_lines(text: impl Into<String>) -> String {
    let text = text.into();
    if is_printable_ascii(text.as_bytes()) {
        return text;
    }
    text.split('\n').map(|line| printable(line.as_bytes())).collect::<Vec<_>>().join("\n")
}

/// Whether a value is not text: invalid UTF-8, or with control characters other than tabs, line
/// ends and colour codes. A short protobuf message, for example, is often valid UTF-8.
pub fn is_binary(value: &[u8]) -> bool {
    let Ok(text) = std::str::from_utf8(value) else {
        return true;
    };

    text.match_indices(char::is_control).any(|(index, control)| {
        !matches!(control, "\t" | "\n" | "\r") && !text.get(index..).is_some_and(starts_with_color)
    })
}

fn starts_with_color(text: &str) -> bool {
    let Some(code) = text.strip_prefix("\x1b[") else {
        return false;
    };

    // grep and gcc follow each colour with `K`, which fills the rest of the line.
    code.trim_start_matches(|c| matches!(c, '0'..='9' | ';' | ':')).starts_with(['m', 'K'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_make_a_value_binary() {
        for text in ["", "a\tb\r\n", "é\u{202e}", "\x1b[1;31m\x1b[Kred\x1b[m"] {
            assert!(!is_binary(text.as_bytes()), "{text:?}");
        }
        for value in [&b"\n\x04host\x12\x01/"[..], b"a\0", b"\xff", b"\x1b[2J", b"\x1b", b"\x7f"] {
            assert!(is_binary(value), "{value:?}");
        }
    }

    #[test]
    fn control_characters_are_escaped() {
        for (bytes, shown) in [
            (&b"a:\n\t- \"b\\c\"\n"[..], "a:\n\t- \"b\\c\"\n"),
            (b"\"a\"\r\n\x1b[2J\x7f", "\"a\"\\r\n\\x1b[2J\\u007f"),
            ("é\u{3000}\u{9b}2J".as_bytes(), "é\u{3000}\\u009b2J"),
            ("a\u{202e}b\u{2066}\u{200d}".as_bytes(), "a\\u202eb\\u2066\u{200d}"),
            (b"k8s\0\xff\xfe.", "k8s\\x00\\xff\\xfe."),
        ] {
            assert_eq!(without_controls(bytes), shown);
        }
    }
}
