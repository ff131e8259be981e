//! Streams a backup's snapshot from its source member, and builds the backup's record.

use etcdtool_backups::catalog::{BackupName, BackupRecord, Samples};
use etcdtool_backups::save::{Check, Fetched};
use etcdtool_client::Result;
use etcdtool_client::base::files::Encoding;

use crate::commands::maintenance::snapshot::save::{Source, encode};
use crate::settings::context::Context;

impl Source {
    /// Builds the record. `has_corrupt_alarm` is the alarm in the snapshot itself, which may have
    /// been raised after the member was chosen.
    pub(super) fn record(
        &self,
        name: BackupName,
        fetched: &Fetched,
        revision: i64,
        has_corrupt_alarm: bool,
    ) -> BackupRecord {
        let mut record = BackupRecord::new(
            name,
            self.endpoint.as_str(),
            &self.status.version,
            revision,
            fetched,
        );
        let has_corrupt_alarm = has_corrupt_alarm || self.has_corrupt_alarm();
        record.corrupt_alarm = Some(has_corrupt_alarm);
        record.unconfirmed = has_corrupt_alarm && !self.is_cleared();
        record
    }

    /// Streams a snapshot to `write`, checking its pages and filling the samples on the way.
    pub(super) async fn send(
        &self,
        name: BackupName,
        encoding: &Encoding,
        samples: &mut Samples,
        cx: &Context,
        write: impl AsyncFnMut(&[u8]) -> Result<()>,
    ) -> Result<BackupRecord> {
        let how = (encoding, Check::Pages(&self.endpoint, samples));
        let sent = Box::pin(encode(&self.endpoint, how, cx, write)).await?;
        let mut revision = 0;
        let mut has_corrupt_alarm = false;
        if let Some((summary, filled)) = sent.content {
            revision = summary.revision;
            has_corrupt_alarm = summary.has_corrupt_alarm;
            *samples = filled;
        }
        let record = self.record(name, &sent.fetched, revision, has_corrupt_alarm);
        Ok(record.stored_as(encoding, &sent.stored))
    }
}
