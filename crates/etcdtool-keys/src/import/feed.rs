//! Reads a key file in a background thread, with limited read-ahead.

use std::collections::HashSet;
use std::fs::File;
use std::io::{self, BufReader, Read};
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::thread;
use std::time::Duration;

use etcdtool_client::base::error::Stage;
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use etcdtool_client::{Error, Result};
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;

use crate::Notice;
use crate::read::scan::{KeySource, Scan, ScanOptions};
use crate::records::{
    Directory, FileWarning, Header, Problem, ReadOptions, Record, RecordError, RecordFormat,
    Records, open_text,
};

/// The maximum number of records in a chunk.
const MAX_RECORDS: usize = 2048;
/// A chunk ends after this number of bytes.
const CHUNK_SIZE: usize = 1 << 20;
/// The number of chunks that are read ahead.
const CHUNKS_AHEAD: usize = 2;
/// The number of bytes that are read at once.
const BUFFER: usize = 1 << 18;

pub enum Input {
    File(PathBuf),
    /// An input that can be read only once.
    Stream(Box<dyn Read + Send>),
}

impl Input {
    /// `name` is used in messages.
    pub fn open(self, name: &str) -> Result<Box<dyn Read + Send>> {
        Ok(match self {
            Self::File(path) => {
                Box::new(File::open(path).map_err(|error| unreadable(name, &error))?)
            }
            Self::Stream(stream) => stream,
        })
    }
}

pub(crate) type RecordChunk = Vec<ReadRecord>;

/// A record, or what is wrong with its part of the file.
type ReadRecord = std::result::Result<Record, RecordError>;

pub struct Feed {
    format: RecordFormat,
    header: Option<Header>,
    chunks: mpsc::Receiver<RecordChunk>,
    end: Arc<OnceLock<End>>,
    /// The keys that [`Feed::next`] leaves out.
    hidden: Arc<HashSet<Vec<u8>>>,
}

/// The facts that are known only at the end of a file.
struct End {
    warnings: Vec<FileWarning>,
    list_folders: Vec<Vec<u8>>,
}

impl Feed {
    /// Opens the input and reads up to the first record. Returns `None` if stopped before then.
    /// `name` is used in messages.
    pub async fn open(
        input: Input,
        options: ReadOptions,
        name: &str,
        stop: &CancellationToken,
    ) -> Result<Option<Self>> {
        let (opened_sender, opened) = oneshot::channel();
        let (chunk_sender, chunks) = mpsc::channel(CHUNKS_AHEAD);
        let file = name.to_owned();
        let end = Arc::new(OnceLock::new());
        let found_end = Arc::clone(&end);

        // A blocking read cannot be cancelled, so the thread is detached and ends with the input or
        // the process.
        thread::spawn(move || match open(input, options, &file) {
            Ok(mut records) => {
                let start = (records.format(), records.header().cloned());
                let _ = opened_sender.send(Ok(start));
                send_chunks(&mut records, &chunk_sender);
                let list_folders = records.list_folders().to_vec();
                let _ = found_end.set(End { warnings: records.warnings(), list_folders });
            }
            Err(error) => drop(opened_sender.send(Err(error))),
        });

        let opened = tokio::select! {
            biased;
            () = stop.cancelled() => return Ok(None),
            opened = opened => opened,
        };
        let failed = |_| Err(Error::failed(format!("reading {name} failed")));
        let (format, header) = opened.unwrap_or_else(failed)?;
        Ok(Some(Self { format, header, chunks, end, hidden: Arc::default() }))
    }

    /// Reads keys from a snapshot. Returns `None` if stopped before the first key.
    pub async fn of_snapshot(
        snapshot: KeySource,
        range: KeyRange,
        stop: &CancellationToken,
    ) -> Result<Option<Self>> {
        // The timeout only applies to cluster responses, so a snapshot needs none.
        let options = ScanOptions::new(Duration::MAX);
        let mut scan = tokio::select! {
            biased;
            () = stop.cancelled() => return Ok(None),
            scan = Scan::start(snapshot, GetRequest::of(range), options) => scan?,
        };

        let (sender, chunks) = mpsc::channel(CHUNKS_AHEAD);
        tokio::spawn(async move {
            loop {
                let chunk: Result<RecordChunk> = match scan.next().await {
                    Ok(Some(chunk)) => chunk.pairs().map(|pair| record(pair?)).collect(),
                    Ok(None) => return,
                    Err(error) => Err(error),
                };
                let is_over = chunk.is_err();
                let unreadable = |error: Error| {
                    vec![Err(RecordError::unreadable(0, io::Error::other(error.reason())))]
                };
                let sent = sender.send(chunk.unwrap_or_else(unreadable)).await;
                if is_over || sent.is_err() {
                    return;
                }
            }
        });

        Ok(Some(Self {
            format: RecordFormat::Snapshot,
            header: None,
            chunks,
            end: Arc::default(),
            hidden: Arc::default(),
        }))
    }

