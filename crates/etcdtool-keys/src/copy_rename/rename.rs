//! Renames all keys in one transaction.

use std::collections::HashMap;

use etcdtool_client::base::Progress;
use etcdtool_client::kv::{Batch, BatchAnswer};
use etcdtool_client::{CallError, Connection, Result};

use super::{CopyRequest, CopyStats, KeyCopies, KeyCopy, TargetState};
use crate::at_revision;

/// The maximum number of keys in a transaction, and the maximum size of their keys and values.
const MAX_KEYS: usize = 20_000;
const MAX_BYTES: usize = 32 << 20;
/// The maximum number of keys that are kept as examples.
const EXAMPLES: usize = 10;

/// What a rename would do.
#[derive(Debug, Default)]
pub struct RenamePreview {
    pub revision: i64,
    pub stats: CopyStats,
    /// None if the keys do not fit into one transaction.
    pub copies: Option<Vec<KeyCopy>>,
    pub first_keys: Vec<Vec<u8>>,
    /// The first new names that exist already.
    pub first_existing: Vec<Vec<u8>>,
}

pub async fn preview_rename(request: &CopyRequest, progress: &Progress) -> Result<RenamePreview> {
    let mut copies = KeyCopies::start(request).await?;
    let mut preview = RenamePreview {
        revision: copies.source.revision(),
        copies: Some(Vec::new()),
        ..RenamePreview::default()
    };
    let mut bytes = 0;
    while let Some(copy) = copies.next().await? {
        progress.advance(1);
        preview.stats.add_planned(&copy);
        if preview.first_keys.len() < EXAMPLES {
            preview.first_keys.push(copy.kv.key.clone());
        }
        if copy.state != TargetState::Absent && preview.first_existing.len() < EXAMPLES {
            preview.first_existing.push(copy.new_key.clone());
        }
        bytes += copy.kv.key.len() + copy.kv.value.len() + copy.new_key.len();
        if let Some(copies) = &mut preview.copies {
            copies.push(copy);
        }
        let copies = &mut preview.copies;
        copies.take_if(|copies| copies.len() > MAX_KEYS || bytes > MAX_BYTES);
    }
    preview.stats.broken_objects = copies.broken_objects;
    Ok(preview)
}

/// Whether no key at a new name has been written or deleted since `earlier` was read.
pub async fn are_targets_unchanged(request: &CopyRequest, earlier: &[KeyCopy]) -> Result<bool> {
    let revisions: HashMap<_, _> =
        earlier.iter().map(|copy| (&copy.new_key, copy.target_revision)).collect();
    let mut copies = KeyCopies::start(request).await?;
    while let Some(copy) = copies.next().await? {
        if revisions.get(&copy.new_key).is_some_and(|revision| *revision != copy.target_revision) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Renames the keys if none has changed since it was read, and with `checks_targets` only if no key
/// at a new name has been written or deleted since then.
pub async fn rename_atomically(
    connection: &Connection,
    copies: &[KeyCopy],
    checks_targets: bool,
) -> std::result::Result<BatchAnswer, CallError> {
    let batch = batch(copies, checks_targets);
    connection.write_atomically(&batch).await
}

/// Asks the servers to check the transaction of [`rename_atomically`] without applying it.
pub async fn check_rename(
    connection: &Connection,
    copies: &[KeyCopy],
    checks_targets: bool,
) -> std::result::Result<(), CallError> {
    let Some(first) = copies.first() else {
        return Ok(());
    };
    let batch = batch(copies, checks_targets);
    connection.check_atomically(&batch, &first.kv.key).await
}

fn batch(copies: &[KeyCopy], checks_targets: bool) -> Batch {
    let conditions = copies.iter().flat_map(|copy| {
        let target = checks_targets.then(|| at_revision(&copy.new_key, copy.target_revision));
        [copy.is_unchanged()].into_iter().chain(target)
    });
    let mut batch = Batch::guarded(&conditions.collect::<Vec<_>>());
    for copy in copies {
        batch.add(&[], &[copy.put(), copy.delete()]);
    }
    batch
}
