//! A file of keys, read in each format and in the detected one.

use std::io::BufRead;

use clap::ValueEnum as _;
use etcdtool_keys::records::{
    Header, Range, ReadOptions, Record, RecordError, RecordFormat, RecordWriter, Records, open_text,
};

use super::support::is_reported;

pub(super) fn run(bytes: &[u8]) {
    let formats = RecordFormat::value_variants().iter().copied().map(Some);
    for format in formats.chain([None]) {
        let options = ReadOptions { format, ..ReadOptions::default() };
        match open_text(bytes, None) {
            Ok(text) => is_written_again(read(text, &options)),
            Err(error) => is_reported(&error.explained("file")),
        }
    }
}

fn read(input: impl BufRead + Send, options: &ReadOptions) -> Vec<Record> {
    let explain = |error: RecordError| is_reported(&error.explained("file"));
    let records = Records::open(input, options).map_err(explain);
    let records = records.into_iter().flatten();
    records.filter_map(|record| record.map_err(explain).ok()).collect()
}

/// Checks that the records are the same when they are written and read again.
fn is_written_again(mut records: Vec<Record>) {
    for (record, line) in records.iter_mut().zip(2..) {
        assert!(!record.key.is_empty());
        record.line = line;
    }
    let header = Header {
        cluster_id: 1,
        revision: 1,
        server_version: None,
        tool_version: String::new(),
        range: Range { key: vec![0], end: None },
        leases: true,
        part: None,
        filtered: false,
    };
    let mut writer = RecordWriter::begin(Vec::new(), &header).unwrap();
    for record in &records {
        writer.pair(record.into()).unwrap();
    }
    let written = writer.end().unwrap().0;
    assert!(read(&*written, &ReadOptions::new(RecordFormat::Jsonl)) == records);
}
