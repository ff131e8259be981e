use ring::digest::{SHA256, digest};

use crate::Damage;

/// The result of verifying the SHA-256 checksum that etcd appends to a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checksum {
    /// The file has no checksum, like a member's `db` file.
    Missing,
    /// The checksum matches the rest of the file.
    Correct,
    /// The checksum does not match, so the file is damaged.
    Wrong,
}

/// A database's length is a multiple of this number, so etcd recognises a checksum by the 32 extra
/// bytes.
const SECTOR: usize = 512;

impl Checksum {
    /// Hashes a whole file and compares the result with the checksum at its end.
    pub fn verify(file: &[u8]) -> Self {
        match Self::split(file) {
            (content, Some(expected)) if digest(&SHA256, content).as_ref() == expected => {
                Self::Correct
            }
            (_, Some(_)) => Self::Wrong,
            (_, None) => Self::Missing,
        }
    }

    /// Fails if the file's length fits neither a plain database nor one with a checksum. etcd finds
    /// no checksum in such a file.
    pub fn check_length(file: &[u8]) -> Result<(), Damage> {
        match file.len() % SECTOR {
            0 | 32 => Ok(()),
            ..32 => Err(Damage::of_file("the file ends in the middle of its checksum")),
            _ => Err(Damage::of_file("there are extra bytes after the end of the snapshot")),
        }
    }

    /// Splits a file into the database and its trailing checksum, if there is one.
    pub(crate) fn split(file: &[u8]) -> (&[u8], Option<&[u8; 32]>) {
        match file.split_last_chunk() {
            Some((content, checksum)) if content.len().is_multiple_of(SECTOR) => {
                (content, Some(checksum))
            }
            _ => (file, None),
        }
    }
}
