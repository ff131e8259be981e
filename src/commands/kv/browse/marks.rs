//! The keys that have just changed.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::time::{Duration, Instant};

use super::tree::{Kind, Row};

const LIFETIME: Duration = Duration::from_secs(5);
/// When this many keys are marked, the older half is unmarked early.
const MAX_MARKS: usize = 10_000;

#[derive(Default)]
pub(super) struct Marks {
    /// The time and the sequence number of each key's last change.
    keys: BTreeMap<Vec<u8>, (Instant, usize)>,
    changes: usize,
}

impl Marks {
    pub(super) fn add(&mut self, key: &[u8]) {
        self.changes += 1;
        if self.keys.len() >= MAX_MARKS {
            let oldest = self.changes.saturating_sub(MAX_MARKS / 2);
            self.keys.retain(|_, (_, number)| *number > oldest);
        }
        let change = (Instant::now(), self.changes);
        self.keys.insert(key.to_vec(), change);
    }

    pub(super) fn expire(&mut self) {
        let now = Instant::now();
        self.keys.retain(|_, (time, _)| now - *time < LIFETIME);
    }

    /// Whether the row changed recently. A closed prefix is marked if any key below it was written
    /// or deleted.
    pub(super) fn is_marked(&self, row: &Row) -> bool {
        match row.kind {
            Kind::Key => self.keys.contains_key(&row.name),
            Kind::Directory { is_open: false } => {
                let from = (Bound::Included(&row.name), Bound::Unbounded);
                let next = self.keys.range::<Vec<u8>, _>(from).next();
                next.is_some_and(|(key, _)| key.starts_with(&row.name))
            }
            Kind::Directory { is_open: true } | Kind::Gap(_) => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_newest_marks_are_kept() {
        let mut marks = Marks::default();
        for number in 0..30_000 {
            marks.add(number.to_string().as_bytes());
            assert!(marks.keys.len() <= MAX_MARKS);
        }
        assert!(marks.keys.contains_key(b"26000".as_slice()));
    }
}
