//! The files of common Kubernetes installations.

use std::fs;
use std::path::{Path, PathBuf};

/// The file layout of one Kubernetes distribution. Each path segment can contain a `*`, for example
/// for the node name.
pub(super) struct Installation {
    pub(super) name: &'static str,
    pub(super) endpoint: &'static str,
    /// Candidate paths of the CA certificate, which differs between versions. The first existing
    /// one is used.
    pub(super) cacerts: &'static [&'static str],
    pub(super) cert: &'static str,
    pub(super) key: &'static str,
    /// Path of the API server's `EncryptionConfiguration`; `None` if the distribution has no
    /// standard path for it.
    pub(super) encryption_config: Option<&'static str>,
    /// The file with the settings of the node's etcd, if that lists the members.
    pub(super) etcd_settings: Option<&'static str>,
}

pub(super) const INSTALLATIONS: &[Installation] = &[
    Installation {
        name: "kubeadm",
        endpoint: "https://127.0.0.1:2379",
        cacerts: &["/etc/kubernetes/pki/etcd/ca.crt"],
        cert: "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
        key: "/etc/kubernetes/pki/etcd/healthcheck-client.key",
        encryption_config: None,
        etcd_settings: Some("/etc/kubernetes/manifests/etcd.yaml"),
    },
    Installation {
        name: "k3s",
        endpoint: "https://127.0.0.1:2379",
        cacerts: &["/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt"],
        cert: "/var/lib/rancher/k3s/server/tls/etcd/server-client.crt",
        key: "/var/lib/rancher/k3s/server/tls/etcd/server-client.key",
        encryption_config: Some("/var/lib/rancher/k3s/server/cred/encryption-config.json"),
        etcd_settings: Some("/var/lib/rancher/k3s/server/db/etcd/config"),
    },
    Installation {
        name: "rke2",
        endpoint: "https://127.0.0.1:2379",
        cacerts: &["/var/lib/rancher/rke2/server/tls/etcd/server-ca.crt"],
        cert: "/var/lib/rancher/rke2/server/tls/etcd/server-client.crt",
        key: "/var/lib/rancher/rke2/server/tls/etcd/server-client.key",
        encryption_config: Some("/var/lib/rancher/rke2/server/cred/encryption-config.json"),
        etcd_settings: Some("/var/lib/rancher/rke2/server/db/etcd/config"),
    },
    Installation {
        name: "kops",
        endpoint: "https://127.0.0.1:4001",
        cacerts: &["/etc/kubernetes/pki/kube-apiserver/etcd-ca.crt"],
        cert: "/etc/kubernetes/pki/kube-apiserver/etcd-client.crt",
        key: "/etc/kubernetes/pki/kube-apiserver/etcd-client.key",
        encryption_config: Some("/srv/kubernetes/kube-apiserver/encryptionconfig.yaml"),
        etcd_settings: None,
    },
    Installation {
        name: "OpenShift",
        endpoint: "https://localhost:2379",
        cacerts: &[
            "/etc/kubernetes/static-pod-resources/etcd-certs/configmaps/etcd-all-bundles/server-ca-bundle.crt",
            "/etc/kubernetes/static-pod-resources/etcd-certs/configmaps/etcd-serving-ca/ca-bundle.crt",
        ],
        cert: "/etc/kubernetes/static-pod-resources/etcd-certs/secrets/etcd-all-certs/etcd-peer-*.crt",
        key: "/etc/kubernetes/static-pod-resources/etcd-certs/secrets/etcd-all-certs/etcd-peer-*.key",
        encryption_config: Some(
            "/etc/kubernetes/static-pod-resources/kube-apiserver-pod-*/secrets/encryption-config/encryption-config",
        ),
        etcd_settings: None,
    },
];

/// The existing files below `root` that match a path. They are sorted, so that the first
/// certificate and the first key belong to the same node.
pub(super) fn existing(root: &Path, pattern: &str) -> Vec<PathBuf> {
    let mut found = vec![root.to_owned()];
    for name in pattern.trim_start_matches('/').split('/') {
        found = match name.split_once('*') {
            None => found.iter().map(|folder| folder.join(name)).collect(),
            Some((start, end)) => {
                let entries = found.iter().flat_map(fs::read_dir).flatten().flatten();
                let matches = |path: &PathBuf| {
                    let name = path.file_name().and_then(|name| name.to_str());
                    name.is_some_and(|name| name.starts_with(start) && name.ends_with(end))
                };
                entries.map(|entry| entry.path()).filter(matches).collect()
            }
        };
    }
    found.retain(|file| file.exists());
    found.sort();
    found
}
