//! `snapshot check --boot`: etcd on a restored copy of a backup.

use std::fs;
use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use anyhow::Context as _;
use etcd_files::{Backend, MappedFile, NewCluster, Restore, Summary};
use etcdtool_client::base::counted;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::{self, Signals};
use etcdtool_client::cluster::Minor;
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Deadline, Error, Result, maintenance};
use etcdtool_cluster::playground::{Cluster, Spec};
use etcdtool_keys::{Scan, ScanOptions};
use tokio::io::AsyncReadExt as _;

use super::output::Booted;
use crate::commands::local::playground;
use crate::commands::maintenance::snapshot::restore::{cancellable, explain};
use crate::settings::context::Context;

/// How long to wait for etcd to start. It is long because etcd reads the whole database first.
pub(crate) const START_TIMEOUT: Duration = Duration::from_mins(10);

/// Starts etcd, and reads all keys.
pub(crate) async fn boot(
    path: &Path,
    file: &Arc<MappedFile>,
    summary: &Summary,
    etcd: &Path,
    cx: &Context,
) -> Result<Booted> {
    let spec = Spec::single(etcd.to_owned(), START_TIMEOUT);
    spec.check()?;
    let needed = Backend::parse(file)
        .and_then(|backend| backend.storage_version())
        .ok()
        .flatten()
        .and_then(|it| it.parse().ok());
    check_version(&spec, needed).await?;

    let folder = process::TemporaryFolder::create(&std::env::temp_dir(), "etcdtool-boot-")
        .context("cannot create a temporary directory for etcd")?;
    let copy = folder.path().join("data");
    let source = Arc::clone(file);
    let data_dir = copy.clone();
    cancellable(move |is_cancelled| restore(&source, &data_dir, is_cancelled)).await?;

    let started =
        async { Ok::<_, Error>(start_and_read(&spec, &copy, summary.revision, cx).await) };
    let booted = Signals::for_command()?.until_signal(started).await?;
    let unusable = || {
        let message = format!("etcd can't use a copy of {}", path.display());
        Error::new(Kind::Unhealthy, message)
    };
    let booted = booted.map_err(|error| {
        let reason = unusable().local_cause(error.message());
        reason.because(&error)
    })?;

    let expected = summary.latest.len();
    if booted.keys != expected {
        let keys = counted(booted.keys, "key", "keys");
        let reason = format!("it returned {keys} instead of {expected}");
        return Err(unusable().local_cause(reason));
    }
    Ok(booted)
}

/// The limit for the output of `etcd --version`, which has four lines.
const MAX_VERSION_OUTPUT: u64 = 1 << 20;

/// Returns the etcd program's version. Fails if the program is not etcd, or is too old for the
/// backup, which would then look damaged.
pub(crate) async fn check_version(spec: &Spec, needed: Option<Minor>) -> Result<Minor> {
    let etcd = spec.program();
    let name = etcd.display();
    let mut command = process::command(etcd.as_os_str(), &["--version".into()]);
    command.stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = command.spawn().context("cannot run `etcd --version`")?;
    let mut output = Vec::new();
    if let Some(stdout) = child.stdout.take() {
        let read = stdout.take(MAX_VERSION_OUTPUT).read_to_end(&mut output).await;
        read.context("cannot read the output of `etcd --version`")?;
    }
    let output = String::from_utf8_lossy(&output);
    let version =
        output.lines().find_map(|line| line.strip_prefix("etcd Version: ")?.parse::<Minor>().ok());
    let version = version.ok_or_else(|| Error::usage(format!("{name} is not etcd")))?;
    match needed {
        Some(needed) if needed > version => {
            let message = format!("the snapshot is from etcd {needed}, but {name} is {version}");
            Err(Error::usage(message).hint(format!("use --etcd PATH to select etcd {needed}")))
        }
        _ => Ok(version),
    }
}

/// Restores a single-member cluster with authentication off. The original cluster's members do not
/// know this member.
fn restore(file: &MappedFile, data_dir: &Path, is_cancelled: &AtomicBool) -> Result<()> {
    let member = ("m1".to_owned(), vec!["http://localhost:2380".to_owned()]);
    let cluster = NewCluster::new([member], "snapshot-check");
    let restore = Restore {
        cluster: &cluster.ok_or_else(|| Error::failed("the cluster has no member"))?,
        name: "m1",
        data_dir,
        wal_dir: None,
        // The caller has already verified the checksum.
        skip_hash_check: true,
        bump_revision: 0,
        disable_auth: true,
    };
    let restored = restore.run(file, is_cancelled);
    restored.map_err(|error| explain(error, data_dir))
}

async fn start_and_read(spec: &Spec, copy: &Path, revision: i64, cx: &Context) -> Result<Booted> {
    let cluster = Cluster::start_on(spec, |members| {
        members.iter().try_for_each(|member| Ok(fs::rename(copy, &member.data_dir)?))
    });
    let cluster = cluster.await.map_err(playground::explain)?;
    let connection =
        playground::connection_without_user(&cluster, Deadline::never(), cx.reporter())?;
    let version = maintenance::status(&connection).await?.version;
    // Read at the backup's revision, so that keys whose lease expires in the meantime are still
    // counted.
    let request = GetRequest { revision, ..GetRequest::of(KeyRange::prefix("")) };
    let options = ScanOptions::relaxed(&connection);
    let mut scan = Scan::start(connection, request, options).await?;
    while scan.next().await?.is_some() {}
    let keys = scan.keys() as u64;
    cluster.stop().await.map_err(playground::explain)?;
    Ok(Booted { version, keys })
}
