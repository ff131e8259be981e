//! Documents whose nested names, joined by slashes, are the keys.

use std::collections::{HashMap, HashSet};
use std::hash::BuildHasher as _;
use std::io::{BufRead, ErrorKind};

use bytes::{Buf as _, Bytes};
use clap::ValueEnum;
use etcdtool_client::base::golang;
use etcdtool_client::base::printable;
use foldhash::quality::RandomState;

use super::document::{self, BLANK, Document, Event, REPEATED_NAME};
use super::{FileWarning, FirstFew, ReadOptions, Reader, Record, RecordError, RecordFormat};

pub(super) const SEPARATOR: u8 = b'/';
/// The maximum size of a document, in bytes.
pub(super) const MAX_TEXT: usize = 64 << 20;

/// How lists are imported.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Lists {
    /// A key for each item, with its index from 0: users/0/name
    #[default]
    Index,
    /// One key with the list as JSON text
    Json,
    /// Fail with an error
    Refuse,
}

/// A map, a list or a null in a tree. An overlay needs these to decide what it replaces.
#[derive(Debug)]
pub(crate) struct Part {
    /// The common beginning of the keys in it: its name and a slash, or nothing for the top.
    pub(crate) folder: Vec<u8>,
    pub(crate) shape: Shape,
    pub(crate) line: u64,
    /// Whether it is the whole document.
    pub(crate) is_top: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    Map,
    /// A map whose names are all numbers, so that it can address the items of a list.
    Items,
    List,
    Null,
}

pub(super) struct Tree {
    document: Box<dyn Document>,
    lists: Lists,
    /// The path of the last name or item.
    path: Vec<u8>,
    levels: Vec<Level>,
    has_ended: bool,
    /// The place of each key seen, to detect duplicates. Stores hashes, because full keys can take
    /// far more memory than the document.
    places: HashMap<u64, Place>,
    /// The number of maps and lists that have begun.
    level_count: u32,
    hasher: RandomState,
    /// The paths of the nested maps and lists that are empty.
    empty_paths: FirstFew,
    /// The paths of the lists that are not inside another list, each with a slash at its end.
    list_folders: Vec<Vec<u8>>,
    /// Collected only for an overlay.
    outline: Option<Vec<Part>>,
}

/// Where a key was seen. A document is small enough for these numbers.
struct Place {
    line: u32,
    /// The number of its map or list.
    level: u32,
}

/// An open map or list.
struct Level {
    number: u32,
    /// The hashes of the paths of the maps, lists and nulls in this map. Its keys are in `places`.
    containers: HashSet<u64>,
    /// The length of this level's path.
    length: usize,
    /// The next item's index; none for a map.
    item: Option<u64>,
    is_empty: bool,
    has_only_numbers: bool,
    line: u64,
}

impl Tree {
    pub(super) fn open(
        text: Bytes,
        format: RecordFormat,
        options: &ReadOptions,
    ) -> Result<Self, RecordError> {
        Ok(Self {
            document: open_document(text, format)?,
            lists: options.lists,
            outline: options.is_overlay.then(Vec::new),
            path: Vec::new(),
            levels: Vec::new(),
            has_ended: false,
            places: HashMap::new(),
            level_count: 0,
            hasher: RandomState::default(),
            empty_paths: FirstFew::default(),
            list_folders: Vec::new(),
        })
    }

