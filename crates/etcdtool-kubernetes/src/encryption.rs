//! The keys with which the API server encrypts values.

use std::path::Path;
use std::sync::{Arc, OnceLock};

use anyhow::Context as _;
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::SavedFile;
use etcdtool_client::base::{Reporter, yaml};
use etcdtool_client::{Endpoint, Error, Result, Tunnel, path_on_host};
use kube_objects::EncryptionKeys;

use crate::api_server::ApiServer;
use crate::installations::{INSTALLATIONS, existing};

const FLAG: &str = "encryption-provider-config";

/// The encryption keys from the given configuration file. Without a file, this machine is searched
/// for keys when the first encrypted value is read.
pub struct KeyRing {
    given: Option<EncryptionKeys>,
    /// A configuration file on the SSH host, which is not read until its keys are needed.
    on_host: Option<(Arc<Tunnel>, String)>,
    found: OnceLock<EncryptionKeys>,
    reporter: Reporter,
}

impl KeyRing {
    pub fn open(
        config: Option<&Path>,
        tunnel: Option<&Arc<Tunnel>>,
        reporter: &Reporter,
    ) -> Result<Self> {
        let on_host = tunnel.cloned().zip(config.and_then(path_on_host).map(str::to_owned));
        let given = match config {
            Some(file) if on_host.is_none() => Some(read(file)?),
            _ => None,
        };
        Ok(Self { given, on_host, found: OnceLock::new(), reporter: reporter.clone() })
    }

    /// A key ring that has no keys and does not search for any.
    pub fn empty() -> Self {
        Self {
            given: None,
            on_host: None,
            found: OnceLock::from(EncryptionKeys::default()),
            reporter: Reporter::silent(),
        }
    }

    /// The keys to try. Keys that were found on this machine may belong to another cluster.
    pub fn keys(&self) -> &EncryptionKeys {
        let warn =
            |error: Error| self.reporter.warn(&format!("{}: {}", error.message(), error.reason()));
        let found = || match &self.on_host {
            Some((tunnel, path)) => read_on_host(tunnel, path).map_err(warn).unwrap_or_default(),
            None => find(Path::new("/"), &self.reporter),
        };
        let given = self.given.as_ref();
        given.unwrap_or_else(|| self.found.get_or_init(found))
    }

    /// The configuration of the API server that stores its objects at these endpoints with this
    /// prefix; none if it is unknown.
    pub fn configuration(
        &self,
        endpoints: &[Endpoint],
        prefix: &str,
    ) -> Result<Option<EncryptionKeys>> {
        match (&self.given, &self.on_host) {
            (Some(given), _) => Ok(Some(given.clone())),
            (None, Some((tunnel, path))) => read_on_host(tunnel, path).map(Some),
            (None, None) => in_use(Path::new("/"), endpoints, prefix),
        }
    }
}

/// The keys of the running API servers and of the installations below `root`.
fn find(root: &Path, reporter: &Reporter) -> EncryptionKeys {
    let named = ApiServer::running(root).filter_map(|server| server.file(FLAG));
    let installed = INSTALLATIONS
        .iter()
        .filter_map(|it| it.encryption_config)
        .flat_map(|file| existing(root, file));
    let warn = |error: Error| reporter.warn(&format!("{}: {}", error.message(), error.reason()));
    let readable = named.chain(installed).filter_map(|file| read(&file).map_err(warn).ok());
    readable.fold(EncryptionKeys::default(), EncryptionKeys::with)
}

fn in_use(root: &Path, endpoints: &[Endpoint], prefix: &str) -> Result<Option<EncryptionKeys>> {
    let is_cluster = |list: &str| has_one_of(list, endpoints);
    let mut servers = ApiServer::running(root).filter(|it| it.prefix() == prefix);
    if let Some(server) = servers.find(|it| it.flag("etcd-servers").is_some_and(is_cluster)) {
        let keys = server.file(FLAG).map(|file| read(&file)).transpose()?;
        return Ok(Some(keys.unwrap_or_default()));
    }
    let installed = INSTALLATIONS.iter().filter(|it| is_cluster(it.endpoint));
    let files =
        installed.filter_map(|it| it.encryption_config).flat_map(|file| existing(root, file));
    // Take the highest number, because OpenShift has a numbered folder for each revision.
    let newest = files.max_by_key(|file| (file.as_os_str().len(), file.clone()));
    newest.map(|file| read(&file)).transpose()
}

/// Whether a comma-separated list of URLs contains one of the endpoints.
fn has_one_of(list: &str, endpoints: &[Endpoint]) -> bool {
    let address = |text: &str| {
        let endpoint = Endpoint::parse(&text.replace("localhost:", "127.0.0.1:"), false);
        Some(endpoint.ok()?.address().clone())
    };
    let ours: Vec<_> = endpoints.iter().filter_map(|it| address(it.as_str())).collect();
    let mut listed = list.split(',').filter_map(address);
    listed.any(|it| ours.contains(&it))
}

