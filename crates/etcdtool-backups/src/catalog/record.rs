//! The JSON file beside a snapshot.

use etcdtool_client::base::files::{Encoding, Form};
use etcdtool_client::base::{time, to_hex};
use etcdtool_client::cluster::Position;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{BackupName, LastWrites};
use crate::save::{Fetched, Stored};

const FORMAT: &str = "etcdtool-backup";
/// The format version. Increase it when an older release would misread the file.
const FORMAT_VERSION: u32 = 2;

/// The JSON file of a backup.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
pub struct BackupRecord {
    /// `etcdtool-backup`.
    format: String,
    /// Version of this format: 2 with `stored`, and 1 otherwise.
    format_version: u32,
    /// Cluster ID in hex.
    pub cluster_id: String,
    /// Time of the backup, in UTC.
    pub time: String,
    /// Endpoint that sent the snapshot.
    pub endpoint: String,
    /// etcd version of that endpoint.
    pub etcd_version: String,
    /// Revision of the snapshot. It can be higher in files that earlier releases wrote without
    /// `keys`.
    pub revision: i64,
    /// Number of keys; null if the snapshot was piped, uploaded, compressed or encrypted.
    pub keys: Option<u64>,
    /// Size of the snapshot in bytes, before compression and encryption.
    pub size: u64,
    /// The SHA-256 checksum at the end of the snapshot, in hex. It covers all preceding bytes.
    pub sha256: String,
    /// Whether `--pipe` passed the snapshot to a command, so that it is not in this directory.
    pub piped: bool,
    /// The file of a compressed or encrypted snapshot; absent for others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    stored: Option<StoredFile>,
    /// Number of the cluster's timeline: it grows by one with each restore that was noticed.
    #[serde(default, rename = "history")]
    pub timeline: u32,
    /// True if `history` comes from a comparison with the previous backup, or if there was none;
    /// absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub compared: bool,
    /// Raft position just before the snapshot, used to detect a restore; null without a quorum.
    /// Earlier releases omit it.
    #[serde(default)]
    pub(super) raft: Option<RaftPosition>,
    /// Used to detect a restore that the revision and the raft position do not reveal. Earlier
    /// releases omit it.
    #[serde(default)]
    pub last_writes: Option<LastWrites>,
    /// The backup that this one continues; null for the first backup of a timeline, and in files of
    /// version 1.0.0.
    #[serde(default)]
    pub predecessor: Option<Predecessor>,
    /// Time of the last check of all pages, in UTC. Earlier releases did not record it, and checked
    /// only snapshots with `keys`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checked: Option<String>,
    /// The damage that a check or a restore has found; absent without any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub damage: Option<String>,
    /// Whether the alarm CORRUPT was raised, so that values may be wrong; null or absent if a
    /// release before 1.4.0 has written the file.
    #[serde(default)]
    pub corrupt_alarm: Option<bool>,
    /// True if the alarm CORRUPT was raised and no majority of the voters confirmed the data, so
    /// that the backup is restored only by its name.
    #[serde(default)]
    pub unconfirmed: bool,
}

/// A compressed or encrypted snapshot.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
struct StoredFile {
    /// Whether it is compressed by zstd.
    compressed: bool,
    /// Whether it is encrypted by age.
    encrypted: bool,
    /// Size in bytes.
    size: u64,
    /// The last 32 bytes in hex.
    end: String,
    /// SHA-256 in hex of all but the last 32 bytes, used to detect damage without a private key.
    sha256: String,
    /// The public keys for which it is encrypted; absent in files of earlier releases.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    recipients: Vec<String>,
}

/// The previous backup of the same timeline.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct Predecessor {
    /// Name of the previous backup.
    pub(crate) name: String,
    /// Revision of the first backup of this timeline. No other timeline has the writes after it.
    #[serde(rename = "history_start")]
    pub(crate) timeline_start: i64,
    /// Whether both backups are proven to share a timeline, by equal writes after `history_start`
    /// or by files between them.
    pub(crate) is_confirmed: bool,
}

/// Numbers that never fall within one timeline of a cluster.
#[derive(Clone, Copy, Debug, Default, Deserialize, Serialize, JsonSchema)]
pub struct RaftPosition {
    /// The raft term.
    term: Option<u64>,
    /// A lower bound of the raft index minus the revision.
    min_surplus: Option<i64>,
    /// An upper bound of the raft index minus the revision.
    max_surplus: Option<i64>,
}

