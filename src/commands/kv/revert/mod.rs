//! `revert`: writes the earlier state of keys again.

pub(crate) mod restore;

use clap::Args;

use self::restore::{RestoreOptions, restore};
use super::import::output::ImportOutput;
use super::shared::missing;
use crate::base::Outcome;
use crate::base::error::{Error, Result};
use crate::client::request::GetRequest;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::revision;

const EXAMPLES: &str = "\
Examples:
  etcdtool revert config --rev 4711              # 'history config' lists them
  etcdtool revert app/ --prefix --rev 4711 --dry-run
  etcdtool revert app/ --prefix --from backup.db --undo before.jsonl
  etcdtool import before.jsonl                   # undo that

Keys that did not exist at REVISION are deleted. Each key is written only if nobody has changed it
since the preview: exit code 5 if a key was left out for that. Keys get their earlier lease, or keep
the current one if that has ended.";

/// Write the earlier state of keys again
///
/// Asks for confirmation on a terminal before it changes more than one key.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RevertArgs {
    #[command(flatten)]
    options: RestoreOptions,
    /// Restore the state as of REVISION; with --from, by default the last one
    #[arg(long, value_name = "REVISION", value_parser = revision, required_unless_present = "from")]
    rev: Option<i64>,
}

pub async fn run(args: &RevertArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ImportOutput>()?;
    let changes = args
        .options
        .changes(args.options.source(cx), args.rev.unwrap_or(0), cx)
        .await?;
    let differences = changes.differences;
    // The earlier state may have no keys because its revision or the prefix is wrong.
    if args.options.range().is_whole_keyspace() && matches!(changes.keys, (0, 1..)) {
        let message = "no key existed then: this would delete every key in the store";
        return Err(
            Error::usage(message).hint("`etcdtool del '' --prefix --all` deletes every key")
        );
    }
    if differences.is_empty() {
        cx.reporter().status("no key differs from that state");
        let now = GetRequest::of(args.options.range());
        missing::mention_prefix(cx.endless_connection().into(), &now, cx).await;
    }
    restore(&args.options, differences, cx, printer).await
}
