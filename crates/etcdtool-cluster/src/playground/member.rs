//! The members of a cluster, and how each is started.

use std::path::{Path, PathBuf};

use tokio::process::Command;

use super::certificates::TlsFiles;
use super::ports::Ports;
use super::spec::Spec;

#[derive(Clone, Debug)]
pub struct LocalMember {
    /// `m1`, `m2` and so on.
    pub name: String,
    pub client_url: String,
    pub peer_url: String,
    /// 0 before it is started.
    pub pid: u32,
    pub data_dir: PathBuf,
    pub log_file: PathBuf,
}

impl LocalMember {
    pub(super) fn new(number: usize, ports: Ports, scheme: &str, root: &Path) -> Self {
        Self {
            name: format!("m{number}"),
            client_url: format!("{scheme}://127.0.0.1:{}", ports.client),
            peer_url: format!("{scheme}://127.0.0.1:{}", ports.peer),
            pid: 0,
            data_dir: root.join(format!("m{number}")),
            log_file: root.join(format!("m{number}.log")),
        }
    }

    /// The command that starts the member as one of `members`.
    pub(super) fn command(&self, members: &[Self], tls: Option<&TlsFiles>, spec: &Spec) -> Command {
        let mut command = bound_to_this_process(spec);
        // Remove these variables: etcd would read `ETCD_` ones as flags, and the others may hold
        // passwords.
        for (name, _) in std::env::vars_os() {
            let prefixes = ["ETCD_", "ETCDTOOL_", "ETCDCTL_"];
            let text = name.to_string_lossy();
            if prefixes.iter().any(|prefix| text.starts_with(prefix)) {
                command.env_remove(&name);
            }
        }

        let cluster = members
            .iter()
            .map(|it| format!("{}={}", it.name, it.peer_url))
            .collect::<Vec<_>>()
            .join(",");
        command.arg("--data-dir").arg(&self.data_dir).args([
            "--name",
            &self.name,
            "--listen-client-urls",
            &self.client_url,
            "--advertise-client-urls",
            &self.client_url,
            "--listen-peer-urls",
            &self.peer_url,
            "--initial-advertise-peer-urls",
            &self.peer_url,
            "--initial-cluster",
            &cluster,
            // Use a token that is unique on this machine, so that members of different clusters
            // reject each other.
            "--initial-cluster-token",
            &format!("etcdtool-playground-{cluster}"),
            "--initial-cluster-state",
            "new",
            // etcd 3.4 logs plain text by default.
            "--logger",
            "zap",
            "--log-outputs",
            "stderr",
            "--log-level",
            "warn",
        ]);

        if let Some(tls) = tls {
            for prefix in ["--", "--peer-"] {
                let flag = |name| format!("{prefix}{name}");
                command.arg(flag("cert-file")).arg(&tls.server_certificate);
                command.arg(flag("key-file")).arg(&tls.server_key);
                command.arg(flag("trusted-ca-file")).arg(&tls.authority);
                command.arg(flag("client-cert-auth"));
            }
        }

        if spec.data_dir.is_none() {
            command.arg("--unsafe-no-fsync");
        }
        command.args(&spec.etcd_arg);
        command
    }
}

/// Starts etcd through `etcdtool bound-to-parent`, so that it ends with this process, however that
/// ends.
fn bound_to_this_process(spec: &Spec) -> Command {
    match std::env::current_exe() {
        Ok(launcher) if cfg!(target_os = "linux") => {
            let mut command = Command::new(launcher);
            let parent = std::process::id().to_string();
            command.args(["bound-to-parent", &parent, "--"]).arg(spec.program());
            command
        }
        _ => Command::new(spec.program()),
    }
}
