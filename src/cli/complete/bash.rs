//! Splits and quotes words for bash, which passes them to a completion function with their quotes
//! and inserts its result verbatim.

use std::ffi::OsString;

use clap_complete::engine::CompletionCandidate;
use etcdtool_client::base::env::Environment;

use super::expand::{Shell, Words, earlier_words};

/// Returns the completions, one per line. The arguments are the line up to the cursor, and the
/// suffix that bash will replace: the last word, or its part after a colon or an equals sign.
pub(super) fn answer(
    mut arguments: impl Iterator<Item = OsString>,
    environment: &Environment,
    complete: impl FnOnce(Words, OsString) -> Vec<CompletionCandidate>,
) -> Option<String> {
    let line = arguments.next()?.into_string().ok()?;
    let replaced = arguments.next()?.into_string().ok()?;
    let (current, quote) = last_word(&line)?;
    let (kept, _) = last_word(line.strip_suffix(&replaced)?)?;
    let candidates = complete(earlier_words(&line, Shell::Bash, environment), current.into());
    let replacement = |candidate: &CompletionCandidate| {
        let rest = candidate.get_value().to_str()?.strip_prefix(&kept)?;
        Some(quoted(rest, quote) + "\n")
    };
    Some(candidates.iter().filter_map(replacement).collect())
}

/// Returns the last word without its quotes, and the quote that is still open. After a trailing
/// space, that word is empty.
fn last_word(line: &str) -> Option<(String, &'static str)> {
    ["", "'", "\""].into_iter().find_map(|quote| {
        // Append a NUL as a sentinel, because shlex would otherwise drop an empty last word.
        let mut word = shlex::split(&format!("{line}\0{quote}"))?.pop()?;
        word.pop();
        Some((word, quote))
    })
}

/// Escapes the text for use after the open `quote`. A tilde is not escaped, so that it still
/// expands to the home directory.
fn quoted(text: &str, quote: &str) -> String {
    let mut quoted = String::with_capacity(text.len());
    for c in text.chars() {
        match quote {
            "'" if c == '\'' => quoted.push_str(r"'\'"),
            "\"" if "\"\\$`".contains(c) => quoted.push('\\'),
            "" if !c.is_alphanumeric() && !"/-_.,:=+@%~".contains(c) => quoted.push('\\'),
            _ => {}
        }
        quoted.push(c);
    }
    quoted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn candidates_are_quoted_like_the_last_word() {
        for (line, replaced, word, candidate, replacement) in [
            ("e get ", "", "", "a b", r"a\ b"),
            (r"e get a\ ", r"a\ ", "a ", "a b'", r"a\ b\'"),
            ("e get 'a ", "a ", "a ", "a b'", r"a b'\''"),
            ("e get \"a ", "a ", "a ", "a $b", r"a \$b"),
            ("e get a:b", "b", "a:b", "a:bc", "bc"),
            ("e --output=j", "j", "--output=j", "--output=json", "json"),
            ("e get 'a b'/", "/", "a b/", "a b/c", "/c"),
        ] {
            let arguments = [line, replaced].map(OsString::from).into_iter();
            let answer = answer(arguments, &Environment::default(), |_, current| {
                assert_eq!(current, word, "{line}");
                vec![CompletionCandidate::new(candidate)]
            });
            assert_eq!(answer.unwrap(), format!("{replacement}\n"), "{line}");
        }
    }
}
