//! Reads one file from a zip archive without using the central directory at its end, so the archive
//! can come from a pipe or be incomplete. The `zip` crate needs that directory for archives written
//! by Go and macOS.

use std::io::{self, BufRead, Cursor, ErrorKind, Read, Take};

use flate2::Crc;
use flate2::bufread::DeflateDecoder;

const FILE: [u8; 4] = *b"PK\x03\x04";
/// Signature of the central directory, which lists the files at the end of the archive.
const LIST: [u8; 4] = *b"PK\x01\x02";
/// Begins the optional checksum and sizes after a file.
const DESCRIPTOR: [u8; 4] = *b"PK\x07\x08";
/// The ID of the extra field with sizes that do not fit into the header.
const ZIP64: u64 = 1;
/// How many leading bytes of a file the selector gets.
const SAMPLE: u64 = 512;

/// Selects a file by its first bytes.
type Selector = fn(&[u8]) -> bool;

/// The only selected file of an archive.
pub(super) struct ZippedFile<R> {
    /// The leading bytes that were already read for the selector.
    start: Cursor<Vec<u8>>,
    /// The rest of the file; `None` once it has been read.
    rest: Option<Entry<R>>,
    is_wanted: Selector,
}

/// Skips to the first selected file. Fails with `NotFound` if there is none.
pub(super) fn open<R: BufRead>(mut input: R, is_wanted: Selector) -> io::Result<ZippedFile<R>> {
    let signature = array(&mut input)?;
    let file = find(input, signature, is_wanted)?;
    file.ok_or_else(|| io::Error::new(ErrorKind::NotFound, "the archive contains no files"))
}

/// Finds the next selected file. `signature` is the next record's first four bytes, which were
/// already read.
fn find<R: BufRead>(
    mut input: R,
    mut signature: [u8; 4],
    is_wanted: Selector,
) -> io::Result<Option<ZippedFile<R>>> {
    while signature == FILE {
        let mut entry = Entry::open(input)?;
        let mut start = Vec::new();
        match entry.by_ref().take(SAMPLE).read_to_end(&mut start) {
            Err(error) if error.kind() != ErrorKind::UnexpectedEof => return Err(error),
            // Ignore a truncated file here, because the next read reports it again.
            _ => {}
        }
        if entry.is_content && is_wanted(&start) {
            return Ok(Some(ZippedFile {
                start: Cursor::new(start),
                rest: Some(entry),
                is_wanted,
            }));
        }
        (input, signature) = entry.finish()?;
    }
    if signature == LIST { Ok(None) } else { Err(damaged()) }
}

impl<R: BufRead> Read for ZippedFile<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Some(rest) = &mut self.rest else {
            return Ok(0);
        };
        let read = (&mut self.start).chain(rest).read(buffer)?;
        if let Some(entry) = self.rest.take_if(|_| read == 0 && !buffer.is_empty()) {
            let (input, signature) = entry.finish()?;
            if find(input, signature, self.is_wanted)?.is_some() {
                return Err(unsupported("the archive contains several files"));
            }
        }
        Ok(read)
    }
}

/// A file or a folder in the archive.
struct Entry<R> {
    data: Data<R>,
    crc: Crc,
    /// None if the checksum follows the data.
    expected_crc: Option<u64>,
    /// False for folders, and for the files that the Finder of macOS adds.
    is_content: bool,
}

enum Data<R> {
    Deflated(DeflateDecoder<R>),
    Stored(Take<R>),
}

impl<R: BufRead> Entry<R> {
    /// Reads the header after its signature.
    fn open(mut input: R) -> io::Result<Self> {
        let header: [u8; 26] = array(&mut input)?;
        let field = |start, length| number(&header, start, length);
        let flags = field(2, 2);
        let method = field(4, 2);
        let crc = field(10, 4);
        let size = field(14, 4);

        let mut name = vec![0; field(22, 2) as usize];
        let mut extra = vec![0; field(24, 2) as usize];
        input.read_exact(&mut name)?;
        input.read_exact(&mut extra)?;
        let size = match large_size(&extra) {
            Some(large) if size == u64::from(u32::MAX) => large,
            _ => size,
        };

        let is_encrypted = flags & 1 != 0;
        let has_descriptor = flags & 8 != 0;
        let is_folder = name.ends_with(b"/");
        let data = match method {
            _ if is_encrypted => return Err(unsupported("the archive is encrypted")),
            8 => Data::Deflated(DeflateDecoder::new(input)),
            0 if size > 0 || is_folder || !has_descriptor => Data::Stored(input.take(size)),
            _ => return Err(unsupported("the archive has an unusual format")),
        };

        let is_of_finder = name.starts_with(b"__MACOSX/") || name.ends_with(b".DS_Store");
        Ok(Self {
            data,
            crc: Crc::new(),
            expected_crc: (!has_descriptor).then_some(crc),
            is_content: !is_folder && !is_of_finder,
        })
    }

