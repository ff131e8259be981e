//! The frames in which Kubernetes 1.38 and later can store a value. A frame is inside the
//! encryption, and has:
//!
//! 1. the bytes `\0k8s`,
//! 2. one byte for the algorithm,
//! 3. the CRC-32C of all other bytes, in little-endian order,
//! 4. for `STORED`, the value; for `DEFLATE`, its size as a varint and the compressed stream.

use std::borrow::Cow;
use std::io::Read as _;

use flate2::bufread::DeflateDecoder;

use crate::Error;
use crate::magic::COMPRESSED;
use crate::wire::split_varint;

const STORED: u8 = 0;
const DEFLATE: u8 = 1;
/// The maximum size of an inflated value. The API server accepts requests of only 3 MiB.
const MAX_SIZE: u64 = 64 << 20;

/// The value inside a frame. A value without a frame is returned as it is.
pub(crate) fn inflate(value: &[u8]) -> Result<Cow<'_, [u8]>, Error> {
    let Some(frame) = value.strip_prefix(COMPRESSED) else {
        return Ok(value.into());
    };
    let (&[algorithm, checksum @ ..], payload) = frame
        .split_first_chunk::<5>()
        .ok_or(Error::Damaged("its compression header is incomplete"))?;
    // Check this first, because the checksum also detects a damaged algorithm.
    let parts = [COMPRESSED, &[algorithm], payload];
    if parts.into_iter().fold(0, crc32c::crc32c_append) != u32::from_le_bytes(checksum) {
        return Err(Error::Damaged("its checksum is wrong"));
    }
    match algorithm {
        STORED => Ok(payload.into()),
        DEFLATE => inflate_stream(payload).map(Cow::Owned),
        _ => Err(Error::UnknownCompression(algorithm)),
    }
}

fn inflate_stream(payload: &[u8]) -> Result<Vec<u8>, Error> {
    let (size, stream) = split_varint(payload)?;
    if size > MAX_SIZE {
        return Err(Error::Damaged("it would inflate to more than 64 MiB"));
    }
    let mut value = Vec::new();
    // Ask for one more byte, so that a longer stream is detected.
    match DeflateDecoder::new(stream).take(size + 1).read_to_end(&mut value) {
        Ok(read) if read as u64 == size => Ok(value),
        _ => Err(Error::Damaged("its compressed data is invalid")),
    }
}
