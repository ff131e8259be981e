//! Warns if only one of two names ends with a slash. `copy` and `rename` replace the source by the
//! destination letter for letter, so `mv cfg/user archive/` writes a key named `archive/`, where a
//! shell would keep the name `user`.

use etcdtool_client::Result;
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::copy_rename::CopyRequest;

use super::source::{Selection, is_folder};
use crate::settings::context::Context;

/// The mistake that [`warn`] has found.
pub(crate) enum Mistake {
    /// One key was probably meant to get this name.
    Key(Vec<u8>),
    Prefix,
}

impl Mistake {
    /// Explains how to fix the name after a rename. The command in the first warning no longer
    /// works, because its source is gone.
    pub(crate) fn report_renamed(&self, request: &CopyRequest, cx: &Context) {
        let to = request.rewrite.to();
        cx.reporter().warn_always(&match self {
            Self::Key(name) => message!(
                "the key has already moved: `{}` corrects its name",
                Suggestion::on_cluster("rename --exact").operand(to).operand(name)
            ),
            // Other keys may share the prefix, so a single command that fixes all names would be a
            // guess.
            Self::Prefix => message!(
                "the keys have already moved, so that line no longer finds them: `{}` lists their new names, and rename --exact corrects each",
                Suggestion::on_cluster("get --keys-only --prefix").operand(to)
            ),
        });
    }
}

/// Warns about a probable slash mistake and suggests the corrected command. `command` is that
/// command without the two names.
pub(crate) async fn warn(
    request: &CopyRequest,
    selection: &Selection,
    command: Suggestion,
    cx: &Context,
) -> Result<Option<Mistake>> {
    let from = request.rewrite.from();
    let to = request.rewrite.to();
    if from.is_empty() || to.is_empty() || is_folder(from) == is_folder(to) || selection.keys == 0 {
        return Ok(None);
    }

    let with_slash = |name: &[u8]| [name, b"/"].concat();
    let source = printable(from);
    let destination = printable(to);
    // Warn even with --quiet, because the next copy with the same mistake would overwrite this one.
    let warn = |effect: String, meant: Suggestion| {
        let warning = message!("{effect}; you probably meant `{}`", meant);
        cx.reporter().warn_always(&warning);
    };

    if selection.is_key && is_folder(to) {
        let name = from.rsplit(|byte| *byte == b'/').next().unwrap_or(from);
        let meant = [to, name].concat();
        warn(
            format!("'{source}' becomes a key named '{destination}'"),
            command.words("--exact").operand(from).operand(&meant),
        );
        let is_single = selection.keys == 1;
        return Ok(Some(if is_single { Mistake::Key(meant) } else { Mistake::Prefix }));
    }

    if is_folder(to) {
        // If no key is below `from/`, the slash is probably intended, as in renaming `job-1` to
        // `jobs/1`.
        if request.count(KeyRange::prefix(with_slash(from))).await? == 0 {
            return Ok(None);
        }
        warn(
            format!("'{source}/NAME' becomes '{destination}/NAME', with two slashes"),
            command.operand(with_slash(from)).operand(to),
        );
    } else {
        // Do not warn if the destination is clearly a prefix, such as `old-`, or if a single key
        // like `archive/` is being renamed.
        let is_meant = request.is_exact
            || to.last().is_some_and(u8::is_ascii_punctuation)
            || (selection.keys == 1 && request.count(KeyRange::single(from)).await? == 1);
        if is_meant {
            return Ok(None);
        }
        warn(
            format!("'{source}NAME' becomes '{destination}NAME', without a slash"),
            command.operand(from).operand(with_slash(to)),
        );
    }
    Ok(Some(Mistake::Prefix))
}