    /// Returns the value if the event completes one. Its key is `path`.
    fn value(&mut self, event: Event, line: u64) -> Result<Option<Vec<u8>>, RecordError> {
        let invalid = |reason| Err(RecordError::file(line, reason));
        match event {
            Event::End => {
                self.leave();
                return Ok(None);
            }
            Event::Name(name) => {
                self.enter(&name);
                return Ok(None);
            }
            // An empty file, or one that ends in `---`.
            Event::Scalar(scalar) if self.levels.is_empty() && scalar.is_null() => return Ok(None),
            _ if self.has_ended => return invalid("there is more than one document"),
            Event::Scalar(_) if self.levels.is_empty() => {
                return invalid("the document is neither a map nor a list");
            }
            _ => {}
        }

        if let Some(index) = self.levels.last_mut().and_then(|level| level.item.as_mut()) {
            let name = index.to_string();
            *index += 1;
            self.enter(name.as_bytes());
        } else if self.repeats_name(&event) {
            return invalid(REPEATED_NAME);
        }

        match event {
            Event::Scalar(scalar) if scalar.is_blank() && self.outline.is_some() => invalid(BLANK),
            Event::Scalar(scalar)
                if scalar.is_null() && self.outline.is_some() && !self.is_in_list() =>
            {
                self.add_part(Shape::Null, line);
                Ok(None)
            }
            Event::Scalar(scalar) if scalar.is_null() => invalid(
                "null is not a value: write \"\" for an empty value, or \"null\" for the word itself",
            ),
            Event::Scalar(scalar) => Ok(Some(scalar.bytes)),
            Event::List if self.lists == Lists::Refuse => {
                invalid("this is a list: use --lists index or --lists json to import it")
            }
            Event::List if self.lists == Lists::Json && !self.levels.is_empty() => {
                self.add_part(Shape::List, line);
                list_to_json(&mut *self.document, line, self.outline.is_some()).map(Some)
            }
            event => {
                if event == Event::List && !self.is_in_list() {
                    self.list_folders.push(self.folder());
                }
                self.level_count += 1;
                self.levels.push(Level {
                    number: self.level_count,
                    containers: HashSet::new(),
                    length: self.path.len(),
                    item: (event == Event::List).then_some(0),
                    is_empty: true,
                    has_only_numbers: true,
                    line,
                });
                Ok(None)
            }
        }
    }

    /// Notes the name of a value that begins in a map, and returns whether that map already has it.
    /// Two scalars of the same name are found later, as a duplicate key.
    fn repeats_name(&mut self, value: &Event) -> bool {
        let Some(level) = self.levels.last_mut() else {
            return false;
        };
        let hash = || self.hasher.hash_one(&self.path);
        if matches!(value, Event::Scalar(scalar) if !scalar.is_null()) {
            return !level.containers.is_empty() && level.containers.contains(&hash());
        }
        let hash = hash();
        !level.containers.insert(hash)
            || self.places.get(&hash).is_some_and(|it| it.level == level.number)
    }

    fn is_in_list(&self) -> bool {
        self.levels.iter().any(|level| level.item.is_some())
    }

    /// The common beginning of the keys under the current path.
    fn folder(&self) -> Vec<u8> {
        let slash: &[u8] = if self.levels.is_empty() { &[] } else { &[SEPARATOR] };
        [&self.path, slash].concat()
    }

    /// Adds the current path to the outline, if one is collected.
    fn add_part(&mut self, shape: Shape, line: u64) {
        if let Some(mut outline) = self.outline.take() {
            outline.push(Part {
                folder: self.folder(),
                shape,
                line,
                is_top: self.levels.is_empty(),
            });
            self.outline = Some(outline);
        }
    }

    /// Sets the last part of the path.
    fn enter(&mut self, name: &[u8]) {
        if let Some(level) = self.levels.last_mut() {
            level.is_empty = false;
            level.has_only_numbers &= !name.is_empty() && name.iter().all(u8::is_ascii_digit);
            self.path.truncate(level.length);
        }
        if self.levels.len() > 1 {
            self.path.push(SEPARATOR);
        }
        self.path.extend(name);
    }

    /// Ends the innermost map or list.
    fn leave(&mut self) {
        let Some(level) = self.levels.pop() else {
            return;
        };
        self.path.truncate(level.length);
        self.has_ended = self.levels.is_empty();
        if level.is_empty && !self.has_ended {
            self.empty_paths.add(|| format!("'{}'", printable(&self.path)));
        }

        let shape = match level {
            Level { item: Some(_), .. } => Shape::List,
            // The document `{}` is an overlay that changes nothing.
            Level { is_empty: true, .. } if self.has_ended => return,
            Level { is_empty: false, has_only_numbers: true, .. } => Shape::Items,
            _ => Shape::Map,
        };
        self.add_part(shape, level.line);
    }
}

impl Reader for Tree {
    fn list_folders(&self) -> &[Vec<u8>] {
        &self.list_folders
    }

