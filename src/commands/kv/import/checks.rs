//! The checks that need the cluster's keys. A preview and its run pass the same list.

use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::{Error, Result};
use etcdtool_keys::import::prune::plan::check_limit;

use super::ImportArgs;
use super::atomic::Atomic;
use super::compare::Preview;
use super::prepare::Prepared;
use super::source::ImportSource;
use crate::commands::kv::shared::import_report::report_problems;
use crate::commands::kv::shared::{expiry, kubernetes};
use crate::settings::context::Context;

/// Fails if nothing may be written. Returns the transaction of `--atomic`.
pub(super) async fn run(
    args: &ImportArgs,
    sources: &[ImportSource],
    prepared: &Prepared,
    preview: Option<&mut Preview>,
    cx: &Context,
) -> Result<Option<Atomic>> {
    if let Some(preview) = &preview {
        preview.ended.clone()?;
    }
    for refusal in prepared.refusals.iter().cloned() {
        refusal.unless_forced(args.force, cx.reporter())?;
    }
    check_limit(prepared.stale.len(), args.max_deletes)?;
    let Some(Preview { keys, .. }) = preview else {
        return Ok(None);
    };

    kubernetes::refuse(&keys.broken_objects, args.force, cx)?;
    let effect =
        "keys with a missing lease would not be written; use --lease-ttl to create missing leases";
    let lacks_lease = expiry::warn_of_missing(keys.needed_leases.clone(), effect, cx).await;
    // A plain run writes the other keys first, and fails then.
    if lacks_lease && (args.guard.dry_run || args.atomic) {
        let kind = if args.atomic { Kind::NotFound } else { Kind::Failed };
        return Err(Error::new(kind, "nothing was written: a lease does not exist")
            .with_reason(Reason::LeaseNotFound));
    }
    if !args.atomic {
        return Ok(None);
    }

    sources.iter().try_for_each(ImportSource::check_unchanged)?;
    if !args.guard.dry_run {
        report_problems(&keys.stats, cx);
    }
    Atomic::plan(keys, &prepared.stale).map(Some)
}
