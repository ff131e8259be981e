//! The messages for a selection without objects.

use etcdtool_client::Error;
use etcdtool_client::base::error::Kind;
use etcdtool_kubernetes::Selected;

use crate::settings::context::Context;

/// The hint about `-n` and `-A`. Returns `None` with `-A`, and for cluster-scoped kinds.
fn namespace_hint(selected: &[Selected]) -> Option<&'static str> {
    let has_namespace = selected.iter().any(|it| it.range.has_namespace());
    has_namespace.then_some("-n selects another namespace, -A all of them")
}

pub(super) fn report(selected: &[Selected], cx: &Context) {
    let hint = namespace_hint(selected).map(|hint| format!("; {hint}")).unwrap_or_default();
    cx.reporter().status(&format!("no such objects{hint}"));
}

/// The error for an empty selection, for commands that need an object.
pub(super) fn not_found(message: impl Into<String>, selected: &[Selected]) -> Error {
    let error = Error::new(Kind::NotFound, message);
    namespace_hint(selected).into_iter().fold(error, Error::hint)
}
