//! Checks change files: each file by itself, and the files between two snapshots against the later
//! snapshot.

use std::collections::HashSet;

use etcd_files::Backend;
use etcdtool_client::base::counted;
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Error, Result};

use super::{ChangeFile, ChangeListing, Changes, Node, RouteTarget};
use crate::Storage;
use crate::catalog::{Backup, Catalog};
use crate::snapshot::Verify;

/// How many times a check is restarted because another job has removed files.
const MAX_REPEATS: usize = 10;

/// What a check has found so far. The numbers are IDs of files.
#[derive(Default)]
struct Findings {
    problems: Vec<String>,
    read: HashSet<u64>,
    damaged: HashSet<u64>,
}

impl Changes {
    /// Checks the changes that lead to these backups of a cluster, and all later ones, and records
    /// the damage. Returns the problems; an error means that there is no result.
    pub fn check(
        catalog: &Catalog,
        cluster: u64,
        backups: &[Backup],
        storage: &Storage,
    ) -> Result<Vec<String>> {
        let mut listing = ChangeListing::of(catalog)?;
        let mut catalog = catalog.clone();
        let mut repeats = 0..MAX_REPEATS;
        loop {
            let result = Self::check_listed(&catalog, listing.clone(), cluster, backups, storage);
            if result.as_ref().is_ok_and(Vec::is_empty) || repeats.next().is_none() {
                return result;
            }

            let Ok(later) = Catalog::read(catalog.location()) else {
                return result;
            };
            let Ok(names) = ChangeListing::of(&later) else {
                return result;
            };
            let ids: HashSet<u64> = names.files.iter().map(|file| file.id).collect();
            let is_removed = |backup: &Backup| {
                catalog.has_file(&backup.file()) && !later.has_file(&backup.file())
            };
            if listing.files.iter().all(|file| ids.contains(&file.id))
                && !catalog.backups().iter().any(is_removed)
            {
                return result;
            }

            storage
                .reporter()
                .status("files were removed during the check: checking the changes again");
            catalog = later;
            listing = names;
        }
    }

    fn check_listed(
        catalog: &Catalog,
        mut listing: ChangeListing,
        cluster: u64,
        backups: &[Backup],
        storage: &Storage,
    ) -> Result<Vec<String>> {
        // Ignore the recorded damage and check again, because a file may have been repaired.
        let mut recorded = HashSet::new();
        for file in listing.files.iter_mut().filter(|file| file.is_damaged) {
            recorded.insert(file.id);
            file.is_damaged = false;
        }
        let found = Self::new(&listing, catalog.backups(), cluster).examine(backups, storage)?;

        let mut changed = listing.files.iter().filter(|file| {
            found.read.contains(&file.id)
                && found.damaged.contains(&file.id) != recorded.contains(&file.id)
        });
        let record = |file: &ChangeFile| {
            if found.damaged.contains(&file.id) {
                listing.folder.record_damage(file)
            } else {
                listing.folder.clear_damage(file)
            }
        };
        if let Err(error) = changed.try_for_each(record) {
            let message = format!("cannot record the result, so the status ignores it: {error}");
            storage.reporter().warn_always(&message);
        }
        Ok(found.problems)
    }

