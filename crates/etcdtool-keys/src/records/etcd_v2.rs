//! Responses of etcd's v2 API: `/v2/keys/?recursive=true`.

use etcdtool_client::base::golang::quote::quote;

use super::document::{self, Document, Event};
use super::{Input, Reader, Record, RecordError};

pub(super) struct V2Keys<'r> {
    document: Box<dyn Document + 'r>,
    /// The open maps and lists. A list has no fields.
    open: Vec<Node>,
    /// The line and name of the first directory whose keys may be missing from the response.
    unread_directory: Option<(u64, Vec<u8>)>,
    /// Whether the response has the keys of more than one directory.
    is_recursive: bool,
}

#[derive(Default)]
struct Node {
    key: Vec<u8>,
    value: Option<Vec<u8>>,
    is_directory: bool,
    has_nodes: bool,
    /// Whether the key expires. v2 has no leases.
    expires: bool,
    index: i64,
    line: u64,
}

impl<'r> V2Keys<'r> {
    /// If `is_recursive` is set, a directory without keys is taken to be empty instead of unread.
    pub(super) fn open(input: Input<'r>, is_recursive: bool) -> Result<Self, RecordError> {
        Ok(Self {
            document: document::open_json_or_yaml(input)?,
            open: Vec::new(),
            unread_directory: None,
            is_recursive,
        })
    }

    fn field(&mut self, name: &[u8], line: u64) -> Result<(), RecordError> {
        let depth = self.open.len();
        let Some(node) = self.open.last_mut() else {
            return Ok(());
        };

        if name == b"nodes" {
            // The outer two levels are the response and the requested directory, so deeper `nodes`
            // prove a recursive read.
            self.is_recursive |= depth > 2;
            node.has_nodes = true;
            return Ok(());
        }
        if name == b"node" {
            return Ok(());
        }

        let value = match self.document.next()? {
            Some((Event::Scalar(scalar), _)) => scalar.bytes,
            Some((Event::Map | Event::List, _)) if name == b"value" => {
                let reason = "this value is a map or a list, but etcd-v2 values can only be text";
                let hint = "turn each value into text for --format etcd-v2, as jq's tojson does; --format tree imports each field as a key";
                return Err(RecordError::other_format(line, reason, hint));
            }
            Some((Event::Map | Event::List, _)) => return document::skip_rest(&mut *self.document),
            _ => return Err(RecordError::file(line, "expected a value")),
        };
        match name {
            b"key" => node.key = value,
            b"value" => node.value = Some(value),
            b"dir" => node.is_directory = value == b"true",
            b"ttl" | b"expiration" => node.expires = true,
            b"createdIndex" => {
                let index = std::str::from_utf8(&value).ok();
                node.index = index.and_then(|index| index.parse().ok()).unwrap_or_default();
            }
            _ => {}
        }
        Ok(())
    }
}

impl Reader for V2Keys<'_> {
    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        while let Some((event, line)) = self.document.next()? {
            match event {
                Event::Map | Event::List => self.open.push(Node { line, ..Node::default() }),
                Event::Name(name) => self.field(&name, line)?,
                Event::Scalar(_) => return Err(RecordError::file(line, "expected a key")),
                Event::End => {
                    let node = self.open.pop().unwrap_or_default();
                    // The root directory, which is the only node without a key, never counts as
                    // unread.
                    let is_unread = node.is_directory && !node.has_nodes && !node.key.is_empty();
                    if is_unread && self.unread_directory.is_none() {
                        self.unread_directory = Some((node.line, node.key));
                    } else if let Some(value) = node.value
                        && !node.key.is_empty()
                    {
                        return Ok(Some(Record {
                            key: node.key,
                            value,
                            // v2 has no leases, so use an expiring key's creation index as its
                            // lease ID.
                            lease: if node.expires { node.index.max(1) } else { 0 },
                            line: node.line,
                            ..Record::default()
                        }));
                    }
                }
            }
        }

        match self.unread_directory.take() {
            Some((line, key)) if !self.is_recursive => {
                let key = String::from_utf8_lossy(&key);
                let reason = format!(
                    "the keys in the directory {} are missing: read them with /v2/keys/?recursive=true; if all directories are empty, use --format etcd-v2",
                    quote(key.as_bytes())
                );
                Err(RecordError::file(line, reason))
            }
            _ => Ok(None),
        }
    }
}