    fn take_outline(&mut self) -> Vec<Part> {
        self.outline.take().unwrap_or_default()
    }

    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        while let Some((event, line)) = self.document.next()? {
            let Some(value) = self.value(event, line)? else {
                continue;
            };
            if self.path.is_empty() {
                return Err(RecordError::file(line, "its key is empty"));
            }
            let place = Place {
                line: u32::try_from(line).unwrap_or(u32::MAX),
                level: self.levels.last().map_or(0, |level| level.number),
            };
            if let Some(Place { line: first, .. }) =
                self.places.insert(self.hasher.hash_one(&self.path), place)
            {
                let key = String::from_utf8_lossy(&self.path);
                let reason = format!(
                    "duplicate key {} (first seen on line {first})",
                    golang::quote::quote(key.as_bytes())
                );
                return Err(RecordError::file(line, reason));
            }
            return Ok(Some(Record { key: self.path.clone(), value, line, ..Record::default() }));
        }
        Ok(None)
    }

    fn warning(&self) -> Option<FileWarning> {
        let paths = &self.empty_paths;
        (paths.count() > 0).then(|| FileWarning::EmptyContainers(paths.clone()))
    }
}

/// Parses TOML, or else JSON or YAML.
pub(super) fn open_document(
    text: Bytes,
    format: RecordFormat,
) -> Result<Box<dyn Document>, RecordError> {
    match format {
        RecordFormat::Toml => document::open_toml(&text),
        _ => document::open_json_or_yaml(Box::new(text.reader())),
    }
}

pub(super) fn read_text(mut input: impl BufRead) -> Result<Bytes, RecordError> {
    let mut text = Vec::new();
    loop {
        let part = match input.fill_buf() {
            Ok([]) => return Ok(text.into()),
            Ok(part) => part,
            Err(error) if error.kind() == ErrorKind::Interrupted => continue,
            Err(error) => return Err(RecordError::unreadable(1, error)),
        };
        text.extend_from_slice(part);
        let read = part.len();
        input.consume(read);
        if text.len() > MAX_TEXT {
            let reason = format!(
                "files of this format are limited to {} MiB; JSON lines, CSV and --format lines are not limited",
                MAX_TEXT >> 20
            );
            return Err(RecordError::file(1, reason));
        }
    }
}

/// Reads the rest of a list as JSON text. Numbers, booleans and null keep their type; everything
/// else is text.
fn list_to_json(
    document: &mut dyn Document,
    line: u64,
    is_overlay: bool,
) -> Result<Vec<u8>, RecordError> {
    let mut text = vec![b'['];
    let mut ends = vec![b']'];
    while let Some(&end) = ends.last() {
        let Some((event, line)) = document.next()? else {
            return Err(RecordError::file(line, "the list is not closed"));
        };
        let invalid = |reason| RecordError::file(line, reason);
        let is_first = matches!(text.last(), Some(b'[' | b'{' | b':'));
        if !is_first && event != Event::End {
            text.push(b',');
        }

        match event {
            Event::Map => {
                text.push(b'{');
                ends.push(b'}');
            }
            Event::List => {
                text.push(b'[');
                ends.push(b']');
            }
            Event::End => {
                text.push(end);
                ends.pop();
            }
            Event::Name(name) => {
                quote(&name, &mut text).map_err(invalid)?;
                text.push(b':');
            }
            Event::Scalar(scalar) if scalar.is_blank() && is_overlay => {
                return Err(RecordError::file(line, BLANK));
            }
            Event::Scalar(scalar) if scalar.is_null() => text.extend(b"null"),
            Event::Scalar(scalar) if scalar.is_json_literal() => text.extend(scalar.bytes),
            Event::Scalar(scalar) => quote(&scalar.bytes, &mut text).map_err(invalid)?,
        }
    }
    Ok(text)
}

fn quote(bytes: &[u8], text: &mut Vec<u8>) -> Result<(), String> {
    let content = std::str::from_utf8(bytes);
    let content = content.map_err(|_| "JSON text cannot hold binary data: use --lists index")?;
    serde_json::to_writer(text, content).map_err(|error| error.to_string())
}
