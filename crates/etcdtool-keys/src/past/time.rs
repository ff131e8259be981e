//! Finds the state at a given time: the last backup before that time, plus the changes saved since.

use std::sync::Arc;
use std::time::Duration;

use etcdtool_backups::catalog::{KnownTime, cluster_at};
use etcdtool_backups::changes::{RouteTarget, Selection};
use etcdtool_client::{Connection, Result};

use super::backups::{AllBackups, Backups, CurrentCluster, OwnBackups};
use super::{Access, When};
use crate::Purpose;

/// The timeout for optional requests, which the command can do without.
pub(super) const BRIEFLY: Duration = Duration::from_secs(1);

/// Chooses the cluster whose backups to read for the time `at`. If the location has several
/// clusters and no flag selects one, a command that writes keys accepts only the connected
/// cluster's backups.
pub(super) async fn choose_cluster(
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
        Purpose::Show => cluster_at(&all.spans, id, Some(at)),
    };
    let chosen = chosen.ok_or_else(|| all.undecided(current.err()))?;
    if Some(chosen) != id {
        all.warn_of_others(chosen, access.storage.reporter());
    }

    // Warn if another cluster's backups start in between: this cluster may have been restored under
    // a new ID, and later switched back to its old data.
    let own = all.catalog.known_times(chosen);
    let last = own.last_before(Some(at)).map_or(i64::MAX, |it| it.chosen.name.time.as_second());
    let starts_in_between = |cluster| {
        cluster != chosen
            && all
                .spans
                .iter()
                .any(|span| span.cluster == cluster && (last..=at).contains(&span.first))
    };
    if let Some(choices) = all.choices(starts_in_between) {
        access.warn(
            &format!(
                "another cluster may have been running in place of this one at that time: {choices}"
            ),
            purpose,
        );
    }
    Ok(chosen)
}

/// Resolves a time to the snapshot, saved changes or cluster revision that has the keys as of that
/// time.
pub(super) async fn resolve(
    at: i64,
    backups: &Backups,
    purpose: Purpose,
    access: &Access<'_>,
) -> Result<When> {
    let all = AllBackups::read_around(backups, at, access)?;
    let target = RouteTarget {
        at: Some(at),
        file: backups.file,
        backup: backups.backup,
        ..RouteTarget::default()
    };
    let own = all.of(choose_cluster(&all, at, purpose, access).await?);
    access.refuse_other_cluster(own.cluster).await?;

    // An unconfirmed backup is in no timeline, so a search by its time would find an older one.
    if let Some(name) = backups.backup
        && !own.catalog.is_good(name)
    {
        return Ok(When::snapshot(own.catalog.location().address_of(&name.to_string())));
    }

    let reporter = access.storage.reporter();
    let route = own.changes.route(target)?;
    let known = if let Some(route) = &route
        && let Some(base) = own.known_times.times().iter().rfind(|it| it.name <= route.base.name)
    {
        base
    } else {
        own.before(at, reporter)?
    };
    all.name_timelines(Some(known), Selection::Time, reporter);

    let when = if let Some(route) = route {
        When::Changes(Arc::new(route))
    } else if let Some(address) = &known.snapshot {
        When::snapshot(address.clone())
    } else {
        let current = access.current_cluster().await?;
        own.check_timeline(known, &current)
            .map_err(|error| error.hint("fetch its snapshot, and read it with --from"))?;
        return Ok(When::Cluster { revision: known.revision });
    };

    warn_of_other_timeline(&own, known, purpose, access).await;
    Ok(when)
}

/// Warns if the backup is from another cluster, or from before a restore. That is no error, because
/// the snapshot is correct for its time and may be all that is left of a cluster.
pub(super) async fn warn_of_other_timeline(
    own: &OwnBackups,
    known: &KnownTime,
    purpose: Purpose,
    access: &Access<'_>,
) {
    let connector = access.connector;
    let connection = match purpose {
        Purpose::Restore => connector.endless_connection().with_command_timeout(),
        Purpose::Show => Connection::silent(connector.settings(), connector.reporter())
            .with_capped_timeout(BRIEFLY),
    };
    if let Ok(current) = CurrentCluster::ask(&connection).await
        && let Err(other) = own.check_timeline(known, &current)
    {
        access.warn(other.message(), purpose);
    }
}
