//! Shows and writes the earlier state of keys.

use std::collections::HashMap;
use std::ffi::OsString;
use std::path::PathBuf;

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use etcdtool_backups::Address;
use etcdtool_client::base::{Outcome, Unit, counted, time};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::lease::grant_lease;
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeyChange;
use etcdtool_keys::past::earlier::{Changes, changes_since, count_by_lease, replace_ended_leases};
use etcdtool_keys::past::newest::Restored;
use etcdtool_keys::past::restoration::{self, EndedLeases, Restoration};
use etcdtool_keys::past::revert::mention_snapshot;
use etcdtool_keys::past::{Access, State, When};
use etcdtool_keys::undo::writer::Revert;
use etcdtool_keys::write::bulk::BulkOptions;
use etcdtool_keys::write::expiry::LeaseChanges;
use etcdtool_keys::{KeySource, Purpose};
use tokio_util::sync::CancellationToken;

use crate::commands::kv::shared::expiry;
use crate::commands::kv::shared::import_report::report_restored;
use crate::commands::kv::shared::import_summary::RestoredKeys;
use crate::commands::kv::shared::notices::report_notices;
use crate::commands::kv::shared::stoppable::run_until_signal;
use crate::commands::kv::shared::undo_log::start_undo_log;
use crate::output::Printer;
use crate::output::diff::DiffOutput;
use crate::output::undecided::{Preview, UndecidedKey};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, WhenOptions, bytes_of};

/// Options of commands that restore keys.
#[derive(Args, Clone, Debug)]
#[command(mut_arg("from", |from| from.help("Take the earlier state from a snapshot instead of the history")))]
pub(crate) struct RestoreOptions {
    /// Key
    #[arg(add = Candidates::Keys)]
    key: OsString,
    /// All keys with the prefix KEY
    #[arg(long)]
    prefix: bool,
    #[command(flatten)]
    pub(crate) when: WhenOptions,
    /// Save the current state of the keys to FILE; importing FILE undoes the command
    #[arg(long, value_name = "FILE", value_parser = OsStringValueParser::new().map(PathBuf::from))]
    undo: Option<PathBuf>,
    /// What to do with keys whose lease has ended [default with --prefix: skip]
    ///
    /// skip does not restore them. renew grants a lease with the old TTL, which is only available
    /// from a snapshot or a write-ahead log. permanent writes them without a lease. For a single
    /// key, the default is to ask on a terminal, and otherwise permanent.
    #[arg(long, value_name = "ACTION")]
    pub(crate) ended_leases: Option<EndedLeases>,
    /// With --dry-run, show the values; may reveal secrets
    #[arg(long, requires = "dry_run")]
    values: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

impl RestoreOptions {
    pub(crate) fn range(&self) -> KeyRange {
        let key = bytes_of(&self.key);
        if self.prefix { KeyRange::prefix(key) } else { KeyRange::single(key) }
    }

    /// Opens the earlier state of the keys.
    pub(crate) async fn open(
        &self,
        when: &When,
        access: &Access<'_>,
        cx: &Context,
    ) -> Result<State> {
        if self.when.from == Some(Address::Stdin) {
            cx.expect_snapshot();
        }
        let access = Access { guards_timeline: true, storage: access.storage.clone(), ..*access };
        when.open(&self.range(), Purpose::Restore, &access).await
    }

    /// The keys whose earlier state differs from the current one. Fails if that state is outdated
    /// for the keys that are `restored`.
    pub(crate) async fn changes(
        &self,
        state: &State,
        restored: Restored<'_>,
        cx: &Context,
    ) -> Result<Changes> {
        let source = state.keys.clone();
        let revision = state.revision;
        if revision == 0 && source.address().is_none() {
            return Err(Error::usage("--rev 0 is the current state: revisions start at 1"));
        }
        let cluster = cx.endless_connection();
        let range = self.range();
        let timeout = cx.command_timeout();
        let progress = cx.reporter().progress("comparing", None, Unit::Items);
        let changes = changes_since(source, revision, &cluster, &range, timeout, &progress).await;
        let changes = changes.map_err(mention_snapshot)?;
        drop(progress);
        if let Some(later) = &state.later_changes {
            later.check(&range, &changes.writes, restored, &cx.storage())?;
        }
        Ok(changes)
    }

