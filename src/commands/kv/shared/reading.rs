//! The progress of commands that read many keys.

use etcdtool_client::Result;
use etcdtool_client::base::{Progress, Unit};
use etcdtool_client::kv::GetRequest;
use etcdtool_keys::{KeySource, count_keys};

use crate::settings::context::Context;

/// A progress bar for the keys in these ranges. The total is counted only if the bar is shown on a
/// terminal.
pub(crate) async fn progress(
    action: &str,
    ranges: impl IntoIterator<Item = (&KeySource, GetRequest)>,
    cx: &Context,
) -> Result<Progress> {
    let mut total = None;
    if cx.reporter().is_terminal() {
        for (source, request) in ranges {
            let counted = count_keys(source.clone(), request, cx.command_timeout()).await?;
            *total.get_or_insert(0) += counted.keys;
        }
    }
    Ok(cx.reporter().progress(action, total, Unit::Items))
}
