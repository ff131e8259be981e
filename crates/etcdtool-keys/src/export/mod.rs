//! Writes the keys of a range to a file, or to a directory.

mod directory;
mod files;

use std::io::{self, Write};
use std::path::Path;

use etcdtool_client::base::files::compressor;
use etcdtool_client::base::{Progress, printable, to_hex};
use etcdtool_client::kv::{Chunk, Pair};
use etcdtool_client::{Error, Result};
use ring::digest::{SHA256, digest};
use tokio::sync::mpsc;

pub use self::directory::DraftDirectory;
pub use self::files::{FilesExport, export_files};
use crate::read::scan::{HeldKeys, Scan};
use crate::records::{Header, RecordWriter, TreeSyntax, TreeWriter, Written};

/// The number of bytes that are written at once.
const WRITE_SIZE: usize = 64 << 10;

#[derive(Clone, Debug)]
pub struct Exported {
    pub written: Written,
    /// The size of the file in bytes, after compression.
    pub size: u64,
    /// The number of keys with a lease that were left out, because the format cannot hold leases.
    pub left_out: u64,
}

/// How to write a tree, which cannot hold leases.
#[derive(Clone, Debug)]
pub struct TreeExport {
    pub syntax: TreeSyntax,
    /// The beginning of each key, which is not part of its name in the tree.
    pub strip_prefix: Vec<u8>,
    /// Whether keys with a lease are written without it. Otherwise they are left out, because an
    /// import would make them permanent.
    pub drops_leases: bool,
}

/// Whether the file extension calls for compression.
pub fn is_compressed(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("zst"))
}

/// Writes the rest of the scan. After an error the file is incomplete, which import detects.
pub async fn export(
    scan: &mut Scan,
    header: &Header,
    is_compressed: bool,
    progress: &Progress,
    write: impl FnMut(&[u8]) -> Result<()>,
) -> Result<Exported> {
    let mut encoder = Encoder::begin(header, is_compressed, write)?;
    while let Some(held) = scan.next_held().await? {
        encoder.add(&held.chunk)?;
        progress.advance(held.read);
        // Let the caller notice a signal, because behind a slow reader the next chunk is always
        // ready.
        tokio::task::yield_now().await;
    }
    encoder.end()
}

/// Like [`export`], but encodes in a thread, so that concurrent exports use several processors.
pub async fn export_in_thread(
    scan: &mut Scan,
    header: &Header,
    is_compressed: bool,
    progress: &Progress,
    write: impl FnMut(&[u8]) -> Result<()> + Send + 'static,
) -> Result<Exported> {
    let (sender, mut receiver) = mpsc::channel::<HeldKeys>(1);
    let mut encoder = Encoder::begin(header, is_compressed, write)?;
    let encoding = tokio::task::spawn_blocking(move || {
        // If the scan fails, this still writes the closing line. That is harmless, because the
        // caller discards the file.
        while let Some(held) = receiver.blocking_recv() {
            encoder.add(&held.chunk)?;
        }
        encoder.end()
    });
    while let Some(held) = scan.next_held().await? {
        let keys = held.read;
        // The thread ends early only with an error, which it returns.
        if sender.send(held).await.is_err() {
            break;
        }
        progress.advance(keys);
    }
    drop(sender);
    let exported = encoding.await;
    exported.map_err(|error| Error::failed(error.to_string()))?
}

fn name_in_tree<'a>(key: &'a [u8], prefix: &[u8]) -> Result<&'a [u8]> {
    let (problem, hint) = match files::strip(key, prefix)? {
        [] => ("would have an empty name", "leave the key out with --match '!GLOB'"),
        [b'/', ..] if !prefix.is_empty() => {
            ("would have a name that begins with a slash", "add that slash to --strip-prefix")
        }
        name => return Ok(name),
    };
    let (key, prefix) = (printable(key), printable(prefix));
    Err(Error::failed(format!("cannot strip '{prefix}' from '{key}': the key {problem}"))
        .hint(hint))
}

/// Writes the rest of the scan as a tree. Writes nothing if a key does not fit the format. `name`
/// is the file name.
pub async fn export_tree(
    scan: &mut Scan,
    options: TreeExport,
    name: &Path,
    progress: &Progress,
    mut write: impl FnMut(&[u8]) -> Result<()>,
) -> Result<Exported> {
    let mut tree = TreeWriter::new(options.syntax);
    let mut left_out = 0;
    while let Some(held) = scan.next_held().await? {
        for pair in held.chunk.pairs() {
            let pair = pair?;
            if pair.lease == 0 || options.drops_leases {
                tree.add(Pair { key: name_in_tree(pair.key, &options.strip_prefix)?, ..pair })?;
            } else {
                left_out += 1;
            }
        }
        progress.advance(held.read);
    }

    let mut bytes = tree.finish(name)?.into_bytes();
    let written = Written {
        keys: scan.keys() as u64 - left_out,
        bytes: bytes.len() as u64,
        sha256: to_hex(digest(&SHA256, &bytes).as_ref()),
    };

    if is_compressed(name) {
        let mut zstd = compressor().map_err(failed)?;
        let finished = zstd.write_all(&bytes).and_then(|()| zstd.finish());
        bytes = finished.map_err(failed)?;
    }
    write(&bytes)?;
    let size = bytes.len() as u64;
    Ok(Exported { written, size, left_out })
}

struct Encoder<W> {
    /// Collects lines until they are written.
    records: RecordWriter<Vec<u8>>,
    zstd: Option<zstd::Encoder<'static, Vec<u8>>>,
    write: W,
    size: u64,
}

impl<W: FnMut(&[u8]) -> Result<()>> Encoder<W> {
    fn begin(header: &Header, is_compressed: bool, write: W) -> Result<Self> {
        let zstd = is_compressed.then(compressor);
        Ok(Self {
            records: RecordWriter::begin(Vec::new(), header).map_err(failed)?,
            zstd: zstd.transpose().map_err(failed)?,
            write,
            size: 0,
        })
    }

    fn add(&mut self, chunk: &Chunk) -> Result<()> {
        for pair in chunk.pairs() {
            self.records.pair(pair?).map_err(failed)?;
            let lines = self.records.get_mut();
            if lines.len() < WRITE_SIZE {
                continue;
            }
            let ready = match &mut self.zstd {
                Some(zstd) => {
                    zstd.write_all(lines).map_err(failed)?;
                    lines.clear();
                    zstd.get_mut()
                }
                None => lines,
            };
            self.size += ready.len() as u64;
            (self.write)(ready)?;
            ready.clear();
        }
        Ok(())
    }

    fn end(mut self) -> Result<Exported> {
        let (mut last, written) = self.records.end().map_err(failed)?;
        if let Some(mut zstd) = self.zstd {
            let finished = zstd.write_all(&last).and_then(|()| zstd.finish());
            last = finished.map_err(failed)?;
        }
        (self.write)(&last)?;
        let size = self.size + last.len() as u64;
        Ok(Exported { written, size, left_out: 0 })
    }
}

fn failed(error: io::Error) -> Error {
    Error::failed("writing keys failed").local_cause(error.to_string())
}
