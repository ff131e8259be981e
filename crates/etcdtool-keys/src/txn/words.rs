//! Splits lines into words like etcdctl does in transactions and interactive watches.

use super::{SyntaxError, parser::LineParser};

/// The maximum number of words in a line, and in a transaction. A short word needs about a hundred
/// times its size in memory, so a limit on the bytes is not enough.
pub(super) const MAX_WORDS: usize = 1_000_000;

/// Splits a line into words, which can have any bytes.
///
/// A word in double quotes is a Go string with escapes, one in single quotes has no escapes, and
/// any other word ends at white space. Quotes only count at the beginning of a word: `--lease="1f"`
/// and `it's` are words, and `a="b c"` is two. A closing quote ends the word: `"a"b` is two words.
///
/// An unclosed quote is an error; etcdctl ignores it.
pub fn split(line: &str) -> Result<Vec<Vec<u8>>, SyntaxError> {
    let mut parser = LineParser::new(line);
    let mut words = Vec::new();
    loop {
        parser.take_while(is_separator);
        words.push(match parser.peek() {
            None => return Ok(words),
            Some(_) if words.len() == MAX_WORDS => {
                return Err(parser.error(format!("the line has more than {MAX_WORDS} words")));
            }
            Some('"') => parser.quoted()?,
            Some('\'') => literal(&mut parser)?.into(),
            Some(_) => parser.take_while(|c| !is_separator(c)).into(),
        });
    }
}

/// Whether etcdctl's regular expression treats `c` as white space. Any other white space is part of
/// a word.
fn is_separator(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\n' | '\r' | '\x0c')
}

fn literal<'a>(parser: &mut LineParser<'a>) -> Result<&'a str, SyntaxError> {
    let start = *parser;
    parser.expect('\'')?;
    let word = parser.take_while(|c| c != '\'');
    parser.expect('\'').map_err(|_| start.error("this quote is never closed"))?;
    Ok(word)
}

#[cfg(test)]
mod tests {
    use etcdtool_client::base::golang::quote::quote;
    use proptest::prelude::*;

    use super::*;

    /// Lines, and the result of etcdctl's Argify.
    const LINES: &[(&str, &[&[u8]])] = &[
        (
            r#"put key1 "over \x01 \"it" --lease=1f"#,
            &[b"put", b"key1", b"over \x01 \"it", b"--lease=1f"],
        ),
        (r#"put 'a b' 'c"d'"#, &[b"put", b"a b", b"c\"d"]),
        (r#"put "it's" 'back\s'"#, &[b"put", b"it's", br"back\s"]),
        (r#"put --lease="ab" k"#, &[b"put", b"--lease=\"ab\"", b"k"]),
        (r#"put foo"bar it's"#, &[b"put", b"foo\"bar", b"it's"]),
        (r#"put --k="a b""#, &[b"put", b"--k=\"a", b"b\""]),
        (r#"put 'a'"b"c"#, &[b"put", b"a", b"b", b"c"]),
        (r#"put a"b"'c d'"#, &[b"put", b"a\"b\"'c", b"d'"]),
        (r#"put "" ''"#, &[b"put", b"", b""]),
        ("put\t\ta \x0c\r b ", &[b"put", b"a", b"b"]),
        ("a\x0bb a\u{a0}b", &[b"a\x0bb", b"a\xc2\xa0b"]),
        ("put `a b`", &[b"put", b"`a", b"b`"]),
        (
            r#"put "\u00e9\377\x00\a\b\f\n\r\t\v\\""#,
            &[b"put", b"\xc3\xa9\xff\0\x07\x08\x0c\n\r\t\x0b\\"],
        ),
        (r#"put \"a b\""#, &[b"put", b"\\\"a", b"b\\\""]),
        (r#"put "a\\" "b""#, &[b"put", b"a\\", b"b"]),
        (r"put a\ b", &[b"put", b"a\\", b"b"]),
        ("", &[]),
    ];

    #[test]
    fn words_are_the_same_as_in_etcdctl() {
        for (line, words) in LINES {
            let words = words.iter().map(|word| word.to_vec()).collect();
            assert_eq!(split(line), Ok(words), "{line}");
        }
    }

    #[test]
    fn errors_have_a_column() {
        let cases = [
            (r#"put é "abc"#, 7),
            ("put 'abc", 5),
            (r#"put a ""#, 7),
            (r#"put "a\""#, 5),
            (r#"put "a"" b"#, 8),
            (r#"put "\q" b"#, 6),
            (r#"put "é\400""#, 7),
        ];
        for (line, column) in cases {
            assert_eq!(split(line).map_err(|e| e.column), Err(column), "{line}");
        }
    }

    proptest! {
        #[test]
        fn quoted_words_are_read_back(words: Vec<Vec<u8>>) {
            let quoted: Vec<String> = words.iter().map(|word| quote(word)).collect();
            prop_assert_eq!(split(&quoted.join(" ")), Ok(words));
        }
    }
}
