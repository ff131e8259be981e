//! The patterns of `.etcdignore`, which hide paths and their keys from `apply`.

use std::path::Path;

use etcdtool_client::base::files::SavedFile;
use etcdtool_client::{Error, Result};
use ignore::gitignore::{Gitignore, GitignoreBuilder};

const FILE: &str = ".etcdignore";
/// These come first, so that a file can take them back, as with `!.env`.
const DEFAULTS: [&str; 2] = [".*", "*~"];

#[derive(Debug)]
pub struct Patterns(Gitignore);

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
        let invalid = |place: String, error: ignore::Error| {
            Error::failed(format!("{place} has an invalid pattern")).local_cause(error.to_string())
        };
        let mut builder = GitignoreBuilder::new(".");
        let defaults = (String::new(), DEFAULTS.join("\n"));
        for (name, text) in [&defaults].into_iter().chain(files) {
            for (line, number) in text.lines().zip(1..) {
                let added = builder.add_line(None, line);
                added.map_err(|error| invalid(format!("line {number} of {name}"), error))?;
            }
        }
        builder.build().map(Self).map_err(|error| invalid(FILE.to_owned(), error))
    }

    /// Whether the patterns match this path itself, whatever they say of its folders.
    pub(super) fn matches(&self, path: &[u8], is_folder: bool) -> bool {
        self.0.matched(&*String::from_utf8_lossy(path), is_folder).is_ignore()
    }

    /// Whether a file with this path would not be read. As in Git, no pattern brings it back if one
    /// of its folders is ignored.
    pub(crate) fn hides(&self, path: &[u8]) -> bool {
        let mut folders = memchr::memchr_iter(b'/', path).map(|slash| path.split_at(slash).0);
        path.split(|byte| *byte == b'/').any(is_never_read)
            || folders.any(|folder| self.matches(folder, true))
            || self.matches(path, false)
    }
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
}
