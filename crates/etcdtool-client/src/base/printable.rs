//! Text for terminals and messages: nothing in it can control a terminal or break a table.

use std::borrow::Cow;
use std::fmt::Display;
use std::time::Duration;

use crate::base::golang::{duration, is_printable, quote::quote};

/// The reason of a timeout.
pub fn no_response_within(limit: Duration) -> String {
    format!("no response within {:?}", rounded(limit))
}

/// Rounds the duration to three significant digits.
pub fn rounded(duration: Duration) -> Duration {
    let nanoseconds = u64::try_from(duration.as_nanos()).unwrap_or(u64::MAX);
    let unit = 10_u64.pow(nanoseconds.max(1).ilog10().saturating_sub(2));
    Duration::from_nanos(nanoseconds.saturating_add(unit / 2) / unit * unit)
}

/// A duration as Go prints it, for example `1.5s`.
pub fn go_duration(duration: Duration) -> String {
    duration::format(i64::try_from(duration.as_nanos()).unwrap_or(i64::MAX))
}

/// Formats a duration with three significant digits, for example `53.4ms`.
pub fn readable_duration(duration: Duration) -> String {
    go_duration(rounded(duration))
}

/// "1 key", "2 keys".
pub fn counted<N: Display + PartialEq + From<u8>>(count: N, one: &str, many: &str) -> String {
    let noun = if count == N::from(1) { one } else { many };
    format!("{count} {noun}")
}

/// Two lower-case digits for each byte.
pub fn to_hex(bytes: &[u8]) -> String {
    bytes
        .iter()
        .flat_map(|byte| [byte >> 4, byte & 0xF])
        .filter_map(|digit| char::from_digit(digit.into(), 16))
        .collect()
}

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
            Cow::Owned(inner.strip_suffix('"').unwrap_or(inner).to_owned())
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

/// The text as one word of a command, quoted if necessary for the shells of this system.
pub fn shell_word(text: &str) -> Cow<'_, str> {
    if cfg!(windows) { windows_word(text) } else { unix_word(text) }
}

/// Like [`shell_word`], but unprintable bytes use the `$'...'` notation of bash and zsh. Inside
/// plain quotes, a message would escape them, which would change the word.
pub fn shell_bytes(bytes: &[u8]) -> String {
    // Windows shells have no `$'...'` notation, so avoid it there except for control characters.
    let is_plain = |c: char| is_printable(c) || cfg!(windows) && !c.is_control();
    match str::from_utf8(bytes) {
        Ok(text) if text.chars().all(is_plain) => shell_word(text).into_owned(),
        _ => format!("$'{}'", bytes.escape_ascii()),
    }
}

/// The text as one word for a Unix shell or an environment file.
pub fn unix_word(text: &str) -> Cow<'_, str> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"/.:,_-=%+@".contains(&byte);
    if !text.is_empty() && text.bytes().all(is_plain) {
        return text.into();
    }
    format!("'{}'", text.replace('\'', r"'\''")).into()
}

/// The text as one word for PowerShell and cmd. Only PowerShell understands it if it has `$` or a
/// backtick.
fn windows_word(text: &str) -> Cow<'_, str> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"/\\.:_-=+".contains(&byte);
    if !text.is_empty() && text.bytes().all(is_plain) {
        return text.into();
    }
    // PowerShell treats typographic quotes as quotes, so they need escaping too.
    if text.contains(['$', '`', '\u{201c}', '\u{201d}', '\u{201e}']) {
        let mut word = text.to_owned();
        for quote in ["'", "\u{2018}", "\u{2019}", "\u{201a}", "\u{201b}"] {
            word = word.replace(quote, &quote.repeat(2));
        }
        return format!("'{word}'").into();
    }
    // Double a trailing backslash, because a single one would escape the closing quote.
    let end = if text.ends_with('\\') { "\\" } else { "" };
    format!("\"{}{end}\"", text.replace('"', "\"\"")).into()
}

/// Like [`printable`], but line breaks stay.
pub fn printable_lines(text: impl Into<String>) -> String {
    let text = text.into();
    if is_printable_ascii(text.as_bytes()) {
        return text;
    }
    text.split('\n').map(|line| printable(line.as_bytes())).collect::<Vec<_>>().join("\n")
}

/// Leaves out the middle of a message that quotes a very long line of input. The end stays, because
/// it has the rest of the sentence.
pub fn shortened(message: String) -> String {
    const MAX_LINE: usize = 1_500;
    const KEPT: usize = 200;
    if message.len() <= MAX_LINE {
        return message;
    }
    let shorten = |line: &str| {
        let end = line.char_indices().nth(KEPT).map(|(index, _)| index);
        let rest = line.char_indices().nth_back(KEPT).map(|(index, _)| index);
        match (end, rest) {
            (Some(end), Some(rest)) if end < rest && line.len() > MAX_LINE => {
                format!("{}…{}", line.split_at(end).0, line.split_at(rest).1)
            }
            _ => line.to_owned(),
        }
    };
    message.split_inclusive('\n').map(shorten).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_quoted_for_each_shell() {
        for (text, unix, windows) in [
            ("a/b:1", "a/b:1", "a/b:1"),
            ("", "''", "\"\""),
            ("a b", "'a b'", "\"a b\""),
            ("a,b", "a,b", "\"a,b\""),
            (r"C:\x.db", r"'C:\x.db'", r"C:\x.db"),
            (r"C:\my files\", r"'C:\my files\'", "\"C:\\my files\\\\\""),
            ("it's", r"'it'\''s'", "\"it's\""),
            ("say \"hi\"", "'say \"hi\"'", "\"say \"\"hi\"\"\""),
            ("$5 isn't", r"'$5 isn'\''t'", "'$5 isn''t'"),
        ] {
            assert_eq!(unix_word(text), unix);
            assert_eq!(windows_word(text), windows);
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
