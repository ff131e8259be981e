//! Which records are written, and how.

use super::Feed;
use super::leases::LeaseMode;
use super::overridden::OverriddenRecords;
use crate::PrefixRewrite;
use crate::records::Record;
use crate::write::bulk::BulkOptions;
use crate::write::stats::LineProblem;

#[derive(Clone, Debug)]
pub struct ImportOptions {
    pub write_if: WriteIf,
    /// Only keys with this prefix are imported.
    pub prefix: Vec<u8>,
    /// The prefix to strip and the prefix to add. Every key must start with the prefix to strip.
    pub rewrite: PrefixRewrite,
    pub leases: LeaseMode,
    /// Whether to skip keys that have a lease in the file or in the cluster. Requires a `leases`
    /// mode that keeps the records' leases.
    pub skips_leased: bool,
    /// The cluster prefix to prune: keys below it that are not in the files are deleted.
    pub prune: Option<Vec<u8>>,
    /// The revision at which the user confirmed the overwrite. Keys written after it are conflicts.
    pub confirmed_at: Option<i64>,
    /// Whether all changes go into one transaction.
    pub is_atomic: bool,
    /// Whether only one record of each key counts.
    pub merges_duplicates: bool,
    /// The records that are skipped, because another one has the same key.
    pub overridden: OverriddenRecords,
    pub bulk: BulkOptions,
}

/// Which keys are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteIf {
    Always,
    /// Keys that don't exist.
    Absent,
    /// Keys that have not changed since the export.
    Unchanged,
    /// Keys that have another value or lease.
    Different,
}

impl ImportOptions {
    /// Whether the record is skipped for its own lease, whatever the cluster has.
    pub(super) fn skips(&self, record: &Record) -> bool {
        self.skips_leased && record.lease != 0
    }

    /// Whether keys with a lease in the cluster are protected from the feed's records without one.
    /// An export or a snapshot shows that a key had no lease, which other formats do not.
    pub(super) fn spares_leased(&self, feed: &Feed) -> bool {
        self.leases == LeaseMode::Live && !feed.has_whole_keys()
    }

    /// Returns the record with its new key. Its lease is still the one in the file.
    pub(super) fn apply(&self, mut record: Record) -> Result<Record, LineProblem> {
        let failed = |reason| Err(LineProblem::failed(record.line, &record.key, reason));
        if self.write_if == WriteIf::Unchanged && record.mod_revision == 0 {
            return failed("it has no mod_revision, which --if-unchanged needs");
        }
        if self.rewrite.is_empty() {
            return Ok(record);
        }
        if !record.key.starts_with(self.rewrite.from()) {
            return failed("its key does not begin with --strip-prefix");
        }
        let key = self.rewrite.apply(&record.key);
        if key.is_empty() {
            return failed("its key would be empty after --strip-prefix");
        }
        record.key = key;
        Ok(record)
    }
}
