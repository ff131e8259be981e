//! What `backup restore` uses for a target: a snapshot alone, or one with changes.

use std::collections::BTreeMap;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Refusal, Suggestion, message, shell_word};
use etcdtool_client::{Error, Result};

use super::route::{Route, RouteTarget};
use super::{ChangeFile, Changes};
use crate::catalog::{Backup, BackupName, Catalog};

/// The last good backup up to the target's time.
pub struct ChosenBackup<'a> {
    catalog: &'a Catalog,
    pub backup: &'a Backup,
    /// The good backup before it.
    pub previous: Option<BackupName>,
    /// The last backup before a restore of the cluster that precedes it.
    pub(crate) before_restore: Option<BackupName>,
}

pub struct RestorePlan {
    /// The snapshot and the changes to apply; `None` if the chosen backup alone is the best result.
    pub route: Option<Route>,
    /// Warnings, mostly about newer data that the plan leaves out.
    pub warnings: Vec<String>,
    /// Set if the user must choose between timelines.
    pub refusal: Option<Refusal>,
}

impl<'a> ChosenBackup<'a> {
    /// Chooses the backup; `None` if there is no good one. Fails if a better one may exist, or if
    /// the cluster is ambiguous.
    pub fn of(catalog: &'a Catalog, at: Option<i64>) -> Result<Option<Self>> {
        let known_times = catalog.restorable(at)?;
        let choice = known_times.last_before(None);
        catalog.check_newer(choice.as_ref().map(|choice| choice.chosen.name), at)?;
        let Some(choice) = choice else {
            return Ok(None);
        };
        let backup = catalog.backups().iter().find(|backup| backup.name == choice.chosen.name);
        Ok(backup.map(|backup| Self {
            catalog,
            backup,
            previous: choice.previous().map(|known| known.name),
            before_restore: choice.last_before_restore().map(|known| known.name),
        }))
    }

    /// The backup with this name. Fails unless it can be restored, because another one would have
    /// other data than the user expects.
    pub fn named(catalog: &'a Catalog, name: BackupName) -> Result<Self> {
        let location = catalog.location();
        let hint = message!(
            "`{}` lists the backups; --at {} selects the last saved state up to that time",
            Suggestion::local("backup list").operand(location.to_string()),
            name.timestamp()
        );
        let Some(backup) = catalog.backups().iter().find(|backup| backup.name == name) else {
            let message = format!("{location} has no backup {name}");
            return Err(Error::new(Kind::NotFound, message).hint(hint));
        };
        if let Some(error) = &backup.failure {
            return Err(error.clone());
        }
        if let Some(reason) = backup.unusable_reason()
            && (backup.is_piped || !backup.is_only_unconfirmed())
        {
            let kind = if backup.is_piped { Kind::NotFound } else { Kind::Unhealthy };
            return Err(Error::new(kind, format!("{name} cannot be restored: {reason}")).hint(hint));
        }

        // Only hints need the earlier backups, so ignore a failure to choose among them.
        let earlier = Self::of(catalog, Some(name.time.as_second() - 1)).ok().flatten();
        let previous = earlier.map(|it| it.backup.name);
        Ok(Self { catalog, backup, previous, before_restore: None })
    }

    /// Plans the restore of `target`. `changes` must belong to the backup's cluster. Fails if the
    /// target is in a gap.
    pub fn plan(&self, changes: &Changes, target: RouteTarget) -> Result<RestorePlan> {
        let name = self.backup.name;
        let route = if target.backup == Some(name) { None } else { changes.route(target)? };

        let mut refusal = None;
        let mut warnings = self.catalog.skipped(name, target.at);
        if let Some(problem) = &self.backup.problem {
            warnings.push(format!("{name} has a problem: {problem}"));
        }
        warnings.extend(self.catalog.archived_cluster(name.cluster));
        match target {
            RouteTarget { file: Some(_), .. } => {}
            RouteTarget { revision: Some(_), .. } => {
                if let Some(route) = &route
                    && let Some(last) = changes.last_before_restore(route, None)
                {
                    warnings.push(format!(
                        "this revision is from before a restore of the cluster; {}",
                        last.choice()
                    ));
                }
            }
            RouteTarget { at: Some(_), .. } => warnings.extend(self.earlier_restores(changes)),
            // The target is the latest state.
            RouteTarget { at: None, .. } => {
                refusal = self.refusal(changes, route.as_ref());
                warnings.extend(changes.loss());
                warnings.extend(self.earlier_restores(changes));
                if route.is_none() {
                    warnings.extend(self.unused_changes(changes));
                }
            }
        }

        if let Some(Route { base, .. }) = &route
            && base.etcd_version.as_ref().is_some_and(|version| version.starts_with("3.4."))
        {
            warnings.push(format!(
                "the users and roles are as of {}: etcd 3.4 does not report changes to them",
                base.name.timestamp()
            ));
        }
        Ok(RestorePlan { route, warnings, refusal })
    }

