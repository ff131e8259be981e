//! The progress of commands that read many keys.

use crate::base::error::Result;
use crate::base::{Progress, Unit};
use crate::client::request::GetRequest;
use crate::keys::{KeySource, count_keys};
use crate::settings::context::Context;

/// A progress bar for all keys of these ranges. They are counted only for a terminal.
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
