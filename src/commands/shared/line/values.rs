//! Values that begin with a dash and cannot be flags: a PEM file, a YAML list, a negative number.
//!
//! clap takes each word with a dash for a flag unless `--` precedes it. So such a value is marked
//! before clap reads the line, and the grammar's parsers remove the mark.

use std::any::TypeId;
use std::ffi::OsString;
use std::path::PathBuf;

use clap::Arg;
use clap::builder::{OsStringValueParser, StringValueParser, TypedValueParser};
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::pattern::{Glob, Pattern};
use secrecy::SecretString;

use crate::settings::options::{bytes_of, os_string};

/// The prefix that marks a value. A transaction's word that already begins with it is marked too,
/// so that it survives unmarking.
const MARK: &str = "\0";

/// Marks the values that begin with a dash. The drop-in does not mark them, because etcdctl rejects
/// them.
pub fn mark(words: &mut [OsString], mode: Mode) {
    let mut has_flags = mode.is_native();
    let mut is_after_flag = false;
    for word in words {
        has_flags &= *word != "--";
        let text = word.to_string_lossy();
        let is_value = has_flags && text.starts_with('-') && is_value(&text, is_after_flag);
        is_after_flag = begins_as_flag(&text) && text.parse::<f64>().is_err();
        if is_value || text.starts_with(MARK) {
            let mut marked = OsString::from(MARK);
            marked.push(&*word);
            *word = marked;
        }
    }
}

/// Whether a word that begins with a dash is a value. A number after a flag is excluded, because it
/// may belong to that flag.
fn is_value(word: &str, is_after_flag: bool) -> bool {
    let is_number = word.parse().is_ok_and(f64::is_finite) && word != "-0";
    let cannot_be_flag = word != "-" && !begins_as_flag(word);
    cannot_be_flag || (is_number && !is_after_flag)
}

/// Whether the word is a flag, perhaps with an equals sign and a value.
fn begins_as_flag(word: &str) -> bool {
    let Some(flag) = word.strip_prefix("--").or_else(|| word.strip_prefix('-')) else {
        return false;
    };
    let name = flag.split('=').next().unwrap_or(flag);
    name.starts_with(|first: char| first.is_ascii_alphanumeric())
        && !name.contains(char::is_whitespace)
}

/// Gives a text, path, secret or pattern argument a parser that removes the mark. This replaces the
/// existing parser, so an argument whose parser validates something needs a type of its own.
pub(super) fn unmarking(argument: Arg) -> Arg {
    let kind = argument.get_value_parser().type_id();
    let words = OsStringValueParser::new();
    let texts = StringValueParser::new();
    if !argument.get_possible_values().is_empty() {
        argument
    } else if argument.is_positional() && argument.get_id() == "range_end" {
        argument.value_parser(words.try_map(range_end))
    } else if kind == TypeId::of::<OsString>() {
        argument.value_parser(words.map(unmarked))
    } else if kind == TypeId::of::<PathBuf>() {
        argument.value_parser(words.map(|path| PathBuf::from(unmarked(path))))
    } else if kind == TypeId::of::<String>() {
        argument.value_parser(texts.map(|text| unmarked_text(&text).to_owned()))
    } else if kind == TypeId::of::<Glob>() {
        argument.value_parser(words.map(unmarked).try_map(Glob::parse))
    } else if kind == TypeId::of::<Pattern>() {
        argument.value_parser(texts.try_map(|text| Pattern::parse(unmarked_text(&text))))
    } else if kind == TypeId::of::<SecretString>() {
        argument.value_parser(texts.map(|text| SecretString::from(unmarked_text(&text))))
    } else {
        argument
    }
}

/// Parses RANGE_END. Rejects several flags in one word, such as "--prefix --keys-only", which would
/// give an empty range.
fn range_end(word: OsString) -> Result<OsString, String> {
    let text = word.to_string_lossy();
    let first = unmarked_text(&text).split_whitespace().next();
    if text.starts_with(MARK) && first.is_some_and(begins_as_flag) {
        return Err(
            "pass each flag as a separate argument, and put -- before a key that begins with a dash"
                .to_owned(),
        );
    }
    Ok(unmarked(word))
}

fn unmarked(word: OsString) -> OsString {
    let bytes = bytes_of(&word);
    match bytes.strip_prefix(MARK.as_bytes()) {
        Some(rest) => os_string(rest).unwrap_or(word),
        None => word,
    }
}

fn unmarked_text(text: &str) -> &str {
    text.trim_prefix(MARK)
}

#[cfg(test)]
mod tests {
    use std::ffi::OsString;

    use etcdtool_client::base::mode::Mode;

    use crate::cli::{Parsed, parse};

    fn is_accepted(line: &[&str]) -> bool {
        let words = ["etcdtool"].iter().chain(line).map(OsString::from);
        matches!(parse(words.collect(), Mode::Native, false), Parsed::Run(_))
    }

    #[test]
    fn words_that_cannot_be_flags_are_values() {
        for value in [
            "-----BEGIN PRIVATE KEY-----\nMIIE\n",
            "---",
            "- a\n- b",
            "--user nobody",
            "-v /data:/data",
            "-1.5e3",
            "-\u{e4}",
            "--=",
        ] {
            assert!(is_accepted(&["put", "k", value]), "{value}");
            let condition = ["-o", "json", "put", "k", "--if-value", value, value];
            assert!(is_accepted(&condition), "{value}");
        }
    }

    #[test]
    fn mistyped_flags_are_errors() {
        for line in [
            &["put", "k", "--if-absnt"][..],
            &["put", "k", "-x"],
            &["put", "k", "--leas=1 2"],
            &["get", "k", "-5"],
            &["get", "k", "--prefix --keys-only"],
            &["del", "k", "-w json"],
        ] {
            assert!(!is_accepted(line), "{line:?}");
        }
    }
}
