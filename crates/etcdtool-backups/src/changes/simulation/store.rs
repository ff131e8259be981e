//! A location in memory, and the commands that read it. Only their reads and writes are simulated.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::{Error, Result};

use super::cluster::{Confirmed, State};
use crate::catalog::{
    Backup, BackupName, Catalog, Files, Location, PrunePlan, PruneStep, RetentionPolicy,
};
use crate::changes::route::{Route, RouteTarget};
use crate::changes::{ChangeFile, ChangeFolder, ChangeListing, Changes, ChosenBackup, Content};

/// In seconds, as for the names of backups.
pub(super) const FUTURE: i64 = 600;

pub(super) struct StoredFile {
    pub name: ChangeFile,
    /// None if it is damaged.
    pub content: Option<Content>,
    /// The true time at which the cluster gave the position of its `until`, and the error of the
    /// clock then.
    pub confirmed: Option<(i64, i64)>,
}

pub(super) struct StoredSnapshot {
    pub backup: Backup,
    pub content: Confirmed,
    pub is_damaged: bool,
}

#[derive(Default)]
pub(super) struct Store {
    pub is_away: bool,
    /// Whether jobs record and compare the last writes. Without that, the numbers alone must be
    /// enough.
    pub compares_writes: bool,
    /// In the order of their arrival.
    pub files: Vec<StoredFile>,
    pub snapshots: BTreeMap<BackupName, StoredSnapshot>,
    /// The names that jobs have taken.
    pub reserved: BTreeSet<BackupName>,
    /// All backups that were ever completed, with the true times of their jobs.
    pub made: BTreeMap<BackupName, (Confirmed, Range<i64>)>,
}

/// What the commands read of one cluster.
pub(super) struct View<'a> {
    store: &'a Store,
    pub catalog: Catalog,
    listing: ChangeListing,
    pub changes: Changes,
}

#[derive(Debug)]
pub(super) struct Restored {
    pub state: State,
    /// None if a warning says that they have changed since.
    pub auth_marker: Option<u64>,
    /// False if a message says that the state comes from a snapshot alone.
    pub has_changes: bool,
    /// Whether a warning says that the state can come from another time.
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
        let location = Location::Directory("b".into());
        let time = now / 1000;
        let mut backups: Vec<_> = self
            .snapshots
            .values()
            .map(|snapshot| &snapshot.backup)
            .filter(|backup| backup.name.cluster == cluster)
            .cloned()
            .collect();
        for backup in &mut backups {
            if backup.name.time.as_second() > time + FUTURE {
                backup.problem = Some("its time is in the future".to_owned());
            }
        }
        let mut files: Vec<_> = self.files.iter().map(|file| file.name).collect();
        files.sort_by_key(|file| (file.until, file.id));
        let listing =
            ChangeListing { folder: ChangeFolder::of(&location), is_followed: true, files, time };
        let catalog = Catalog::new(&location, backups, Files::new()).with_restores_in(&listing);
        let changes = Changes::new(&listing, catalog.backups(), cluster);
        View { store: self, catalog, listing, changes }
    }

    pub(super) fn remove(&mut self, plan: &PrunePlan) {
        for backup in plan.unrecorded() {
            let stored = self.snapshots.get_mut(&backup.name).unwrap();
            stored.backup.recorded_timeline = backup.timeline;
            stored.backup.predecessor = backup.known_predecessor();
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
        for snapshot in self.snapshots.values_mut().filter(|snapshot| snapshot.is_damaged) {
            snapshot.backup.problem = Some("damaged".to_owned());
        }
    }

    /// Whether there is damage that no check has found.
    pub(super) fn has_unknown_damage(&self) -> bool {
        let mut files = self.files.iter();
        let mut snapshots = self.snapshots.values();
        files.any(|file| file.content.is_none() && !file.name.is_damaged)
            || snapshots.any(|snapshot| snapshot.is_damaged && snapshot.backup.problem.is_none())
    }

    pub(super) fn file(&self, id: u64) -> Option<&StoredFile> {
        self.files.iter().find(|file| file.name.id == id)
    }

    fn read(&self, name: BackupName) -> Result<Restored> {
        let StoredSnapshot { content, is_damaged, .. } = &self.snapshots[&name];
        let restored = Restored {
            state: content.state,
            auth_marker: Some(content.auth_marker),
            has_changes: false,
            is_inexact: false,
            warnings: Vec::new(),
        };
        (!is_damaged).then_some(restored).ok_or_else(damaged)
    }

    /// The steps of `Route::open`.
    fn open(&self, route: &Route) -> Result<Restored> {
        let Ok(mut built) = self.read(route.base.name) else {
            let built = self.open(route.detour.as_ref().ok_or_else(damaged)?)?;
            return Ok(Restored { auth_marker: None, ..built });
        };
        let warns_of = |topic| route.warnings.iter().any(|warning| warning.contains(topic));
        (built.has_changes, built.is_inexact) = (true, warns_of("clock"));
        built.auth_marker.take_if(|_| warns_of("users"));
        for file in &route.files {
            let content = self.file(file.id).unwrap().content.as_ref();
            for revision in content.ok_or_else(damaged)?.revisions() {
                if revision.revision <= built.state.revision {
                    continue;
                }
                if route.is_beyond(&revision) {
                    if let Some(outage) = route.outage(&revision) {
                        built = outage.nearer.map_or(Ok(built), |nearer| self.open(&nearer))?;
                        built.is_inexact = true;
                    }
                    return Ok(built);
                }
                assert_eq!(revision.revision, built.state.revision + 1);
                built.state = revision.events.iter().fold(built.state, State::after);
            }
        }
        Ok(built)
    }
}

impl View<'_> {
    /// The result of `Catalog::recent`.
    pub(super) fn recent(&self) -> Catalog {
        let newest = self.catalog.newest().map(|backup| backup.name);
        let recent = self.catalog.backups().iter().filter(|backup| Some(backup.name) >= newest);
        Catalog::new(self.catalog.location(), recent.cloned().collect(), Files::new())
    }

    /// The steps of `backup restore`.
    pub(super) fn restore(&self, target: RouteTarget) -> Result<Restored> {
        let chosen = ChosenBackup::of(&self.catalog, target.at)?;
        let chosen = chosen.ok_or_else(|| Error::new(Kind::NotFound, "no good backup"))?;
        let plan = chosen.plan(&self.changes, target)?;
        let restored = match &plan.route {
            Some(route) => self.store.open(route)?,
            None => self.store.read(chosen.backup.name)?,
        };
        let warnings = plan.warnings;
        Ok(Restored { warnings, ..restored })
    }

    /// The steps of `backup prune`.
    pub(super) fn prune(&self, policy: &RetentionPolicy) -> PrunePlan {
        let mut backups = self.catalog.backups().to_vec();
        let mut verified = BTreeSet::new();
        loop {
            let name = match policy.prune(&backups, &verified, &self.listing) {
                PruneStep::Verify(name) => name,
                PruneStep::Remove(plan) => return plan,
            };
            assert!(verified.insert(name));
            if self.store.snapshots[&name].is_damaged {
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
