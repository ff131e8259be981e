//! Splits a line into the words that the shell would pass to the program. Expands `~` and exported
//! variables, and never runs anything.

use std::ffi::OsString;

use etcdtool_client::base::env::Environment;

/// Flags whose value is often a variable, and never selects a cluster.
const HARMLESS_FLAGS: [&str; 4] = ["--lease", "--limit", "--rev", "--ttl"];

/// The syntax of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shell {
    Bash,
    Zsh,
    Fish,
}

/// The words of an unfinished line. The first one is the program.
#[derive(Debug, Default)]
pub(super) struct Words {
    /// The words before the one at the cursor.
    pub(super) earlier: Vec<OsString>,
    /// Whether only the shell could expand one of them, and that word might select a cluster.
    pub(super) has_unexpanded: bool,
}

/// Splits the line up to the cursor, and leaves out the word at the cursor.
pub(super) fn earlier_words(line: &str, shell: Shell, environment: &Environment) -> Words {
    let mut splitter = Splitter {
        shell,
        environment,
        rest: line,
        quote: None,
        parentheses: 0,
        word: None,
        is_unexpanded: false,
        words: Words::default(),
    };
    while let Some(c) = splitter.take_character() {
        splitter.read(c);
    }
    splitter.words
}

struct Splitter<'a> {
    shell: Shell,
    environment: &'a Environment,
    /// The unread part of the line.
    rest: &'a str,
    /// The quote that is open.
    quote: Option<char>,
    /// The number of open parentheses, within which a space does not end the word.
    parentheses: usize,
    /// The word so far; `None` between words.
    word: Option<String>,
    /// Like [`Words::has_unexpanded`], but including the word so far.
    is_unexpanded: bool,
    words: Words,
}

