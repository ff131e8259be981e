//! The undo command that `del` and `import` print.

use etcdtool_client::base::{Suggestion, message};
use etcdtool_keys::{Revisions, WriteChecksum};

use crate::settings::context::Context;

/// The keys that an undo command selects.
pub(crate) enum Scope {
    Key(Vec<u8>),
    Prefix(Vec<u8>),
}

/// Prints and returns the command that undoes the writes, if there were any. All of them must be in
/// `scope`. `has_unknown` is whether there may be writes outside `revisions`.
pub(crate) fn report(
    revisions: &Revisions,
    checksum: WriteChecksum,
    has_unknown: bool,
    scope: &Scope,
    cx: &Context,
) -> Option<String> {
    let reporter = cx.reporter();
    let before = revisions.first() - 1;
    if before < 0 {
        return None;
    }
    if revisions.is_full() {
        let diff = Suggestion::on_cluster("diff").arg(format!("rev={before}"));
        reporter.warn(&message!(
            "no undo command: the writes are spread over too many revisions; `{}` shows all clients' changes", diff
        ));
        return None;
    }
    if has_unknown {
        reporter.warn("a response was lost: the undo command may miss the keys in that request");
    }

    let (Scope::Key(key) | Scope::Prefix(key)) = scope;
    // An argument cannot contain a NUL, so name the keys by the part before it. The revisions still
    // select only our writes.
    let (key, is_prefix) = match key.iter().position(|byte| *byte == 0) {
        Some(nul) => (key.split_at(nul).0, true),
        None => (key.as_slice(), matches!(scope, Scope::Prefix(_))),
    };
    let revert = Suggestion::on_cluster("revert --changes")
        .arg(revisions)
        .words("--checksum")
        .arg(checksum)
        .words(if is_prefix { "--prefix" } else { "" })
        .operand(key);
    let command = revert.render(cx.connection_flags());
    reporter.labelled("undo", &command);
    Some(command)
}
