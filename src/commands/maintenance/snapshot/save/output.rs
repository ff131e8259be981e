//! The output of `snapshot save`.

use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

use etcd_client::proto::PbStatusResponse;
use etcdtool_backups::save::Fetched;
use etcdtool_client::Endpoint;
use etcdtool_client::base::to_hex;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{
    FilePath, Id, Output, Table, Text, etcdctl, readable_duration, readable_size, seconds, table,
};
use crate::settings::options::WriteOut;

/// The output of `snapshot save`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct SnapshotSaveOutput {
    /// The file.
    file: FilePath,
    /// Endpoint of the source, as on the command line.
    endpoint: Option<String>,
    /// Member ID of the source, in hex.
    member_id: Option<Id>,
    /// Revision of the source just before the snapshot. The snapshot has at least this revision.
    revision: Option<i64>,
    /// Size of the snapshot in bytes, before compression and encryption: the backend and its
    /// checksum of 32 bytes.
    size: u64,
    /// SHA-256 of the backend in hex, as at the end of the file.
    sha256: String,
    /// Version of the server.
    version: Option<String>,
    /// Version of the storage format; empty before etcd 3.6.
    storage_version: String,
    /// Duration in seconds.
    #[serde(rename = "took_seconds", serialize_with = "seconds")]
    #[schemars(with = "f64")]
    took: Duration,
}

impl SnapshotSaveOutput {
    /// Builds the output. `source` is the member and its status before the snapshot, if the status
    /// was requested.
    pub fn new(
        file: &Path,
        source: Option<(Endpoint, PbStatusResponse)>,
        fetched: Fetched,
        took: Duration,
    ) -> Self {
        let (endpoint, status) = source.unzip();
        let header = status.as_ref().and_then(|status| status.header);
        Self {
            file: FilePath(file.to_owned()),
            endpoint: endpoint.map(|endpoint| endpoint.to_string()),
            member_id: header.map(|header| Id(header.member_id)),
            revision: header.map(|header| header.revision),
            size: fetched.size,
            sha256: to_hex(&fetched.sha256),
            version: status.map(|status| status.version),
            storage_version: fetched.version,
            took,
        }
    }
}

impl Output for SnapshotSaveOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.write_all(b"Snapshot saved at ")?;
        out.write_all(self.file.0.as_os_str().as_encoded_bytes())?;
        out.write_all(b"\n")?;
        match self.storage_version.as_str() {
            "" => Ok(()),
            version => writeln!(out, "Server version {version}"),
        }
    }

    /// Names the real version of the server. etcdctl's line has the storage version, such as 3.6.0
    /// for etcd 3.6.16.
    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        match &self.version {
            Some(version) => writeln!(out, "saved snapshot {} (etcd {version})", self.file),
            None => writeln!(out, "saved snapshot {}", self.file),
        }
    }

    fn table(&self) -> Table {
        let table = table!(
            "FILE" => &self.file,
            "ENDPOINT" => self.endpoint.as_deref().unwrap_or_default(),
            "ID" => self.member_id.map(|id| id.to_string()).unwrap_or_default(),
            "REVISION" => self.revision.map(|revision| revision.to_string()).unwrap_or_default(),
            "SIZE" => readable_size(self.size),
            "VERSION" => self.version.as_deref().unwrap_or_default(),
            "TOOK" => readable_duration(self.took),
        );
        table.expendable(["TOOK", "VERSION", "ID", "ENDPOINT"])
    }
}
