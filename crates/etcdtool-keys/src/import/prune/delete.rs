//! Deletes the stale keys, in the order that `undelete` recognizes as one deletion.

use std::sync::Arc;

use etcdtool_client::Result;
use etcdtool_client::base::Progress;
use etcdtool_client::kv::Pair;
use tokio_util::sync::CancellationToken;

use crate::KeyChange;
use crate::past::deletion::arrange_for_deletion;
use crate::undo::file::{UndoLog, Undoable};
use crate::write::decision::Decision;
use crate::write::line_writer::{LineChange, LineWriter};

/// Deletes the sorted `stale` keys, except those whose value has changed since. `writer` must not
/// have written yet, so that it finishes its first transaction before it sends the others.
pub(in crate::import) async fn delete(
    stale: Vec<KeyChange>,
    writer: &mut LineWriter<Undoable>,
    mut undo: Option<UndoLog>,
    stop: &CancellationToken,
    progress: &Progress,
) -> Result<()> {
    let stale: Vec<_> = stale.into_iter().map(Undoable::from).map(Arc::new).collect();
    let decide = |deletion: &Undoable, current: Option<Pair<'_>>| {
        let Some(current) = current else {
            return Ok(Decision::Equal);
        };
        if !deletion.new.as_ref().is_some_and(|found| found.equals(current)) {
            return Ok(Decision::Conflict);
        }
        if let Some(undo) = &mut undo {
            undo.add(deletion.key(), Some(current), None)?;
        }
        Ok(Decision::Write)
    };
    let mut selected = writer.select(&stale, decide).await?;
    if let Some(undo) = &mut undo {
        undo.sync()?;
    }
    progress.advance((stale.len() - selected.len()) as u64);

    arrange_for_deletion(&mut selected);
    let mut written = Ok(());
    for (deletion, revision) in selected {
        if written.is_err() || stop.is_cancelled() {
            break;
        }
        written = writer.write(&deletion, Some(revision)).await;
        progress.advance(1);
    }
    written.and(writer.finish().await)
}
