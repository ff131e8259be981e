//! Short hashes of the last writes in a snapshot. A later snapshot with another write under one of these revisions has another
//! history, even if none of the cluster's numbers has fallen, as after the way back from a restore.

use etcd_files::Record;
use ring::digest::{Context, SHA256};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The number of revisions. After a compaction, only the writes of keys that have not changed since are left to compare.
const REVISIONS: usize = 64;
/// The digits of a write that the snapshot lacks.
const ABSENT: &str = "--";

/// Short hashes of the last writes up to a revision.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct LastWrites {
    /// That revision.
    revision: i64,
    /// Two hex digits for the first write of each revision, from that one backwards; `--` if the snapshot lacks the write.
    short_hashes: String,
}

impl LastWrites {
    /// So far without any write.
    pub fn up_to(revision: i64) -> Self {
        let short_hashes = ABSENT.repeat(REVISIONS);
        Self {
            revision,
            short_hashes,
        }
    }

    pub fn revision(&self) -> i64 {
        self.revision
    }

    /// Takes the records of a snapshot in any order.
    pub fn add(&mut self, record: &Record<'_>) {
        let age = usize::try_from(self.revision.saturating_sub(record.revision.main));
        let Some(age) = age
            .ok()
            .filter(|age| *age < REVISIONS && record.revision.sub == 0)
        else {
            return;
        };
        let mut hash = Context::new(&SHA256);
        let length = record.value.len() as i64;
        for number in [
            record.revision.main,
            record.create_revision,
            record.version,
            length,
        ] {
            hash.update(&number.to_be_bytes());
        }
        hash.update(record.key);
        // The JSON file is not encrypted, and the hashes of many writes would confirm a guess of a value.
        if age < 2 {
            hash.update(record.value);
        }
        let digits = format!("{:02x}", hash.finish().as_ref().first().unwrap_or(&0));
        self.short_hashes
            .replace_range(2 * age..2 * age + 2, &digits);
    }

    /// The last revision under which both have a write, and not the same one.
    pub(crate) fn last_difference(&self, other: &Self) -> Option<i64> {
        let [own, others] = [self, other].map(|it| it.short_hashes.as_bytes().chunks(2));
        let age = own.zip(others).position(|(own, other)| {
            own != other && own != ABSENT.as_bytes() && other != ABSENT.as_bytes()
        });
        age.filter(|_| self.revision == other.revision)
            .map(|age| self.revision - age as i64)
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
    use etcd_files::Revision;

    use super::*;

    fn writes(records: &[(i64, &str, &str)]) -> LastWrites {
        let mut writes = LastWrites::up_to(100);
        for (main, key, value) in records {
            writes.add(&Record {
                revision: Revision {
                    main: *main,
                    sub: 0,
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
        let saved = writes(&[(36, "a", "1"), (37, "b", "1"), (100, "c", "1")]);
        for (later, difference) in [
            (
                &[(100, "c", "1"), (37, "b", "1"), (101, "d", "1")][..],
                None,
            ),
            (&[(36, "other", "1"), (50, "new", "1")], None),
            (&[(37, "other", "1")], Some(37)),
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
