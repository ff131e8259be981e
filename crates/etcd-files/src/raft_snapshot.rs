//! `.snap` files: raft snapshots, which since etcd 3 contain only the cluster's members.

use crate::Damage;
use crate::protobuf::{self, Message, Value};

/// The last entry of the write-ahead log that a `.snap` file covers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RaftSnapshot {
    /// Index of the entry.
    pub index: u64,
    /// Term of the entry.
    pub term: u64,
}

impl RaftSnapshot {
    /// Reads a file and verifies its checksum.
    pub fn parse(file: &[u8]) -> Result<Self, Damage> {
        Ok(Self::parse_with_store(file)?.0)
    }

    /// Like `parse`, but also returns the v2 store, which is JSON.
    pub(crate) fn parse_with_store(file: &[u8]) -> Result<(Self, &[u8]), Damage> {
        let damage = |problem| Damage::of_file(problem);
        let undecodable = || damage("the raft snapshot can't be decoded");

        let mut checksum = 0;
        let mut data = &[][..];
        protobuf::fields(file, |number, value| match (number, value) {
            (1, Value::Number(number)) => checksum = number,
            (2, Value::Bytes(bytes)) => data = bytes,
            _ => (),
        })
        .ok_or_else(undecodable)?;
        if data.is_empty() || u64::from(crc32c::crc32c(data)) != checksum {
            return Err(damage("the checksum of the raft snapshot is wrong"));
        }

        let mut store = &[][..];
        let mut metadata = &[][..];
        let mut snapshot = Self::default();
        protobuf::fields(data, |number, value| match (number, value) {
            (1, Value::Bytes(bytes)) => store = bytes,
            (2, Value::Bytes(bytes)) => metadata = bytes,
            _ => (),
        })
        .ok_or_else(undecodable)?;
        protobuf::fields(metadata, |number, value| match (number, value) {
            (2, Value::Number(index)) => snapshot.index = index,
            (3, Value::Number(term)) => snapshot.term = term,
            _ => (),
        })
        .ok_or_else(undecodable)?;
        Ok((snapshot, store))
    }

    /// Encodes the `.snap` file. `members` is the v2 store as JSON, and `voters` is raft's
    /// `ConfState`.
    pub(crate) fn write(&self, members: &[u8], voters: &Message) -> Vec<u8> {
        let metadata =
            Message::default().bytes(1, &voters.0).number(2, self.index).number(3, self.term);
        let data = Message::default().bytes(1, members).bytes(2, &metadata.0).0;
        let file = Message::default().number(1, crc32c::crc32c(&data).into());
        file.bytes(2, &data).0
    }

    pub(crate) fn file_name(&self) -> String {
        format!("{:016x}-{:016x}.snap", self.term, self.index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_changed_bit_is_found() {
        let snapshot = RaftSnapshot { index: 300, term: 1 };
        let sound = snapshot.write(b"{}", &Message::default().number(1, 7));
        assert_eq!(RaftSnapshot::parse(&sound), Ok(snapshot));
        for bit in 0..sound.len() * 8 {
            let mut file = sound.clone();
            file[bit / 8] ^= 1 << (bit % 8);
            assert!(RaftSnapshot::parse(&file).is_err(), "{bit}");
        }
        assert!(RaftSnapshot::parse(&[]).is_err());
    }
}
