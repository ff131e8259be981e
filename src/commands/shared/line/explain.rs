//! Errors of the command line in plain English. They never repeat an argument that may be a value
//! or a password.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use etcdtool_client::Error;

use super::etcdctl_errors::{self, text};
use super::{etcdctl_code, lossy};

/// The longest argument that an error may quote. Longer ones are probably a key or a token.
const MAX_LENGTH: usize = 40;

/// Converts a clap error, and adds the usage line as its hint. See [`reason`] for `has_secrets`.
pub fn explain(error: &clap::Error, words: &[OsString], has_secrets: bool) -> Error {
    let words = lossy(words);
    let message = reason(error, has_secrets);
    let native_message = match switch_with_value(error) {
        Some(name) => format!("{name} takes no value other than true or false"),
        None => message.clone(),
    };
    Error::usage(native_message)
        .etcdctl_code(etcdctl_code(error, &words))
        .etcdctl_message(etcdctl_errors::message(error, &words).unwrap_or(message))
        .hint(usage_hint(error).unwrap_or_else(|| "--help shows the flags".to_owned()))
}

/// The usage line as a hint. `None` for an unknown flag, because that line does not list the flags.
fn usage_hint(error: &clap::Error) -> Option<String> {
    let is_flag = text(error, ContextKind::InvalidArg).is_some_and(|it| it.starts_with('-'));
    if error.kind() == ErrorKind::UnknownArgument && is_flag {
        return None;
    }
    let usage = error.get(ContextKind::Usage)?.to_string();
    let line = one_line(&usage).replace("[=<BOOL>]", "");
    Some(format!("usage: {}", line.strip_prefix("Usage: ")?))
}

/// The reason for the error, in one line. `has_secrets` means that the command takes values or
/// passwords, so that an apparent unknown flag may be a part of one.
pub fn reason(error: &clap::Error, has_secrets: bool) -> String {
    let argument = text(error, ContextKind::InvalidArg).unwrap_or_default();
    match error.kind() {
        ErrorKind::UnknownArgument if !argument.starts_with('-') => "too many arguments".to_owned(),
        ErrorKind::UnknownArgument
            if is_short(&argument) && (!has_secrets || is_in_words(&argument)) =>
        {
            format!("unknown flag {argument}")
        }
        ErrorKind::UnknownArgument => "unknown flag".to_owned(),
        ErrorKind::InvalidSubcommand => match unknown_command(error) {
            Some(name) => format!("unknown command '{name}'"),
            None => "unknown command".to_owned(),
        },
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => invalid_value(error, &argument),
        _ => {
            let rendered = error.to_string().replace("[=<BOOL>]", "");
            let message = one_line(rendered.split("\n\n").next().unwrap_or_default());
            message.trim_prefix("error: ").to_owned()
        }
    }
}

/// The name of the switch, if the error is about its value.
pub fn switch_with_value(error: &clap::Error) -> Option<String> {
    let argument = text(error, ContextKind::InvalidArg)?;
    let name = argument.strip_suffix("[=<BOOL>]")?;
    (error.kind() == ErrorKind::ValueValidation).then(|| name.to_owned())
}

/// Whether `flag` looks like one of our long flags, a few lowercase words, and so is unlikely to be
/// a password.
fn is_in_words(flag: &str) -> bool {
    let is_word = |word: &str| {
        (1..=12).contains(&word.len()) && word.bytes().all(|it| it.is_ascii_lowercase())
    };
    let words = flag.strip_prefix("--");
    words.is_some_and(|words| words.split('-').count() <= 3 && words.split('-').all(is_word))
}

fn unknown_command(error: &clap::Error) -> Option<String> {
    // Do not repeat a word with a colon, because it may be NAME:PASSWORD.
    text(error, ContextKind::InvalidSubcommand).filter(|name| is_short(name) && !name.contains(':'))
}

fn invalid_value(error: &clap::Error, argument: &str) -> String {
    let value = text(error, ContextKind::InvalidValue).unwrap_or_default();
    let reason = std::error::Error::source(error).map(|source| {
        let reason = source.to_string();
        if !reason.starts_with("strconv.") {
            reason
        } else if reason.ends_with("out of range") {
            "the number is too large".to_owned()
        } else {
            "expected a number".to_owned()
        }
    });

    let known = match error.get(ContextKind::ValidValue) {
        Some(ContextValue::Strings(known)) if !known.is_empty() => {
            // Leave out the empty value, which some of etcdctl's flags accept.
            let known: Vec<_> =
                known.iter().filter(|it| !it.is_empty()).map(String::as_str).collect();
            Some(format!("expected {}", known.join(", ")))
        }
        _ => None,
    };
    let why = reason.or(known);

    if value.is_empty() {
        return match why {
            Some(why) => format!("{argument} needs a value: {why}"),
            None => format!("{argument} needs a value"),
        };
    }

    let is_quoted = is_short(&value);
    let mut message = if is_quoted {
        format!("invalid value '{value}' for {argument}")
    } else {
        format!("invalid value for {argument}")
    };
    if let Some(why) = why
        && (is_quoted || !why.contains(&value))
    {
        message += &format!(": {why}");
    }
    message
}

/// Whether the argument is short and plain enough to be repeated in an error.
pub fn is_short(text: &str) -> bool {
    text.len() <= MAX_LENGTH && text.chars().all(|c| !c.is_whitespace() && !c.is_control())
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
