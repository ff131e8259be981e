//! Decodes text files in UTF-8, UTF-16 and other encodings.

use std::fmt;
use std::io::{self, BufRead, Read};

use encoding_rs::{Decoder, DecoderResult, Encoding, UTF_8, UTF_16BE, UTF_16LE};
use memchr::memchr_iter;

/// Number of bytes that [`encoding_of`] needs to detect an encoding.
pub const SAMPLE: usize = 16;
const BUFFER: usize = 1 << 16;

/// The encoding that the first bytes show, and the length of the byte-order mark; `None` for UTF-8
/// without a mark and for binary data. UTF-16 without a mark is detected if the text begins with
/// Western characters.
pub fn encoding_of(start: &[u8]) -> Option<(&'static Encoding, usize)> {
    Encoding::for_bom(start).or_else(|| {
        let is_text = |byte: u8| matches!(byte, b'\t' | b'\n' | b'\r' | b' '..=b'~' | 0xa0..);
        let (units, _) = start.get(..SAMPLE).unwrap_or(start).as_chunks::<2>();
        let encoding = match units {
            [] => return None,
            _ if units.iter().all(|&[low, high]| is_text(low) && high == 0) => UTF_16LE,
            _ if units.iter().all(|&[high, low]| is_text(low) && high == 0) => UTF_16BE,
            _ => return None,
        };
        Some((encoding, 0))
    })
}

/// Decodes a small file, which must be UTF-8 or UTF-16.
pub(super) fn decode(bytes: &[u8]) -> Result<String, NotText> {
    let (encoding, bom_length) = match (encoding_of(bytes), std::str::from_utf8(bytes)) {
        (None, Ok(text)) => return Ok(text.to_owned()),
        (detected, _) => detected.unwrap_or((UTF_8, 0)),
    };
    let mut decoded = Decoded::new(bytes.get(bom_length..).unwrap_or_default(), encoding);
    let mut text = String::new();
    match decoded.read_to_string(&mut text) {
        Ok(_) => Ok(text),
        Err(_) => Err(decoded.not_text()),
    }
}

/// Like [`decode`], but replaces invalid bytes.
pub(super) fn decode_lossy(bytes: &[u8]) -> String {
    let (encoding, _) = encoding_of(bytes).unwrap_or((UTF_8, 0));
    encoding.decode_with_bom_removal(bytes).0.into_owned()
}

/// Reads one line with its line break and returns it as UTF-8, or unchanged if it is not text.
pub fn read_line(input: &mut dyn BufRead) -> io::Result<Vec<u8>> {
    let mut line = Vec::new();
    while !is_line(&line) {
        // After a newline, read only one byte, because a UTF-16LE line break ends with a zero byte.
        let most = if line.ends_with(b"\n") { 1 } else { u64::MAX };
        if input.take(most).read_until(b'\n', &mut line)? == 0 {
            break;
        }
    }
    Ok(decode(&line).map_or(line, String::into_bytes))
}

fn is_line(bytes: &[u8]) -> bool {
    match encoding_of(bytes) {
        Some((encoding, _)) if encoding == UTF_16LE => {
            bytes.len().is_multiple_of(2) && bytes.ends_with(b"\n\0")
        }
        Some((encoding, _)) if encoding == UTF_16BE => {
            bytes.len().is_multiple_of(2) && bytes.ends_with(b"\0\n")
        }
        _ => bytes.ends_with(b"\n"),
    }
}

/// Bytes that are not text in the expected encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotText {
    pub line: u64,
    pub encoding: &'static Encoding,
}

impl NotText {
    pub fn of(error: &io::Error) -> Option<Self> {
        error.get_ref()?.downcast_ref().copied()
    }
}

impl fmt::Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "this is not {} text", self.encoding.name())
    }
}

impl std::error::Error for NotText {}

/// Decodes text in constant memory. Invalid bytes are an error, [`NotText`].
pub struct Decoded<R> {
    input: R,
    decoder: Decoder,
    /// Decoded text; `start..end` is still unread.
    buffer: Vec<u8>,
    start: usize,
    end: usize,
    line: u64,
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Reading,
    Ended,
    Malformed,
}

