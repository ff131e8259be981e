//! Short hashes of the last writes in a snapshot. A later snapshot with another write under one of these revisions has another
//! history, even if none of the cluster's numbers has fallen, as after the way back from a restore.

use etcd_files::{Record, Revision};
use ring::digest::{Context, SHA256};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The number of revisions. After a compaction, only the writes of keys that have not changed since are left to compare.
const REVISIONS: usize = 64;
/// The number of writes of one transaction.
const WRITES: usize = 8;
/// The digits of a write that the snapshot lacks.
const ABSENT: &str = "--";

/// Short hashes of the last writes up to a revision.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct LastWrites {
    /// That revision.
    revision: i64,
    /// Whether all hashes include the value. Beside an encrypted snapshot, many such hashes would confirm a guess of a value.
    with_values: bool,
    /// A word for each revision, from that one backwards, with two hex digits for each of its first writes; `--` for a write that
    /// the snapshot lacks.
    short_hashes: String,
}

impl LastWrites {
    /// So far without any write.
    pub fn up_to(revision: i64, with_values: bool) -> Self {
        Self {
            revision,
            with_values,
            short_hashes: [ABSENT; REVISIONS].join(" "),
        }
    }

    /// For the same revisions of another snapshot.
    #[must_use]
    pub fn emptied(&self) -> Self {
        Self::up_to(self.revision, self.with_values)
    }

    /// Takes the records of a snapshot in any order.
    pub fn add(&mut self, record: &Record<'_>) {
        let Revision { main, sub } = record.revision;
        let place = [self.revision.saturating_sub(main), sub].map(usize::try_from);
        let [Ok(age @ ..REVISIONS), Ok(write @ ..WRITES)] = place else {
            return;
        };
        let mut hash = Context::new(&SHA256);
        for number in [
            main,
            record.create_revision,
            record.version,
            record.value.len() as i64,
        ] {
            hash.update(&number.to_be_bytes());
        }
        hash.update(record.key);
        if self.with_values || age < 2 && write == 0 {
            hash.update(record.value);
        }
        let digits = format!("{:02x}", hash.finish().as_ref().first().unwrap_or(&0));
        let mut words = Vec::from_iter(self.short_hashes.split(' ').map(str::to_owned));
        if let Some(word) = words.get_mut(age) {
            word.push_str(&ABSENT.repeat((write + 1).saturating_sub(word.len() / 2)));
            word.replace_range(2 * write..2 * write + 2, &digits);
        }
        self.short_hashes = words.join(" ");
    }

    /// The last revision under which both have a write, and not the same one. `other` is an [`Self::emptied`] one.
    pub(crate) fn last_difference(&self, other: &Self) -> Option<i64> {
        let [own, others] = [self, other].map(|it| it.short_hashes.split(' '));
        let age = own.zip(others).position(|(own, other)| {
            let mut writes = own.as_bytes().chunks(2).zip(other.as_bytes().chunks(2));
            writes.any(|(own, other)| own != other && ![own, other].contains(&ABSENT.as_bytes()))
        })?;
        Some(self.revision.saturating_sub(age as i64))
    }
}

/// What a backup reads from its snapshot.
#[derive(Clone, Debug)]
pub struct Samples {
    /// For its JSON file.
    pub own: LastWrites,
    /// For the revision in the JSON file of an earlier backup.
    pub earlier: Option<LastWrites>,
}

impl Samples {
    pub fn add(&mut self, record: &Record<'_>) {
        self.own.add(record);
        if let Some(earlier) = &mut self.earlier {
            earlier.add(record);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn writes(records: &[(i64, &str, &str)]) -> LastWrites {
        let mut writes = LastWrites::up_to(100, false);
        for (place, (main, key, value)) in records.iter().enumerate() {
            let earlier = records[..place].iter().filter(|record| record.0 == *main);
            writes.add(&Record {
                revision: Revision {
                    main: *main,
                    sub: earlier.count() as i64,
                },
                is_deletion: false,
                key: key.as_bytes(),
                value: value.as_bytes(),
                create_revision: 2,
                version: 1,
                lease: 0,
            });
        }
        writes
    }

    #[test]
    fn only_another_write_under_the_same_revision_is_a_difference() {
        let saved = writes(&[
            (36, "a", "1"),
            (37, "b", "1"),
            (37, "b2", "1"),
            (100, "c", "1"),
        ]);
        for (later, difference) in [
            (
                &[(100, "c", "1"), (37, "b", "1"), (101, "d", "1")][..],
                None,
            ),
            (&[(36, "other", "1"), (50, "new", "1")], None),
            (&[(37, "other", "1")], Some(37)),
            (&[(37, "b", "1"), (37, "other", "1")], Some(37)),
            (&[(37, "b", "2")], None),
            (&[(37, "b", "longer"), (100, "c", "2")], Some(100)),
        ] {
            assert_eq!(
                saved.last_difference(&writes(later)),
                difference,
                "{later:?}"
            );
        }
    }
}
