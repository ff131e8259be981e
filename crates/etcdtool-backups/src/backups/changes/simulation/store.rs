//! A location in memory, and the commands that read it. Only their reads and writes are simulated.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;

use super::cluster::{Cluster, State};
use crate::backups::catalog::{
    Backup, BackupName, Catalog, Files, Location, PrunePlan, PruneStep, RetentionPolicy,
};
use crate::backups::changes::route::{Route, Target};
use crate::backups::changes::{
    ChangeFile, ChangeFolder, ChangeListing, Changes, ChosenBackup, Content,
};
use crate::base::error::{Error, Kind, Result};

/// In seconds, as for the names of backups.
const FUTURE: i64 = 600;

pub(super) struct StoredFile {
    pub name: ChangeFile,
    /// None if it is damaged.
    pub content: Option<Content>,
    /// The true time at which the cluster gave the position of its `until`, and the error of the clock then.
    pub confirmed: Option<(i64, i64)>,
}

pub(super) struct StoredSnapshot {
    pub backup: Backup,
    /// None if it is damaged.
    pub state: Option<State>,
}

#[derive(Default)]
pub(super) struct Store {
    pub is_away: bool,
    /// In the order of their arrival.
    pub files: Vec<StoredFile>,
    pub snapshots: BTreeMap<BackupName, StoredSnapshot>,
}

/// What the commands read of one cluster.
pub(super) struct View<'a> {
    store: &'a Store,
    catalog: Catalog,
    listing: ChangeListing,
    pub changes: Changes,
}

#[derive(Debug)]
pub(super) struct Restored {
    pub state: State,
    /// False if a message says that the state is that of a snapshot.
    pub has_changes: bool,
    /// Whether a warning says that the state can be that of another time.
    pub is_inexact: bool,
    /// The warnings of newer data that is left out.
    pub warnings: Vec<String>,
}

fn damaged() -> Error {
    Error::new(Kind::Unhealthy, "damaged")
}

