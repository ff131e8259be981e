//! Applies each change of the source at the destination, in order.

use std::sync::Arc;
use std::time::Duration;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{DELETE, Message, ProxyHandling, WatchRequest, Watcher};
use etcdtool_client::{Error, Result};
use futures_util::FutureExt as _;
use tokio::time::Instant;

use super::ContinuousMirror;
use super::repair::Repair;
use crate::mirror::checkpoint::{Checkpoint, Committed};
use crate::mirror::leases::{Finding, Leases};
use crate::mirror::make_mirror::watch_ended;
use crate::mirror::queue::{Queue, QueuedChange, Transaction};
use crate::mirror::{CHECKPOINT_PREFIX, Phase, SharedStats};

/// The initial size limit for transactions, in bytes. Servers allow 1.5 MiB by default.
const FIRST_MAX_BYTES: usize = 1 << 20;
/// The maximum size of waiting changes, in bytes.
const MAX_WAITING: usize = 8 << 20;
/// The number of waiting changes whose leases are granted together.
const GRANT_AHEAD: usize = 4_096;
/// The time between two checkpoints while no key changes.
const IDLE_INTERVAL: Duration = Duration::from_mins(1);

/// Why changes are missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gap {
    Compacted,
    /// The source was restored from a snapshot.
    SourceRestored,
}

pub(super) struct Following<'a> {
    mirror: &'a ContinuousMirror,
    checkpoint: &'a mut Checkpoint,
    leases: &'a Leases,
    repair: Option<Repair<'a>>,
    watcher: Watcher,
    queue: Queue,
    /// How many changes of the first revision to skip, because they are already written and the
    /// watch sends them again.
    skipped: usize,
    /// The source's last revision whose changes have arrived.
    last_revision: i64,
    last_idle_save: Option<Instant>,
    /// The known limits of a transaction at the destination.
    max_changes: usize,
    max_bytes: usize,
    has_reported_left_out: bool,
}

impl<'a> Following<'a> {
    pub(super) async fn new(
        mirror: &'a ContinuousMirror,
        checkpoint: &'a mut Checkpoint,
        leases: &'a Leases,
    ) -> Self {
        let max_changes = match mirror.options.max_changes {
            Some(most) => most,
            None => checkpoint.max_changes().await,
        };

        let reporter = mirror.reporter.clone();
        let retry_policy = mirror.options.retry_policy;
        let mut watcher = Watcher::new(mirror.source.clone(), reporter, retry_policy);
        watcher.count_reconnects(Arc::clone(&mirror.stats.source_reconnects));
        let position = checkpoint.data();
        watcher.expect_cluster(&position.source());
        watcher.expect_write(position.last_writes.as_ref());
        watcher.require_all_events();
        watcher.expect_proxy(ProxyHandling::Warn);
        watcher.add(WatchRequest {
            range: KeyRange::prefix(mirror.options.rewrite.from()),
            revision: position.revision.saturating_add(1),
            prev_kv: false,
            progress_notify: true,
            only: None,
        });

        // Read the destination as it is now, so that the repair also finds the counterparts of the
        // copies that the first changes delete.
        let revision = checkpoint.destination_revision();
        let repair = leases
            .take_repair_request()
            .then(|| Repair::start(mirror, leases, checkpoint, revision));

        Self {
            leases,
            repair,
            watcher,
            queue: Queue::default(),
            skipped: position.within,
            last_revision: position.revision,
            last_idle_save: None,
            max_changes,
            max_bytes: FIRST_MAX_BYTES,
            has_reported_left_out: false,
            mirror,
            checkpoint,
        }
    }

    /// Applies changes until it finds a gap, and returns the cause of the gap.
    pub(super) async fn run(mut self) -> Result<Gap> {
        match self.follow().await {
            Err(_) if self.watcher.is_rolled_back() => Ok(Gap::SourceRestored),
            ended => ended.map(|()| Gap::Compacted),
        }
    }

