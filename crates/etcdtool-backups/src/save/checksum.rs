//! The checksum of a snapshot: etcd appends the sha256 of the database to it.

use ring::digest::{self, SHA256};

/// Length of a sha256, in bytes.
const LENGTH: usize = 32;
/// The size of a database is a multiple of this.
const SECTOR: u64 = 512;

/// Hashes a snapshot as it arrives, except for the last 32 bytes so far, which may be the checksum.
pub(super) struct Checksum {
    sha256: digest::Context,
    tail: Vec<u8>,
    size: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Damage {
    /// The snapshot is incomplete.
    NoChecksum,
    WrongChecksum,
}

impl Default for Checksum {
    fn default() -> Self {
        Self { sha256: digest::Context::new(&SHA256), tail: Vec::new(), size: 0 }
    }
}

impl Checksum {
    pub(super) fn add(&mut self, bytes: &[u8]) {
        self.size += bytes.len() as u64;
        let (data, tail) = bytes.split_at(bytes.len().saturating_sub(LENGTH));
        let known = (self.tail.len() + tail.len()).saturating_sub(LENGTH);
        self.sha256.update(self.tail.drain(..known).as_slice());
        self.sha256.update(data);
        self.tail.extend_from_slice(tail);
    }

    pub(super) fn size(&self) -> u64 {
        self.size
    }

    /// The sha256 of all but the last 32 bytes.
    pub(super) fn digest(self) -> Vec<u8> {
        self.sha256.finish().as_ref().to_vec()
    }

    /// Returns the checksum if it matches the preceding bytes.
    pub(super) fn verify(self) -> Result<[u8; LENGTH], Damage> {
        let is_complete = self.size > SECTOR && self.size % SECTOR == LENGTH as u64;
        if !is_complete {
            return Err(Damage::NoChecksum);
        }
        let checksum =
            <[u8; LENGTH]>::try_from(self.tail.as_slice()).map_err(|_| Damage::NoChecksum)?;
        if self.sha256.finish().as_ref() == checksum {
            Ok(checksum)
        } else {
            Err(Damage::WrongChecksum)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn verify(bytes: &[u8], chunk: usize) -> Result<[u8; LENGTH], Damage> {
        let mut checksum = Checksum::default();
        bytes.chunks(chunk).for_each(|chunk| checksum.add(chunk));
        checksum.verify()
    }

    #[test]
    fn damage_is_detected_whatever_the_size_of_the_pieces() {
        let mut bytes: Vec<u8> = (0..4096).map(|place| (place % 251) as u8).collect();
        let sum = digest::digest(&SHA256, &bytes);
        bytes.extend_from_slice(sum.as_ref());
        for chunk in [1, 7, 31, 32, 33, 4096, 4127, 4128, 10_000] {
            assert!(verify(&bytes, chunk).is_ok_and(|sum| bytes.ends_with(&sum)));
            for size in [0, 31, 32, 512, 4096, 4127] {
                assert_eq!(verify(&bytes[..size], chunk), Err(Damage::NoChecksum));
            }
            // The size of a complete snapshot.
            let cut = &bytes[..512 * 3 + 32];
            assert_eq!(verify(cut, chunk), Err(Damage::WrongChecksum));
        }
    }
}
