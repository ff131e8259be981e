//! Copies of a member whose log has lost its beginning. etcd itself removes entries only after 320
//! MB.

use std::fs;

use etcd_files::{Log, LogRecord};

use super::Logged;

fn crc32c(checksum: u32, bytes: &[u8]) -> u32 {
    let shift = |crc: u32, _| (crc >> 1) ^ (0x82f6_3b78 * (crc & 1));
    !bytes.iter().fold(!checksum, |crc, byte| (0..8).fold(crc ^ u32::from(*byte), shift))
}

fn append(file: &mut Vec<u8>, kind: u64, checksum: u32, data: &[u8]) {
    let mut record = Vec::new();
    for number in [8, kind, 16, checksum.into(), 26, data.len() as u64] {
        prost::encoding::encode_varint(number, &mut record);
    }
    record.extend(data);
    file.extend((record.len() as u64).to_le_bytes());
    file.extend(record);
}

impl Logged {
    /// Makes a data directory with the current database, and with the entries after index `start`.
    pub(crate) fn copy_log(&self, name: &str, start: u64) {
        let member = self.path(name).join("member");
        for directory in ["wal", "snap"] {
            fs::create_dir_all(member.join(directory)).unwrap();
        }
        self.run(&format!("snapshot save {name}/member/snap/db --yes"));
        let first = "m1/member/wal/0000000000000000-0000000000000000.wal";
        let original = fs::read(self.path(first)).unwrap();
        let (mut file, mut checksum, mut index) = (Vec::new(), 0, 0);
        for record in Log::new_last(&original) {
            let record = record.unwrap();
            index += u64::from(matches!(record, LogRecord::Entry(_)));
            let (kind, data) = match record {
                LogRecord::Metadata(data) => (1, data),
                LogRecord::Entry(data) if index > start => (2, data),
                LogRecord::State(data) if index > start => (3, data),
                _ => continue,
            };
            checksum = crc32c(checksum, data);
            append(&mut file, kind, checksum, data);
        }
        fs::write(member.join(format!("wal/{:016x}-{start:016x}.wal", 0)), file).unwrap();
    }

    /// Writes a key, and returns the index of its entry.
    pub(crate) fn mark(&self) -> u64 {
        self.run("put mark value");
        self.changes("mark").last().unwrap()["index"].as_u64().unwrap()
    }
}
