//! Merges the sources as Helm merges values: maps are merged, and anything else replaces what an
//! earlier document has under that name.
//!
//! A raw file or a line of a flat format replaces only its own key. Only a list or a null removes
//! such keys, because a key and the keys under it often belong to different files.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Included, Unbounded};

use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};

use super::document::Document;
use super::file_value::value_of_file;
use super::scope::Scope;
use super::source::Source;
use super::value::Value;
use crate::records::{JsonValue, Layout, Part, Shape};

/// The result of the sources so far. Names are keys without the prefix.
#[derive(Default)]
pub(super) struct Merged<'a> {
    pub(super) values: BTreeMap<&'a [u8], Value<'a>>,
    /// The maps and lists that have not been replaced, by their folder.
    containers: BTreeMap<&'a [u8], (&'a Part, &'a Document)>,
    /// The folder of every list, even if it was replaced.
    pub(super) lists: BTreeSet<&'a [u8]>,
    /// The names that an overlay has removed. A later source can have set them again.
    pub(super) removed: BTreeSet<&'a [u8]>,
}

impl<'a> Merged<'a> {
    /// Removes what the source replaces, and then inserts its keys.
    pub(super) fn add(
        &mut self,
        source: &'a Source,
        scope: &Scope,
        keeps_newline: bool,
    ) -> Result<()> {
        for document in &source.documents {
            self.make_room(document, scope)?;
        }

        for file in source.raw_files() {
            let content = file.value.as_slice();
            self.set(
                &file.key,
                if keeps_newline { content.into() } else { value_of_file(content) },
            );
        }
        for document in &source.documents {
            for part in &document.outline {
                self.add_container(part, document);
            }
            for record in &document.records {
                if document.is_tree() {
                    self.values.insert(&record.key, Value::Tree(&record.value, document));
                } else {
                    self.set(&record.key, record.value.as_slice().into());
                }
            }
            if let Some((name, json)) = &document.json {
                self.patch(name, json, document, source.layout)?;
            }
        }
        Ok(())
    }

    /// Sets one key, and leaves the keys under it alone.
    pub(super) fn set(&mut self, name: &'a [u8], bytes: Cow<'a, [u8]>) {
        self.values.insert(name, Value::Single(bytes));
    }

    /// Removes the keys of earlier sources that the document replaces.
    fn make_room(&mut self, document: &Document, scope: &Scope) -> Result<()> {
        for Part { folder, shape, line, .. } in &document.outline {
            let name = folder.trim_suffix(b"/");
            match shape {
                Shape::List => _ = self.clear(folder),
                Shape::Null => {
                    if !self.clear(folder) && !self.has_removed(folder) && !scope.excludes(folder) {
                        let message = format!(
                            "the null on line {line} of {} removes nothing: no earlier source has '{}'",
                            document.name,
                            printable(name)
                        );
                        return Err(Error::failed(message).hint(
                            "check the name and the order of the sources, or write \"\" for an empty value",
                        ));
                    }
                }
                Shape::Map | Shape::Items => {
                    let is_value = matches!(self.values.get(name), Some(Value::Tree(..)));
                    if is_value && *shape == Shape::Items && self.is_list(folder) {
                        let (file, name) = (&document.name, printable(name));
                        return Err(Error::failed(format!("line {line} of {file} changes single items of '{name}', but --lists json stores that list as one value"))
                            .hint("write the whole list in the overlay"));
                    }
                    if is_value {
                        self.remove(name);
                    }
                    if *shape == Shape::Map && self.is_list(folder) {
                        self.remove_container(folder);
                    }
                }
            }
        }

        if document.is_tree() && !self.containers.is_empty() {
            for record in &document.records {
                self.remove_container(&[&record.key[..], b"/"].concat());
            }
        }
        Ok(())
    }

    /// Whether an overlay has removed the folder's name, or a key under it.
    fn has_removed(&self, folder: &[u8]) -> bool {
        let mut later = self.removed.range::<[u8], _>((Included(folder), Unbounded));
        self.removed.contains(folder.trim_suffix(b"/"))
            || later.next().is_some_and(|name| name.starts_with(folder))
    }

    /// Whether the name has a value, a map or a list, or keys under it.
    pub(super) fn has_name(&self, name: &[u8]) -> bool {
        let folder = [name, b"/"].concat();
        self.values.contains_key(name)
            || self.containers.contains_key(folder.as_slice())
            || under(&folder, &self.values).next().is_some()
    }

