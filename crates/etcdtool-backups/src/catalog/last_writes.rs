//! Short hashes of the last writes in a snapshot. If a later snapshot has a different write at one
//! of these revisions, it belongs to another timeline, even if no counter has decreased, as after
//! the rollback of a restore.

use etcd_files::{Record, Revision};
use ring::digest::{Context, SHA256};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How many revisions are hashed. After a compaction, only the writes of keys that have not changed
/// since are left to compare.
const REVISIONS: usize = 64;
/// How many writes are hashed per revision.
const WRITES: usize = 8;
/// The placeholder for a write that is not in the snapshot.
const ABSENT: &str = "--";
/// The number of equal hashes that show the same timeline. A single hash has only 8 bits, so it can
/// be equal by chance.
const MIN_MATCHES: usize = 2;

/// Short hashes of the last writes up to a revision.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct LastWrites {
    /// The last revision that is hashed.
    revision: i64,
    /// Whether all hashes include the value. False for an encrypted snapshot, since the hashes
    /// could confirm a guessed value.
    with_values: bool,
    /// One word per revision, from `revision` backwards, with two hex digits for each of its first
    /// writes; `--` for a write that the snapshot lacks.
    short_hashes: String,
    /// One bit per revision, from `revision` backwards, set if its first write changed an existing
    /// key. Only the sample of a new snapshot for an earlier backup has these bits.
    #[serde(skip)]
    updates: u64,
}

impl LastWrites {
    /// An empty sample of the revisions up to `revision`.
    pub fn up_to(revision: i64, with_values: bool) -> Self {
        Self { revision, with_values, short_hashes: [ABSENT; REVISIONS].join(" "), updates: 0 }
    }

    /// An empty sample of the same revisions, to be filled from another snapshot.
    #[must_use]
    pub fn emptied(&self) -> Self {
        Self::up_to(self.revision, self.with_values)
    }

    /// Adds a record of the snapshot. Records may come in any order.
    pub fn add(&mut self, record: &Record<'_>) {
        let Revision { main, sub } = record.revision;
        let Ok(age @ ..REVISIONS) = usize::try_from(self.revision.saturating_sub(main)) else {
            return;
        };
        let Ok(write @ ..WRITES) = usize::try_from(sub) else {
            return;
        };
        let mut hash = Context::new(&SHA256);
        for number in [main, record.create_revision, record.version, record.value.len() as i64] {
            hash.update(&number.to_be_bytes());
        }
        hash.update(record.key);
        if self.hashes_value(age, write) {
            hash.update(record.value);
        }
        let digits = format!("{:02x}", hash.finish().as_ref().first().unwrap_or(&0));
        let mut words: Vec<_> = self.short_hashes.split(' ').map(str::to_owned).collect();
        if let Some(word) = words.get_mut(age) {
            word.push_str(&ABSENT.repeat((write + 1).saturating_sub(word.len() / 2)));
            word.replace_range(2 * write..2 * write + 2, &digits);
        }
        self.short_hashes = words.join(" ");
    }

    /// The last revision at which the two samples have different writes. `other` must have been
    /// created with [`Self::emptied`].
    pub(crate) fn last_difference(&self, other: &Self) -> Option<i64> {
        let absent = ABSENT.as_bytes();
        let mut words = self.short_hashes.split(' ').zip(other.short_hashes.split(' '));
        let age = words.position(|(own_word, other_word)| {
            let mut hashes = own_word.as_bytes().chunks(2).zip(other_word.as_bytes().chunks(2));
            hashes.any(|(own, other)| own != other && own != absent && other != absent)
        })?;
        Some(self.revision.saturating_sub(age as i64))
    }

    /// Whether both samples have several identical writes after `revision`. Hashes without the
    /// value do not count, because a client can write the same keys in another timeline.
    pub(crate) fn shares_writes_after(&self, revision: i64, other: &Self) -> bool {
        let others: Vec<_> = other.first_writes().collect();
        let shared =
            self.first_writes().filter(|&(at, hash)| at > revision && others.contains(&(at, hash)));
        shared.count() >= MIN_MATCHES
    }

    /// Whether the two have different writes under one revision, which proves that they have
    /// different timelines.
    pub(crate) fn contradicts(&self, other: &Self) -> bool {
        let others: Vec<_> = other.first_writes().collect();
        self.first_writes().any(|(revision, own_hash)| {
            others.iter().any(|&(at, hash)| at == revision && hash != own_hash)
        })
    }

