//! Checks two names of which only one ends with a slash. `copy` and `rename` replace the source by
//! the destination letter for letter, so `mv cfg/user archive/` would write a key named `archive/`,
//! where a shell would keep the name `user`.

use etcdtool_client::Result;
use etcdtool_client::base::{Refusal, Suggestion, message, printable};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::copy_rename::CopyRequest;

use super::source::{Selection, is_folder};
use crate::settings::context::Context;

/// Refuses a probable slash mistake and suggests the corrected command. `command` is that command
/// without the two names, and `is_prefix` is whether it has `--prefix`.
pub(super) async fn check(
    request: &CopyRequest,
    selection: &Selection,
    command: Suggestion,
    is_prefix: bool,
    is_forced: bool,
    cx: &Context,
) -> Result<()> {
    let from = request.rewrite.from();
    let to = request.rewrite.to();
    if from.is_empty() || to.is_empty() || is_folder(from) == is_folder(to) || selection.keys == 0 {
        return Ok(());
    }

    let with_slash = |name: &[u8]| [name, b"/"].concat();
    let source = printable(from);
    let destination = printable(to);
    let refuse = |effect: String, meant: Suggestion| {
        Refusal::new(effect, message!("you probably meant `{}`", meant))
            .unless_forced(is_forced, cx.reporter())
    };

    if selection.is_key && is_folder(to) {
        let name = from.rsplit(|byte| *byte == b'/').next().unwrap_or(from);
        let meant = [to, name].concat();
        return refuse(
            format!("'{source}' becomes a key named '{destination}'"),
            command
                .words(if is_prefix { "--prefix" } else { "--exact" })
                .operand(from)
                .operand(&meant),
        );
    }

    if is_folder(to) {
        // If no key is below `from/`, the slash is probably intended, as in renaming `job-1` to
        // `jobs/1`.
        if request.count(KeyRange::prefix(with_slash(from))).await? == 0 {
            return Ok(());
        }
        return refuse(
            format!("'{source}/NAME' becomes '{destination}/NAME', with two slashes"),
            command.operand(with_slash(from)).operand(to),
        );
    }

    // Accept a destination that is clearly a prefix, such as `old-`, and the renaming of a single
    // key like `archive/`.
    let is_meant = request.is_exact
        || to.last().is_some_and(u8::is_ascii_punctuation)
        || (selection.keys == 1 && request.count(KeyRange::single(from)).await? == 1);
    if is_meant {
        return Ok(());
    }
    refuse(
        format!("'{source}NAME' becomes '{destination}NAME', without a slash"),
        command.operand(from).operand(with_slash(to)),
    )
}
