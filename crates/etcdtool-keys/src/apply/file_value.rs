//! The value that a raw file gives.

use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8};

/// A single line of text loses its line break and its byte order mark, because editors and `echo`
/// add them. Every other file keeps its bytes.
pub fn value_of_file(content: &[u8]) -> Cow<'_, [u8]> {
    let (encoding, mark) = Encoding::for_bom(content).unwrap_or((UTF_8, 0));
    let text =
        encoding.decode_without_bom_handling_and_without_replacement(content.split_at(mark).1);
    match text {
        Some(Cow::Borrowed(text)) if encoding == UTF_8 => one_line(text).unwrap_or(content).into(),
        // Binary data can begin like UTF-16, so require the line break that PowerShell writes.
        Some(text) if text.ends_with('\n') => {
            one_line(&text).map_or(content.into(), |line| line.to_vec().into())
        }
        _ => content.into(),
    }
}

/// The text without its line break, if it is a single line.
fn one_line(text: &str) -> Option<&[u8]> {
    let line = without_final_line_break(text.as_bytes());
    let has_control = text.get(..line.len())?.contains(|c: char| c.is_control() && c != '\t');
    (!has_control).then_some(line)
}

pub fn without_final_line_break(value: &[u8]) -> &[u8] {
    value.strip_suffix(b"\r\n").unwrap_or(value.trim_suffix(b"\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_line_of_text_loses_its_line_break() {
        for (content, value) in
            [("5433\n", "5433"), ("a b\r\n", "a b"), ("\n", ""), ("ü\tb \n", "ü\tb ")]
        {
            assert_eq!(value_of_file(content.as_bytes()), value.as_bytes());
        }
        for content in [&b"a\nb\n"[..], b"a\n\n", b"a\r", b"", b"\xff\n", b"\x08\n", b"\0\n"] {
            assert_eq!(value_of_file(content), content);
        }
    }

    #[test]
    fn only_one_line_of_text_loses_its_byte_order_mark() {
        for content in [
            &b"\xef\xbb\xbf54\r\n"[..],
            b"\xef\xbb\xbf54",
            b"\xff\xfe5\x004\0\r\0\n\0",
            b"\xfe\xff\x005\x004\0\n",
        ] {
            assert_eq!(value_of_file(content), &b"54"[..]);
        }
        for content in [
            &b"\xef\xbb\xbfa\nb\n"[..],
            b"\xff\xfea\0b\0",
            b"\xff\xfea\0\n\0b\0\n\0",
            b"\xff\xfe\0\xd8\n\0",
        ] {
            assert_eq!(value_of_file(content), content);
        }
    }
}
