//! `--fence`: writes that require a lock.
//!
//! The lock is added as one more condition of the transaction. A nested transaction would be
//! simpler, but many servers do not check permissions inside one.

use std::ffi::OsString;

use clap::Args;
use etcd_client::proto::{PbKeyValue, PbResponseOp, PbTxnOpResponse, PbTxnResponse};
use etcd_client::{Compare, CompareOp, Txn, TxnOp};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::concurrency::lease_of_key;
use etcdtool_client::kv;
use etcdtool_client::kv::{Operation, TxnRequest};
use etcdtool_client::{Connection, Error, Result};

use crate::settings::options::bytes_of;

/// The maximum number of attempts while other clients keep changing the keys in the transaction's
/// conditions.
const ATTEMPTS: usize = 20;

#[derive(Args, Clone, Debug, Default)]
pub struct FenceOptions {
    /// Only while a lock is held: its key, as in $ETCD_LOCK_KEY, or its token
    #[arg(long, value_name = "LOCK_KEY", help_heading = "Conditions")]
    fence: Option<OsString>,
}

impl FenceOptions {
    pub(crate) fn is_given(&self) -> bool {
        self.fence.is_some()
    }

    /// Rejects an empty `--fence`, as from an unset variable, before anything is sent.
    pub(crate) fn check(&self) -> Result<()> {
        if self.fence.as_ref().is_some_and(|key| key.is_empty()) {
            let error = Error::usage("--fence is empty: it needs a lock key");
            return Err(error.hint(message!(
                "`{}` sets ETCD_LOCK_KEY for COMMAND",
                Suggestion::on_cluster("lock")
            )));
        }
        Ok(())
    }

    /// Runs `writes` if the conditions hold, else `reads`. It is an error if the lock is not held.
    pub(crate) async fn run(
        &self,
        connection: &Connection,
        mut conditions: Vec<Compare>,
        writes: Vec<TxnOp>,
        mut reads: Vec<TxnOp>,
    ) -> Result<PbTxnResponse> {
        let lock = self.lock()?;
        if let Some((key, lease)) = &lock {
            connection.require_one_cluster().await?;
            // Compare the key's lease, because the key alone could have been restored from a
            // backup.
            conditions.push(Compare::lease(key.as_slice(), CompareOp::Equal, *lease));
            reads.push(TxnOp::get(key.as_slice(), None));
        }
        let txn = Txn::new().when(conditions).and_then(writes).or_else(reads);
        let mut response = Box::pin(connection.txn(txn)).await?;
        if !response.succeeded
            && let Some((_, lease)) = lock
        {
            // Remove the read of the lock, because the caller expects only its own responses.
            let lock_key = response.responses.pop().and_then(key_of);
            if lock_key.is_none_or(|kv| kv.lease != lease) {
                return Err(self.no_longer_held());
            }
        }
        Ok(response)
    }

    /// Runs a transaction in such a way that neither branch takes effect without the lock.
    pub(crate) async fn run_request(
        &self,
        connection: &Connection,
        request: &TxnRequest,
    ) -> Result<PbTxnResponse> {
        let operations = |all: &[Operation]| all.iter().map(TxnOp::from).collect();
        let first_part = |reads| {
            let conditions = request.compares.iter().map(Compare::from).collect();
            self.run(connection, conditions, operations(&request.success), reads)
        };

        let is_read = |operation: &Operation| matches!(operation, Operation::Get(_));
        if !self.is_given() || request.failure.iter().all(is_read) {
            return first_part(operations(&request.failure)).await;
        }

        // Writes in the failure branch need their own fenced transaction, which requires the
        // compared keys to be unchanged.
        let keys = || request.compares.iter().map(|it| it.key.as_slice());
        for _ in 0..ATTEMPTS {
            let response = first_part(keys().map(|key| TxnOp::get(key, None)).collect()).await?;
            if response.succeeded {
                return Ok(response);
            }

            let unchanged = keys().zip(response.responses).map(|(key, read)| {
                let revision = key_of(read).map_or(0, |kv| kv.mod_revision);
                Compare::mod_revision(key, CompareOp::Equal, revision)
            });
            let writes = operations(&request.failure);
            let mut response =
                self.run(connection, unchanged.collect(), writes, Vec::new()).await?;
            if response.succeeded {
                // These writes are the request's failure branch, so report its conditions as unmet.
                response.succeeded = false;
                return Ok(response);
            }
        }

        let message =
            "nothing was changed: other clients keep writing the keys used in the conditions";
        Err(Error::failed(message).hint("run the same command again"))
    }

    /// The condition that the lock is held, for a transaction that the caller builds.
    pub(crate) fn condition(&self) -> Result<Option<kv::Compare>> {
        let lock = self.lock()?;
        Ok(lock.map(|(key, lease)| kv::Compare {
            key,
            operator: CompareOp::Equal,
            target: kv::CompareTarget::Lease(lease),
        }))
    }

    /// Fails if a lock is given, and is no longer held.
    pub(crate) async fn require_held(&self, connection: &Connection) -> Result<()> {
        if self.is_given() {
            self.run(connection, Vec::new(), Vec::new(), Vec::new()).await?;
        }
        Ok(())
    }

    /// The error for a transaction whose condition on the lock has failed.
    pub(crate) fn no_longer_held(&self) -> Error {
        let key = self.fence.as_ref().map(bytes_of).unwrap_or_default();
        not_held(&format!("the lock '{}' is no longer held", printable(&key)))
    }

    /// The key of the lock, and its lease.
    fn lock(&self) -> Result<Option<(Vec<u8>, i64)>> {
        let Some(key) = self.fence.as_ref().map(bytes_of) else {
            return Ok(None);
        };
        let lease = lease_of_key(&key)
            .ok_or_else(|| not_held(&format!("--fence {} is not a lock key", printable(&key))))?;
        Ok(Some((key, lease)))
    }
}

fn key_of(read: PbResponseOp) -> Option<PbKeyValue> {
    match read.response? {
        PbTxnOpResponse::ResponseRange(range) => range.kvs.into_iter().next(),
        _ => None,
    }
}

fn not_held(problem: &str) -> Error {
    Error::new(Kind::ConditionNotMet, format!("nothing was changed: {problem}"))
        .with_reason(Reason::LockNotHeld)
        .hint("a lock key has the form NAME/LEASE_ID; in the command that lock runs, use --fence \"$ETCD_LOCK_KEY\"")
}
