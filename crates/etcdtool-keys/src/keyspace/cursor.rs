//! Reads sorted keys, and skips directories that are not shown.

use std::collections::VecDeque;
use std::time::Duration;

use etcd_client::proto::PbResponseHeader;
use etcdtool_client::Result;
use etcdtool_client::base::Reporter;
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};

use crate::KeyFilter;
use crate::read::scan::{KeySource, Scan, ScanOptions, count_keys};

/// A key without its value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyInfo {
    pub key: Vec<u8>,
    /// The revision of the last write.
    pub mod_revision: i64,
    pub version: i64,
    /// The lease ID, or 0. Valid only if values are read, because etcd 3.7 omits leases from
    /// keys-only responses.
    pub lease: i64,
    /// The size of the value in bytes, if values are read.
    pub size: Option<u64>,
}

impl KeyInfo {
    pub fn new(pair: &Pair<'_>, with_size: bool) -> Self {
        Self {
            key: pair.key.to_vec(),
            mod_revision: pair.mod_revision,
            version: pair.version,
            lease: pair.lease,
            size: with_size.then_some(pair.value.len() as u64),
        }
    }
}

/// Where sorted keys come from.
pub trait EntrySource: Send {
    /// Returns the next keys, or `None` after the last one.
    fn next(&mut self) -> impl Future<Output = Result<Option<Vec<KeyInfo>>>> + Send;

    /// Continues with the first key that is not less than this one.
    fn seek(&mut self, key: Vec<u8>) -> impl Future<Output = Result<()>> + Send;

    fn count(&mut self, prefix: &[u8]) -> impl Future<Output = Result<u64>> + Send;
}

/// How many bytes `skip` reads through before it seeks instead. A seek makes the server count all
/// following keys, so the threshold doubles with each seek: many small directories are read
/// through, and large ones are skipped.
const FIRST_SKIP: usize = 64 << 10;
/// How many keys, and how many bytes of keys, to read in order to count a directory locally. The
/// server counts larger directories.
const MAX_COUNTED: usize = 10_000;
const MAX_COUNTED_BYTES: usize = 4 << 20;

pub struct Cursor<S> {
    source: S,
    entries: VecDeque<KeyInfo>,
    is_over: bool,
    skip_size: usize,
}

impl<S: EntrySource> Cursor<S> {
    pub fn new(source: S) -> Self {
        Self { source, entries: VecDeque::new(), is_over: false, skip_size: FIRST_SKIP }
    }

    #[cfg(test)]
    pub(super) fn source(&self) -> &S {
        &self.source
    }

    /// Returns the current key, or `None` after the last one.
    pub async fn peek(&mut self) -> Result<Option<&KeyInfo>> {
        while self.entries.is_empty() && !self.is_over {
            self.read().await?;
        }
        Ok(self.entries.front())
    }

    /// Goes to the next key.
    pub fn step(&mut self) {
        self.entries.pop_front();
    }

    /// Goes to the first key after those with the prefix. The current key must have the prefix.
    pub async fn skip(&mut self, prefix: &[u8]) -> Result<()> {
        let mut read = 0;
        loop {
            let skipped = self.with_prefix(prefix);
            self.entries.drain(..skipped);
            if !self.entries.is_empty() || self.is_over {
                return Ok(());
            }
            if read >= self.skip_size {
                self.skip_size = self.skip_size.saturating_mul(2);
                let range = KeyRange::prefix(prefix);
                // A prefix of only 0xff bytes has no range end, so no key can follow it.
                match range.end().filter(|end| *end > prefix) {
                    Some(end) => self.source.seek(end.to_vec()).await?,
                    None => self.is_over = true,
                }
                return Ok(());
            }
            read += self.read().await?;
        }
    }

