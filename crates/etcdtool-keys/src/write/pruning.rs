//! The checks of every command that deletes the keys which its source lacks: `apply --prune`,
//! `import --prune`, `mirror --prune` and `revert`. They refuse to delete keys that the source does
//! not cover.

use std::fmt::Display;

use etcdtool_client::base::{Message, Refusal, printable, shell_bytes};
use etcdtool_client::kv::KeyRange;

use crate::records::{Directory, Layout};
use crate::{CountedKeys, PrefixRewrite};

/// The keys that a pruning can delete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reach {
    Prefix,
    /// All keys, and the source is a whole store, too.
    WholeStore,
    /// All keys, although the source is only a prefix.
    BeyondSource,
}

impl Reach {
    pub(crate) fn of(source_prefix: &[u8], target_prefix: &[u8]) -> Self {
        if !target_prefix.is_empty() {
            Self::Prefix
        } else if source_prefix.is_empty() {
            Self::WholeStore
        } else {
            Self::BeyondSource
        }
    }
}

/// Whether the pruning would only empty its target, which usually means a wrong source.
/// `target_keys` is `None` if they have not been counted.
pub(crate) fn empties_target(source_keys: u64, target_keys: Option<u64>) -> bool {
    source_keys == 0 && target_keys != Some(0)
}

/// Finds a wrong prefix by the keys that a pruning would delete. Add the keys of the source and the
/// keys to delete in any order, both under their names in the target, and then call
/// [`Self::mistake`].
#[derive(Clone, Debug, Default)]
pub(crate) struct PrefixCheck {
    source_prefix: Vec<u8>,
    target_prefix: Vec<u8>,
    source: KeysByPosition,
    deleted: KeysByPosition,
}

/// Keys with a prefix such as `app`.
#[derive(Clone, Debug, Default)]
struct KeysByPosition {
    all: CountedKeys,
    /// Keys such as `app/a`.
    below: CountedKeys,
    /// Keys such as `apple`. The key `app` is neither below nor beside the prefix.
    beside: CountedKeys,
}

impl KeysByPosition {
    fn add(&mut self, key: &[u8], prefix: &[u8]) {
        self.all.add(key);
        match key.get(prefix.len()) {
            Some(b'/') => self.below.add(key),
            Some(_) => self.beside.add(key),
            None => {}
        }
    }
}

/// A prefix that makes a pruning delete keys which its source does not cover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PrefixMistake {
    pub(crate) danger: String,
    /// The corrected prefix of the source.
    pub(crate) source_prefix: Vec<u8>,
    /// The corrected prefix of the target.
    pub(crate) target_prefix: Vec<u8>,
}

impl PrefixMistake {
    /// `remedy` names the corrected prefixes with the flags of the command.
    pub(crate) fn refusal(self, remedy: impl Into<Message>) -> Refusal {
        Refusal::new(self.danger, remedy)
    }
}

impl PrefixCheck {
    pub(crate) fn new(source_prefix: &[u8], target_prefix: &[u8]) -> Self {
        Self {
            source_prefix: source_prefix.to_vec(),
            target_prefix: target_prefix.to_vec(),
            ..Self::default()
        }
    }

    /// Adds a key of the source, under its name in the target.
    pub(crate) fn add_source_key(&mut self, key: &[u8]) {
        self.source.add(key, &self.target_prefix);
    }

    /// Adds a key of the target that the pruning would delete.
    pub(crate) fn add_deleted_key(&mut self, key: &[u8]) {
        self.deleted.add(key, &self.target_prefix);
    }

    /// The mistake in the prefixes, if there is one. There is none if no key would be deleted.
    pub(crate) fn mistake(&self) -> Option<PrefixMistake> {
        if self.deleted.all.count == 0 {
            return None;
        }
        if Reach::of(&self.source_prefix, &self.target_prefix) == Reach::BeyondSource {
            return Some(self.whole_store());
        }
        let danger = self.neighbours().or_else(|| self.slash_on_one_side())?;
        Some(PrefixMistake {
            danger,
            source_prefix: with_slash(&self.source_prefix),
            target_prefix: with_slash(&self.target_prefix),
        })
    }

