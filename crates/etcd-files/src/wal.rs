//! The write-ahead log. Its files consist of records, each with a length, a checksum, and zero
//! padding to a multiple of 8 bytes.

use crate::Damage;
use crate::protobuf::{self, Message, Value, take_field};

/// A record of the write-ahead log. Each contains a protobuf message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogRecord<'a> {
    /// IDs of the member and of its cluster.
    Metadata(&'a [u8]),
    /// A proposal that raft has accepted.
    Entry(&'a [u8]),
    /// Term, vote and last committed entry.
    State(&'a [u8]),
    /// Position of a raft snapshot.
    Snapshot(&'a [u8]),
}

const METADATA: u64 = 1;
const ENTRY: u64 = 2;
const STATE: u64 = 3;
/// The checksum of all earlier files of the log. Each file begins with it.
const CHECKSUM: u64 = 4;
const SNAPSHOT: u64 = 5;

/// Reads the records in one file of a write-ahead log. Stops at the first damage.
#[derive(Clone, Debug)]
pub struct Log<'a> {
    file: &'a [u8],
    /// Where the next record begins.
    position: usize,
    /// CRC-32C of the data of all records up to here.
    checksum: u32,
    is_last: bool,
    has_ended: bool,
}

/// An undecoded record and its position in the file.
struct Frame<'a> {
    start: usize,
    size: usize,
    /// The record and its padding.
    bytes: &'a [u8],
}

impl<'a> Log<'a> {
    /// Starts at the beginning of the file.
    pub fn new(file: &'a [u8]) -> Self {
        Self { file, position: 0, checksum: 0, is_last: false, has_ended: false }
    }

    /// Like `new`, but for the log's last file, whose last record may be torn by a crash. Like
    /// etcd, it treats a torn record as the end of the log, not as damage.
    pub fn new_last(file: &'a [u8]) -> Self {
        Self { is_last: true, ..Self::new(file) }
    }

    /// Starts at a file that follows files with this checksum, which is 0 for the first file.
    pub(crate) fn continuing(file: &'a [u8], checksum: u32, is_last: bool) -> Self {
        Self { checksum, is_last, ..Self::new(file) }
    }

    /// The checksum of all records up to here.
    pub(crate) fn checksum(&self) -> u32 {
        self.checksum
    }

    /// Whether intact records follow the position where reading stopped. etcd overwrites them with
    /// zeros when it starts.
    pub(crate) fn has_later_records(&self) -> bool {
        const RESERVED: [u8; 4096] = [0; 4096];
        let rest = self.file.get(self.position..).unwrap_or_default();
        let mut positions = (self.position..)
            .step_by(RESERVED.len())
            .zip(rest.chunks(RESERVED.len()))
            .filter(|(_, block)| **block != RESERVED)
            .flat_map(|(start, block)| (start..start + block.len()).step_by(8));
        positions.any(|position| {
            let mut later = Self { position, ..Self::new_last(self.file) };
            matches!(later.frame(), Ok(Some(frame)) if frame.is_record())
        })
    }

    /// Returns the next record without decoding it, or `None` at the end of the log.
    fn frame(&mut self) -> Result<Option<Frame<'a>>, Damage> {
        let rest = self.file.get(self.position..).unwrap_or_default();
        let length = u64::from_le_bytes(*rest.first_chunk().unwrap_or(&[0; 8]));
        if length == 0 {
            // Zeros are preallocated space, so the log ends here.
            return Ok(None);
        }
        let padding = match length >> 63 {
            1 => (length >> 56 & 7) as usize,
            _ => 0,
        };
        let start = self.position + 8;
        let size = usize::try_from(length & ((1 << 56) - 1)).unwrap_or(usize::MAX);
        let end = start.saturating_add(size).saturating_add(padding);
        let Some(bytes) = self.file.get(start..end) else {
            return if self.is_last {
                Ok(None)
            } else {
                Err(Damage::of_file("the last record of the log is cut off"))
            };
        };
        self.position = end;
        Ok(Some(Frame { start, size, bytes }))
    }

    fn read(&mut self) -> Result<Option<LogRecord<'a>>, Damage> {
        while let Some(frame) = self.frame()? {
            match self.decode(&frame) {
                Ok(None) => {}
                Err(_) if self.is_last && frame.has_missing_sector() => {
                    // Go back to this record, because a wrong length may have skipped records that
                    // `has_later_records` must find.
                    self.position = frame.start;
                    return Ok(None);
                }
                record => return record,
            }
        }
        Ok(None)
    }

    /// Decodes a record and verifies its checksum. Returns `None` for a record that only carries a
    /// checksum.
    fn decode(&mut self, frame: &Frame<'a>) -> Result<Option<LogRecord<'a>>, Damage> {
        let damage = |problem| Damage::of_file(problem);
        let record = frame.bytes.get(..frame.size).unwrap_or_default();
        let mut kind = 0;
        let mut checksum = 0;
        let mut data = &[][..];
        protobuf::fields(record, |number, value| match (number, value) {
            (1, Value::Number(number)) => kind = number,
            (2, Value::Number(number)) => checksum = number,
            (3, Value::Bytes(bytes)) => data = bytes,
            _ => (),
        })
        .ok_or_else(|| damage("a log record can't be decoded"))?;

        if kind == CHECKSUM {
            if self.checksum != 0 && u64::from(self.checksum) != checksum {
                return Err(damage("log records are missing before this file"));
            }
            self.checksum = checksum as u32;
            return Ok(None);
        }

        self.checksum = crc32c::crc32c_append(self.checksum, data);
        if u64::from(self.checksum) != checksum {
            return Err(damage("a log record has a wrong checksum"));
        }

        match kind {
            METADATA => Ok(Some(LogRecord::Metadata(data))),
            ENTRY => Ok(Some(LogRecord::Entry(data))),
            STATE => Ok(Some(LogRecord::State(data))),
            SNAPSHOT => Ok(Some(LogRecord::Snapshot(data))),
            _ => Err(damage("a log record has an unknown type")),
        }
    }
}