    /// Copies changes until the source has compacted some that are still needed.
    async fn follow(&mut self) -> Result<()> {
        self.stats().update(|stats| {
            stats.phase = Phase::Following;
            stats.behind_since = None;
        });
        let mut is_compacted = false;
        loop {
            // Save the source's surplus and a known write, so that a later run detects a restore.
            self.checkpoint.note_source_surplus(self.watcher.min_surplus());
            self.checkpoint.note_write(self.watcher.witness());
            if self.repair.is_none() && self.leases.take_repair_request() {
                self.repair = Some(Repair::start(self.mirror, self.leases, self.checkpoint, 0));
            }
            if let Some(findings) = next_findings(&mut self.repair).now_or_never() {
                self.continue_repair(findings).await?;
            }

            let within = self.checkpoint.data().within;
            let next = self.queue.next(self.max_changes, self.max_bytes, within);
            let messages = match next {
                Some(transaction) => self.apply(&transaction, is_compacted).await?,
                // End only with an empty queue, because no comparison could find its deletions.
                None if is_compacted => return Ok(()),
                None => self.wait().await?.into_iter().collect(),
            };
            for message in messages {
                is_compacted = is_compacted || self.enqueue(message)?;
            }
            let since = self.queue.since();
            self.stats().update(|stats| stats.behind_since = since);
        }
    }

    /// Waits for a message of the watch. Returns `None` if the repair needs attention first.
    async fn wait(&mut self) -> Result<Option<Message>> {
        self.save_idle().await?;
        let can_start_repair = self.repair.is_none();
        tokio::select! {
            message = self.watcher.next() => {
                let message = message?;
                see_source(&message, self.stats());
                return Ok(Some(message));
            }
            findings = next_findings(&mut self.repair) => self.continue_repair(findings).await?,
            () = self.leases.wait_for_repair_request(), if can_start_repair => {}
        }
        Ok(None)
    }

    /// Applies the next findings of the repair, or ends it if there are no more.
    async fn continue_repair(&mut self, findings: Option<Result<Vec<Finding>>>) -> Result<()> {
        let Some(repair) = &mut self.repair else {
            return Ok(());
        };
        if let Some(findings) = findings {
            return Box::pin(repair.apply(findings?, self.checkpoint)).await;
        }

        repair.report();
        self.repair = None;
        self.note_lease_state(false);
        self.checkpoint.save_in_place().await
    }

    /// Updates the checkpoint's state of the leases, unless a repair has yet to check the copies.
    fn note_lease_state(&mut self, adds_lease: bool) {
        if self.repair.is_none() && !self.leases.needs_repair() {
            self.checkpoint.set_leases(self.leases.state(adds_lease));
        }
    }

