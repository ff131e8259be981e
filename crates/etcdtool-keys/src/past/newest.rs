//! `--from DIRECTORY` for a command that restores keys, which chooses and checks the cluster as it
//! does for `--backups`. It also refuses a snapshot that `backup follow` has outdated.

use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hash, Hasher};

use bytes::Bytes;
use etcdtool_backups::catalog::{BackupName, Catalog};
use etcdtool_backups::changes::{ChangeListing, ChosenBackup, Lineage};
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_backups::{Address, Origin, Storage, find_origin, newest_backup};
use etcdtool_client::base::{Suggestion, message, printable, shell_word, time};
use etcdtool_client::kv::{KeyRange, Pair};
use etcdtool_client::watch::PUT;
use etcdtool_client::{Error, Result};

use super::Access;
use super::backups::{AllBackups, Backups};
use super::time::{choose_cluster, warn_of_other_timeline};
use crate::{KeyChange, KeyFilter, Purpose};

/// The snapshot at the address, or the newest backup there. `cluster` is `--cluster-id`.
pub(super) async fn to_restore(
    address: &Address,
    mut cluster: Option<u64>,
    access: &Access<'_>,
) -> Result<(Snapshot, Option<LaterChanges>)> {
    let file = address.as_written().file_name().and_then(|it| it.to_str());
    let cluster_in_name = file.and_then(BackupName::of_argument).map(|name| name.cluster);
    // A file name with the same ID confirms `--cluster-id`, so do not warn that it is unchecked.
    let unchecked = cluster.filter(|id| Some(*id) != cluster_in_name);
    let catalog = match find_origin(address, unchecked, &access.storage) {
        Origin::Snapshot(snapshot) => {
            if let Some(own) = cluster_in_name {
                check_cluster_in_name(own, access).await?;
            }
            return Ok((*snapshot, None));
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

    let backup = catalog.backups().iter().find(|it| it.name == name);
    let mut later = None;
    if let Some(revision) = backup.and_then(|it| it.revision)
        && let Some(last) = own.changes.last_file_after(name)
    {
        later = Some(LaterChanges {
            lineage: own.changes.lineage(Some(last)).after(revision),
            revision,
            location: address.clone(),
            snapshot: snapshot.address().clone(),
        });
    }
    Ok((snapshot, later))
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

/// The changes that `backup follow` has saved after a location's newest snapshot.
pub struct LaterChanges {
    lineage: Lineage,
    /// The snapshot's revision.
    revision: i64,
    location: Address,
    snapshot: Address,
}

/// The keys that a command restores.
#[derive(Clone, Copy)]
pub enum Restored<'a> {
    /// The missing keys that the filter accepts, as for `undelete`.
    Missing(&'a KeyFilter),
    /// All keys that differ, as for `revert`.
    Differing,
}

/// What happened to a key after the snapshot.
struct SavedKey {
    is_in_snapshot: bool,
    /// The hashes of its last three different values without a lease, oldest first. If it has had
    /// more, one of these three is neither the snapshot's value nor the current one.
    values: Vec<u64>,
    /// Whether the filter accepts the last of these values.
    is_selected: bool,
}

impl LaterChanges {
    /// Fails if the saved changes have a value that may be the last good one, so that the snapshot
    /// would restore an outdated value, or none. `writes` are the differences between the snapshot
    /// and the cluster.
    pub fn check(
        &self,
        range: &KeyRange,
        writes: &[KeyChange],
        restored: Restored<'_>,
        storage: &Storage,
    ) -> Result<()> {
        let saved = match self.read(range, restored, storage) {
            Ok(saved) => saved,
            Err(error) => {
                storage.reporter().warn_of_failed_check("the snapshot is outdated", &error);
                return Ok(());
            }
        };
        let writes: HashMap<_, _> = writes.iter().map(|change| (change.key(), change)).collect();
        for (key, saved) in &saved {
            if saved.outdates(writes.get(&**key).copied(), restored) {
                return Err(self.outdated(key));
            }
        }
        Ok(())
    }

    fn read(
        &self,
        range: &KeyRange,
        restored: Restored<'_>,
        storage: &Storage,
    ) -> Result<BTreeMap<Bytes, SavedKey>> {
        let mut keys = BTreeMap::new();
        self.lineage.each(range, storage, |event, _| {
            let Some(kv) = event.kv.filter(|kv| kv.mod_revision > self.revision) else {
                return Ok(());
            };
            let saved = keys.entry(kv.key.clone()).or_insert_with(|| SavedKey {
                // A deletion has the create revision 0.
                is_in_snapshot: kv.create_revision <= self.revision,
                values: Vec::new(),
                is_selected: false,
            });
            if event.r#type == PUT && kv.lease == 0 {
                saved.add(&kv.value);
                saved.is_selected = restored.selects(&Pair::from(&kv));
            }
            Ok(())
        })?;
        Ok(keys)
    }

    fn outdated(&self, key: &[u8]) -> Error {
        let message = format!(
            "nothing was restored: `backup follow` has saved a value of '{}' that is newer than the snapshot",
            printable(key)
        );
        let location = self.location.to_string();
        let history = Suggestion::on_cluster("history").operand(key);
        Error::blocked(message).hint(message!(
            "`{}` lists its values; to restore one of those states, replace --from with --backups {} and --rev or --at; to restore the snapshot anyway, use --from {}",
            history.words("--backups").arg(&location),
            shell_word(&location),
            shell_word(&self.snapshot.to_string())
        ))
    }
}

impl Restored<'_> {
    fn selects(self, pair: &Pair<'_>) -> bool {
        match self {
            Self::Missing(filter) => filter.accepts(pair),
            Self::Differing => true,
        }
    }
}

impl SavedKey {
    fn add(&mut self, value: &[u8]) {
        let value = hash(value);
        self.values.retain(|earlier| *earlier != value);
        if self.values.len() == 3 {
            self.values.remove(0);
        }
        self.values.push(value);
    }

    /// Whether the snapshot is outdated for this key. `change` is `None` if the snapshot and the
    /// cluster agree about it.
    fn outdates(&self, change: Option<&KeyChange>, restored: Restored<'_>) -> bool {
        let Some(last) = self.values.last() else {
            return false;
        };
        let Some(KeyChange { current, wanted }) = change else {
            // A key that the snapshot does not have was created and deleted since then.
            return !self.is_in_snapshot && self.is_selected;
        };

        let in_snapshot = wanted.as_ref().map(|kv| hash(&kv.value));
        match (current, restored) {
            (None, _) => {
                let is_written = wanted.as_ref().is_some_and(|kv| restored.selects(&kv.into()));
                (self.is_selected || is_written) && Some(*last) != in_snapshot
            }
            (Some(_), Restored::Missing(_)) => false,
            // After a single change, the snapshot still has the value from before the mistake.
            (Some(current), Restored::Differing) => {
                let current = hash(&current.value);
                self.values.iter().any(|value| *value != current && Some(*value) != in_snapshot)
            }
        }
    }
}

fn hash(value: &[u8]) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
