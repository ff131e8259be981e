//! What `--from` reads: a snapshot, or the newest backup of a location.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, message, shell_word};
use etcdtool_client::{Error, Result};

use crate::catalog::{BackupName, Catalog, Location};
use crate::changes::{ChangeListing, Changes, ChosenBackup};
use crate::snapshot::Snapshot;
use crate::{Address, Storage};

/// What the address of `--from` leads to.
pub enum Origin {
    Snapshot(Box<Snapshot>),
    Location(Location),
}

/// The snapshot at the address, or the newest backup if the address is a location of backups.
/// `cluster` selects among a location's clusters. As with [`Snapshot::new`], an error is returned
/// by the first read.
pub fn snapshot_or_newest_backup(
    address: &Address,
    cluster: Option<u64>,
    storage: &Storage,
) -> Snapshot {
    let location = match find_origin(address, cluster, storage) {
        Origin::Snapshot(snapshot) => return *snapshot,
        Origin::Location(location) => location,
    };

    let newest = Catalog::read(&location).and_then(|catalog| {
        if let Some(id) = cluster
            && catalog.backups().iter().all(|it| it.name.cluster != id)
        {
            return Err(Error::usage(format!("{location} has no backup of cluster {id:x}")));
        }
        let listing = ChangeListing::of(&catalog)?;
        newest_backup(&catalog.with_restores_in(&listing).of_cluster(cluster), &listing, storage)
    });
    match newest {
        Ok((_, snapshot)) => snapshot,
        Err(error) => Snapshot::new(address, storage).failed(error),
    }
}

/// Finds out what is at the address. Warns if `cluster` is given for a single snapshot.
pub fn find_origin(address: &Address, cluster: Option<u64>, storage: &Storage) -> Origin {
    let snapshot = Snapshot::new(address, storage);
    let may_be_location = match address {
        Address::Stdin => false,
        Address::File(path) => path.is_dir() && !etcd_files::member_dir(path).exists(),
        // Try the object first, because the user may not be allowed to list the bucket.
        Address::Object(_) => snapshot
            .file()
            .is_err_and(|it| matches!(it.kind(), Kind::Usage | Kind::Refused | Kind::Unhealthy)),
    };

    if may_be_location
        && let Ok(location) = Location::new(address, storage)
        && location.has_backups()
    {
        return Origin::Location(location);
    }

    if may_be_location
        && address.file().is_some_and(|directory| directory.read_dir().is_ok())
        && let Err(missing) = snapshot.file()
    {
        let mut error =
            Error::usage(format!("{address} has no backups, and is not a data directory"));
        if let Some(hint) = missing.hint_message() {
            error = error.hint(hint);
        }
        return Origin::Snapshot(Box::new(snapshot.failed(error)));
    }

    if cluster.is_some() {
        storage.reporter().warn_always(&format!(
            "--cluster-id is not checked, because {address} is a single snapshot"
        ));
    }
    Origin::Snapshot(Box::new(snapshot))
}

/// Chooses the backup as `backup restore` does, and names it.
pub fn newest_backup(
    catalog: &Catalog,
    listing: &ChangeListing,
    storage: &Storage,
) -> Result<(BackupName, Snapshot)> {
    let location = catalog.location();

    // Replace the hints, because they name flags of `backup restore`.
    let hint = message!(
        "`{}` lists the backups; to read one of them, specify {}",
        Suggestion::local("backup list").operand(location.to_string()),
        location.address_of("NAME").to_string()
    );
    let Some(chosen) = ChosenBackup::of(catalog, None).map_err(|error| error.hint(&hint))? else {
        // This is a usage error, because exit code 4 would mean that the backup lacks the key.
        return Err(Error::usage(format!("{location} has no good backup")).hint(hint));
    };

    let backup = chosen.backup;
    let snapshot = backup.snapshot(location, storage);
    let reporter = storage.reporter();
    for warning in catalog.skipped(backup.name, None) {
        reporter.warn_always(&warning);
    }
    reporter.labelled("backup", &snapshot.address().to_string());

    if let Some(before) = chosen.before_restore {
        reporter.warn_always(&format!(
            "this backup was taken after the cluster was restored or started empty; the last backup of the old data is {}",
            location.address_of(&before.to_string())
        ));
    }
    let changes = Changes::new(listing, catalog.backups(), backup.name.cluster);
    if let Some(file) = changes.last_file_after(backup.name)
        && Some(file.last) > backup.revision
    {
        reporter.warn_always(&format!(
            "`backup follow` has saved later changes, up to revision {}, that are not in this backup; to read them, use --backups {} with --rev or --at",
            file.last,
            shell_word(&location.to_string())
        ));
    }
    Ok((backup.name, snapshot))
}
