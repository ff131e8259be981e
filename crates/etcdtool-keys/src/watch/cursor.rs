//! The `--cursor` file, which keeps a watch's position across restarts.

use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::{Draft, Locked};
use etcdtool_client::cluster::{Break, Continuity, Position, Witness};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::EventKind;
use etcdtool_client::{Connection, Error, Result};
use serde::{Deserialize, Serialize};

const FORMAT: &str = "etcdtool watch cursor 1";

/// The content of the file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Cursor {
    format: String,
    /// In hex.
    cluster_id: String,
    key: Bytes,
    range_end: Option<Bytes>,
    /// The `--only` filter under which events were delivered up to this position.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) only: Option<EventKind>,
    /// The latest raft term that was seen, or 0. The term restarts in a cluster that was restored
    /// from a snapshot.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub(super) raft_term: u64,
    /// A lower bound on the raft index minus the revision. This detects even a restore that raised
    /// the revision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) min_surplus: Option<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) last_writes: Option<Witness>,
    /// The first revision that has not been written out.
    pub(super) next_revision: i64,
}

#[allow(clippy::trivially_copy_pass_by_ref)] // the signature that serde needs
fn is_zero(term: &u64) -> bool {
    *term == 0
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Bytes {
    Text(String),
    Base64(String),
}

impl From<&[u8]> for Bytes {
    fn from(bytes: &[u8]) -> Self {
        match std::str::from_utf8(bytes) {
            Ok(text) => Self::Text(text.to_owned()),
            Err(_) => Self::Base64(STANDARD.encode(bytes)),
        }
    }
}

impl Cursor {
    pub(super) fn new(cluster_id: u64, range: &KeyRange, next_revision: i64) -> Self {
        Self {
            format: FORMAT.to_owned(),
            cluster_id: format!("{cluster_id:x}"),
            key: range.key().into(),
            range_end: range.end().map(Bytes::from),
            only: None,
            raft_term: 0,
            min_surplus: None,
            last_writes: None,
            next_revision,
        }
    }

    fn position(&self) -> Position {
        Position {
            revision: self.next_revision - 1,
            term: Some(self.raft_term),
            min_surplus: self.min_surplus,
            ..Position::default()
        }
    }
}

/// The position at which a watch starts.
pub(super) struct Resumption {
    pub(super) position: Cursor,
    /// Whether the cluster was restored to an earlier state since the position was saved.
    pub(super) is_restored: bool,
}

/// The locked file.
#[derive(Debug)]
pub struct CursorFile {
    file: Locked,
    saved: Option<Cursor>,
}

impl CursorFile {
    /// Locks the file, and reads it if it exists. Fails with exit code 2 if it is not writable or
    /// belongs to another watch, and with exit code 5 if another process is using it.
    pub fn open(path: &Path, range: &KeyRange) -> Result<Self> {
        // Create a draft now, to fail before anything is sent if the file cannot be saved.
        Draft::beside(path)?;
        let file = Locked::take(path).map_err(|failure| match failure.error {
            Some(error) => unusable(&failure.lock, &error.to_string()),
            None => Error::blocked("another process is using this cursor")
                .local_cause(format!("{} is locked", failure.lock.display()))
                .hint("each watch needs its own cursor file"),
        })?;
        let bytes = file.read().map_err(|error| unusable(path, &error.to_string()))?;
        let saved = bytes.map(|bytes| read(path, &bytes, range)).transpose()?;
        Ok(Self { file, saved })
    }

    /// Fails if the cursor was saved with `--only` and this watch has a different filter or none,
    /// because the cursor may then have skipped events that are wanted now.
    pub fn for_events(self, only: Option<EventKind>) -> Result<Self> {
        let saved = self.saved.as_ref().and_then(|position| position.only);
        if saved.is_some() && saved != only {
            let reason = "it belongs to a watch with a different --only, which has skipped events";
            return Err(unusable(self.file.path(), reason));
        }
        Ok(self)
    }

    pub(super) fn save(&self, position: &Cursor) -> Result<()> {
        let mut text = serde_json::to_vec(position).map_err(anyhow::Error::from)?;
        text.push(b'\n');
        self.file.save(&text).map_err(|error| {
            let path = self.file.path().display();
            Error::failed(format!("cannot save the cursor {path}"))
                .because(&error)
                .hint("the file still has the previous position: the next watch repeats the events since then")
        })
    }

    /// Returns the cursor's last recorded write if the cluster no longer has it.
    pub(super) async fn missing_write(&self, connection: &Connection) -> Result<Option<Witness>> {
        let Some(write) = self.saved.as_ref().and_then(|saved| saved.last_writes.clone()) else {
            return Ok(None);
        };
        Ok(write.is_missing_in(connection).await?.then_some(write))
    }

    /// Returns the saved position. Fails if the position belongs to another cluster, or if the
    /// cluster was restored and `resync` is not set.
    pub(super) fn resume(
        &mut self,
        now: &Position,
        missing: Option<Witness>,
        resync: bool,
    ) -> Result<Option<Resumption>> {
        let Some(mut position) = self.saved.take() else {
            return Ok(None);
        };

        let next = position.next_revision;
        let term = position.raft_term;
        let path = self.file.path();
        if position.cluster_id != format!("{:x}", now.cluster) {
            let of = &position.cluster_id;
            let reason =
                format!("it belongs to cluster {of}, but this is cluster {:x}", now.cluster);
            return Err(unusable(path, &reason));
        }

        let reason = match now.continues(&position.position()) {
            Continuity::Yes | Continuity::Unknown => match missing {
                Some(write) => write.reason(),
                None => return Ok(Some(Resumption { position, is_restored: false })),
            },
            Continuity::No(Break::Revision) => {
                format!("it is at revision {next}, but the cluster is at {}", now.revision)
            }
            Continuity::No(Break::Term) => {
                format!(
                    "it is at raft term {term}, but the cluster is at {}",
                    now.term.unwrap_or(0)
                )
            }
            Continuity::No(_) => "the cluster's raft log has started over".to_owned(),
        };

        if !resync {
            let reason = format!("{reason}: was the cluster restored from a snapshot?");
            return Err(unusable(path, &reason)
                .hint("use --resync to report all keys and continue, or use another file"));
        }
        position.last_writes = None;
        Ok(Some(Resumption { position, is_restored: true }))
    }

    pub(super) fn beside(&self, suffix: &str) -> PathBuf {
        self.file.beside(suffix)
    }
}

fn read(path: &Path, bytes: &[u8], range: &KeyRange) -> Result<Cursor> {
    let position: Cursor = serde_json::from_slice(bytes)
        .map_err(|error| unusable(path, &format!("it is not a cursor file: {error}")))?;
    if position.format != FORMAT || position.next_revision < 1 {
        return Err(unusable(path, "this version does not support its format"));
    }
    let expected = Cursor::new(0, range, 0);
    if (&position.key, &position.range_end) != (&expected.key, &expected.range_end) {
        return Err(unusable(path, "it belongs to a watch on different keys"));
    }
    Ok(position)
}

fn unusable(path: &Path, reason: &str) -> Error {
    Error::usage(format!("cannot use the cursor {}", path.display()))
        .cause(Stage::Settings, None, reason)
        .hint("use another file, or remove this one to start with the next change")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_of_earlier_versions_are_read() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cursor");
        let range = KeyRange::prefix(b"a\xff");
        let text = r#"{"format":"etcdtool watch cursor 1","cluster_id":"abc","key":{"base64":"Yf8="},"range_end":{"text":"b"},"next_revision":12}"#;
        std::fs::write(&path, text).unwrap();
        let file = CursorFile::open(&path, &range).unwrap();
        let mut position = file.saved.clone().unwrap();
        assert_eq!(position, Cursor::new(0xabc, &range, 12));
        position.raft_term = 7;
        file.save(&position).unwrap();
        drop(file);
        let saved = CursorFile::open(&path, &range).unwrap().saved;
        assert_eq!(saved, Some(position));
    }

    #[test]
    fn other_files_are_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cursor");
        let range = KeyRange::single("a");
        let position = serde_json::to_string(&Cursor::new(1, &range, 12)).unwrap();
        for text in [
            "",
            "12",
            "{}",
            &position[..position.len() - 1],
            &position.replace("cursor 1", "cursor 2"),
            &position.replace(":12", ":0"),
            &position.replace('{', "{\"more\":1,"),
        ] {
            std::fs::write(&path, text).unwrap();
            let error = CursorFile::open(&path, &range).unwrap_err();
            assert_eq!(error.kind(), etcdtool_client::base::error::Kind::Usage, "{text}");
        }
    }
}
