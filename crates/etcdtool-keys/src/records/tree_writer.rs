//! Writes keys as a YAML or JSON document whose nested names, joined by slashes, are the keys.

use std::path::Path;

use etcdtool_client::base::printable;
use etcdtool_client::kv::Pair;
use etcdtool_client::{Error, Result};

use super::tree::{MAX_TEXT, SEPARATOR};
use super::{ReadOptions, RecordFormat, Records, yaml_scalar};

const INDENT: &str = "  ";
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
        let mut text = String::new();
        match self.syntax {
            TreeSyntax::Yaml if self.entries.is_empty() => text += "{}",
            _ => self.write_map(&self.entries, 0, 0, &mut text),
        }
        let text = format!("{}\n", text.trim_start_matches('\n'));
        check_size(text.len())?;
        self.verify(&text, name)?;
        Ok(text)
    }

    /// Writes a map of the `entries`, which share their first `start` bytes. Each field starts with
    /// a line break.
    fn write_map(&self, entries: &[Entry], start: usize, depth: usize, out: &mut String) {
        let is_json = self.syntax == TreeSyntax::Json;
        let outer = INDENT.repeat(depth);
        let inner = INDENT.repeat(depth + 1);
        let quoted = |bytes: &[u8]| match self.syntax {
            TreeSyntax::Yaml => yaml_scalar::inline(bytes),
            TreeSyntax::Json => serde_json::json!(String::from_utf8_lossy(bytes)).to_string(),
        };

        if is_json {
            out.push('{');
        }
        let mut rest = entries;
        while let Some((key, value)) = rest.first() {
            if is_json && rest.len() < entries.len() {
                out.push(',');
            }

            let end = if depth < MAX_DEPTH { directory_end(entries, key, start) } else { None };
            let name = key.get(start..end.unwrap_or(key.len())).unwrap_or_default();
            let indent = if is_json { &inner } else { &outer };
            out.extend(["\n", indent, &quoted(name), ":"]);
            if is_json || end.is_none() {
                out.push(' ');
            }

            let count = match end.and_then(|end| key.get(..=end)) {
                Some(directory) => {
                    let count = rest.partition_point(|(key, _)| key.starts_with(directory));
                    let below = rest.get(..count).unwrap_or_default();
                    self.write_map(below, directory.len(), depth + 1, out);
                    count
                }
                None if is_json => {
                    out.push_str(&quoted(value));
                    1
                }
                None => {
                    out.push_str(&yaml_scalar::value(value, &inner));
                    1
                }
            };
            rest = rest.get(count..).unwrap_or_default();
        }

        if is_json {
            out.extend(["\n", &outer, "}"]);
        }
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
            Some(_) => Err(Error::failed("import would read more keys from the tree").hint(HINT)),
        }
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