/// The smallest unit that a disk writes.
const SECTOR: usize = 512;

impl Frame<'_> {
    /// Whether the bytes have the form of a record. The checksum depends on earlier records, so it
    /// can't be verified.
    fn is_record(&self) -> bool {
        let mut record = self.bytes.get(..self.size).unwrap_or_default();
        let fields = [take_field(&mut record), take_field(&mut record), take_field(&mut record)];
        record.is_empty()
            && matches!(
                fields,
                [
                    Some((1, Value::Number(METADATA..=SNAPSHOT))),
                    Some((2, Value::Number(_))),
                    Some((3, Value::Bytes(_))),
                ]
            )
    }

    /// Whether the record is torn: its part in some sector is all zeros, because a crash came
    /// before that sector was written.
    fn has_missing_sector(&self) -> bool {
        let first = SECTOR - self.start % SECTOR;
        let (first, rest) = self.bytes.split_at(first.min(self.bytes.len()));
        std::iter::once(first)
            .chain(rest.chunks(SECTOR))
            .any(|part| part.iter().all(|byte| *byte == 0))
    }
}

impl<'a> Iterator for Log<'a> {
    type Item = Result<LogRecord<'a>, Damage>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.has_ended {
            return None;
        }
        let record = self.read();
        self.has_ended = !matches!(record, Ok(Some(_)));
        record.transpose()
    }
}

/// Writes the first file of a log.
pub(crate) fn write<'a>(records: impl IntoIterator<Item = LogRecord<'a>>) -> Vec<u8> {
    let mut file = Vec::new();
    write_record(&mut file, &Message::default().number(1, CHECKSUM).number(2, 0));
    let mut checksum = 0;
    for record in records {
        checksum = append(&mut file, checksum, record);
    }
    file
}

/// Appends a record, given the checksum of the preceding records. Returns the new checksum.
pub(crate) fn append(file: &mut Vec<u8>, checksum: u32, record: LogRecord<'_>) -> u32 {
    let (kind, data) = match record {
        LogRecord::Metadata(data) => (METADATA, data),
        LogRecord::Entry(data) => (ENTRY, data),
        LogRecord::State(data) => (STATE, data),
        LogRecord::Snapshot(data) => (SNAPSHOT, data),
    };
    let checksum = crc32c::crc32c_append(checksum, data);
    let message = Message::default().number(1, kind);
    write_record(file, &message.number(2, checksum.into()).bytes(3, data));
    checksum
}

