//! The state that the sources describe, and the keys that they speak for.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::base::{Refusal, printable, shell_bytes};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

use super::Source;
use crate::records::{Directory, Patterns, check_path};

/// The keys that a run may read and change.
#[derive(Clone, Debug)]
pub struct Scope {
    pub prefix: Vec<u8>,
    /// Sorted prefixes below `prefix`, none of which begins with another.
    pub(super) excluded: Vec<Vec<u8>>,
}

impl Scope {
    /// Fails if the prefix is probably a slip, which would write other keys than the user means.
    pub fn new(prefix: Vec<u8>, mut excluded: Vec<Vec<u8>>) -> Result<Self> {
        let shown = printable(&prefix);
        if prefix.last().is_some_and(|last| !last.is_ascii_punctuation()) {
            let message = format!(
                "--prefix '{shown}' has no separator at its end: a file 'port' would become '{shown}port'"
            );
            let with_slash = [&prefix[..], b"/"].concat();
            return Err(
                Error::usage(message).hint(format!("use --prefix {}", shell_bytes(&with_slash)))
            );
        }
        if prefix.array_windows().any(|pair| pair == b"//") {
            return Err(Error::usage(format!("--prefix '{shown}' has two slashes in a row"))
                .hint("check whether a variable in it is unset"));
        }
        for exclude in &excluded {
            if !exclude.starts_with(&prefix) || *exclude == prefix {
                let message =
                    format!("--exclude '{}' is not below --prefix '{shown}'", printable(exclude));
                return Err(
                    Error::usage(message).hint("name the beginning of whole keys, with the prefix")
                );
            }
        }

        excluded.sort_unstable();
        excluded.dedup_by(|later, earlier| later.starts_with(earlier));
        Ok(Self { prefix, excluded })
    }

    pub fn refusal(&self) -> Option<Refusal> {
        let danger = "--prefix is empty, so the keys are written at the top of the store";
        self.prefix.is_empty().then(|| Refusal::new(danger, "name a prefix, such as --prefix app/"))
    }

    /// The parts of the prefix around the excluded ones, in ascending order.
    pub(super) fn ranges(&self) -> Vec<KeyRange> {
        let whole = KeyRange::prefix(self.prefix.as_slice());
        let mut ranges = Vec::new();
        let mut start = whole.key().to_vec();
        for exclude in &self.excluded {
            if start < *exclude {
                ranges.push(KeyRange::between(start, exclude.as_slice()));
            }
            start = KeyRange::prefix(exclude.as_slice()).end().unwrap_or_default().to_vec();
        }
        if start != b"\0" && whole.contains(&start) || ranges.is_empty() {
            ranges.push(KeyRange::between(start, whole.end().unwrap_or_default()));
        }
        ranges
    }
}

/// The merged sources. Its names are keys without the prefix.
pub struct Desired<'a> {
    pub scope: &'a Scope,
    pub(super) sources: &'a [Source],
    pub(super) values: BTreeMap<&'a [u8], &'a [u8]>,
    /// The common beginning of the names of each list.
    lists: BTreeSet<&'a [u8]>,
    /// Set if a source is a directory.
    patterns: Option<&'a Patterns>,
    /// The number of paths that the patterns match, and of excluded keys.
    pub(super) ignored: u64,
    pub(super) prunes: bool,
}

impl<'a> Desired<'a> {
    /// Merges the sources, of which a later one wins. Fails if no key is left.
    pub fn new(
        scope: &'a Scope,
        sources: &'a [Source],
        patterns: Option<&'a Patterns>,
        keeps_newline: bool,
        prunes: bool,
    ) -> Result<Self> {
        let mut values: BTreeMap<&[u8], &[u8]> = BTreeMap::new();
        let mut lists: BTreeSet<&[u8]> = BTreeSet::new();
        let mut ignored = 0;
        for source in sources {
            match source {
                Source::Directory(directory) => ignored += directory.ignored,
                Source::Document(document) => {
                    for list in &document.lists {
                        remove_below(list, &mut values);
                        lists.insert(list);
                    }
                }
            }
            let trims = matches!(source, Source::Directory(_)) && !keeps_newline;
            for record in source.records() {
                let value = if trims { value_of_file(&record.value) } else { &record.value };
                values.insert(&record.key, value);
            }
        }
        for exclude in &scope.excluded {
            ignored += remove_below(exclude.trim_prefix(scope.prefix.as_slice()), &mut values);
        }

        if values.is_empty() {
            return Err(Error::failed("the sources have no key")
                .hint("check the paths, the patterns of .etcdignore, and --exclude"));
        }
        Ok(Self { scope, sources, values, lists, patterns, ignored, prunes })
    }

