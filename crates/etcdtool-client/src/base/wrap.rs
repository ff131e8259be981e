//! Breaks sentences between words. Text in backticks or single quotes is a command or a key, and
//! stays whole, as does each command of a `Message`.

use std::ops::Range;

use unicode_width::UnicodeWidthStr;

const QUOTES: [char; 2] = ['`', '\''];
/// Maximum width of a label, such as `critical:`, for continuation lines to be aligned after it.
const MAX_LABEL: usize = 9;

/// Breaks a paragraph into lines of at most `width` columns. A longer word or command has a line of
/// its own.
pub fn wrap(text: &str, width: usize) -> Vec<String> {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if text.is_empty() {
        return Vec::new();
    }
    fill(words(&text), width, 0)
}

/// Like [`Rendered::wrap`], for a text whose commands are marked only by backticks.
pub fn wrap_message(message: &str, width: usize) -> String {
    Rendered::from(message).wrap(width)
}

/// The text of a message as it is printed, with the byte ranges of its commands.
#[derive(Debug)]
pub struct Rendered {
    pub(super) text: String,
    pub(super) commands: Vec<Range<usize>>,
}

impl From<&str> for Rendered {
    fn from(text: &str) -> Self {
        Self { text: text.to_owned(), commands: Vec::new() }
    }
}

impl Rendered {
    /// Breaks each line, with a hanging indent. Indented lines below the first are quotations or
    /// shell steps, and stay.
    pub fn wrap(&self, width: usize) -> String {
        let masked = self.masked();
        let mut lines = Vec::new();
        for (line, masked) in self.text.split('\n').zip(masked.split('\n')) {
            if !lines.is_empty() && line.starts_with(' ') {
                lines.push(line.to_owned());
                continue;
            }
            let mut rest = line;
            let unmasked = words(masked).into_iter().filter_map(|masked_word| {
                let word;
                (word, rest) = rest.split_at_checked(masked_word.len())?;
                Some(word)
            });
            lines.extend(fill(unmasked, width, hanging_indent(line)));
        }
        lines.join("\n")
    }

    /// The text with a letter for each space and quote in a command, so that [`words`] takes the
    /// command as one word. All byte offsets stay the same.
    fn masked(&self) -> String {
        let mask = |(index, c): (usize, char)| {
            let is_special = c == ' ' || QUOTES.contains(&c);
            if is_special && self.commands.iter().any(|it| it.contains(&index)) { 'x' } else { c }
        };
        self.text.char_indices().map(mask).collect()
    }
}

/// The indent for continuation lines: the column after the line's label, or else the line's own
/// indent plus two.
fn hanging_indent(line: &str) -> usize {
    let text = line.trim_start();
    let label = text
        .split_once(' ')
        .map(|(word, _)| word)
        .filter(|it| it.ends_with(':') && it.width() <= MAX_LABEL);
    line.len() - text.len() + label.map_or(2, |it| it.width() + 1)
}

/// Splits a line into unbreakable parts, each with its trailing space.
pub fn words(line: &str) -> Vec<&str> {
    let last_quotes = QUOTES.map(|quote| (quote, line.rfind(quote)));
    let mut open = None;
    let mut previous = ' ';
    let mut start = 0;
    let mut words = Vec::new();
    let mut characters = line.char_indices().peekable();
    while let Some((index, c)) = characters.next() {
        // An apostrophe within a word neither opens nor closes a quotation.
        let ends_word = characters.peek().is_none_or(|it| !it.1.is_alphanumeric());
        let is_closed_later = |it: &(char, Option<usize>)| it.0 == c && it.1 > Some(index);
        match open {
            Some(quote) if c == quote && ends_word => open = None,
            None if c == ' ' => {
                words.extend(line.get(start..=index));
                start = index + 1;
            }
            None if !previous.is_alphanumeric() && last_quotes.iter().any(is_closed_later) => {
                open = Some(c);
            }
            _ => {}
        }
        previous = c;
    }
    words.extend(line.get(start..));
    words
}

/// Fills lines with words, each of which includes its trailing space. Returns at least one line;
/// later lines get `indent`.
pub fn fill<'a>(
    words: impl IntoIterator<Item = &'a str>,
    width: usize,
    indent: usize,
) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();
    let mut used = 0;
    for word in words {
        let needed = word.trim_end().width();
        if needed > 0 && used + needed > width && !line.trim_start().is_empty() {
            lines.push(line.trim_end().to_owned());
            // Reduce the indent if a long word or command fits only that way.
            used = width.checked_sub(needed).unwrap_or(indent).min(indent);
            line = " ".repeat(used);
        }
        line += word;
        used += word.width();
    }
    lines.push(line);
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_and_keys_stay_whole() {
        for (message, wrapped) in [
            ("one two three four", "one two\n  three four"),
            ("hint: run `a b c` now", "hint: run\n     `a b c`\n      now"),
            ("run `a long command`; go", "run\n  `a long command`;\n  go"),
            ("it's a 'my  key' isn't", "it's a\n  'my  key'\n  isn't"),
            ("a lone ` is a word", "a lone ` is\n  a word"),
            ("see:\n  a b c d e f g h\n", "see:\n  a b c d e f g h\n"),
            ("界界界 界界界 [y/N] ", "界界界\n  界界界\n  [y/N] "),
        ] {
            assert_eq!(wrap_message(message, 12), wrapped);
        }
    }
}
