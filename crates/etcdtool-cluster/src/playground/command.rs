//! Commands that run with the environment of a cluster.

use std::ffi::OsString;

use anyhow::{Context, Result};
use etcdtool_client::base::Reporter;
use etcdtool_client::base::env::PLAYGROUND_ENDPOINTS;
use etcdtool_client::base::process::{self, Job, OnHangup, Signals};

use super::cluster::Cluster;
use super::environment::{CONNECTION, PREFIXES, pid_variable};

/// Runs a command with the environment of the cluster. Returns its exit code, or 128 + the number
/// of the signal that ended it.
pub async fn run_command(
    cluster: &Cluster,
    command: &[OsString],
    signals: &mut Signals,
    reporter: &Reporter,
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
    command.env(PLAYGROUND_ENDPOINTS, cluster.endpoints().join(","));
    let job = Job::spawn_supervised(command.envs(cluster.environment()), reporter);
    let mut job = job.with_context(|| format!("cannot run {}", program.display()))?;
    let code = job.supervise(signals, OnHangup::Stop).await;
    code.context("cannot wait for the command")
}
