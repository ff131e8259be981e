//! `make-mirror`: copies keys like etcdctl does.

use std::cell::Cell;
use std::time::Duration;

use etcdtool_client::base::error::{Reason, ServerError, Stage};
use etcdtool_client::base::{Reporter, Unit};
use etcdtool_client::cluster::{Position, Witness};
use etcdtool_client::kv::{
    Compare, DeleteRequest, GetRequest, KeyRange, Operation, PutRequest, TxnRequest,
};
use etcdtool_client::watch::{DELETE, Event, Message, PUT, RetryPolicy, WatchRequest, Watcher};
use etcdtool_client::{Backoff, Connection, Deadline, Error, Result};
use futures_util::stream::{FuturesUnordered, StreamExt as _, TryStreamExt as _};
use tokio::time::Instant;

use super::{SharedStats, source_error, write_error};
use crate::retry::{RETRY_DELAY, Repetition, is_unreachable};
use crate::{PrefixRewrite, Scan, ScanOptions};

/// The number of concurrent transactions of the first copy.
const IN_FLIGHT: usize = 8;
/// The maximum size of a transaction, unless a single key is larger. Servers allow 1.5 MiB by
/// default.
const MAX_BYTES: usize = 1 << 20;
/// How long to wait for a source or a destination that has responded before.
pub const RESTART_TIMEOUT: Duration = Duration::from_mins(5);
const POSITION_TIMEOUT: Duration = Duration::from_secs(1);
/// How often a transaction is sent with a guard. A second writer can make every guard fail, and
/// must not stall the mirror.
const GUARDED_ATTEMPTS: usize = 2;

#[derive(Clone, Debug)]
pub struct MakeMirrorOptions {
    pub rewrite: PrefixRewrite,
    /// The first revision to mirror; none to copy all keys first.
    pub from_revision: Option<i64>,
    /// The maximum number of operations in a transaction; 0 for no limit.
    pub max_operations: usize,
    pub retry_policy: RetryPolicy,
}

pub struct MakeMirror<'a> {
    pub source: &'a Connection,
    pub destination: &'a Connection,
    /// Whether the destination was reachable at the start, so that its address is right.
    pub was_reached: bool,
    pub options: &'a MakeMirrorOptions,
    pub stats: &'a SharedStats,
    pub reporter: &'a Reporter,
    pub confirmed: ConfirmedWrites,
}

/// What the destination's responses show about its data.
#[derive(Debug, Default)]
pub struct ConfirmedWrites {
    /// The highest revision of any response.
    revision: Cell<i64>,
    /// Whether the revision has gone back, so that earlier writes are lost.
    are_lost: Cell<bool>,
    /// Whether the user may write but not read, so that every guard would be denied.
    is_write_only: Cell<bool>,
}

