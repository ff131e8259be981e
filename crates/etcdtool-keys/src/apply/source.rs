//! A directory or a file, read into memory.

use std::collections::{HashMap, HashSet};
use std::io::BufReader;
use std::path::Path;

use etcdtool_client::base::files::peek;
use etcdtool_client::base::{Refusal, printable};
use etcdtool_client::{Error, Result};

use super::document::Document;
use super::scope::Scope;
use crate::import::Input;
use crate::records::{
    Directory, Layout, ReadOptions, Record, RecordError, WrongContent, shown_path,
};

/// Enough of a file to recognise a Git LFS pointer.
const START: usize = 128;

/// The files of one source do not override each other.
#[derive(Debug, Default)]
pub struct Source {
    /// `None` for a file. It lists the documents too, but without their content.
    pub(super) directory: Option<Directory>,
    pub(super) layout: Layout,
    pub documents: Vec<Document>,
    /// For each ignored document that exists, the common beginning of its keys.
    pub(super) ignored_documents: HashSet<Vec<u8>>,
}

impl Source {
    /// Reads a file as a document. `refuse` decides about a sign of an incomplete checkout.
    pub fn of_file(
        path: &Path,
        options: ReadOptions,
        refuse: impl Fn(Refusal) -> Result<()>,
    ) -> Result<Self> {
        let name = path.display().to_string();
        let file = BufReader::new(Input::File(path.to_owned()).open(&name)?);
        let (start, file) = peek(file, START)
            .map_err(|error| RecordError::unreadable(1, error).explained(&name))?;
        if let Some(flaw) = WrongContent::of(&start) {
            refuse(flaw.refusal(&name))?;
        }
        let document = Document::read(file, name, b"", options)?;
        if let Some(refusal) = document.encryption_refusal() {
            refuse(refusal)?;
        }
        Ok(Self { documents: vec![document], ..Self::default() })
    }

    /// Parses the documents of the directory at `path`, except those that `scope` excludes.
    /// `refuse` decides about each sign of an incomplete checkout.
    pub fn of_directory(
        mut directory: Directory,
        path: &Path,
        layout: Layout,
        scope: &Scope,
        options: &ReadOptions,
        refuse: impl Fn(Refusal) -> Result<()>,
    ) -> Result<Self> {
        for flaw in &directory.flaws {
            if !scope.excludes(&layout.beginning(&flaw.path)) {
                refuse(flaw.refusal(path))?;
            }
        }

        let ignored = directory.ignored.iter().filter(|path| layout.document(path).is_some());
        let ignored_documents = ignored.map(|path| layout.beginning(path)).collect();
        let mut documents = Vec::new();
        for file in &mut directory.records {
            let Some((_, format)) = layout.document(&file.key) else {
                continue;
            };
            let beginning = layout.beginning(&file.key);
            if scope.excludes(&beginning) {
                directory.ignored.insert(file.key.clone());
                continue;
            }
            let (text, name) = (std::mem::take(&mut file.value), shown_path(path, &file.key));
            let options = ReadOptions { format: Some(format), columns: None, ..options.clone() };
            documents.push(if layout.gives_json() {
                Document::read_json(&text, name, &beginning, &options)?
            } else {
                Document::read(text.as_slice(), name, &beginning, options)?
            });
        }
        for refusal in documents.iter().filter_map(Document::encryption_refusal) {
            refuse(refusal)?;
        }

        let source = Self { directory: Some(directory), layout, documents, ignored_documents };
        source.check_unique(path)?;
        Ok(source)
    }

    /// Whether an ignored file exists here that would give the same keys as a file at `path`.
    pub(super) fn has_ignored(&self, path: &[u8]) -> bool {
        let is_document = self.layout.document(path).is_some();
        self.directory.as_ref().is_some_and(|directory| directory.has_ignored(path))
            || (is_document && self.ignored_documents.contains(&self.layout.beginning(path)))
    }

    /// The files that are single keys.
    pub(super) fn raw_files(&self) -> impl Iterator<Item = &Record> {
        let files = self.directory.iter().flat_map(|directory| &directory.records);
        files.filter(|file| self.layout.document(&file.key).is_none())
    }

    /// The names of all its keys.
    pub(super) fn names(&self) -> impl Iterator<Item = &[u8]> {
        let raw = self.raw_files().map(|file| file.key.as_slice());
        raw.chain(self.documents.iter().flat_map(Document::names))
    }

    /// Fails if two files of the directory at `path` give the same key.
    fn check_unique(&self, path: &Path) -> Result<()> {
        let both = |one: &str, other: &str, name: &[u8]| {
            Error::failed(format!("{one} and {other} both define the key '{}'", printable(name)))
                .hint("remove one of them, or move it into a later source so that it overrides the other")
        };
        let mut files = HashMap::new();
        for document in &self.documents {
            for name in document.names() {
                if let Some(first) = files.insert(name, document.name.as_str())
                    && first != document.name
                {
                    return Err(both(first, &document.name, name));
                }
            }
        }
        for file in self.raw_files() {
            if let Some(document) = files.get(file.key.as_slice()) {
                return Err(both(document, &shown_path(path, &file.key), &file.key));
            }
        }
        Ok(())
    }
}
