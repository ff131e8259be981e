//! Finds the protobuf fields that the table of types lacks, because a newer Kubernetes has written
//! them.

use std::fmt::Write as _;

use crate::Error;
use crate::types::{REMOVED_FIELDS, TYPES, ValueType};
use crate::wire::{Fields, Wire, bytes_field};

/// One occurrence of a field that the table of types lacks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownField {
    /// The path of the field, which ends with its number: `spec.containers[0].(unknown field 90)`.
    pub path: String,
    /// The stored value.
    pub bytes: Vec<u8>,
}

impl UnknownField {
    /// Whether the field is a part of `status`.
    #[must_use]
    pub fn is_status(&self) -> bool {
        self.path.starts_with("status.")
    }

    /// Whether the field is a part of the record of who wrote which field.
    pub(crate) fn is_bookkeeping(&self) -> bool {
        self.path.starts_with("metadata.managedFields[")
    }

    /// Whether a manifest would have the field if it were known.
    #[must_use]
    pub fn belongs_in_manifest(&self) -> bool {
        !self.is_status() && !self.is_bookkeeping()
    }
}

/// The unknown fields of a message. It must have been decoded before, which limits its depth.
pub(crate) fn find(name: &str, bytes: &[u8]) -> Result<Vec<UnknownField>, Error> {
    let mut search = Search::default();
    search.message(name, bytes)?;
    Ok(search.found)
}

#[derive(Default)]
struct Search {
    /// The path of the current value, with a dot before each name.
    path: String,
    found: Vec<UnknownField>,
}

impl Search {
    fn message(&mut self, name: &str, bytes: &[u8]) -> Result<(), Error> {
        let known = TYPES.fields(name);
        let length = self.path.len();
        // The number of the previous field, and its index. The items of a list follow each other.
        let mut previous = (0, 0);
        for found in Fields::of(bytes) {
            let (number, wire) = found?;
            let index = if number == previous.0 { previous.1 + 1 } else { 0 };
            previous = (number, index);
            match known.iter().find(|field| field.number == number) {
                Some(field) => {
                    if !field.is_inline {
                        self.path.extend([".", field.name]);
                    }
                    self.value(&field.value, wire, index)?;
                    self.path.truncate(length);
                }
                None if REMOVED_FIELDS.contains(&(name, number)) => {}
                None => self.add(number, wire),
            }
        }
        Ok(())
    }

    /// Searches an occurrence of a field. `index` is its position if the field is a list.
    fn value(&mut self, kind: &ValueType, wire: Wire<'_>, index: usize) -> Result<(), Error> {
        match kind {
            ValueType::Message(name) => self.message(name, wire.bytes()?),
            ValueType::List(item) => {
                _ = write!(self.path, "[{index}]");
                self.value(item, wire, 0)
            }
            ValueType::Map(item) => {
                let name = String::from_utf8_lossy(bytes_field(wire.bytes()?, 1)?);
                self.path.extend(["[", &name, "]"]);
                self.wrapper(item, wire.bytes()?, 2)
            }
            ValueType::WrappedList(item) => self.wrapper(item, wire.bytes()?, 1),
            _ => Ok(()),
        }
    }

    /// Searches a map entry or a wrapped list, whose `last` known field holds the content.
    fn wrapper(&mut self, content: &ValueType, bytes: &[u8], last: u64) -> Result<(), Error> {
        for found in Fields::of(bytes) {
            let (number, wire) = found?;
            if number == last {
                self.value(content, wire, 0)?;
            } else if number > last {
                self.add(number, wire);
            }
        }
        Ok(())
    }

    fn add(&mut self, number: u64, wire: Wire<'_>) {
        let mut path = format!("{}.(unknown field {number})", self.path);
        path.remove(0);
        let bytes = match wire {
            Wire::Varint(number) | Wire::Fixed64(number) => number.to_le_bytes().to_vec(),
            Wire::Fixed32(number) => number.to_le_bytes().to_vec(),
            Wire::Bytes(bytes) => bytes.to_vec(),
        };
        self.found.push(UnknownField { path, bytes });
    }
}
