//! Streams a snapshot to a file or an object, with optional compression and encryption.

use std::io;

use anyhow::Context as _;
use bytes::Bytes;
use etcd_files::{Damage, StreamCheck, StreamSummary};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::{Encoder, Encoding, Form, OutputTarget};
use etcdtool_client::base::{Reporter, Suggestion, message};
use etcdtool_client::{Connection, Endpoint, Error, Result};

use super::checksum::Checksum;
use super::writer::BATCH;
use super::{Fetched, Stream};
use crate::catalog::Samples;
use crate::store::Upload;

/// Where a snapshot is written. Unless it is a stream, it appears only with
/// [`Destination::finish`].
pub enum Destination {
    Local(OutputTarget),
    Object(Box<Upload>),
}

impl Destination {
    pub async fn write(&mut self, bytes: &[u8]) -> Result<()> {
        match self {
            Self::Local(target) => target.write(bytes),
            Self::Object(upload) => upload.write(bytes).await,
        }
    }

    pub async fn finish(self) -> Result<()> {
        match self {
            Self::Local(target) => target.finish(),
            Self::Object(upload) => upload.finish().await,
        }
    }
}

/// The size and the last bytes of the written file. The last bytes include a checksum, whether it
/// is plain, compressed or encrypted.
#[derive(Clone, Debug, Default)]
pub struct Stored {
    pub size: u64,
    pub end: Vec<u8>,
    /// The SHA-256 of the bytes before `end`. Set only when a compressed or encrypted file was just
    /// written.
    pub sha256: Vec<u8>,
}

impl Stored {
    /// The number of bytes in `end`.
    pub const END: usize = 32;

    fn add(&mut self, bytes: &[u8]) {
        self.size += bytes.len() as u64;
        self.end.extend(bytes.rchunks(Self::END).take(1).flatten());
        self.end.drain(..self.end.len().saturating_sub(Self::END));
    }
}

/// The checks of a snapshot while it is transferred.
#[derive(Clone, Copy, Debug)]
pub enum Check<'a> {
    /// Verifies only the checksum. That proves an intact transfer, but the member's database may
    /// itself be damaged.
    Checksum,
    /// Checks every page, too, and fills a copy of the samples. An error names the endpoint.
    Pages(&'a Endpoint, &'a Samples),
}

/// The result of [`encode`].
#[derive(Debug)]
pub struct Encoded {
    pub fetched: Fetched,
    pub stored: Stored,
    /// The summary and the samples of the snapshot; none unless its pages were checked.
    pub content: Option<(StreamSummary, Samples)>,
}

/// The processing stages that each byte of the snapshot passes through.
struct Stages {
    checksum: Checksum,
    pages: Option<(StreamCheck, Samples)>,
    encoder: Encoder,
    /// The checksum of the encoded file; `None` for a plain file, because that is the snapshot's
    /// own checksum.
    of_file: Option<Checksum>,
}

impl Stages {
    fn add(&mut self, bytes: Vec<u8>) -> io::Result<Vec<u8>> {
        self.checksum.add(&bytes);
        if let Some((pages, samples)) = &mut self.pages {
            pages.add(&bytes, |record| samples.add(record));
        }
        let encoded = self.encoder.add(bytes)?;
        self.of_file.iter_mut().for_each(|sum| sum.add(&encoded));
        Ok(encoded)
    }
}

/// Fetches a snapshot and passes its encoded bytes to `write`. The last call follows the checks,
/// and can have no bytes.
pub async fn encode(
    connection: &Connection,
    reporter: &Reporter,
    (encoding, check): (&Encoding, Check<'_>),
    mut write: impl AsyncFnMut(&[u8]) -> Result<()>,
) -> Result<Encoded> {
    let mut stream = Stream::open(connection, reporter).await?;
    let mut stages = Box::new(Stages {
        checksum: Checksum::default(),
        pages: match check {
            Check::Checksum => None,
            Check::Pages(_, samples) => Some((StreamCheck::default(), samples.clone())),
        },
        encoder: Encoder::new(encoding)?,
        of_file: (encoding.form() != Form::PLAIN).then(Checksum::default),
    });

    let mut stored = Stored::default();
    let mut batch = next_batch(&mut stream).await?;
    while !batch.is_empty() {
        // Another thread checks and encodes a batch while the next one arrives.
        let job = tokio::task::spawn_blocking(move || (stages.add(batch.concat()), stages));
        batch = next_batch(&mut stream).await?;
        let bytes;
        (bytes, stages) = job.await.map_err(anyhow::Error::from)?;
        let bytes = bytes.context("compressing or encrypting the snapshot failed")?;
        stored.add(&bytes);
        write(&bytes).await?;
    }

    let Stages { checksum, pages, encoder, of_file } = *stages;
    let fetched = stream.finish(checksum)?;
    let content = match (pages, check) {
        (Some((pages, mut samples)), Check::Pages(member, _)) => {
            let summary = pages.finish(|record| samples.add(record));
            Some((summary.map_err(|damage| damaged_database(member, &damage))?, samples))
        }
        _ => None,
    };

    let end = encoder.finish().context("compressing or encrypting the snapshot failed")?;
    stored.add(&end);
    if let Some(mut of_file) = of_file {
        of_file.add(&end);
        stored.sha256 = of_file.digest();
    }
    write(&end).await?;
    Ok(Encoded { fetched, stored, content })
}

/// The error for a snapshot that was transferred intact but has damaged pages.
pub fn damaged_database(member: &Endpoint, damage: &Damage) -> Error {
    let message = format!("the database of {} is damaged", member.as_str());
    Error::new(Kind::Unhealthy, message).local_cause(damage.to_string()).hint(message!(
        "back up another member with --endpoints; `{}` also saves a damaged database",
        Suggestion::on_cluster("snapshot save")
    ))
}

/// Collects the next batch of chunks; empty at the end of the stream.
async fn next_batch(stream: &mut Stream) -> Result<Vec<Bytes>> {
    let mut batch = Vec::new();
    let mut size = 0;
    while size < BATCH
        && let Some((chunk, _)) = stream.next().await?
    {
        size += chunk.len();
        batch.push(chunk);
    }
    Ok(batch)
}
