//! Asks before existing keys are overwritten.

use std::collections::BTreeSet;

use super::ImportArgs;
use super::dry_run::preview;
use super::source::{Source, total_keys};
use crate::base::counted;
use crate::base::error::Result;
use crate::client::request::KeyRange;
use crate::client::watcher;
use crate::commands::kv::shared::kubernetes;
use crate::keys::bulk::Stop;
use crate::keys::diff::KeyDifference;
use crate::keys::import::{ImportOptions, Inspected, WriteIf};
use crate::keys::kubernetes::has_objects;
use crate::settings::context::Context;

/// Asks on a terminal before it overwrites more than one key, and returns the revision at that time. Elsewhere it only warns
/// about Kubernetes objects.
pub(super) async fn confirm(
    args: &ImportArgs,
    plan: &ImportOptions,
    sources: &[Source],
    inspected: &[Inspected],
    cx: &Context,
    stop: &Stop,
) -> Result<Option<i64>> {
    if plan.write_if == WriteIf::Absent {
        return Ok(None);
    }
    let asks = cx.must_ask(args.guard);
    let total = total_keys(sources, inspected);
    if total.is_none() {
        // A stream can be read only once.
        if asks {
            cx.agree("Overwrite the keys that exist?")?;
        }
        return Ok(None);
    }
    if !asks && !may_break_objects(inspected, cx).await? {
        return Ok(None);
    }
    let (preview, _) = preview(args, plan, sources, total, cx, stop).await?;
    kubernetes::warn(&preview.broken_objects, cx);
    let changed = preview.changed;
    let must_ask = asks && (changed > 1 || preview.broken_objects.count() > 0);
    let Some(first) = preview.first_changes.first().filter(|_| must_ask) else {
        return Ok(None);
    };
    let key = KeyRange::single(first.key());
    let now = watcher::now(&cx.endless_connection().with_command_timeout(), &key).await?;
    let keys = preview.first_changes.iter().map(KeyDifference::key);
    let total = usize::try_from(changed).unwrap_or(usize::MAX);
    cx.reporter().some_keys(keys, total);
    cx.agree(&format!("Overwrite {}?", counted(changed, "key", "keys")))?;
    Ok(Some(now.revision))
}

/// Whether Kubernetes has keys in the folders to which other data is written.
async fn may_break_objects(inspected: &[Inspected], cx: &Context) -> Result<bool> {
    let folders = inspected.iter().flat_map(|file| &file.suspicious_folders);
    for folder in BTreeSet::from_iter(folders) {
        // Without permission to read them, nothing is known about the keys.
        if has_objects(&cx.endless_connection(), folder)
            .await
            .unwrap_or(false)
        {
            return Ok(true);
        }
    }
    Ok(false)
}
