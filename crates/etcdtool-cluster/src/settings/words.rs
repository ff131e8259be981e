//! Splits a text into words, even inside quotes, because a variable such as `DAEMON_ARGS` is split
//! where it is used.

const QUOTES: [char; 4] = ['"', '\'', '“', '”'];
/// Flags whose value matters to us, and which take one only after `=`.
const SWITCHES: [&str; 2] = ["force-new-cluster", "enable-v2"];

/// Returns the lines that have code, with their indexes and without comments.
pub(crate) fn code_lines(text: &str) -> Vec<(usize, String)> {
    let mut lines = Vec::new();
    let mut quote = None;
    for (index, line) in text.lines().enumerate().filter(|(_, line)| !is_comment(line)) {
        let code = without_comment(line, &mut quote).trim_end();
        lines.push((index, code.replace("\\\"", "\"").replace("\\t-", " -")));
    }
    lines
}

/// Splits lines at escaped line breaks, because a JSON string can hold a whole file.
fn embedded_lines(lines: &[(usize, String)]) -> Vec<(usize, &str)> {
    let mut parts = Vec::new();
    for (index, code) in lines {
        let mut rest = code.as_str();
        while let Some((part, later)) = rest.split_once("\\n")
            && code.contains(QUOTES)
        {
            if !is_comment(part) {
                parts.push((*index, part));
            }
            rest = later;
        }
        parts.push((*index, rest));
    }
    parts
}

fn is_comment(line: &str) -> bool {
    let line = line.trim();
    line.is_empty() || (line.starts_with(['#', ';']) && !line.starts_with(";;"))
}

/// Cuts the line at a `#` outside words and quotes. `quote` carries an open quote to the next line.
fn without_comment<'a>(line: &'a str, quote: &mut Option<char>) -> &'a str {
    let mut before = ' ';
    for (offset, character) in line.char_indices() {
        let (code, rest) = line.split_at(offset);
        match character {
            '#' if quote.is_none() && before.is_whitespace() => return code,
            _ if before == '\\' => {}
            _ if *quote == Some(character) => *quote = None,
            '"' | '\'' if quote.is_none() => {
                // A lone quote may be an apostrophe, so it counts only where a string can continue.
                let is_paired = rest.matches(character).nth(1).is_some();
                if is_paired || before == '=' || line.ends_with('\\') {
                    *quote = Some(character);
                }
            }
            _ => {}
        }
        before = character;
    }
    line
}

/// A brace, or a run of letters, digits, `_` and `-`, with the rest of its line.
pub(super) struct Word<'a> {
    pub before: &'a str,
    pub text: &'a str,
    pub after: &'a str,
    pub line: usize,
    next_line: &'a str,
}

pub(super) fn words(lines: &[(usize, String)]) -> Vec<Word<'_>> {
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '-';
    let lines = embedded_lines(lines);
    let mut words = Vec::new();
    for (index, (line, code)) in lines.iter().enumerate() {
        let next_line = lines.get(index + 1).map_or("", |(_, code)| code);
        let mut rest = *code;
        while let Some(gap) = rest.find(|c| is_in_name(c) || c == '{' || c == '}') {
            let (before, tail) = code.split_at(code.len() - rest.len() + gap);
            let length = tail.find(|c| !is_in_name(c)).unwrap_or(tail.len()).max(1);
            let (mut text, after) = tail.split_at(length);
            // In `${NAME:-DEFAULT}`, the dash is not part of the default.
            if before.ends_with(':') {
                text = text.trim_prefix('-');
            }
            words.push(Word { before, text, after, line: *line, next_line });
            rest = after;
        }
    }
    words
}

impl<'a> Word<'a> {
    /// Whether the word is not part of a longer one, such as a path or a search pattern.
    pub(super) fn stands_alone(&self) -> bool {
        let is_gap = |c: char| c.is_whitespace() || QUOTES.contains(&c) || "=:,;&`{}>".contains(c);
        let begins = self.before.chars().next_back().is_none_or(|c| is_gap(c) || "([+".contains(c));
        let ends = match self.after.chars().next() {
            Some('|') => self.before.matches(QUOTES).count().is_multiple_of(2),
            Some('\\') => self.after == "\\",
            next => next.is_none_or(|c| is_gap(c) || ")]<".contains(c)),
        };
        begins && ends
    }

