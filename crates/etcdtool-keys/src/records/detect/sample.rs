//! The first part of a text, parsed as far as it is JSON or YAML.

use std::path::Path;

use crate::records::Input;
use crate::records::document::{self, Document, Event, Scalar};
use crate::records::format::{COMPRESSIONS, extension, is_env_name};

/// How many bytes to inspect when detecting the format.
pub(super) const SAMPLE: usize = 1 << 16;
/// Only this many levels of a document are examined.
const MAX_DEPTH: usize = 100;

/// The first part of a text.
pub(in crate::records) struct Sample<'a> {
    /// Up to [`SAMPLE`] bytes.
    pub(in crate::records) text: &'a [u8],
    /// The file extension in lower case; empty if there is none.
    extension: String,
    pub(super) has_env_name: bool,
    /// The first JSON or YAML document, up to the first error. Almost any text parses as YAML, if
    /// only as a scalar.
    pub(super) document: Node,
    /// Whether another document follows.
    pub(super) has_more: bool,
}

impl<'a> Sample<'a> {
    pub(super) fn new(text: &'a [u8], name: &Path) -> Self {
        let mut events = Events::of(Box::new(text));
        Self {
            text,
            extension: extension(name, COMPRESSIONS).unwrap_or_default(),
            has_env_name: is_env_name(name),
            document: events.node(0),
            has_more: events.next().is_some(),
        }
    }

    pub(in crate::records) fn is_whole(&self) -> bool {
        self.text.len() < SAMPLE
    }

    pub(super) fn is_json(&self) -> bool {
        document::is_json(self.text)
    }

    pub(super) fn has_extension(&self, names: &[&str]) -> bool {
        names.contains(&&*self.extension)
    }

    /// Lines that are neither blank nor comments.
    pub(super) fn lines(&self) -> impl Iterator<Item = &'a [u8]> + use<'a> {
        self.text
            .split(|byte| matches!(byte, b'\r' | b'\n'))
            .map(<[u8]>::trim_ascii)
            .filter(|line| !matches!(line.first(), None | Some(b'#')))
    }

    /// The first line that is neither blank nor a comment; empty if there is none.
    pub(in crate::records) fn first_line(&self) -> &'a [u8] {
        self.lines().next().unwrap_or_default()
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Node {
    Map(Vec<(Vec<u8>, Node)>),
    List(Vec<Node>),
    Scalar(Scalar),
    /// Not parsed, because the sample ended or had an error.
    Missing,
}

impl Node {
    pub(super) fn get(&self, name: &str) -> Option<&Self> {
        let Self::Map(fields) = self else {
            return None;
        };
        let field = fields.iter().find(|(other, _)| other == name.as_bytes());
        field.map(|(_, value)| value)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    /// Whether this is a map whose fields are all in `names`.
    pub(super) fn has_only(&self, names: &[&str]) -> bool {
        let Self::Map(fields) = self else {
            return false;
        };
        let is_known = |name: &[u8]| names.iter().any(|known| known.as_bytes() == name);
        fields.iter().all(|(name, _)| is_known(name))
    }

    pub(super) fn first_item(&self) -> Option<&Self> {
        match self {
            Self::List(items) => items.first(),
            _ => None,
        }
    }
}

/// The events up to the first error.
pub(super) struct Events<'a>(Option<Box<dyn Document + 'a>>);

impl<'a> Events<'a> {
    pub(super) fn of(input: Input<'a>) -> Self {
        Self(document::open_json_or_yaml(input).ok())
    }

    pub(super) fn next(&mut self) -> Option<Event> {
        let next = self.0.as_mut()?.next().ok().flatten();
        if next.is_none() {
            self.0 = None;
        }
        next.map(|(event, _)| event)
    }

    /// Skips the next value. `None` if it is incomplete.
    pub(super) fn skip_value(&mut self) -> Option<()> {
        match self.next()? {
            Event::Map | Event::List => document::skip_rest(self.0.as_deref_mut()?).ok(),
            _ => Some(()),
        }
    }

    fn node(&mut self, depth: usize) -> Node {
        match self.next() {
            Some(event) => self.node_of(event, depth),
            None => Node::Missing,
        }
    }

    fn node_of(&mut self, event: Event, depth: usize) -> Node {
        if depth == MAX_DEPTH {
            self.0 = None;
        }
        match event {
            Event::Map => {
                let mut fields = Vec::new();
                while let Some(Event::Name(name)) = self.next() {
                    fields.push((name, self.node(depth + 1)));
                }
                Node::Map(fields)
            }
            Event::List => {
                let mut items = Vec::new();
                while let Some(event) = self.next().filter(|event| *event != Event::End) {
                    items.push(self.node_of(event, depth + 1));
                }
                Node::List(items)
            }
            Event::Scalar(scalar) => Node::Scalar(scalar),
            Event::Name(_) | Event::End => Node::Missing,
        }
    }
}
