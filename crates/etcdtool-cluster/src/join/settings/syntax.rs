//! The syntaxes in which a file can hold a setting, and the parsing of a single line.

use etcdtool_client::base::yaml;

/// One occurrence of a setting in the file.
pub(super) struct Occurrence<'a> {
    pub line: usize,
    pub value: &'a str,
    pub syntax: Syntax,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    Flag,
    Variable,
    /// `ETCD_NAME: value`, as in a Compose file.
    VariableInYaml,
    /// `name: ETCD_NAME`, as in a pod's `env`, with the value on the next line or in the same
    /// braces.
    NamedVariable,
    Yaml,
}

impl Occurrence<'_> {
    /// Whether the setting is certainly off. An empty value proves nothing for a flag, which needs
    /// no value, or for a pod's variable, whose value may be elsewhere.
    pub(super) fn is_off(&self) -> bool {
        let is_off_if_empty = !matches!(self.syntax, Syntax::Flag | Syntax::NamedVariable);
        is_false(self.value) || (self.value.is_empty() && is_off_if_empty)
    }

    /// Whether the value is used as written, with nothing for a shell or systemd to expand.
    pub(super) fn is_literal(&self) -> bool {
        !self.value.contains(['$', '%', '`'])
    }
}

impl Syntax {
    /// Writes a setting with its value in this syntax.
    pub(super) fn setting(self, flag: &str, value: &str) -> String {
        match self {
            Self::Flag => format!("--{flag}={value}"),
            Self::Variable => format!("{}={value}", variable(flag)),
            Self::VariableInYaml => format!("{}: {value}", variable(flag)),
            Self::NamedVariable => format!("{{name: {}, value: \"{value}\"}}", variable(flag)),
            Self::Yaml => format!("{flag}: {value}"),
        }
    }
}

pub(super) fn is_false(value: &str) -> bool {
    value == "0" || yaml::boolean(value.as_bytes()) == Some(false)
}

pub(super) fn variable(flag: &str) -> String {
    format!("ETCD_{}", flag.to_uppercase().replace('-', "_"))
}

pub(super) fn is_comment(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with(['#', ';'])
}

/// The name of the variable that a line sets; `None` unless the line is a simple assignment.
pub(super) fn assignment(line: &str) -> Option<&str> {
    let (left, value) = line.split_once('=')?;
    let name = left.trim().trim_start_matches("export ").trim_start();
    let is_name =
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    if !is_name {
        return None;
    }
    // Reject a value that continues on the next line: it has an open quote or ends with a
    // backslash, so splitting fails.
    let words = shlex::split(value.trim_end())?;
    let extra_words = words.get(1..).unwrap_or_default();
    // An edit replaces the whole line of an etcd variable, so it would lose any word after the
    // value. Other variables may hold several words, such as flags, but no second assignment.
    let would_lose_words = name.starts_with("ETCD_") && !extra_words.is_empty();
    let has_second_assignment =
        extra_words.iter().any(|word| word.contains('=') && !word.starts_with('-'));
    if would_lose_words || has_second_assignment {
        return None;
    }
    Some(name)
}

/// Cuts the line at a `#` that follows a blank and is outside quotes.
pub(super) fn without_comment(line: &str) -> &str {
    let is_continued = line.trim_end().ends_with('\\');
    let mut open_quote = None;
    for (index, character) in line.char_indices() {
        let (before, rest) = line.split_at(index);
        match (open_quote, character) {
            (Some('"'), '"') if before.ends_with('\\') => {}
            (Some(quote), _) if character == quote => open_quote = None,
            // Open a quote only if it closes on this line or the line continues. Otherwise it is an
            // apostrophe, or ends an earlier line's string.
            (None, '"' | '\'') if is_continued || rest.matches(character).nth(1).is_some() => {
                open_quote = Some(character);
            }
            (None, '#') if before.ends_with([' ', '\t']) => return before.trim_end(),
            _ => {}
        }
    }
    line
}

/// Returns the first word, without surrounding quotes or trailing commas, closing brackets and
/// backslashes.
pub(super) fn first_word(text: &str) -> &str {
    let text = text.trim_start_matches(['"', '\'']);
    text.split(|c: char| c.is_whitespace() || c == '"' || c == '\'')
        .next()
        .unwrap_or_default()
        .trim_end_matches([',', ']', '}', '\\'])
}
