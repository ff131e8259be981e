//! Which backups a restore may choose from, and when it must not choose at all.

use std::collections::BTreeMap;

use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::{Error, Result};

use super::{Backup, BackupName, Catalog, KnownTimes};

impl Catalog {
    /// The backups that the store refuses to return and that are older than all good ones, as in an
    /// archive. If they belong to another cluster, that cluster was a predecessor and does not
    /// share the location with the current one.
    fn archived(&self) -> impl Iterator<Item = &Backup> {
        let oldest = self.backups.iter().position(|backup| backup.unusable_reason().is_none());
        let older = self.backups.iter().take(oldest.unwrap_or_default());
        older.filter(|backup| backup.failure.is_some() && backup.outage().is_none())
    }

    /// A warning if [`Catalog::restorable`] has ignored the archived backups of another cluster.
    pub(crate) fn archived_cluster(&self, chosen: u64) -> Option<String> {
        let last = self.archived().filter(|backup| backup.name.cluster != chosen).last()?;
        let name = last.name;
        let problem = last.problem.as_ref()?;
        Some(format!("ignoring {name} from an earlier cluster: {problem}"))
    }

    pub fn is_good(&self, name: BackupName) -> bool {
        self.backups.iter().any(|backup| backup.name == name && backup.problem.is_none())
    }

    /// The cluster that the flags select. `--at` with the name of a backup selects its cluster, if
    /// that has backups here.
    pub fn selected_cluster(
        &self,
        flag: Option<u64>,
        named: Option<BackupName>,
    ) -> Result<Option<u64>> {
        let named = named.filter(|name| self.clusters().contains(&name.cluster));
        if let Some(name) = named
            && let Some(flag) = flag
            && name.cluster != flag
        {
            return Err(Error::usage(format!("{name} is not a backup of cluster {flag:x}"))
                .hint("remove --cluster-id and --last-file"));
        }
        Ok(flag.or(named.map(|name| name.cluster)))
    }

    /// Fails unless all backups, of any time, are of one cluster, and no other ID has `responded`.
    /// That ID must not choose among them: a cluster that has started empty has its first ID again,
    /// whose backups end at its last restore.
    pub fn require_only_cluster(&self, responded: Option<u64>, until: Option<i64>) -> Result<()> {
        let mut newest = BTreeMap::from_iter(responded.map(|cluster| (cluster, None)));
        for backup in &self.backups {
            let newest = newest.entry(backup.name.cluster).or_default();
            if backup.name.is_until(until) && backup.may_be_good() {
                *newest = Some(backup);
            }
        }
        if newest.len() < 2 {
            return Ok(());
        }

        let message = "it is unclear which cluster's backups to restore, because a restore or an empty start can change a cluster's ID";
        let mut error = Error::new(Kind::ConditionNotMet, message);
        for (cluster, backup) in newest {
            let mark = if Some(cluster) == responded { " (responded)" } else { "" };
            let mut facts = match backup {
                Some(backup) => format!("its newest backup is from {}", backup.name.timestamp()),
                None if until.is_some() => "it has no good backup up to that time".to_owned(),
                None => "it has no good backup".to_owned(),
            };
            if let Some(revision) = backup.and_then(|backup| backup.revision) {
                facts += &format!(", at revision {revision}");
            }
            error =
                error.cause(Stage::Settings, None, format!("cluster {cluster:x}{mark}: {facts}"));
        }
        Err(error.hint("select one with --cluster-id"))
    }

    /// The good backups of a cluster.
    pub fn known_times(&self, cluster: u64) -> KnownTimes {
        let backups = self.backups.iter().filter(|backup| backup.name.cluster == cluster);
        KnownTimes::new(backups, &self.location)
    }

    /// The good backups up to a time whose snapshots are in this location. Fails if they belong to
    /// several clusters, because the newest backup might then not be from the cluster that was
    /// lost.
    pub fn restorable(&self, until: Option<i64>) -> Result<KnownTimes> {
        let last_archived = self.archived().last().map(|backup| backup.name);
        let backups = self.backups.iter().filter(|backup| {
            let is_usable = backup.unusable_reason().is_none();
            let is_after_archive = Some(backup.name) > last_archived;
            // A refused backup is ignored only if it is older than all good ones, because it could
            // otherwise be the only sign of a second cluster.
            let may_be_good =
                backup.outage().is_some() || (backup.failure.is_some() && is_after_archive);
            backup.name.is_until(until) && (is_usable || may_be_good)
        });
        // The backups are sorted, so the map ends up with each cluster's newest one.
        let newest: BTreeMap<_, _> =
            backups.clone().map(|backup| (backup.name.cluster, backup.name)).collect();
        if newest.len() < 2 {
            return Ok(KnownTimes::new(backups, &self.location));
        }
        let mut error = Error::usage(format!("there are backups of {} clusters", newest.len()));
        for (cluster, name) in newest {
            let cause =
                format!("the newest backup of cluster {cluster:x} is from {}", name.timestamp());
            error = error.cause(Stage::Settings, None, cause);
        }
        Err(error.hint(
            "select a cluster with --cluster-id; a cluster gets a new ID when it is restored",
        ))
    }

    /// Fails if the store failed to return a backup that is newer than `chosen` and not after
    /// `until`. That backup may be good, so falling back to an older one could lose data.
    pub fn check_newer(&self, chosen: Option<BackupName>, until: Option<i64>) -> Result<()> {
        let newest_failure = self
            .backups
            .iter()
            .rev()
            .filter(|backup| Some(backup.name) > chosen && backup.name.is_until(until))
            .find_map(|backup| backup.failure.clone());
        let Some(error) = newest_failure else {
            return Ok(());
        };
        let Some(chosen) = chosen else {
            return Err(error);
        };
        let time = chosen.timestamp();
        Err(error.hint(format!("try again, or use --at {time} for an older backup")))
    }
}