fn write_record(file: &mut Vec<u8>, record: &Message) {
    let size = record.0.len() as u64;
    let padding = size.next_multiple_of(8) - size;
    let padding_byte = match padding {
        0 => 0,
        _ => 0x80 | padding,
    };
    file.extend((size | padding_byte << 56).to_le_bytes());
    file.extend(&record.0);
    file.resize(file.len() + padding as usize, 0);
}

#[cfg(test)]
mod tests {
    use super::*;

    const RECORDS: [LogRecord<'_>; 5] = [
        LogRecord::Metadata(b"1234567"),
        LogRecord::Entry(&[1; 300]),
        LogRecord::Entry(b""),
        LogRecord::State(b"12"),
        LogRecord::Snapshot(b"123456789"),
    ];

    #[test]
    fn written_records_are_read() {
        let mut file = write(RECORDS);
        assert!(file.len().is_multiple_of(8));
        assert!(Log::new(&file).eq(RECORDS.map(Ok)));
        file.resize(file.len() + 100, 0);
        assert!(Log::new(&file).eq(RECORDS.map(Ok)));
    }

    fn data(record: LogRecord<'_>) -> &[u8] {
        let (LogRecord::Metadata(data)
        | LogRecord::Entry(data)
        | LogRecord::State(data)
        | LogRecord::Snapshot(data)) = record;
        data
    }

    #[test]
    fn no_changed_bit_leads_to_other_data() {
        let sound = write(RECORDS);
        let known = RECORDS.map(data);
        let mut found = 0;
        for bit in 0..sound.len() * 8 {
            let mut file = sound.clone();
            file[bit / 8] ^= 1 << (bit % 8);
            found += usize::from(Log::new(&file).any(|record| record.is_err()));
            let mut records = Log::new(&file).flatten();
            assert!(records.all(|record| known.contains(&data(record))), "{bit}");
        }
        // The checksum does not cover types and padding.
        assert!(found > sound.len() * 7, "{found}");
    }

    #[test]
    fn a_log_that_is_cut_off_ends_with_an_error_or_at_a_record() {
        let sound = write(RECORDS);
        for end in 0..sound.len() {
            let records: Vec<_> = Log::new(&sound[..end]).collect();
            let read = records.iter().flatten().copied();
            assert!(read.eq(RECORDS.into_iter().take(records.iter().flatten().count())));
        }
    }

    #[test]
    fn records_behind_zeros_or_a_wrong_length_are_found() {
        let has_later_records = |file: &[u8]| {
            let mut log = Log::new_last(file);
            assert!(log.all(|record| record.is_ok()));
            log.has_later_records()
        };
        // Each entry has 512 bytes or nearly so, which moves the boundaries of sectors through all
        // parts of a record.
        for size in 480..520 {
            let entry = vec![1; size];
            let mut sound = write([LogRecord::Entry(&entry); 12]);
            sound.resize(20_000, 0);
            assert!(!has_later_records(&sound));
            for sector in 1..8 {
                let mut file = sound.clone();
                file[sector * SECTOR..][..SECTOR].fill(0);
                assert!(has_later_records(&file), "{size}, {sector}");
                file[sector * SECTOR..].fill(0);
                assert!(!has_later_records(&file), "{size}, {sector}");
            }
            // The first entry follows a record of 16 bytes.
            for (byte, bit) in [(17, 0x20), (20, 1)] {
                let mut file = sound.clone();
                file[byte] |= bit;
                assert!(has_later_records(&file), "{size}, {byte}");
            }
        }
    }

    #[test]
    fn a_record_that_a_crash_interrupted_ends_the_last_file() {
        let sound = write([LogRecord::Metadata(b"1"), LogRecord::Entry(&[1; 2000])]);
        let first = [Ok(LogRecord::Metadata(b"1"))];
        let is_damaged = |file: &[u8]| Log::new(file).any(|record| record.is_err());
        for sector in 1..4 {
            let mut torn = sound.clone();
            torn[sector * SECTOR..][..SECTOR].fill(0);
            assert!(Log::new_last(&torn).eq(first.clone()), "{sector}");
            assert!(is_damaged(&torn));
        }
        let cut_off = &sound[..sound.len() - 8];
        assert!(Log::new_last(cut_off).eq(first.clone()));
        assert!(is_damaged(cut_off));
        let mut changed = sound;
        changed[1000] ^= 1;
        assert!(Log::new_last(&changed).any(|record| record.is_err()));
    }
}