    /// The text before the word, without the indentation, list markers and quotes next to it.
    pub(super) fn lead(&self) -> &'a str {
        self.before.trim_end_matches([' ', '\t', '-', '"', '\''])
    }

    pub(super) fn is_list_marker(&self) -> bool {
        self.text == "-" && self.lead().is_empty()
    }

    /// Whether the word is a whole list item and names a variable, as in `- ETCD_NAME`.
    pub(super) fn is_listed_variable(&self) -> bool {
        let before = self.before.trim_end_matches(QUOTES).trim();
        let after = self.after.trim_start_matches(QUOTES).trim();
        self.text.starts_with("ETCD_")
            && (before == "-" || before.ends_with(['[', ',']))
            && (after.is_empty() || after.starts_with([']', ',']))
    }

    /// The text after the colon, if the word is a key. k3s appends `+` to extend a list.
    pub(super) fn after_key(&self) -> Option<&'a str> {
        let rest = self.after.trim_start_matches(['+', '"', '\'', ' ']).strip_prefix(':')?;
        let is_key =
            rest.is_empty() || rest.starts_with([' ', '\t']) || self.after.starts_with('"');
        is_key.then_some(rest.trim_start())
    }

    /// The value after `=`, after a key's colon, or in the next word.
    pub(super) fn value(&self) -> Option<&'a str> {
        if let Some(rest) = self.after.trim_start().strip_prefix('=') {
            let rest = if rest == "\\" { self.next_line } else { rest };
            // systemd allows blanks around `=`, but in a command line, a blank ends the value.
            let is_padded = self.after.starts_with(' ') || self.before.trim().is_empty();
            let is_variable = self.text.starts_with("ETCD_");
            return Some(first_value(if is_padded && is_variable { rest.trim() } else { rest }));
        }

        let next_line = self.next_line.trim_start();
        if let Some(mut rest) = self.after_key() {
            // Skip a YAML anchor or tag, because it is not part of the value.
            if rest.starts_with(['&', '!']) {
                rest = rest.split_once(' ').unwrap_or_default().1.trim_start();
            }
            if !rest.is_empty() && !rest.starts_with(['>', '|']) {
                return Some(first_value(rest));
            }
            let is_nested = self.next_line.len() - next_line.len() > self.before.len();
            return is_nested.then(|| first_value(next_line));
        }

        let rest = self.after.trim_start_matches(QUOTES).trim_start_matches([',', ' ', '\t', '\\']);
        let rest = if rest.is_empty() { next_line.trim_start_matches("- ") } else { rest };
        let value = first_value(rest);
        let is_missing = value.starts_with('-') || (value.is_empty() && !rest.starts_with(QUOTES));
        let is_switch =
            self.text.starts_with('-') && SWITCHES.contains(&self.text.trim_matches('-'));
        if is_missing || is_switch || self.is_listed_variable() { None } else { Some(value) }
    }
}

/// Returns the value at the start of the text, without quotes and without the punctuation after it.
pub(super) fn first_value(text: &str) -> &str {
    if text.starts_with(QUOTES) {
        let quoted = text.trim_start_matches(QUOTES);
        // In `"--name=", …`, the quote closes a string, so the value is empty.
        let is_closing = quoted.starts_with([' ', '\t', ',', ';', ']', '}', ')', '\\']);
        return if is_closing { "" } else { quoted.split(QUOTES).next().unwrap_or_default() };
    }

    let is_end = |c: char| c.is_whitespace() || QUOTES.contains(&c) || ";&|>".contains(c);
    let word = text.split(is_end).next().unwrap_or_default();
    word.split(",-").next().unwrap_or_default().trim_end_matches([',', ']', '}', ')', '\\'])
}
