//! Reproduces the errors of etcdctl and its parser, cobra, for a line that clap rejects. They match
//! word for word, for scripts.

use clap::error::{ContextKind, ContextValue, Error, ErrorKind};
use etcdtool_client::base::golang::integer;
use etcdtool_client::base::golang::quote::quote;

/// Errors for a wrong number of arguments.
const ARGUMENT_COUNTS: &str = include_str!("argument_counts.txt");
/// The commands of etcdctl and etcdutl whose arguments are counted by cobra.
const COUNTED_BY_COBRA: [&str; 2] = ["completion", "hashkv"];
/// Flags whose values etcdctl checks itself.
const CHECKED: &[(&str, &str)] = &[
    ("--order", "bad sort order {}"),
    ("--sort-by", "bad sort target {}"),
    ("--load", "unknown load option {}"),
    ("--consistency", "unknown consistency flag \"{}\""),
];
/// Numbers that etcdctl parses itself, with their base.
const NUMBERS: &[(&str, u32, &str)] = &[
    ("--lease", 16, "bad lease ID ({}), expecting ID in Hex"),
    ("<LEASE_ID>", 16, "bad lease ID arg ({}), expecting ID in Hex"),
    ("<TTL>", 10, "bad TTL ({})"),
];
/// Switches with a short form, as cobra names them.
const SHORT: &[(&str, &str)] =
    &[("--interactive", "-i, --interactive"), ("--listen", "-l, --listen")];
/// Errors for mutually exclusive arguments. The first entry whose name appears in clap's message is
/// used.
const EXCLUSIVE: &[(&str, &str)] = &[
    (
        "RANGE_END",
        "too many arguments, only accept one argument when `--prefix` or `--from-key` is set",
    ),
    ("--keys-only", "`--keys-only` and `--count-only` cannot be set at the same time, choose one"),
    ("--ignore-value", "put command needs only 1 argument when 'ignore-value' is set"),
    ("--from-key", "`--prefix` and `--from-key` cannot be set at the same time, choose one"),
];

/// etcdctl's message for this clap error, if it has one.
pub(super) fn message(error: &Error, words: &[String]) -> Option<String> {
    let command = command(error);
    let argument = text(error, ContextKind::InvalidArg);
    match error.kind() {
        ErrorKind::MissingRequiredArgument if COUNTED_BY_COBRA.contains(&command.as_str()) => {
            Some("accepts 1 arg(s), received 0".to_owned())
        }
        ErrorKind::UnknownArgument if is_counted_by_cobra(error) => {
            let arguments = words.iter().skip_while(|word| **word != command).skip(1);
            let count = arguments.filter(|word| !word.starts_with('-')).count();
            Some(format!("accepts 1 arg(s), received {count}"))
        }
        ErrorKind::UnknownArgument => unknown_argument(&command, &argument?, words),
        ErrorKind::InvalidSubcommand => {
            let name = quote(text(error, ContextKind::InvalidSubcommand)?.as_bytes());
            Some(format!("unknown command {name} for \"etcdctl\""))
        }
        ErrorKind::MissingRequiredArgument => too_few_arguments(&command).map(str::to_owned),
        ErrorKind::ArgumentConflict => {
            let rendered = error.to_string();
            let message =
                rendered.lines().take_while(|line| !line.is_empty()).collect::<Vec<_>>().join(" ");
            let (_, text) = EXCLUSIVE.iter().find(|(name, _)| message.contains(name))?;
            Some((*text).to_owned())
        }
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => {
            invalid_value(error, &argument?, words)
        }
        _ => None,
    }
}

/// The errors for too few and for too many arguments.
fn argument_counts(command: &str) -> Option<(&'static str, &'static str)> {
    ARGUMENT_COUNTS.lines().find_map(|line| {
        let (few, many) = line.strip_prefix(command)?.strip_prefix(" | ")?.split_once(" | ")?;
        Some((few, if many == "=" { few } else { many }))
    })
}

fn too_few_arguments(command: &str) -> Option<&'static str> {
    let (few, _) = argument_counts(command)?;
    Some(few).filter(|message| *message != "-")
}

fn too_many_arguments(command: &str) -> Option<&'static str> {
    let (_, many) = argument_counts(command)?;
    Some(many).filter(|message| *message != "-")
}

/// Whether the argument is a number that etcdctl parses itself.
pub(super) fn is_number(argument: &str) -> bool {
    NUMBERS.iter().any(|(known, ..)| *known == name(argument))
}