    /// Passes on the files of a directory.
    pub fn of_directory(directory: Arc<Directory>) -> Self {
        let (sender, chunks) = mpsc::channel(CHUNKS_AHEAD);
        thread::spawn(move || send_chunks(directory.records.iter().cloned().map(Ok), &sender));
        Self {
            format: RecordFormat::Files,
            header: None,
            chunks,
            end: Arc::default(),
            hidden: Arc::default(),
        }
    }

    /// Leaves out the records with these keys.
    #[must_use]
    pub fn without(self, hidden: Arc<HashSet<Vec<u8>>>) -> Self {
        Self { hidden, ..self }
    }

    pub fn format(&self) -> RecordFormat {
        self.format
    }

    pub fn header(&self) -> Option<&Header> {
        self.header.as_ref()
    }

    /// Whether the input is an export or a snapshot, which has each key as a cluster had it.
    pub fn has_whole_keys(&self) -> bool {
        self.header.is_some() || self.format == RecordFormat::Snapshot
    }

    /// The warnings about the file; none until it is read to its end.
    pub fn warnings(&self) -> &[FileWarning] {
        self.end.get().map_or(&[], |end| &end.warnings)
    }

    /// The key prefix of each list in a tree; none until the file is read to its end.
    pub(crate) fn list_folders(&self) -> &[Vec<u8>] {
        self.end.get().map_or(&[], |end| &end.list_folders)
    }

    /// Returns the next chunk, or `None` at the end of the input or after a stop.
    pub(crate) async fn next(&mut self, stop: &CancellationToken) -> Option<RecordChunk> {
        let mut chunk = tokio::select! {
            biased;
            () = stop.cancelled() => None,
            chunk = self.chunks.recv() => chunk,
        }?;
        if !self.hidden.is_empty() {
            chunk.retain(|item| {
                !item.as_ref().is_ok_and(|record| self.hidden.contains(&record.key))
            });
        }
        Some(chunk)
    }
}

/// The warning about the file with this name. `--quiet` does not hide it if data can be lost.
pub fn file_notice(warning: &FileWarning, name: &str, prunes: bool) -> Notice {
    let text = warning.text(name);
    if prunes || matches!(warning, FileWarning::IgnoredColumns(_)) {
        Notice::Risk(text)
    } else {
        Notice::Warning(text)
    }
}

fn record(pair: Pair<'_>) -> Result<ReadRecord> {
    Ok(Ok(Record {
        key: pair.key.to_vec(),
        value: pair.value.to_vec(),
        lease: pair.lease,
        create_revision: pair.create_revision,
        mod_revision: pair.mod_revision,
        version: pair.version,
        line: 0,
    }))
}

pub(super) fn unreadable(name: &str, error: &io::Error) -> Error {
    Error::usage(format!("cannot read {name}")).cause(Stage::Settings, None, error.to_string())
}

fn open(input: Input, options: ReadOptions, name: &str) -> Result<Records<'static>> {
    let input = BufReader::with_capacity(BUFFER, input.open(name)?);
    let text = open_text(input, options.encoding).map_err(|error| match &error.problem {
        Problem::Unreadable(error) => unreadable(name, error),
        _ => error.explained(name),
    })?;
    Records::open(text, &options).map_err(|error| error.explained(name))
}

fn send_chunks(records: impl Iterator<Item = ReadRecord>, chunks: &mpsc::Sender<RecordChunk>) {
    let mut chunk = Vec::new();
    let mut size = 0;
    for item in records {
        size += item.as_ref().map_or(0, |record| record.key.len() + record.value.len());
        chunk.push(item);
        if chunk.len() >= MAX_RECORDS || size >= CHUNK_SIZE {
            size = 0;
            if chunks.blocking_send(std::mem::take(&mut chunk)).is_err() {
                return;
            }
        }
    }
    if !chunk.is_empty() {
        let _ = chunks.blocking_send(chunk);
    }
}
