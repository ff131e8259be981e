//! `migrate`: prepares the data of a stopped member for another version of etcd.

use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use clap::Args;
use etcd_files::{Backend, FileError, MappedFile, MigrateError, StorageVersion};
use etcdtool_backups::database_path;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::in_place::inside_data_dir;
use schemars::JsonSchema;
use serde::Serialize;

use super::shared::files::change_failed;
use crate::output::{FilePath, Output, Printer, Table, Text, etcdctl, table};
use crate::settings::options::WriteOut;

const EXAMPLES: &str = "\
Examples:
  etcdtool migrate --data-dir /var/lib/etcd --target-version 3.6

You need this if a cluster was stopped after `etcdtool downgrade enable`, before its members had
prepared their data themselves. An upgrade does not need this: etcd migrates at startup.
`etcdtool help moving` shows how to move to another cluster.";

/// Prepare a stopped member's data for another etcd version
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct MigrateArgs {
    /// Data directory of the stopped member
    #[arg(long, value_name = "DIR")]
    data_dir: PathBuf,
    /// Directory of the write-ahead log, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR")]
    wal_dir: Option<PathBuf>,
    /// Target etcd version, from 3.5 to 3.7
    #[arg(long, value_name = "X.Y", value_parser = version)]
    target_version: StorageVersion,
}

fn version(text: &str) -> std::result::Result<StorageVersion, String> {
    let known = StorageVersion::FIRST..=StorageVersion::LAST;
    let is_major_and_minor = text.matches('.').count() == 1;
    match StorageVersion::parse(text) {
        Some(version) if is_major_and_minor && known.contains(&version) => Ok(version),
        _ => Err(format!("expected a version from {} to {}", known.start(), known.end())),
    }
}

impl MigrateArgs {
    pub fn run(&self, printer: &mut Printer) -> Result<Outcome> {
        if let Some(error) = inside_data_dir(&self.data_dir) {
            return Err(error);
        }
        let target = self.target_version;
        let cluster = cluster_version(&database_path(&self.data_dir))?;
        if let Some(cluster) = cluster
            && target < cluster
        {
            let message = format!(
                "etcd {target} would not start on {}, whose cluster has version {cluster}",
                self.data_dir.display()
            );
            let hint = message!(
                "run `{}` while the cluster is running",
                Suggestion::on_cluster("downgrade enable").arg(target)
            );
            return Err(Error::failed(message).hint(hint));
        }
        let wal_dir = self.wal_dir.as_deref();
        printer.check::<MigrateOutput>()?;
        let before = etcd_files::migrate(&self.data_dir, wal_dir, target, false);
        let before = before.map_err(|error| explain(error, &self.data_dir, target))?;
        printer.print(&MigrateOutput::new(&self.data_dir, before, target))?;
        Ok(Outcome::DONE)
    }
}

fn cluster_version(database: &Path) -> Result<Option<StorageVersion>> {
    let read = || {
        let file = MappedFile::open(database)?;
        let version = Backend::parse(&file)?.cluster_version()?;
        Ok(version.as_deref().and_then(StorageVersion::parse))
    };
    read().map_err(|error| change_failed(database, error))
}

/// The error for data that was not migrated.
pub fn explain(error: MigrateError, data_dir: &Path, target: StorageVersion) -> Error {
    match error {
        MigrateError::UnknownVersion => {
            Error::failed(format!("{} has no version", data_dir.display()))
                .hint("the data is from etcd 3.4: start etcd 3.5 on it first")
        }
        MigrateError::Unsupported(from, to) => {
            Error::usage(format!("data from etcd {from} can't be migrated to {to}"))
                .hint("only 3.5, 3.6 and 3.7 are supported")
        }
        MigrateError::NewerEntries(needed) => Error::failed(format!(
            "the write-ahead log has entries for etcd {needed}, which etcd {target} can't read"
        ))
        .hint("start the cluster again, save a snapshot, and restore it with the older version"),
        MigrateError::Database(error) => change_failed(&database_path(data_dir), error),
        MigrateError::Log(FileError { path, error }) => match error {
            etcd_files::Error::Io(error) if error.kind() == ErrorKind::NotFound => {
                Error::usage(format!("{} has no write-ahead log", path.display()))
                    .hint("if etcd runs with --wal-dir, pass the same flag here")
            }
            error => change_failed(&path, error),
        },
    }
}

/// The output of `migrate`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct MigrateOutput {
    /// The data directory.
    data_dir: FilePath,
    /// Version of the storage format before, for example `3.7`.
    version_before: String,
    /// Version of the storage format now.
    version_after: String,
}

impl MigrateOutput {
    pub fn new(data_dir: &Path, before: StorageVersion, after: StorageVersion) -> Self {
        Self {
            data_dir: FilePath(data_dir.to_owned()),
            version_before: before.to_string(),
            version_after: after.to_string(),
        }
    }
}

impl Output for MigrateOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let before = &self.version_before;
        let after = &self.version_after;
        writeln!(out, "{}, {before} -> {after}", self.data_dir)
    }

    fn table(&self) -> Table {
        table!(
            "DATA DIR" => &self.data_dir,
            "BEFORE" => &self.version_before,
            "AFTER" => &self.version_after,
        )
    }

    /// etcdutl prints nothing.
    fn write_out(&self, _: WriteOut, _: &mut Text<'_>) -> io::Result<()> {
        Ok(())
    }
}
