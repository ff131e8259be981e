//! The connection to the destination cluster.

use std::sync::Arc;

use etcd_client::proto::PbResponseHeader;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{
    Connection, ConnectionSettings, Deadline, Error, Identity, Password, Result,
};
use etcdtool_keys::PrefixRewrite;
use secrecy::SecretString;

use crate::settings::context::Context;

/// Connects to the destination, and prompts for its password if that is missing.
pub(crate) async fn connect(settings: ConnectionSettings, cx: &Context) -> Result<Connection> {
    let ask = |name: &str| {
        let instead = format!("set ETCDTOOL_DEST_PASSWORD for the user {name}");
        cx.ask_secret("Destination Password: ", &instead)
    };
    let settings = ConnectionSettings { is_destination: true, ..settings };
    connect_with(settings, ask, cx).await
}

/// Connects to a cluster other than the current one. `ask` returns a user's password if the
/// settings have none.
pub(in crate::commands) async fn connect_with(
    mut settings: ConnectionSettings,
    ask: impl Fn(&str) -> Result<SecretString>,
    cx: &Context,
) -> Result<Connection> {
    settings.discover(cx.reporter()).await?;
    cx.unlock_key(&settings, "use a context with key-passphrase-file")?;
    if let Some(Identity::User { name, password }) = &mut settings.identity
        && password.known().is_none()
    {
        let found = match password {
            Password::Command(command) => command.run()?,
            _ => ask(name)?,
        };
        *password = Password::Known(found.into());
    }
    let endpoints = settings.endpoints.clone();
    let reporter = cx.reporter().clone();
    let settings = Arc::new(settings);
    let connection = Connection::new(endpoints, settings, Deadline::never(), reporter);
    // Print the route, because with a tunnel the same address can mean two different servers.
    let route = match (connection.via(), &cx.settings().connection.tunnel) {
        (Some(via), _) => format!("through {via}"),
        (None, Some(first)) => format!("from this machine, not through {}", first.via()),
        (None, None) => return Ok(connection),
    };
    let endpoints = connection.endpoint_list();
    cx.reporter().status(&format!("connecting to {endpoints} {route}"));
    Ok(connection)
}

/// Fails if the destination's endpoints belong to different clusters.
pub(in crate::commands) async fn require_one_destination(destination: &Connection) -> Result<()> {
    let checked = destination.clone().require_one_cluster_without_login().await;
    checked.map_err(|error| {
        error.about("at the destination").hint("specify endpoints from one cluster only")
    })
}

/// The error for a mirror that would read its own copies.
pub(crate) fn loop_error() -> Error {
    let message = "the destination is the source cluster: the copies would be mirrored again";
    Error::usage(message)
        .hint("within one cluster, neither --prefix nor --dest-prefix may begin with the other")
}

/// Whether both connections reach the same cluster. Clusters started with the same names and URLs
/// share an ID, so this also checks that the destination's revision lies between two reads of the
/// source's.
pub(in crate::commands) async fn is_same_cluster(
    source: &Connection,
    destination: &Connection,
    rewrite: &PrefixRewrite,
) -> Result<bool> {
    let of_source = async || {
        let header = header(source, rewrite.from()).await;
        header.map_err(|error| error.about("querying the source"))
    };
    let before = of_source().await?;
    let other = header(destination, rewrite.to()).await;
    let other = other.map_err(|error| error.about("querying the destination"))?;
    if before.cluster_id != other.cluster_id {
        return Ok(false);
    }
    let after = of_source().await?;
    Ok((before.revision..=after.revision).contains(&other.revision))
}

/// Reads a response header. It reads at `prefix`, because the user may have no access to other
/// keys.
async fn header(connection: &Connection, prefix: &[u8]) -> Result<PbResponseHeader> {
    let key = KeyRange::single(prefix).for_reading();
    let read = connection.kv().await?.get(key.key(), None).await?;
    Ok(read.0.header.unwrap_or_default())
}
