//! `history`: shows the changes of keys that the cluster still has.

mod backups;
pub mod log;
pub mod output;
mod snapshot;

use std::ffi::OsString;

use clap::{ArgGroup, Args};
use etcdtool_backups::Address;
use etcdtool_client::Result;
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::base::{Outcome, Unit};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::History;

use self::output::HistoryOutput;
use super::shared::missing;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{
    Candidates, LogOptions, TimelineOptions, bytes_of, location, revision,
};

const EXAMPLES: &str = "\
Examples:
  etcdtool history config
  etcdtool history config --diff              # only the changed lines
  etcdtool history app/ --prefix --rev 4711   # from that revision on
  etcdtool history config --from backup.db    # needs no server
  etcdtool history config --backups /var/backups/etcd --at '1 day ago'
  etcdtool history app/ --prefix --from /var/lib/etcd --wal   # even compacted
  etcdtool history app/ --prefix -o jsonl | jq 'select(.type == \"delete\")'

Of the writes before a compaction, only the last one to each key is kept. The member reads all later
revisions and delays writes while it does, so in a large database, start at a later --rev.

Files written by `backup create` add earlier changes and times. Files written by `backup follow`
contain every change and the time it was received. --backups works even if the cluster is down, and
keeps all changes in memory. --at and --rev limit which files are read. --at also selects the
timeline before a restore.

With --wal, changes are numbered by their index in the write-ahead log, not by revision. The entries
are requests, not results: those that were not applied, or may not have been, are marked. With a
snapshot as --base, or a cluster's whole write-ahead log, the table and JSON also show revisions.";

/// Show the changes to keys, oldest first
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
#[command(group(ArgGroup::new("times").args(["backups", "wal"])))]
#[command(mut_group("LogOptions", |log| log.conflicts_with_all(["rev", "backups", "diff"])))]
pub struct HistoryArgs {
    /// Key
    #[arg(add = Candidates::Keys)]
    key: OsString,
    /// All keys with the prefix KEY
    #[arg(long)]
    prefix: bool,
    /// Show the changes starting at REVISION
    #[arg(long, value_name = "REVISION", value_parser = revision, default_value_t = 0, hide_default_value = true)]
    rev: i64,
    /// Include changes from the backups in DIR, with approximate times
    #[arg(long, value_name = "DIR", value_parser = location(), value_hint = clap::ValueHint::DirPath)]
    backups: Option<Address>,
    #[command(flatten)]
    timeline: TimelineOptions,
    /// Show the changes since the last known time before TIME (UTC by default)
    #[arg(long, value_name = "TIME", value_parser = TypedTime::parse, requires = "times", conflicts_with = "rev")]
    at: Option<TypedTime>,
    /// Show the changed lines instead of the values
    #[arg(long)]
    diff: bool,
    /// Read a snapshot or a data directory instead of a cluster
    ///
    /// For a directory or a bucket of backups, the newest backup is read.
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::AnyPath, conflicts_with = "backups")]
    from: Option<Address>,
    #[command(flatten)]
    log: LogOptions,
}

impl HistoryArgs {
    pub fn reads_file(&self) -> bool {
        self.from.is_some()
    }
}

pub async fn run(args: &HistoryArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let key = bytes_of(&args.key);
    let range = if args.prefix { KeyRange::prefix(key) } else { KeyRange::single(key) };
    if let Some(warning) = args.at.as_ref().and_then(|it| it.warning.as_ref()) {
        cx.reporter().warn(warning);
    }

    if let Some(log) = args.log.open(args.from.as_ref(), &cx.storage())? {
        return log::show(&log, &range, args.at.as_ref().map(|it| it.seconds), cx, printer);
    }
    let mut show = printer.list::<HistoryOutput>()?;
    if let Some(address) = &args.from {
        return snapshot::show(args, &range, address, cx, show);
    }
    if let Some(backups) = args.timeline.of(args.backups.as_ref()) {
        return backups::show(args, range, &backups.at(args.at.as_ref()), cx, show).await;
    }

    let connection = cx.endless_connection();
    let mut history = History::start(connection, range.clone(), args.rev, args.diff).await?;
    let mut list = HistoryOutput::new(history.header(), args.diff, Vec::new());
    let progress = cx.reporter().progress("reading", None, Unit::Items);
    // Read before the output begins, so that nothing is printed if the first read fails.
    let mut next = history.next().await?;
    if next.is_none() {
        explain_nothing(&range, args.rev, history.header().revision, cx);
        Box::pin(missing::mention_prefix_if_missing(&range, cx)).await;
    }

    show.begin(&list)?;
    loop {
        let compacted = history.compact_revision();
        if compacted > list.compact_revision {
            list.compact_revision = compacted;
            warn_of_compaction(compacted, cx);
        }

        let Some(events) = next else {
            break;
        };
        progress.advance(events.len() as u64);
        for event in &events {
            show.item(&list, event)?;
        }
        next = history.next().await?;
    }

    drop(progress);
    list.warnings = cx.reporter().warnings();
    show.end(&list)?;
    Ok(Outcome::DONE)
}

fn warn_of_compaction(revision: i64, cx: &Context) {
    cx.reporter().warn(&format!(
        "changes before revision {revision} were compacted, except for the last change to each key"
    ));
}

/// Explains why there are no changes from revision `first` on.
fn explain_nothing(range: &KeyRange, first: i64, current: i64, cx: &Context) {
    let reporter = cx.reporter();
    // Do not warn about the very next revision, because a polling script asks for it.
    if first > current.saturating_add(1) {
        reporter.warn(&format!(
            "revision {first} is in the future: the cluster is at revision {current}"
        ));
    } else if first > 1 {
        reporter.status(&format!("no changes at or after revision {first}"));
    } else {
        reporter.status(&missing::nothing_in(range));
    }
}
