//! `undelete`: restores deleted keys.

mod log;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, Unit};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Error, Result};
use etcdtool_keys::Notice;
use etcdtool_keys::past::deletion::{Deletion, LastDeletion, last_deletion};
use etcdtool_keys::past::earlier::Changes;
use etcdtool_keys::past::newest::Restored;
use etcdtool_keys::past::restoration::Restoration;
use etcdtool_keys::past::undelete::recreated::{self, Recreated};
use etcdtool_keys::past::undelete::{self, HISTORY, Selection};
use etcdtool_keys::past::{State, When};

use super::revert::restore::{RestoreOptions, restore};
use super::shared::import_output::ImportOutput;
use super::shared::missing;
use super::shared::notices::report_notices;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{FilterOptions, WalOptions, WhenOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool undelete config
  etcdtool undelete app/ --prefix --dry-run
  etcdtool undelete app/ --prefix --rev 4711          # keys that existed then
  etcdtool undelete app/ --prefix --from backup.db
  etcdtool undelete app/ --prefix --at '2 hours ago' --backups /var/backups/etcd
  etcdtool undelete app/ --prefix --from /var/lib/etcd --wal   # no snapshot
  etcdtool undelete app/ --prefix --from /var/lib/etcd --wal --base backup.db

By default it restores the keys removed by the last deletion, and exits with code 5 if it is unclear
where that deletion began. To find the deletion, the member reads all revisions back to it, which
delays writes. Existing keys are not changed. The exit code is 4 if the keys are not in the history,
the revision or the snapshot.

With --prefix, keys from the last deletion are skipped if they had a lease. If you choose a
revision, time or snapshot, keys whose lease still exists are restored. The exit code is 5 if a key
is skipped because of its lease, unless you pass --ended-leases skip, or the cluster's history shows
that the lease has ended and other keys are restored. With --wal, uncertain keys are skipped, and
the exit code is 5 unless you pass --certain.";

/// Restore deleted keys
///
/// Asks for confirmation on a terminal before writing more than one key.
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
    /// With --wal, write the most likely value of uncertain keys
    #[arg(long, requires = "wal", conflicts_with_all = ["certain", "rev", "backups"])]
    force: bool,
}

impl UndeleteArgs {
    fn selection(&self) -> Selection {
        Selection {
            range: self.options.range(),
            filter: self.filter.patterns(),
            ended_leases: self.options.ended_leases,
        }
    }

    async fn changes(&self, state: &State, cx: &Context) -> Result<Changes> {
        self.options.changes(state, Restored::Missing(&self.filter.patterns()), cx).await
    }
}

pub async fn run(args: &UndeleteArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ImportOutput>()?;
    let options = &args.options;
    let range = args.options.range();
    args.filter.check_range(&range)?;
    let (when, deletion) = match args.wal.given(&options.when, &cx.storage())? {
        Some(When::Wal { log, index, .. }) => {
            return Box::pin(log::run(args, &log, index, cx, printer)).await;
        }
        Some(when) => (when, None),
        None => {
            let deletion = find_deletion(&range, cx).await?;
            let revision = deletion.revisions.0 - 1;
            (When::Cluster { revision }, Some(deletion))
        }
    };
    let state = options.open(&when, &cx.access(), cx).await?;
    let changes = args.changes(&state, cx).await?;
    if undelete::lacks_keys(&range, &changes) {
        return Err(nothing_to_restore(options, state, cx).await);
    }
    let selection = args.selection();
    let flag = format!("--rev {}", state.revision);
    let plan = undelete::plan(&selection, changes.writes, deletion.as_ref(), None, &flag);
    report_notices(&plan.notices, cx);

    let source = match deletion {
        Some(_) => options.when.at_revision(state.revision),
        None => options.when.pinned_to(&state.keys),
    };
    let restoration = Restoration {
        risk: recreated_warning(&plan.recreated, &source, cx),
        recreated: Some(plan.recreated.keys),
        ..options.plan(plan.writes, &plan.leased, &state, cx).await?
    };
    restore(options, restoration, None, cx, printer).await
}

/// The warning about keys that were created again. It suggests the `revert` of a single key,
/// because reverting the prefix would also undo other writes.
fn recreated_warning(found: &Recreated, source: &WhenOptions, cx: &Context) -> Option<Notice> {
    let problem = recreated::describe(&found.keys)?;
    let Some(key) = &found.revertible else {
        return Some(Notice::Risk(problem));
    };

    let revert = source.add_to(Suggestion::on_cluster("revert").operand(key), &cx.storage());
    let revert = revert.render(cx.connection_flags());
    Some(Notice::Risk(format!(
        "{problem}; to overwrite one key with its earlier value, run `{revert}`"
    )))
}

async fn nothing_to_restore(options: &RestoreOptions, state: State, cx: &Context) -> Error {
    let source = state.keys;
    let revision = state.revision;
    let state = match options.when.from.as_ref().or(source.address()) {
        Some(file) => file.to_string(),
        None => format!("revision {revision}"),
    };
    let read = GetRequest { revision, ..GetRequest::of(options.range()) };
    missing::mention_prefix(source, &read, cx).await;
    let keys = undelete::describe_keys(&read.range);
    Error::new(Kind::NotFound, format!("{state} does not have {keys}"))
}

async fn find_deletion(range: &KeyRange, cx: &Context) -> Result<Deletion> {
    let progress = cx.reporter().progress("searching", None, Unit::Items);
    let found = last_deletion(&cx.endless_connection(), range, &progress).await?;
    drop(progress);
    let is_directory = range.is_single() && range.key().ends_with(b"/");
    if matches!(found, LastDeletion::None) && is_directory {
        cx.reporter()
            .status("note: this selects a single key; use --prefix to search the keys under it");
    }
    let (deletion, notice) = undelete::accept(found, range, &HISTORY)?;
    report_notices([&notice], cx);
    Ok(deletion)
}
