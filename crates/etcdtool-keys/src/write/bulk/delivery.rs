//! Sends one transaction. If the servers refuse it, it is split to find the entries that they
//! refuse.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::kv::{Batch, BatchAnswer, OPERATIONS};
use etcdtool_client::{Backoff, CallError, Connection, Error, Result};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::WriteResult;
use crate::retry::{RETRY_DELAY, Repetition};

/// The entries' results, in entry order. After an error, the remaining entries have no result.
pub(super) struct Delivered {
    pub(super) results: Vec<WriteResult>,
    pub(super) error: Option<Error>,
    pub(super) has_lost_response: bool,
}

/// Errors that a single entry causes, so that splitting the transaction can isolate it.
const INVALID_ENTRY: [ServerError; 4] = [
    ServerError::PermissionDenied,
    ServerError::LeaseNotFound,
    ServerError::EmptyKey,
    ServerError::DuplicateKey,
];

/// The estimated transaction limits. Servers do not report their limits, so they are learned from
/// refusals.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    operations: usize,
    bytes: usize,
    are_confirmed: bool,
}

impl Limits {
    pub(super) fn new(max_operations: Option<usize>) -> Self {
        Self {
            operations: max_operations.unwrap_or(OPERATIONS).clamp(1, OPERATIONS),
            // Servers allow 1.5 MiB by default.
            bytes: 1 << 20,
            are_confirmed: false,
        }
    }

    pub(super) fn allow(&self, operations: usize, bytes: usize) -> bool {
        operations <= self.operations && bytes <= self.bytes
    }

    /// Whether a transaction has been accepted since the limits were last lowered.
    pub(super) fn are_confirmed(&self) -> bool {
        self.are_confirmed
    }
}

pub(super) struct Delivery {
    pub(super) connection: Connection,
    pub(super) limits: Arc<Mutex<Limits>>,
    pub(super) repetition: Repetition,
    /// Whether the batch has conditions that apply to all entries.
    pub(super) is_guarded: bool,
    pub(super) give_up_after: Option<Duration>,
    pub(super) stop: CancellationToken,
}

impl Delivery {
    pub(super) async fn run(self, batch: Batch) -> Delivered {
        let mut delivered = Delivered {
            results: Vec::with_capacity(batch.len()),
            error: None,
            has_lost_response: false,
        };
        delivered.error = self.deliver_all(batch, &mut delivered).await.err();
        delivered
    }

    async fn deliver_all(self, batch: Batch, delivered: &mut Delivered) -> Result<()> {
        let results = &mut delivered.results;
        // A stack of batches still to send; the top holds the earliest entries.
        let mut rest = vec![(batch, false)];
        while let Some((mut batch, mut may_be_written)) = rest.pop() {
            let answer = self.deliver(&batch, &mut may_be_written).await;
            delivered.has_lost_response |= may_be_written;
            let result = match answer {
                Ok(answer) if answer.succeeded => {
                    self.change_limits(|limits| limits.are_confirmed = true);
                    let written = WriteResult::Written(answer.revision);
                    results.extend(std::iter::repeat_n(written, batch.len()));
                    continue;
                }
                Ok(_) if self.is_guarded => {
                    let message =
                        "stopped writing keys: a key that the writes depend on has changed";
                    return Err(Error::new(Kind::ConditionNotMet, message));
                }
                Ok(_) => WriteResult::Unmet { may_be_written },
                Err(error) if error.is_request_too_large() || is_invalid_entry(&error) => {
                    self.lower_limits(&batch, &error);
                    WriteResult::Refused(Box::new(error.into()))
                }
                Err(error) => return Err(error.into()),
            };

            if batch.len() < 2 {
                results.push(result);
                continue;
            }
            let second = batch.split_off_half();
            rest.extend([(second, may_be_written), (batch, may_be_written)]);
        }
        Ok(())
    }

    /// Retries the batch until there is a response or a permanent error. Sets `may_be_written` if a
    /// response was lost.
    async fn deliver(
        &self,
        batch: &Batch,
        may_be_written: &mut bool,
    ) -> std::result::Result<BatchAnswer, CallError> {
        let start = Instant::now();
        let mut lost = None;
        let mut backoff = Backoff::new(RETRY_DELAY);
        loop {
            let error = match self.connection.with_command_timeout().write(batch).await {
                Ok(answer) => return Ok(answer),
                Err(error) => error,
            };

            let shown = Error::from(error.clone());
            let is_unreachable = shown.kind() == Kind::Unreachable;
            let is_late = self.give_up_after.is_some_and(|time| start.elapsed() >= time);
            // After a lost response, ignore a stop and keep retrying, to learn whether the write
            // was applied.
            let is_stopped = is_unreachable && lost.is_none() && self.stop.is_cancelled();
            if is_late || is_stopped || !self.is_transient(&error, &shown) {
                // If the retry could not be sent, the outcome is still unknown, so return the
                // earlier error.
                return match lost {
                    Some(earlier) if is_unreachable => Err(earlier),
                    _ => Err(error),
                };
            }

            if shown.kind() == Kind::OutcomeUnknown {
                lost = Some(error);
                *may_be_written = true;
            }
            let message = format!("{}: trying again", shown.message());
            self.connection.log_waiting(&message);
            let left = self.give_up_after.map(|time| time.saturating_sub(start.elapsed()));
            self.repetition.prepare(&self.connection, &shown, backoff.pause(left)).await;
        }
    }

    fn is_transient(&self, error: &CallError, shown: &Error) -> bool {
        if error.is_request_too_large() || is_invalid_entry(error) {
            return false;
        }
        self.repetition.allows(shown) || error.is(ServerError::TooManyRequests)
    }

    fn lower_limits(&self, batch: &Batch, error: &CallError) {
        self.change_limits(|limits| {
            if error.is(ServerError::TooManyOperations) {
                let operations = batch.operations_with(0, 0) / 2;
                limits.operations = limits.operations.min(operations).max(1);
                limits.are_confirmed = false;
            } else if error.is(ServerError::TooLarge) && batch.len() > 1 {
                limits.bytes = limits.bytes.min(batch.bytes() / 2).max(1);
                limits.are_confirmed = false;
            }
        });
    }

    fn change_limits(&self, change: impl FnOnce(&mut Limits)) {
        change(&mut self.limits.lock().unwrap_or_else(PoisonError::into_inner));
    }
}

fn is_invalid_entry(error: &CallError) -> bool {
    INVALID_ENTRY.into_iter().any(|it| error.is(it))
}
