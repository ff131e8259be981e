//! `import --prune`: deletes the keys below a prefix that the files do not have.

use etcdtool_client::{Error, Result};
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::import::prune::find_stale;
use etcdtool_keys::import::prune::plan::{check_has_keys, plan};
use etcdtool_keys::import::{ImportOptions, ImportStats, Inspected};

use super::parts;
use super::report::report_notices;
use crate::commands::kv::shared::undo::{self, Scope};
use crate::settings::context::Context;

/// The keys to delete; none without `--prune`. The files must have passed their check.
pub(super) async fn find(
    options: &ImportOptions,
    files: &[Inspected],
    cx: &Context,
) -> Result<Vec<KeyDifference>> {
    let Some(prefix) = &options.prune else {
        return Ok(Vec::new());
    };
    check_has_keys(prefix, files)?;
    if parts::warn_missing(&parts::headers(files), cx) {
        return Err(Error::usage("--prune needs all parts of the export"));
    }
    let connection = cx.endless_connection();
    let stale = find_stale(connection, cx.command_timeout(), prefix, files).await?;
    let plan = plan(prefix, &options.rewrite, options.skips_leased, files, stale);
    report_notices(&plan.notices, cx);
    Ok(plan.deletions)
}

/// Prints the command that undoes the import, if keys were written or deleted.
pub(super) fn report_undo(prefix: &[u8], tally: &ImportStats, cx: &Context) {
    if let Some(checksum) = tally.checksum {
        let scope = Scope::Prefix(prefix.to_vec());
        undo::report(&tally.revisions, checksum, tally.has_unknown_revisions, &scope, cx);
    }
}
