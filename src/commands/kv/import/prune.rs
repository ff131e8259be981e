//! `import --prune`: deletes the keys below a prefix that the files do not have.

use super::parts;
use crate::base::error::{Error, Result};
use crate::base::{counted, printable, shell_bytes};
use crate::keys::diff::KeyDifference;
use crate::keys::import::{ImportOptions, ImportStats, Inspected, StaleKeys};
use crate::settings::context::Context;

/// The keys to delete; none without `--prune`. The files must have passed their check.
pub(super) async fn find(
    plan: &ImportOptions,
    files: &[Inspected],
    cx: &Context,
) -> Result<Vec<KeyDifference>> {
    let Some(prefix) = &plan.prune else {
        return Ok(Vec::new());
    };
    if files.iter().all(|file| file.keys == 0) {
        let prefix = printable(prefix);
        let message = format!("there is no key to import: --prune would delete all of '{prefix}'");
        return Err(Error::failed(message).hint("check the file and the prefix"));
    }
    if parts::warn_missing(&parts::headers(files), cx) {
        return Err(Error::usage("--prune needs all parts of the export"));
    }
    let connection = cx.endless_connection();
    let stale = StaleKeys::find(connection, cx.command_timeout(), prefix, files).await?;
    if stale.leased > 0 {
        let keys = counted(stale.leased, "key", "keys");
        cx.reporter()
            .warn(&format!("--prune keeps {keys} with a lease"));
    }
    Ok(stale.keys)
}

/// Prints the command that restores the prefix from the history, if keys were deleted.
pub(super) fn report_undo(prefix: &[u8], tally: &ImportStats, cx: &Context) {
    if tally.deleted == 0 {
        return;
    }
    let separator = if prefix.starts_with(b"-") { "-- " } else { "" };
    let (connection, prefix) = (cx.settings().cluster_flags(), shell_bytes(prefix));
    let revision = tally.first_revision - 1;
    let undo = format!("etcdtool {connection}revert --rev {revision} --prefix {separator}{prefix}");
    cx.reporter().labelled("undo", &undo);
}