    /// Counts the keys with the prefix. The current key must have the prefix.
    pub async fn count(&mut self, prefix: &[u8]) -> Result<u64> {
        loop {
            let known = self.with_prefix(prefix);
            if known < self.entries.len() || self.is_over {
                return Ok(known as u64);
            }
            let keys = self.entries.iter().map(|entry| entry.key.len());
            if known >= MAX_COUNTED || keys.sum::<usize>() >= MAX_COUNTED_BYTES {
                return self.source.count(prefix).await;
            }
            self.read().await?;
        }
    }

    /// Reads more keys, and returns their size in bytes.
    async fn read(&mut self) -> Result<usize> {
        let Some(entries) = self.source.next().await? else {
            self.is_over = true;
            return Ok(0);
        };
        let size = |entry: &KeyInfo| entry.key.len() as u64 + entry.size.unwrap_or_default();
        let size = entries.iter().map(size).sum::<u64>();
        self.entries.extend(entries);
        Ok(usize::try_from(size).unwrap_or(usize::MAX))
    }

    fn with_prefix(&self, prefix: &[u8]) -> usize {
        self.entries.partition_point(|entry| entry.key.starts_with(prefix))
    }
}

/// The keys of a cluster or a file as of the revision of the first response.
pub struct Store {
    source: KeySource,
    request: GetRequest,
    timeout: Duration,
    scan: Scan,
    filter: KeyFilter,
    /// For the progress of the filter.
    reporter: Reporter,
    is_over: bool,
}

impl Store {
    /// A connection must have no deadline; `timeout` is the time for each part of a response.
    pub async fn open(
        source: impl Into<KeySource>,
        mut request: GetRequest,
        timeout: Duration,
    ) -> Result<Self> {
        let source = source.into();
        let options = ScanOptions::new(timeout);
        let scan = Scan::start(source.clone(), request.clone(), options).await?;
        if request.revision == 0 {
            request.revision = scan.header().revision;
        }
        Ok(Self {
            source,
            request,
            timeout,
            scan,
            filter: KeyFilter::default(),
            reporter: Reporter::silent(),
            is_over: false,
        })
    }

    /// Filters the returned keys. `count` still counts all keys.
    #[must_use]
    pub fn filtered(mut self, filter: &KeyFilter, reporter: &Reporter) -> Self {
        self.scan = self.scan.filtered(filter, 0).with_progress(reporter);
        self.filter = filter.clone();
        self.reporter = reporter.clone();
        self
    }

    /// The header of the first response.
    pub fn header(&self) -> &PbResponseHeader {
        self.scan.header()
    }
}

impl EntrySource for Store {
    async fn next(&mut self) -> Result<Option<Vec<KeyInfo>>> {
        if self.is_over {
            return Ok(None);
        }
        let Some(chunk) = self.scan.next().await? else {
            return Ok(None);
        };
        let mut entries = Vec::with_capacity(chunk.len());
        for pair in chunk.pairs() {
            entries.push(KeyInfo::new(&pair?, !self.request.keys_only));
        }
        Ok(Some(entries))
    }

    async fn seek(&mut self, key: Vec<u8>) -> Result<()> {
        let end = self.request.range.end().unwrap_or_default();
        // Stop if the seek target is past the end of the range.
        self.is_over = end != b"\0" && *key >= *end;
        if self.is_over {
            return Ok(());
        }
        let request = GetRequest { range: KeyRange::between(key, end), ..self.request.clone() };
        let options = ScanOptions { is_continued: true, ..ScanOptions::new(self.timeout) };
        let scan = Scan::start(self.source.clone(), request, options).await?;
        self.scan = scan.filtered(&self.filter, 0).with_progress(&self.reporter);
        Ok(())
    }

    async fn count(&mut self, prefix: &[u8]) -> Result<u64> {
        let request = GetRequest { range: KeyRange::prefix(prefix), ..self.request.clone() };
        let counted = count_keys(self.source.clone(), request, self.timeout).await?;
        Ok(counted.keys)
    }
}
