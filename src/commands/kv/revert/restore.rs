//! Shows and writes the earlier state of keys.

use std::collections::HashMap;
use std::ffi::OsString;
use std::path::PathBuf;

use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::{Args, ValueEnum};
use tokio::sync::watch;

use crate::base::error::{Error, Result, ServerError};
use crate::base::{Outcome, Unit, counted};
use crate::client::grant_lease;
use crate::client::request::KeyRange;
use crate::commands::kv::import::{RestoredKeys, report_restored, start_undo_log};
use crate::commands::kv::shared::stoppable::run_until_signal;
use crate::keys::Purpose;
use crate::keys::bulk::{BulkOptions, Stop};
use crate::keys::diff::KeyDifference;
use crate::keys::import::Revert;
use crate::keys::past::earlier::{Changes, changes_since, replace_ended_leases};
use crate::keys::past::{State, When};
use crate::output::Printer;
use crate::output::undecided::{Preview, UndecidedKey};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, WhenOptions, bytes_of};

pub(super) const BACKUP_HINT: &str = "--from FILE takes the earlier state from a snapshot";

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
    /// What to do with keys whose lease has ended [default: ask, or else permanent]
    ///
    /// skip leaves them out. renew grants a lease with the old TTL, which only a snapshot or a write-ahead log has. permanent
    /// writes them without a lease.
    #[arg(long, value_name = "ACTION")]
    pub(crate) ended_leases: Option<EndedLeases>,
    #[command(flatten)]
    guard: GuardOptions,
}

/// What happens to a key whose earlier lease has ended, and that has no lease now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum EndedLeases {
    /// Leave the key out
    Skip,
    /// Give the key a new lease with the old TTL
    Renew,
    /// Write the key without a lease, so that it never expires
    Permanent,
}

impl RestoreOptions {
    pub(crate) fn range(&self) -> KeyRange {
        let key = bytes_of(&self.key);
        if self.prefix {
            KeyRange::prefix(key)
        } else {
            KeyRange::single(key)
        }
    }

    /// The earlier state of the keys.
    pub(crate) async fn open(&self, when: &When, cx: &Context) -> Result<State> {
        when.open(&self.range(), Purpose::Restore, &cx.access())
            .await
    }

    /// The keys whose earlier state differs from the current one.
    pub(crate) async fn changes(&self, state: &State, cx: &Context) -> Result<Changes> {
        let (source, revision) = (state.keys.clone(), state.revision);
        if revision == 0 && source.address().is_none() {
            return Err(Error::usage(
                "--rev 0 is the current state: revisions count from 1",
            ));
        }
        let cluster = cx.endless_connection();
        let (range, timeout) = (self.range(), cx.command_timeout());
        let progress = cx.reporter().progress("comparing", None, Unit::Items);
        let changes = changes_since(source, revision, &cluster, &range, timeout, &progress).await;
        changes.map_err(mention_backup)
    }
}

/// Adds a hint if the earlier state is compacted.
pub(super) fn mention_backup(error: Error) -> Error {
    if error.is(ServerError::Compacted) {
        error.hint(BACKUP_HINT)
    } else {
        error
    }
}

/// The changes that restore an earlier state.
#[derive(Default)]
pub(crate) struct Restoration {
    pub(crate) differences: Vec<KeyDifference>,
    /// The keys that stay, because they were changed.
    pub(super) conflicts: Vec<KeyDifference>,
    /// The ended leases that get a successor, each with its time to live.
    renewals: HashMap<i64, i64>,
    /// The keys that a log does not decide; none for other sources.
    pub(crate) undecided: Option<Vec<UndecidedKey>>,
}

impl Restoration {
    /// With the old leases as they are.
    pub(super) fn with_conflicts(
        differences: Vec<KeyDifference>,
        conflicts: Vec<KeyDifference>,
    ) -> Self {
        Self {
            differences,
            conflicts,
            ..Self::default()
        }
    }

