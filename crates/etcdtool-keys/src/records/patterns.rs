//! The patterns of `.etcdignore`, which hide paths and their keys from `apply`.

use std::path::Path;

use etcdtool_client::base::files::SavedFile;
use etcdtool_client::{Error, Result};
use ignore::gitignore::{Gitignore, GitignoreBuilder};

pub(super) const FILE: &str = ".etcdignore";
/// These come first, so that a file can take them back, as with `!.env`.
const DEFAULTS: [&str; 2] = [".*", "*~"];

#[derive(Debug)]
pub struct Patterns {
    all: Gitignore,
    /// Without the patterns that select files only by their extension, such as `*.json`.
    named: Gitignore,
    /// The last part of each pattern that begins with `!`.
    exceptions: Vec<String>,
}

impl Patterns {
    /// Reads the patterns of all directories into one list, in which a later one wins.
    pub fn read<'a>(directories: impl IntoIterator<Item = &'a Path>) -> Result<Self> {
        let mut files = Vec::new();
        for directory in directories {
            let path = directory.join(FILE);
            // A broken link is an error, because its patterns may protect keys.
            if path.symlink_metadata().is_ok() {
                files.push((path.display().to_string(), SavedFile::open(&path)?.text()?));
            }
        }
        Self::parse(&files)
    }

    /// `files` has the name and the text of each file.
    pub(crate) fn parse(files: &[(String, String)]) -> Result<Self> {
        let invalid = |place: &str, reason: String| {
            Error::failed(format!("{place} has an invalid pattern")).local_cause(reason)
        };
        let (mut all, mut named) = (GitignoreBuilder::new("."), GitignoreBuilder::new("."));
        let mut exceptions = Vec::new();
        let defaults = (String::new(), DEFAULTS.join("\n"));
        for (name, text) in [&defaults].into_iter().chain(files) {
            for (line, number) in text.lines().zip(1..) {
                let invalid = |reason| invalid(&format!("line {number} of {name}"), reason);
                let pattern = with_literal_braces(line).map_err(|reason| invalid(reason.into()))?;
                all.add_line(None, &pattern).map_err(|error| invalid(error.to_string()))?;
                if let Some(exception) = line.trim_end().strip_prefix('!') {
                    exceptions
                        .extend(exception.trim_suffix('/').rsplit('/').next().map(str::to_owned));
                }
                if has_name(line) {
                    named.add_line(None, &pattern).map_err(|error| invalid(error.to_string()))?;
                }
            }
        }
        let build = |builder: GitignoreBuilder| {
            builder.build().map_err(|error| invalid(FILE, error.to_string()))
        };
        Ok(Self { all: build(all)?, named: build(named)?, exceptions })
    }

    /// Whether the patterns match this path itself, whatever they say of its folders.
    pub(super) fn matches(&self, path: &[u8], is_folder: bool) -> bool {
        matches(&self.all, path, is_folder)
    }

    /// Whether a file with this path would not be read.
    pub(crate) fn hides(&self, path: &[u8]) -> bool {
        hides(&self.all, path)
    }

    /// Whether a pattern hides the file by its name or its folder, and not only by its extension.
    pub(crate) fn hides_by_name(&self, path: &[u8]) -> bool {
        self.hides(path) && hides(&self.named, path)
    }

    /// Whether a pattern such as `vendor/*` hides everything that the folder could contain.
    /// `folder` ends in a slash.
    pub(super) fn hides_content(&self, folder: &[u8]) -> bool {
        // Only a wildcard matches the first two names. An exception matches its own text, unless it
        // has a class or an escape.
        let names =
            ["\u{1}", "\u{1}\u{1}"].into_iter().chain(self.exceptions.iter().map(String::as_str));
        let mut paths = names.map(|name| (name, [folder, name.as_bytes()].concat()));
        paths.all(|(name, path)| {
            !name.contains(['[', '\\']) && self.hides_by_name(&path) && self.matches(&path, true)
        })
    }
}

fn matches(patterns: &Gitignore, path: &[u8], is_folder: bool) -> bool {
    patterns.matched(&*String::from_utf8_lossy(path), is_folder).is_ignore()
}

/// As in Git, no pattern brings a file back if one of its folders is ignored.
fn hides(patterns: &Gitignore, path: &[u8]) -> bool {
    let mut folders = memchr::memchr_iter(b'/', path).map(|slash| path.split_at(slash).0);
    path.split(|byte| *byte == b'/').any(is_never_read)
        || folders.any(|folder| matches(patterns, folder, true))
        || matches(patterns, path, false)
}

