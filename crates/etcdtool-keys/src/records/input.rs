//! The text of a file: decompressed, and decoded to UTF-8.

use std::io::{BufRead, BufReader};
use std::str::FromStr;

use encoding_rs::{Encoding, UTF_8};
use etcdtool_client::base::files::{Compression, Decoded, peek};

use super::error::not_utf_8;
use super::{Problem, RecordError, Remedy};

/// The size of a decompressor's buffer, in bytes.
const BUFFER: usize = 1 << 16;
/// How many bytes to inspect when detecting compression and encoding.
const SAMPLE: usize = 64;
/// The position of the first file's name in a zip archive.
const ZIPPED_NAME: usize = 30;
/// Possible names of the first file in a workbook.
const WORKBOOK: [&[u8]; 5] = [b"[Content_Types]", b"_rels/", b"docProps/", b"xl/", b"mimetype"];

/// The encoding that the user gives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NamedEncoding {
    /// Bytes are not decoded.
    Binary,
    Text(&'static Encoding),
}

impl FromStr for NamedEncoding {
    type Err = &'static str;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        if name.eq_ignore_ascii_case("binary") {
            return Ok(Self::Binary);
        }
        let encoding = Encoding::for_label_no_replacement(name.as_bytes());
        encoding.map(Self::Text).ok_or(
            "expected an encoding such as windows-1252, latin1, utf-16le or shift_jis, or binary",
        )
    }
}

/// Detects compression and encoding, and returns UTF-8 without a byte-order mark. Other bytes are
/// kept unless an encoding was detected or given.
pub fn open_text<'r>(
    input: impl BufRead + Send + 'r,
    encoding: Option<NamedEncoding>,
) -> Result<Box<dyn BufRead + Send + 'r>, RecordError> {
    let unreadable = |error| RecordError::new(1, Problem::Unreadable(error));
    let (start, input) = peek(input, SAMPLE).map_err(unreadable)?;
    refuse_other_compression(&start)?;
    let Some(compression) = Compression::of(&start) else {
        return Ok(decode(&start, input, encoding));
    };
    let decoder = compression.decoder(input, |_| true).map_err(unreadable)?;
    let input = BufReader::with_capacity(BUFFER, decoder);
    let (start, input) = peek(input, SAMPLE).map_err(unreadable)?;
    Ok(decode(&start, input, encoding))
}

fn refuse_other_compression(start: &[u8]) -> Result<(), RecordError> {
    let (kind, remedy) = match start {
        [b'B', b'Z', b'h', _, b'1', b'A', b'Y', b'&', b'S', b'Y', ..] => {
            ("a bzip2 file", Remedy::Decompress("bzip2 -dc"))
        }
        [0x04, 0x22, 0x4d, 0x18, ..] => ("an lz4 file", Remedy::Decompress("lz4 -dc")),
        [b'P', b'K', 3, 4, ..] => {
            let name = start.get(ZIPPED_NAME..).unwrap_or_default();
            if WORKBOOK.iter().any(|known| name.starts_with(known)) {
                ("a spreadsheet", Remedy::Text("save it as CSV and import that file"))
            } else {
                return Ok(());
            }
        }
        _ => return Ok(()),
    };
    Err(RecordError::new(1, Problem::Unsupported { kind, remedy }))
}

fn decode<'r>(
    start: &[u8],
    mut input: impl BufRead + Send + 'r,
    encoding: Option<NamedEncoding>,
) -> Box<dyn BufRead + Send + 'r> {
    let (encoding, bom_length) = match encoding {
        Some(NamedEncoding::Binary) => None,
        // A byte-order mark wins over the given encoding, because the user may have guessed.
        Some(NamedEncoding::Text(named)) => Encoding::for_bom(start).or(Some((named, 0))),
        None => Encoding::for_bom(start),
    }
    .unzip();
    input.consume(bom_length.unwrap_or_default());
    match encoding {
        Some(encoding) if encoding != UTF_8 => Box::new(Decoded::new(input, encoding)),
        _ => Box::new(input),
    }
}

/// Refuses text in a legacy encoding, which would be unreadable in etcd. Binary data, recognized by
/// its control characters, is accepted.
pub(super) fn check_encoding(field: &str, bytes: &[u8]) -> Result<(), String> {
    let is_text = |byte: &u8| !byte.is_ascii_control() || matches!(byte, b'\t' | b'\r' | b'\n');
    match std::str::from_utf8(bytes) {
        Err(_) if bytes.iter().all(is_text) => Err(not_utf_8(&format!("its {field}"))),
        _ => Ok(()),
    }
}
