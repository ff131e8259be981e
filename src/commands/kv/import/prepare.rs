//! The checks and warnings before anything is written. The import and its preview share them.

use etcdtool_client::base::Refusal;
use etcdtool_client::{Error, Result};
use etcdtool_keys::bulk::Stop;
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::import::prune::plan::check_limit;
use etcdtool_keys::import::{ImportOptions, Inspected};

use super::cluster::check_cluster;
use super::source::{ImportSource, overridden, replace_lists};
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
    refusal: Option<Refusal>,
}

impl Prepared {
    /// Fails if the import would delete the wrong keys or too many, or mix two lists. Separate from
    /// [`prepare`], so that a preview can list the keys first.
    pub(super) fn refuse(&self, args: &ImportArgs, cx: &Context) -> Result<()> {
        if let Some(refusal) = self.refusal.clone() {
            refusal.unless_forced(args.force, cx.reporter())?;
        }
        check_limit(self.stale.len(), args.max_deletes)
    }
}

/// Reads and checks the files, and adds their overridden records to `plan`.
pub(super) async fn prepare(
    args: &ImportArgs,
    plan: &mut ImportOptions,
    sources: &mut [ImportSource],
    cx: &Context,
    stop: &Stop,
) -> Result<Prepared> {
    let lists = replace_lists(sources, cx, stop).await;
    let mut inspected = Vec::new();
    for source in sources {
        source.read_pipe(args, cx)?;
        if args.atomic && source.is_stream() {
            let name = source.name();
            let message =
                format!("--atomic reads its input twice, but {name} is too long for that");
            return Err(Error::usage(message).hint("save it to a file, and import that"));
        }
        if let Some(file) = source.inspect(plan, cx, stop).await? {
            source.check(args, &file, cx)?;
            inspected.push(file);
        }
    }
    plan.overridden = overridden(&mut inspected);

    let headers = parts::headers(&inspected);
    parts::check(&headers)?;
    let lacks_parts = parts::check_missing(args, &headers, cx)?;
    let (stale, uncovered) = prune::find(plan, &inspected, cx).await?;
    check_cluster(plan, &headers, cx).await?;
    let mixed = lists.refusal(plan, &cx.endless_connection(), cx.command_timeout()).await?;
    Ok(Prepared { inspected, stale, lacks_parts, refusal: uncovered.or(mixed) })
}