    fn examine(&self, backups: &[Backup], storage: &Storage) -> Result<Findings> {
        let mut found = Findings::default();
        let is_good = |backup: &Backup| {
            backups.iter().any(|it| it.name == backup.name && it.problem.is_none())
        };
        for (index, node) in self.nodes.iter().enumerate() {
            if let Some(next) = self.snapshot_of(node).filter(|it| is_good(it)) {
                match self.prove(index, next, &mut found, storage) {
                    Err(error) if error.kind() == Kind::Unhealthy => {
                        found.problems.push(error.to_string())
                    }
                    result => result?,
                }
            }
        }

        let later = self.nodes_since(backups);
        let files: Vec<_> =
            later.iter().map(|it| it.file).filter(|it| found.read.insert(it.id)).collect();
        let problems = &mut found.problems;
        for (id, error) in self.folder.damaged(&files, storage)? {
            found.damaged.insert(id);
            let problem = error.to_string();
            if !problems.contains(&problem) {
                problems.push(problem);
            }
        }

        for node in later.iter().filter(|it| self.before_loss(it).is_some()) {
            problems.push(format!("the file before {} is missing", node.file));
        }
        if problems.is_empty() && !later.is_empty() && !self.is_abandoned() {
            problems.extend(self.problem());
        }

        if problems.is_empty() && !later.is_empty() {
            let files = counted(later.len(), "change file", "change files");
            storage.reporter().status(&format!("{files}: no damage"));
        }
        problems.dedup();
        Ok(found)
    }

    /// The files starting at the last named snapshot before `backups`. Empty if all files are older
    /// than the backups.
    fn nodes_since(&self, backups: &[Backup]) -> Vec<&Node> {
        let oldest = backups.iter().map(|it| it.name).min().unwrap_or_default();
        let newest = self.nodes.last();
        if newest.is_none_or(|it| it.time < oldest.time.as_millisecond()) {
            return Vec::new();
        }
        let previous = self
            .nodes
            .iter()
            .filter_map(|it| self.snapshot_of(it))
            .map(|it| it.name)
            .filter(|it| *it < oldest)
            .max();
        let start = previous.unwrap_or(oldest).time.as_millisecond();
        self.nodes.iter().filter(|it| it.time >= start).collect()
    }

    /// Checks that the previous snapshot plus the saved changes equals the snapshot `next`. Skipped
    /// if no changes lead to it.
    fn prove(
        &self,
        end: usize,
        next: &Backup,
        found: &mut Findings,
        storage: &Storage,
    ) -> Result<()> {
        let mut earlier = self.back_from(Some(end)).filter_map(|(_, it)| self.snapshot_of(it));
        let base = earlier.find(|it| it.name != next.name && it.revision <= next.revision);
        let target = RouteTarget { revision: next.revision, ..RouteTarget::default() };
        let Some(route) = base.and_then(|base| self.route_from(base, end, target)) else {
            storage.reporter().status(&format!(
                "{} was not compared: no saved changes lead to it from an earlier snapshot",
                next.name
            ));
            return Ok(());
        };

        let (built, ..) = route.build(storage)?;
        found.read.extend(route.files_up_to_target());
        let built = Backend::parse(&built).map_err(|it| route.failed(it.into()))?;
        let snapshot = next.snapshot(self.folder.backups(), storage);
        let difference =
            snapshot.read(Verify::PagesRead, |it: &Backend<'_>| it.first_difference(&built))?;

        let base = route.base.name;
        let next = next.name;
        if let Some(revision) = difference {
            let wrong =
                route.files.iter().filter(|file| file.after < revision && revision <= file.last);
            found.damaged.extend(wrong.map(|file| file.id));
            let message =
                format!("{base} with its changes differs from {next} at revision {revision}");
            return Err(Error::new(Kind::Unhealthy, message));
        }
        storage.reporter().status(&format!("{base} with its changes matches {next}"));
        Ok(())
    }

    /// The file before the missing parent of a node. Retention removes only the oldest files of a
    /// timeline, so an earlier file without a successor shows a loss.
    pub(super) fn before_loss(&self, node: &Node) -> Option<&Node> {
        if node.parent.is_some() || node.file.parent == 0 || self.future.contains(&node.file.parent)
        {
            return None;
        }
        let parents: HashSet<usize> = self.nodes.iter().filter_map(|it| it.parent).collect();
        let (_, cut_off) = self.nodes.iter().enumerate().rfind(|(index, earlier)| {
            !parents.contains(index)
                && earlier.time < node.time
                && earlier.file.last <= node.file.after
                && self.timeline_of(earlier) == self.timeline_of(node)
        })?;
        Some(cut_off)
    }
}