/// Whether the argument is a flag whose value etcdctl checks itself.
pub(super) fn is_checked(argument: &str) -> bool {
    find(CHECKED, name(argument)).is_some()
}

/// The flag without its metavariable.
fn name(argument: &str) -> &str {
    argument.split([' ', '[']).next().unwrap_or_default()
}

fn find<'a>(table: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    let row = table.iter().find(|(known, _)| *known == name);
    row.map(|(_, message)| *message)
}

/// Whether the command refuses additional arguments.
pub(super) fn refuses_more_arguments(error: &Error) -> bool {
    too_many_arguments(&command(error)).is_some() || is_counted_by_cobra(error)
}

/// Whether this is an argument count error that cobra reports itself, with a different exit code
/// than etcdctl's own.
pub(super) fn is_counted_by_cobra(error: &Error) -> bool {
    let argument = text(error, ContextKind::InvalidArg);
    COUNTED_BY_COBRA.contains(&command(error).as_str())
        && !argument.is_some_and(|word| word.starts_with('-'))
}

fn unknown_argument(command: &str, argument: &str, words: &[String]) -> Option<String> {
    if !argument.starts_with('-') {
        let mut message = too_many_arguments(command)?.to_owned();
        if command == "member add" {
            // Add a suggestion for each URL that does not follow --peer-urls.
            let before = std::iter::once("").chain(words.iter().map(String::as_str));
            for (url, before) in words.iter().zip(before) {
                if before != "--peer-urls" && url.to_lowercase().starts_with("http") {
                    message += &format!(", did you mean --peer-urls={url}");
                }
            }
        }
        return Some(message);
    }
    let word = words.iter().find(|word| word.starts_with(argument))?;
    Some(if word.starts_with("---") || word.starts_with("--=") {
        format!("bad flag syntax: {word}")
    } else if argument.starts_with("--") {
        format!("unknown flag: {argument}")
    } else {
        let letter = argument.trim_start_matches('-');
        format!("unknown shorthand flag: '{letter}' in {word}")
    })
}

fn invalid_value(error: &Error, argument: &str, words: &[String]) -> Option<String> {
    let flag = name(argument);
    if lacks_value(error, words) {
        let word = words.last()?;
        return Some(if word.starts_with("--") {
            format!("flag needs an argument: {flag}")
        } else {
            let letter = word.trim_start_matches('-');
            format!("flag needs an argument: '{letter}' in {word}")
        });
    }
    let value = text(error, ContextKind::InvalidValue).unwrap_or_default();
    if let Some(message) = find(CHECKED, flag) {
        return Some(message.replace("{}", &value));
    }
    if let Some((_, radix, message)) = NUMBERS.iter().find(|(known, ..)| *known == flag) {
        return Some(message.replace("{}", &integer::parse_in(&value, *radix).err()?));
    }
    let value = quote(value.as_bytes());
    if flag == "<SHELL>" {
        return Some(format!("invalid argument {value} for \"etcdctl completion\""));
    }
    let reason = std::error::Error::source(error)?;
    // The commands of `user` have an --interactive without a short form.
    let is_user = words.iter().any(|word| word == "user");
    let flag = if is_user { flag } else { find(SHORT, flag).unwrap_or(flag) };
    Some(format!("invalid argument {value} for \"{flag}\" flag: {reason}"))
}

/// Whether the line ends where the value of a flag is expected.
pub(super) fn lacks_value(error: &Error, words: &[String]) -> bool {
    let value = text(error, ContextKind::InvalidValue).unwrap_or_default();
    let last = words.last().map_or("", String::as_str);
    error.kind() == ErrorKind::InvalidValue
        && value.is_empty()
        && last.starts_with('-')
        && !last.contains('=')
}

/// The command that the error is about, taken from the error's usage line.
pub fn command(error: &Error) -> String {
    let usage = error.get(ContextKind::Usage).map(ToString::to_string).unwrap_or_default();
    let names: Vec<_> = usage
        .split_whitespace()
        .skip_while(|word| ["Usage:", "etcdctl", "etcdutl", "etcdtool"].contains(word))
        .take_while(|word| word.starts_with(|c: char| c.is_ascii_lowercase()))
        .collect();
    names.join(" ")
}

/// The first string of this kind in the error's context.
pub fn text(error: &Error, kind: ContextKind) -> Option<String> {
    match error.get(kind)? {
        ContextValue::String(text) => Some(text.clone()),
        ContextValue::Strings(texts) => texts.first().cloned(),
        _ => None,
    }
}
