//! Refuses the two names of `copy` and `rename` if they were probably meant otherwise.

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::{Refusal, Suggestion, counted, message, printable};
use etcdtool_keys::copy_rename::CopyRequest;

use super::{slash, source};
use crate::settings::context::Context;

/// The flags that say how the two names are meant.
#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct NameOptions {
    /// Select only the key SRC_PREFIX
    #[arg(long, conflicts_with = "prefix")]
    pub(crate) exact: bool,
    /// Select all keys that begin with SRC_PREFIX
    ///
    /// This is the default, unless SRC_PREFIX is also the name of a key.
    #[arg(long)]
    prefix: bool,
    /// Go ahead even if a name looks wrong, or a Kubernetes object would break
    #[arg(long)]
    pub(crate) force: bool,
}

/// Returns the number of source keys, unless the names were probably meant otherwise. `command` is
/// the command without the two names, for a corrected line.
pub(crate) async fn select(
    request: &mut CopyRequest,
    options: NameOptions,
    command: Suggestion,
    cx: &Context,
) -> Result<u64> {
    if let Some(context) = cx.settings().context_in(request.rewrite.to()) {
        let to = printable(request.rewrite.to());
        let danger = format!("'{to}' is a key name, not the context {context}");
        let copy = Suggestion::on_cluster("copy").words("SRC_PREFIX DST_PREFIX --to").arg(context);
        Refusal::new(danger, message!("`{}` writes to that cluster", copy))
            .unless_forced(options.force, cx.reporter())?;
    }
    let selection = source::count(request, cx).await?;
    slash::check(request, &selection, command.clone(), options.prefix, options.force, cx).await?;

    if selection.is_key && selection.keys > 1 && !options.prefix {
        let from = request.rewrite.from();
        let others = counted(selection.keys - 1, "other key", "other keys");
        let danger = format!("'{}' also selects {others} with this prefix", printable(from));
        let exact = command.words("--exact").operand(from).operand(request.rewrite.to());
        let remedy = message!("`{}` selects only this key; --prefix selects all of them", exact);
        Refusal::new(danger, remedy).unless_forced(options.force, cx.reporter())?;
    }
    Ok(selection.keys)
}
