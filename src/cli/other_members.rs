//! The hint for a context that reaches only the member on its SSH host, if that member is down.

use std::path::Path;
use std::time::Duration;

use etcdtool_client::base::error::{Error, Kind, Stage};
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::{Deadline, Endpoint, Tunnel, path_on_host};
use etcdtool_cluster::join::Settings;
use etcdtool_kubernetes::etcd_access::settings_of_etcd;

use crate::settings::context::Context;

/// The error must not wait long for its hint.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Adds the way to the other members to an error for a member that the SSH host cannot connect to.
pub(super) fn add_hint(error: Error, cx: &Context) -> Error {
    let connection = &cx.settings().connection;
    let (Some(tunnel), [own]) = (&connection.tunnel, connection.endpoints.as_slice()) else {
        return error;
    };
    let is_own_failure = error.causes().iter().any(|cause| {
        cause.stage == Stage::Connect && cause.endpoint.as_deref() == Some(own.as_str())
    });
    if error.kind() != Kind::Unreachable
        || !is_own_failure
        || !own.is_local()
        || tunnel.via().names_cluster()
    {
        return error;
    }
    let cacert = connection.tls.settings().cacert.as_deref();
    let deadline = Deadline::after(TIMEOUT);
    let search = deadline.limit(find(tunnel, cacert, own));
    let found = block_on(async { Ok::<_, Error>(search.await.flatten()) })
        .ok()
        .flatten();
    let endpoints = found.as_deref().unwrap_or("URL,URL");
    let mut settings = cx.settings().explained.iter();
    let context = settings
        .find(|it| it.setting == "context")
        .and_then(|it| it.value.as_deref());
    let shown = printable(endpoints.as_bytes());
    error.add_hint(match context {
        Some(name) if found.is_some() => message!(
            "if only this node's member is down, reach the other members through the node: add --context {} --endpoints {shown}, or save them with `{}`",
            printable(name.as_bytes()),
            Suggestion::on_config("config set").arg(name).arg(format!("endpoints={},{endpoints}", own.as_str()))
        ),
        Some(name) => message!(
            "if only this node's member is down, reach the other members through the node: add --context {} --endpoints with their client URLs",
            printable(name.as_bytes())
        ),
        None => message!("if only this node's member is down, reach the other members through the node: add --endpoints {shown}"),
    })
}

/// The client URLs of the other members in the settings of the node's etcd, assuming the scheme and the port of its `own` one.
async fn find(tunnel: &Tunnel, cacert: Option<&Path>, own: &Endpoint) -> Option<String> {
    let file = settings_of_etcd(path_on_host(cacert?)?)?;
    let text = tunnel.read_on_host(file, &[]).await.ok()?;
    let hosts = Settings::new(&String::from_utf8_lossy(&text)).other_hosts();
    let scheme = if own.is_tls() { "https" } else { "http" };
    let (_, port) = own.as_str().rsplit_once(':')?;
    let urls = hosts.iter().map(|host| format!("{scheme}://{host}:{port}"));
    let urls = Vec::from_iter(urls.filter(|url| Endpoint::parse(url, false).is_ok()));
    (!urls.is_empty()).then(|| urls.join(","))
}
