//! `import --prune`: deletes the keys below a prefix that the files do not have.

use std::path::Path;

use etcdtool_client::Result;
use etcdtool_client::base::{Refusal, Suggestion};
use etcdtool_keys::KeyChange;
use etcdtool_keys::import::prune::find_stale;
use etcdtool_keys::import::prune::plan::{check_has_keys, plan};
use etcdtool_keys::import::{ImportOptions, ImportStats, Inspected};

use crate::commands::kv::shared::notices::report_notices;
use crate::commands::kv::shared::undo::{self, Scope};
use crate::settings::context::Context;

/// The keys to delete, and the refusal if the files do not cover them. Nothing without `--prune`.
/// The files must have passed their check.
pub(super) async fn find(
    options: &ImportOptions,
    files: &[Inspected],
    cx: &Context,
) -> Result<(Vec<KeyChange>, Option<Refusal>)> {
    let Some(prefix) = &options.prune else {
        return Ok((Vec::new(), None));
    };
    check_has_keys(prefix, files)?;
    let connection = cx.endless_connection();
    let stale = find_stale(connection, cx.command_timeout(), prefix, files).await?;
    let plan = plan(&options.prefix, prefix, &options.rewrite, options.skips_leased, files, stale);
    report_notices(&plan.notices, cx);
    Ok((plan.deletions, plan.refusal))
}

/// Prints and returns the command that undoes the import, if keys were written or deleted. With the
/// `undo_file` of `--undo`, only returns the command that imports that file.
pub(super) fn report_undo(
    prefix: &[u8],
    undo_file: Option<&Path>,
    stats: &ImportStats,
    cx: &Context,
) -> Option<String> {
    if let Some(path) = undo_file {
        let import = Suggestion::on_cluster("import").operand(path.as_os_str().as_encoded_bytes());
        return (stats.written > 0).then(|| import.render(cx.connection_flags()));
    }
    let scope = Scope::Prefix(prefix.to_vec());
    undo::report(&stats.revisions, stats.checksum?, stats.has_unknown_revisions, &scope, cx)
}
