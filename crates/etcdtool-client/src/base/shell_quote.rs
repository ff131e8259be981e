//! Quotes text as one word of a shell command.

use std::borrow::Cow;

use crate::base::golang::is_printable;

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
        // dash does not know this notation and would end the word at `\'`, so write a quote in hex.
        _ => format!("$'{}'", bytes.escape_ascii().to_string().replace(r"\'", r"\x27")),
    }
}

/// The text as one word for a Unix shell or an environment file.
pub fn unix_word(text: &str) -> Cow<'_, str> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"/.:,_-=%+@".contains(&byte);
    if !text.is_empty() && text.bytes().all(is_plain) {
        return text.into();
    }

    let mut word = String::from("'");
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        match (character, characters.peek()) {
            ('\'', _) => word.push_str(r"'\''"),
            // fish reads `\\` and `\'` as escapes even inside single quotes, so put this backslash
            // outside of them.
            ('\\', None | Some('\\' | '\'')) => word.push_str(r"'\\'"),
            _ => word.push(character),
        }
    }
    word.push('\'');
    word.into()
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
            (r"C:\my files\", r"'C:\my files'\\''", "\"C:\\my files\\\\\""),
            ("it's", r"'it'\''s'", "\"it's\""),
            ("say \"hi\"", "'say \"hi\"'", "\"say \"\"hi\"\"\""),
            ("$5 isn't", r"'$5 isn'\''t'", "'$5 isn''t'"),
        ] {
            assert_eq!(unix_word(text), unix);
            assert_eq!(windows_word(text), windows);
        }
    }
}
