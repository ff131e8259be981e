//! Reads a range of any size in constant memory, as of one revision, from a cluster or from a file.
//! If a member fails, another one continues.

mod file;
mod filter;
mod progress;
mod reader;
mod rest;
mod room;
mod source;

use std::time::Duration;

use etcd_client::proto::{PbRangeResponse, PbResponseHeader};
use tokio::runtime::Handle;
use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio::task::JoinHandle;

use self::filter::Filter;
pub use self::filter::KeyFilter;
use self::progress::SearchProgress;
use self::reader::Reader;
use self::rest::{KeyResponse, Next, Rest};
use self::room::Room;
pub use self::source::KeySource;
use etcdtool_client::kv::{Chunk, GetRequest, RangeSummary};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result};

/// The minimum response timeout for work that is not urgent, because members may be busy.
const MIN_RELAXED_TIMEOUT: Duration = Duration::from_secs(30);

/// How to request the range from the server.
#[derive(Clone, Copy, Debug)]
pub enum ReadMode {
    /// A single call, whose whole response the server holds in memory. The only mode that supports
    /// a sort order.
    SingleCall,
    /// With a stream after the first page, or in pages if the server has no streams.
    Pages,
    /// Streaming only. Fails if the server does not support it.
    Stream,
}

#[derive(Clone, Copy, Debug)]
pub struct ScanOptions {
    pub mode: ReadMode,
    /// The maximum number of keys in a page. For each page the server counts the rest of the range,
    /// so small pages are slow.
    pub max_page: usize,
    /// The timeout for each part of a response. Time between parts does not count.
    pub timeout: Duration,
    /// Whether to fail if the revision is compacted during the scan. Otherwise the remaining keys
    /// are read at a later revision.
    pub is_consistent: bool,
    /// Whether this scan continues an earlier one at the same revision.
    pub is_continued: bool,
    /// How long to wait for an unreachable member. By default, `timeout` once the response has
    /// started, and no wait before that.
    pub retry_policy: Option<RetryPolicy>,
}

impl ScanOptions {
    pub fn new(timeout: Duration) -> Self {
        Self {
            mode: ReadMode::Pages,
            max_page: 200_000,
            timeout,
            is_consistent: true,
            is_continued: false,
            retry_policy: None,
        }
    }

    #[must_use]
    pub fn with_mode(self, mode: ReadMode) -> Self {
        Self { mode, ..self }
    }

    /// Options for work without a deadline: each response gets the command timeout, but at least 30
    /// seconds.
    pub fn relaxed(connection: &Connection) -> Self {
        Self::new(connection.command_timeout().max(MIN_RELAXED_TIMEOUT))
    }

    /// Whether a compaction can end the scan half-way.
    fn fails_at_compaction(&self) -> bool {
        self.is_consistent && !matches!(self.mode, ReadMode::SingleCall)
    }
}

/// A range that is being read.
pub struct Scan {
    parts: mpsc::UnboundedReceiver<Result<Part>>,
    reader: JoinHandle<()>,
    header: PbResponseHeader,
    summary: RangeSummary,
    keys: usize,
    /// Whether each finished range has any key, regardless of filters and revision bounds.
    has_keys: Vec<bool>,
    is_over: bool,
    filter: Option<Filter>,
    progress: Option<SearchProgress>,
    rest: Option<Rest>,
}

/// The reader sends one header, any number of keys, and one end.
enum Part {
    Header(PbResponseHeader),
    /// The number of keys in the range. It comes at most once, as soon as it is known.
    Total(i64),
    Keys(HeldKeys),
    End(RangeSummary),
}

/// Keys that count towards the read-ahead limit until they are dropped.
#[derive(Debug, Default)]
pub(crate) struct HeldKeys {
    pub chunk: Chunk,
    /// The number of keys before the filter.
    pub read: u64,
    _permit: Option<OwnedSemaphorePermit>,
}

