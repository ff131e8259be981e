//! `history --backups`: combines the changes in the backups with the cluster's history.

use etcd_client::proto::PbResponseHeader;
use etcdtool_backups::changes::SavedEvents;
use etcdtool_client::Result;
use etcdtool_client::base::{Outcome, time};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::past::backups::{BEFORE_RESTORE, Backups};
use etcdtool_keys::past::history::{ChosenTimeline, NeededSnapshots, Start};
use etcdtool_keys::{History, SavedHistory};

use super::output::HistoryOutput;
use super::{HistoryArgs, explain_nothing};
use crate::output::ShowList;
use crate::settings::context::Context;

pub(super) async fn show(
    args: &HistoryArgs,
    range: KeyRange,
    backups: &Backups,
    cx: &Context,
    mut show: ShowList<'_, HistoryOutput>,
) -> Result<Outcome> {
    let at = args.at.as_ref().map(|it| it.seconds);
    let reporter = cx.reporter();
    let start = Start { at, revision: args.rev, selects: true };
    let mut chosen = Box::pin(ChosenTimeline::find(backups, start, &cx.access())).await?;
    chosen.backups.warn_of_problems(reporter);
    let (mut saved, header, compacted) = if chosen.is_live {
        let mut history = History::start(cx.endless_connection(), range.clone(), 0, false).await?;
        let saved = SavedHistory::of_cluster(&mut history).await?;
        (saved, history.header(), history.compact_revision())
    } else {
        let header = PbResponseHeader {
            cluster_id: chosen.backups.cluster,
            revision: chosen.last_revision(),
            ..PbResponseHeader::default()
        };
        (SavedHistory::new(range.clone()), header, 0)
    };

    let covers_all = chosen.is_complete(compacted);
    let skipped = if covers_all && !args.diff {
        chosen.after
    } else {
        chosen.base().map_or(0, |it| it.revision)
    };
    let mut events = chosen.lineage.after(skipped).read(&range, &cx.storage())?;
    let is_complete = covers_all && !events.has_damage && saved.agrees_with(&events.events);
    let needed = if !is_complete {
        NeededSnapshots::All
    } else if args.diff {
        NeededSnapshots::Base
    } else {
        NeededSnapshots::None
    };
    chosen.add_snapshots(&mut saved, needed, &cx.storage())?;
    if !saved.add_events(std::mem::take(&mut events.events)) {
        let choice = chosen.lineage.last_file().map(|it| it.choice()).unwrap_or_default();
        reporter.warn(&format!("ignoring the saved changes: they are {BEFORE_RESTORE}; {choice}"));
        events = SavedEvents::default();
        chosen.route = None;
    }

    let first = match (at, &chosen.route) {
        (Some(at), Some(route)) => {
            reporter.status(&format!("changes since {}", time::date_and_time(at)));
            events.first_since(at, route)
        }
        (Some(at), None) => chosen.backups.before(at, reporter)?.revision + 1,
        (None, _) => args.rev,
    };
    let times = chosen
        .backups
        .known_times
        .times()
        .iter()
        .map(|time| (time.revision, time.name.timestamp()));
    let mut list = HistoryOutput::new(header, args.diff, times.collect());
    list.compact_revision = compacted;
    list.receipts = events.receipts;
    if compacted > first {
        reporter.warn(&format!(
            "changes before revision {compacted} were compacted, except for those in the backups"
        ));
    }
    let mut changes = saved.since(first).peekable();
    if changes.peek().is_none() {
        let current = if chosen.is_live { header.revision } else { i64::MAX };
        explain_nothing(&range, first, current, cx);
    }
    list.warnings = reporter.warnings();
    show.begin(&list)?;
    for change in changes {
        show.item(&list, &change)?;
    }
    show.end(&list)?;
    Ok(Outcome::DONE)
}