impl Store {
    /// `now` is a reading of the clock.
    pub(super) fn view(&self, cluster: u64, now: i64) -> View<'_> {
        let (location, time) = (Location::Directory("b".into()), now / 1000);
        let backups = self.snapshots.values().map(|snapshot| &snapshot.backup);
        let backups = backups.filter(|backup| backup.name.cluster == cluster);
        let mut backups = Vec::from_iter(backups.cloned());
        for backup in &mut backups {
            if backup.name.time.as_second() > time + FUTURE {
                backup.problem = Some("its time is in the future".to_owned());
            }
        }
        let mut files = Vec::from_iter(self.files.iter().map(|file| file.name));
        files.sort_by_key(|file| (file.until, file.id));
        let listing = ChangeListing {
            folder: ChangeFolder::of(&location),
            is_followed: true,
            files,
            time,
        };
        let catalog = Catalog::new(&location, backups, Files::new());
        let changes = Changes::new(&listing, catalog.backups(), cluster);
        View {
            store: self,
            catalog,
            listing,
            changes,
        }
    }

    /// Saves the cluster's state, with the name and the history that `backup create` gives it.
    pub(super) fn save(&mut self, cluster: &Cluster) -> BackupName {
        let (now, state) = (cluster.clock.read(), cluster.state());
        let own = self
            .snapshots
            .keys()
            .filter(|name| name.cluster == cluster.id);
        let last = own
            .filter(|name| name.time.as_second() <= now / 1000 + FUTURE)
            .max();
        let time = Timestamp::from_second(now / 1000).unwrap();
        let name = BackupName {
            time,
            cluster: cluster.id,
        };
        let mut name = last.map_or(name, |last| name.max(last.next()));
        while self.snapshots.contains_key(&name) {
            name = name.next();
        }
        let view = self.view(cluster.id, now);
        let history = view.catalog.newest().map_or(0, |previous| {
            let in_changes = view.changes.revision_since(previous.name);
            let saved = previous.revision.max(in_changes);
            previous.recorded_history + u32::from(Some(state.revision) < saved)
        });
        let backup = Backup {
            name,
            has_record: true,
            revision: Some(state.revision),
            recorded_history: history,
            is_compared: true,
            checked: Some(0),
            ..Backup::default()
        };
        self.snapshots.insert(
            name,
            StoredSnapshot {
                backup,
                state: Some(state),
            },
        );
        name
    }

    pub(super) fn remove(&mut self, plan: &PrunePlan) {
        for backup in plan.unrecorded() {
            let stored = self.snapshots.get_mut(&backup.name).unwrap();
            stored.backup.recorded_history = backup.history;
        }
        self.files.retain(|file| !plan.changes.contains(&file.name));
        for backup in plan.removed() {
            self.snapshots.remove(&backup.name);
        }
    }

    /// What `backup check --all` records.
    pub(super) fn check(&mut self) {
        for file in &mut self.files {
            file.name.is_damaged = file.content.is_none();
        }
        for snapshot in self
            .snapshots
            .values_mut()
            .filter(|snapshot| snapshot.state.is_none())
        {
            snapshot.backup.problem = Some("damaged".to_owned());
        }
    }

    /// Whether there is damage that no check has found.
    pub(super) fn has_unknown_damage(&self) -> bool {
        let (mut files, mut snapshots) = (self.files.iter(), self.snapshots.values());
        files.any(|file| file.content.is_none() && !file.name.is_damaged)
            || snapshots
                .any(|snapshot| snapshot.state.is_none() && snapshot.backup.problem.is_none())
    }

    pub(super) fn file(&self, id: u64) -> Option<&StoredFile> {
        self.files.iter().find(|file| file.name.id == id)
    }

    /// The steps of `Route::open`. The boolean is [`Restored::is_inexact`].
    fn open(&self, route: &Route) -> Result<(State, bool)> {
        let Some(mut state) = self.snapshots[&route.base.name].state else {
            return self.open(route.detour.as_ref().ok_or_else(damaged)?);
        };
        for file in &route.files {
            let content = self.file(file.id).unwrap().content.as_ref();
            for revision in content.ok_or_else(damaged)?.revisions() {
                if revision.revision <= state.revision {
                    continue;
                }
                if route.is_beyond(&revision) {
                    return match route.outage(&revision).map(|outage| outage.nearer) {
                        Some(Some(nearer)) => Ok((self.open(&nearer)?.0, true)),
                        outage => Ok((state, outage.is_some() || !route.warnings.is_empty())),
                    };
                }
                assert_eq!(revision.revision, state.revision + 1);
                state = revision.events.iter().fold(state, State::after);
            }
        }
        Ok((state, !route.warnings.is_empty()))
    }
}

impl View<'_> {
    /// The steps of `backup restore`.
    pub(super) fn restore(&self, target: Target) -> Result<Restored> {
        let chosen = ChosenBackup::of(&self.catalog, target.at)?;
        let chosen = chosen.ok_or_else(|| Error::new(Kind::NotFound, "no good backup"))?;
        let plan = chosen.plan(&self.changes, target)?;
        let (state, is_inexact) = match &plan.route {
            Some(route) => self.store.open(route)?,
            None => (
                self.store.snapshots[&chosen.backup.name]
                    .state
                    .ok_or_else(damaged)?,
                false,
            ),
        };
        Ok(Restored {
            state,
            has_changes: plan.route.is_some(),
            is_inexact,
            warnings: plan.warnings,
        })
    }

    /// The steps of `backup prune`.
    pub(super) fn prune(&self, policy: &RetentionPolicy) -> PrunePlan {
        let (mut backups, mut verified) = (self.catalog.backups().to_vec(), BTreeSet::new());
        loop {
            let name = match policy.prune(&backups, &verified, &self.listing) {
                PruneStep::Verify(name) => name,
                PruneStep::Remove(plan) => return plan,
            };
            assert!(verified.insert(name));
            if self.store.snapshots[&name].state.is_none() {
                let backup = backups.iter_mut().find(|backup| backup.name == name);
                backup.unwrap().problem = Some("damaged".to_owned());
            }
        }
    }

    pub(super) fn prune_after(
        &self,
        new: BackupName,
        policy: &RetentionPolicy,
    ) -> Result<PrunePlan> {
        policy.prune_after(new, &self.catalog, &self.listing)
    }
}

pub(super) fn policy(last: u32, changes: Option<u64>) -> RetentionPolicy {
    RetentionPolicy {
        last,
        changes: changes.map(Duration::from_secs),
        ..RetentionPolicy::default()
    }
}
