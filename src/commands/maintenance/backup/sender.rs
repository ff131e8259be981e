//! What a backup needs of the member that sends its snapshot.

use crate::backups::catalog::{BackupName, BackupRecord, Catalog, KeysHash};
use crate::backups::save::{Check, Fetched};
use crate::base::error::Result;
use crate::base::files::Encoding;
use crate::commands::maintenance::snapshot::save::{Source, encode};
use crate::settings::context::Context;

/// In bytes. The member applies no writes while it reads its database for a hash, so a larger one is not asked.
const MAX_HASHED: i64 = 128 << 20;

impl Source {
    pub(super) fn record(
        &self,
        name: BackupName,
        fetched: &Fetched,
        revision: i64,
    ) -> BackupRecord {
        BackupRecord::new(
            name,
            self.endpoint.as_str(),
            &self.status.version,
            revision,
            fetched,
        )
    }

    /// None if the revision is compacted, or the database is too large.
    pub(super) async fn hash(&self, revision: i64, cx: &Context) -> Option<KeysHash> {
        if self.status.db_size_in_use > MAX_HASHED {
            return None;
        }
        let member = cx.connector().endless_connection_to(self.endpoint.clone());
        let client = member.with_command_timeout().client().await.ok()?;
        let hashed = client.maintenance_client().hash_kv(revision).await.ok()?.0;
        Some(KeysHash {
            revision,
            compact_revision: hashed.compact_revision,
            short_hash: hashed.hash as u16,
        })
    }

    /// The hash for the revision of the last backup. Versions of etcd differ in the deletions that they hash.
    pub(super) async fn hash_as_in(
        &self,
        recent: Option<&Catalog>,
        cx: &Context,
    ) -> Option<KeysHash> {
        let last = recent?.last_known();
        let last = last.filter(|it| it.etcd_version.as_ref() == Some(&self.status.version))?;
        self.hash(last.keys_hash?.revision, cx).await
    }

    /// Checks the pages of a snapshot while they pass to `write`.
    pub(super) async fn send(
        &self,
        name: BackupName,
        encoding: &Encoding,
        cx: &Context,
        write: impl AsyncFnMut(&[u8]) -> Result<()>,
    ) -> Result<BackupRecord> {
        let how = (encoding, Check::Pages(&self.endpoint));
        let sent = Box::pin(encode(&self.endpoint, how, cx, write)).await?;
        let record = self.record(name, &sent.fetched, sent.revision.unwrap_or_default());
        Ok(record.stored_as(encoding, &sent.stored))
    }
}
