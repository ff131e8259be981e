//! Globs, translated into regular expressions. The crates for globs match bytes, or need valid
//! UTF-8.

use std::ffi::OsString;
use std::str::Chars;

use super::{Pattern, characters, samples};

/// A pattern for whole keys.
#[derive(Clone, Debug)]
pub struct Glob {
    text: OsString,
    pattern: Pattern,
    is_negated: bool,
}

impl Glob {
    pub fn parse(text: OsString) -> Result<Self, String> {
        let all = characters(text.as_encoded_bytes());
        let glob = all.trim_start_matches('!');
        let is_negated = Self::is_exclusion(text.as_encoded_bytes());
        let pattern = Pattern::parse(&format!("(?s)^(?:{})$", translate(glob)?))?;
        Ok(Self { text, pattern, is_negated })
    }

    /// Whether a glob with this text selects the keys that do not match. Each `!` inverts it.
    pub fn is_exclusion(text: &[u8]) -> bool {
        text.iter().take_while(|byte| **byte == b'!').count() % 2 == 1
    }

    pub fn as_bytes(&self) -> &[u8] {
        self.text.as_encoded_bytes()
    }

    pub fn matches(&self, key: &[u8]) -> bool {
        self.pattern.matches(key) != self.is_negated
    }

    /// Whether it matches keys of every kind, as `**/*` does.
    pub fn matches_all(&self) -> bool {
        if self.is_negated {
            return self.as_bytes() == b"!";
        }
        samples().all(|sample| self.matches(sample.as_bytes()))
    }
}

fn translate(glob: &str) -> Result<String, &'static str> {
    let mut regex = String::new();
    let mut rest = glob.chars();
    let mut braces = 0;
    let mut begins_level = true;
    while let Some(next) = rest.next() {
        let was_at_level = std::mem::replace(&mut begins_level, next == '/');
        match next {
            '*' if skip(&mut rest, '*') => {
                while skip(&mut rest, '*') {}
                // `**/` as a whole path segment also matches zero segments.
                begins_level = was_at_level && skip(&mut rest, '/');
                regex += if begins_level { "(?:.*/)?" } else { ".*" };
            }
            '*' => regex += "[^/]*",
            '?' => regex += "[^/]",
            '[' => regex += &class(&mut rest)?,
            '{' => {
                braces += 1;
                begins_level = was_at_level;
                regex += "(?:";
            }
            ',' if braces > 0 => {
                begins_level = true;
                regex += "|";
            }
            '}' if braces > 0 => {
                braces -= 1;
                regex += ")";
            }
            _ => regex += &literal(unescaped(next, &mut rest)?),
        }
    }

    if braces > 0 {
        return Err("unclosed {: expected a matching }");
    }
    Ok(regex)
}

/// Translates the class after a `[`. Its first character can be a `]`.
fn class(rest: &mut Chars<'_>) -> Result<String, &'static str> {
    const OPEN: &str = "unclosed [: expected a matching ]";
    let is_negated = skip(rest, '!') || skip(rest, '^');
    let mut members = String::new();
    while members.is_empty() || !skip(rest, ']') {
        if rest.as_str().starts_with("[:") {
            return Err("classes such as [:upper:] are not supported: use a range such as [A-Z]");
        }
        let first = unescaped(rest.next().ok_or(OPEN)?, rest)?;
        let mut last = first;
        if !rest.as_str().starts_with("-]") && skip(rest, '-') {
            last = unescaped(rest.next().ok_or(OPEN)?, rest)?;
        }
        if last < first {
            return Err("a range in [ ] ends before its start");
        }
        members += &format!("{}-{}", literal(first), literal(last));
    }
    let negation = if is_negated { "^" } else { "" };
    Ok(format!("[[{negation}{members}]&&[^/]]"))
}

fn skip(rest: &mut Chars<'_>, expected: char) -> bool {
    let after = rest.as_str().strip_prefix(expected);
    after.map(|after| *rest = after.chars()).is_some()
}

fn unescaped(next: char, rest: &mut Chars<'_>) -> Result<char, &'static str> {
    if next != '\\' {
        return Ok(next);
    }
    Ok(match rest.next().ok_or(r"the pattern ends with an unescaped backslash")? {
        'b' => '\x08',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        other => other,
    })
}

fn literal(character: char) -> String {
    format!(r"\u{{{:x}}}", u32::from(character))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn glob(text: &str) -> Glob {
        Glob::parse(text.into()).unwrap()
    }

    #[test]
    fn globs_match_the_characters_of_whole_keys() {
        for (pattern, matching, others) in [
            ("u/[аб]*", &["u/анна", "u/б"][..], &["u/олег", "u/а/x"][..]),
            ("k/?", &["k/ü", "k/\n"], &["k/", "k//", "k/ab"]),
            ("k/??", &["k/üü"], &["k/ü"]),
            ("app/**.json", &["app/a.json", "app/x/b.json"], &["app/a"]),
            ("app/**/s", &["app/s", "app/a/b/s"], &["app/as", "apps"]),
            ("**/s", &["s", "/s", "a/b/s"], &["as"]),
            ("a**/s", &["a/s", "ab/c/s"], &["as"]),
            ("app/**", &["app/", "app/a/b"], &["app"]),
            ("{a,b{c,}}/*", &["a/", "bc/x", "b/x"], &["c/x", "a"]),
            ("[!a-c]", &["d", "ü"], &["b", "/", "dd"]),
            ("[]a-]", &["]", "a", "-"], &["b"]),
            (r"\[.\*,}", &["[.*,}"], &["[a*,}", "[.a,}"]),
            ("!app/*", &["other", "app/a/b"], &["app/a"]),
            (r"\!a", &["!a"], &["b"]),
        ] {
            for key in matching.iter().chain(others) {
                let found = glob(pattern).matches(key.as_bytes());
                assert_eq!(found, matching.contains(key), "{pattern} {key}");
            }
        }
        assert!(glob("a?*b").matches(b"a\xff\xfe\x00b"));
    }

    #[cfg(unix)]
    #[test]
    fn a_byte_in_a_glob_matches_only_itself() {
        use std::os::unix::ffi::OsStringExt;
        let glob = Glob::parse(OsString::from_vec(b"\xff*".to_vec())).unwrap();
        assert!(glob.matches(b"\xffa") && !glob.matches(b"\xfea"));
    }

    #[test]
    fn globs_that_select_nothing_are_recognized() {
        for all in ["**", "**/*", "***", "{**,a}", "**/**", "!"] {
            assert!(glob(all).matches_all(), "{all}");
        }
        for some in ["*", "/**", "**/a", "!keep/**", "**[!x]"] {
            assert!(!glob(some).matches_all(), "{some}");
        }
    }

    #[test]
    fn incomplete_globs_are_refused() {
        for wrong in ["app/[", "{a", "[a", r"[a\]", "[]", "[z-a]", "[[:upper:]]", r"a\"] {
            assert!(Glob::parse(wrong.into()).is_err(), "{wrong}");
        }
    }
}