impl Splitter<'_> {
    fn take_character(&mut self) -> Option<char> {
        let mut characters = self.rest.chars();
        let c = characters.next();
        self.rest = characters.as_str();
        c
    }

    fn read(&mut self, c: char) {
        let is_fish = self.shell == Shell::Fish;
        match (c, self.quote) {
            (_, Some(open)) if c == open => self.quote = None,
            ('\\', _) => self.read_escape(),
            (_, Some('\'')) => self.push(c),
            ('\'' | '"', None) => {
                self.quote = Some(c);
                self.word.get_or_insert_default();
            }
            ('$', _) => self.read_variable(),
            ('{', None) if is_fish && self.rest.starts_with('$') => self.expand(c, "$", "}"),
            ('~', None) if self.word.is_none() => self.read_tilde(),
            ('`', _) if !is_fish => self.push_unexpanded(c),
            ('(', None) => {
                self.parentheses += 1;
                self.push_unexpanded(c);
            }
            (')', None) => {
                self.parentheses = self.parentheses.saturating_sub(1);
                self.push(c);
            }
            (' ' | '\t' | '\n', None) if self.parentheses == 0 => self.end_word(),
            _ => self.push(c),
        }
    }

    /// Reads what follows a backslash. Within quotes, only some characters can be escaped.
    fn read_escape(&mut self) {
        let is_escape = match self.quote {
            None => true,
            Some('"') => self.rest.starts_with(['"', '\\', '$', '`', '\n']),
            Some(_) => self.shell == Shell::Fish && self.rest.starts_with(['\'', '\\']),
        };
        if !is_escape {
            self.push('\\');
        } else if let Some(c) = self.take_character()
            && c != '\n'
        {
            self.push(c);
        }
    }

    /// Reads what follows a dollar sign. At the end of a word, the sign is plain text.
    fn read_variable(&mut self) {
        let next = self.rest.chars().next();
        match next {
            Some('{') => self.expand('$', "{", "}"),
            Some(c) if !c.is_whitespace() && next != self.quote => self.expand('$', "", ""),
            _ => self.push('$'),
        }
    }

    /// Inserts the variable whose name is between `open` and `close`. If that is not possible,
    /// keeps the text as it was typed, beginning with the character `first`.
    fn expand(&mut self, first: char, open: &str, close: &str) {
        let environment = self.environment;
        let text = self.rest.strip_prefix(open).unwrap_or_default();
        let after_name = text.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
        let name = text.strip_suffix(after_name).unwrap_or_default();
        let (Some(value), Some(rest)) = (environment.named(name), after_name.strip_prefix(close))
        else {
            return self.push_unexpanded(first);
        };

        let has_index = self.shell != Shell::Bash && rest.starts_with('[');
        // fish exports a list with spaces between its items, so their number is unknown.
        let may_be_list = self.shell == Shell::Fish && self.quote.is_none() && value.contains(' ');
        if has_index || may_be_list {
            return self.push_unexpanded(first);
        }

        self.rest = rest;
        let splits_words = self.shell == Shell::Bash && self.quote.is_none();
        for c in value.chars() {
            if splits_words && c.is_ascii_whitespace() {
                self.end_word();
            } else {
                self.push(c);
            }
        }
    }

    /// Inserts the home directory, unless the tilde names another user's.
    fn read_tilde(&mut self) {
        let is_own = self.rest.starts_with(['/', ' ', '\t']);
        match self.environment.home() {
            Some(home) if is_own => self.word = Some(home.to_string_lossy().into_owned()),
            _ => self.push_unexpanded('~'),
        }
    }

    fn push(&mut self, c: char) {
        self.word.get_or_insert_default().push(c);
    }

    fn push_unexpanded(&mut self, c: char) {
        self.is_unexpanded |= self.may_select_cluster();
        self.push(c);
    }

    /// Whether an unknown text at this place of the line could be a connection flag or its value.
    fn may_select_cluster(&self) -> bool {
        let word = self.word.as_deref().unwrap_or_default();
        let previous = self.words.earlier.last().and_then(|it| it.to_str()).unwrap_or_default();
        let flag = word.split_once('=').map_or(previous, |(flag, _)| flag);
        if HARMLESS_FLAGS.contains(&flag) {
            return false;
        }

        let is_operand = !word.is_empty() && !word.starts_with('-') && !previous.starts_with('-');
        !is_operand
    }

    fn end_word(&mut self) {
        self.words.earlier.extend(self.word.take().map(OsString::from));
        self.words.has_unexpanded = self.is_unexpanded;
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use etcdtool_client::base::mode::Mode;

    use super::Shell::{Bash, Fish, Zsh};
    use super::*;

    /// The earlier words with `|` between them; `None` if one of them is not expanded.
    fn split(line: &str, shell: Shell) -> Option<String> {
        let variables =
            [("HOME", "/home/a b"), ("A", "a:1"), ("TWO", "-x y"), ("ODD", "'$A"), ("EMPTY", "")];
        let variables = variables.map(|(name, value)| (name.to_owned(), value.to_owned()));
        let words = earlier_words(line, shell, &Environment::new(Mode::Native, variables));
        let earlier: Vec<_> = words.earlier.iter().map(|it| it.to_str().unwrap()).collect();
        (!words.has_unexpanded).then(|| earlier.join("|"))
    }

    #[test]
    fn variables_and_tildes_are_expanded_outside_single_quotes() {
        for (line, words) in [
            ("e --x=$A \"$A,$A\" $A/é ", "e|--x=a:1|a:1,a:1|a:1/é"),
            ("e ~/pw ~ '~/pw' --x=~/pw ", "e|/home/a b/pw|/home/a b|~/pw|--x=~/pw"),
            (r#"e '$A (`' \$A "\$A\n" a$ "a$" "#, r"e|$A (`|$A|$A\n|a$|a$"),
            ("e \"$TWO\" $ODD '' a\\ b \\\n c ", "e|-x y|'$A||a b|c"),
            ("e get $UNSET", "e|get"),
            ("e get 'a b", "e|get"),
        ] {
            for shell in [Bash, Zsh, Fish] {
                assert_eq!(split(line, shell).as_deref(), Some(words), "{shell:?}: {line}");
            }
        }
    }

    #[test]
    fn other_expansions_are_left_to_the_shell() {
        for word in ["$UNSET", "$EMPTY", "$(a b)", "\"$(a)\"", "${A:-b}", "~ann/pw", "$1"] {
            for shell in [Bash, Zsh, Fish] {
                assert_eq!(split(&format!("e {word} get "), shell), None, "{shell:?}: {word}");
            }
        }
    }

    #[test]
    fn expansion_that_cannot_select_a_cluster_is_ignored() {
        for (words, is_ignored) in [
            ("--lease $UNSET", true),
            ("--rev=$(a b)", true),
            ("jobs/$UNSET", true),
            ("--endpoints host:$UNSET", false),
            ("--endpoints=host:$UNSET", false),
            ("--config <(a)", false),
            ("--rev 1 $UNSET", false),
            ("$UNSET --rev $UNSET", false),
        ] {
            assert_eq!(split(&format!("e get {words} "), Bash).is_some(), is_ignored, "{words}");
        }
    }

    #[test]
    fn each_shell_has_its_own_syntax() {
        for (shell, line, words) in [
            (Bash, "$TWO ", Some("-x|y")),
            (Zsh, "$TWO ", Some("-x y")),
            (Fish, "$TWO ", None),
            (Bash, "${A}b ", Some("a:1b")),
            (Fish, "{$A}b ", Some("a:1b")),
            (Zsh, "$A[1] ", None),
            (Bash, "`a` ", None),
            (Fish, "`a` ", Some("`a`")),
            (Bash, r"'a\' ", Some(r"a\")),
            (Fish, r"'a\'b' ", Some("a'b")),
        ] {
            assert_eq!(split(line, shell).as_deref(), words, "{shell:?}: {line}");
        }
    }
}
