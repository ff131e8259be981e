//! `config import-kube`: a context for the etcd of the Kubernetes cluster on this machine, or on an
//! SSH host.

use std::path::Path;
use std::time::Duration;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Message, Outcome, Suggestion, message};
use etcdtool_client::maintenance::status;
use etcdtool_client::{Connection, Connector, Error, Result, Tunnel, file_on_host};
use etcdtool_keys::KeySource;
use etcdtool_kubernetes::etcd_access::{EtcdAccess, find, find_on_host};
use etcdtool_kubernetes::{KeyRing, ObjectReader};

use super::file;
use super::import_env::refuse_existing;
use super::output::ConfigChangeOutput;
use crate::commands::kv::diff::of_context;
use crate::output::{FilePath, Printer};
use crate::settings::config::{self, edit};
use crate::settings::context::Context;
use crate::settings::table::{self, Setting};

const EXAMPLES: &str = "\
Examples:
  sudo etcdtool config import-kube
  etcdtool config import-kube prod --via ssh://admin@node1

The endpoints, certificates and key prefix come from the running API server's flags or, without an
API server, from the files of kubeadm, k3s, rke2, kops or OpenShift. Usually only root can read the
files. With --via they stay on the node: each command reads them there, with sudo if necessary.
The command tests the new context, and warns if it does not work.";

/// Create a context for a Kubernetes cluster's etcd, locally or through --via
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ImportKubeArgs {
    /// Name of the new context
    #[arg(default_value = "kubernetes")]
    name: String,
}

pub async fn run(args: &ImportKubeArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigChangeOutput>()?;
    config::check_name(&args.name).map_err(Error::usage)?;

    let tunnel = cx.settings().connection.tunnel.as_deref();
    let found = match tunnel {
        None => find(Path::new("/")),
        Some(tunnel) if tunnel.via().names_cluster() => {
            let error = Error::usage(
                "import-kube needs the files of a control plane node: use --via ssh://NODE",
            );
            return Err(error.hint(message!(
                "if etcd runs in pods, use `{}`",
                Suggestion::on_config("config set")
                    .arg(&args.name)
                    .arg(format!("via={}", tunnel.via()))
            )));
        }
        Some(tunnel) => {
            tunnel.open(Duration::ZERO, cx.reporter()).await?;
            with_readable_authority(find_on_host(tunnel).await?, tunnel).await
        }
    };
    let [access] = found.as_slice() else {
        return Err(not_one(&found, &args.name, tunnel));
    };

    let mut settings = vec![(table::ENDPOINTS, access.endpoints.clone())];
    match tunnel {
        Some(tunnel) => settings.extend(settings_on_host(access, tunnel, cx).await?),
        None => settings.extend(tls_files(access).map(|(key, it)| (key, it.display().to_string()))),
    }
    if let Some(prefix) = &access.prefix {
        settings.push((table::ETCD_PREFIX, prefix.clone()));
    }

    let path = file(cx)?;
    let name = args.name.as_str();
    edit(&path, |before, editor| {
        refuse_existing(before, name)?;
        for (key, value) in &settings {
            editor.set(name, key, value)?;
        }
        Ok(())
    })?;

    let overrides = access.overrides.iter().flat_map(|list| list.split(','));
    for (resource, servers) in overrides.filter_map(|it| it.split_once('#')) {
        let resource = resource.trim_start_matches('/');
        let servers = servers.replace(';', ",");
        cx.reporter().warn(&format!(
            "--etcd-servers-overrides keeps {resource} in another etcd, which needs its own context: {servers}"
        ));
    }

    if let Err(error) = Box::pin(try_context(name, cx)).await {
        let mut warning =
            message!("the context was saved, but is not working at the moment: {error}");
        if let Some(hint) = error.hint_message() {
            warning = Message::join([warning, hint.clone()], "; ");
        }
        cx.reporter().warn_always(&warning);
        // k3s has no API server process whose flags would reveal kine, so mention it as a possible
        // cause.
        if tunnel.is_some() && error.kind() == Kind::Unreachable && !access.is_of_server {
            cx.reporter().warn_always("a cluster on kine, such as k3s with SQLite, has only a Unix socket, which cannot be reached through a tunnel");
        }
    }

    printer.print(&ConfigChangeOutput {
        file: FilePath(path),
        context: Some(name.to_owned()),
        message: format!(
            "the context {name} is created from {}: {}",
            access.origin, access.endpoints
        ),
    })?;
    Ok(Outcome::DONE)
}

