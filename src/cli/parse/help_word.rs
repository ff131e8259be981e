//! Tells a request for help from a word that only begins like one, such as `-http.addr=:8080`. clap
//! shows the help as soon as it reads the `h`, so the command would succeed without doing its work.

use std::ffi::OsString;

use clap::Command as Grammar;
use clap::error::ErrorKind;
use etcdtool_client::Error;
use etcdtool_client::base::exit;
use etcdtool_client::base::golang::boolean;
use etcdtool_client::base::mode::Mode;

use super::placement::find_below;
use super::words::takes_value;

/// Whether clap may read the word as the help flag, or as a group of short flags that contains it.
pub(in crate::cli) fn may_ask_for_help(word: &OsString) -> bool {
    match word.as_encoded_bytes() {
        [b'-', b'-', name @ ..] => name == b"help",
        [b'-', letters @ ..] => letters.contains(&b'h'),
        _ => false,
    }
}

/// For a line to which `grammar` responds with the help: the error, if the word that caused it has
/// more than switches after its `h`.
pub(in crate::cli) fn unknown_flag(
    grammar: impl Fn() -> Grammar,
    words: &[OsString],
    mode: Mode,
) -> Option<Error> {
    // Most lines have only a plain help flag, and need no further parsing.
    if !words.iter().any(|word| may_ask_for_help(word) && word != "-h" && word != "--help") {
        return None;
    }

    let grammar = &grammar();
    let word = help_word(grammar, words)?.to_string_lossy();
    let is_on = word.strip_prefix("-h=").and_then(boolean::parse) == Some(true);
    if is_on || word == "--help" || word == "-help" {
        return None;
    }

    let (_, letters) = word.split_once('h')?;
    for (index, letter) in letters.char_indices() {
        let flag = find_below(grammar, &format!("-{letter}"), words);
        if letter == 'h' || flag.is_some_and(|flag| !takes_value(flag)) {
            continue;
        }
        // The originals take the rest of the word as the value of -d or -w, and show the help.
        if mode.is_drop_in() && flag.is_some() && matches!(letter, 'd' | 'w') {
            return None;
        }

        let rest = letters.get(index..)?;
        // Our own message does not repeat the word, because it may be a value or a password.
        let error = Error::usage("unknown flag that begins with -h")
            .hint("put -- before a value or a command that contains this word; a long flag needs two dashes, and -h alone shows the help")
            .etcdctl_message(format!("unknown shorthand flag: '{letter}' in -{rest}"));
        return Some(error.etcdctl_code(exit::etcdctl::ERROR));
    }
    None
}

/// The word at which clap stops to show the help. An earlier word can look the same, but be the
/// value of a flag.
fn help_word<'a>(grammar: &Grammar, words: &'a [OsString]) -> Option<&'a OsString> {
    for (index, word) in words.iter().enumerate().filter(|(_, word)| may_ask_for_help(word)) {
        let parsed = grammar.clone().try_get_matches_from(words.get(..=index)?);
        if parsed.is_err_and(|error| error.kind() == ErrorKind::DisplayHelp) {
            return Some(word);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::{Parsed, parse};

    fn parsed(line: &str, mode: Mode) -> Parsed {
        let words = [mode.program()].into_iter().chain(line.split(' '));
        parse(words.map(OsString::from).collect(), mode, false)
    }

    #[test]
    fn help_flag_with_known_switches_shows_the_help() {
        for mode in [Mode::Native, Mode::Etcdctl] {
            for line in [
                "-help",
                "get k -h=1",
                "put k -h",
                "put k -help",
                "get -vh",
                "watch -hi",
                "put --user -hex -h",
            ] {
                assert!(matches!(parsed(line, mode), Parsed::Text(_)), "{line}");
            }
        }
        assert!(matches!(parsed("get -hwjson", Mode::Etcdctl), Parsed::Text(_)));
    }

    #[test]
    fn other_word_that_begins_with_the_help_flag_is_an_unknown_flag() {
        for (line, original) in [
            ("put k -http.addr=:8080", "'t' in -ttp.addr=:8080"),
            ("-hex get k", "'e' in -ex"),
            ("put --user -h k -hunter", "'u' in -unter"),
            ("lock a dump -host=db", "'o' in -ost=db"),
            ("lock a dump -vh127.0.0.1", "'1' in -127.0.0.1"),
            ("get k -hi", "'i' in -i"),
        ] {
            for mode in [Mode::Native, Mode::Etcdctl] {
                let Parsed::Wrong(error) = parsed(line, mode) else { panic!("{line}") };
                assert_eq!(error.message(), "unknown flag that begins with -h");
                assert_eq!(error.etcdctl_text(), format!("unknown shorthand flag: {original}"));
            }
        }
        assert!(matches!(parsed("lock a dump -hdb", Mode::Native), Parsed::Wrong(_)));
    }
}
