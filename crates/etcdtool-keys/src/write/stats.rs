//! Counts the results of an import, and keeps its first problems.

use std::sync::Arc;

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::shortened;
use etcdtool_client::kv::{Pair, Write};

use super::decision::{Decision, LeaseProblem};
use crate::records::RecordError;
use crate::write::expiry::RENAMED_WITH_LEASE;
use crate::{CountedKeys, PrefixUse, Revisions, WriteChecksum};

/// The maximum number of problems that are kept.
const MAX_PROBLEMS: usize = 20;

/// The number of lines by result.
#[derive(Clone, Debug, Default)]
pub struct ImportStats {
    pub written: u64,
    /// How many of the `written` keys were deletions, because the key did not exist in the restored
    /// state.
    pub deleted: u64,
    /// Keys that had the right value and lease already.
    pub equal: u64,
    /// The equal keys that this import may have written, in a transaction whose response was
    /// lost.
    pub perhaps_written: u64,
    /// Records that the options leave out, because the key exists, has a lease, or is overridden by
    /// a later record.
    pub skipped: u64,
    /// Keys that another client has changed.
    pub conflicts: u64,
    pub failed: u64,
    /// The failed lines for which the user has no permission.
    pub denied: u64,
    /// Whether such a line has a lease, whose other keys can be the cause.
    pub has_denied_lease: bool,
    /// The failed lines whose lease does not exist.
    pub without_lease: u64,
    /// The written keys that have a lease.
    pub with_lease: u64,
    /// The skipped keys that no option has selected, by the reason.
    pub leased: LeasedKeys,
    /// The keys that have lost their lease.
    pub removed_leases: CountedKeys,
    /// Whether more keys may have lost their lease, because a read failed.
    pub has_unchecked_leases: bool,
    /// The keys in the files that lack the selected prefix.
    pub left_out: CountedKeys,
    /// The number of keys in the files that have the selected prefix.
    pub selected: u64,
    pub prefix_use: PrefixUse,
    /// The revisions of the writes.
    pub revisions: Revisions,
    /// The checksum of the writes in `revisions`. Computed only for `--prune`.
    pub checksum: Option<WriteChecksum>,
    /// Whether a response was lost, so that `revisions` may be incomplete.
    pub has_unknown_revisions: bool,
    /// The revision of the first write; 0 if there was none.
    pub first_revision: i64,
    pub last_revision: i64,
    problems: Vec<LineProblem>,
    /// The current file, if there are several.
    file: Option<Arc<str>>,
}

/// The keys that an import leaves out by default, because they would otherwise never expire.
#[derive(Clone, Debug, Default)]
pub struct LeasedKeys {
    /// Their lease is known to have ended, so they would be gone by now.
    pub ended: CountedKeys,
    /// Their lease is not in this cluster, and may still be alive in another one.
    pub foreign: CountedKeys,
    /// They have a lease in the cluster, and the file has another value without a lease.
    pub held: CountedKeys,
    /// They would join their live lease under another name, which can lock its owner out.
    pub renamed: CountedKeys,
}

impl LeasedKeys {
    /// Describes the keys that are left out although their lease may be alive.
    pub fn reasons(&self) -> Vec<String> {
        let Self { foreign, held, renamed, .. } = self;
        let mut reasons = Vec::new();
        if foreign.count > 0 {
            reasons.push(format!("{foreign} whose lease was not found in this cluster"));
        }
        if held.count > 0 {
            reasons.push(format!("{held} with a lease in the cluster, but none in the file"));
        }
        if renamed.count > 0 {
            reasons.push(format!("{renamed} {RENAMED_WITH_LEASE}"));
        }
        reasons
    }

    /// The error about these keys. Its hint names the flags that decide what happens to them.
    pub fn error(&self, message: String) -> Error {
        let mut choices = "--skip-leased to skip all keys with a lease".to_owned();
        if self.foreign.count + self.renamed.count > 0 {
            choices += ", --leases new --lease-ttl TTL to give them new leases";
        }
        if self.renamed.count > 0 {
            choices += ", --leases keep to share the lease anyway";
        }
        let reason = (self.held.count + self.renamed.count == 0).then_some(Reason::LeaseNotFound);
        Error::new(Kind::ConditionNotMet, message).with_reason(reason).hint(format!(
            "add {choices}, or --leases drop to write them so that they never expire"
        ))
    }
}

/// Why a line was not written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineProblem {
    /// Set if there are several files.
    pub file: Option<Arc<str>>,
    /// The line number, starting at 1; 0 if there is no file.
    pub line: u64,
    /// Empty if the key could not be read.
    pub key: Vec<u8>,
    pub kind: ProblemKind,
    pub reason: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProblemKind {
    Failed,
    /// Another client has changed the key.
    Conflict,
}