    /// The revisions whose first write is hashed with its value, each with that hash. Known updates
    /// are left out, because a heartbeat can be the same in two timelines.
    fn first_writes(&self) -> impl Iterator<Item = (i64, &str)> {
        self.short_hashes.split(' ').take(REVISIONS).enumerate().filter_map(|(age, word)| {
            let digits = word.get(..2)?;
            let is_update = self.updates & (1 << age) != 0;
            if is_update || digits == ABSENT || !self.hashes_value(age, 0) {
                return None;
            }
            Some((self.revision.saturating_sub(age as i64), digits))
        })
    }

    /// Whether the hash of a write includes its value. `age` counts revisions backwards.
    fn hashes_value(&self, age: usize, write: usize) -> bool {
        self.with_values || (age < 2 && write == 0)
    }
}

/// The samples of last writes that a new backup takes from its snapshot.
#[derive(Clone, Debug)]
pub struct Samples {
    /// The sample to store in the new backup's JSON file.
    pub own: LastWrites,
    /// The sample of the revisions that an earlier backup has recorded, for comparison with that
    /// backup.
    pub earlier: Option<LastWrites>,
}

impl Samples {
    pub fn add(&mut self, record: &Record<'_>) {
        self.own.add(record);
        if let Some(earlier) = &mut self.earlier {
            earlier.add(record);
            let age = usize::try_from(earlier.revision.saturating_sub(record.revision.main));
            let is_first_write_an_update = record.revision.sub == 0 && record.version != 1;
            if let Ok(age @ ..REVISIONS) = age
                && is_first_write_an_update
            {
                earlier.updates |= 1 << age;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn writes(records: &[(i64, &str, &str)]) -> LastWrites {
        let mut writes = LastWrites::up_to(100, false);
        for (index, (main, key, value)) in records.iter().enumerate() {
            let earlier = records[..index].iter().filter(|record| record.0 == *main);
            writes.add(&Record {
                revision: Revision { main: *main, sub: earlier.count() as i64 },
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
    fn only_another_write_under_the_same_revision_is_a_contradiction() {
        let saved = writes(&[(99, "a", "1"), (100, "b", "1")]);
        assert!(saved.contradicts(&writes(&[(100, "b", "2")])));
        assert!(!saved.contradicts(&writes(&[(98, "c", "1"), (100, "b", "1")])));
    }

    #[test]
    fn only_several_writes_with_values_after_the_restore_show_the_same_timeline() {
        let all = [(90, "a", "1"), (99, "b", "1"), (100, "c", "1")];
        let saved = writes(&all);
        assert!(saved.shares_writes_after(98, &writes(&all[1..])));
        assert!(!saved.shares_writes_after(99, &writes(&all)));
        assert!(!saved.shares_writes_after(1, &writes(&all[..2])));
    }

    #[test]
    fn heartbeats_do_not_show_the_same_timeline() {
        for (version, is_evidence) in [(1, true), (7, false)] {
            let own = LastWrites::up_to(100, true);
            let mut samples = Samples { earlier: Some(own.emptied()), own };
            for main in 90..=100 {
                samples.add(&Record {
                    revision: Revision { main, sub: 0 },
                    is_deletion: false,
                    key: b"k",
                    value: b"alive",
                    create_revision: 2,
                    version,
                    lease: 0,
                });
            }
            let earlier = samples.earlier.unwrap();
            assert_eq!(samples.own.shares_writes_after(1, &earlier), is_evidence);
        }
    }

    #[test]
    fn only_another_write_under_the_same_revision_is_a_difference() {
        let saved = writes(&[(36, "a", "1"), (37, "b", "1"), (37, "b2", "1"), (100, "c", "1")]);
        for (later, difference) in [
            (&[(100, "c", "1"), (37, "b", "1"), (101, "d", "1")][..], None),
            (&[(36, "other", "1"), (50, "new", "1")], None),
            (&[(37, "other", "1")], Some(37)),
            (&[(37, "b", "1"), (37, "other", "1")], Some(37)),
            (&[(37, "b", "2")], None),
            (&[(37, "b", "longer"), (100, "c", "2")], Some(100)),
        ] {
            assert_eq!(saved.last_difference(&writes(later)), difference, "{later:?}");
        }
    }
}