    /// Plans writing the old values, which come from `state`. `leased` are the keys that the caller
    /// has left out for their lease. On a terminal, asks about a single key whose lease has ended.
    pub(crate) async fn plan(
        &self,
        mut writes: Vec<KeyChange>,
        leased: &[KeyChange],
        state: &State,
        cx: &Context,
    ) -> Result<Restoration> {
        let cluster = cx.endless_connection();
        let unleased = replace_ended_leases(&mut writes, &cluster).await?;
        let must_ask = !unleased.is_empty() && cx.must_ask(self.guard) && !self.guard.dry_run;
        let chosen = match self.ended_leases {
            None if must_ask && !self.prefix => Some(ask_about_leases(&unleased, cx)?),
            given => given,
        };
        let default = if self.prefix { EndedLeases::Skip } else { EndedLeases::Permanent };
        let choice = chosen.unwrap_or(default);
        let ttls = if choice == EndedLeases::Renew && !unleased.is_empty() {
            state.ttls()?
        } else {
            HashMap::new()
        };

        let mut restoration = restoration::plan(writes, unleased, choice, &ttls);
        let skipped = count_by_lease(leased, &cluster).await?;
        restoration.left_out.alive += skipped.alive;
        restoration.left_out.ended += skipped.ended;
        let is_own_history = matches!(state.keys, KeySource::Cluster(_));
        restoration.incomplete = restoration.lease_error(chosen, is_own_history);
        Ok(restoration)
    }
}

fn ask_about_leases(unleased: &[KeyChange], cx: &Context) -> Result<EndedLeases> {
    let names = unleased.iter().map(KeyChange::key);
    cx.reporter().some_keys(names, unleased.len());
    let keys = counted(unleased.len(), "key", "keys");
    let prompt =
        format!("{keys} had a lease that has ended. Restore permanently, without a lease?");
    match cx.agree(&prompt) {
        Ok(()) => Ok(EndedLeases::Permanent),
        Err(error) if error.is_declined() => Ok(EndedLeases::Skip),
        Err(error) => Err(error),
    }
}

/// Grants a new lease for each renewal. Keys that shared a lease share the new one.
async fn renew_leases(restoration: &mut Restoration, cx: &Context) -> Result<()> {
    let mut successors = HashMap::new();
    for (lease, ttl) in restoration.renewals.drain() {
        let connection = cx.endless_connection().with_command_timeout();
        successors.insert(lease, grant_lease(&connection, ttl, 0).await?.id);
    }
    for old in restoration.writes.iter_mut().filter_map(|key| key.wanted.as_mut()) {
        old.lease = successors.get(&old.lease).copied().unwrap_or(old.lease);
    }
    Ok(())
}

/// Runs the plan, or prints it with `--dry-run`. `undecided` is set only if the source is a
/// write-ahead log.
pub(crate) async fn restore(
    options: &RestoreOptions,
    mut restoration: Restoration,
    undecided: Option<Vec<UndecidedKey>>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let complete = restoration.incomplete.take().map_or(Ok(()), Err);
    let writes = &restoration.writes;
    report_notices(&restoration.notice, cx);
    let has_warned = !cx.reporter().warnings().is_empty();
    report_notices(&restoration.risk, cx);

    if options.guard.dry_run {
        announce(&restoration, cx);
        show(restoration, options.values, undecided.as_deref(), cx, printer)?;
        return complete.map(|()| Outcome::DONE);
    }

    // A time without a zone may mean a different day than the user intended, so confirm even a
    // single key.
    let doubtful = options.when.time.at.as_ref().filter(|at| at.warning.is_some());
    // With --backups, also confirm a single key after any warning, because only a warning shows
    // that the backups come from another cluster or timeline.
    let confirms_single_key =
        doubtful.is_some() || (options.when.time.backups().is_some() && has_warned);
    let min_keys = if confirms_single_key { 1 } else { 2 };
    if cx.must_ask(options.guard) && writes.len() >= min_keys {
        announce(&restoration, cx);

        let lines = Vec::from_iter(writes.iter().map(KeyChange::signed_key));
        let shown = lines.iter().map(Vec::as_slice);
        cx.reporter().some_keys(shown, writes.len());
        let time = doubtful.map(|at| format!(" as of {}", time::date_and_time(at.seconds)));
        let summary = summary(writes, "Write", "delete");
        cx.agree(&format!("{summary}{}?", time.unwrap_or_default()))?;
    }

    cx.endless_connection().confirm("restoring keys").await?;
    renew_leases(&mut restoration, cx).await?;
    let stop = CancellationToken::new();
    let work = write(options, restoration, undecided, cx, printer, stop.clone());
    let outcome = run_until_signal(Box::pin(work), &stop, cx).await?;
    // After a signal, keep the signal's exit code.
    if outcome == Outcome::DONE {
        complete?;
    }
    Ok(outcome)
}

/// Reports the conflicts and the effects on leases, in a preview or before the prompt.
fn announce(restoration: &Restoration, cx: &Context) {
    if !restoration.conflicts.is_empty() {
        let keys = counted(restoration.conflicts.len(), "key", "keys");
        cx.reporter().warn(&format!("would skip {keys} that another client has since changed"));
    }

    let mut changes = LeaseChanges::default();
    for KeyChange { current, wanted } in &restoration.writes {
        if let Some(wanted) = wanted {
            changes.add(&wanted.key, current.as_ref().map(|kv| kv.lease), wanted.lease != 0);
        }
    }
    expiry::report(&changes, cx);
}

fn summary(writes: &[KeyChange], write: &str, delete: &str) -> String {
    let deleted = writes.iter().filter(|key| key.wanted.is_none()).count();
    let written = counted(writes.len() - deleted, "key", "keys");
    match deleted {
        0 => format!("{write} {written}"),
        deleted => format!("{write} {written} and {delete} {deleted}"),
    }
}

fn show(
    restoration: Restoration,
    with_values: bool,
    undecided: Option<&[UndecidedKey]>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    let Restoration { writes, renewals, .. } = restoration;
    let message = summary(&writes, "would write", "delete");
    cx.reporter().status(&message);
    let mut show = printer.series::<Preview<'_>>()?;
    for write in writes {
        let is_lease_new = write.wanted.as_ref().is_some_and(|kv| renewals.contains_key(&kv.lease));
        let change = DiffOutput { difference: write.into(), with_values, is_lease_new };
        show.add(&Preview::new(change, undecided))?;
    }
    show.end()
}

async fn write(
    options: &RestoreOptions,
    restoration: Restoration,
    undecided: Option<Vec<UndecidedKey>>,
    cx: &Context,
    printer: &mut Printer,
    stop: CancellationToken,
) -> Result<()> {
    let writes = restoration.writes;
    let undo = start_undo_log(options.undo.as_deref(), cx).await?;
    let range = options.range();
    let mut keys = RestoredKeys::new(&writes, undecided, &range, cx.connection_flags());
    keys.recreated = restoration.recreated;
    let progress = cx.reporter().progress("restoring", keys.total, Unit::Items);
    let bulk = BulkOptions { repeats_lost: true, stop: stop.clone(), ..BulkOptions::default() };
    let connection = cx.endless_connection();
    let timeout = cx.command_timeout();
    let mut revert = Revert::new(connection, timeout, bulk, undo, false);
    revert.add_conflicts(&restoration.conflicts);
    let written = revert.restore(writes, &stop, &progress).await;
    drop(progress);
    if revert.stats().skipped > 0 {
        let keys = counted(revert.stats().skipped, "key", "keys");
        cx.reporter()
            .warn(&format!("skipping {keys} whose lease ended while the command was running"));
    }
    let is_stopped = stop.is_cancelled();
    let mut stats = revert.stats().clone();
    stats.skipped += restoration.spared;
    report_restored(written, &stats, is_stopped, keys, cx, printer)
}
