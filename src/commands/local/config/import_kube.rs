//! `config import-kube`: a context for the etcd of the Kubernetes cluster on this machine.

use std::path::Path;

use clap::Args;

use super::file;
use super::import_env::refuse_existing;
use super::output::ConfigChangeOutput;
use crate::base::error::{Error, Kind, Result};
use crate::base::{Outcome, Suggestion, message};
use crate::kubernetes::etcd_access::{EtcdAccess, find};
use crate::output::{FilePath, Printer};
use crate::settings::config::{self, edit};
use crate::settings::context::Context;
use crate::settings::table::setting_named;

const EXAMPLES: &str = "\
Examples:
  sudo -E etcdtool config import-kube
  sudo -E etcdtool config import-kube prod

The flags of the running API server have the endpoints, the certificates and the key prefix. Without
an API server, the files of kubeadm, k3s, rke2, kops and OpenShift are used. Usually only root may
read them.";

/// Create a context for the etcd of the Kubernetes cluster on this machine
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ImportKubeArgs {
    /// Name of the new context
    #[arg(default_value = "kubernetes")]
    name: String,
}

pub fn run(args: &ImportKubeArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigChangeOutput>()?;
    config::check_name(&args.name).map_err(Error::usage)?;
    let found = find(Path::new("/"));
    let [access] = found.as_slice() else {
        return Err(not_one(&found, &args.name));
    };
    let files = [
        ("cacert", &access.cacert),
        ("cert", &access.cert),
        ("key", &access.key),
    ];
    let files = files
        .into_iter()
        .filter_map(|(name, path)| Some((name, path.as_ref()?.display().to_string())));
    let settings: Vec<_> = [("endpoints", access.endpoints.clone())]
        .into_iter()
        .chain(files)
        .chain(access.prefix.clone().map(|prefix| ("etcd-prefix", prefix)))
        .collect();
    let (path, name) = (file(cx)?, args.name.as_str());
    edit(&path, |before, editor| {
        refuse_existing(before, name)?;
        settings
            .iter()
            .try_for_each(|(setting, value)| match setting_named(setting) {
                Some(setting) => editor.set(name, setting, value),
                None => Ok(()),
            })
    })?;
    let overrides = access.overrides.iter().flat_map(|list| list.split(','));
    for (resource, servers) in overrides.filter_map(|it| it.split_once('#')) {
        let (resource, servers) = (resource.trim_start_matches('/'), servers.replace(';', ","));
        cx.reporter().warn(&format!(
            "--etcd-servers-overrides keeps {resource} in another etcd, which needs its own context: {servers}"
        ));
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

fn not_one(found: &[EtcdAccess], name: &str) -> Error {
    if found.is_empty() {
        let message =
            "there is no API server here, and no certificate for etcd that this user can read";
        let error = Error::new(Kind::NotFound, message);
        return error.hint(message!(
            "run it as root on a control-plane node; for another machine, copy the CA, the certificate and the key from there, then run `{}` with the node's address",
            Suggestion::on_config("config set").arg(name).words("endpoints=https://10.0.0.1:2379 cacert=ca.crt cert=client.crt key=client.key")
        ));
    }
    let endpoints: Vec<_> = found
        .iter()
        .map(|access| access.endpoints.as_str())
        .collect();
    let message = format!(
        "there are several clusters here: {}",
        endpoints.join(" and ")
    );
    Error::usage(message).hint(message!(
        "choose one with `{}`",
        Suggestion::on_config("config set")
    ))
}
