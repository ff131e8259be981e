//! Base64 without a copy of the whole value, encoded with SIMD instructions where the processor has
//! them.

use std::io::{self, Write};
use std::sync::LazyLock;

use base64::Engine as _;
use base64::engine::{self, general_purpose};

/// Bytes per chunk: a multiple of three, so that no padding is needed. Kept small, because the
/// buffer is zeroed for each value.
const CHUNK_SIZE: usize = 384;

cfg_select! {
    any(target_arch = "x86_64", all(target_arch = "aarch64", target_feature = "neon")) => {
        static ENGINE: LazyLock<engine::Simd> =
            LazyLock::new(|| engine::Simd::standard(general_purpose::PAD));
    }
    _ => {
        static ENGINE: LazyLock<engine::GeneralPurpose> =
            LazyLock::new(|| general_purpose::STANDARD);
    }
}

pub(super) fn write<W: Write + ?Sized>(out: &mut W, bytes: &[u8]) -> io::Result<()> {
    let mut buffer = [0; CHUNK_SIZE / 3 * 4];
    bytes.chunks(CHUNK_SIZE).try_for_each(|chunk| {
        let length = ENGINE.encode_slice(chunk, &mut buffer).map_err(io::Error::other)?;
        out.write_all(buffer.get(..length).unwrap_or_default())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_join_to_the_encoding_of_the_whole() {
        for length in (0..2 * CHUNK_SIZE + 2).chain([10 * CHUNK_SIZE]) {
            let bytes: Vec<u8> = (0..length).map(|index| (index * 7 % 256) as u8).collect();
            let mut written = Vec::new();
            write(&mut written, &bytes).unwrap();
            let expected = general_purpose::STANDARD.encode(&bytes);
            assert_eq!(written, expected.into_bytes(), "{length}");
        }
    }
}
