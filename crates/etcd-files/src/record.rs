use std::fmt;

use crate::protobuf::{self, Value, take_bytes, take_number_or};

/// The length in bytes of an encoded revision.
pub(crate) const REVISION: usize = 17;
/// The tombstone byte that follows the encoded revision of a deletion.
const DELETION: u8 = b't';

/// The number of a change. Changes of one transaction have the same `main`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Revision {
    /// The revision that etcd's API shows.
    pub main: i64,
    /// Number of the change in its transaction, from 0.
    pub sub: i64,
}

impl Revision {
    /// Reads the two numbers, and whether the change was a deletion.
    pub(crate) fn decode(key: &[u8]) -> Option<(Self, bool)> {
        let (revision, suffix) = key.split_first_chunk::<REVISION>()?;
        let (main, rest) = revision.split_first_chunk()?;
        let (b'_', sub) = rest.split_first()? else {
            return None;
        };
        let revision =
            Self { main: i64::from_be_bytes(*main), sub: i64::from_be_bytes(*sub.first_chunk()?) };
        let is_valid = revision.main >= 0 && revision.sub >= 0 && matches!(suffix, [] | [DELETION]);
        is_valid.then_some((revision, !suffix.is_empty()))
    }

    /// The revision of a change that is not a deletion, as etcd writes it.
    pub(crate) fn encode(&self) -> Vec<u8> {
        [&self.main.to_be_bytes()[..], b"_", &self.sub.to_be_bytes()].concat()
    }
}

impl fmt::Display for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.main, self.sub)
    }
}

/// One change of a key: a new value or a deletion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record<'a> {
    /// When the key was changed.
    pub revision: Revision,
    /// Whether the key was deleted. The other fields after `key` are then empty.
    pub is_deletion: bool,
    /// The key. `etcdutl snapshot restore --bump-revision` adds a record with an empty key, which
    /// no client can read.
    pub key: &'a [u8],
    /// The value.
    pub value: &'a [u8],
    /// Revision at which the key was created.
    pub create_revision: i64,
    /// Number of changes since the key was created.
    pub version: i64,
    /// ID of the lease; 0 for none.
    pub lease: i64,
}

impl<'a> Record<'a> {
    /// Decodes a record from one slice that holds its revision followed by its value.
    pub(crate) fn decode_entry(entry: &'a [u8]) -> Option<Self> {
        let (key, value) = split(entry)?;
        Self::decode(key, value)
    }

    /// Like `decode_entry`, but returns only the key, and normally reads nothing after it.
    pub(crate) fn key_of_entry(entry: &'a [u8]) -> Option<&'a [u8]> {
        let (_, mut value) = split(entry)?;
        match protobuf::take_field(&mut value)? {
            (1, Value::Bytes(key)) => Some(key),
            _ => Some(Self::decode_entry(entry)?.key),
        }
    }

    pub(crate) fn decode(key: &[u8], mut value: &'a [u8]) -> Option<Self> {
        let (revision, is_deletion) = Revision::decode(key)?;
        // etcd writes the fields in this order. The slower loop below reads fields in any other
        // order.
        let key = take_bytes(&mut value, 1)?;
        let create_revision = take_number_or(&mut value, 2, 0)?;
        let mut mod_revision = take_number_or(&mut value, 3, revision.main)?;
        let mut record = Self {
            revision,
            is_deletion,
            key,
            create_revision,
            version: take_number_or(&mut value, 4, 0)?,
            value: take_bytes(&mut value, 5)?,
            lease: take_number_or(&mut value, 6, 0)?,
        };
        protobuf::fields(value, |number, value| match (number, value) {
            (1, Value::Bytes(key)) => record.key = key,
            (2, Value::Number(number)) => record.create_revision = number.cast_signed(),
            (3, Value::Number(number)) => mod_revision = number.cast_signed(),
            (4, Value::Number(number)) => record.version = number.cast_signed(),
            (5, Value::Bytes(value)) => record.value = value,
            (6, Value::Number(number)) => record.lease = number.cast_signed(),
            _ => (),
        })?;
        (mod_revision == revision.main).then_some(record)
    }
}

/// Splits an entry of the database after its revision.
fn split(entry: &[u8]) -> Option<(&[u8], &[u8])> {
    // No value starts with the tombstone byte, so this test is unambiguous.
    let has_tombstone = entry.get(REVISION) == Some(&DELETION);
    entry.split_at_checked(REVISION + usize::from(has_tombstone))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protobuf::Message;

    #[test]
    fn fields_may_have_any_order() {
        let expected = Record {
            revision: Revision { main: 300, sub: 1 },
            is_deletion: false,
            key: b"key",
            value: b"value",
            create_revision: 200,
            version: 7,
            lease: -1,
        };
        let mut fields = [
            Message::default().bytes(1, b"key").0,
            Message::default().number(2, 200).0,
            Message::default().number(3, 300).0,
            Message::default().number(4, 7).0,
            Message::default().bytes(5, b"value").0,
            Message::default().number(6, u64::MAX).0,
            Message::default().bytes(9, b"unknown").0,
        ];
        let (key, mut random) = (expected.revision.encode(), fastrand::Rng::with_seed(1));
        for _ in 0..100 {
            let message = fields.concat();
            assert_eq!(Record::decode(&key, &message), Some(expected));
            assert_eq!(Record::decode(&key, &message[..message.len() - 1]), None);
            random.shuffle(&mut fields);
        }
    }
}