    pub(super) fn directories(&self) -> Vec<&Directory> {
        let directories = self.sources.iter().filter_map(|source| match source {
            Source::Directory(directory) => Some(directory),
            Source::Document(_) => None,
        });
        directories.collect()
    }

    /// Whether the sources could have this name, so that its absence means a deletion.
    pub(super) fn speaks_for(&self, name: &[u8]) -> bool {
        let is_possible = |patterns: &Patterns| check_path(name).is_ok() && !patterns.hides(name);
        self.patterns.is_none_or(is_possible) || self.is_list_item(name)
    }

    /// Whether the name is an item of a list in a document, or lies below one.
    pub(super) fn is_list_item(&self, name: &[u8]) -> bool {
        let ends = memchr::memchr_iter(b'/', name).map(|slash| slash + 1);
        [0].into_iter().chain(ends).any(|end| {
            let (list, rest) = name.split_at(end);
            let index = rest.split(|byte| *byte == b'/').next().unwrap_or_default();
            self.lists.contains(list) && !index.is_empty() && index.iter().all(u8::is_ascii_digit)
        })
    }
}

/// Removes the names with this beginning, and returns their number.
fn remove_below(beginning: &[u8], values: &mut BTreeMap<&[u8], &[u8]>) -> u64 {
    let later =
        values.range::<[u8], _>((std::ops::Bound::Included(beginning), std::ops::Bound::Unbounded));
    let names: Vec<_> =
        later.map(|(name, _)| *name).take_while(|it| it.starts_with(beginning)).collect();
    for name in &names {
        values.remove(name);
    }
    names.len() as u64
}

/// A single line of text loses its line break, because editors and `echo` add one.
fn value_of_file(content: &[u8]) -> &[u8] {
    let line = without_final_line_break(content);
    let is_text = |line: &str| !line.contains(|c: char| c.is_control() && c != '\t');
    if str::from_utf8(line).is_ok_and(is_text) { line } else { content }
}

pub fn without_final_line_break(value: &[u8]) -> &[u8] {
    value.strip_suffix(b"\r\n").unwrap_or(value.trim_suffix(b"\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_line_of_text_loses_its_line_break() {
        for (content, value) in
            [("5433\n", "5433"), ("a b\r\n", "a b"), ("\n", ""), ("ü\tb \n", "ü\tb ")]
        {
            assert_eq!(value_of_file(content.as_bytes()), value.as_bytes());
        }
        for content in [&b"a\nb\n"[..], b"a\n\n", b"a\r", b"", b"\xff\n", b"\x08\n", b"\0\n"] {
            assert_eq!(value_of_file(content), content);
        }
    }

    #[test]
    fn prefix_needs_a_separator_and_no_empty_part() {
        for prefix in ["/app/", "app:", "APP_", "shop-", "größe/", "/", ""] {
            assert!(Scope::new(prefix.into(), Vec::new()).is_ok(), "{prefix}");
        }
        for prefix in ["/app", "v2", "設定", "env//", "//app/"] {
            assert!(Scope::new(prefix.into(), Vec::new()).is_err(), "{prefix}");
        }
        for exclude in ["jobs/", "app/", "app", ""] {
            assert!(Scope::new("app/".into(), vec![exclude.into()]).is_err(), "{exclude}");
        }
    }

    #[test]
    fn ranges_have_all_keys_but_the_excluded_ones() {
        let keys: [&[u8]; 8] =
            [b"\0", b"a/", b"a/b", b"a/b/1", b"a/c", b"a/d", b"a/\xff\x01", b"\xff\x01"];
        let cases: [(&[u8], &[&[u8]]); 5] = [
            (b"a/", &[b"a/c", b"a/b/1", b"a/b"]),
            (b"a/", &[b"a/\xff"]),
            (b"", &[b"\xff"]),
            (b"", &[b"\0", b"a/b"]),
            (b"", &[]),
        ];
        for (prefix, excluded) in cases {
            let scope = Scope::new(prefix.into(), excluded.iter().map(|it| it.to_vec()).collect());
            let ranges = scope.unwrap().ranges();
            for key in keys {
                let is_in =
                    key.starts_with(prefix) && !excluded.iter().any(|it| key.starts_with(it));
                let found = ranges.iter().filter(|range| range.contains(key)).count();
                assert_eq!(found, usize::from(is_in), "{key:?} {ranges:?}");
            }
        }
    }
}
