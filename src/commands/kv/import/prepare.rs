//! The checks and warnings before anything is written. The import and its preview share them.

use etcdtool_client::Result;
use etcdtool_keys::bulk::Stop;
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::import::{ImportOptions, Inspected};

use super::cluster::check_cluster;
use super::source::{ImportSource, overridden};
use super::{ImportArgs, parts, prune};
use crate::settings::context::Context;

/// The results of the checks.
pub(super) struct Prepared {
    /// One entry for each file; none for a stream.
    pub(super) inspected: Vec<Inspected>,
    /// The keys that `--prune` deletes.
    pub(super) stale: Vec<KeyDifference>,
    /// Whether the files are only some of the parts of an export.
    pub(super) lacks_parts: bool,
}

/// Reads and checks the files, and adds their overridden records to `plan`.
pub(super) async fn prepare(
    args: &ImportArgs,
    plan: &mut ImportOptions,
    sources: &[ImportSource],
    cx: &Context,
    stop: &Stop,
) -> Result<Prepared> {
    let mut inspected = Vec::new();
    for source in sources {
        if let Some(file) = source.inspect(plan, cx, stop).await? {
            source.check(args, plan, &file, cx)?;
            inspected.push(file);
        }
    }
    plan.overridden = overridden(&mut inspected);

    let headers = parts::headers(&inspected);
    parts::check(&headers)?;
    let stale = prune::find(plan, &inspected, cx).await?;
    let lacks_parts = parts::warn_missing(&headers, cx);
    check_cluster(plan, &headers, cx).await?;
    Ok(Prepared { inspected, stale, lacks_parts })
}