fn read(file: &Path) -> Result<EncryptionKeys> {
    parse(file, &SavedFile::open(file)?)
}

/// Reads the configuration from the SSH host. It runs in its own runtime, because values are
/// decoded in synchronous code.
fn read_on_host(tunnel: &Tunnel, path: &str) -> Result<EncryptionKeys> {
    let read = || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        runtime
            .context("preparing to read a file through the tunnel failed")?
            .block_on(tunnel.read_on_host(path, &[path]))
    };
    let content = std::thread::scope(|scope| scope.spawn(read).join());
    let content = content.map_err(|_| Error::failed(format!("reading {path} failed")))??;
    parse(Path::new(path), &SavedFile::new(path, content))
}

fn parse(file: &Path, saved: &SavedFile) -> Result<EncryptionKeys> {
    let keys =
        yaml::first_document(&saved.lossy_text()).and_then(|it| EncryptionKeys::from_config(&it));
    keys.map_err(|reason| {
        let message = format!("{} is not an EncryptionConfiguration", file.display());
        Error::usage(message).cause(Stage::Settings, None, reason)
    })
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn add(root: &Path, file: &str, key: &str) {
        let file = root.join(file);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        let keys = format!(r#"[{{"name": "{key}", "secret": "MDEyMzQ1Njc4OWFiY2RlZg=="}}]"#);
        let providers = format!(r#"[{{"aescbc": {{"keys": {keys}}}}}, {{"identity": {{}}}}]"#);
        let resources = format!(r#"[{{"resources": ["secrets"], "providers": {providers}}}]"#);
        let text = format!(r#"{{"kind": "EncryptionConfiguration", "resources": {resources}}}"#);
        fs::write(file, text).unwrap();
    }

    #[test]
    fn keys_of_each_installation_are_found() {
        let revision = "etc/kubernetes/static-pod-resources/kube-apiserver-pod";
        let of_openshift = "secrets/encryption-config/encryption-config";
        for files in [
            &["var/lib/rancher/k3s/server/cred/encryption-config.json".to_owned()][..],
            &["var/lib/rancher/rke2/server/cred/encryption-config.json".to_owned()],
            &["srv/kubernetes/kube-apiserver/encryptionconfig.yaml".to_owned()],
            // Objects can have the keys of an earlier revision.
            &[format!("{revision}-6/{of_openshift}"), format!("{revision}-7/{of_openshift}")],
        ] {
            let root = tempfile::tempdir().unwrap();
            for (number, file) in files.iter().enumerate() {
                add(root.path(), file, &format!("key{number}"));
            }
            let found = format!("{:?}", find(root.path(), &Reporter::silent()));
            let expected: Vec<_> =
                (0..files.len()).map(|number| ("aescbc", format!("key{number}"))).collect();
            assert_eq!(found, format!("{expected:?}"), "{files:?}");
        }
    }

    #[test]
    fn flag_of_the_api_server_names_a_file_in_its_container() {
        let root = tempfile::tempdir().unwrap();
        add(root.path(), "proc/7/root/etc/enc.yaml", "mine");
        let line = "/usr/local/bin/kube-apiserver\0--encryption-provider-config=/etc/enc.yaml\0";
        fs::write(root.path().join("proc/7/cmdline"), line).unwrap();
        assert_eq!(
            format!("{:?}", find(root.path(), &Reporter::silent())),
            r#"[("aescbc", "mine")]"#
        );
    }

    #[test]
    fn only_the_configuration_of_the_same_cluster_is_in_use() {
        let root = tempfile::tempdir().unwrap();
        let k3s = "var/lib/rancher/k3s/server/cred/encryption-config.json";
        add(root.path(), k3s, "k3s");
        for (process, flags) in [
            (7, "--etcd-servers=http://a:1,http://b:1\0--encryption-provider-config=/enc"),
            (8, "--etcd-servers=http://b:1\0--etcd-prefix=other/"),
        ] {
            add(root.path(), &format!("proc/{process}/root/enc"), "mine");
            let line = root.path().join(format!("proc/{process}/cmdline"));
            fs::write(line, format!("kube-apiserver\0{flags}\0")).unwrap();
        }
        for (endpoint, prefix, expected) in [
            ("b:1", "/registry", r#"Some([("aescbc", "mine")])"#),
            ("b:1", "/other", "Some([])"),
            ("a:1", "/other", "None"),
            ("https://localhost:2379", "/registry", r#"Some([("aescbc", "k3s")])"#),
            ("c:1", "/registry", "None"),
        ] {
            let endpoints = [Endpoint::parse(endpoint, false).unwrap()];
            let found = in_use(root.path(), &endpoints, prefix).unwrap();
            assert_eq!(format!("{found:?}"), expected, "{endpoint}{prefix}");
        }
    }
}
