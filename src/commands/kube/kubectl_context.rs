//! Warns that the suggested kubectl commands may reach a different cluster than the one that was
//! read.

use etcdtool_client::base::printable;

use crate::settings::context::Context;
use crate::settings::table;

/// Prints the warning if etcd is behind a tunnel, since the local kubectl may then point at any
/// cluster. Call it once, after printing kubectl commands. The recorded `kube-context` does not
/// help, because that cluster may only host etcd's pods.
pub(in crate::commands) fn warn(cx: &Context) {
    let Some(tunnel) = &cx.settings().connection.tunnel else {
        return;
    };
    let context = cx.settings().explanation(table::CONTEXT).and_then(|it| it.value.as_ref());
    let context = context.map(|name| format!(" (etcdtool's context {name})"));
    let warning = format!(
        "before you run kubectl, check that its current context points to the cluster whose etcd is behind {}{}",
        tunnel.via(),
        context.unwrap_or_default()
    );
    cx.reporter().warn_always(&*printable(warning.as_bytes()));
}
