//! The checks and warnings before anything is written. The import and its preview share them.

use etcdtool_client::base::Refusal;
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeyChange;
use etcdtool_keys::PrefixUse;
use etcdtool_keys::import::{ImportOptions, Inspected, WriteIf};
use tokio_util::sync::CancellationToken;

use super::cluster::check_cluster;
use super::source::{ImportSource, overridden, replace_lists};
use super::{ImportArgs, parts, prune};
use crate::commands::kv::shared::undo_log::check_undo_log;
use crate::settings::context::Context;

/// The results of the checks.
pub(super) struct Prepared {
    /// One entry for each file; none for a stream.
    pub(super) inspected: Vec<Inspected>,
    /// The keys that `--prune` deletes.
    pub(super) stale: Vec<KeyChange>,
    /// Whether the files are only some of the parts of an export.
    pub(super) lacks_parts: bool,
    /// Not errors yet, so that a preview can list the keys first.
    pub(super) refusals: Vec<Refusal>,
}

/// Reads and checks the files, and adds their overridden records to `options`.
pub(super) async fn prepare(
    args: &ImportArgs,
    options: &mut ImportOptions,
    sources: &mut [ImportSource],
    cx: &Context,
    stop: &CancellationToken,
) -> Result<Prepared> {
    if let Some(path) = &args.undo {
        check_undo_log(path, cx).await?;
    }
    let lists = replace_lists(sources, options.write_if, cx, stop).await;
    // Watchers must not see the value of a base before the one of its overlay, and a preview must
    // count each key once.
    options.merges_duplicates |=
        lists.can_overlap && matches!(options.write_if, WriteIf::Always | WriteIf::Absent);
    let mut inspected = Vec::new();
    for source in sources {
        source.read_pipe(args, cx)?;
        if args.atomic && source.is_stream() {
            let name = source.name();
            let message =
                format!("--atomic reads its input twice, but {name} is too large for that");
            return Err(Error::usage(message).hint("save it to a file, and import that"));
        }
        if let Some(file) = source.inspect(options, cx, stop).await? {
            source.check(args, &file, cx)?;
            inspected.push(file);
        }
    }
    options.overridden = overridden(&mut inspected);

    let headers = parts::headers(&inspected);
    parts::check(&headers)?;
    let lacks_parts = parts::check_missing(args, &headers, cx)?;
    let (stale, uncovered) = prune::find(options, &inspected, cx).await?;
    check_cluster(options, &headers, cx).await?;
    let mixed = lists.refusal(options, &cx.endless_connection(), cx.command_timeout()).await?;
    let mut selection = PrefixUse::default();
    for file in &inspected {
        selection = selection.and(file.invalid.prefix_use);
    }
    let refusals =
        [uncovered.or_else(|| args.wrong_added_prefix()), mixed, args.missed_prefix(selection)];
    Ok(Prepared {
        inspected,
        stale,
        lacks_parts,
        refusals: refusals.into_iter().flatten().collect(),
    })
}
