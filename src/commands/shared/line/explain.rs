//! Errors of the command line in plain English. They never repeat an argument that may be a value or a password.

use std::ffi::OsString;

use clap::Command as Grammar;
use clap::error::{ContextKind, ContextValue, ErrorKind};

use super::etcdctl_errors::{self, command, text};
use super::suggestions::{similar_command, similar_flag, suggestion};
use super::{etcdctl_code, lossy};
use crate::base::error::Error;
use crate::base::nearest;

/// Maximum length of an argument that errors repeat: longer ones are probably a key or a token.
const MAX_LENGTH: usize = 40;
/// Commands with values or passwords as arguments: what looks like an unknown flag may be a part of one.
const WITH_SECRETS: &[&str] = &["put", "elect", "user add", "user passwd"];

/// `grammar` makes that of the program, which only guesses need.
pub fn explain(
    error: &clap::Error,
    words: &[OsString],
    grammar: impl FnOnce() -> Grammar,
) -> Error {
    let words = lossy(words);
    let message = reason(error);
    // The usage has no list of flags.
    let is_flag = text(error, ContextKind::InvalidArg).is_some_and(|it| it.starts_with('-'));
    let usage = error.get(ContextKind::Usage);
    let usage = usage.filter(|_| error.kind() != ErrorKind::UnknownArgument || !is_flag);
    let usage = usage.map(ToString::to_string);
    let usage = usage.map(|usage| one_line(&usage).replace("[=<BOOL>]", ""));
    let usage = usage.and_then(|usage| Some(format!("usage: {}", usage.strip_prefix("Usage: ")?)));
    let hint = hint(error, grammar).or(usage);
    Error::usage(message.clone())
        .etcdctl_code(etcdctl_code(error, &words))
        .etcdctl_message(etcdctl_errors::message(error, &words).unwrap_or(message))
        .hint(hint.unwrap_or_else(|| "--help shows the flags".to_owned()))
}

/// The reason for the error, in one line.
pub fn reason(error: &clap::Error) -> String {
    let argument = text(error, ContextKind::InvalidArg).unwrap_or_default();
    match error.kind() {
        ErrorKind::UnknownArgument if !argument.starts_with('-') => "too many arguments".to_owned(),
        ErrorKind::UnknownArgument
            if is_short(&argument) && (!may_be_secret(error) || is_in_words(&argument)) =>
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
            message
                .strip_prefix("error: ")
                .unwrap_or(&message)
                .to_owned()
        }
    }
}

fn hint(error: &clap::Error, grammar: impl FnOnce() -> Grammar) -> Option<String> {
    let did_you_mean = |name: String| format!("did you mean {name}?");
    match error.kind() {
        ErrorKind::UnknownArgument => {
            let argument = text(error, ContextKind::InvalidArg)?;
            let command = command(error);
            if !argument.starts_with('-') {
                return (command == "get").then(|| "--each reads several keys".to_owned());
            }
            if let Some(advice) = suggestion(&command, &argument) {
                return Some(advice.to_owned());
            }
            if command == "lock" {
                return Some("write -- before a command with flags".to_owned());
            }
            let similar = similar_flag(&grammar(), &command, &argument).map(did_you_mean);
            if !may_be_secret(error) {
                return similar;
            }
            let similar = similar
                .map(|similar| similar + " if not, ")
                .unwrap_or_default();
            Some(format!(
                "{similar}write -- before a value that looks like a flag"
            ))
        }
        ErrorKind::InvalidSubcommand => {
            let name = text(error, ContextKind::InvalidSubcommand)?;
            let parent = command(error);
            let known = suggestion(&parent, &name).map(str::to_owned);
            known.or_else(|| similar_command(&grammar(), &parent, &name).map(did_you_mean))
        }
        ErrorKind::InvalidValue => {
            // kubectl's -w watches.
            let argument = text(error, ContextKind::InvalidArg)?;
            if argument.starts_with("--write-out")
                && let Some(advice) = suggestion(&command(error), "--watch")
            {
                return Some(advice.to_owned());
            }
            let value = text(error, ContextKind::InvalidValue)?;
            let Some(ContextValue::Strings(known)) = error.get(ContextKind::ValidValue) else {
                return None;
            };
            nearest(&value, known.iter().cloned()).map(did_you_mean)
        }
        ErrorKind::ArgumentConflict
            if text(error, ContextKind::InvalidArg).as_deref() == Some("[RANGE_END]") =>
        {
            Some(
                "a second key is the end of a range; for two prefixes, run the command for each"
                    .to_owned(),
            )
        }
        _ => None,
    }
}

fn may_be_secret(error: &clap::Error) -> bool {
    WITH_SECRETS.contains(&command(error).as_str())
}

/// Whether it is written as our long flags are, and as hardly any password is.
fn is_in_words(flag: &str) -> bool {
    let is_word = |word: &str| {
        (1..=12).contains(&word.len()) && word.bytes().all(|it| it.is_ascii_lowercase())
    };
    let words = flag.strip_prefix("--");
    words.is_some_and(|words| words.split('-').count() <= 3 && words.split('-').all(is_word))
}

fn unknown_command(error: &clap::Error) -> Option<String> {
    // With a colon it may be NAME:PASSWORD.
    text(error, ContextKind::InvalidSubcommand).filter(|name| is_short(name) && !name.contains(':'))
}

fn invalid_value(error: &clap::Error, argument: &str) -> String {
    let value = text(error, ContextKind::InvalidValue).unwrap_or_default();
    let reason = std::error::Error::source(error).map(ToString::to_string);
    let reason = reason.map(|reason| match reason.starts_with("strconv.") {
        true if reason.ends_with("out of range") => "the number is too large".to_owned(),
        true => "expected a number".to_owned(),
        false => reason,
    });
    let known = match error.get(ContextKind::ValidValue) {
        Some(ContextValue::Strings(known)) if !known.is_empty() => {
            // Some of etcdctl's flags also accept an empty value.
            let known = known.iter().filter(|it| !it.is_empty());
            let known: Vec<_> = known.map(String::as_str).collect();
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
    let shown = if is_short(&value) {
        format!(" '{value}'")
    } else {
        String::new()
    };
    let why = why.filter(|why| !shown.is_empty() || !why.contains(&value));
    let why = why.map(|why| format!(": {why}")).unwrap_or_default();
    format!("invalid value{shown} for {argument}{why}")
}

fn is_short(text: &str) -> bool {
    text.len() <= MAX_LENGTH && text.chars().all(|c| !c.is_whitespace() && !c.is_control())
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
