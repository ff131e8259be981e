//! Options that several commands share.

use std::path::PathBuf;

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Suggestion;
use etcdtool_keys::KeySource;
use etcdtool_kubernetes::{KeyRing, ObjectReader, Selected, Selection};
use kube_objects::LabelSelector;

use crate::settings::context::Context;
use crate::settings::options::Candidates;
use crate::settings::table;
use crate::settings::{Origin, Settings};

/// Namespaces and labels, as for kubectl.
#[derive(Args, Clone, Debug)]
pub(super) struct FilterOptions {
    /// Select objects in this namespace [default: default]
    #[arg(
        short,
        long,
        value_name = "NAMESPACE",
        add = Candidates::Namespaces,
        conflicts_with = "all_namespaces"
    )]
    namespace: Option<String>,
    /// Select objects in all namespaces
    #[arg(short = 'A', long)]
    all_namespaces: bool,
    /// Select objects with these labels: 'app=web,tier!=db,zone in (a,b)'
    #[arg(short = 'l', long, value_name = "LABELS")]
    selector: Option<LabelSelector>,
}

impl FilterOptions {
    pub(super) fn has_labels(&self) -> bool {
        self.selector.is_some()
    }

    pub(super) fn has_all_namespaces(&self) -> bool {
        self.all_namespaces
    }

    /// The selection of these words, for example `cm/settings`.
    pub(super) fn selection(&self, words: &[String]) -> Result<Selection> {
        let selection = Selection::parse(words)?;
        let selection = selection.in_namespace(self.namespace.as_deref(), self.all_namespaces);
        Ok(selection.with_labels(self.selector.clone()))
    }
}

/// How keys are found.
#[derive(Args, Clone, Debug)]
pub(super) struct PrefixOptions {
    /// The API server's --etcd-prefix [default: /registry or /kubernetes.io]
    #[arg(long, value_name = "PREFIX")]
    etcd_prefix: Option<String>,
}

/// How keys are found and values are decrypted.
#[derive(Args, Clone, Debug)]
pub(super) struct ReaderOptions {
    /// Decrypt values with the keys in this EncryptionConfiguration
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    encryption_config: Option<PathBuf>,
    #[command(flatten)]
    prefix: PrefixOptions,
}

impl ReaderOptions {
    /// Returns these options with `prefix` as the fallback if the user has not set one.
    pub(super) fn or_prefix(&self, prefix: Option<&str>, cx: &Context) -> Self {
        let mut options = self.clone();
        if options.prefix.etcd_prefix.is_none() && cx.settings().etcd_prefix.is_none() {
            options.prefix.etcd_prefix = prefix.map(str::to_owned);
        }
        options
    }

    /// Appends the flags that the user gave to a suggested `kube` command.
    pub(super) fn add_to(&self, mut command: Suggestion) -> Suggestion {
        if let Some(file) = &self.encryption_config {
            command = command.words("--encryption-config").arg(file.display());
        }
        if let Some(prefix) = &self.prefix.etcd_prefix {
            command = command.words("--etcd-prefix").arg(prefix);
        }
        command
    }

    pub(super) async fn open(
        &self,
        source: KeySource,
        serializable: bool,
        cx: &Context,
    ) -> Result<ObjectReader> {
        self.open_for(None, source, serializable, cx).await
    }

    /// Resolves the selection in a WAL. A CRD is usually older than the WAL, so this falls back to
    /// the cluster.
    pub(super) async fn resolve_in_log(
        &self,
        selection: &Selection,
        log: &ObjectReader,
        cx: &Context,
    ) -> Result<Vec<Selected>> {
        let error = match selection.resolve(log).await {
            Ok(selected) => return Ok(selected),
            Err(error) => error,
        };
        let cluster = KeySource::Cluster(cx.endless_connection());
        let resolve = async { selection.resolve(&self.open(cluster, false, cx).await?).await };
        Box::pin(resolve).await.map_err(|_| error)
    }

    /// Opens a reader. `wanted` is the object's key if only one object will be read.
    pub(super) async fn open_for(
        &self,
        wanted: Option<&str>,
        source: KeySource,
        serializable: bool,
        cx: &Context,
    ) -> Result<ObjectReader> {
        let settings = cx.settings();
        let prefix = self.prefix.etcd_prefix.as_deref().or(settings.etcd_prefix.as_deref());
        let key_ring = self.key_ring(settings, cx)?;
        let timeout = cx.command_timeout();
        let reader = ObjectReader::open(source, serializable, timeout, prefix, wanted, key_ring);
        Ok(reader.await?.with_progress(cx.reporter()))
    }

    /// A reader for the cluster of another context, with the Kubernetes settings of that context
    /// unless flags override them.
    pub(super) async fn open_context(
        &self,
        source: KeySource,
        own: &Settings,
        cx: &Context,
    ) -> Result<ObjectReader> {
        let current = cx.settings();
        // The current context's prefix belongs to another cluster, so inherit a prefix only from
        // the environment variable.
        let prefix = current.explanation(table::ETCD_PREFIX);
        let of_variable = if prefix.is_some_and(|it| matches!(it.origin, Origin::Variable(_))) {
            current.etcd_prefix.as_ref()
        } else {
            None
        };
        let prefix = self.prefix.etcd_prefix.as_ref().or(own.etcd_prefix.as_ref()).or(of_variable);

        let has_own_keys = self.encryption_config.is_none() && own.encryption_config.is_some();
        let key_ring = if has_own_keys {
            match self.key_ring(own, cx) {
                Ok(key_ring) => key_ring,
                // Only warn, because equal values can be compared without decrypting them.
                Err(error) => {
                    let warning = format!("cannot use the context's encryption keys: {error}");
                    cx.reporter().warn(&warning);
                    self.key_ring(current, cx)?
                }
            }
        } else {
            self.key_ring(current, cx)?
        };

        let prefix = prefix.map(String::as_str);
        let reader =
            ObjectReader::open(source, false, cx.command_timeout(), prefix, None, key_ring);
        Ok(reader.await?.with_progress(cx.reporter()))
    }

    fn key_ring(&self, settings: &Settings, cx: &Context) -> Result<KeyRing> {
        let config = self.encryption_config.as_ref().or(settings.encryption_config.as_ref());
        let tunnel = settings.connection.tunnel.as_ref();
        KeyRing::open(config.map(PathBuf::as_path), tunnel, cx.reporter())
    }
}
