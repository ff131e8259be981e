//! Writes many keys in few transactions: several at once, and each as large as the servers allow.

mod delivery;

use std::collections::HashSet;
use std::hash::BuildHasher;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::{Batch, Compare, Write};
use etcdtool_client::{Connection, Error, Result};
use foldhash::fast::RandomState;
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

use self::delivery::{Delivered, Delivery, Limits};
use crate::retry::Repetition;

/// The maximum total size of concurrent transactions, in bytes. Enough for any network; note that
/// each transaction is in memory twice, once for sending and once for retries.
const MAX_BYTES_IN_FLIGHT: usize = 4 << 20;
/// Small transactions show only the latency, so this many bytes may be in flight at any speed.
const MIN_WINDOW: usize = 256 << 10;

/// Send no more at once than the link delivers in this time. Otherwise transactions would time out
/// while they wait behind each other on a narrow link.
const MAX_QUEUE_SECONDS: f64 = 2.0;

#[derive(Clone, Debug)]
pub struct BulkOptions {
    /// The maximum number of concurrent transactions.
    pub in_flight: usize,
    /// The maximum number of entries per transaction, if lower than the servers' limit.
    pub max_entries: Option<usize>,
    /// The maximum number of entries per second.
    pub rate: Option<u32>,
    /// Whether to repeat a transaction whose response was lost, with a warning that its first copy
    /// can still arrive. Otherwise a lost response is an error.
    pub repeats_lost: bool,
    /// Maximum time to wait for an unreachable member; none for no limit.
    pub give_up_after: Option<Duration>,
    /// Conditions added to every transaction. If set, entries must have no conditions of their own.
    pub guard: Vec<Compare>,
    /// Cancels the transactions that were never sent.
    pub stop: CancellationToken,
}

impl Default for BulkOptions {
    fn default() -> Self {
        Self {
            in_flight: 8,
            max_entries: None,
            rate: None,
            repeats_lost: false,
            give_up_after: Some(Duration::from_secs(30)),
            guard: Vec::new(),
            stop: CancellationToken::new(),
        }
    }
}

/// Writes that are applied together if all conditions hold. Other entries are independent of them.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    pub conditions: &'a [Compare],
    /// Each write must be to a different key.
    pub writes: &'a [Write<'a>],
}

impl<'a> Entry<'a> {
    /// Writes without conditions.
    pub fn of(writes: &'a [Write<'a>]) -> Self {
        let conditions = &[];
        Self { conditions, writes }
    }
}

#[derive(Clone, Debug)]
pub enum WriteResult {
    /// Written at this revision.
    Written(i64),
    /// A condition does not hold.
    Unmet {
        /// Whether the response to an earlier attempt was lost, so that the attempt may have been
        /// applied.
        may_be_written: bool,
    },
    Refused(Box<Error>),
}

/// Batches entries into concurrent transactions. Each entry has a tag, which is returned with its
/// result.
///
/// Entries with a common key are written in their order, others in any order. If the writer is
/// dropped before [`BulkWriter::finish`], the results of the last entries are unknown.
pub struct BulkWriter<T> {
    connection: Connection,
    options: BulkOptions,
    limits: Arc<Mutex<Limits>>,
    next: Transaction<T>,
    in_flight: JoinSet<(Transaction<T>, Delivered)>,
    bytes_in_flight: usize,
    /// The limit for `bytes_in_flight`, derived from the last transaction's speed.
    window: usize,
    /// Hashes of the keys with a pending write.
    busy: HashSet<u64, RandomState>,
    results: Vec<(T, WriteResult)>,
    failure: Option<Error>,
    has_lost_response: bool,
    next_send: Instant,
}

struct Transaction<T> {
    batch: Batch,
    /// The batch size, set when the transaction is sent.
    bytes: usize,
    /// The bytes per second that the link has carried until the response, including the bytes of
    /// the transactions ahead of this one.
    speed: f64,
    tags: Vec<T>,
    hashes: Vec<u64>,
}

impl<T> Transaction<T> {
    fn new(guard: &[Compare]) -> Self {
        Self {
            batch: Batch::guarded(guard),
            bytes: 0,
            speed: 0.0,
            tags: Vec::new(),
            hashes: Vec::new(),
        }
    }
}

