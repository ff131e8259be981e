//! The output of `backup status`.

use std::io::{self, Write};
use std::time::Duration;

use etcdtool_backups::catalog::{Backup, Location};
use etcdtool_client::base::{Message, MetricsText, Suggestion, go_duration, message, time};
use schemars::JsonSchema;
use serde::Serialize;

use super::periods::SavedChanges;
use crate::commands::maintenance::backup::output::ListedBackup;
use crate::output::{Cell, Id, Output, Table, Text, table};

/// The name of a metric, its help, and its value for a cluster, if it has one.
type Gauge = (&'static str, &'static str, fn(&NewestBackup) -> Option<i128>);

#[rustfmt::skip]
const GAUGES: [Gauge; 12] = [
    ("ok", "Whether the cluster has a good backup that is recent enough.", |it| Some(it.ok.into())),
    ("last_good", "Whether the newest of all backups is a good one.", |it| Some(it.is_last_good.into())),
    ("problems", "Number of backups with a problem.", |it| it.problems.try_into().ok()),
    ("age_seconds", "Age of the newest good backup.", |it| Some(it.age_seconds?.into())),
    ("size_bytes", "File size of the newest good backup.", |it| Some(it.backup.as_ref()?.size?.into())),
    ("time_seconds", "Unix time of the newest good backup.", |it| Some(it.backup.as_ref()?.name.time.as_second().into())),
    ("checked_seconds", "Unix time when the pages of the newest good backup were last checked.", |it| Some(it.backup.as_ref()?.checked?.into())),
    ("changes_ok", "Whether the newest changes from backup follow are recent enough.", |it| Some(it.changes.as_ref()?.ok.into())),
    ("lag_seconds", "Age of the newest state that the changes can restore.", |it| Some(it.changes.as_ref()?.lag_seconds?.into())),
    ("gaps", "Number of gaps between the periods that can be restored.", |it| it.changes.as_ref()?.gaps().try_into().ok()),
    ("restorable_from_seconds", "Unix time of the start of the last period.", |it| Some(it.changes.as_ref()?.last_seconds?.0.into())),
    ("restorable_to_seconds", "Unix time of the end of the last period.", |it| Some(it.changes.as_ref()?.last_seconds?.1.into())),
];

/// The output of `backup status`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct BackupStatusOutput {
    /// Whether there is at least one cluster, and each has a recent good backup and, if a follower
    /// is expected, changes that are `ok`.
    pub ok: bool,
    /// Maximum age in seconds.
    max_age_seconds: u64,
    /// The clusters that have backups, plus the one named by `--cluster-id`.
    clusters: Vec<NewestBackup>,
}

/// The newest good backup of a cluster.
#[derive(Debug, Serialize, JsonSchema)]
pub struct NewestBackup {
    /// Cluster ID in hex.
    cluster_id: Id,
    /// Whether there is a good backup that is recent enough, and no unconfirmed one after it.
    ok: bool,
    /// Age in seconds; null without a good backup.
    age_seconds: Option<u64>,
    /// The backup; null if there is no good one.
    newest: Option<ListedBackup>,
    /// The changes of `backup follow`; null if there are none, unless `--max-lag` is given.
    changes: Option<SavedChanges>,
    /// The verdict in words.
    #[serde(skip)]
    verdict: String,
    /// The newest good backup, for the metrics.
    #[serde(skip)]
    backup: Option<Backup>,
    /// Whether the newest of all backups is a good one.
    #[serde(skip)]
    is_last_good: bool,
    /// The number of backups with a problem.
    #[serde(skip)]
    problems: usize,
}

