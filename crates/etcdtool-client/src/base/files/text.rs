//! Decodes text. It is UTF-8, unless a byte-order mark or the user names another encoding.

use std::fmt;
use std::io::{self, BufRead, BufReader, Cursor, Read};

use encoding_rs::{Decoder, DecoderResult, Encoding, UTF_8};
use memchr::memchr_iter;

use super::Peeked;

const BUFFER: usize = 1 << 16;

/// Decodes a small file, which must be UTF-8 or UTF-16.
pub(super) fn decode(bytes: &[u8]) -> Result<String, NotText> {
    let (encoding, bom_length) = Encoding::for_bom(bytes).unwrap_or((UTF_8, 0));
    let mut decoded = Decoded::new(bytes.get(bom_length..).unwrap_or_default(), encoding);
    let mut text = String::new();
    match decoded.read_to_string(&mut text) {
        Ok(_) => Ok(text),
        Err(_) => Err(decoded.not_text()),
    }
}

/// Like [`decode`], but replaces invalid bytes.
pub(super) fn decode_lossy(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

/// A stream without its byte-order mark. UTF-16 is decoded, and all other bytes are kept.
pub enum TextStream<R> {
    Plain(Peeked<R>),
    Utf16(Decoded<BufReader<R>>),
}

impl<R: Read> TextStream<R> {
    /// Reads single bytes for as long as they can be a mark, so that it never waits for more input
    /// than the first line.
    pub fn open(mut input: R) -> io::Result<Self> {
        let mut start = Vec::new();
        while matches!(*start, [] | [0xfe | 0xff | 0xef] | [0xef, 0xbb]) {
            if input.by_ref().take(1).read_to_end(&mut start)? == 0 {
                break;
            }
        }
        Ok(match Encoding::for_bom(&start) {
            None => Self::Plain(Cursor::new(start).chain(input)),
            Some((encoding, _)) if encoding == UTF_8 => {
                Self::Plain(Cursor::new(Vec::new()).chain(input))
            }
            Some((encoding, _)) => Self::Utf16(Decoded::new(BufReader::new(input), encoding)),
        })
    }
}

impl<R: Read> Read for TextStream<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self {
            Self::Plain(input) => input.read(buffer),
            Self::Utf16(input) => input.read(buffer),
        }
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
    use encoding_rs::{UTF_16BE, UTF_16LE, WINDOWS_1252};

    use super::*;

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn mark_decides_the_encoding() {
        for text in ["key,value\r\n", "a\n", "ab", "x,\u{1f600}é\n"] {
            let marked = format!("\u{feff}{text}");
            for saved in [
                text.as_bytes().to_vec(),
                marked.as_bytes().to_vec(),
                utf16(&marked, u16::to_le_bytes),
                utf16(&marked, u16::to_be_bytes),
            ] {
                assert_eq!(decode(&saved).as_deref(), Ok(text), "{saved:?}");
                assert_eq!(decode_lossy(&saved), text);
                assert_eq!(io::read_to_string(TextStream::open(&*saved).unwrap()).unwrap(), text);
            }
        }
    }

    #[test]
    fn stream_without_a_mark_is_unchanged() {
        for bytes in [&b"a\0b\0\n\0"[..], b"\xff", b"\xef\xbb\n", b"\xfe\xfe", b""] {
            let mut read = Vec::new();
            TextStream::open(bytes).unwrap().read_to_end(&mut read).unwrap();
            assert_eq!(read, bytes);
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