    /// Replaces the old leases that have ended. `state` has the old keys.
    pub(crate) async fn plan(
        options: &RestoreOptions,
        mut differences: Vec<KeyDifference>,
        state: &State,
        cx: &Context,
    ) -> Result<Self> {
        let mut ended = replace_ended_leases(&mut differences, &cx.endless_connection()).await?;
        let (all, reporter) = (ended.len(), cx.reporter());
        let keys = counted(all, "key", "keys");
        let choice = match options.ended_leases {
            Some(choice) => choice,
            None if all > 0 && cx.must_ask(options.guard) && !options.guard.dry_run => {
                reporter.some_keys(ended.iter().map(KeyDifference::key), all);
                let question = format!(
                    "{keys} had a lease that has ended. Restore without a lease, never to expire?"
                );
                match cx.agree(&question) {
                    Ok(()) => EndedLeases::Permanent,
                    Err(error) if error.is_declined() => EndedLeases::Skip,
                    Err(error) => return Err(error),
                }
            }
            None => EndedLeases::Permanent,
        };
        let lease = |it: &KeyDifference| it.old.as_ref().map_or(0, |old| old.lease);
        let mut renewals = HashMap::new();
        match choice {
            _ if all == 0 => {}
            EndedLeases::Permanent => {
                let old = ended.iter_mut().filter_map(|it| it.old.as_mut());
                old.for_each(|old| old.lease = 0);
                reporter.warn(&format!(
                    "{keys} had a lease that has ended; restored keys have none, and do not expire"
                ));
            }
            EndedLeases::Skip => {
                ended.clear();
                reporter.warn(&format!("leaving out {keys} whose lease has ended"));
            }
            EndedLeases::Renew => {
                let ttls = state.ttls()?;
                renewals.extend(ended.iter().filter_map(|it| ttls.get_key_value(&lease(it))));
                ended.retain(|it| renewals.contains_key(&lease(it)));
                if ended.len() < all {
                    let keys = counted(all - ended.len(), "key", "keys");
                    reporter.warn_always(&format!(
                        "leaving out {keys} whose lease has ended: only a snapshot or a write-ahead log from that time has the TTL"
                    ));
                }
            }
        }
        differences.extend(ended);
        differences.sort_by(|one, other| one.key().cmp(other.key()));
        Ok(Self {
            differences,
            renewals,
            ..Self::default()
        })
    }

    /// Keys that had one lease share its successor.
    async fn renew_leases(&mut self, cx: &Context) -> Result<()> {
        let mut successors = HashMap::new();
        for (lease, ttl) in self.renewals.drain() {
            let connection = cx.endless_connection().with_command_timeout();
            successors.insert(lease, grant_lease(&connection, ttl, 0).await?.id);
        }
        for old in self.differences.iter_mut().filter_map(|it| it.old.as_mut()) {
            old.lease = successors.get(&old.lease).copied().unwrap_or(old.lease);
        }
        Ok(())
    }
}

/// Restores the old states, or shows what would change.
pub(crate) async fn restore(
    options: &RestoreOptions,
    mut restoration: Restoration,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let Restoration {
        differences,
        conflicts,
        ..
    } = &restoration;
    if options.guard.dry_run {
        if !conflicts.is_empty() {
            let keys = counted(conflicts.len(), "key", "keys");
            let message = format!("would leave {keys} that other clients have changed since");
            cx.reporter().warn(&message);
        }
        show(restoration, cx, printer)?;
        return Ok(Outcome::DONE);
    }
    if cx.must_ask(options.guard) && differences.len() > 1 {
        // As in `diff`, from the current state to the earlier one.
        let lines = differences.iter().map(|it| {
            let sign = match (&it.old, &it.new) {
                (None, _) => b"- ",
                (_, None) => b"+ ",
                _ => b"~ ",
            };
            [sign, it.key()].concat()
        });
        let lines: Vec<_> = lines.collect();
        let shown = lines.iter().map(Vec::as_slice);
        cx.reporter().some_keys(shown, differences.len());
        cx.agree(&format!("{}?", summary(differences, "Write", "delete")))?;
    }
    cx.endless_connection().confirm("restoring keys").await?;
    restoration.renew_leases(cx).await?;
    let (stopper, stop) = watch::channel(false);
    let work = write(options, restoration, cx, printer, stop);
    run_until_signal(Box::pin(work), stopper, cx).await
}

fn summary(differences: &[KeyDifference], write: &str, delete: &str) -> String {
    let deleted = differences.iter().filter(|it| it.old.is_none()).count();
    let written = counted(differences.len() - deleted, "key", "keys");
    match deleted {
        0 => format!("{write} {written}"),
        deleted => format!("{write} {written} and {delete} {deleted}"),
    }
}

fn show(restoration: Restoration, cx: &Context, printer: &mut Printer) -> Result<()> {
    let (differences, undecided) = (restoration.differences, restoration.undecided);
    let message = summary(&differences, "would write", "delete");
    cx.reporter().status(&message);
    let mut show = printer.series::<Preview<'_>>()?;
    for KeyDifference { old, new } in differences {
        let difference = KeyDifference { old: new, new: old };
        show.add(&Preview::new(difference, undecided.as_deref()))?;
    }
    show.end()
}

async fn write(
    options: &RestoreOptions,
    restoration: Restoration,
    cx: &Context,
    printer: &mut Printer,
    mut stop: Stop,
) -> Result<()> {
    let (differences, undecided) = (restoration.differences, restoration.undecided);
    let undo = start_undo_log(options.undo.as_deref(), cx).await?;
    let keys = RestoredKeys::new(&differences, undecided);
    let progress = cx.reporter().progress("restoring", keys.total, Unit::Items);
    let bulk = BulkOptions {
        repeats_lost: true,
        stop: Some(stop.clone()),
        ..BulkOptions::default()
    };
    let (connection, timeout) = (cx.endless_connection(), cx.command_timeout());
    let mut revert = Revert::new(connection, timeout, bulk, undo, false);
    revert.add_conflicts(&restoration.conflicts);
    let written = revert.restore(differences, &mut stop, &progress).await;
    drop(progress);
    let is_stopped = *stop.borrow();
    report_restored(written, revert.stats(), is_stopped, keys, cx, printer)
}
