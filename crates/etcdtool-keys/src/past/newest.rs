//! `--from DIRECTORY` for a command that restores keys, which chooses and checks the cluster as it
//! does for `--backups`.

use etcdtool_backups::catalog::{BackupName, Catalog};
use etcdtool_backups::changes::ChangeListing;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_backups::{Address, Origin, find_origin, newest_backup};
use etcdtool_client::base::time;
use etcdtool_client::{Error, Result};

use super::Access;
use super::backups::{AllBackups, Backups};
use super::time::{choose_cluster, warn_of_other_timeline};
use crate::Purpose;

/// The snapshot at the address, or the newest backup there. `cluster` is `--cluster-id`.
pub(super) async fn to_restore(
    address: &Address,
    mut cluster: Option<u64>,
    access: &Access<'_>,
) -> Result<Snapshot> {
    let catalog = match find_origin(address, cluster, &access.storage) {
        Origin::Snapshot(snapshot) => {
            warn_of_cluster_in_name(address, access).await;
            return Ok(*snapshot);
        }
        Origin::Location(location) => Catalog::read(&location)?,
    };
    let backups =
        Backups { location: address.clone(), cluster, file: None, last: None, backup: None };
    let all = AllBackups::new(&backups, ChangeListing::of(&catalog)?, catalog)?;

    let has_several_clusters = all.catalog.restorable(None).is_err();
    if cluster.is_some() || (has_several_clusters && all.spans.len() > 1) {
        let chosen = choose_cluster(&all, time::now(), Purpose::Restore, access).await;
        // This is a usage error, because exit code 4 would mean that the backup lacks the keys.
        let refusal =
            |error: Error| all.undecided(Some(Error::usage(error.message()).because(&error)));
        cluster = Some(chosen.map_err(refusal)?);
    }

    let catalog = all.catalog.clone().of_cluster(cluster);
    let (name, snapshot) = newest_backup(&catalog, &all.listing, &access.storage)?;
    let own = all.of(name.cluster);
    if let Some(known) = own.known_times.times().iter().find(|it| it.name == name) {
        warn_of_other_timeline(&own, known, Purpose::Restore, access).await;
    }
    Ok(snapshot)
}

/// Warns if a single snapshot has the name of another cluster's backup.
async fn warn_of_cluster_in_name(address: &Address, access: &Access<'_>) {
    let file = address.as_written().file_name().and_then(|it| it.to_str());
    if let Some(name) = file.and_then(BackupName::of_argument)
        && let Ok(current) = access.current_cluster().await
        && let Err(other) = current.check_is(name.cluster)
    {
        access.warn(other.message(), Purpose::Restore);
    }
}
