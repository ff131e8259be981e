//! Verifies the result of a replay against the member's database.

use std::sync::Arc;

use etcd_files::MappedFile;
use etcdtool_client::Result;
use etcdtool_keys::past::wal::continuation::{Comparison, Position};

use super::etcd::{Replayed, Replayer};

/// The evidence for a result.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Proof {
    /// The member has the same keys at the revision of the result.
    AtRevision,
    /// Replaying a copy of the result further gave the member's keys at a later revision.
    Later,
    /// There is no proof, for this reason.
    Missing(String),
}

/// Fails if the replay differs from the member, or if the backup has another timeline than the log.
///
/// A compaction may have removed the result's revision from the member. So a scratch copy of the
/// result is replayed up to the member's last entry, and must match the member's revision and keys.
/// That misses keys that were overwritten in between, so the log must confirm any of those that
/// came from the backup.
pub(super) async fn verify(
    replayer: &Replayer<'_>,
    result: &Replayed,
    file: &Arc<MappedFile>,
    backup: &Position,
    is_chosen_by_revision: bool,
) -> Result<Proof> {
    let log = replayer.log;
    let unproven = match log.compare(&result.file) {
        Comparison::Differs(revision) => return Err(log.difference(revision, backup, true)),
        Comparison::Equal if is_chosen_by_revision => return Ok(Proof::AtRevision),
        // Keep checking, because the result may still lack the changes of its last entries.
        Comparison::Equal => None,
        Comparison::Incomplete(reason) => Some(reason),
    };

    let is_equal = unproven.is_none();
    let doubt = if is_equal { None } else { log.missing_evidence((file, backup), &result.file)? };
    let Some(index) = log.member_index().filter(|it| *it > result.index) else {
        return Ok(unproven.map_or(Proof::AtRevision, Proof::Missing));
    };

    let later = match replayer.run(&result.file, index).await {
        Ok(later) => log.compare(&later.file),
        Err(error) => {
            Comparison::Incomplete(format!("going on to entry {index} failed: {}", error.reason()))
        }
    };
    match later {
        Comparison::Equal | Comparison::Incomplete(_) if is_equal => Ok(Proof::AtRevision),
        Comparison::Equal => Ok(doubt.map_or(Proof::Later, |doubt| {
            Proof::Missing(format!("the member has compacted its revision, and {doubt}"))
        })),
        Comparison::Differs(revision) if is_equal && revision - 1 > result.revision => {
            Ok(Proof::AtRevision)
        }
        Comparison::Differs(revision) => Err(log.difference(revision, backup, is_equal)),
        Comparison::Incomplete(reason) => Ok(Proof::Missing(reason)),
    }
}
