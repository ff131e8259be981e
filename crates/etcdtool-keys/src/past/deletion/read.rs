//! Reads just enough history to find the last deletion.

use etcdtool_client::base::Progress;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{self, DELETE};
use etcdtool_client::{Connection, Result};

use super::{Deleted, LastDeletion, find};
use crate::past::history::History;

/// How many recent revisions to search first, and the factor for each wider search. The member has
/// to read every one of them.
const FIRST_WINDOW: i64 = 900;
const WINDOW_GROWTH: i64 = 16;

/// Finds the last deletion in the range. Deletions of leased keys are ignored, unless the range is
/// a single key.
pub async fn last_deletion(
    cluster: &Connection,
    range: &KeyRange,
    progress: &Progress,
) -> Result<LastDeletion> {
    let now = watch::now(&cluster.with_command_timeout(), range).await?.revision;
    let mut window = FIRST_WINDOW;
    loop {
        let start = now - window;
        let mut history = History::uncompacted(cluster.clone(), range.clone(), start).await?;
        let deletions = read_deletions(&mut history, range, progress).await?;
        let (found, depends_on) = find(deletions, history.compact_revision());
        if start <= 1 || history.compact_revision() > 0 || depends_on >= start {
            return Ok(found);
        }
        window = window.saturating_mul(WINDOW_GROWTH);
    }
}

async fn read_deletions(
    history: &mut History,
    range: &KeyRange,
    progress: &Progress,
) -> Result<Vec<Deleted>> {
    let mut deletions: Vec<Deleted> = Vec::new();
    while let Some(events) = history.next().await? {
        progress.advance(events.len() as u64);
        for event in events {
            if event.r#type != DELETE {
                continue;
            }
            let Some(kv) = event.kv else {
                continue;
            };

            let created = event.prev_kv.as_ref().map_or(0, |old| old.create_revision);
            let is_deliberate = range.is_single() || event.prev_kv.is_none_or(|old| old.lease == 0);
            match deletions.last_mut() {
                Some(last) if last.revision == kv.mod_revision => {
                    last.keys.push(kv.key.to_vec());
                    last.is_deliberate |= is_deliberate;
                    last.last_created = last.last_created.max(created);
                }
                _ => deletions.push(Deleted {
                    revision: kv.mod_revision,
                    keys: vec![kv.key.to_vec()],
                    is_deliberate,
                    last_created: created,
                }),
            }
        }
    }

    // Skip a deletion at the compacted revision, because its keys can no longer be read.
    deletions.retain(|it| it.revision > history.compact_revision());
    Ok(deletions)
}