/// Whether the pattern has more than wildcards, slashes and an extension.
fn has_name(pattern: &str) -> bool {
    let pattern = pattern.trim_end();
    let stem = match pattern.rsplit_once('.') {
        Some((stem, extension)) if stem.ends_with('*') && !extension.contains('/') => stem,
        _ => pattern,
    };
    stem.contains(|letter| !"*?/".contains(letter))
}

/// Escapes the braces of a line, because Git reads them literally, while the library would read
/// them as alternatives. The error is the reason why the line is invalid.
fn with_literal_braces(line: &str) -> std::result::Result<String, &'static str> {
    if line.contains(['\0', '\r']) {
        return Err(
            "it contains a NUL byte, or a CR without an LF: save the file as UTF-8, with LF or CRLF line endings",
        );
    }
    if line.starts_with('#') {
        return Ok(String::new());
    }
    let mut pattern = String::new();
    let (mut is_in_class, mut is_in_braces, mut has_comma) = (false, false, false);
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => {
                pattern.extend([letter].into_iter().chain(letters.next()));
                continue;
            }
            '[' | ']' => is_in_class = letter == '[',
            _ if is_in_class => {}
            ',' => has_comma = is_in_braces,
            '}' if has_comma => {
                return Err(
                    r"as in Git, {a,b} does not list alternatives: write a line for each name, or \{a,b\} for a name with braces",
                );
            }
            '{' | '}' => {
                is_in_braces = letter == '{';
                pattern.push('\\');
            }
            _ => {}
        }
        pattern.push(letter);
    }
    Ok(pattern)
}

/// Whether no pattern can bring this name back. Kubernetes keeps the versions of a mounted
/// ConfigMap in folders that begin with `..`.
pub(super) fn is_never_read(name: &[u8]) -> bool {
    name == b".git" || name == FILE.as_bytes() || name == b"." || name.starts_with(b"..")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn later_pattern_wins_except_below_an_ignored_folder() {
        let texts = ["*.md\n/jobs/\n!.env\nvault/\n!vault/public\n!.git\n!..data", "!keep.md\r\n"];
        let patterns = Patterns::parse(&texts.map(|it| (String::new(), it.to_owned()))).unwrap();
        for path in
            ["a/b.md", "jobs/7/state", "vault/public", ".lock", "port~", ".git/HEAD", "..data/a"]
        {
            assert!(patterns.hides(path.as_bytes()), "{path}");
        }
        for path in ["port", "shop/.env", "shop/jobs/7", "jobs", "keep.md"] {
            assert!(!patterns.hides(path.as_bytes()), "{path}");
        }
    }

    fn parse(text: &str) -> Result<Patterns> {
        Patterns::parse(&[(String::new(), text.to_owned())])
    }

    #[test]
    fn braces_are_literal_and_a_list_in_them_is_an_error() {
        let patterns = parse("# not {a,b}\n{a}\n\\{c,d\\}\nx,{y}\n[{,}]z\nopen{").unwrap();
        for path in ["{a}", "{c,d}", "x,{y}", ",z", "open{"] {
            assert!(patterns.hides(path.as_bytes()), "{path}");
        }
        assert!(!patterns.hides(b"a") && !patterns.hides(b"c"));
        for text in ["/{jobs,locks}/", "*.{md,txt}", "a\0", "a\rb\r", "a\r"] {
            assert!(parse(text).is_err(), "{text:?}");
        }
    }

    #[test]
    fn content_of_a_folder_is_hidden_unless_an_exception_can_apply() {
        for text in ["vendor/*", "/vendor/**", "!.env\nvendor/*", "vendor/*\n!/docs/a.md"] {
            assert!(parse(text).unwrap().hides_content(b"vendor/"), "{text}");
        }
        for text in [
            "vendor/?",
            "vendor/*/",
            "vendor/*.md",
            "vendor/*\n!*.yaml",
            "vendor/*\n!vendor/a/",
            "vendor/*\n![ab]",
        ] {
            assert!(!parse(text).unwrap().hides_content(b"vendor/"), "{text}");
        }
    }

    #[test]
    fn extension_alone_is_no_name() {
        for pattern in ["*", "*.json", "/*.json", "**/*.y*ml", "*/", "*.* "] {
            assert!(!has_name(pattern), "{pattern}");
        }
        for pattern in ["secrets.yaml", "vault/*.env", "*.enc.yaml", ".*", "*~", "!*.json"] {
            assert!(has_name(pattern), "{pattern}");
        }
        let patterns = parse("secrets.json\n*.json").unwrap();
        assert!(patterns.hides_by_name(b"secrets.json") && !patterns.hides_by_name(b"a.json"));
    }
}
