//! `undelete`: restores deleted keys.

mod log;

use clap::Args;

use super::import::output::ImportOutput;
use super::revert::restore::{EndedLeases, Restoration, RestoreOptions, restore};
use super::shared::missing;
use crate::base::error::{Error, Kind, Result};
use crate::base::{Outcome, Unit, counted, printable};
use crate::client::Pair;
use crate::client::request::{GetRequest, KeyRange};
use crate::keys::diff::KeyDifference;
use crate::keys::past::deletion::{Deletion, LastDeletion, last_deletion};
use crate::keys::past::{State, When};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{FilterOptions, WalOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool undelete config
  etcdtool undelete app/ --prefix --dry-run
  etcdtool undelete app/ --prefix --rev 4711          # keys that existed then
  etcdtool undelete app/ --prefix --from backup.db --ended-leases skip
  etcdtool undelete app/ --prefix --at '2 hours ago' --backups /var/backups/etcd
  etcdtool undelete app/ --prefix --from /var/lib/etcd --wal   # no snapshot
  etcdtool undelete app/ --prefix --from /var/lib/etcd --wal --base backup.db

By default it restores the keys that the last deletion has removed; exit code 5 if it is not clear
where that began. To find it, the member reads its revisions back to there, and delays writes
meanwhile. With --prefix, keys of that deletion with a lease are left out: most of them have expired.
A chosen revision, time or snapshot includes them: see --ended-leases. Existing keys are not changed.
Exit code 4 if the history, the revision or the snapshot does not have the keys.";

/// Restore deleted keys
///
/// Asks for confirmation on a terminal before it writes more than one key.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("rev", |rev| rev.help("Restore missing keys as of REVISION [default: before the last deletion]")))]
pub struct UndeleteArgs {
    #[command(flatten)]
    options: RestoreOptions,
    #[command(flatten)]
    wal: WalOptions,
    #[command(flatten)]
    filter: FilterOptions,
}

pub async fn run(args: &UndeleteArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ImportOutput>()?;
    let (options, range) = (&args.options, args.options.range());
    args.filter.check_range(&range)?;
    let (when, deletion) = match args.wal.given(&options.when, &cx.storage())? {
        Some(When::Wal { log, index, .. }) => {
            let restoration = Box::pin(log::missing_keys(args, &log, index, cx)).await?;
            return restore(options, restoration, cx, printer).await;
        }
        Some(when) => (when, None),
        None => {
            let deletion = find_deletion(&range, cx).await?;
            let revision = deletion.revisions.0 - 1;
            (When::Cluster { revision }, Some(deletion))
        }
    };
    let state = options.open(&when, cx).await?;
    let changes = options.changes(&state, cx).await?;
    let (then, now) = changes.keys;
    if then == 0 && (now == 0 || !range.is_single()) {
        return Err(nothing_to_restore(options, state, cx).await);
    }
    let mut differences = changes.differences;
    let all = format!("--rev {}", state.revision);
    keep_missing(&mut differences, args, deletion.as_ref(), &all, cx);
    let restoration = Restoration::plan(options, differences, &state, cx).await?;
    restore(options, restoration, cx, printer).await
}

/// Keeps the selected keys that are missing now, and of a deletion only its own. `all` is the flag for all keys of that state.
fn keep_missing(
    differences: &mut Vec<KeyDifference>,
    args: &UndeleteArgs,
    deletion: Option<&Deletion>,
    all: &str,
    cx: &Context,
) {
    let filter = args.filter.patterns();
    differences.retain(|difference| match difference {
        KeyDifference {
            old: Some(old),
            new: None,
        } => {
            filter.accepts(&Pair::from(old)) && deletion.is_none_or(|it| it.keys.contains(&old.key))
        }
        _ => false,
    });
    if differences.is_empty() {
        let selected = if filter.is_empty() { "" } else { "selected " };
        let message = format!("no {selected}key of that state is missing");
        cx.reporter().status(&message);
    }
    let restores_leased = args
        .options
        .ended_leases
        .is_some_and(|it| it != EndedLeases::Skip);
    if deletion.is_some() && !args.options.range().is_single() && !restores_leased {
        leave_out_leases(differences, all, cx);
    }
}

async fn nothing_to_restore(options: &RestoreOptions, state: State, cx: &Context) -> Error {
    let (source, revision) = (state.keys, state.revision);
    let state = match options.when.from.as_ref().or(source.address()) {
        Some(file) => file.to_string(),
        None => format!("revision {revision}"),
    };
    let read = GetRequest {
        revision,
        ..GetRequest::of(options.range())
    };
    missing::mention_prefix(source, &read, cx).await;
    let keys = describe(&read.range);
    Error::new(Kind::NotFound, format!("{state} does not have {keys}"))
}

fn describe(range: &KeyRange) -> String {
    let key = printable(range.key());
    if range.is_single() {
        format!("'{key}'")
    } else {
        format!("keys with the prefix '{key}'")
    }
}

/// Such keys belong to a running process, such as the holder of a lock.
fn leave_out_leases(differences: &mut Vec<KeyDifference>, flag: &str, cx: &Context) {
    let all = differences.len();
    differences.retain(|it| it.old.as_ref().is_none_or(|old| old.lease == 0));
    if differences.len() < all {
        let keys = counted(all - differences.len(), "key", "keys");
        cx.reporter().warn(&format!(
            "leaving out {keys} with a lease: {flag} restores all keys"
        ));
    }
}

async fn find_deletion(range: &KeyRange, cx: &Context) -> Result<Deletion> {
    let progress = cx.reporter().progress("searching", None, Unit::Items);
    let found = last_deletion(&cx.endless_connection(), range, &progress).await?;
    drop(progress);
    accept(found, range, &HISTORY, cx)
}

/// The words for a source of deletions.
struct Terms {
    source: &'static str,
    step: &'static str,
    steps: &'static str,
    /// The flag that selects the state after a step.
    flag: &'static str,
    /// The hint if the source has no deletion.
    elsewhere: &'static str,
}

const HISTORY: Terms = Terms {
    source: "history",
    step: "revision",
    steps: "revisions",
    flag: "--rev",
    elsewhere: "after a compaction, --from FILE restores keys from a snapshot, and --from DATA_DIR --wal from a member's write-ahead log",
};

/// Reports a deletion, and fails for any other result of the search.
fn accept(found: LastDeletion, range: &KeyRange, terms: &Terms, cx: &Context) -> Result<Deletion> {
    let Terms {
        source, step, flag, ..
    } = terms;
    let (kind, message, hint) = match found {
        LastDeletion::Found(deletion) => {
            report(&deletion, terms, cx);
            return Ok(deletion);
        }
        LastDeletion::Unclear { earliest, last } => (
            Kind::ConditionNotMet,
            format!("nothing was restored: the last deletion may have begun before {step} {last}"),
            format!(
                "if it began with {step} {earliest}, {flag} {} restores its keys; if it is {step} {last} alone, {flag} {} does; --dry-run shows them",
                earliest - 1,
                last - 1
            ),
        ),
        LastDeletion::Compacted(first) => (
            Kind::ConditionNotMet,
            "nothing was restored: the beginning of the last deletion is compacted".to_owned(),
            format!(
                "--from FILE restores all keys from a snapshot, and --rev {} the remaining ones",
                first - 1
            ),
        ),
        LastDeletion::OnlyWithLease(revision) => (
            Kind::NotFound,
            format!(
                "only keys with a lease were deleted with the prefix '{}', last in {step} {revision}",
                printable(range.key())
            ),
            format!(
                "most of them have expired; {flag} {} restores those of that {step}",
                revision - 1
            ),
        ),
        LastDeletion::None => (
            Kind::NotFound,
            format!("the {source} has no deletion of {}", describe(range)),
            terms.elsewhere.to_owned(),
        ),
    };
    Err(Error::new(kind, message).hint(hint))
}

fn report(deletion: &Deletion, terms: &Terms, cx: &Context) {
    let Terms {
        step, steps, flag, ..
    } = terms;
    let mut message = match deletion.revisions {
        (first, last) if first < last => format!("last deletion: {steps} {first} to {last}"),
        (_, last) => format!("last deletion: {step} {last}"),
    };
    if let Some((first, last)) = deletion.previous {
        let before = first - 1;
        message +=
            &format!("; the one before is {step} {last}: {flag} {before} also restores that");
    }
    cx.reporter().status(&message);
}