impl<T: Send + 'static> BulkWriter<T> {
    /// The connection must have no deadline: each transaction has the command timeout.
    pub fn new(connection: Connection, options: BulkOptions) -> Self {
        // With a rate limit, cap each transaction at a quarter second's worth of entries, so that
        // the command can stop quickly.
        let of_rate = options.rate.map(|rate| (rate as usize / 4).max(1));
        let max_entries = options.max_entries.into_iter().chain(of_rate).min();
        Self {
            connection,
            limits: Arc::new(Mutex::new(Limits::new(max_entries))),
            next: Transaction::new(&options.guard),
            in_flight: JoinSet::new(),
            bytes_in_flight: 0,
            window: MAX_BYTES_IN_FLIGHT,
            busy: HashSet::default(),
            results: Vec::new(),
            failure: None,
            has_lost_response: false,
            next_send: Instant::now(),
            options,
        }
    }

    /// Adds an entry, and waits if too much is in flight. After an error nothing more is sent.
    pub async fn write(&mut self, entry: Entry<'_>, tag: T) -> Result<()> {
        let mut keys = entry.writes.iter().map(Write::key);
        if keys.any(|key| self.is_writing(key)) {
            self.finish().await?;
        }
        self.make_room(entry).await?;
        for write in entry.writes {
            let hash = self.hash(write.key());
            self.busy.insert(hash);
            self.next.hashes.push(hash);
        }
        self.next.batch.add(entry.conditions, entry.writes);
        self.next.tags.push(tag);
        Ok(())
    }

    /// Sends the collected entries unless `entry` fits into their transaction.
    pub async fn make_room(&mut self, entry: Entry<'_>) -> Result<()> {
        if !self.next.batch.is_empty() && !self.has_room(&entry) {
            self.send().await?;
        }
        Ok(())
    }

    /// Drops the entries that were not sent yet. They get no result.
    pub fn discard_unsent(&mut self) {
        let unsent = std::mem::replace(&mut self.next, Transaction::new(&self.options.guard));
        for hash in &unsent.hashes {
            self.busy.remove(hash);
        }
    }

    /// Whether a write to this key is still pending.
    pub(crate) fn is_writing(&self, key: &[u8]) -> bool {
        self.busy.contains(&self.hash(key))
    }

    /// The results since the last call.
    pub fn results(&mut self) -> std::vec::Drain<'_, (T, WriteResult)> {
        self.results.drain(..)
    }

    /// Waits for all writes.
    pub async fn finish(&mut self) -> Result<()> {
        let sent = if self.next.batch.is_empty() { Ok(()) } else { self.send().await };
        // Wait even after an error, because transactions in flight may still be applied.
        while self.wait_for_one().await {}
        self.failure.clone().map_or(sent, Err)
    }

    /// Whether writes may have been applied without a result.
    pub(crate) fn has_unknown_results(&self) -> bool {
        !self.in_flight.is_empty() || self.failure.as_ref().is_some_and(Error::may_have_written)
    }

    /// Whether writes may have been applied at a revision that no result reports.
    pub fn has_unknown_revisions(&self) -> bool {
        self.has_lost_response || self.has_unknown_results()
    }

    fn hash(&self, key: &[u8]) -> u64 {
        self.busy.hasher().hash_one(key)
    }

    fn has_room(&self, entry: &Entry<'_>) -> bool {
        let batch = &self.next.batch;
        let operations = batch.operations_with(entry.conditions.len(), entry.writes.len());
        let bytes: usize = entry.writes.iter().map(Write::size).sum();
        self.limits().allow(operations, batch.bytes() + bytes)
    }

    fn limits(&self) -> std::sync::MutexGuard<'_, Limits> {
        self.limits.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn send(&mut self) -> Result<()> {
        let bytes = self.next.batch.bytes();
        while self.must_wait(bytes) {
            self.wait_for_one().await;
        }
        if let Some(failure) = &self.failure {
            return Err(failure.clone());
        }

        let next = Transaction::new(&self.options.guard);
        let mut transaction = std::mem::replace(&mut self.next, next);
        transaction.bytes = bytes;
        self.bytes_in_flight += bytes;

        if let Some(rate) = self.options.rate {
            sleep_until(self.next_send).await;
            let seconds = transaction.batch.len() as f64 / f64::from(rate.max(1));
            self.next_send = self.next_send.max(Instant::now()) + Duration::from_secs_f64(seconds);
        }

        let repetition =
            if self.options.repeats_lost { Repetition::WithWarning } else { Repetition::Never };
        let delivery = Delivery {
            connection: self.connection.clone(),
            limits: Arc::clone(&self.limits),
            repetition,
            is_guarded: !self.options.guard.is_empty(),
            give_up_after: self.options.give_up_after,
            stop: self.options.stop.clone(),
        };
        let batch = std::mem::take(&mut transaction.batch);
        let queued = self.bytes_in_flight as f64;
        self.in_flight.spawn(async move {
            let start = Instant::now();
            let delivered = delivery.run(batch).await;
            transaction.speed = queued / start.elapsed().as_secs_f64();
            (transaction, delivered)
        });

        while let Some(ended) = self.in_flight.try_join_next() {
            self.take_results(ended);
        }
        Ok(())
    }

    fn must_wait(&self, bytes: usize) -> bool {
        // Send one transaction at a time until the servers have accepted one at the current limits,
        // which are only estimates.
        let most = if self.limits().are_confirmed() { self.options.in_flight.max(1) } else { 1 };
        let count = self.in_flight.len();
        count >= most || count > 0 && self.bytes_in_flight + bytes > self.window
    }

    /// Returns false if nothing is in flight.
    async fn wait_for_one(&mut self) -> bool {
        let ended = self.in_flight.join_next().await;
        let has_ended = ended.is_some();
        if let Some(ended) = ended {
            self.take_results(ended);
        }
        has_ended
    }

    fn take_results(&mut self, ended: std::result::Result<(Transaction<T>, Delivered), JoinError>) {
        let error = match ended {
            Ok((transaction, delivered)) => {
                self.has_lost_response |= delivered.has_lost_response;
                self.bytes_in_flight -= transaction.bytes;
                let window = (transaction.speed * MAX_QUEUE_SECONDS) as usize;
                self.window = window.clamp(MIN_WINDOW, MAX_BYTES_IN_FLIGHT);
                for hash in &transaction.hashes {
                    self.busy.remove(hash);
                }
                // After an error, only the first entries have results.
                self.results.extend(transaction.tags.into_iter().zip(delivered.results));
                delivered.error
            }
            Err(error) => {
                let cause = error.to_string();
                Some(Error::failed("writing keys failed").local_cause(cause))
            }
        };
        // The first error is reported, but an unknown outcome takes precedence.
        let is_reported = |first: &Error| {
            is_outcome_unknown(first) || !error.as_ref().is_some_and(is_outcome_unknown)
        };
        if error.is_some() && !self.failure.as_ref().is_some_and(is_reported) {
            self.failure = error;
        }
    }
}

fn is_outcome_unknown(error: &Error) -> bool {
    error.kind() == Kind::OutcomeUnknown
}