impl Scan {
    /// Starts the scan and waits for the first response. A connection must have no deadline.
    /// `options` only apply to a cluster.
    pub async fn start(
        source: impl Into<KeySource>,
        request: GetRequest,
        options: ScanOptions,
    ) -> Result<Self> {
        let (sender, parts) = mpsc::unbounded_channel();
        let reader = match source.into() {
            KeySource::Cluster(connection) => {
                let room =
                    if options.fails_at_compaction() { Room::growable() } else { Room::fixed() };
                let sink = Sink { parts: sender, room };
                tokio::spawn(Reader::new(connection, request, options, sink).run())
            }
            KeySource::File(file) => {
                let runtime = Handle::current();
                let mut sink = Sink { parts: sender, room: Room::fixed() };
                tokio::task::spawn_blocking(move || file::run(&file, request, &mut sink, &runtime))
            }
        };

        let mut scan = Self {
            parts,
            reader,
            header: PbResponseHeader::default(),
            summary: RangeSummary::default(),
            keys: 0,
            has_keys: Vec::new(),
            is_over: false,
            filter: None,
            progress: None,
            rest: None,
        };
        if let Part::Header(header) = scan.part().await? {
            scan.header = header;
        }
        Ok(scan)
    }

    /// Also reads these ranges, as of the same revision.
    #[must_use]
    pub fn followed_by(
        mut self,
        source: KeySource,
        mut requests: Vec<GetRequest>,
        options: ScanOptions,
    ) -> Self {
        for request in &mut requests {
            if request.revision == 0 {
                request.revision = self.header.revision;
            }
        }
        let options = ScanOptions { is_continued: true, ..options };
        self.rest = Some(Rest::new(source, requests, options));
        self
    }

    /// Goes on to the next range. Returns false after the last one.
    async fn continue_with_next(&mut self) -> Result<bool> {
        let Some(rest) = &mut self.rest else {
            return Ok(false);
        };
        match rest.next().await {
            None => return Ok(false),
            Some(Next::Read(response)) => self.parts = parts_of(response),
            Some(Next::Unread(request)) => {
                let next = Self::start(rest.source.clone(), request, rest.options);
                let mut next = Box::pin(next).await?;
                std::mem::swap(&mut self.parts, &mut next.parts);
                std::mem::swap(&mut self.reader, &mut next.reader);
            }
        }
        Ok(true)
    }

    /// The header of the first response.
    pub fn header(&self) -> &PbResponseHeader {
        &self.header
    }

    /// Returns the next keys, or `None` at the end. Keys returned before an error remain valid.
    pub async fn next(&mut self) -> Result<Option<Chunk>> {
        Ok(self.next_held().await?.map(|held| held.chunk))
    }

    /// Like [`Scan::next`], for keys that are passed on to another thread.
    pub(crate) async fn next_held(&mut self) -> Result<Option<HeldKeys>> {
        if self.is_over {
            return Ok(None);
        }
        let held = self.next_part().await;
        if self.is_over || held.is_err() {
            self.progress = None;
        }
        held
    }

    async fn next_part(&mut self) -> Result<Option<HeldKeys>> {
        loop {
            match self.part().await? {
                Part::Keys(mut held) => {
                    if let Some(progress) = &mut self.progress {
                        progress.advance(held.read);
                    }
                    held.chunk = self.filter(held.chunk)?;
                    self.keys += held.chunk.len();
                    return Ok(Some(held));
                }
                Part::Header(_) => {}
                Part::Total(keys) => {
                    if let Some(progress) = &mut self.progress {
                        progress.add_range(keys);
                    }
                }
                Part::End(summary) => {
                    self.has_keys.push(summary.count > 0);
                    self.summary.count += summary.count;
                    self.summary.more |= summary.more;
                    self.is_over = !self.continue_with_next().await?;
                    return Ok((!self.is_over).then(HeldKeys::default));
                }
            }
        }
    }

