//! JSON as text. Only the white space between tokens changes: the order of fields, duplicates,
//! numbers and escapes stay.

use std::iter;

use etcdtool_keys::records::syntax::Syntax;

const INDENT: &str = "  ";
/// Limits the indentation, whose size grows with the square of the depth.
const MAX_DEPTH: usize = 64;

/// The kind of a token, which selects its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token {
    /// The name of a field, with its quotes.
    Name,
    String,
    /// A number, `true`, `false` or `null`.
    Literal,
    /// A bracket, a brace, a comma or a colon.
    Punctuation,
    Space,
}

/// Splits any text into tokens, which together are the text. Only white space spans lines in JSON,
/// so each line can also be split on its own.
pub fn tokens(text: &str) -> impl Iterator<Item = (Token, &str)> {
    let mut rest = text;
    iter::from_fn(move || {
        let until = |ends: fn(char) -> bool| rest.find(ends).unwrap_or(rest.len());
        let (token, length) = match rest.chars().next()? {
            '"' => (Token::String, string_length(rest)),
            first if is_punctuation(first) => (Token::Punctuation, 1),
            first if is_space(first) => (Token::Space, until(|it| !is_space(it))),
            _ => (Token::Literal, until(|it| it == '"' || is_space(it) || is_punctuation(it))),
        };
        let (text, after) = rest.split_at_checked(length)?;
        rest = after;
        let is_name = token == Token::String && after.trim_start_matches(is_space).starts_with(':');
        Some((if is_name { Token::Name } else { token }, text))
    })
}

fn is_space(character: char) -> bool {
    matches!(character, ' ' | '\t' | '\n' | '\r')
}

fn is_punctuation(character: char) -> bool {
    matches!(character, '{' | '}' | '[' | ']' | ',' | ':')
}

/// The length of the string at the start of the text, with its quotes. An open string ends with the
/// text.
fn string_length(text: &str) -> usize {
    let mut bytes = text.bytes().enumerate().skip(1);
    while let Some((index, byte)) = bytes.next() {
        match byte {
            b'"' => return index + 1,
            b'\\' => drop(bytes.next()),
            _ => {}
        }
    }
    text.len()
}

/// The tokens without white space, if the text is a valid object or array.
fn document(text: &str) -> Option<impl Iterator<Item = &str>> {
    let is_valid = text.trim_start().starts_with(['{', '[']) && Syntax::Json.check(text).is_ok();
    let tokens = tokens(text).filter(|(token, _)| *token != Token::Space);
    is_valid.then(|| tokens.map(|(_, text)| text))
}

/// Pretty-prints an object or array, without a final line break. Returns `None` for other text, and
/// for JSON that is nested too deeply.
pub fn indented(text: &str) -> Option<String> {
    let mut out = String::new();
    let mut depth = 0_usize;
    let mut previous = "";
    for token in document(text)? {
        let has_opened = matches!(previous, "{" | "[");
        let closes = matches!(token, "}" | "]");
        depth = (depth + usize::from(has_opened)).checked_sub(usize::from(closes))?;
        if depth > MAX_DEPTH {
            return None;
        }
        // An empty object or array stays in its line.
        if has_opened != closes || previous == "," {
            out.push('\n');
            out.extend(iter::repeat_n(INDENT, depth));
        } else if previous == ":" {
            out.push(' ');
        }
        out += token;
        previous = token;
    }
    Some(out)
}

/// A style of single-line JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OneLine {
    /// A space after each comma and colon, as Python writes by default.
    has_spaces: bool,
    /// A line break at the end, as Go's encoder and `jq -c` write.
    has_line_break: bool,
}

impl OneLine {
    /// Detects the style that reproduces the text byte for byte, if there is one.
    pub fn of(text: &str) -> Option<Self> {
        let form = Self {
            has_spaces: tokens(text).any(|token| token == (Token::Space, " ")),
            has_line_break: text.ends_with('\n'),
        };
        (form.compact(text)? == text).then_some(form)
    }

    /// Writes an object or array on one line in this style. Returns `None` for other text.
    pub fn compact(self, text: &str) -> Option<String> {
        let mut out = String::new();
        for token in document(text)? {
            out += token;
            if self.has_spaces && matches!(token, "," | ":") {
                out.push(' ');
            }
        }
        if self.has_line_break {
            out.push('\n');
        }
        Some(out)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_white_space_changes() {
        let text = r#"{"b":1.10,"b":[1E400,{},[]],"é\u00e9":"\\\", :{"}"#;
        let expected = r#"{
  "b": 1.10,
  "b": [
    1E400,
    {},
    []
  ],
  "é\u00e9": "\\\", :{"
}"#;
        assert_eq!(indented(text).unwrap(), expected);
        for text in [text, "{\"a\": [1, 2]}", "[1,2]\n", "{}"] {
            let compact = OneLine::of(text).unwrap().compact(&indented(text).unwrap());
            assert_eq!(compact.unwrap(), text);
        }
    }

    #[test]
    fn other_text_is_left_alone() {
        for text in ["", "1", "\"a\"", "{a}", "[1 2]", "{} {}", "[1,]"] {
            assert_eq!((indented(text), OneLine::of(text)), (None, None), "{text}");
        }
        for text in ["{\"a\": 1,\"b\":2}", " []", "[\n1]", "[]\r\n"] {
            assert_eq!(OneLine::of(text), None, "{text}");
        }
        assert_eq!(indented(&("[".repeat(999) + &"]".repeat(999))), None);
    }

    #[test]
    fn tokens_cover_any_text() {
        use Token::{Literal, Name, Punctuation, Space, String};
        let line = r#"  "a": ["b",é"open\"#;
        let (kinds, texts): (Vec<_>, Vec<_>) = tokens(line).unzip();
        assert_eq!(texts.concat(), line);
        let mark = Punctuation;
        let expected = [Space, Name, mark, Space, mark, String, mark, Literal, String];
        assert_eq!(kinds, expected);
    }
}
