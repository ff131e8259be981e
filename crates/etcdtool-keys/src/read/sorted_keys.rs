//! Reads the keys of a range one at a time, to compare ranges side by side.

use std::cmp::Ordering;
use std::collections::VecDeque;
use std::time::Duration;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::Result;
use etcdtool_client::kv::{GetRequest, Pair};
use tokio::sync::mpsc;

use crate::{KeySource, Scan, ScanOptions};

/// Converts a key, or returns none to leave it out. The order of the keys must not change.
pub(crate) type Convert = Box<dyn Fn(Pair<'_>) -> Option<PbKeyValue> + Send + Sync>;

/// The keys from a text file, as opposed to a database.
pub struct FileKeys {
    pub(crate) prefix_use: crate::PrefixUse,
    /// The revision in the export's header; 0 if there is none.
    pub(crate) revision: i64,
    /// The sorted keys, in parts. An error ends the stream.
    pub(crate) parts: mpsc::Receiver<Result<Vec<PbKeyValue>>>,
}

enum Input {
    Scan(Box<Scan>),
    File(FileKeys),
}

pub(crate) struct SortedKeys {
    input: Input,
    revision: i64,
    convert: Convert,
    ready: VecDeque<PbKeyValue>,
}

impl SortedKeys {
    /// Starts reading. The request must return its keys sorted by name.
    pub(crate) async fn start(
        source: impl Into<KeySource>,
        request: GetRequest,
        timeout: Duration,
        convert: Convert,
    ) -> Result<Self> {
        let revision = request.revision;
        let options = ScanOptions::new(timeout);
        let scan = Scan::start(source, request, options).await?;
        Ok(Self {
            revision: match revision {
                0 => scan.header().revision,
                revision => revision,
            },
            input: Input::Scan(Box::new(scan)),
            convert,
            ready: VecDeque::new(),
        })
    }

    pub(crate) fn of_file(keys: FileKeys, convert: Convert) -> Self {
        Self { revision: keys.revision, input: Input::File(keys), convert, ready: VecDeque::new() }
    }

    /// The revision of the keys.
    pub(crate) fn revision(&self) -> i64 {
        self.revision
    }

    /// Returns the next key without removing it, or `None` at the end.
    pub(crate) async fn peek(&mut self) -> Result<Option<&PbKeyValue>> {
        while self.ready.is_empty() {
            match &mut self.input {
                Input::Scan(scan) => {
                    let Some(chunk) = scan.next().await? else {
                        break;
                    };
                    for pair in chunk.pairs() {
                        self.ready.extend((self.convert)(pair?));
                    }
                }
                Input::File(file) => {
                    let Some(part) = file.parts.recv().await else {
                        break;
                    };
                    for kv in &part? {
                        self.ready.extend((self.convert)(kv.into()));
                    }
                }
            }
        }
        Ok(self.ready.front())
    }

    /// Removes the key that [`Self::peek`] has returned.
    pub(crate) fn take(&mut self) -> Option<PbKeyValue> {
        self.ready.pop_front()
    }

    /// Takes the smaller of the two peeked keys from `self` and `other`, or both if they are equal.
    pub(crate) fn take_first(
        &mut self,
        other: &mut Self,
    ) -> (Option<PbKeyValue>, Option<PbKeyValue>) {
        let order = match (self.ready.front(), other.ready.front()) {
            (Some(one), Some(other)) => one.key.cmp(&other.key),
            (Some(_), None) => Ordering::Less,
            (None, _) => Ordering::Greater,
        };
        let one = order.is_le().then(|| self.take());
        let other = order.is_ge().then(|| other.take());
        (one.flatten(), other.flatten())
    }

    /// Skips all keys before `key`, and returns `key` if it exists.
    pub(crate) async fn find(&mut self, key: &[u8]) -> Result<Option<&PbKeyValue>> {
        while let Some(next) = self.peek().await? {
            match next.key.as_slice().cmp(key) {
                Ordering::Less => drop(self.take()),
                Ordering::Equal => return Ok(self.ready.front()),
                Ordering::Greater => break,
            }
        }
        Ok(None)
    }
}
