//! Decides which words of a line are flags, their values, and arguments, as clap does. Unlike clap,
//! it also reads wrong and unfinished lines, and reports each occurrence of a flag.

use std::ffi::OsString;

use clap::{Arg, ArgAction, Command};

use crate::commands::shared::line::needs_value;

/// A word of the line, or a flag together with its value. A group such as `-qo json` stands for its
/// last flag, because the others are switches.
pub(in crate::cli) enum Word<'a> {
    /// The index of a command's name or of a positional argument.
    Argument(usize),
    /// `--`, after which all words are arguments.
    Separator,
    WithValue(GivenFlag<'a>),
    WithoutValue(&'a Arg),
    /// The name of an unknown flag that ends its word, so that the next word may be its value.
    Unknown(String),
    /// An unknown flag with more text in its word, as in `--name=a` and `-na`.
    UnknownWithValue,
}

/// One occurrence of a flag with its value. It has no `Debug`, because the value can be a secret.
pub(in crate::cli) struct GivenFlag<'a> {
    pub(in crate::cli) flag: &'a Arg,
    pub(in crate::cli) value: &'a [u8],
    /// Whether the value is a word of its own, instead of being joined to the flag.
    pub(in crate::cli) is_separate: bool,
}

/// Classifies the words. `find` looks up a flag by its name, including the dashes.
pub(in crate::cli) fn classify<'a>(
    words: &'a [OsString],
    find: impl Fn(&str) -> Option<&'a Arg>,
) -> impl Iterator<Item = Word<'a>> {
    let mut words = words.iter().map(|word| word.as_encoded_bytes()).enumerate().peekable();
    let mut has_flags = true;
    std::iter::from_fn(move || {
        let (index, word) = words.next()?;
        if !has_flags || !is_flag(word) {
            return Some(Word::Argument(index));
        }
        if word == b"--" {
            has_flags = false;
            return Some(Word::Separator);
        }

        let (name, mut value) = split_long(word).or_else(|| split_short(word, &find))?;
        let Some(flag) = find(&name) else {
            return Some(if value.is_some() {
                Word::UnknownWithValue
            } else {
                Word::Unknown(name)
            });
        };
        let is_separate = value.is_none() && takes_value(flag);
        if is_separate {
            let next = words.next_if(|(_, next)| needs_value(flag) || !is_flag(next));
            value = next.map(|(_, next)| next);
        }
        Some(match value {
            Some(value) => Word::WithValue(GivenFlag { flag, value, is_separate }),
            None => Word::WithoutValue(flag),
        })
    })
}

/// Splits a word such as `--prefix` or `--prefix=a` into the flag's name and the joined value.
pub(in crate::cli) fn split_long(word: &[u8]) -> Option<(String, Option<&[u8]>)> {
    let mut parts = word.splitn(2, |byte| *byte == b'=');
    let name = parts.next().filter(|name| name.starts_with(b"--"))?;
    Some((String::from_utf8_lossy(name).into_owned(), parts.next()))
}

/// Splits a word such as `-qfFILE` into the last flag's name and the joined value.
fn split_short<'a>(
    word: &'a [u8],
    find: impl Fn(&str) -> Option<&'a Arg>,
) -> Option<(String, Option<&'a [u8]>)> {
    let mut letters = word.strip_prefix(b"-")?;
    loop {
        let (letter, rest) = letters.split_first()?;
        let name = format!("-{}", char::from(*letter));
        if rest.is_empty() || find(&name).is_none_or(takes_value) {
            let value = rest.trim_prefix(b"=");
            return Some((name, (!rest.is_empty()).then_some(value)));
        }
        letters = rest;
    }
}

fn is_flag(word: &[u8]) -> bool {
    word.starts_with(b"-") && word != b"-"
}

/// Looks up one of the command's flags by its name, including the dashes.
pub(in crate::cli) fn find<'a>(command: &'a Command, flag: &str) -> Option<&'a Arg> {
    let is_it = |argument: &&Arg| match flag.strip_prefix("--") {
        Some(long) => {
            let aliases = argument.get_all_aliases().unwrap_or_default();
            argument.get_long() == Some(long) || aliases.contains(&long)
        }
        None => argument.get_short().is_some() && argument.get_short() == flag.chars().nth(1),
    };
    command.get_arguments().find(is_it)
}

/// Whether the next word can be the flag's value.
pub(in crate::cli) fn takes_value(argument: &Arg) -> bool {
    matches!(argument.get_action(), ArgAction::Set | ArgAction::Append)
        && !argument.is_require_equals_set()
}
