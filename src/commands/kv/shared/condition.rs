//! Conditions on the key that a command writes.

use std::ffi::OsString;

use clap::Args;
use etcd_client::proto::{PbKeyValue, PbResponseHeader, PbTxnOpResponse};
use etcd_client::{Compare, TxnOp};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::printable;
use etcdtool_client::kv::{self, CompareOperator, CompareTarget};
use etcdtool_client::{Connection, Error, Result};

use super::fence::FenceOptions;
use crate::settings::context::Context;
use crate::settings::options::bytes_of;

#[derive(Args, Clone, Debug)]
pub struct ConditionOptions {
    /// Only if the key was last changed at REVISION
    #[arg(long, value_name = "REVISION", help_heading = "Conditions")]
    pub if_mod_rev: Option<i64>,
    /// Only if the key has the value VALUE
    #[arg(long, value_name = "VALUE", help_heading = "Conditions")]
    pub if_value: Option<OsString>,
    #[command(flatten)]
    pub fence: FenceOptions,
}

impl ConditionOptions {
    pub(crate) fn compares(&self, key: &[u8]) -> Vec<kv::Compare> {
        let mut compares = Vec::new();
        if let Some(revision) = self.if_mod_rev {
            compares.push(equal(key, CompareTarget::ModRevision(revision)));
        }
        if let Some(value) = &self.if_value {
            compares.push(equal(key, CompareTarget::Value(bytes_of(value))));
        }
        compares
    }

    /// Fails as the write would if a condition does not hold. `done` is the verb for the error
    /// message, such as "deleted".
    pub(crate) async fn check(&self, key: &[u8], done: &str, cx: &Context) -> Result<()> {
        let conditions = self.compares(key);
        if conditions.is_empty() && !self.fence.is_given() {
            return Ok(());
        }
        let checked = run_if(&cx.connection(), &self.fence, key, &conditions, None).await?;
        let result = checked.result.map(drop);
        result.map_err(|present| not_met(key, present.as_ref(), done))
    }
}

pub(crate) fn equal(key: &[u8], target: CompareTarget) -> kv::Compare {
    kv::Compare { key: key.to_vec(), operator: CompareOperator::Equal, target }
}

/// The result of an operation under conditions.
pub(crate) struct Conditional {
    pub(crate) header: Option<PbResponseHeader>,
    /// The response to the operation, or the current state of the key if a condition was not met.
    pub(crate) result: std::result::Result<Option<PbTxnOpResponse>, Option<Present>>,
}

/// A key as it was when a condition did not hold.
pub(crate) struct Present {
    pub(crate) kv: PbKeyValue,
    /// Whether a condition expects another value.
    has_other_value: bool,
    /// Whether a condition expects the key to be absent.
    must_be_absent: bool,
}

impl Present {
    pub(crate) fn new(kv: PbKeyValue, conditions: &[kv::Compare]) -> Self {
        let has_other_value = conditions
            .iter()
            .any(|it| matches!(&it.target, CompareTarget::Value(value) if *value != kv.value));
        let must_be_absent = conditions.iter().any(|it| {
            matches!(it.target, CompareTarget::CreateRevision(0) | CompareTarget::ModRevision(0))
        });
        Self { kv, has_other_value, must_be_absent }
    }
}

/// Runs the operation if the conditions hold, else reads the key, in one transaction.
pub(crate) async fn run_if(
    connection: &Connection,
    fence: &FenceOptions,
    key: &[u8],
    conditions: &[kv::Compare],
    operation: impl Into<Option<TxnOp>>,
) -> Result<Conditional> {
    // Read the key only if there are conditions, so that the user otherwise needs no read
    // permission.
    let reads = if conditions.is_empty() { Vec::new() } else { vec![TxnOp::get(key, None)] };
    let compares = conditions.iter().map(Compare::from).collect();
    let operation: Option<TxnOp> = operation.into();
    let writes = operation.into_iter().collect();
    let answer = fence.run(connection, compares, writes, reads).await?;
    let inner = answer.responses.into_iter().next();
    let result = match inner.and_then(|operation| operation.response) {
        Some(PbTxnOpResponse::ResponseRange(range)) => {
            Err(range.kvs.into_iter().next().map(|kv| Present::new(kv, conditions)))
        }
        response => Ok(response),
    };
    let header = answer.header;
    Ok(Conditional { header, result })
}

/// The error for a failed condition. `done` is the verb for the message, such as "written".
pub(crate) fn not_met(key: &[u8], present: Option<&Present>, done: &str) -> Error {
    let key = printable(key);
    let why = match present {
        Some(Present { kv, has_other_value, .. }) => {
            let state = if *has_other_value { "has a different value" } else { "exists" };
            format!("'{key}' {state}, last written at revision {}", kv.mod_revision)
        }
        None => format!("'{key}' doesn't exist"),
    };
    let message = format!("not {done}, because the condition did not hold: {why}");
    let exists = present.is_some_and(|it| it.must_be_absent);
    let reason = if exists { Reason::AlreadyExists } else { Reason::ComparisonFailed };
    Error::new(Kind::ConditionNotMet, message).with_reason(reason)
}
