//! Detects a flag whose hyphens a web page has turned into a dash. `–prefix` is a valid argument,
//! and as the end of a range it follows every ASCII key.

use std::ffi::OsString;

use clap::Command as Grammar;
use etcdtool_client::Error;

/// Returns a usage error that names the first such word, without its value, and the real flag. The
/// grammar is built only for a word with a dash.
pub fn dash_error(words: &[OsString], grammar: impl Fn() -> Grammar) -> Option<Error> {
    let options = words.iter().skip(1).take_while(|word| *word != "--");
    for word in options.filter_map(|word| word.to_str()?.split('=').next()) {
        let name = word.trim_start_matches(|c| c == '-' || is_dash(c));
        if name != word
            && word.contains(is_dash)
            && let Some(flag) = find_flag(&grammar(), name)
        {
            let message =
                format!("'{word}' has a typographic dash, so it is not a flag: write {flag}");
            return Some(
                Error::usage(message).hint("if the word is a key or a value, put it after --"),
            );
        }
    }
    None
}

/// Whether this is one of Unicode's hyphens and dashes, its minus sign, or a wide hyphen.
fn is_dash(character: char) -> bool {
    matches!(character, '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{ff0d}')
}

/// The flag with this name, with its hyphens, in the command or one of its subcommands.
fn find_flag(command: &Grammar, name: &str) -> Option<String> {
    let name = name.replace(is_dash, "-");
    // clap adds these flags only while it parses.
    if ["h", "help", "version"].contains(&name.as_str()) {
        return Some(if name == "h" { "-h".to_owned() } else { format!("--{name}") });
    }

    for flag in command.get_arguments() {
        if flag.get_long() == Some(&name)
            || flag.get_all_aliases().unwrap_or_default().contains(&name.as_str())
        {
            return Some(format!("--{name}"));
        }
        if flag.get_short().is_some_and(|short| short.to_string() == name) {
            return Some(format!("-{name}"));
        }
    }
    command.get_subcommands().find_map(|below| find_flag(below, &name))
}
