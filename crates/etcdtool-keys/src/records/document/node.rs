//! A small JSON or YAML document in memory, with line numbers. It may contain secrets, so the types
//! do not implement `Debug`.

use std::collections::BTreeMap;

use super::{Document, Event, open_json_or_yaml};
use crate::records::RecordError;

/// The maximum nesting depth.
const MAX_DEPTH: usize = 16;

pub struct Node {
    pub line: u64,
    pub content: Content,
}

pub enum Content {
    Null,
    /// A scalar exactly as written, including numbers and booleans.
    Text(Vec<u8>),
    List(Vec<Node>),
    /// No name occurs twice.
    Map(Vec<Field>),
}

pub struct Field {
    pub name: Vec<u8>,
    /// The value. Its `line` is the line of the field's name.
    pub value: Node,
}

impl Node {
    /// Parses a text that has a single document. An empty text gives a null node.
    pub fn parse(text: &str) -> Result<Self, RecordError> {
        let mut document = open_json_or_yaml(Box::new(text.as_bytes()))?;
        let content = Content::Null;
        let mut only = Self { line: 1, content };
        while let Some((event, line)) = document.next()? {
            let node = Self::read(event, line, &mut *document, 0)?;
            if only.is_null() {
                only = node;
            } else if !node.is_null() {
                return Err(RecordError::file(line, "a second document begins here"));
            }
        }
        Ok(only)
    }

    pub fn is_null(&self) -> bool {
        matches!(self.content, Content::Null)
    }

    fn read(
        first: Event,
        line: u64,
        document: &mut dyn Document,
        depth: usize,
    ) -> Result<Self, RecordError> {
        if depth > MAX_DEPTH {
            let reason = format!("maps and lists are nested more than {MAX_DEPTH} deep");
            return Err(RecordError::file(line, reason));
        }

        let incomplete = || RecordError::file(line, "the document is incomplete");
        let content = match first {
            Event::Scalar(scalar) if scalar.is_null() => Content::Null,
            Event::Scalar(scalar) => Content::Text(scalar.bytes),
            Event::List => {
                let mut items = Vec::new();
                loop {
                    match document.next()?.ok_or_else(incomplete)? {
                        (Event::End, _) => break Content::List(items),
                        (event, line) => items.push(Self::read(event, line, document, depth + 1)?),
                    }
                }
            }
            Event::Map => {
                let mut fields = Vec::new();
                let mut lines = BTreeMap::new();
                while let (Event::Name(name), line) = document.next()?.ok_or_else(incomplete)? {
                    if let Some(first) = lines.insert(name.clone(), line) {
                        let reason = format!("duplicate name (first seen on line {first})");
                        return Err(RecordError::file(line, reason));
                    }
                    let (event, _) = document.next()?.ok_or_else(incomplete)?;
                    let value = Self::read(event, line, document, depth + 1)?;
                    fields.push(Field { name, value });
                }
                Content::Map(fields)
            }
            Event::Name(_) | Event::End => return Err(incomplete()),
        };
        Ok(Self { line, content })
    }
}