    /// Whether the name lies in a map of a document. The top of a file that is a source does not
    /// count, because it spans the whole prefix.
    pub(super) fn is_in_map(&self, name: &[u8]) -> bool {
        let mut folders = memchr::memchr_iter(b'/', name).map(|slash| name.split_at(slash + 1).0);
        folders.any(|folder| self.containers.contains_key(folder) && !self.is_list(folder))
    }

    fn is_list(&self, folder: &[u8]) -> bool {
        self.containers.get(folder).is_some_and(|(part, _)| part.shape == Shape::List)
    }

    fn add_container(&mut self, part: &'a Part, document: &'a Document) {
        if part.shape == Shape::List {
            self.lists.insert(&part.folder);
        }
        // A list stays a list if a map only changes some of its items.
        if part.shape != Shape::Null && !self.is_list(&part.folder) {
            self.containers.insert(&part.folder, (part, document));
        }
    }

    /// Removes a name and everything under it. Returns whether there was anything to remove.
    fn clear(&mut self, folder: &[u8]) -> bool {
        let mut has_removed = self.remove(folder.trim_suffix(b"/"));
        for name in names_under(folder, &self.values) {
            has_removed |= self.remove(name);
        }
        for inner in names_under(folder, &self.containers) {
            has_removed |= self.containers.remove(inner).is_some();
        }
        has_removed
    }

    /// Removes a map or a list, with the keys that documents have nested in it.
    fn remove_container(&mut self, folder: &[u8]) {
        if !self.containers.contains_key(folder) {
            return;
        }
        for name in names_under(folder, &self.values) {
            let value = self.values.get(name);
            if matches!(value, Some(Value::Tree(_, document)) if document.has_container(folder)) {
                self.remove(name);
            }
        }
        for inner in names_under(folder, &self.containers) {
            self.containers.remove(inner);
        }
    }

    fn remove(&mut self, name: &[u8]) -> bool {
        let Some((name, _)) = self.values.remove_entry(name) else {
            return false;
        };
        self.removed.insert(name);
        true
    }

    /// Sets a JSON value, or adds it to what earlier documents have for the same key.
    fn patch(
        &mut self,
        name: &'a [u8],
        patch: &'a JsonValue,
        document: &Document,
        layout: Layout,
    ) -> Result<()> {
        if layout == Layout::Merge && !patch.is_map() {
            let message = format!("{} is a list, but --documents merge needs a map", document.name);
            return Err(
                Error::failed(message).hint("use --documents json to replace the whole value")
            );
        }
        match self.values.get_mut(name) {
            None if layout == Layout::Merge => {
                _ = self.values.insert(name, Value::Patches(vec![patch]))
            }
            None => _ = self.values.insert(name, Value::Json(Box::new(Cow::Borrowed(patch)))),
            Some(Value::Patches(patches)) => patches.push(patch),
            Some(Value::Json(json)) => json.to_mut().patch(patch),
            Some(Value::Single(_) | Value::Tree(..)) => {
                let (file, name) = (&document.name, printable(name));
                return Err(Error::failed(format!("{file} cannot be merged into '{name}', which is a raw file in an earlier source"))
                    .hint("give the earlier file the extension .json, or remove the extension of the later one to replace it"));
            }
        }
        Ok(())
    }

    /// The maps that give no key, each with the last document that has it. A map that contains a
    /// list or another map does not count, and neither does a whole document.
    pub(super) fn empty_maps(&self) -> impl Iterator<Item = (&'a Part, &'a Document)> {
        self.containers.values().copied().filter(|(part, _)| {
            let folder = part.folder.as_slice();
            part.shape != Shape::List
                && !part.is_top
                && !self.values.contains_key(folder.trim_suffix(b"/"))
                && under(folder, &self.values).next().is_none()
                && under(folder, &self.containers).nth(1).is_none()
        })
    }

    /// Drops the names with this beginning, and returns their number.
    pub(super) fn exclude(&mut self, beginning: &[u8]) -> u64 {
        let names = names_under(beginning, &self.values);
        for name in &names {
            self.values.remove(name);
        }
        names.len() as u64
    }
}

fn under<'a, T>(beginning: &[u8], map: &BTreeMap<&'a [u8], T>) -> impl Iterator<Item = &'a [u8]> {
    let later = map.range::<[u8], _>((Included(beginning), Unbounded));
    later.map(|(name, _)| *name).take_while(move |name| name.starts_with(beginning))
}

fn names_under<'a, T>(beginning: &[u8], map: &BTreeMap<&'a [u8], T>) -> Vec<&'a [u8]> {
    under(beginning, map).collect()
}
