//! Writes a setting in each syntax, and recognizes the lines that can be edited.

use crate::settings::Syntax;

impl Syntax {
    /// Writes a setting with its value in this syntax.
    pub(super) fn setting(self, flag: &str, value: &str) -> String {
        match self {
            Self::Flag | Self::Passed => format!("--{flag}={value}"),
            Self::Variable | Self::ListedVariable => format!("{}={value}", variable(flag)),
            Self::VariableInYaml => format!("{}: {value}", variable(flag)),
            Self::NamedVariable => format!("{{name: {}, value: \"{value}\"}}", variable(flag)),
            Self::ConfigKey => format!("{flag}: {value}"),
        }
    }
}

pub(super) fn variable(flag: &str) -> String {
    format!("ETCD_{}", flag.to_uppercase().replace('-', "_"))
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
