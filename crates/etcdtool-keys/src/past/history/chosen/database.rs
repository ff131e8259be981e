//! Builds a database from the chosen timeline that has every change in a revision range.

use etcd_files::Backend;
use etcdtool_backups::Storage;
use etcdtool_backups::changes::{Damage, RouteTarget};
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Error, Result};

use super::ChosenTimeline;

impl ChosenTimeline {
    /// Returns a database with the revisions `first` to `last` and the state just before them. It
    /// may also have later revisions.
    pub(crate) fn database(&self, first: i64, last: i64, storage: &Storage) -> Result<Snapshot> {
        let target =
            RouteTarget { revision: Some(last), since: Some(first - 1), ..RouteTarget::default() };
        if let Some(file) = self.lineage.file_with(last)
            && let Ok(Some(route)) =
                self.backups.changes.route(RouteTarget { file: Some(file.id), ..target })
        {
            return route.open(u64::MAX, Damage::Report, storage);
        }
        // Try only the first snapshot that reaches `last`, because later ones are compacted at
        // least as far.
        let mut later = self.own_times().filter(|it| it.revision >= last);
        if let Some(address) = later.find_map(|it| it.snapshot.as_ref()) {
            let snapshot = Snapshot::new(address, storage);
            let compacted = |it: &Backend<'_>| Ok(it.compact_revision()?);
            if snapshot.read(Verify::Checksum, compacted)? < first {
                return Ok(snapshot);
            }
        }
        let message = format!(
            "the backups are missing either revision {last} or the state before revision {first}"
        );
        Err(Error::new(Kind::NotFound, message)
            .hint("use --at to restore the state in a backup instead"))
    }
}
