//! The state that the sources describe, and the keys that they speak for.

use std::collections::BTreeSet;

use etcdtool_client::base::{Refusal, counted, printable};
use etcdtool_client::{Error, Result};

use super::merge::Merged;
use super::scope::Scope;
use super::source::Source;
use crate::records::{Directory, Layout, Patterns, Record, check_path};

/// Everything that decides which keys are wanted.
#[derive(Debug, Default)]
pub struct Inputs {
    /// A later source overrides an earlier one.
    pub sources: Vec<Source>,
    pub layout: Layout,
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
        for Record { key, value, .. } in &inputs.settings {
            if !merged.values.contains_key(key.as_slice()) {
                only_set.insert(key.as_slice());
            }
            merged.set(key, value.as_slice().into());
        }
        let empty_map = empty_map(&merged, scope);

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
        let Some(patterns) = &self.inputs.patterns else {
            return true;
        };
        self.is_removed(name) || (!name.ends_with(b"/") && !self.is_ignored(name, patterns))
    }

    /// Whether the patterns protect the key, judging by all files that could give it.
    fn is_ignored(&self, name: &[u8], patterns: &Patterns) -> bool {
        let mut files = self.inputs.layout.files_for(name);
        files.retain(|path| check_path(path).is_ok());
        // A pattern such as `*.json` matches a possible file of almost every key, so it protects
        // only the keys of the files that exist.
        let protects = |path: &Vec<u8>| {
            patterns.hides_by_name(path)
                || self.inputs.sources.iter().any(|it| it.has_ignored(path))
        };
        files.iter().all(|path| patterns.hides(path)) || files.iter().any(protects)
    }

    /// Whether an overlay or a shorter list has removed this name, which the merge does not have.
    pub(super) fn is_removed(&self, name: &[u8]) -> bool {
        self.merged.removed.contains(name) || self.is_list_item(name)
    }

    /// Whether the name is an item of a list in a document, or lies below one.
    fn is_list_item(&self, name: &[u8]) -> bool {
        let ends = memchr::memchr_iter(b'/', name).map(|slash| slash + 1);
        [0].into_iter().chain(ends).any(|end| {
            let (list, rest) = name.split_at(end);
            let index = rest.split(|byte| *byte == b'/').next().unwrap_or_default();
            self.merged.lists.contains(list)
                && !index.is_empty()
                && index.iter().all(u8::is_ascii_digit)
        })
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
    Some(Refusal::new(danger, "write \"\" for a key with an empty value, or delete the line"))
}
