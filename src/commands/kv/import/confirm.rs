//! Asks before existing keys are overwritten or deleted.

use std::collections::BTreeSet;

use etcdtool_client::Result;
use etcdtool_client::base::{MAX_LISTED_KEYS, counted};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch;
use etcdtool_keys::bulk::Stop;
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::import::{ImportOptions, ImportPreview, Inspected, WriteIf};
use etcdtool_keys::kubernetes::has_objects;

use super::ImportArgs;
use super::dry_run::{announce, preview};
use super::prepare::Prepared;
use super::source::{ImportSource, total_keys};
use crate::commands::kv::shared::kubernetes;
use crate::settings::context::Context;

/// On a terminal, asks before the import overwrites more than one key, deletes a key or removes a
/// lease, and returns the revision at the time of the prompt (`None` for a stream). Without a
/// terminal or with `--yes`, only refuses to break Kubernetes objects.
pub(super) async fn confirm(
    args: &ImportArgs,
    plan: &ImportOptions,
    sources: &[ImportSource],
    Prepared { inspected, stale, .. }: &Prepared,
    cx: &Context,
    stop: &Stop,
) -> Result<Option<i64>> {
    if plan.write_if == WriteIf::Absent {
        return Ok(None);
    }

    if sources.iter().any(|source| source.is_stdin() && source.is_stream()) {
        cx.expect_input();
    }
    let asks = cx.must_ask(args.guard);
    let total = total_keys(sources, inspected);
    if total.is_none() {
        // A stream can be read only once, so ask without a preview.
        if asks {
            cx.agree("Overwrite the keys that exist?")?;
        }
        return Ok(None);
    }
    if !asks && !may_break_objects(inspected, cx).await {
        return Ok(None);
    }

    let (preview, _) = preview(args, plan, sources, total, cx, stop).await?;
    kubernetes::refuse(&preview.broken_objects, args.force, cx)?;
    ask(args, plan, &preview, stale, cx).await
}

/// Prompts if the preview calls for it, and returns the revision at the time of the prompt.
pub(super) async fn ask(
    args: &ImportArgs,
    plan: &ImportOptions,
    preview: &ImportPreview,
    stale: &[KeyDifference],
    cx: &Context,
) -> Result<Option<i64>> {
    let changed = preview.changed;
    let is_harmful = preview.broken_objects.count() > 0 || preview.lease_changes.removed.count > 0;
    let must_ask = cx.must_ask(args.guard) && (changed > 1 || is_harmful || !stale.is_empty());
    if !must_ask {
        return Ok(None);
    }
    let Some(first) = preview.first_changes.first().or(stale.first()) else {
        return Ok(None);
    };

    announce(args, plan, preview, cx).await;
    let key = KeyRange::single(first.key());
    let now = watch::now(&cx.endless_connection().with_command_timeout(), &key).await?;

    let overwritten = counted(changed, "key", "keys");
    let list = |sign: &[u8], keys: &[KeyDifference], total: usize| {
        let lines: Vec<_> =
            keys.iter().take(MAX_LISTED_KEYS).map(|it| [sign, it.key()].concat()).collect();
        cx.reporter().some_keys(lines.iter().map(Vec::as_slice), total);
    };
    let changed_count = usize::try_from(changed).unwrap_or(usize::MAX);
    if stale.is_empty() {
        list(b"", &preview.first_changes, changed_count);
        cx.agree(&format!("Overwrite {overwritten}?"))?;
    } else {
        list(b"~ ", &preview.first_changes, changed_count);
        list(b"- ", stale, stale.len());
        let deleted = stale.len();
        cx.agree(&format!("Overwrite {overwritten} and delete {deleted}?"))?;
    }
    Ok(Some(now.revision))
}

/// Whether the import writes non-Kubernetes data into a folder that holds Kubernetes objects.
async fn may_break_objects(inspected: &[Inspected], cx: &Context) -> bool {
    let folders: BTreeSet<_> = inspected.iter().flat_map(|file| &file.suspicious_folders).collect();
    for folder in folders {
        match has_objects(&cx.endless_connection(), folder).await {
            Ok(true) => return true,
            Ok(false) => {}
            Err(error) => {
                let whether = "the import replaces Kubernetes objects with other data";
                cx.reporter().warn_of_failed_check(whether, &error);
            }
        }
    }
    false
}
