//! Lists the flags with a value in a line that clap has accepted. clap's own result has only the
//! last value of each flag.

use std::ffi::OsString;

use clap::{Arg, Command as Grammar};

use crate::cli::placement::{find, takes_value};

/// One occurrence of a flag with its value. It has no `Debug`, because the value can be a secret.
pub(super) struct GivenFlag<'a> {
    pub(super) flag: &'a Arg,
    pub(super) value: &'a [u8],
    /// Whether the value is a word of its own, instead of being joined to the flag.
    pub(super) is_separate: bool,
}

/// The flags with a value, up to `--` or the user's own command. `path` is the program, followed by
/// the commands that the line names.
pub(super) fn given_flags<'a>(path: &[&'a Grammar], words: &'a [OsString]) -> Vec<GivenFlag<'a>> {
    let mut given = Vec::new();
    let mut path = path.iter();
    let Some(mut command) = path.next() else {
        return given;
    };

    let mut words = words.iter().skip(1).map(|word| word.as_encoded_bytes()).peekable();
    while let Some(word) = words.next() {
        if word == b"--" {
            break;
        }
        if !is_flag(word) {
            command = path.next().unwrap_or(command);
            continue;
        }

        let Some((flag, joined)) = flag_with_value(command, word) else {
            continue;
        };
        if takes_rest_of_line(flag) {
            break;
        }
        if let Some(value) = joined {
            given.push(GivenFlag { flag, value, is_separate: false });
        } else if let Some(value) =
            words.next_if(|it| flag.is_allow_hyphen_values_set() || !is_flag(it))
        {
            given.push(GivenFlag { flag, value, is_separate: true });
        }
    }
    given
}

/// The command's flag that a word such as `--prefix` or `--prefix=a` names, and the joined value.
pub(super) fn long_flag<'a>(
    command: &'a Grammar,
    word: &'a [u8],
) -> Option<(&'a Arg, Option<&'a [u8]>)> {
    let mut parts = word.splitn(2, |byte| *byte == b'=');
    let name = str::from_utf8(parts.next()?).ok()?;
    if !name.starts_with("--") {
        return None;
    }
    Some((find(command, name)?, parts.next()))
}

fn is_flag(word: &[u8]) -> bool {
    word.starts_with(b"-") && word != b"-"
}

/// The flag of this word that takes a value, and the value if the word has it too, as in `-qfFILE`.
fn flag_with_value<'a>(
    command: &'a Grammar,
    word: &'a [u8],
) -> Option<(&'a Arg, Option<&'a [u8]>)> {
    if word.starts_with(b"--") {
        return long_flag(command, word).filter(|(flag, _)| takes_value(flag));
    }

    let mut letters = word.strip_prefix(b"-")?;
    while let Some((letter, rest)) = letters.split_first() {
        let flag = find(command, &format!("-{}", char::from(*letter)))?;
        if takes_value(flag) {
            let value = rest.strip_prefix(b"=").unwrap_or(rest);
            return Some((flag, (!rest.is_empty()).then_some(value)));
        }
        letters = rest;
    }
    None
}

/// Whether all further words are the user's own command, as after `elect --exec`.
fn takes_rest_of_line(flag: &Arg) -> bool {
    let takes_many = flag.get_num_args().is_some_and(|count| count.max_values() > 1);
    takes_many && flag.is_allow_hyphen_values_set()
}
