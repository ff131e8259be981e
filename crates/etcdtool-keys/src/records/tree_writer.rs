//! Writes keys as a YAML or JSON document whose nested names, joined by slashes, are the keys.

use std::io;
use std::path::Path;

use etcdtool_client::base::golang::is_printable;
use etcdtool_client::base::{printable, yaml};
use etcdtool_client::kv::Pair;
use etcdtool_client::{Error, Result};
use serde::ser::{Serialize, SerializeMap as _, Serializer};
use serde_saphyr::SingleQuoted;

use super::tree::{MAX_TEXT, SEPARATOR};
use super::{ReadOptions, RecordFormat, Records};

/// The maximum nesting depth. Deeper levels are kept together in a single name.
const MAX_DEPTH: usize = 32;
const HINT: &str = "export as JSON lines instead, such as keys.jsonl, which can hold any key";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TreeSyntax {
    Yaml,
    Json,
}

/// A key and its value.
type Entry = (Vec<u8>, Vec<u8>);

/// Collects keys in memory, up to the size that `import` reads.
pub(crate) struct TreeWriter {
    syntax: TreeSyntax,
    entries: Vec<Entry>,
    bytes: usize,
}

impl TreeWriter {
    pub(crate) fn new(syntax: TreeSyntax) -> Self {
        Self { syntax, entries: Vec::new(), bytes: 0 }
    }

    /// Adds a key. Keys must be added in sorted order.
    pub(crate) fn add(&mut self, Pair { key, value, .. }: Pair<'_>) -> Result<()> {
        let is_text = str::from_utf8(key).is_ok() && str::from_utf8(value).is_ok();
        if self.syntax == TreeSyntax::Json && !is_text {
            let key = printable(key);
            let message = format!("JSON cannot hold '{key}': its name or value is not UTF-8");
            return Err(Error::failed(message).hint("use --format yaml for binary data"));
        }
        self.bytes += key.len() + value.len();
        self.entries.push((key.to_vec(), value.to_vec()));
        check_size(self.bytes)
    }

    /// Returns the document, after checking that `import` reads the same keys from a file with this
    /// name.
    pub(crate) fn finish(self, name: &Path) -> Result<String> {
        let root = Level { syntax: self.syntax, entries: &self.entries, start: 0, depth: 0 };
        let text = root.document().map_err(|error| Error::failed(error.to_string()).hint(HINT))?;
        check_size(text.len())?;
        self.verify(&text, name)?;
        Ok(text)
    }

    fn verify(&self, text: &str, name: &Path) -> Result<()> {
        let refusal = |key: &[u8], reason: &str| {
            let message = format!("a tree cannot hold '{}': {reason}", printable(key));
            Error::failed(message).hint(HINT)
        };
        let options = ReadOptions { name: name.to_owned(), ..ReadOptions::default() };
        let records = Records::open(text.as_bytes(), &options).ok();
        let Some(mut records) = records.filter(|it| it.format() == RecordFormat::Tree) else {
            let first = self.entries.first().map(|(key, _)| key.as_slice());
            let reason = format!("import would not detect a tree in {}", name.display());
            return Err(refusal(first.unwrap_or_default(), &reason));
        };
        for (key, value) in &self.entries {
            match records.next() {
                Some(Ok(read)) if read.key == *key && read.value == *value => {}
                _ => return Err(refusal(key, "import would not read it back")),
            }
        }
        match records.next() {
            None => Ok(()),
            Some(_) => Err(Error::failed("import would read extra keys from the tree").hint(HINT)),
        }
    }
}

/// A map of the tree. Its `entries` share their first `start` bytes.
#[derive(Clone, Copy)]
struct Level<'a> {
    syntax: TreeSyntax,
    entries: &'a [Entry],
    start: usize,
    depth: usize,
}

impl Level<'_> {
    fn document(&self) -> io::Result<String> {
        match self.syntax {
            TreeSyntax::Yaml => yaml::to_string(self),
            TreeSyntax::Json => Ok(serde_json::to_string_pretty(self)? + "\n"),
        }
    }
}

impl Serialize for Level<'_> {
    fn serialize<S: Serializer>(&self, out: S) -> std::result::Result<S::Ok, S::Error> {
        let Self { syntax, entries, start, depth } = *self;
        let mut map = out.serialize_map(None)?;
        let mut rest = entries;
        while let Some((key, value)) = rest.first() {
            let end = if depth < MAX_DEPTH { directory_end(entries, key, start) } else { None };
            let name = key.get(start..end.unwrap_or(key.len())).unwrap_or_default();
            match syntax {
                TreeSyntax::Yaml => map.serialize_key(&yaml::Name(name))?,
                TreeSyntax::Json => map.serialize_key(&String::from_utf8_lossy(name))?,
            }

            let mut count = 1;
            if let Some(directory) = end.and_then(|end| key.get(..=end)) {
                count = rest.partition_point(|(key, _)| key.starts_with(directory));
                let entries = rest.get(..count).unwrap_or_default();
                let start = directory.len();
                map.serialize_value(&Self { syntax, entries, start, depth: depth + 1 })?;
            } else if let Ok(line) = str::from_utf8(value)
                && line.contains('"')
                && line.chars().all(is_printable)
            {
                // Double quotes would fill a JSON value with backslashes, so that grep misses it.
                map.serialize_value(&SingleQuoted(line))?;
            } else {
                map.serialize_value(&yaml::Text(value))?;
            }
            rest = rest.get(count..).unwrap_or_default();
        }
        map.end()
    }
}

/// The position of the slash that ends the key's next name. `None` if the rest of the key is a
/// single name.
///
/// A name can hold a value or a map, but not both. So if the key `a` exists, the key `a/b` keeps
/// the slash in its name.
fn directory_end(entries: &[Entry], key: &[u8], start: usize) -> Option<usize> {
    let is_key = |name: &[u8]| {
        let found = entries.binary_search_by(|(key, _)| key.as_slice().cmp(name));
        found.is_ok()
    };
    let mut ends = memchr::memchr_iter(SEPARATOR, key);
    ends.find(|&end| end > start && key.get(..end).is_some_and(|name| !is_key(name)))
}

fn check_size(bytes: usize) -> Result<()> {
    if bytes > MAX_TEXT {
        let message = format!("a tree is limited to {} MiB", MAX_TEXT >> 20);
        return Err(Error::failed(message).hint(HINT));
    }
    Ok(())
}
