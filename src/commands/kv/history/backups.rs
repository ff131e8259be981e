//! `history --backups`: combines the changes in the backups with the cluster's history.

use etcd_client::proto::PbResponseHeader;
use etcdtool_backups::changes::SavedEvents;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, time};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::past::backups::{BEFORE_RESTORE, Backups, warn_of_left_out};
use etcdtool_keys::past::history::{ChosenTimeline, Start};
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

    let is_complete = chosen.is_complete(compacted);
    let skipped = if is_complete && !args.diff {
        chosen.after
    } else {
        chosen.base().map_or(0, |it| it.revision)
    };
    let mut events = chosen.lineage.after(skipped).read(&range, &cx.storage())?;
    let is_complete = is_complete && !events.has_damage && saved.agrees_with(&events.events);
    add_snapshots(&mut chosen, &mut saved, is_complete, args.diff, cx)?;
    if !saved.add_events(std::mem::take(&mut events.events)) {
        let choice = chosen.lineage.last_file().map(|it| it.choice()).unwrap_or_default();
        reporter
            .warn(&format!("leaving out the saved changes: they are {BEFORE_RESTORE}; {choice}"));
        (events, chosen.route) = (SavedEvents::default(), None);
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

/// Reads the snapshots from the newest back to the start, and removes those of other timelines from
/// the timeline. If the change files are complete, a snapshot is read only for previous values.
fn add_snapshots(
    chosen: &mut ChosenTimeline,
    saved: &mut SavedHistory,
    is_complete: bool,
    needs_previous: bool,
    cx: &Context,
) -> Result<()> {
    let base = chosen.base().map(|it| it.name);
    let known_times = &chosen.backups.known_times;
    let mut has_base = false;
    let mut left_out = 0;
    let mut damaged = 0;
    let has_changes = chosen.lineage.last_file().is_some();
    let kept = known_times.since_last_restore(|time| {
        if has_base {
            return Ok(false);
        }
        let is_base = Some(time.name) <= base;
        let is_continued = match &time.snapshot {
            Some(_) if is_complete && !(is_base && needs_previous) => true,
            Some(address) => match saved.add_snapshot(&Snapshot::new(address, &cx.storage())) {
                // Skip a damaged snapshot, because the change files may have everything that is
                // needed.
                Err(error) if error.kind() == Kind::Unhealthy && has_changes => {
                    cx.reporter()
                        .warn_always(&format!("leaving out a snapshot: {}", error.reason()));
                    damaged += 1;
                    return Ok(false);
                }
                Err(_) if cx.storage().is_gone(address) => {
                    cx.reporter()
                        .warn(&format!("leaving out {}: it was removed meanwhile", time.name));
                    damaged += 1;
                    return Ok(false);
                }
                added => added?,
            },
            None => time.revision <= saved.oldest_revision(),
        };
        has_base = is_continued && is_base && time.snapshot.is_some();
        left_out += usize::from(!is_continued);
        Ok(is_continued)
    })?;
    let mut kind = BEFORE_RESTORE.to_owned();
    if !has_base {
        left_out = known_times.times().len() - kept.times().len() - damaged;
        if let Some(first) = known_times.start_of_previous() {
            kind += &format!("; --at {} selects that history", first.timestamp());
        }
    }
    warn_of_left_out(left_out, &kind, cx.reporter());
    chosen.backups.known_times = kept;
    Ok(())
}
