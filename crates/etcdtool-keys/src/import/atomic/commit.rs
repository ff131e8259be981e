//! Sends the transaction, and explains a failure.

use std::time::Duration;

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::kv::Pair;
use etcdtool_client::{Connection, Error, Result};

use super::{Change, Transaction, WITHOUT_ATOMIC, conflict};
use crate::WriteChecksum;
use crate::import::leases::{LeaseMode, Leases};
use crate::import::options::ImportOptions;
use crate::read::lookup::read_keys;
use crate::read::scan::ScanOptions;
use crate::undo::file::UndoLog;
use crate::write::expiry::DENIED_LEASE_HINT;
use crate::write::stats::{ImportStats, LineProblem};

impl Transaction {
    /// Sends the transaction at most once, and adds its result to `stats`. Returns false if a stop
    /// has arrived first. The connection must have no deadline; `timeout` applies to each response.
    pub async fn commit(
        mut self,
        connection: &Connection,
        timeout: Duration,
        options: &ImportOptions,
        undo: Option<UndoLog>,
        stats: &mut ImportStats,
    ) -> Result<bool> {
        if self.changes.is_empty() {
            return Ok(true);
        }
        let mut leases = Leases::new(options.leases, &options.bulk);
        for change in &mut self.changes {
            change.lease = leases.replace(connection, change.lease).await?;
        }
        let reading = ScanOptions::new(timeout);
        if let Some(mut undo) = undo {
            self.read_again(connection, reading, Some(&mut undo), stats).await?;
            if stats.conflicts > 0 {
                return Err(conflict(stats.conflicts));
            }
            undo.sync()?;
        }
        if options.bulk.stop.is_cancelled() {
            return Ok(false);
        }

        let batch = self.batch();
        let sent = connection.with_command_timeout().write(&batch).await;
        let answer = sent.map_err(|error| {
            let error = explain(self.size.explain(error.into(), WITHOUT_ATOMIC), options.leases);
            let has_lease = self.changes.iter().any(|change| change.lease != 0);
            if has_lease && error.kind() == Kind::Refused {
                error.add_hint(DENIED_LEASE_HINT)
            } else {
                error
            }
        })?;
        if !answer.succeeded {
            // Ignore a failure, because this read only names the changed keys.
            let _ = self.read_again(connection, reading, None, stats).await;
            return Err(conflict(stats.conflicts));
        }
        stats.checksum = options.prune.is_some().then(WriteChecksum::default);
        for change in &self.changes {
            stats.add_written(answer.revision, &change.write());
        }
        Ok(true)
    }

    /// Adds the keys that have changed since the plan to `stats`, and saves the others in `undo`.
    /// The plan does not keep their old values, because those can be much larger than the new ones.
    async fn read_again(
        &self,
        connection: &Connection,
        reading: ScanOptions,
        mut undo: Option<&mut UndoLog>,
        stats: &mut ImportStats,
    ) -> Result<()> {
        let each = |change: &Change, current: Result<Option<Pair<'_>>>| {
            let current = current?;
            if current.map_or(0, |current| current.mod_revision) != change.revision {
                stats.add_problem(LineProblem::changed(change.line, &change.key, current));
            } else if let Some(undo) = &mut undo {
                let lease = change.lease;
                let new =
                    change.value.as_ref().map(|value| Pair { value, lease, ..Pair::default() });
                undo.add(&change.key, current, new)?;
            }
            Ok(())
        };
        read_keys(connection, reading, &self.changes, |change| change.key.as_slice(), each).await
    }
}

/// Adapts the error of the transaction to an import.
fn explain(error: Error, leases: LeaseMode) -> Error {
    match error.server_error() {
        Some(ServerError::Kine) => {
            error.hint(format!("kine can only change one key per transaction: {WITHOUT_ATOMIC}"))
        }
        Some(ServerError::LeaseNotFound) if leases == LeaseMode::Live => {
            Error::new(Kind::ConditionNotMet, "nothing was written: a key's lease has ended")
                .because(&error)
                .hint("add --skip-leased to skip all keys with a lease")
        }
        _ => error,
    }
}
