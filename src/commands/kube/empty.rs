//! The messages for a selection without objects.

use etcdtool_client::Error;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_kubernetes::{ObjectReader, Selected};

use crate::settings::context::Context;

/// The hint about `-n` and `-A`. Returns `None` with `-A`, and for cluster-scoped kinds.
fn namespace_hint(selected: &[Selected]) -> Option<&'static str> {
    let has_namespace = selected.iter().any(|it| it.range.has_namespace());
    has_namespace.then_some("use -n for another namespace, or -A for all namespaces")
}

pub(super) async fn report(selected: &[Selected], reader: &ObjectReader, cx: &Context) {
    if is_prefix_unused(reader).await {
        return cx.reporter().status(&prefix_advice(reader));
    }
    let hint = namespace_hint(selected).map(|hint| format!("; {hint}")).unwrap_or_default();
    cx.reporter().status(&format!("no matching objects{hint}"));
}

/// The error for an empty selection, for commands that need an object.
pub(super) fn not_found(message: impl Into<String>, selected: &[Selected]) -> Error {
    let error = Error::new(Kind::NotFound, message);
    namespace_hint(selected).into_iter().fold(error, Error::hint)
}

/// Whether no key has the reader's prefix. A failed read counts as no, because the result only
/// improves a message.
pub(super) async fn is_prefix_unused(reader: &ObjectReader) -> bool {
    Box::pin(reader.is_empty()).await.unwrap_or(false)
}

/// Replaces the error for a missing object with [`no_objects`] if the prefix has none at all.
pub(super) async fn explain(error: Error, reader: &ObjectReader) -> Error {
    if error.kind() == Kind::NotFound && is_prefix_unused(reader).await {
        return no_objects(reader);
    }
    error
}

/// The error if there are no objects at all. With a wrong prefix or cluster, an empty result would
/// otherwise look like a success.
pub(super) fn no_objects(reader: &ObjectReader) -> Error {
    Error::new(Kind::NotFound, unused_prefix(reader)).hint(prefix_hint(reader))
}

/// Like [`no_objects`], for a command that still succeeds.
pub(super) fn warn_of_prefix(reader: &ObjectReader, cx: &Context) {
    cx.reporter().warn(&prefix_advice(reader));
}

fn prefix_advice(reader: &ObjectReader) -> Message {
    let problem = unused_prefix(reader);
    message!("{problem}: {}", prefix_hint(reader))
}

fn unused_prefix(reader: &ObjectReader) -> String {
    let source = if reader.source().address().is_some() { "file" } else { "cluster" };
    let revision = match reader.revision() {
        0 => String::new(),
        revision => format!(" at revision {revision}"),
    };
    format!("the {source} has no Kubernetes objects under {}{revision}", reader.prefix())
}

fn prefix_hint(reader: &ObjectReader) -> Message {
    let list = match reader.source().address() {
        Some(file) => Suggestion::local("ls / --from").arg(file),
        None => Suggestion::on_cluster("ls /"),
    };
    message!("run `{}` to list the prefixes, then pass the right one to --etcd-prefix", list)
}
