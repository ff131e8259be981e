//! Counts the writes of each program. An object stores only its number of writes, so the authors
//! are taken from the history.

use std::collections::HashMap;

use etcdtool_client::Result;
use kube_objects::{author, changes, managers};

use crate::history::{ObjectWrite, each_change};
use crate::{ObjectRange, ObjectReader, StoredObject};

/// The name for compacted writes, and for writes to objects without managers.
const UNKNOWN: &str = "(unknown)";

/// The writes by the name of their manager.
#[derive(Default)]
pub struct Writers {
    pub writes: HashMap<String, u64>,
    /// The first and the last revision of the history; none if it has no changes.
    revisions: Option<(i64, i64)>,
}

impl Writers {
    /// Counts the writes in the uncompacted history. For each object that appears there, also
    /// counts its compacted writes.
    pub async fn read(reader: &ObjectReader) -> Result<Self> {
        let mut writers = Self::default();
        let range = ObjectRange::all();
        let read = each_change(reader, &range, |change| {
            writers.add_change(&change);
            Ok(())
        });
        read.await?;
        Ok(writers)
    }

    /// The revision at which to read the objects so that they match the history; 0 for the current
    /// one.
    pub fn revision(&self) -> i64 {
        self.revisions.map_or(0, |(_, last)| last)
    }

    /// Counts an object's writes, unless they were already counted from the history.
    pub fn add_object(&mut self, object: &StoredObject) {
        if self.revisions.is_none_or(|(first, _)| object.revision < first) {
            self.add_oldest(object);
        }
    }

    fn add_change(&mut self, change: &ObjectWrite) {
        let first = self.revisions.map_or(change.revision, |(first, _)| first);
        self.revisions = Some((first, change.revision));
        if let Some(old) = &change.old {
            self.add_object(old);
        }
        match (&change.old, &change.new) {
            (None, Some(new)) => self.add_oldest(new),
            (Some(old), Some(new)) => {
                let versions = old.content.as_ref().ok().zip(new.content.as_ref().ok());
                let author =
                    versions.and_then(|(old, new)| author(old, new, &changes(old, new, true)));
                self.add(author.map_or_else(|| UNKNOWN.to_owned(), |it| it.name), 1);
            }
            (_, None) => {}
        }
    }

    /// Counts the writes up to the oldest known version. Each of its managers has made at least
    /// one.
    fn add_oldest(&mut self, object: &StoredObject) {
        let mut writes = u64::try_from(object.writes).unwrap_or_default();
        let mut managers = object.content.as_ref().map(managers).unwrap_or_default();
        while writes > 0
            && let Some(manager) = managers.pop()
        {
            self.add(manager.name, 1);
            writes -= 1;
        }
        if writes > 0 {
            self.add(UNKNOWN.to_owned(), writes);
        }
    }

    fn add(&mut self, manager: String, writes: u64) {
        *self.writes.entry(manager).or_default() += writes;
    }
}