    fn whole_store(&self) -> PrefixMistake {
        let danger = format!(
            "the destination has no prefix, so --prune deletes every key in its store that does not come from '{}': {}",
            printable(&self.source_prefix),
            self.deleted.all
        );
        let prefix = self.source_prefix.clone();
        PrefixMistake { danger, source_prefix: prefix.clone(), target_prefix: prefix }
    }

    /// Whether the source has keys such as `app/a` and none such as `apple`, which the pruning
    /// would delete.
    fn deletes_beside_source(&self) -> bool {
        self.source.below.count > 0
            && self.source.beside.count == 0
            && self.deleted.beside.count > 0
    }

    /// Detects a prefix such as `app` that also prunes `apple/`.
    fn neighbours(&self) -> Option<String> {
        if !lacks_slash(&self.target_prefix) || !self.deletes_beside_source() {
            return None;
        }
        let (target, keys) = (printable(&self.target_prefix), &self.deleted.beside);
        Some(format!(
            "--prune deletes {keys} outside of '{target}/': '{target}' is probably missing a trailing slash"
        ))
    }

    /// Detects prefixes that turn `app/a` into `copy//a` or `copya`, so that `copy/a` is pruned.
    fn slash_on_one_side(&self) -> Option<String> {
        let (source, target) = (printable(&self.source_prefix), printable(&self.target_prefix));
        let keys = &self.deleted.all;
        if lacks_slash(&self.source_prefix) {
            return (target.ends_with('/') && self.deletes_beside_source()).then(|| format!(
                "'{source}/NAME' becomes '{target}/NAME', and --prune deletes {keys}: '{source}' is probably missing a trailing slash"
            ));
        }

        // A prefix such as `copy-` has a separator of its own, so it needs no slash.
        let is_word = self.target_prefix.last().is_some_and(|last| !last.is_ascii_punctuation());
        let deletes_folder = self.deleted.below.count > 0 && self.source.below.count == 0;
        (is_word && (source.ends_with('/') || deletes_folder)).then(|| format!(
            "'{source}NAME' becomes '{target}NAME', and --prune deletes {keys}: '{target}' is probably missing a trailing slash"
        ))
    }
}

/// Refuses the prefix that `flag` adds if the source's keys have it already, so that `app/a` would
/// be replaced by `app/app/a`. `directory` has all keys of the source under their new names, and
/// none of them exists in the target.
pub(crate) fn doubled_prefix(
    flag: &str,
    added: &[u8],
    directory: &[u8],
    deleted: impl Display,
) -> Option<Refusal> {
    if added.is_empty() || !directory.starts_with(&added.repeat(2)) {
        return None;
    }
    let prefix = printable(added);
    let danger = format!(
        "with {flag}, the keys would become '{prefix}{prefix}…', and --prune would delete the originals: {deleted}"
    );
    Some(Refusal::new(danger, format!("use --prefix {} instead of {flag}", shell_bytes(added))))
}

/// Refuses to delete keys that the source cannot have, because they are outside of the `ranges`
/// that were exported.
pub(crate) fn outside_of_export<'a>(
    ranges: &[KeyRange],
    rewrite: &PrefixRewrite,
    deleted: impl Iterator<Item = &'a [u8]>,
) -> Option<Refusal> {
    // The ranges refer to the keys in the files, so undo the prefix rewrite before comparing.
    let undo_rewrite = rewrite.reversed();
    let mut outside = CountedKeys::default();
    for key in deleted {
        let exported_key = undo_rewrite.apply(key);
        if !ranges.iter().any(|range| range.contains(&exported_key)) {
            outside.add(key);
        }
    }
    if outside.count == 0 {
        return None;
    }

    let start = ranges.iter().map(KeyRange::key).min()?;
    let danger = format!(
        "--prune deletes {outside} outside of the exported range, which begins at '{}': the prefix is probably too short",
        printable(start)
    );
    let is_one_prefix = ranges.iter().all(|range| KeyRange::prefix(start).includes(range));
    let remedy = if is_one_prefix {
        format!("use --prefix {}", shell_bytes(start))
    } else {
        "import each export with its own --prefix, or leave out --prune".to_owned()
    };
    Some(Refusal::new(danger, remedy))
}

