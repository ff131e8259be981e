//! The state of keys at a time: that of the last backup before it, with the saved changes since then.

use std::sync::Arc;
use std::time::Duration;

use etcdtool_backups::catalog::cluster_at;
use etcdtool_backups::changes::{Selection, Target};
use etcdtool_client::Connection;
use etcdtool_client::base::error::Result;

use super::backups::{AllBackups, Backups, CurrentCluster};
use super::{Access, When};
use crate::Purpose;

/// The time for a request that the command does not need.
pub(super) const BRIEFLY: Duration = Duration::from_secs(1);

/// The cluster whose backups have a time. Keys of another cluster than the connected one are restored only if a flag names it.
async fn choose_cluster(
    all: &AllBackups,
    at: i64,
    purpose: Purpose,
    access: &Access<'_>,
) -> Result<u64> {
    if let Some(cluster) = all.obvious_cluster()? {
        return Ok(cluster);
    }
    let current = access.current_cluster().await;
    let id = current.as_ref().ok().map(|it| it.id);
    let chosen = match purpose {
        Purpose::Restore => id.filter(|id| all.spans.iter().any(|it| it.cluster == *id)),
        Purpose::Show | Purpose::History => cluster_at(&all.spans, id, Some(at)),
    };
    let chosen = chosen.ok_or_else(|| all.undecided(current.err()))?;
    if Some(chosen) != id {
        all.warn_of_others(chosen, access.storage.reporter());
    }
    // The cluster was restored under another ID, and has gone back to its old data later.
    let own = all.catalog.timeline(chosen);
    let last = own
        .last_before(Some(at))
        .map_or(i64::MAX, |it| it.chosen.name.time.as_second());
    let is_later = |cluster| {
        all.spans
            .iter()
            .any(|it| it.cluster == cluster && cluster != chosen && (last..=at).contains(&it.first))
    };
    if let Some(choices) = all.choices(is_later) {
        access.warn(
            &format!("another cluster can have run in place of this one at that time: {choices}"),
            purpose,
        );
    }
    Ok(chosen)
}

/// The snapshot or the revision that has the keys of a time.
pub(super) async fn resolve(
    at: i64,
    backups: &Backups,
    purpose: Purpose,
    access: &Access<'_>,
) -> Result<When> {
    let all = AllBackups::read_around(backups, at, access)?;
    let target = Target {
        at: Some(at),
        file: backups.file,
        backup: backups.backup,
        ..Target::default()
    };
    let backups = all.of(choose_cluster(&all, at, purpose, access).await?);
    let (connector, reporter) = (access.connector, access.storage.reporter());
    let route = backups.changes.route(target)?;
    let mut times = backups.timeline.times().iter();
    let base = route
        .as_ref()
        .and_then(|route| times.rfind(|it| it.name <= route.base.name));
    let known = match base {
        Some(base) => base,
        None => backups.before(at, reporter)?,
    };
    all.name_histories(Some(known), Selection::Time, reporter);
    let changed = route.map(|route| When::Changes(Arc::new(route)));
    let Some(when) = changed.or_else(|| known.snapshot.clone().map(When::snapshot)) else {
        let current = access.current_cluster().await?;
        let checked = backups.check_history(known, &current);
        checked.map_err(|error| error.hint("fetch its snapshot, and read that with --from"))?;
        let revision = known.revision;
        return Ok(When::Cluster { revision });
    };
    // The snapshot has the true state of its time, and may be all that is left of a cluster.
    let connection = match purpose {
        Purpose::Restore => connector.endless_connection().with_command_timeout(),
        Purpose::Show | Purpose::History => {
            Connection::silent(connector.settings()).with_capped_timeout(BRIEFLY)
        }
    };
    if let Ok(current) = CurrentCluster::ask(&connection).await
        && let Err(other) = backups.check_history(known, &current)
    {
        access.warn(other.message(), purpose);
    }
    Ok(when)
}
