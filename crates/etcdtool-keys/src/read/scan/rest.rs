//! The ranges that a scan reads after its first one.

use std::collections::VecDeque;
use std::time::Duration;

use etcdtool_client::Connection;
use etcdtool_client::kv::{Chunk, GetRequest, RangeCall, RangeSummary};
use tokio::task::JoinHandle;

use super::{KeySource, ReadMode, ScanOptions};

/// The maximum number of single keys that are read at the same time.
const KEYS_IN_FLIGHT: usize = 16;

/// Single keys are read ahead, so that they share their round trips. If such a read fails, that key
/// and all later ones are read one at a time, with a scan's retries and errors.
pub(super) struct Rest {
    pub(super) source: KeySource,
    pub(super) options: ScanOptions,
    requests: VecDeque<GetRequest>,
    /// The running reads of the first requests, in the same order.
    ahead: VecDeque<KeyRead>,
    reads_ahead: bool,
}

pub(super) enum Next {
    /// A single key that has been read.
    Read(KeyResponse),
    /// A range that the scan has to read.
    Unread(GetRequest),
}

pub(super) struct KeyResponse {
    /// `None` if the key does not exist, or was only counted.
    pub(super) key: Option<Chunk>,
    pub(super) summary: RangeSummary,
}

/// A task that reads one key, and ends when dropped.
struct KeyRead(JoinHandle<Option<KeyResponse>>);

impl Drop for KeyRead {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl Rest {
    pub(super) fn new(source: KeySource, requests: Vec<GetRequest>, options: ScanOptions) -> Self {
        let reads_ahead = matches!(options.mode, ReadMode::SingleCall)
            && requests.iter().all(|request| request.range.is_single());
        Self { source, options, requests: requests.into(), ahead: VecDeque::new(), reads_ahead }
    }

    /// The next range; `None` after the last one.
    pub(super) async fn next(&mut self) -> Option<Next> {
        self.read_ahead();
        let request = self.requests.pop_front()?;
        if let Some(mut read) = self.ahead.pop_front()
            && let Ok(Some(response)) = (&mut read.0).await
        {
            return Some(Next::Read(response));
        }

        self.reads_ahead = false;
        self.ahead.clear();
        Some(Next::Unread(request))
    }

    fn read_ahead(&mut self) {
        if self.reads_ahead
            && let KeySource::Cluster(connection) = &self.source
        {
            for request in self.requests.iter().take(KEYS_IN_FLIGHT).skip(self.ahead.len()) {
                let read = read_key(connection.clone(), request.clone(), self.options.timeout);
                self.ahead.push_back(KeyRead(tokio::spawn(read)));
            }
        }
    }
}

/// Reads a single key; `None` if that fails, or if the response has several chunks of keys.
async fn read_key(
    connection: Connection,
    request: GetRequest,
    timeout: Duration,
) -> Option<KeyResponse> {
    let connection = connection.with_stall_timeout(timeout).expecting_denials();
    let mut response = connection.range(&request, RangeCall::Whole, timeout).await.ok()?;
    let key = response.next().await.ok()?;
    if key.is_some() && response.next().await.ok()?.is_some() {
        return None;
    }
    Some(KeyResponse { key, summary: response.summary().clone() })
}