impl NewestBackup {
    /// Summarises one cluster's `backups`, which must be sorted newest first.
    pub fn new(
        cluster: u64,
        backups: &[&Backup],
        max_age: Duration,
        changes: Option<SavedChanges>,
    ) -> Self {
        let problems: Vec<_> = backups.iter().filter_map(|it| it.problem.as_ref()).collect();
        let backup = backups.iter().copied().find(|it| it.problem.is_none());
        let age = backup.as_ref().map(|backup| backup.name.age());
        let mut newer = backups.iter().take_while(|it| it.problem.is_some());
        let unconfirmed = newer.find(|it| it.is_only_unconfirmed());
        let ok = unconfirmed.is_none() && age.is_some_and(|age| age <= max_age);

        let verdict = match (&backup, age) {
            _ if unconfirmed.is_some() => {
                "the last backup may have wrong values: its data was not confirmed by a majority"
                    .to_owned()
            }
            (Some(backup), Some(age)) => {
                let revision = backup.revision.unwrap_or_default();
                let ago = go_duration(Duration::from_secs(age.as_secs()));
                let too_old = if ok {
                    String::new()
                } else {
                    format!(": older than {}", go_duration(max_age))
                };
                format!("last backup {ago} ago, revision {revision}{too_old}")
            }
            _ => match problems.first() {
                Some(problem) => format!("no good backup: {problem}"),
                None => "no good backup".to_owned(),
            },
        };

        Self {
            cluster_id: Id(cluster),
            ok,
            age_seconds: age.map(|age| age.as_secs()),
            newest: backup.cloned().map(ListedBackup::from),
            backup: backup.cloned(),
            is_last_good: backups.first().is_some_and(|it| it.problem.is_none()),
            problems: problems.len(),
            verdict,
            changes,
        }
    }

    /// The output lines, each with its cluster and whether it reports success.
    fn lines(&self) -> impl Iterator<Item = (Id, String, bool)> {
        let changes = self.changes.iter().flat_map(SavedChanges::lines);
        [(self.verdict.clone(), self.ok)]
            .into_iter()
            .chain(changes)
            .map(|(line, ok)| (self.cluster_id, line, ok))
    }
}

impl BackupStatusOutput {
    pub fn new(max_age: Duration, clusters: Vec<NewestBackup>) -> Self {
        let is_ok = |cluster: &NewestBackup| {
            cluster.ok
                && cluster.changes.as_ref().is_none_or(|changes| changes.ok || !changes.is_required)
        };
        Self {
            ok: !clusters.is_empty() && clusters.iter().all(is_ok),
            max_age_seconds: max_age.as_secs(),
            clusters,
        }
    }

    /// The lines about the times that cannot be restored exactly.
    pub fn notes(&self) -> impl Iterator<Item = Message> {
        self.clusters.iter().flat_map(|cluster| {
            cluster
                .changes
                .iter()
                .flat_map(SavedChanges::notes)
                .map(|note| format!("{}: {note}", cluster.cluster_id).into())
        })
    }

    /// For each newest good backup, a line about its last check.
    pub fn checks(&self, location: &Location) -> impl Iterator<Item = Message> {
        let backups = self.clusters.iter().filter_map(|it| it.backup.as_ref());
        backups.map(move |Backup { name, checked, .. }| match checked {
            Some(checked) => {
                message!("{name} was last checked at {}", time::date_and_time(*checked))
            }
            None => {
                let check = Suggestion::local("backup check").operand(location.to_string());
                message!("the pages of {name} have never been checked: run `{}`", check)
            }
        })
    }
}

impl Output for BackupStatusOutput {
    const HAS_METRICS: bool = true;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if self.clusters.is_empty() {
            return out.sentence("no backup");
        }
        self.clusters
            .iter()
            .flat_map(NewestBackup::lines)
            .try_for_each(|(cluster, line, _)| out.sentence(&format!("{cluster}: {line}")))
    }

    fn metrics(&self, out: &mut Text<'_>) -> io::Result<()> {
        let mut text = MetricsText::new("etcdtool_backup_");
        let help = "Whether there are backups, and each cluster has a recent good one.";
        text.single("status", help, u8::from(self.ok));
        for (name, help, value) in GAUGES {
            text.family(name, help);
            for cluster in &self.clusters {
                if let Some(value) = value(cluster) {
                    text.sample(&[("cluster_id", &cluster.cluster_id.to_string())], value);
                }
            }
        }
        text.single("measured_seconds", "Unix time of the measurement.", time::now());
        out.write_all(text.finish().as_bytes())
    }

    fn reasons_beside_table(&self) -> Vec<String> {
        if self.clusters.is_empty() { vec!["no backup".to_owned()] } else { Vec::new() }
    }

    fn table(&self) -> Table {
        let lines: Vec<_> = self.clusters.iter().flat_map(NewestBackup::lines).collect();
        table!(&lines, |it| {
            "CLUSTER" => it.0,
            "STATUS" => Cell::verdict(&it.1, it.2).with_durations(),
        })
    }
}
