//! Commands that run with the environment of a cluster.

use std::ffi::OsString;

use anyhow::{Context, Result};
use etcdtool_client::base::process::{self, Signals};

use super::cluster::Cluster;
use super::environment::{CONNECTION, PREFIXES, pid_variable};

/// Runs a command with the environment of the cluster. Returns its exit code, or 128 + the number of the signal that ended
/// it.
pub async fn run_command(
    cluster: &Cluster,
    command: &[OsString],
    signals: &mut Signals,
) -> Result<u8> {
    let (program, arguments) = command.split_first().context("no command to run")?;
    let mut command = process::command(program, arguments);
    for prefix in PREFIXES {
        for name in CONNECTION {
            command.env_remove(format!("{prefix}{name}"));
        }
    }
    for member in cluster.members() {
        command.env(pid_variable(&member.name), member.pid.to_string());
    }
    let child = command.envs(cluster.environment()).spawn();
    let mut child = child.with_context(|| format!("cannot run {}", program.display()))?;
    let code = process::wait(&mut child, signals).await;
    code.context("cannot wait for the command")
}
