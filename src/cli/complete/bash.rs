//! Splits and quotes words for bash, which passes them to a completion function with their quotes
//! and inserts its result verbatim.

use std::ffi::OsString;

use clap_complete::engine::CompletionCandidate;

/// Returns the completions, one per line. The arguments are the line up to the cursor, and the
/// suffix that bash will replace: the last word, or its part after a colon or an equals sign.
pub(super) fn answer(
    mut arguments: impl Iterator<Item = OsString>,
    complete: impl FnOnce(Vec<OsString>) -> Vec<CompletionCandidate>,
) -> Option<String> {
    let line = arguments.next()?.into_string().ok()?;
    let replaced = arguments.next()?.into_string().ok()?;
    let (words, quote) = split(&line)?;
    let (before, _) = split(line.strip_suffix(&replaced)?)?;
    let kept = before.last()?;
    let candidates = complete(words.into_iter().map(OsString::from).collect());
    let replacement = |candidate: &CompletionCandidate| {
        let rest = candidate.get_value().to_str()?.strip_prefix(kept)?;
        Some(quoted(rest, quote) + "\n")
    };
    Some(candidates.iter().filter_map(replacement).collect())
}

/// Splits the line into unquoted words, and returns the quote that is still open. After a trailing
/// space, the last word is empty.
fn split(line: &str) -> Option<(Vec<String>, &'static str)> {
    ["", "'", "\""].into_iter().find_map(|quote| {
        // Append a NUL as a sentinel, because shlex would otherwise drop an empty last word.
        let mut words = shlex::split(&format!("{line}\0{quote}"))?;
        words.last_mut()?.pop();
        Some((words, quote))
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
            let answer = answer(arguments, |words| {
                assert_eq!(words.last().unwrap(), word, "{line}");
                vec![CompletionCandidate::new(candidate)]
            });
            assert_eq!(answer.unwrap(), format!("{replacement}\n"), "{line}");
        }
    }
}