    fn stats(&self) -> &'a SharedStats {
        &self.mirror.stats
    }

    /// Advances the checkpoint while no keys change, so that its revision does not get compacted.
    async fn save_idle(&mut self) -> Result<()> {
        let is_due = |saved: Instant| saved.elapsed() >= IDLE_INTERVAL;
        let has_advanced = self.last_revision > self.checkpoint.data().revision;
        if self.skipped == 0 && has_advanced && self.last_idle_save.is_none_or(is_due) {
            self.checkpoint.save(self.last_revision).await?;
            self.last_idle_save = Some(Instant::now());
        }
        Ok(())
    }

    /// Writes the transaction from the front of the queue, and returns the watch messages that
    /// arrived in the meantime.
    async fn apply(
        &mut self,
        transaction: &Transaction,
        has_watch_ended: bool,
    ) -> Result<Vec<Message>> {
        let (committed, messages) = self.commit(transaction, has_watch_ended).await?;
        match committed {
            Committed::Done => {
                let mut deletes = 0;
                let mut bytes = 0;
                for change in self.queue.first(transaction.changes) {
                    self.leases.set_copy(&change.key, change.lease.id);
                    deletes += u64::from(change.value.is_none());
                    bytes += change.size() as u64;
                }
                self.stats().update(|stats| {
                    stats.puts += transaction.changes as u64 - deletes;
                    stats.deletes += deletes;
                    stats.bytes += bytes;
                    stats.transactions += 1;
                });
                self.queue.drop_first(transaction.changes);
            }
            Committed::TooLarge if transaction.changes > 1 => {
                self.max_changes = transaction.changes / 2;
                self.max_bytes = (self.max_bytes / 2).max(1);
            }
            Committed::TooLarge => {
                return Err(Error::failed("a change is too large for the destination")
                    .hint("increase --max-request-bytes on the destination's servers"));
            }
            Committed::TakenOver => return Err(self.checkpoint.taken_over()),
        }
        Ok(messages)
    }

    async fn commit(
        &mut self,
        transaction: &Transaction,
        has_watch_ended: bool,
    ) -> Result<(Committed, Vec<Message>)> {
        let stats = self.stats();
        let adds_lease = self.queue.first(transaction.changes).any(|change| change.lease.id != 0);
        self.note_lease_state(adds_lease);

        let commit = write(self.mirror, self.leases, self.checkpoint, &self.queue, transaction);
        let mut commit = std::pin::pin!(commit);
        let mut messages = Vec::new();
        let mut waiting = self.queue.bytes();
        loop {
            tokio::select! {
                committed = &mut commit => return Ok((committed?, messages)),
                message = self.watcher.next(), if waiting < MAX_WAITING && !has_watch_ended => match message {
                    Ok(message) => {
                        see_source(&message, stats);
                        let kvs = message.response.events.iter().filter_map(|event| event.kv.as_ref());
                        waiting += kvs.map(|kv| kv.key.len() + kv.value.len()).sum::<usize>();
                        messages.push(message);
                    }
                    Err(error) => {
                        commit.await?;
                        return Err(error);
                    }
                },
            }
        }
    }

    /// Adds the changes of a message to the queue. Returns true if changes were compacted.
    fn enqueue(&mut self, message: Message) -> Result<bool> {
        if message.response.canceled {
            return match message.response.compact_revision {
                0 => Err(watch_ended(&message)),
                _ => Ok(true),
            };
        }

        let since = Instant::now();
        for event in message.response.events {
            let kv = event.kv.unwrap_or_default();
            let key = self.mirror.options.rewrite.apply(&kv.key);
            if kv.key.starts_with(CHECKPOINT_PREFIX) || key.starts_with(CHECKPOINT_PREFIX) {
                continue;
            }
            if key.is_empty() {
                if !std::mem::replace(&mut self.has_reported_left_out, true) {
                    self.mirror.report_left_out(&kv.key);
                }
                continue;
            }
            if self.skipped > 0 {
                self.skipped -= 1;
                continue;
            }

            let is_put = event.r#type != DELETE;
            let lease = self.leases.ids.counterpart(if is_put { kv.lease } else { 0 });
            self.mirror.warn_of_leases(u64::from(is_put && kv.lease != 0 && lease.id == 0));
            if let Some(repair) = &mut self.repair {
                repair.note_change(&key);
            }
            self.mirror.options.rewrite.warn_if_undecryptable(
                &key,
                &kv.value,
                &self.mirror.reporter,
            );
            self.queue.push(QueuedChange {
                revision: kv.mod_revision,
                key,
                value: is_put.then_some(kv.value),
                lease,
                since,
            });
        }

        self.last_revision = self.last_revision.max(message.next_after.saturating_sub(1));
        Ok(false)
    }
}

/// Writes the transaction from the front of the queue, after it has granted the leases for it.
async fn write(
    mirror: &ContinuousMirror,
    leases: &Leases,
    checkpoint: &mut Checkpoint,
    queue: &Queue,
    transaction: &Transaction,
) -> Result<Committed> {
    let writes: Vec<_> = queue.first(transaction.changes).map(QueuedChange::write).collect();
    loop {
        if !queue.first(transaction.changes).all(|change| leases.note_use(change.lease.id)) {
            // Include later changes, so that their transactions save two round trips each.
            let changes = queue.first(transaction.changes.max(GRANT_AHEAD));
            leases.grant(changes.map(|change| change.lease), mirror.short_source_timeout()).await?;
        }
        let data = checkpoint.at(transaction.revision, transaction.within);
        match checkpoint.advance(data, &writes).await {
            Err(error) if error.is(ServerError::LeaseNotFound) => leases.doubt_all(),
            committed => return committed,
        }
    }
}

/// Waits for the next findings of the repair, and forever if none is running.
async fn next_findings(repair: &mut Option<Repair<'_>>) -> Option<Result<Vec<Finding>>> {
    match repair {
        Some(repair) => repair.next().await,
        None => std::future::pending().await,
    }
}

fn see_source(message: &Message, stats: &SharedStats) {
    let header = message.response.header;
    stats.see_source(header.map_or(0, |header| header.revision));
}
