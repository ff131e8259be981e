//! Suggests how to reach the other members when a context's only endpoint, the member on its SSH
//! host, is down.

use std::path::Path;
use std::time::Duration;

use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::base::{Message, Suggestion, message, printable, shell_word};
use etcdtool_client::maintenance::status;
use etcdtool_client::{Deadline, Endpoint, Error, Tunnel, path_on_host};
use etcdtool_cluster::join::Settings;
use etcdtool_kubernetes::etcd_access::settings_of_etcd;

use crate::cli::Command;
use crate::settings::context::Context;
use crate::settings::table;

/// The timeout for each lookup behind the hint. It is short because it delays the error.
const TIMEOUT: Duration = Duration::from_secs(5);

/// If the SSH host cannot connect to its own member, adds a hint on how to reach the other members.
pub(in crate::cli) fn add_hint(error: Error, command: &Command, cx: &Context) -> Error {
    let connection = &cx.settings().connection;
    let (Some(tunnel), [own]) = (&connection.tunnel, connection.endpoints.as_slice()) else {
        return error;
    };

    // No hint for `defrag`, because following it would defragment other members than intended.
    let defragments = matches!(command, Command::Defrag(_));
    let is_failure = matches!(error.kind(), Kind::Unreachable | Kind::Unhealthy);
    if defragments
        || !is_failure
        || !command.describe().needs_cluster()
        || !own.is_local()
        || tunnel.via().names_cluster()
    {
        return error;
    }

    if !error.is_silent() {
        return if is_refused_by(own, &error) {
            error.add_hint(hint(tunnel, own, cx))
        } else {
            error
        };
    }

    // A check such as `health` has printed its verdict and returns no cause, so the member has to
    // be asked again.
    let deadline = Deadline::after(TIMEOUT);
    let is_down = deadline.limit(async {
        let connection = cx.connection().with_capped_timeout(TIMEOUT);
        let status = status(&connection).await;
        status.is_err_and(|it| is_refused_by(own, &it)) && tunnel.run_on_host("true").await.is_ok()
    });
    if block_on(async { Ok::<_, Error>(Box::pin(is_down).await) }).is_ok_and(|it| it == Some(true))
    {
        cx.reporter().status(&hint(tunnel, own, cx));
    }
    error
}

fn is_refused_by(own: &Endpoint, error: &Error) -> bool {
    error.kind() == Kind::Unreachable
        && error
            .causes()
            .iter()
            .any(|it| it.stage == Stage::Connect && it.endpoint.as_deref() == Some(own.as_str()))
}

fn hint(tunnel: &Tunnel, own: &Endpoint, cx: &Context) -> Message {
    let connection = &cx.settings().connection;
    let cacert = connection.tls.settings().cacert.as_deref();
    let deadline = Deadline::after(TIMEOUT);
    let search = deadline.limit(find(tunnel, cacert, own));
    let found = block_on(async { Ok::<_, Error>(search.await.flatten()) }).ok().flatten();
    let endpoints = found.as_deref().unwrap_or("URL,URL");

    let context = cx.settings().explanation(table::CONTEXT).and_then(|it| it.value.as_deref());
    let shown = shell_word(endpoints);
    match context {
        Some(name) if found.is_some() => message!(
            "if only this node's member is down, reach the other members through the node: add --context {} --endpoints {shown}, or save them with `{}`",
            printable(name.as_bytes()),
            Suggestion::on_config("config set")
                .arg(name)
                .arg(format!("endpoints={},{endpoints}", own.as_str()))
        ),
        Some(name) => message!(
            "if only this node's member is down, reach the other members through the node: add --context {} --endpoints with their client URLs",
            printable(name.as_bytes())
        ),
        None => message!(
            "if only this node's member is down, reach the other members through the node: add --endpoints {shown}"
        ),
    }
}

/// Derives the other members' client URLs from the node's etcd settings, assuming the same scheme
/// and port as `own`.
async fn find(tunnel: &Tunnel, cacert: Option<&Path>, own: &Endpoint) -> Option<String> {
    let file = settings_of_etcd(path_on_host(cacert?)?)?;
    let text = tunnel.read_on_host(file, &[]).await.ok()?;
    let hosts = Settings::new(&String::from_utf8_lossy(&text)).other_hosts();
    let scheme = if own.is_tls() { "https" } else { "http" };
    let (_, port) = own.as_str().rsplit_once(':')?;
    let urls: Vec<_> = hosts
        .iter()
        .map(|host| format!("{scheme}://{host}:{port}"))
        .filter(|url| Endpoint::parse(url, false).is_ok())
        .collect();
    (!urls.is_empty()).then(|| urls.join(","))
}
