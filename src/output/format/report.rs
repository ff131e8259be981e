//! Reports an error on stderr, as text or as a JSON object.

use etcdtool_client::Error;
use etcdtool_client::base::env::{self, Environment, Variable};
use etcdtool_client::base::files::without_url_secrets;
use etcdtool_client::base::{Message, Reporter, exit, message, printable_lines};

use super::Tone;
use crate::settings::Format;
use crate::settings::options::OutputChoice;

/// The format of error messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Style {
    /// Whether errors are JSON objects.
    pub structured: bool,
    pub color: bool,
    /// Overrides the exit code of every error, for callers such as Nagios that interpret the usual
    /// codes differently.
    pub exit_code: Option<u8>,
}

/// Whether this output format makes errors JSON objects.
pub fn wants_structure(format: Format) -> bool {
    matches!(format, Format::Ours(OutputChoice::Json | OutputChoice::Jsonl | OutputChoice::Yaml))
}

impl Style {
    /// The style for errors in the command line itself, from its unparsed arguments.
    pub fn guess(words: &[String], environment: &Environment) -> Self {
        let format = requested(&["--output", "-o"], env::OUTPUT, words, environment);
        let is_structured = matches!(format.as_deref(), Some("json" | "jsonl" | "yaml"));
        let exit_codes = value_of(&["--exit-codes"], words);
        let is_plugin = exit_codes.as_deref() == Some("nagios");
        Self {
            structured: is_structured,
            color: false,
            exit_code: is_plugin.then_some(exit::nagios::UNKNOWN),
        }
    }
}

/// Whether colour is requested or refused, for messages before the command line is parsed.
pub fn requested_color(words: &[String], environment: &Environment) -> Option<bool> {
    match requested(&["--color"], env::COLOR, words, environment).as_deref() {
        Some("always") => Some(true),
        Some("never") => Some(false),
        _ => environment.color(),
    }
}

/// A flag's value in the unparsed arguments, or else the value of its environment variable.
fn requested(
    flag: &[&str],
    variable: Variable,
    words: &[String],
    environment: &Environment,
) -> Option<String> {
    value_of(flag, words).or_else(|| Some(environment.get(variable)?.value))
}

/// The flag's last value before `--`. The words after `--` are values, or another program's flags.
fn value_of(flag: &[&str], words: &[String]) -> Option<String> {
    let words = words.split(|word| word == "--").next()?;
    words.iter().enumerate().rev().find_map(|(index, word)| {
        match flag.iter().find_map(|flag| strip_flag(word, flag))? {
            "" => words.get(index + 1).cloned(),
            rest => Some(rest.trim_start_matches('=').to_owned()),
        }
    })
}

/// The rest of the word after the flag. `-o` can follow switches, as in `-qo`. An `o` after any
/// other letter does not count, because it may be part of a value, as in `-nmonitoring`.
fn strip_flag<'a>(word: &'a str, flag: &str) -> Option<&'a str> {
    match flag {
        "-o" => word.strip_prefix('-')?.trim_start_matches(['q', 'v', 'y', 'A']).strip_prefix('o'),
        _ => word.strip_prefix(flag),
    }
}

pub fn report(error: &Error, style: Style, reporter: &Reporter) {
    let flags = reporter.connection_flags();
    let hint = error.hint_message();
    if error.is_silent() {
        // The output already explains the failure, so print only the hint.
        if let Some(advice) = hint {
            reporter.status(&message!("hint: {}", advice));
        }
        return;
    }
    if style.structured {
        // Serialising plain data does not fail.
        let json = serde_json::to_string(&error.report(flags)).unwrap_or_default();
        reporter.verbatim(&without_url_secrets(&json));
    } else if error.is_declined() && reporter.is_human_readable() {
        reporter.line("cancelled, nothing was changed");
        if let Some(advice) = hint {
            reporter.text(&lines(&message!("hint: {}\n", advice), reporter));
        }
    } else {
        reporter.text(&text(error, style.color, reporter));
    }
}

/// Renders an error as text.
fn text(error: &Error, color: bool, reporter: &Reporter) -> String {
    let entry = |indent: &str, label: &str, tone: Tone, text: Message| {
        // Add the colour codes after wrapping, because they have no width.
        let lines = lines(&message!("{indent}{label} {}\n", text), reporter);
        let tone = if color { tone } else { Tone::Plain };
        lines.replacen(label, &tone.paint(label), 1)
    };
    let mut text = entry("", "error:", Tone::Error, error.headline().into());
    for cause in error.causes() {
        text += &entry("  ", "cause:", Tone::Heading, cause.to_string().into());
    }
    if let Some(advice) = error.hint_message() {
        text += &entry("  ", "hint:", Tone::Heading, advice.clone());
    }
    text
}

/// Wraps a part of an error, and hides the secrets in its URLs. Escapes control characters except
/// line breaks, because errors may contain untrusted text.
fn lines(message: &Message, reporter: &Reporter) -> String {
    let escape = |part: &str| without_url_secrets(&printable_lines(part)).into_owned();
    reporter.wrapped(message.render_with(reporter.connection_flags(), escape))
}
