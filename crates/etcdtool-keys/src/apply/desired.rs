//! The state that the sources describe, and the keys that they speak for.

use std::collections::BTreeSet;

use clap::ValueEnum;
use etcdtool_client::base::{Refusal, counted, printable};
use etcdtool_client::{Error, Result};

use super::merge::Merged;
use super::scope::Scope;
use super::source::Source;
use crate::records::{Directory, Layout, Patterns, Record, check_path};

/// What happens to a map that gives no key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum EmptyMaps {
    #[default]
    Refuse,
    Skip,
}

/// Everything that decides which keys are wanted.
#[derive(Debug, Default)]
pub struct Inputs {
    /// A later source overrides an earlier one.
    pub sources: Vec<Source>,
    pub layout: Layout,
    /// Whether `--documents` was given.
    pub is_layout_chosen: bool,
    pub empty_maps: EmptyMaps,
    /// Set if a source is a directory.
    pub patterns: Option<Patterns>,
    /// The names and values of `--set`, `--set-env` and `--set-file`.
    pub settings: Vec<Record>,
    pub keeps_newline: bool,
    pub prunes: bool,
}

/// The merged sources. Its names are keys without the prefix.
pub struct Desired<'a> {
    pub scope: &'a Scope,
    pub(super) inputs: &'a Inputs,
    pub(super) merged: Merged<'a>,
    pub(super) directories: Vec<&'a Directory>,
    /// The names that only `--set` has. They prove nothing about the sources.
    pub(super) only_set: BTreeSet<&'a [u8]>,
    /// The number of paths that the patterns match, and of excluded keys and documents.
    pub(super) ignored: u64,
    pub(super) empty_map: Option<Refusal>,
}

impl<'a> Desired<'a> {
    /// Merges the sources. Fails if they have no key.
    pub fn new(scope: &'a Scope, inputs: &'a Inputs) -> Result<Self> {
        let mut merged = Merged::default();
        for source in &inputs.sources {
            merged.add(source, scope, inputs.keeps_newline)?;
        }
        let mut only_set = BTreeSet::new();
        for Record { key, .. } in &inputs.settings {
            if !merged.values.contains_key(key.as_slice()) {
                check_dots(key, &merged)?;
                only_set.insert(key.as_slice());
            }
        }
        for Record { key, value, .. } in &inputs.settings {
            merged.set(key, value.as_slice().into());
        }
        let empty_map = match inputs.empty_maps {
            EmptyMaps::Refuse => empty_map(&merged, scope),
            EmptyMaps::Skip => None,
        };

        let directories =
            Vec::from_iter(inputs.sources.iter().filter_map(|it| it.directory.as_ref()));
        let mut ignored = directories.iter().map(|it| it.ignored.len() as u64).sum();
        for excluded in scope.excluded_names() {
            ignored += merged.exclude(excluded);
        }
        if merged.values.len() == only_set.len() {
            return Err(Error::failed("the sources contain no keys")
                .hint("check the paths, the patterns in .etcdignore, and --exclude"));
        }
        Ok(Self { scope, inputs, merged, directories, only_set, ignored, empty_map })
    }

    /// Whether the sources could have this name, so that its absence means a deletion.
    pub(super) fn speaks_for(&self, name: &[u8]) -> bool {
        // Programs such as APISIX keep a placeholder in the key that is the prefix itself.
        if name.is_empty() {
            return false;
        }
        if self.inputs.patterns.is_none() || self.is_removed(name) {
            return true;
        }
        let is_possible = if has_double_slash(name) {
            // Only a path or a URL that is a name in a document gives such a key.
            self.merged.is_in_map(name)
        } else {
            let files = || self.inputs.layout.files_for(name);
            !name.ends_with(b"/")
                && (check_path(name).is_ok() || files().iter().any(|it| check_path(it).is_ok()))
        };
        is_possible && !self.is_protected(name)
    }