impl RaftPosition {
    pub(crate) fn of(position: &Position) -> Self {
        Self {
            term: position.term,
            min_surplus: position.min_surplus,
            max_surplus: position.max_surplus,
        }
    }

    pub(super) fn at(self, cluster: u64, revision: i64) -> Position {
        Position {
            cluster,
            revision,
            term: self.term,
            min_surplus: self.min_surplus,
            max_surplus: self.max_surplus,
        }
    }
}

/// The first fields of every version of the format.
#[derive(Deserialize)]
struct Head {
    format: String,
    format_version: u32,
}

impl BackupRecord {
    /// The record of a plain snapshot whose pages have just been checked.
    pub fn new(
        name: BackupName,
        endpoint: &str,
        etcd_version: &str,
        revision: i64,
        fetched: &Fetched,
    ) -> Self {
        Self {
            format: FORMAT.to_owned(),
            format_version: 1,
            cluster_id: format!("{:x}", name.cluster),
            time: name.timestamp(),
            endpoint: endpoint.to_owned(),
            etcd_version: etcd_version.to_owned(),
            revision,
            keys: None,
            size: fetched.size,
            sha256: to_hex(&fetched.sha256),
            piped: false,
            stored: None,
            timeline: 0,
            compared: false,
            raft: None,
            last_writes: None,
            predecessor: None,
            checked: Some(time::date_and_time(time::now())),
            damage: None,
            corrupt_alarm: None,
            unconfirmed: false,
        }
    }

    #[must_use]
    pub fn stored_as(mut self, encoding: &Encoding, stored: &Stored) -> Self {
        let form = encoding.form();
        if form != Form::PLAIN {
            self.format_version = FORMAT_VERSION;
            self.stored = Some(StoredFile {
                compressed: form.is_compressed,
                encrypted: form.is_encrypted,
                size: stored.size,
                end: to_hex(&stored.end),
                sha256: to_hex(&stored.sha256),
                recipients: encoding.recipients.texts().to_vec(),
            });
        }
        self
    }

    pub fn set_position(&mut self, position: &Position) {
        self.raft = Some(RaftPosition::of(position));
    }

    pub fn form(&self) -> Form {
        let stored = self.stored.as_ref();
        stored.map_or(Form::PLAIN, |it| Form::new(it.compressed, it.encrypted))
    }

    pub(super) fn recipients(&self) -> &[String] {
        self.stored.as_ref().map_or(&[], |it| &it.recipients)
    }

    /// The Unix time of the last check of all pages.
    pub(super) fn last_check(&self) -> Option<i64> {
        let at_creation = self.keys.map(|_| &self.time);
        time::parse(self.checked.as_ref().or(at_creation)?).ok()
    }

    /// The size of the snapshot's file.
    pub fn file_size(&self) -> u64 {
        self.stored.as_ref().map_or(self.size, |it| it.size)
    }

    /// The SHA-256 of the snapshot's file without its last 32 bytes, in hex.
    pub(super) fn file_sha256(&self) -> &str {
        self.stored.as_ref().map_or(&self.sha256, |it| &it.sha256)
    }

    /// Whether a file with this size and end is the snapshot.
    pub(super) fn describes(&self, file: &Stored) -> bool {
        let end = self.stored.as_ref().map_or(&self.sha256, |it| &it.end);
        file.size == self.file_size() && to_hex(&file.end) == *end
    }

    /// Parses a JSON file. The error says why it cannot be used.
    pub(super) fn parse(bytes: &[u8]) -> Result<Self, String> {
        let damaged = |error: serde_json::Error| format!("damaged: {error}");
        let head: Head = serde_json::from_slice(bytes).map_err(damaged)?;
        if head.format != FORMAT {
            return Err(format!("its format is not {FORMAT}"));
        }
        if !(1..=FORMAT_VERSION).contains(&head.format_version) {
            let version = head.format_version;
            return Err(format!(
                "it has format version {version}, but this etcdtool only reads up to version {FORMAT_VERSION}"
            ));
        }
        serde_json::from_slice(bytes).map_err(damaged)
    }

    /// The content of the file.
    pub(super) fn to_json(&self) -> anyhow::Result<Vec<u8>> {
        let mut text = serde_json::to_vec_pretty(self)?;
        text.push(b'\n');
        Ok(text)
    }
}
