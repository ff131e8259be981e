//! A member that joins a running cluster with the variables that `member add` prints.

use std::path::PathBuf;
use std::process::{Child, Stdio};

use super::environment::scratch;
use super::ports::free_url;
use super::spawn;
use super::versions::Version;

/// A member's process. It ends when dropped, and with the test run at the latest.
pub(crate) struct NewMember {
    pub(crate) client_url: String,
    folder: PathBuf,
    process: Child,
}

impl NewMember {
    /// Starts it with the `ETCD_` variables in `environment`, which has a line `NAME="value"` for
    /// each.
    pub(crate) fn start(version: &Version, environment: &str, peer_url: &str) -> Self {
        let client_url = free_url();
        let folder = tempfile::tempdir_in(scratch()).unwrap().keep();
        let process = spawn(|command| {
            let variables = environment.lines().filter_map(|line| line.split_once('='));
            let variables = variables.filter(|(name, _)| name.starts_with("ETCD_"));
            command
                .arg(version.program("etcd"))
                .arg("--data-dir")
                .arg(folder.join("data"))
                .args(["--listen-peer-urls", peer_url])
                .args(["--listen-client-urls", &client_url])
                .args(["--advertise-client-urls", &client_url])
                .envs(variables.map(|(name, value)| (name, value.trim_matches('"'))))
                .stdin(Stdio::null())
                .stdout(Stdio::null())
                .stderr(Stdio::null());
        });
        Self { client_url, folder, process }
    }
}

impl Drop for NewMember {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}