    /// Whether the patterns protect the key. A name such as `http://host/password` is also checked
    /// with single slashes, because patterns are written for paths.
    pub(super) fn is_protected(&self, name: &[u8]) -> bool {
        let Some(patterns) = &self.inputs.patterns else {
            return false;
        };
        let parts = name.split(|byte| *byte == b'/').filter(|part| !part.is_empty());
        self.is_ignored(name, patterns)
            || has_double_slash(name)
                && self.is_ignored(&Vec::from_iter(parts).join(&b'/'), patterns)
    }

    /// Whether the patterns hide the name, judging by all files that could give it.
    fn is_ignored(&self, name: &[u8], patterns: &Patterns) -> bool {
        let files = self.inputs.layout.files_for(name);
        let mut valid = files.iter().filter(|path| check_path(path).is_ok()).peekable();
        // A pattern such as `*.json` matches a possible file of almost every key, so it protects
        // only the keys of the files that exist.
        let protects = |path: &Vec<u8>| {
            patterns.hides_by_name(path)
                || self.inputs.sources.iter().any(|it| it.has_ignored(path))
        };
        (valid.peek().is_some() && valid.all(|path| patterns.hides(path)))
            || files.iter().any(protects)
    }

    /// Whether an overlay or a shorter list has removed this name, which the merge does not have.
    pub(super) fn is_removed(&self, name: &[u8]) -> bool {
        self.merged.removed.contains(name) || self.list_items(name).next().is_some()
    }

    /// Whether the name belongs to an item that its list no longer has.
    pub(super) fn is_in_dropped_item(&self, name: &[u8]) -> bool {
        self.list_items(name).any(|item| !self.merged.has_name(item))
    }

    /// The items of the documents' lists that the name is, or lies under.
    fn list_items<'n>(&self, name: &'n [u8]) -> impl Iterator<Item = &'n [u8]> {
        let ends = memchr::memchr_iter(b'/', name).map(|slash| slash + 1);
        [0].into_iter().chain(ends).filter_map(move |end| {
            let (list, rest) = name.split_at(end);
            let index = rest.split(|byte| *byte == b'/').next()?;
            let is_index = !index.is_empty() && index.iter().all(u8::is_ascii_digit);
            name.get(..end + index.len()).filter(|_| is_index && self.merged.lists.contains(list))
        })
    }
}

fn has_double_slash(name: &[u8]) -> bool {
    name.array_windows().any(|pair| pair == b"//")
}

/// Rejects Helm's spelling `image.tag` of the name `image/tag`, which would add a key that nobody
/// reads.
fn check_dots(name: &[u8], merged: &Merged<'_>) -> Result<()> {
    let is_meant = |other: &[u8]| {
        other.len() == name.len()
            && name
                .iter()
                .zip(other)
                .all(|(own, other)| own == other || (own, other) == (&b'.', &b'/'))
    };
    match merged.values.keys().find(|other| is_meant(other)) {
        Some(meant) => {
            // Show only the sources' spelling, because errors do not repeat the argument of a
            // secret.
            let message = format!(
                "a name uses dots where the sources have slashes: did you mean '{}'?",
                printable(meant)
            );
            Err(Error::usage(message).hint("separate nested names with slashes"))
        }
        None => Ok(()),
    }
}

/// Refuses a map without keys. Some programs need a key for it, and others fail if it has one.
fn empty_map(merged: &Merged<'_>, scope: &Scope) -> Option<Refusal> {
    let mut maps = merged.empty_maps().filter(|(part, _)| !scope.excludes(&part.folder));
    let (part, document) = maps.next()?;
    let name = printable(part.folder.trim_suffix(b"/"));
    let mut danger = format!(
        "'{name}' on line {} of {} is an empty map, so no key would be written for it",
        part.line, document.name
    );
    let others = maps.count();
    if others > 0 {
        danger += &format!("; the same goes for {}", counted(others, "other map", "other maps"));
    }
    Some(Refusal::new(
        danger,
        "write \"\" for a key with an empty value, or add --empty-maps skip to leave such maps out",
    ))
}
