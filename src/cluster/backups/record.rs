//! The JSON file beside a snapshot.

use std::fs::File;
use std::io::{self, ErrorKind};
use std::path::Path;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::BackupName;
use crate::base::error::system_reason;
use crate::base::files::{SMALL, read_at_most};
use crate::base::to_hex;
use crate::cluster::snapshot::Fetched;

const FORMAT: &str = "etcdtool-backup";
/// Increased when an older version would misread a file.
const FORMAT_VERSION: u32 = 1;

/// The JSON file of a backup.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
pub struct BackupRecord {
    /// `etcdtool-backup`.
    format: String,
    /// Version of this format: 1.
    format_version: u32,
    /// Cluster ID in hex.
    pub cluster_id: String,
    /// Time of the backup, in UTC.
    pub time: String,
    /// Endpoint that sent the snapshot.
    pub endpoint: String,
    /// Version of its etcd.
    pub etcd_version: String,
    /// Revision of the snapshot. With `piped` it can be higher.
    pub revision: i64,
    /// Number of keys; null with `piped`.
    pub keys: Option<u64>,
    /// Size of the snapshot in bytes.
    pub size: u64,
    /// SHA-256 in hex at the end of the snapshot, of the bytes before it.
    pub sha256: String,
    /// Whether `--pipe` passed the snapshot to a command, so that it is not in this directory.
    pub piped: bool,
    /// Number of the cluster's history: it grows by one whenever the revision goes back, as after a restore.
    #[serde(default)]
    pub history: u32,
    /// The damage that `backup check` has found; absent without any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub damage: Option<String>,
}

/// The first fields of every version of the format.
#[derive(Deserialize)]
struct Head {
    format: String,
    format_version: u32,
}

impl BackupRecord {
    /// The record of a snapshot that is in the directory if its keys have been counted.
    pub fn new(
        name: BackupName,
        endpoint: &str,
        etcd_version: &str,
        revision: i64,
        keys: Option<u64>,
        fetched: &Fetched,
    ) -> Self {
        Self {
            format: FORMAT.to_owned(),
            format_version: FORMAT_VERSION,
            cluster_id: format!("{:x}", name.cluster),
            time: name.timestamp(),
            endpoint: endpoint.to_owned(),
            etcd_version: etcd_version.to_owned(),
            revision,
            keys,
            size: fetched.size,
            sha256: to_hex(&fetched.sha256),
            piped: keys.is_none(),
            history: 0,
            damage: None,
        }
    }

    /// Returns none if the file does not exist, and the reason if it cannot be used.
    pub(super) fn read(path: &Path) -> Result<Option<Self>, String> {
        match File::open(path).and_then(|file| read_at_most(SMALL, file)) {
            Ok(bytes) => Self::parse(&bytes).map(Some),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(system_reason(&error)),
        }
    }

    fn parse(bytes: &[u8]) -> Result<Self, String> {
        let damaged = |error: serde_json::Error| format!("damaged: {error}");
        let head: Head = serde_json::from_slice(bytes).map_err(damaged)?;
        if head.format != FORMAT {
            return Err(format!("its format is not {FORMAT}"));
        }
        if head.format_version != FORMAT_VERSION {
            let version = head.format_version;
            return Err(format!(
                "it has version {version} of the format, and this etcdtool reads version {FORMAT_VERSION}"
            ));
        }
        serde_json::from_slice(bytes).map_err(damaged)
    }

    /// The content of the file.
    pub fn to_json(&self) -> io::Result<Vec<u8>> {
        let mut text = serde_json::to_vec_pretty(self)?;
        text.push(b'\n');
        Ok(text)
    }
}