impl<R: BufRead> Decoded<R> {
    /// `input` must not begin with a byte-order mark.
    pub fn new(input: R, encoding: &'static Encoding) -> Self {
        Self {
            input,
            decoder: encoding.new_decoder_without_bom_handling(),
            buffer: vec![0; BUFFER],
            start: 0,
            end: 0,
            line: 1,
            state: State::Reading,
        }
    }

    fn not_text(&self) -> NotText {
        NotText { line: self.line, encoding: self.decoder.encoding() }
    }

    fn refill(&mut self) -> io::Result<()> {
        self.start = 0;
        self.end = 0;
        while self.end == 0 && self.state == State::Reading {
            let bytes = self.input.fill_buf()?;
            let is_last = bytes.is_empty();
            let (result, read, written) =
                self.decoder.decode_to_utf8_without_replacement(bytes, &mut self.buffer, is_last);
            self.input.consume(read);
            self.end = written;
            self.state = match result {
                DecoderResult::Malformed(..) => State::Malformed,
                DecoderResult::InputEmpty if is_last => State::Ended,
                _ => State::Reading,
            };
        }
        let decoded = self.buffer.get(..self.end).unwrap_or_default();
        self.line += memchr_iter(b'\n', decoded).count() as u64;
        Ok(())
    }
}

impl<R: BufRead> BufRead for Decoded<R> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if self.start == self.end {
            self.refill()?;
        }
        if self.start == self.end && self.state == State::Malformed {
            return Err(io::Error::new(io::ErrorKind::InvalidData, self.not_text()));
        }
        Ok(self.buffer.get(self.start..self.end).unwrap_or_default())
    }

    fn consume(&mut self, amount: usize) {
        self.start = self.end.min(self.start + amount);
    }
}

impl<R: BufRead> Read for Decoded<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.fill_buf()?.read(buffer)?;
        self.consume(read);
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use encoding_rs::WINDOWS_1252;

    use super::*;

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn unicode_text_is_decoded_with_and_without_a_mark() {
        for text in ["key,value\r\n", "a\n", "ab", "x,\u{1f600}é\n"] {
            let marked = format!("\u{feff}{text}");
            for saved in [
                text.as_bytes().to_vec(),
                marked.as_bytes().to_vec(),
                utf16(&marked, u16::to_le_bytes),
                utf16(&marked, u16::to_be_bytes),
            ] {
                assert_eq!(decode(&saved).as_deref(), Ok(text), "{saved:?}");
            }
        }
    }

    #[test]
    fn binary_data_is_not_utf_16() {
        for bytes in [&b"a"[..], b"\0\0\0\0", b"a\0\x01\0", b"ab\0\0", b""] {
            assert_eq!(encoding_of(bytes), None, "{bytes:?}");
        }
    }

    #[test]
    fn invalid_text_is_reported_with_its_line() {
        let not = |line, encoding| Err(NotText { line, encoding });
        assert_eq!(decode(b"a\nb\xfc\n"), not(2, UTF_8));
        assert_eq!(decode(b"\xef\xbb\xbf\xff"), not(1, UTF_8));
        // Half a character, and half a pair of units.
        assert_eq!(decode(b"\xff\xfea\0\n\0b"), not(2, UTF_16LE));
        assert_eq!(decode(b"\xfe\xff\xd8\x3d"), not(1, UTF_16BE));
    }

    #[test]
    fn long_text_is_decoded_completely() {
        let line = "f\u{fc}r\n";
        let (saved, _, _) = WINDOWS_1252.encode(line);
        let saved = saved.repeat(BUFFER);
        let mut text = String::new();
        let mut decoded = Decoded::new(&*saved, WINDOWS_1252);
        decoded.read_to_string(&mut text).unwrap();
        assert!(text == line.repeat(BUFFER));
        assert_eq!(decoded.line, 1 + BUFFER as u64);
    }
}
