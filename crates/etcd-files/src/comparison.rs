//! Compares two databases that should have the same history.

use std::cmp::Ordering;

use crate::protobuf::Message;
use crate::{Backend, Damage, Error, Record};

impl<'a> Backend<'a> {
    /// Returns the first revision at which the key changes in the two databases differ. Changes
    /// that one database has compacted or has not reached yet do not count as a difference.
    pub fn first_difference(&self, other: &Backend<'a>) -> Result<Option<i64>, Error> {
        let last = self.revision()?.min(other.revision()?);
        let compacted = [self.compact_revision()?, other.compact_revision()?];
        let changes = [self.changes(last), other.changes(last)];
        let difference = first_difference(changes, compacted)?;
        if difference.is_some() || compacted.iter().any(|it| *it > last) {
            return Ok(difference);
        }
        // A compaction never removes a key that still exists, so compare the current keys without
        // allowing for compactions.
        Ok(first_difference([self.keys(last)?, other.keys(last)?], [0, 0])?)
    }

    /// Calls `handle` for each current key whose latest record is missing from the other database,
    /// including its history.
    pub fn each_key_missing_from(
        &self,
        other: &Backend<'_>,
        mut handle: impl FnMut(&Record<'_>),
    ) -> Result<(), Error> {
        let mut theirs = other.records();
        let mut their = theirs.next().transpose()?;
        for our in self.keys(self.revision()?)? {
            let our = our?;
            while their.is_some_and(|it| it.revision < our.revision) {
                their = theirs.next().transpose()?;
            }
            if their != Some(our) && !our.key.is_empty() {
                handle(&our);
            }
        }
        Ok(())
    }

    /// Encodes the key and value of the current revision's last put, as they appear in the logged
    /// request. Returns `None` if the revision ends with a deletion or was created by a restore.
    pub fn last_put(&self) -> Result<Option<Vec<u8>>, Damage> {
        let Some(keys) = self.database().bucket("key")? else {
            return Ok(None);
        };
        let revision = self.revision()?;
        let (_, leaf) = keys.last_leaf()?;
        let last = leaf.entries().last().and_then(|(key, value)| Record::decode(key, value));
        let put =
            last.filter(|it| it.revision.main == revision && !it.is_deletion && !it.key.is_empty());
        Ok(put.map(|put| {
            let key = Message::default().bytes(1, put.key);
            match put.value {
                [] => key.0,
                value => key.bytes(2, value).0,
            }
        }))
    }

    fn changes(&self, last: i64) -> impl Iterator<Item = Result<Record<'a>, Damage>> + use<'a> {
        let is_later = move |record: &Record<'_>| record.revision.main > last;
        self.records().take_while(move |record| !record.as_ref().is_ok_and(is_later))
    }

    /// The last change of each key that exists at a revision.
    fn keys(
        &self,
        revision: i64,
    ) -> Result<impl Iterator<Item = Result<Record<'a>, Damage>> + use<'a>, Error> {
        let latest = self.latest_at(revision)?;
        let records = (0..).zip(self.changes(revision));
        Ok(records.filter_map(move |(number, record)| {
            (record.is_err() || latest.contains(number)).then_some(record)
        }))
    }
}

/// Returns the first revision at which two record streams differ. Each stream may lack records up
/// to its compacted revision.
fn first_difference<'a>(
    [mut ours, mut theirs]: [impl Iterator<Item = Result<Record<'a>, Damage>>; 2],
    [our_compaction, their_compaction]: [i64; 2],
) -> Result<Option<i64>, Damage> {
    let mut our = ours.next().transpose()?;
    let mut their = theirs.next().transpose()?;
    loop {
        let (order, revision) = match (our, their) {
            (None, None) => return Ok(None),
            (Some(our), None) => (Ordering::Less, our.revision),
            (None, Some(their)) => (Ordering::Greater, their.revision),
            (Some(our), Some(their)) => {
                (our.revision.cmp(&their.revision), our.revision.min(their.revision))
            }
        };

        let differs = match order {
            Ordering::Less => revision.main > their_compaction,
            Ordering::Greater => revision.main > our_compaction,
            Ordering::Equal => our != their,
        };
        if differs {
            return Ok(Some(revision.main));
        }

        if order.is_le() {
            our = ours.next().transpose()?;
        }
        if order.is_ge() {
            their = theirs.next().transpose()?;
        }
    }
}
