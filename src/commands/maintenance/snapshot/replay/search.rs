//! Finds the log entry that created a revision. The log contains no revisions, so this takes trial
//! replays.

use etcd_files::MappedFile;
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Error, Result};
use etcdtool_keys::past::wal::continuation::Position;

use super::etcd::{Replayed, Replayer};

/// Replays up to the entry that created revision `wanted`, which must be later than the backup.
///
/// Each entry creates at most one revision, so advancing by the number of missing revisions never
/// overshoots. One replay is enough unless some requests failed. In that case the steps grow, to
/// get past long runs of failed requests.
pub(super) async fn until_revision(
    replayer: &Replayer<'_>,
    backup: &MappedFile,
    position: &Position,
    wanted: i64,
) -> Result<Replayed> {
    let entries = replayer.log.writing_entries(position.index)?;
    let distance = |revision: i64| usize::try_from(wanted.abs_diff(revision)).unwrap_or(usize::MAX);
    // If the wanted entry exists, its index in `entries` is between `low` and `high`.
    let mut low = distance(position.revision).saturating_sub(1);
    let mut high = entries.len().saturating_sub(1);
    // `before` is the latest result below the wanted revision; the next replay continues from it.
    let mut before = None::<Replayed>;
    let mut extra = 0;

    loop {
        let index = low.saturating_add(extra).min(low.midpoint(high)).min(high);
        let until = entries.get(index).copied().unwrap_or(position.index);
        let database = before.as_ref().map_or(backup, |it| &it.file);
        let result = replayer.run(database, until).await?;
        if result.revision == wanted && index <= low {
            return Ok(result);
        } else if result.revision >= wanted && index > low {
            high = index.saturating_sub(distance(result.revision)).max(low);
        } else if result.revision < wanted && index < high {
            low = index.saturating_add(distance(result.revision));
            before = Some(result);
        } else {
            let reached = result.revision;
            let hint = format!("--until-rev {reached} stops at the log's last revision");
            replayer.log.check_intact().map_err(|it| it.hint(hint.clone()))?;
            let message = format!("the write-ahead log does not reach revision {wanted}");
            return Err(Error::new(Kind::NotFound, message).hint(hint));
        }
        extra = extra.saturating_mul(2).saturating_add(1);
    }
}