impl MakeMirror<'_> {
    /// Mirrors until an error occurs.
    pub async fn run(&self) -> Result<!> {
        let retry_policy = self.options.retry_policy;
        let mut watcher = Watcher::new(self.source.clone(), self.reporter.clone(), retry_policy);
        let range = KeyRange::prefix(self.options.rewrite.from());
        let mut position = self.source_position(&range).await?;
        let revision = match self.options.from_revision {
            Some(revision) => revision,
            None => {
                let (copied, newest) = self.copy_all().await?;
                if let Some(position) = &mut position {
                    position.advance(&copied);
                    watcher.expect_write(position.usable_witness(newest.as_ref()));
                }
                copied.revision.saturating_add(1)
            }
        };

        // With the position, the watcher waits for the source, and notices if it comes back
        // restored.
        if let Some(position) = &position {
            watcher.expect_cluster(position);
        }
        watcher.add(WatchRequest {
            range,
            revision,
            prev_kv: false,
            progress_notify: false,
            only: None,
        });

        loop {
            let message = match watcher.next().await {
                Ok(message) => message,
                Err(error) if watcher.has_lost_timeline() => {
                    return Err(error.add_hint(
                        "the destination may have newer values, which a new copy would overwrite: save them, then start again without --rev",
                    ));
                }
                Err(error) => return Err(self.with_next_revision(error)),
            };
            if message.response.canceled {
                return Err(watch_ended(&message));
            }

            let events = &message.response.events;
            // Each revision is a transaction of its own.
            for events in events.chunk_by(|a, b| revision_of(a) == revision_of(b)) {
                let operations = events.iter().map(|event| self.operation(event));
                for batch in self.batches(operations.collect::<Result<_>>()?) {
                    self.write(batch).await.map_err(|error| self.with_next_revision(error))?;
                }
                let revision = events.first().map_or(0, revision_of);
                self.stats.update(|stats| stats.revision = revision);
            }
        }
    }

    /// Adds how to continue, because a new copy of all keys would miss the deletions.
    fn with_next_revision(&self, error: Error) -> Error {
        if self.confirmed.are_lost.get() {
            return error;
        }

        let next = (self.stats.get().revision + 1).max(self.options.from_revision.unwrap_or(0));
        error.add_hint(format!(
            "unless the source has been restored or recreated, or the destination has lost data, you can continue by running the same command with --rev {next}"
        ))
    }

    /// Copies all keys, and returns the source's position and its newest writes at their revision.
    async fn copy_all(&self) -> Result<(Position, Option<Witness>)> {
        let progress = self.reporter.progress("copying keys", None, Unit::Items);
        let request = GetRequest::of(KeyRange::prefix(self.options.rewrite.from()).for_reading());
        let options = ScanOptions {
            retry_policy: Some(self.options.retry_policy),
            ..ScanOptions::relaxed(self.source)
        };
        let scan = Scan::start(self.source.clone(), request, options).await;
        let mut scan = scan.map_err(source_error)?;
        let position = Position::from(scan.header());
        let revision = position.revision;

        let mut newest = None;
        let mut writes = FuturesUnordered::new();
        while let Some(chunk) = scan.next().await.map_err(source_error)? {
            let mut puts = Vec::with_capacity(chunk.len());
            for pair in chunk.pairs() {
                let pair = pair?;
                Witness::note_pair(&mut newest, &pair);
                puts.push(self.put(pair.key, pair.value.to_vec()));
            }
            for batch in self.batches(puts) {
                if writes.len() >= IN_FLIGHT {
                    writes.next().await.transpose()?;
                }
                writes.push(self.write(batch));
            }
            progress.advance(chunk.len() as u64);
        }
        writes.try_collect::<()>().await?;

        self.stats.update(|stats| stats.revision = revision);
        let message = format!("copied all keys as of revision {revision}");
        self.reporter.detail(&message);
        Ok((position, newest.map(|newest| newest.read_at(revision))))
    }

    /// The source's position at the start; none if it is unknown, and when imitating etcdctl. Fails
    /// if the source is unreachable before a first copy, which would wait for a wrong address.
    async fn source_position(&self, range: &KeyRange) -> Result<Option<Position>> {
        if self.imitates_etcdctl() {
            return Ok(None);
        }

        let ask = Box::pin(Position::ask_for(self.source, range));
        if self.options.from_revision.is_some() {
            // Ask only briefly, because the watch itself reports an unreachable source.
            let limit = Deadline::after(self.source.side_timeout(POSITION_TIMEOUT));
            return Ok(limit.limit(ask).await.and_then(Result::ok));
        }
        match ask.await {
            Err(error) if is_unreachable(&error) => Err(source_error(error)),
            // The first copy reports any other error in its own words.
            position => Ok(Some(position.unwrap_or_default())),
        }
    }

    fn put(&self, key: &[u8], value: Vec<u8>) -> Operation {
        let key = self.options.rewrite.apply(key);
        if !self.imitates_etcdctl() {
            self.options.rewrite.warn_if_undecryptable(&key, &value, self.reporter);
        }
        Operation::Put(PutRequest { key, value, ..PutRequest::default() })
    }

    fn operation(&self, event: &Event) -> Result<Operation> {
        let kv = event.kv.clone().unwrap_or_default();
        match event.r#type {
            PUT => Ok(self.put(&kv.key, kv.value.into())),
            DELETE => Ok(Operation::Delete(DeleteRequest {
                range: KeyRange::single(self.options.rewrite.apply(&kv.key)),
                prev_kv: false,
            })),
            other => {
                Err(Error::failed(format!("the source has sent an event of unknown type {other}")))
            }
        }
    }

    /// Splits the operations into transactions.
    fn batches(&self, operations: Vec<Operation>) -> Vec<Vec<Operation>> {
        let most = match self.options.max_operations {
            0 => usize::MAX,
            most => most,
        };
        let mut batches: Vec<Vec<_>> = Vec::new();
        let mut bytes = 0;
        for operation in operations {
            let size = match &operation {
                Operation::Put(put) => put.key.len() + put.value.len(),
                _ => 0,
            };
            bytes += size;
            match batches.last_mut() {
                Some(batch) if batch.len() < most && bytes <= MAX_BYTES => batch.push(operation),
                _ => {
                    bytes = size;
                    batches.push(vec![operation]);
                }
            }
        }
        batches
    }

    /// Writes a transaction. Its keys must be unchanged since the last response, so that a late
    /// copy neither overwrites nor deletes a newer value. If that guard keeps failing or is
    /// refused, the transaction is written without it.
    async fn send(&self, request: &mut TxnRequest) -> Result<()> {
        let is_guarded = !self.imitates_etcdctl() && !self.confirmed.is_write_only.get();
        let guarded_attempts = if is_guarded { GUARDED_ATTEMPTS } else { 0 };
        let mut is_denied = false;
        for _ in 0..guarded_attempts {
            request.compares = guard(&request.success, self.confirmed.revision.get());
            match self.send_until_answered(request).await {
                Ok(true) => return Ok(()),
                Ok(false) => {}
                Err(error) if error.is(ServerError::PermissionDenied) => {
                    is_denied = true;
                    break;
                }
                Err(error) if is_too_large(&error) => break,
                Err(error) => return Err(error),
            }
        }

        request.compares.clear();
        self.send_until_answered(request).await?;
        if is_denied {
            self.confirmed.is_write_only.set(true);
        }
        Ok(())
    }

    /// Sends a transaction, and repeats it while the destination restarts. Returns whether its
    /// conditions held.
    async fn send_until_answered(&self, request: &TxnRequest) -> Result<bool> {
        let start = Instant::now();
        // Take the revision before sending, because concurrent writes respond in any order.
        let before = self.confirmed.revision.get();
        let mut backoff = Backoff::new(RETRY_DELAY);
        loop {
            let sent = async { Ok(self.destination.kv().await?.txn(request.into()).await?) };
            match sent.await {
                Ok(response) => {
                    let has_put = response.succeeded() && request.success.iter().any(is_put);
                    if let Some(header) = response.header() {
                        self.check_revision(has_put, before, header.revision())?;
                    }
                    return Ok(response.succeeded());
                }
                Err(error) if self.should_retry(&error, start.elapsed()) => {
                    self.repetition().prepare(self.destination, &error, backoff.pause(None)).await;
                }
                Err(error) => return Err(error),
            }
        }
    }

    /// Fails if a response's `revision` shows that the destination has lost the revision `before`.
    fn check_revision(&self, has_put: bool, before: i64, revision: i64) -> Result<()> {
        self.confirmed.revision.set(self.confirmed.revision.get().max(revision));

        // Deleting a missing key creates no revision, but a put always does.
        let is_continued = if has_put { revision > before } else { revision >= before };
        if is_continued || self.imitates_etcdctl() {
            return Ok(());
        }

        self.confirmed.are_lost.set(true);
        let message = format!(
            "it has lost data: a write got revision {revision}, although revision {before} was confirmed earlier"
        );
        Err(Error::failed(message).hint(
            "the destination was probably emptied or restored: start again without --rev, which copies all keys; keys deleted in the meantime will remain at the destination",
        ))
    }

    fn imitates_etcdctl(&self) -> bool {
        self.options.retry_policy == RetryPolicy::Etcdctl
    }

    fn repetition(&self) -> Repetition {
        if self.imitates_etcdctl() { Repetition::Never } else { Repetition::WithWarning }
    }

    fn should_retry(&self, error: &Error, elapsed: Duration) -> bool {
        let has_written = self.stats.get().puts + self.stats.get().deletes > 0;
        let is_in_time = (self.was_reached || has_written) && elapsed < RESTART_TIMEOUT;
        self.repetition().allows(error) && (is_in_time || self.imitates_etcdctl())
    }

    /// Writes the operations in one transaction, or in several if the server refuses its size.
    async fn write(&self, operations: Vec<Operation>) -> Result<()> {
        let mut rest = vec![operations];
        while let Some(operations) = rest.pop() {
            let mut request = TxnRequest { success: operations, ..TxnRequest::default() };
            let written = self.send(&mut request).await;
            let mut operations = request.success;
            match written {
                Ok(_) => {
                    let puts = operations.iter().filter(|it| is_put(it)).count();
                    self.stats.update(|stats| {
                        stats.puts += puts as u64;
                        stats.deletes += (operations.len() - puts) as u64;
                    });
                }
                Err(error)
                    if operations.len() > 1
                        && error.server_error().is_some_and(ServerError::is_about_size) =>
                {
                    let second = operations.split_off(operations.len() / 2);
                    rest.extend([second, operations]);
                }
                Err(error) => return Err(write_error(error)),
            }
        }
        Ok(())
    }
}

