//! Formats YAML names and values. Implemented here, so that files kept in Git do not change when a
//! library changes its style.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// A name or value in one line, with quotes only if it needs them.
pub fn inline(bytes: &[u8]) -> String {
    match str::from_utf8(bytes) {
        Err(_) => format!("!!binary {}", STANDARD.encode(bytes)),
        Ok(text) if is_plain(text) => text.to_owned(),
        Ok(text) if text.contains('"') && !text.contains(needs_escape) => {
            format!("'{}'", text.replace('\'', "''"))
        }
        Ok(text) => {
            let escaped = text.chars().map(|character| match character {
                '"' | '\\' => format!("\\{character}"),
                '\n' => "\\n".to_owned(),
                _ if needs_escape(character) => format!("\\u{:04x}", u32::from(character)),
                _ => character.to_string(),
            });
            format!("\"{}\"", escaped.collect::<String>())
        }
    }
}

/// Formats a value. Multi-line text becomes a block with this indentation, so that Git can diff it
/// line by line.
pub(super) fn value(bytes: &[u8], indent: &str) -> String {
    let text = str::from_utf8(bytes).unwrap_or_default();
    // Leave `true` and `false` unquoted only as values. As names they need quotes, because Python
    // treats `true` and `1` as one name.
    if matches!(text, "true" | "false") {
        return text.to_owned();
    }
    let (body, header) = match text.strip_suffix('\n') {
        Some(body) => (body, "|"),
        None => (text, "|-"),
    };
    // Avoid a block if whitespace could get lost: editors strip it at line ends, and YAML
    // interprets it around a block.
    let is_block = body.contains('\n')
        && body.trim() == body
        && !body.contains(" \n")
        && !body.contains(|it| it != '\n' && needs_escape(it));
    if !is_block {
        return inline(bytes);
    }
    let lines = body.split('\n').map(|line| match line {
        "" => "\n".to_owned(),
        line => format!("\n{indent}{line}"),
    });
    format!("{header}{}", lines.collect::<String>())
}

fn is_plain(text: &str) -> bool {
    let is_safe = |it: char| it.is_alphanumeric() || "_./-:@+=, ".contains(it);
    text.starts_with(|it: char| it.is_alphanumeric() || matches!(it, '_' | '/'))
        && text.chars().all(is_safe)
        && !text.ends_with([' ', ':'])
        && !text.contains(": ")
        && !text.starts_with("//")
        && !may_be_rewritten(text)
}

/// Whether YAML 1.1 or 1.2 may parse the text as a boolean, null, number or time, which other
/// programs could then reformat.
fn may_be_rewritten(text: &str) -> bool {
    const WORDS: [&str; 9] = ["y", "n", "yes", "no", "on", "off", "true", "false", "null"];
    /// Longer numbers get rounded by programs that store all numbers as floats.
    const EXACT_DIGITS: usize = 15;
    if !text.starts_with(|it: char| it.is_ascii_digit()) {
        return WORDS.iter().any(|word| text.eq_ignore_ascii_case(word));
    }
    if text.bytes().all(|it| it.is_ascii_digit()) {
        return text.len() > EXACT_DIGITS || text.starts_with('0') && text != "0";
    }
    matches!(text.as_bytes(), [b'0', b'b' | b'B' | b'o' | b'O' | b'x' | b'X', ..])
        || text.chars().all(|it| it.is_ascii_digit() || "_.,:+- eEtTZ".contains(it))
}

fn needs_escape(character: char) -> bool {
    character.is_control()
        || matches!(character, '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}
