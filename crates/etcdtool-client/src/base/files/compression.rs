//! Decompresses files of the usual kinds.

use std::io::{self, BufRead, Read};

use flate2::bufread::GzDecoder;
use lzma_rust2::XzReader;

use super::zip;

/// Memory limit for xz in KiB. No compression level needs this much, but a damaged file can ask for
/// more.
const XZ_MEMORY: u32 = 512 << 10;
/// The largest window of `zstd --long`, as a power of two. Memory is used only as far as the
/// content fills the window.
const ZSTD_WINDOW: u32 = if usize::BITS == 64 { 31 } else { 30 };
/// zstd errors that can occur with intact files. They are matched by text, because the Rust crate
/// has no error codes.
const ZSTD_LIMITS: [&str; 3] = ["too much memory", "Allocation error", "Dictionary mismatch"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compression {
    Gzip,
    Zstd,
    Xz,
    Zip,
}

impl Compression {
    /// Detects the compression by the first bytes of a file.
    pub fn of(start: &[u8]) -> Option<Self> {
        match start {
            [0x1f, 0x8b, 8, ..] => Some(Self::Gzip),
            // The second pattern is a skippable frame, which parallel compressors write first.
            [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => Some(Self::Zstd),
            [0xfd, b'7', b'z', b'X', b'Z', 0, ..] => Some(Self::Xz),
            [b'P', b'K', 3, 4, ..] => Some(Self::Zip),
            _ => None,
        }
    }

    /// Decompresses the input from its beginning. Of an archive, it returns the only file for which
    /// `is_wanted` is true.
    pub fn decoder<'r>(
        self,
        input: impl BufRead + Send + 'r,
        is_wanted: fn(&[u8]) -> bool,
    ) -> io::Result<Box<dyn Read + Send + 'r>> {
        // Box the input, so that each decoder is compiled only once.
        let input: Box<dyn BufRead + Send + 'r> = Box::new(input);
        Ok(match self {
            Self::Gzip => Box::new(Gzip(GzDecoder::new(input))),
            Self::Zstd => {
                let mut decoder = zstd::Decoder::with_buffer(input)?;
                decoder.window_log_max(ZSTD_WINDOW)?;
                Box::new(decoder)
            }
            Self::Xz => Box::new(XzReader::new_mem_limit(input, true, XZ_MEMORY)),
            Self::Zip => Box::new(zip::open(input, is_wanted)?),
        })
    }
}

/// Reads all members of a gzip file. Unlike `MultiGzDecoder`, it does not call the file damaged if
/// other bytes follow them, such as the padding of a tape.
struct Gzip<'r>(GzDecoder<Box<dyn BufRead + Send + 'r>>);

impl Read for Gzip<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let length = self.0.read(buffer)?;
            if length > 0 || buffer.is_empty() {
                return Ok(length);
            }
            match self.0.get_mut().fill_buf()? {
                [] => return Ok(0),
                [0x1f] | [0x1f, 0x8b, ..] => {
                    let rest = std::mem::replace(self.0.get_mut(), Box::new(io::empty()));
                    self.0 = GzDecoder::new(rest);
                }
                _ => {
                    let reason =
                        "there are extra bytes after the gzip data; `gzip -d` ignores them";
                    return Err(io::Error::new(io::ErrorKind::Unsupported, reason));
                }
            }
        }
    }
}

/// Whether a decoder failed because of its own limits, in which case the file may be intact.
pub fn is_unsupported(error: &io::Error) -> bool {
    let message = error.to_string();
    matches!(error.kind(), io::ErrorKind::Unsupported | io::ErrorKind::OutOfMemory)
        || ZSTD_LIMITS.iter().any(|limit| message.contains(limit))
}