/// Reads the cluster with the saved context. Fails if that is impossible, and warns of each part
/// that does not work.
async fn try_context(name: &str, cx: &Context) -> Result<()> {
    let mut settings = of_context(&format!("@{name}"), cx)?;
    // Reuse the open tunnel, so that the user logs in only once.
    settings.connection.tunnel.clone_from(&cx.settings().connection.tunnel);

    let config = settings.encryption_config.as_deref();
    let tunnel = settings.connection.tunnel.as_ref();
    let key_ring = KeyRing::open(config, tunnel, cx.reporter())?;
    if config.is_some()
        && let Err(error) = key_ring.configuration(&[], "")
    {
        cx.reporter().warn(&format!("encrypted objects cannot be read: {error}"));
    }

    settings.connection.discover(cx.reporter()).await?;
    let connector = Connector::new(settings.connection, cx.reporter().clone());
    let connection = connector.connection();
    let source = KeySource::Cluster(connection);
    let prefix = settings.etcd_prefix.as_deref();
    let reader =
        ObjectReader::open(source, false, cx.command_timeout(), prefix, None, KeyRing::empty())
            .await?;
    if reader.is_empty().await? {
        cx.reporter().warn_always(&format!(
            "the context was saved, but etcd has no Kubernetes objects under {}",
            reader.prefix()
        ));
    }

    if let endpoints @ [_, _, ..] = connector.settings().endpoints.as_slice() {
        let ask = async |connection: Connection| status(&connection).await;
        let answers = connector.ask_each_within(connector.fresh_deadline(), endpoints, ask);
        for (endpoint, answer) in answers.await {
            if let Err(error) = answer {
                let reason = error.reason();
                cx.reporter().warn_always(&format!(
                    "the endpoint {endpoint} is not working at the moment: {reason}"
                ));
            }
        }
    }
    Ok(())
}

fn tls_files(access: &EtcdAccess) -> impl Iterator<Item = (&'static Setting, &Path)> {
    let files =
        [(table::CACERT, &access.cacert), (table::CERT, &access.cert), (table::KEY, &access.key)];
    files.into_iter().filter_map(|(key, path)| Some((key, path.as_deref()?)))
}

/// Drops the installations whose CA file cannot be read, unless that would leave none. This is
/// needed because below a folder that only root can enter, every kind of installation appears to be
/// present.
async fn with_readable_authority(found: Vec<EtcdAccess>, tunnel: &Tunnel) -> Vec<EtcdAccess> {
    if found.len() < 2 {
        return found;
    }
    let mut readable = Vec::new();
    for access in &found {
        match access.cacert.as_deref().and_then(Path::to_str) {
            Some(path) if tunnel.read_on_host(path, &[]).await.is_err() => {}
            _ => readable.push(access.clone()),
        }
    }
    if readable.is_empty() { found } else { readable }
}

/// The settings for the tunnel, and for the files that the user can read on its host.
async fn settings_on_host(
    access: &EtcdAccess,
    tunnel: &Tunnel,
    cx: &Context,
) -> Result<Vec<(&'static Setting, String)>> {
    let keys = access.encryption_config.as_deref().map(|path| (table::ENCRYPTION_CONFIG, path));
    let files: Vec<_> = tls_files(access).chain(keys).collect();
    let paths: Vec<_> = files.iter().filter_map(|(_, path)| path.to_str()).collect();
    let mut settings = vec![(table::VIA, tunnel.via().to_string())];
    for ((key, file), path) in files.iter().zip(&paths) {
        if !path.starts_with('/') {
            return Err(Error::usage(format!("the API server uses a relative path for {path}"))
                .hint("set the files with `config set`, as via:/ABSOLUTE/PATH"));
        }
        match tunnel.read_on_host(path, &paths).await {
            Ok(_) => settings.push((key, file_on_host(file).display().to_string())),
            Err(error) if Some((*key, *file)) != keys => return Err(error),
            // Do not warn about a missing encryption config, because k3s has that file only if
            // encryption is enabled.
            Err(error) if error.kind() == Kind::Usage && !access.is_of_server => {
                cx.reporter().detail(&error.reason())
            }
            Err(error) => cx.reporter().warn(&format!(
                "encryption-config was omitted, so encrypted objects cannot be read: {error}"
            )),
        }
    }
    Ok(settings)
}

fn not_one(found: &[EtcdAccess], name: &str, tunnel: Option<&Tunnel>) -> Error {
    if found.is_empty()
        && let Some(tunnel) = tunnel
    {
        let message = format!("{} has no API server, and no certificate for etcd", tunnel.via());
        return Error::new(Kind::NotFound, message).hint("specify a control plane node");
    }
    if found.is_empty() {
        let message =
            "there is no API server here, and no certificate for etcd that this user can read";
        let error = Error::new(Kind::NotFound, message);
        return error.hint(message!(
            "run it as root on a control-plane node; for another machine, add --via ssh://NODE, or copy the CA, the certificate and the key from there, then run `{}` with the node's address",
            Suggestion::on_config("config set").arg(name).words("endpoints=https://10.0.0.1:2379 cacert=/path/ca.crt cert=/path/client.crt key=/path/client.key")
        ));
    }
    let endpoints: Vec<_> = found
        .iter()
        .map(|access| format!("{} (from {})", access.endpoints, access.origin))
        .collect();
    let message = format!("there are several clusters here: {}", endpoints.join(" and "));
    Error::usage(message)
        .hint(message!("choose one with `{}`", Suggestion::on_config("config set")))
}
