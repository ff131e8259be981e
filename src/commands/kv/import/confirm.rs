//! Asks before existing keys are overwritten or deleted.

use etcdtool_client::Result;
use etcdtool_client::base::{MAX_LISTED_KEYS, counted};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch;
use etcdtool_keys::KeyChange;
use etcdtool_keys::import::{ImportOptions, ImportPreview, WriteIf};

use super::ImportArgs;
use super::dry_run::announce;
use super::source::ImportSource;
use crate::settings::context::Context;

/// On a terminal, asks before the import overwrites more than one key, deletes a key or removes a
/// lease, and returns the revision at the time of the prompt (`None` for a stream).
pub(super) async fn confirm(
    args: &ImportArgs,
    options: &ImportOptions,
    sources: &[ImportSource],
    preview: Option<&ImportPreview>,
    stale: &[KeyChange],
    cx: &Context,
) -> Result<Option<i64>> {
    if options.write_if == WriteIf::Absent {
        return Ok(None);
    }
    if sources.iter().any(|source| source.is_stdin() && source.is_stream()) {
        cx.expect_input();
    }
    let Some(preview) = preview else {
        // A stream can be read only once, so ask without a preview.
        if cx.must_ask(args.guard) {
            cx.agree("Overwrite existing keys?")?;
        }
        return Ok(None);
    };

    let changed = preview.changed;
    let is_harmful = preview.broken_objects.count() > 0 || preview.lease_changes.removed.count > 0;
    let must_ask = cx.must_ask(args.guard) && (changed > 1 || is_harmful || !stale.is_empty());
    if !must_ask {
        return Ok(None);
    }
    let Some(first) = preview.first_changes.first().or(stale.first()) else {
        return Ok(None);
    };

    announce(args, options, preview, cx);
    let key = KeyRange::single(first.key());
    let now = watch::now(&cx.endless_connection().with_command_timeout(), &key).await?;

    let overwritten = counted(changed, "key", "keys");
    let list = |sign: &[u8], keys: &[KeyChange], total: usize| {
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
