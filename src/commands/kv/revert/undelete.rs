//! `undelete`: restores deleted keys.

use clap::Args;

use super::restore::{RestoreOptions, restore};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Outcome, counted, printable};
use crate::keys::diff::KeyDifference;
use crate::keys::earlier::{Deletions, PreviousDeletion, last_deletion};
use crate::output::Printer;
use crate::output::import::ImportOutput;
use crate::settings::context::Context;
use crate::settings::options::revision;

const EXAMPLES: &str = "\
Examples:
  etcdtool undelete config
  etcdtool undelete app/ --prefix --dry-run
  etcdtool undelete app/ --prefix --rev 4711          # keys that existed then
  etcdtool undelete app/ --prefix --from backup.db    # after a compaction

By default it restores the keys that the last deletion has removed. To find that, the member reads
all its revisions since the last compaction, and delays writes meanwhile. With --prefix, deletions
of keys with a lease are ignored: most of them have expired. Existing keys are not changed.";

/// Restore deleted keys
///
/// Asks for confirmation on a terminal before it writes more than one key.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct UndeleteArgs {
    #[command(flatten)]
    options: RestoreOptions,
    /// Restore missing keys as of REVISION [default: before the last deletion]
    #[arg(long, value_name = "REVISION", value_parser = revision)]
    rev: Option<i64>,
}

pub async fn run(args: &UndeleteArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ImportOutput>()?;
    let options = &args.options;
    let revision = match args.rev {
        Some(revision) => revision,
        None if options.from.is_some() => 0,
        None => before_last_deletion(options, cx).await?,
    };
    let mut differences = options.differences(revision, cx).await?;
    differences.retain(|difference| difference.new.is_none());
    if differences.is_empty() {
        cx.reporter().status("no key of that state is missing");
    }
    if args.rev.is_none() && options.from.is_none() && !options.range().is_single() {
        leave_out_leases(&mut differences, revision, cx);
    }
    restore(options, differences, cx, printer).await
}

/// These keys would never expire again, and a lock would stay held.
fn leave_out_leases(differences: &mut Vec<KeyDifference>, revision: i64, cx: &Context) {
    let all = differences.len();
    differences.retain(|it| it.old.as_ref().is_none_or(|old| old.lease == 0));
    if differences.len() < all {
        let keys = counted(all - differences.len(), "key", "keys");
        cx.reporter().status(&format!(
            "leaving out {keys} with a lease: --rev {revision} restores all keys, without leases"
        ));
    }
}

async fn before_last_deletion(options: &RestoreOptions, cx: &Context) -> Result<i64> {
    let range = options.range();
    let key = printable(range.key());
    let deletion = match last_deletion(cx.endless_connection(), &range).await? {
        Deletions::Last(deletion) => deletion,
        Deletions::OnlyWithLease(revision) => {
            let message = format!(
                "only keys with a lease were deleted with the prefix '{key}', last in revision {revision}"
            );
            let before = revision - 1;
            return Err(Error::new(Kind::NotFound, message).hint(format!(
                "most of them have expired; --rev {before} restores those of that revision"
            )));
        }
        Deletions::None => {
            let message = if range.is_single() {
                format!("the history has no deletion of '{key}'")
            } else {
                format!("the history has no deletion of keys with the prefix '{key}'")
            };
            return Err(Error::new(Kind::NotFound, message)
                .hint("after a compaction, --from FILE restores keys from a backup"));
        }
    };
    let mut message = format!("last deletion: revision {}", deletion.revision);
    if let Some(PreviousDeletion { revision, before }) = deletion.previous {
        let keys = counted(deletion.earlier, "key was", "keys were");
        message += &format!(
            "; {keys} deleted before that, last in revision {revision}: use --rev {before}"
        );
    }
    cx.reporter().status(&message);
    Ok(deletion.revision - 1)
}