impl LineProblem {
    pub(crate) fn failed(line: u64, key: &[u8], reason: impl Into<String>) -> Self {
        Self {
            file: None,
            line,
            key: key.to_vec(),
            kind: ProblemKind::Failed,
            reason: shortened(reason.into()),
        }
    }

    /// A conflict: another client has changed the key.
    pub(crate) fn changed(line: u64, key: &[u8], current: Option<Pair<'_>>) -> Self {
        let reason = match current {
            Some(current) => format!("it was changed at revision {}", current.mod_revision),
            None => "it was deleted, or its lease has expired".to_owned(),
        };
        Self { kind: ProblemKind::Conflict, ..Self::failed(line, key, reason) }
    }
}

impl From<&RecordError> for LineProblem {
    fn from(error: &RecordError) -> Self {
        let message = error.to_string();
        let line_prefix = format!("line {}: ", error.line);
        let reason = message.trim_prefix(&line_prefix);
        Self::failed(error.line, b"", reason)
    }
}

impl ImportStats {
    pub(crate) fn begin_file(&mut self, file: Option<Arc<str>>) {
        self.file = file;
    }

    /// Whether the decision is to write. Otherwise, counts it.
    pub(crate) fn is_write(
        &mut self,
        decision: Decision,
        line: u64,
        key: &[u8],
        current: Option<Pair<'_>>,
    ) -> bool {
        match decision {
            Decision::Write => return true,
            Decision::Equal => self.equal += 1,
            Decision::Skip => self.skipped += 1,
            Decision::LeftOut(problem) => self.leave_out(key, problem),
            Decision::Conflict => self.add_problem(LineProblem::changed(line, key, current)),
        }
        false
    }

    pub(crate) fn leave_out(&mut self, key: &[u8], problem: LeaseProblem) {
        self.skipped += 1;
        match problem {
            LeaseProblem::Ended => self.leased.ended.add(key),
            LeaseProblem::Foreign => self.leased.foreign.add(key),
            LeaseProblem::Renamed => self.leased.renamed.add(key),
            LeaseProblem::Held => self.leased.held.add(key),
        }
    }

    pub(crate) fn add_written(&mut self, revision: i64, write: &Write<'_>) {
        let value = match *write {
            Write::Put { value, .. } => Some(value),
            Write::Delete { .. } => None,
        };
        self.written += 1;
        self.with_lease += u64::from(matches!(write, Write::Put { lease, .. } if *lease != 0));
        self.deleted += u64::from(value.is_none());
        if let Some(checksum) = &mut self.checksum {
            checksum.add(revision, write.key(), value);
        }
        self.revisions.add(revision);
        if self.first_revision == 0 || revision < self.first_revision {
            self.first_revision = revision;
        }
        self.last_revision = self.last_revision.max(revision);
    }

    pub(crate) fn add_problem(&mut self, mut problem: LineProblem) {
        match problem.kind {
            ProblemKind::Failed => self.failed += 1,
            ProblemKind::Conflict => self.conflicts += 1,
        }
        if self.problems.len() < MAX_PROBLEMS {
            problem.file.clone_from(&self.file);
            self.problems.push(problem);
        }
    }

    /// Whether `--prune` may delete keys. It may not if a key was left unwritten, because that key
    /// can be the replacement for a stale one.
    pub fn allows_pruning(&self) -> bool {
        self.failed + self.conflicts == 0 && self.leased.reasons().is_empty()
    }

    /// The first problems, in the order of the files and their lines.
    pub fn problems(&self) -> Vec<&LineProblem> {
        let mut problems: Vec<_> = self.problems.iter().collect();
        // Each file's problems are adjacent but unsorted, so sort within each file.
        for of_file in problems.chunk_by_mut(|a, b| a.file == b.file) {
            of_file.sort_by_key(|problem| problem.line);
        }
        problems
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_problems_are_kept_in_the_order_of_files_and_lines() {
        let mut stats = ImportStats::default();
        for file in ["b", "a"] {
            stats.begin_file(Some(file.into()));
            for line in [3, 1] {
                stats.add_problem(LineProblem::failed(line, b"a", "why"));
            }
        }
        let problems = stats.problems().into_iter();
        let places: Vec<_> = problems.map(|it| (it.file.as_deref(), it.line)).collect();
        let expected = [("b", 1), ("b", 3), ("a", 1), ("a", 3)];
        assert_eq!(places, expected.map(|(file, line)| (Some(file), line)));
        (0..100).for_each(|_| stats.add_problem(LineProblem::changed(1, b"a", None)));
        assert_eq!((stats.failed, stats.conflicts), (4, 100));
        assert_eq!(stats.problems().len(), MAX_PROBLEMS);
    }
}
