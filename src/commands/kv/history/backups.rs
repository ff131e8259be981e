//! `history --backups`: combines the changes in the backups with the cluster's history.

use etcd_client::proto::PbResponseHeader;
use etcdtool_backups::catalog::BackupName;
use etcdtool_backups::changes::SavedEvents;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_backups::{Address, Storage};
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
    add_snapshots(&mut chosen, &mut saved, needed, &cx.storage())?;
    if !saved.add_events(std::mem::take(&mut events.events)) {
        let choice = chosen.lineage.last_file().map(|it| it.choice()).unwrap_or_default();
        reporter
            .warn(&format!("leaving out the saved changes: they are {BEFORE_RESTORE}; {choice}"));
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

/// Adds the `needed` snapshots to `saved`. Removes the backups of other timelines from this one,
/// and warns about them.
fn add_snapshots(
    chosen: &mut ChosenTimeline,
    saved: &mut SavedHistory,
    needed: NeededSnapshots,
    storage: &Storage,
) -> Result<()> {
    let reporter = storage.reporter();
    let has_changes = chosen.lineage.last_file().is_some();
    let left_out = keep_own_backups(chosen, saved, needed, |saved, name, address| {
        match saved.add_snapshot(&Snapshot::new(address, storage)) {
            Ok(true) => Ok(Membership::Own),
            Ok(false) => Ok(Membership::OtherTimeline),
            // Skip a damaged snapshot, because the change files may have everything that is
            // needed.
            Err(error) if error.kind() == Kind::Unhealthy && has_changes => {
                reporter.warn_always(&format!("leaving out a snapshot: {}", error.reason()));
                Ok(Membership::Unreadable)
            }
            Err(_) if storage.is_gone(address) => {
                reporter.warn(&format!("leaving out {name}: it was removed meanwhile"));
                Ok(Membership::Unreadable)
            }
            Err(error) => Err(error),
        }
    })?;
    let mut kind = BEFORE_RESTORE.to_owned();
    if let Some(first) = left_out.start_of_previous {
        kind += &format!("; --at {} selects that history", first.timestamp());
    }
    warn_of_left_out(left_out.count, &kind, reporter);
    Ok(())
}

/// The snapshots that have to be read in addition to the change files.
#[derive(Clone, Copy, Debug)]
enum NeededSnapshots {
    /// The change files are incomplete, so any snapshot may add changes.
    All,
    /// Only the last snapshot before the start, for the previous values.
    Base,
    /// The change files have everything.
    None,
}

/// Whether a backup belongs to the chosen timeline.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Membership {
    Own,
    /// The later changes do not continue this backup, so a restore came between them.
    OtherTimeline,
    /// The snapshot is damaged or was removed.
    Unreadable,
}

/// The backups of other timelines that the user should be warned about.
struct LeftOut {
    count: usize,
    /// The previous timeline's first backup. Set only if this timeline has no snapshot before the
    /// start.
    start_of_previous: Option<BackupName>,
}

/// Goes through the backups from the newest back to the last snapshot before the start, and
/// keeps those that the later changes continue. `add_snapshot` is called for each `needed`
/// snapshot, to add it to `saved`.
fn keep_own_backups(
    chosen: &mut ChosenTimeline,
    saved: &mut SavedHistory,
    needed: NeededSnapshots,
    mut add_snapshot: impl FnMut(&mut SavedHistory, BackupName, &Address) -> Result<Membership>,
) -> Result<LeftOut> {
    let base = chosen.base().map(|backup| backup.name);
    let known_times = &chosen.backups.known_times;
    let mut has_base = false;
    let mut of_other_timelines = 0;
    let mut unreadable = 0;
    let kept = known_times.since_last_restore(|backup| {
        if has_base {
            return Ok(false);
        }
        // If the base is left out, the snapshot before it becomes the base.
        let can_be_base = Some(backup.name) <= base;
        let is_needed = match needed {
            NeededSnapshots::All => true,
            NeededSnapshots::Base => can_be_base,
            NeededSnapshots::None => false,
        };
        let membership = match &backup.snapshot {
            Some(address) if is_needed => add_snapshot(saved, backup.name, address)?,
            Some(_) => Membership::Own,
            None if backup.revision <= saved.oldest_revision() => Membership::Own,
            None => Membership::OtherTimeline,
        };
        match membership {
            Membership::Own => has_base = can_be_base && backup.snapshot.is_some(),
            Membership::OtherTimeline => of_other_timelines += 1,
            Membership::Unreadable => unreadable += 1,
        }
        Ok(membership == Membership::Own)
    })?;
    let left_out = if has_base {
        // The backups before the base are not needed, so do not count them.
        LeftOut { count: of_other_timelines, start_of_previous: None }
    } else {
        LeftOut {
            count: known_times.times().len() - kept.times().len() - unreadable,
            start_of_previous: known_times.start_of_previous(),
        }
    };
    chosen.backups.known_times = kept;
    Ok(left_out)
}
