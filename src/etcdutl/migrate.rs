//! `etcdutl migrate`.

use std::path::PathBuf;

use clap::Args;
use etcd_files::{MigrateError, StorageVersion};
use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};
use serde_json::json;

use super::check_exists;
use super::log::Log;
use crate::commands::maintenance::migrate::explain;

#[derive(Args, Debug)]
pub(super) struct MigrateArgs {
    /// Data directory
    #[arg(long, value_name = "DIR")]
    pub(super) data_dir: PathBuf,
    /// Write-ahead log directory, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR")]
    wal_dir: Option<PathBuf>,
    /// etcd version that will use the data, at least 3.5
    #[arg(long, value_name = "X.Y")]
    target_version: String,
    /// Set the version even if that etcd version can't read all the data
    #[arg(long)]
    force: bool,
}

impl MigrateArgs {
    /// Parses `--target-version`. A malformed version, or one below 3.5, is a usage error.
    pub(super) fn target(&self) -> Result<StorageVersion> {
        let text = &self.target_version;
        let is_major_and_minor = text.matches('.').count() == 1;
        let version = match StorageVersion::parse(text) {
            Some(version) if is_major_and_minor => version,
            _ => {
                let message =
                    format!("wrong target version format, expected \"X.Y\", got \"{text}\"");
                return Err(Error::usage(message));
            }
        };
        if version < StorageVersion::FIRST {
            Err(Error::usage(format!(
                "target version \"{version}\" not supported. Minimal \"3.5\""
            )))
        } else {
            Ok(version)
        }
    }

    pub(super) fn run(&self, target: StorageVersion, log: &Log<'_>) -> Result<Outcome> {
        check_exists(&self.data_dir.join("member/snap/db"))?;
        let wal_dir = self.wal_dir.as_deref();
        let migrate = |force| etcd_files::migrate(&self.data_dir, wal_dir, target, force);
        let refused = match migrate(false) {
            Ok(before) => {
                log_steps(before, target, log);
                return Ok(Outcome::DONE);
            }
            Err(error) => error,
        };

        let refusal = refusal(&refused, target);
        if self.force
            && let Some(reason) = &refusal
        {
            let message = "normal migrate failed, trying with force";
            log.info(message, &[("error", json!(reason))]);
            migrate(true).map_err(|error| explain(error, &self.data_dir, target))?;
            let version = ("storage-version", json!(target.to_string()));
            if target == StorageVersion::FIRST {
                log.warn("forcefully cleared storage version", &[])
            } else {
                log.warn("forcefully set storage version", &[version])
            }
            return Ok(Outcome::DONE);
        }

        match &refused {
            MigrateError::UnknownVersion => log.error(
                "failed to detect storage version. Please make sure you are using data dir from etcd v3.5 and older",
                &[],
            ),
            MigrateError::Log(error) => {
                let error = ("error", json!(error.to_string()));
                log.error("Failed to finalize config", &[error]);
            }
            MigrateError::Unsupported(from, to) if from.major != to.major => {
                let versions = [("storage-version", json!(format!("{from}.0"))), ("target-storage-version", json!(format!("{to}.0")))];
                log.error("Changing major storage version is not supported", &versions);
            }
            _ => {}
        }

        let error = explain(refused, &self.data_dir, target);
        Err(match refusal {
            Some(refusal) => error.etcdctl_message(refusal),
            None => error,
        })
    }
}

/// Logs each minor version on the way.
fn log_steps(before: StorageVersion, target: StorageVersion, log: &Log<'_>) {
    if before == target {
        let version = ("storage-version", json!(target.to_string()));
        log.info("storage version up-to-date", &[version]);
    }
    let steps: Vec<_> = if before < target {
        (before.minor + 1..=target.minor).collect()
    } else {
        (target.minor..before.minor).rev().collect()
    };
    for minor in steps {
        let version = json!(format!("{}.{minor}.0", target.major));
        log.info("updated storage version", &[("new-storage-version", version)]);
    }
}

/// The real etcdutl's message for a refusal that --force overrides, or `None` for other errors.
fn refusal(error: &MigrateError, target: StorageVersion) -> Option<String> {
    match error {
        MigrateError::Unsupported(from, to) => {
            let reason = if from.major != to.major {
                "changing major storage version is not supported".to_owned()
            } else {
                let minor = if from < to {
                    from.minor.max(StorageVersion::LAST.minor) + 1
                } else {
                    from.minor
                };
                format!("version \"{}.{minor}.0\" is not supported", from.major)
            };
            Some(format!("cannot create migration plan: {reason}"))
        }
        MigrateError::NewerEntries(needed) => Some(format!(
            "cannot downgrade storage, WAL contains newer entries, as the target version ({target}.0) is lower than the version ({needed}.0) detected from WAL logs"
        )),
        _ => None,
    }
}