    /// Collects the rest in one response.
    pub async fn gather(&mut self) -> Result<PbRangeResponse> {
        let mut kvs = Vec::new();
        while let Some(chunk) = self.next().await? {
            for pair in chunk.pairs() {
                kvs.push(pair?.into());
            }
        }
        Ok(PbRangeResponse {
            header: Some(self.header),
            kvs,
            more: self.more(),
            count: self.count(),
        })
    }

    /// The number of keys that were returned.
    pub fn keys(&self) -> usize {
        self.keys
    }

    /// The number of keys in the range, regardless of the limit. With a filter, the number of keys
    /// returned. Only valid after the last key.
    pub fn count(&self) -> i64 {
        if self.filter.is_some() {
            return i64::try_from(self.keys).unwrap_or(i64::MAX);
        }
        self.summary.count
    }

    /// Whether each range has any key, regardless of filters and revision bounds. Only valid after
    /// the last key.
    pub fn ranges_with_keys(&self) -> &[bool] {
        &self.has_keys
    }

    /// Whether the limit has left out keys. Known after the last key.
    pub fn more(&self) -> bool {
        self.summary.more
    }

    async fn part(&mut self) -> Result<Part> {
        self.parts.recv().await.unwrap_or_else(|| {
            let error = Error::failed("reading keys failed");
            Err(error.local_cause("the reader has stopped"))
        })
    }
}

/// The parts that a reader would send for this response, without the header.
fn parts_of(response: KeyResponse) -> mpsc::UnboundedReceiver<Result<Part>> {
    let (sender, parts) = mpsc::unbounded_channel();
    let sink = Sink { parts: sender, room: Room::fixed() };
    sink.send(Ok(Part::Total(response.summary.count)));
    if let Some(chunk) = response.key {
        sink.send(Ok(Part::Keys(HeldKeys { read: chunk.len() as u64, chunk, _permit: None })));
    }
    sink.send(Ok(Part::End(response.summary)));
    parts
}

impl Drop for Scan {
    fn drop(&mut self) {
        self.reader.abort();
    }
}

#[derive(Clone, Debug)]
pub struct KeyCount {
    pub keys: u64,
    /// The revision at which the keys were counted.
    pub revision: i64,
    pub first_key: Option<Vec<u8>>,
}

/// Counts the keys of a range.
pub async fn count_keys(
    source: impl Into<KeySource>,
    request: GetRequest,
    timeout: Duration,
) -> Result<KeyCount> {
    count_keys_with(source, request, ScanOptions::new(timeout)).await
}

pub(crate) async fn count_keys_with(
    source: impl Into<KeySource>,
    request: GetRequest,
    options: ScanOptions,
) -> Result<KeyCount> {
    let revision = request.revision;
    let request = GetRequest { limit: 1, keys_only: true, ..request };
    let options = options.with_mode(ReadMode::SingleCall);
    let mut scan = Scan::start(source, request, options).await?;
    let response = scan.gather().await?;
    let current = response.header.map_or(0, |header| header.revision);
    Ok(KeyCount {
        keys: u64::try_from(response.count).unwrap_or_default(),
        revision: if revision == 0 { current } else { revision },
        first_key: response.kvs.into_iter().next().map(|kv| kv.key),
    })
}

/// Passes the reader's results to the `Scan`, and blocks the reader when it is too far ahead.
struct Sink {
    parts: mpsc::UnboundedSender<Result<Part>>,
    room: Room,
}

impl Sink {
    fn send(&self, part: Result<Part>) {
        // Ignore a closed channel, because the reader is then about to be aborted.
        let _ = self.parts.send(part);
    }

    /// Whether the receiver is gone. The sending thread then has to end.
    fn is_closed(&self) -> bool {
        self.parts.is_closed()
    }

    async fn send_keys(&mut self, chunk: Chunk) {
        if let Some(permit) = self.room.take(chunk.wire().len()).await {
            self.send(Ok(Part::Keys(HeldKeys {
                read: chunk.len() as u64,
                chunk,
                _permit: Some(permit),
            })));
        }
    }
}
