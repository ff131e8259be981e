//! How the API server on this machine, or on an SSH host, reaches etcd.

use std::path::{Path, PathBuf};

use etcdtool_client::base::unix_word;
use etcdtool_client::{Result, Tunnel};

use crate::api_server::{ApiServer, DEFAULT_PREFIX, PROGRAM};
use crate::installations::{INSTALLATIONS, Installation, existing};

/// The endpoints and certificates of an etcd cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EtcdAccess {
    /// Where the values were found.
    pub origin: String,
    /// Whether the values come from an API server's flags, in which case each named file must
    /// exist.
    pub is_of_server: bool,
    /// Separated by commas.
    pub endpoints: String,
    pub cacert: Option<PathBuf>,
    pub cert: Option<PathBuf>,
    pub key: Option<PathBuf>,
    pub encryption_config: Option<PathBuf>,
    /// The API server's `--etcd-prefix`, unless it is the default.
    pub prefix: Option<String>,
    /// The API server's `--etcd-servers-overrides`, which lists the resources that are stored in
    /// other etcd clusters.
    pub overrides: Option<String>,
}

/// Finds the etcd clusters that the running API servers below `root` use. If there are none, finds
/// clusters from the installed files.
pub fn find(root: &Path) -> Vec<EtcdAccess> {
    find_among(ApiServer::running(root), |pattern| existing(root, pattern))
}

/// Finds the clusters on the SSH host. Needs no privileges: a file below a folder that the user
/// cannot enter is assumed to exist.
pub async fn find_on_host(tunnel: &Tunnel) -> Result<Vec<EtcdAccess>> {
    let patterns = INSTALLATIONS.iter().flat_map(|it| {
        let others = [it.cert, it.key].into_iter().chain(it.encryption_config);
        it.cacerts.iter().copied().chain(others)
    });
    let files = patterns.map(|pattern| {
        format!(r#"for f in {pattern}; do may_exist "$f" && printf 'file\t%s\t%s\n' '{pattern}' "$f"; done; "#)
    });
    let script = format!(
        r#"may_exist() {{ d=$1; while [ -n "$d" ] && [ ! -e "$d" ]; do d=${{d%/*}}; done; [ "$d" = "$1" ] || [ ! -x "$d/" ]; }}; {} for f in $(grep -ls {PROGRAM} /proc/[0-9]*/cmdline); do printf 'process\t'; tr '\0\n' '\t ' <"$f"; echo; done; true"#,
        files.collect::<String>()
    );
    let output = tunnel.run_on_host(&format!("sh -c {}", unix_word(&script))).await?;
    let output = String::from_utf8_lossy(&output);
    let processes = output.lines().filter_map(|line| line.strip_prefix("process\t"));
    let servers = processes.filter_map(|line| ApiServer::of(line.split('\t')));
    Ok(find_among(servers, |pattern| {
        let start = format!("file\t{pattern}\t");
        let files = output.lines().filter_map(|line| line.strip_prefix(&start));
        files.filter(|file| !file.contains('*')).map(PathBuf::from).collect()
    }))
}

/// The path of etcd's settings file in the installation that has its CA certificate at `cacert`.
pub fn settings_of_etcd(cacert: &str) -> Option<&'static str> {
    INSTALLATIONS.iter().find(|it| it.cacerts.contains(&cacert))?.etcd_settings
}

/// `existing` returns the sorted files that match a pattern.
fn find_among(
    servers: impl Iterator<Item = ApiServer>,
    existing: impl Fn(&str) -> Vec<PathBuf>,
) -> Vec<EtcdAccess> {
    let mut found: Vec<EtcdAccess> = Vec::new();
    for server in servers {
        if let Some(access) = of_server(&server)
            && !found.contains(&access)
        {
            found.push(access);
        }
    }
    if found.is_empty() {
        found.extend(INSTALLATIONS.iter().filter_map(|it| of_files(it, &existing)));
    }
    found
}

fn of_server(server: &ApiServer) -> Option<EtcdAccess> {
    let file = |flag| server.flag(flag).map(PathBuf::from);
    Some(EtcdAccess {
        origin: "the flags of the API server".to_owned(),
        is_of_server: true,
        endpoints: server.flag("etcd-servers")?.to_owned(),
        cacert: file("etcd-cafile"),
        cert: file("etcd-certfile"),
        key: file("etcd-keyfile"),
        encryption_config: file("encryption-provider-config"),
        prefix: Some(server.prefix()).filter(|prefix| prefix != DEFAULT_PREFIX),
        overrides: server.flag("etcd-servers-overrides").map(str::to_owned),
    })
}

