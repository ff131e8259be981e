//! Detects `export KEY --prefix FILE`: in `get` and `del`, `--prefix` follows the key and has no
//! value.

use std::path::Path;

use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::count_keys;
use etcdtool_keys::past::State;

use super::ExportArgs;
use crate::settings::context::Context;

/// Fails if the prefix looks like an export file, the file name does not, and no key has the
/// prefix. A prefix with another extension only causes a warning, because keys such as `app.json`
/// are common.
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
    let is_certain =
        (is_export(prefix) && !is_export(file)) || (is_directory && prefix.extension().is_some());
    let is_possible = prefix.extension().is_some() && file.extension().is_none();
    let prefix = prefix.to_string_lossy();
    let file = file.to_string_lossy();
    if prefix.ends_with('/') || !(is_certain || is_possible) {
        return Ok(());
    }

    let counted = count_keys(state.keys.clone(), args.request(state), cx.command_timeout()).await?;
    if counted.keys > 0 {
        return Ok(());
    }

    let message = format!("no key has the prefix '{prefix}', which looks like a file name");
    let export = Suggestion::on_cluster("export --prefix").arg(&file).arg(&prefix);
    let hint = message!("put the prefix after --prefix: `{}`", export);
    if is_certain {
        return Err(Error::usage(message).hint(hint));
    }
    cx.reporter().warn(&message!("{message}; {}", hint));
    Ok(())
}