/// The conditions that the keys of the operations were not written after `revision`.
fn guard(operations: &[Operation], revision: i64) -> Vec<Compare> {
    let keys = operations.iter().map(|operation| match operation {
        Operation::Put(put) => put.key.as_slice(),
        Operation::Get(get) => get.range.key(),
        Operation::Delete(delete) => delete.range.key(),
    });
    keys.map(|key| Compare::unchanged_since(key, revision)).collect()
}

fn is_put(operation: &Operation) -> bool {
    matches!(operation, Operation::Put(_))
}

/// Whether a request exceeds the server's limits, or `--max-request-bytes`.
fn is_too_large(error: &Error) -> bool {
    let exceeds_own_limit = error.causes().iter().any(|cause| cause.stage == Stage::Settings);
    exceeds_own_limit || error.server_error().is_some_and(ServerError::is_about_size)
}

fn revision_of(event: &Event) -> i64 {
    event.kv.as_ref().map_or(0, |kv| kv.mod_revision)
}

/// The error for a watch that the source has cancelled.
pub(super) fn watch_ended(message: &Message) -> Error {
    let response = &message.response;
    if response.compact_revision > 0 {
        let next = message.next_revision;
        let oldest = response.compact_revision;
        let cause =
            format!("revision {next} of the source is gone; the oldest available is {oldest}");
        return Error::failed("the mirror has missed changes: they were compacted").with_reason(Reason::Compacted)
            .cause(Stage::ServerRefusal, None, cause)
            .hint("start again without --rev, which copies all keys first; keys deleted in the meantime will remain at the destination")
            .etcdctl_message("etcdserver: mvcc: required revision has been compacted");
    }
    let reason = message.failure.as_ref().unwrap_or(&response.cancel_reason);
    Error::failed("the source ended the watch")
        .cause(Stage::ServerRefusal, None, reason)
        .etcdctl_message("<nil>")
}
