//! Verifies the result of a replay against the member's database.

use std::sync::Arc;

use etcd_files::MappedFile;
use etcdtool_client::Result;
use etcdtool_keys::past::wal::continuation::{Comparison, Position};
use etcdtool_keys::past::wal::proof::{Proof, ReplayFacts};

use super::etcd::{Replayed, Replayer};

/// Fails if the replay differs from the member, or if the backup has another timeline than the log.
pub(super) async fn verify(
    replayer: &Replayer<'_>,
    result: &Replayed,
    file: &Arc<MappedFile>,
    backup: &Position,
    is_chosen_by_revision: bool,
) -> Result<Proof> {
    let log = replayer.log;
    let mut facts = ReplayFacts {
        revision: result.revision,
        is_chosen_by_revision,
        at_revision: log.compare(&result.file),
        missing_evidence: None,
        later: None,
    };

    if facts.needs_log_evidence() {
        facts.missing_evidence = log.missing_evidence((file, backup), &result.file)?;
    }
    if facts.needs_later_replay() {
        facts.later = compare_later(replayer, result).await;
    }

    facts.verdict().map_err(|it| log.difference(it.revision, backup, it.can_end_before))
}

/// Replays a copy of the result up to the member's last entry, and compares it with the member's
/// database. Returns `None` if there is no such database, or if it has no later entries.
async fn compare_later(replayer: &Replayer<'_>, result: &Replayed) -> Option<Comparison> {
    let log = replayer.log;
    let index = log.member_index().filter(|it| *it > result.index)?;
    let later = match replayer.run(&result.file, index).await {
        Ok(later) => log.compare(&later.file),
        Err(error) => Comparison::Incomplete(format!(
            "replaying up to entry {index} failed: {}",
            error.reason()
        )),
    };
    Some(later)
}
