//! Detects `export KEY --prefix FILE`: in `get` and `del`, `--prefix` follows the key and has no
//! value.

use std::path::Path;

use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::count_keys;
use etcdtool_keys::past::State;

use super::ExportArgs;
use crate::settings::context::Context;

/// Fails if the prefix looks more like a file name than the file's own name does, and no key has
/// the prefix. Keys such as `app.json` are common, so the names alone are not enough.
pub(super) async fn check(
    args: &ExportArgs,
    state: &State,
    file: &Path,
    cx: &Context,
) -> Result<()> {
    let Some(prefix) = args.keys.prefix().map(Path::new) else {
        return Ok(());
    };

    let is_export = |name: &Path| name.extension().is_some_and(|it| it == "jsonl" || it == "zst");
    let is_directory = file.as_os_str().as_encoded_bytes().ends_with(b"/");
    let looks_swapped = (is_export(prefix) && !is_export(file))
        || (prefix.extension().is_some() && (is_directory || file.extension().is_none()));
    let prefix = prefix.to_string_lossy();
    let file = file.to_string_lossy();
    if prefix.ends_with('/') || !looks_swapped {
        return Ok(());
    }

    let counted = count_keys(state.keys.clone(), args.request(state), cx.command_timeout()).await?;
    if counted.keys > 0 {
        return Ok(());
    }

    let message = format!("no key has the prefix '{prefix}', which looks like a file name");
    let export = Suggestion::on_cluster("export --prefix").arg(&file).arg(&prefix);
    let hint = message!("put the prefix after --prefix: `{}`", export);
    Err(Error::usage(message).hint(hint))
}
