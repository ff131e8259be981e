//! `history --from`: the changes that a snapshot has.

use etcd_client::proto::PbResponseHeader;
use etcdtool_backups::{Address, snapshot_or_newest_backup};
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::SavedHistory;

use super::output::HistoryOutput;
use super::{HistoryArgs, explain_nothing, warn_of_compaction};
use crate::output::ShowList;
use crate::settings::context::Context;

pub(super) fn show(
    args: &HistoryArgs,
    range: &KeyRange,
    address: &Address,
    cx: &Context,
    mut show: ShowList<'_, HistoryOutput>,
) -> Result<Outcome> {
    let snapshot = snapshot_or_newest_backup(address, args.timeline.cluster_id, &cx.storage());
    let (saved, revisions) = SavedHistory::of_snapshot(&snapshot, range.clone())?;
    let (compacted, revision) = revisions.into_inner();

    let header = PbResponseHeader { revision, ..PbResponseHeader::default() };
    let mut list = HistoryOutput::new(header, args.diff, Vec::new());
    if compacted > args.rev.max(1) {
        list.compact_revision = compacted;
        warn_of_compaction(compacted, cx);
        if snapshot.path().ends_with("snap/db") {
            cx.reporter().status("with --wal, the write-ahead log can show earlier changes");
        }
    }
    let mut changes = saved.since(args.rev).peekable();
    if args.rev > revision {
        cx.reporter().warn(&format!("{} ends at revision {revision}", snapshot.address()));
    } else if changes.peek().is_none() {
        explain_nothing(range, args.rev, revision, cx);
    }

    list.warnings = cx.reporter().warnings();
    show.begin(&list)?;
    for mut change in changes {
        if !args.diff {
            change.prev_kv = None;
        }
        show.item(&list, &change)?;
    }
    show.end(&list)?;
    Ok(Outcome::DONE)
}
