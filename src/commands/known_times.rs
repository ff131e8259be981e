//! `--at`: the state of keys at a time. etcd has no times, but the backups in a directory have revisions and times.

use std::path::{Path, PathBuf};

use clap::Args;

use crate::base::error::{Error, Kind, Result};
use crate::base::sorted_set;
use crate::base::time;
use crate::client::list_members;
use crate::cluster::backups::{self, BackupName, SNAPSHOT};
use crate::keys::KeySource;
use crate::settings::context::Context;

/// Flags of commands that read keys.
#[derive(Args, Clone, Debug)]
pub(super) struct AtOptions {
    /// Read the last known state before TIME
    #[arg(long, value_name = "TIME", value_parser = time::parse, requires = "backups", conflicts_with_all = ["rev", "from"])]
    at: Option<i64>,
    /// Directory of `backup create`, for --at
    #[arg(long, value_name = "DIR", value_hint = clap::ValueHint::DirPath, requires = "at")]
    backups: Option<PathBuf>,
}

impl AtOptions {
    pub(super) fn is_given(&self) -> bool {
        self.at.is_some()
    }

    /// The state at the time, or `otherwise`.
    pub(super) async fn open(&self, otherwise: EarlierState, cx: &Context) -> Result<EarlierState> {
        match (self.at, &self.backups) {
            (Some(at), Some(directory)) => KnownTimes::read(directory, cx).await?.open(at, cx),
            _ => Ok(otherwise),
        }
    }
}

/// Where the keys of a time are.
pub(super) struct EarlierState {
    pub keys: KeySource,
    /// 0 for the latest one.
    pub revision: i64,
}

/// The time at which the cluster had a revision.
#[derive(Clone, Debug)]
pub(super) struct KnownTime {
    pub name: BackupName,
    pub revision: i64,
    /// None if another program has stored it.
    pub snapshot: Option<PathBuf>,
}

/// The good backups of one cluster, the oldest first.
pub(super) struct KnownTimes(Vec<KnownTime>);

impl KnownTimes {
    /// Asks the cluster for its ID if the directory has backups of several ones.
    pub(super) async fn read(directory: &Path, cx: &Context) -> Result<Self> {
        let backups = backups::list(directory)?.into_iter();
        let mut times: Vec<_> = backups
            .filter(|backup| backup.problem.is_none())
            .filter_map(|backup| {
                let snapshot = backup.name.path(directory, SNAPSHOT);
                Some(KnownTime {
                    name: backup.name,
                    revision: backup.revision?,
                    snapshot: (!backup.is_piped).then_some(snapshot),
                })
            })
            .collect();
        let clusters = sorted_set(times.iter().map(|time| time.name.cluster));
        if clusters.len() > 1 {
            let cluster = current_cluster(cx).await?;
            times.retain(|time| time.name.cluster == cluster);
        }
        if times.is_empty() {
            let directory = directory.display();
            let message = format!("{directory} has no good backup of this cluster");
            let error = Error::new(Kind::NotFound, message);
            return Err(error.hint("`etcdtool backup list` shows what it has"));
        }
        Ok(Self(times))
    }

    /// Fails if the backups are of another cluster, whose revisions mean other changes.
    pub(super) async fn check_cluster(&self, cx: &Context) -> Result<()> {
        let current = current_cluster(cx).await?;
        match self.0.iter().find(|time| time.name.cluster != current) {
            Some(KnownTime { name, .. }) => {
                let message = format!(
                    "the backups are of cluster {:x}, and this is {current:x}",
                    name.cluster
                );
                Err(Error::usage(message))
            }
            None => Ok(()),
        }
    }

    pub(super) fn into_times(self) -> Vec<KnownTime> {
        self.0
    }

    /// The last known time before `at`. A message names it and the next one.
    pub(super) fn before(&self, at: i64, cx: &Context) -> Result<&KnownTime> {
        let is_before = |time: &&KnownTime| time.name.time.unix_timestamp() <= at;
        let (known, next) = match self.0.iter().rposition(|time| is_before(&time)) {
            Some(place) => (self.0.get(place), self.0.get(place + 1)),
            None => (None, self.0.first()),
        };
        let describe = |time: &KnownTime| {
            let (time, revision) = (time.name.timestamp(), time.revision);
            format!("{time} (revision {revision})")
        };
        let next = next.map(describe);
        let Some(known) = known else {
            let at = time::date_and_time(at);
            let next = next.unwrap_or_default();
            let message = format!(
                "no backup of this cluster is from before {at}: the oldest one is of {next}"
            );
            return Err(Error::new(Kind::NotFound, message));
        };
        let next = next.unwrap_or_else(|| "now".to_owned());
        let message = format!(
            "state of {}; the next known time is {next}",
            describe(known)
        );
        cx.reporter().status(&message);
        Ok(known)
    }

    fn open(&self, at: i64, cx: &Context) -> Result<EarlierState> {
        let known = self.before(at, cx)?;
        let keys = KeySource::new(known.snapshot.as_deref(), cx.endless_connection());
        Ok(EarlierState {
            keys,
            revision: match known.snapshot {
                Some(_) => 0,
                None => known.revision,
            },
        })
    }

    /// `diff --at`: the keys at the time.
    pub(super) async fn state(directory: &Path, at: i64, cx: &Context) -> Result<EarlierState> {
        Self::read(directory, cx).await?.open(at, cx)
    }
}

async fn current_cluster(cx: &Context) -> Result<u64> {
    let members = list_members(&cx.connection(), false).await?;
    Ok(members.header.map_or(0, |header| header.cluster_id))
}
