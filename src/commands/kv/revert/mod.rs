//! `revert`: writes the earlier state of keys again.

mod changes;
mod last_change;
pub(crate) mod restore;

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::counted;
use etcdtool_client::kv::GetRequest;
use etcdtool_keys::past::newest::Restored;
use etcdtool_keys::past::restoration::Restoration;
use etcdtool_keys::past::revert::Emptying;
use etcdtool_keys::past::{Access, ClusterGuard, When, revert};
use etcdtool_keys::{Revisions, WriteChecksum};

use self::restore::{RestoreOptions, restore};
use super::shared::import_output::ImportOutput;
use super::shared::missing;
use super::shared::notices::report_notices;
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool revert config                         # undo the last change
  etcdtool revert config --rev 4711              # 'history config' lists them
  etcdtool revert app/ --prefix --rev 4711 --dry-run
  etcdtool revert app/ --prefix --changes 4712-4715   # keep all other writes
  etcdtool revert app/ --prefix --at '2 hours ago' --backups /var/backups/etcd
  etcdtool revert app/ --prefix --from backup.db --undo before.jsonl
  etcdtool import before.jsonl                   # undo that

Keys that did not exist in that state are deleted. With --prefix, a key that now has a lease is left
alone, unless it had no lease in that state. A key that has changed since the preview is skipped,
and the exit code is 5. If a key's earlier lease has ended, --ended-leases decides what happens.
With --prefix, such keys are skipped by default; the exit code is then 5 if the state comes from a
file, or if nothing else is written.

It exits with code 5 before writing anything if the backups belong to another cluster (unless you
specify that cluster with --cluster-id), or if the snapshot has no keys under the prefix.

--changes restores only keys that are still as those revisions left them; if it skips any others,
the exit code is 5. A key whose earlier lease has ended counts as deleted. With --backups, use the
revisions that 'history --backups' lists. Printed undo commands include --checksum, so that they
fail with exit code 5 on another cluster.";

/// Restore the earlier values of keys
///
/// By default it undoes the last change to KEY. Asks for confirmation on a terminal before
/// changing more than one key.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("rev", |rev| rev.help("Restore the state as of REVISION [default: before the last change]")))]
pub struct RevertArgs {
    #[command(flatten)]
    options: RestoreOptions,
    /// Undo only the writes made in REVISIONS, such as 12-14,17
    #[arg(long, value_name = "REVISIONS", conflicts_with_all = ["rev", "at", "from"])]
    changes: Option<Revisions>,
    /// Write nothing unless the writes of --changes have the checksum HEX
    #[arg(long, value_name = "HEX", requires = "changes", conflicts_with_all = ["rev", "at", "from"])]
    checksum: Option<WriteChecksum>,
    /// Revert even to another cluster's backup, or to a snapshot without the prefix
    #[arg(long)]
    force: bool,
}

pub async fn run(args: &RevertArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ImportOutput>()?;
    let options = &args.options;
    let range = args.options.range();
    let guard = ClusterGuard { allowed: options.when.cluster_id(), is_forced: args.force };
    let access = Access { cluster_guard: Some(guard), ..cx.access() };
    if let Some(revisions) = &args.changes {
        return changes::run(options, revisions, args.checksum, &access, cx, printer).await;
    }

    let (when, last) = match options.when.given() {
        Some(when) => (when, None),
        None => {
            let last = last_change::find(&range, cx).await?;
            report_notices([&last.notice()], cx);
            let revision = last.revision - 1;
            (When::Cluster { revision }, Some(last))
        }
    };

    let state = options.open(&when, &access, cx).await?;
    let mut changes = options.changes(&state, Restored::Differing, cx).await?;
    revert::check_changes(&range, &changes, last)?;
    let spared = revert::spare_leased(&range, &mut changes);
    let is_from_file = state.keys.address().is_some();
    let risk = match revert::find_emptying(&range, &changes, is_from_file) {
        Some(Emptying::Refused(refusal)) => {
            refusal.unless_forced(args.force, cx.reporter())?;
            None
        }
        Some(Emptying::Suspicious(warning)) => Some(warning),
        None => None,
    };
    let writes = changes.writes;
    if spared > 0 {
        let keys = counted(spared, "key", "keys");
        cx.reporter().status(&format!(
            "note: skipping {keys} with a lease, because leased keys belong to running programs"
        ));
    } else if writes.is_empty() {
        cx.reporter().status("no key differs from that state");
        let now = GetRequest::of(range);
        missing::mention_prefix(cx.endless_connection().into(), &now, cx).await;
    }

    let is_change_of_lease = last.is_some() && revert::has_same_values(&writes);
    let restoration = options.plan(writes, &[], &state, cx).await?;
    if is_change_of_lease {
        revert::check_restores_lease(&restoration)?;
    }
    restore(options, Restoration { risk, spared, ..restoration }, None, cx, printer).await
}
