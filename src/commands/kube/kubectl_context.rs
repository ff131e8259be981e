//! The warning that printed kubectl commands can go to another cluster than the one that was read.

use etcdtool_client::base::printable;

use crate::settings::context::Context;

/// Call it once, after a command has printed kubectl commands. Behind a tunnel, kubectl on this machine can select any cluster. The
/// recorded `kube-context` is no answer, because that cluster may only host etcd's pods.
pub(in crate::commands) fn warn(cx: &Context) {
    let Some(tunnel) = &cx.settings().connection.tunnel else {
        return;
    };
    let mut settings = cx.settings().explained.iter();
    let context = settings
        .find(|it| it.setting == "context")
        .and_then(|it| it.value.as_ref());
    let context = context.map(|name| format!(" (etcdtool's context {name})"));
    let warning = format!(
        "before you run kubectl, check that kubectl's current context selects the cluster whose etcd is behind {}{}",
        tunnel.via(),
        context.unwrap_or_default()
    );
    cx.reporter().warn_always(&*printable(warning.as_bytes()));
}