    /// Refuses the latest state if an earlier timeline had reached a higher revision, as after a
    /// member has started empty. A restore that was repeated or rolled back can look the same, so
    /// only the user can choose.
    fn refusal(&self, changes: &Changes, route: Option<&Route>) -> Option<Refusal> {
        let name = self.backup.name;
        let revision = route.map(|route| route.end.last).or(self.backup.revision)?;

        let (earlier, file, reached) = self.timeline_beyond(revision, changes)?;

        let earlier_choice = match (file, earlier.unusable_reason()) {
            (Some(file), _) => format!("--last-file {:016x} restores revision {reached}", file.id),
            (None, None) => format!("--at {} restores revision {reached}", earlier.name),
            (None, Some(reason)) => format!("{} cannot be restored: {reason}", earlier.name),
        };
        let newest_flag = match route {
            Some(route) => format!("--last-file {:016x}", route.end.id),
            None => format!("--at {name}"),
        };
        let remedy = format!(
            "if the cluster has lost its data, {earlier_choice}; otherwise {newest_flag} restores revision {revision}"
        );
        Some(Refusal::new(lower_revision(revision, reached), remedy))
    }

    /// The refusal for a command that restores keys from the newest snapshot alone.
    pub fn check_newest_snapshot(&self, changes: &Changes) -> Result<()> {
        let name = self.backup.name;
        let saved = changes.last_file_after(name).map(|file| file.last);
        let Some(revision) = saved.max(self.backup.revision) else {
            return Ok(());
        };
        let Some((earlier, _, reached)) = self.timeline_beyond(revision, changes) else {
            return Ok(());
        };
        let file = |name: BackupName| {
            shell_word(&self.catalog.location().address_of(&name.to_string()).to_string())
                .to_string()
        };
        Err(Error::new(Kind::ConditionNotMet, lower_revision(revision, reached)).hint(format!(
            "if the cluster has lost its data, use --from {}; otherwise --from {}",
            file(earlier.name),
            file(name)
        )))
    }

    /// The end of an earlier timeline with a higher revision: its last backup, its last change file
    /// and that revision.
    fn timeline_beyond(
        &self,
        revision: i64,
        changes: &Changes,
    ) -> Option<(&'a Backup, Option<ChangeFile>, i64)> {
        // Of each earlier timeline, the last backup that can be restored, and the last that cannot.
        let mut ends = BTreeMap::new();
        for backup in self.catalog.backups() {
            if backup.name.cluster == self.backup.name.cluster
                && backup.timeline < self.backup.timeline
                && (backup.shows_timeline() || backup.has_revision_with_problem())
            {
                ends.insert((backup.timeline, backup.unusable_reason().is_none()), backup);
            }
        }

        let mut ahead = Vec::new();
        for backup in ends.into_values() {
            let file = changes.last_file_after(backup.name);
            let reached = file.map(|file| file.last).or(backup.revision).unwrap_or_default();
            if reached > revision {
                ahead.push((backup, file, reached));
            }
        }
        ahead
            .into_iter()
            .max_by_key(|(backup, _, reached)| (backup.unusable_reason().is_none(), *reached))
    }

    /// Warnings about restores of the cluster that precede the chosen backup.
    fn earlier_restores(&self, changes: &Changes) -> Vec<String> {
        let mut warnings = Vec::new();
        // If the last backup before the restore is unusable, report its problem.
        if let Some(earlier) = self.last_unusable_backup_of_an_earlier_timeline()
            && self.before_restore.is_none_or(|good| earlier.name > good)
        {
            warnings.push(format!(
                "the cluster was restored or started empty after {}: {}",
                earlier.name,
                earlier.problem.as_deref().unwrap_or_default()
            ));
        }
        if let Some(before) = self.before_restore {
            let flag = match changes.last_file_after(before) {
                Some(file) => format!("--last-file {:016x}", file.id),
                None => format!("--at {}", before.timestamp()),
            };
            warnings.push(format!(
                "the cluster was restored or started empty before this backup; {flag} selects the last backup before that"
            ));
        }
        warnings
    }

    /// Warnings about saved changes that may be newer than the chosen backup, which is restored
    /// without changes.
    fn unused_changes(&self, changes: &Changes) -> Vec<String> {
        let name = self.backup.name;
        let revision = self.backup.revision.unwrap_or_default();
        let mut warnings = Vec::new();
        // Only warn, because the names do not show whether the snapshot is older than the last
        // changes or comes from a restored cluster.
        if let Some(file) = changes.last_file_after(name)
            && file.last > revision
        {
            warnings.push(format!(
                "the saved changes go up to revision {}, but the newest snapshot is only at {revision}: unless the cluster was restored before that snapshot, --last-file {:016x} selects a later state",
                file.last, file.id
            ));
        }
        // A follower that missed both a restore and its rollback continues its old chain, so point
        // to those files.
        if let Some(before) = self.before_restore
            && let Some(file) = changes.last_file_after(before)
            && file.until / 1000 > name.time.as_second()
        {
            warnings.push(format!(
                "the previous timeline's changes continue after this backup, as if the restore had been rolled back: {}",
                file.choice()
            ));
        }
        warnings
    }

    fn last_unusable_backup_of_an_earlier_timeline(&self) -> Option<&'a Backup> {
        self.catalog.backups().iter().rfind(|backup| {
            backup.name.cluster == self.backup.name.cluster
                && backup.timeline < self.backup.timeline
                && backup.has_revision_with_problem()
        })
    }
}

fn lower_revision(revision: i64, reached: i64) -> String {
    format!(
        "the newest backup reaches revision {revision}, but an earlier timeline had reached {reached}: the cluster started empty, or a restore was repeated or rolled back"
    )
}