    /// Skips the rest of the data and verifies the checksum. Returns the input, and the signature
    /// that follows.
    fn finish(mut self) -> io::Result<(R, [u8; 4])> {
        io::copy(&mut self, &mut io::sink())?;
        let mut input = match self.data {
            Data::Deflated(data) => data.into_inner(),
            Data::Stored(data) => data.into_inner(),
        };
        let mut next = array(&mut input)?;
        let mut expected_crc = self.expected_crc;
        if expected_crc.is_none() {
            if next == DESCRIPTOR {
                next = array(&mut input)?;
            }
            expected_crc = Some(number(&next, 0, 4));
            // Two sizes follow. The header does not always show whether each has 4 or 8 bytes.
            array::<8>(&mut input)?;
            next = array(&mut input)?;
            if ![FILE, LIST].contains(&next) {
                array::<4>(&mut input)?;
                next = array(&mut input)?;
            }
        }
        if expected_crc == Some(self.crc.sum().into()) { Ok((input, next)) } else { Err(damaged()) }
    }
}

impl<R: BufRead> Read for Entry<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = match &mut self.data {
            Data::Deflated(data) => data.read(buffer)?,
            Data::Stored(data) => data.read(buffer)?,
        };
        self.crc.update(buffer.get(..read).unwrap_or_default());
        Ok(read)
    }
}

/// The first size in the extra fields of a header. Both are equal for a stored file.
fn large_size(mut extra: &[u8]) -> Option<u64> {
    while number(extra, 0, 2) != ZIP64 {
        extra = extra.get(4 + number(extra, 2, 2) as usize..)?;
    }
    Some(number(extra, 4, 8))
}

/// A little-endian number.
fn number(bytes: &[u8], start: usize, length: usize) -> u64 {
    bytes
        .iter()
        .skip(start)
        .take(length)
        .rev()
        .fold(0, |number, byte| number << 8 | u64::from(*byte))
}

fn array<const N: usize>(input: &mut impl Read) -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    input.read_exact(&mut bytes)?;
    Ok(bytes)
}

fn damaged() -> io::Error {
    io::Error::new(ErrorKind::InvalidData, "the archive is damaged")
}

fn unsupported(reason: &str) -> io::Error {
    io::Error::new(ErrorKind::Unsupported, format!("{reason}: unpack it with unzip"))
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use flate2::Compression;
    use flate2::write::DeflateEncoder;

    use super::*;

    const TEXT: &[u8] = b"some text, some text";

    /// A file as Go writes it, with its checksum at the end, or as `zip -0` does.
    fn file(name: &str, is_deflated: bool) -> Vec<u8> {
        let mut crc = Crc::new();
        crc.update(TEXT);
        let crc = crc.sum().to_le_bytes();
        let mut deflated = DeflateEncoder::new(Vec::new(), Compression::fast());
        deflated.write_all(TEXT).unwrap();
        let deflated = deflated.finish().unwrap();
        let size = (TEXT.len() as u32).to_le_bytes();
        let name_length = [name.len() as u8, 0];
        if is_deflated {
            [
                &FILE[..],
                &[20, 0, 8, 0, 8, 0, 0, 0, 0, 0],
                &[0; 12],
                &name_length,
                &[0; 2],
                name.as_bytes(),
                &deflated,
                &DESCRIPTOR,
                &crc,
                &(deflated.len() as u32).to_le_bytes(),
                &size,
            ]
            .concat()
        } else {
            [
                &FILE[..],
                &[20, 0, 0, 0, 0, 0, 0, 0, 0, 0],
                &crc,
                &size,
                &size,
                &name_length,
                &[0; 2],
                name.as_bytes(),
                TEXT,
            ]
            .concat()
        }
    }

    fn read(archive: &[u8]) -> Result<Vec<u8>, String> {
        let mut content = Vec::new();
        let read = open(archive, |_| true).and_then(|mut file| file.read_to_end(&mut content));
        read.map_err(|error| error.to_string())?;
        Ok(content)
    }

    #[test]
    fn only_file_is_read() {
        let folder = [&FILE[..], &[0; 22], &[2, 0, 0, 0], b"a/"].concat();
        let end = b"PK\x01\x02 and so on";
        for is_deflated in [true, false] {
            let file = file("a/b", is_deflated);
            assert_eq!(read(&[&folder[..], &file, end].concat()).unwrap(), TEXT);
            let several = [&file[..], &file, end].concat();
            assert!(read(&several).unwrap_err().contains("several files"));
            let place = file.windows(4).position(|it| it == &TEXT[..4]);
            if let Some(place) = place {
                let mut damaged = file.clone();
                damaged[place] ^= 1;
                let damaged = [&damaged[..], end].concat();
                assert!(read(&damaged).unwrap_err().contains("damaged"));
            }
            for length in 0..=file.len() {
                assert!(read(&file[..length]).is_err(), "{length}");
            }
        }
    }
}
