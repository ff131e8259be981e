//! `--from DIRECTORY` for a command that restores keys, which chooses and checks the cluster as it
//! does for `--backups`.

use etcdtool_backups::catalog::{BackupName, Catalog};
use etcdtool_backups::changes::ChangeListing;
use etcdtool_backups::changes::ChosenBackup;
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
    let file = address.as_written().file_name().and_then(|it| it.to_str());
    let cluster_in_name = file.and_then(BackupName::of_argument).map(|name| name.cluster);
    // A file name with the same ID confirms `--cluster-id`, so do not warn that it is unchecked.
    let unchecked = cluster.filter(|id| Some(*id) != cluster_in_name);
    let catalog = match find_origin(address, unchecked, &access.storage) {
        Origin::Snapshot(snapshot) => {
            if let Some(own) = cluster_in_name {
                check_cluster_in_name(own, access).await?;
            }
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
    access.refuse_other_cluster(name.cluster).await?;
    let own = all.of(name.cluster);
    if access.guards_timeline {
        ChosenBackup::named(&catalog, name)?.check_newest_snapshot(&own.changes)?;
    }
    if let Some(known) = own.known_times.times().iter().find(|it| it.name == name) {
        warn_of_other_timeline(&own, known, Purpose::Restore, access).await;
    }
    Ok(snapshot)
}

/// Refuses or warns if the cluster `own`, which a single snapshot has in its name, is another one.
async fn check_cluster_in_name(own: u64, access: &Access<'_>) -> Result<()> {
    access.refuse_other_cluster(own).await?;
    if let Ok(current) = access.current_cluster().await
        && let Err(other) = current.check_is(own)
    {
        access.warn(other.message(), Purpose::Restore);
    }
    Ok(())
}