fn of_files(
    installation: &Installation,
    existing: impl Fn(&str) -> Vec<PathBuf>,
) -> Option<EtcdAccess> {
    let first = |pattern| existing(pattern).into_iter().next();
    Some(EtcdAccess {
        origin: format!("the certificates of {}", installation.name),
        is_of_server: false,
        endpoints: installation.endpoint.to_owned(),
        cacert: Some(installation.cacerts.iter().copied().find_map(first)?),
        cert: Some(first(installation.cert)?),
        key: Some(first(installation.key)?),
        // Take the highest number, because OpenShift has a numbered folder for each revision.
        encryption_config: installation.encryption_config.and_then(|pattern| {
            existing(pattern).into_iter().max_by_key(|file| (file.as_os_str().len(), file.clone()))
        }),
        prefix: None,
        overrides: None,
    })
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn machine(files: &[&str]) -> tempfile::TempDir {
        let root = tempfile::tempdir().unwrap();
        for file in files {
            let file = root.path().join(file);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, "").unwrap();
        }
        root
    }

    /// Whether the endpoint and the certificates of the only cluster on this machine are these.
    fn assert_found(root: &Path, endpoint: &str, files: [&str; 3]) {
        let found = find(root);
        let [access] = found.as_slice() else {
            panic!("{found:?}");
        };
        let found = [&access.cacert, &access.cert, &access.key];
        let found = found.map(|file| file.clone().unwrap());
        assert_eq!(found, files.map(|file| root.join(file)));
        assert_eq!(access.endpoints, endpoint);
    }

    #[test]
    fn certificates_of_each_installation_are_found() {
        for (folder, port, files) in [
            (
                "etc/kubernetes/pki/etcd",
                2379,
                ["ca.crt", "healthcheck-client.crt", "healthcheck-client.key"],
            ),
            (
                "var/lib/rancher/k3s/server/tls/etcd",
                2379,
                ["server-ca.crt", "server-client.crt", "server-client.key"],
            ),
            (
                "var/lib/rancher/rke2/server/tls/etcd",
                2379,
                ["server-ca.crt", "server-client.crt", "server-client.key"],
            ),
            (
                "etc/kubernetes/pki/kube-apiserver",
                4001,
                ["etcd-ca.crt", "etcd-client.crt", "etcd-client.key"],
            ),
        ] {
            let files = files.map(|file| format!("{folder}/{file}"));
            let files = files.each_ref().map(String::as_str);
            let machine = machine(&files);
            let endpoint = format!("https://127.0.0.1:{port}");
            assert_found(machine.path(), &endpoint, files);
        }
        assert!(find(machine(&["etc/kubernetes/pki/etcd/ca.crt"]).path()).is_empty());
    }

    #[test]
    fn openshift_has_the_certificates_of_all_nodes_and_no_flags_for_etcd() {
        let folder = "etc/kubernetes/static-pod-resources/etcd-certs";
        let path = |file: &str| format!("{folder}/{file}");
        let nodes =
            ["c", "a", "b"].map(|node| path(&format!("secrets/etcd-all-certs/etcd-peer-{node}")));
        for cacert in [
            "configmaps/etcd-serving-ca/ca-bundle.crt",
            "configmaps/etcd-all-bundles/server-ca-bundle.crt",
        ] {
            let mut files: Vec<_> = nodes
                .iter()
                .flat_map(|node| [format!("{node}.key"), format!("{node}.crt")])
                .collect();
            files.push(path(cacert));
            files.push("proc/7/cmdline".to_owned());
            let files: Vec<_> = files.iter().map(String::as_str).collect();
            let machine = machine(&files);
            let line = "kube-apiserver\0--openshift-config=/etc/config.yaml\0";
            fs::write(machine.path().join("proc/7/cmdline"), line).unwrap();
            let pair = ["crt", "key"].map(|end| format!("{}.{end}", nodes[1]));
            let cacert = path(cacert);
            let expected = [&cacert, &pair[0], &pair[1]].map(String::as_str);
            assert_found(machine.path(), "https://localhost:2379", expected);
        }
    }

    #[test]
    fn flags_of_the_api_server_come_first() {
        let machine = machine(&[
            "proc/7/cmdline",
            "etc/kubernetes/pki/etcd/ca.crt",
            "etc/kubernetes/pki/etcd/healthcheck-client.crt",
            "etc/kubernetes/pki/etcd/healthcheck-client.key",
        ]);
        let line = "kube-apiserver\0--etcd-servers=https://10.0.0.1:2379,https://10.0.0.2:2379\0--etcd-cafile\0/ca.crt\0";
        fs::write(machine.path().join("proc/7/cmdline"), line).unwrap();
        let expected = EtcdAccess {
            encryption_config: None,
            origin: "the flags of the API server".to_owned(),
            is_of_server: true,
            endpoints: "https://10.0.0.1:2379,https://10.0.0.2:2379".to_owned(),
            cacert: Some("/ca.crt".into()),
            cert: None,
            key: None,
            prefix: None,
            overrides: None,
        };
        assert_eq!(find(machine.path()), [expected]);
    }
}
