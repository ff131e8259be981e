//! A key write as recorded in a write-ahead log.

use etcd_files::model::{Change, Keys, Reason, Truth, Verdict};
use schemars::JsonSchema;
use serde::Serialize;

/// A write that was requested.
#[derive(Clone, Copy)]
pub struct LoggedWrite<'a> {
    pub index: u64,
    /// The user who sent the request; empty if there was none.
    pub user: &'a [u8],
    pub key: &'a [u8],
    pub change: Change<'a>,
    /// The known keys in the selected range that this write changes if it is applied.
    pub keys: &'a [&'a [u8]],
    pub verdict: Verdict,
    /// The revision that this write created, if known.
    pub revision: Option<i64>,
    /// The state of all keys before this write's entry.
    pub before: &'a Keys,
}

/// Whether etcd has applied a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum WriteOutcome {
    /// It was applied.
    Applied,
    /// The log does not decide it. The write is assumed to be applied.
    ProbablyApplied,
    /// The log does not decide it. The write is assumed not to be applied.
    ProbablyNotApplied,
    /// It was not applied.
    NotApplied,
}

/// Why a write was not applied, or may not have been.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Doubt {
    /// It depends on a lease that may have ended before.
    Lease,
    /// It depends on a condition that probably held.
    Condition,
    /// Its user may have lacked the permission.
    Permission,
    /// Its entry is not known to be committed.
    Uncommitted,
    /// It is for the case that a condition fails.
    Otherwise,
    /// Its condition contradicts an earlier write.
    Conflict,
    /// An alarm was active.
    Alarm,
}

impl<'a> LoggedWrite<'a> {
    /// Whether the write was applied, or is assumed to be.
    pub fn is_likely(&self) -> bool {
        self.verdict.applied.is_likely()
    }

    pub fn outcome(&self) -> WriteOutcome {
        match self.verdict.applied {
            Truth::Yes => WriteOutcome::Applied,
            Truth::Likely => WriteOutcome::ProbablyApplied,
            Truth::Unlikely => WriteOutcome::ProbablyNotApplied,
            Truth::No => WriteOutcome::NotApplied,
        }
    }

    pub fn doubt(&self) -> Option<Doubt> {
        Some(match self.verdict.reason? {
            Reason::Condition | Reason::Otherwise if self.is_likely() => Doubt::Condition,
            Reason::Condition => Doubt::Conflict,
            Reason::Otherwise => Doubt::Otherwise,
            Reason::Lease => Doubt::Lease,
            Reason::Permission => Doubt::Permission,
            Reason::Uncommitted => Doubt::Uncommitted,
            Reason::Alarm => Doubt::Alarm,
        })
    }

    /// Describes a doubtful or failed outcome. `None` if the write was certainly applied.
    pub fn describe(&self) -> Option<String> {
        let (doubt, blocker) = match self.verdict.reason? {
            Reason::Lease => ("if its lease existed", "no such lease"),
            Reason::Condition => ("if its condition held", "conflict"),
            Reason::Otherwise => ("if a condition failed", "no condition failed"),
            Reason::Permission => ("if the user had permission", "no permission"),
            Reason::Uncommitted => ("not known to be committed", "not committed"),
            Reason::Alarm => ("if no alarm was active", "alarm"),
        };
        Some(match self.verdict.applied {
            Truth::Yes | Truth::Likely => doubt.to_owned(),
            Truth::Unlikely => format!("probably not applied: {blocker}"),
            Truth::No => format!("not applied: {blocker}"),
        })
    }

    /// The value of a put. `None` for deletions, and for puts that keep the existing value.
    pub fn value(&self) -> Option<&'a [u8]> {
        match self.change {
            Change::Put { value, .. } => value,
            Change::Delete { .. } | Change::Revoke { .. } => None,
        }
    }

    /// Whether this write deleted, or probably deleted, at least one of its `keys`.
    pub fn deletes_key(&self) -> bool {
        let exists = |key: &&[u8]| self.before.exists(key).is_likely();
        self.is_likely()
            && !matches!(self.change, Change::Put { .. })
            && self.keys.iter().any(exists)
    }
}