/// Refuses to delete keys whose files exist, after a glob such as `config/*` has made each folder a
/// source. `deleted` has each key with its name, which is the key without its prefix.
pub(crate) fn outside_of_directories<'a>(
    directories: &[&Directory],
    layout: Layout,
    deleted: impl Iterator<Item = (&'a [u8], Vec<u8>)>,
) -> Option<Refusal> {
    let mut moved_up = CountedKeys::default();
    for (key, name) in deleted {
        let is_moved_up = |directory: &&Directory| {
            let below = name.strip_prefix(directory.name.as_slice());
            let below = below.and_then(|rest| rest.strip_prefix(b"/"));
            below.is_some_and(|name| layout.files_for(name).iter().any(|it| directory.has_file(it)))
        };
        if directories.len() > 1 && directories.iter().any(is_moved_up) {
            moved_up.add(key);
        }
    }
    (moved_up.count > 0).then(|| {
        let danger = format!(
            "--prune deletes {moved_up} whose file still exists, because a source directory's name is not part of its keys"
        );
        Refusal::new(danger, "pass the parent directory, for example config/ instead of config/*")
    })
}

/// The refusal for a source that reports further pages, which can have the keys to delete.
pub(crate) fn other_pages(deleted: &CountedKeys) -> Refusal {
    let danger =
        format!("--prune deletes {deleted} that may be on the missing pages of the result");
    Refusal::new(danger, "run `get` again without --limit, or leave out --prune")
}

fn lacks_slash(prefix: &[u8]) -> bool {
    prefix.last().is_some_and(|last| *last != b'/')
}

pub(crate) fn with_slash(prefix: &[u8]) -> Vec<u8> {
    if lacks_slash(prefix) { [prefix, b"/"].concat() } else { prefix.to_vec() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mistake(prefixes: [&str; 2], source: &str, deleted: &str) -> Option<PrefixMistake> {
        let mut check = PrefixCheck::new(prefixes[0].as_bytes(), prefixes[1].as_bytes());
        source.split_whitespace().for_each(|key| check.add_source_key(key.as_bytes()));
        deleted.split_whitespace().for_each(|key| check.add_deleted_key(key.as_bytes()));
        check.mistake()
    }

    #[test]
    fn wrong_prefix_is_named_and_corrected() {
        #[rustfmt::skip]
        let cases = [
            (["app", "app"], "app app/a", "app/b apple/a", "('apple/a') outside of 'app/'", ["app/", "app/"]),
            (["app", "copy/"], "copy//a", "copy/a", "becomes 'copy//NAME'", ["app/", "copy/"]),
            (["app/", "copy"], "copya", "copyright", "becomes 'copyNAME'", ["app/", "copy/"]),
            (["", "copy"], "copya", "copy/a", "becomes 'copyNAME'", ["", "copy/"]),
            (["app/", ""], "a", "users/a", "every key in its store", ["app/", "app/"]),
        ];
        for (prefixes, source, deleted, danger, corrected) in cases {
            let found = mistake(prefixes, source, deleted).expect(danger);
            assert!(found.danger.contains(danger), "{found:?}");
            assert_eq!([found.source_prefix, found.target_prefix], corrected.map(Vec::from));
            assert_eq!(mistake(prefixes, source, ""), None);
        }
    }

    #[test]
    fn prefix_that_deletes_only_what_its_source_covers_is_no_mistake() {
        for (prefixes, source, deleted) in [
            (["", ""], "/a", "b"),
            (["app/", "copy/"], "copy/a", "copy/b"),
            (["app", "app"], "app/a", "app app/b"),
            (["app", "app"], "app/a apple/a", "apple/b"),
            (["job", "job"], "job1", "job2"),
            (["job", "jobs/"], "jobs/1", "jobs/2"),
            (["app/", "copy-"], "copy-a", "copy-b"),
            (["", "backup"], "backup/registry/a", "backup/registry/b"),
            (["", "backup/"], "backup//registry/a", "backup/b"),
        ] {
            assert_eq!(mistake(prefixes, source, deleted), None, "{prefixes:?}");
        }
    }

    #[test]
    fn empty_source_is_harmless_only_if_the_target_is_known_to_be_empty() {
        assert!(empties_target(0, None) && empties_target(0, Some(1)));
        assert!(!empties_target(0, Some(0)) && !empties_target(1, Some(1)));
    }
}
