//! The slow jobs of `backup follow`: snapshots, retention, and checks of the store.

use std::time::Duration;

use etcdtool_backups::catalog::{BackupName, Catalog, Location};
use etcdtool_backups::changes::follow::{Event, SavedSnapshot};
use etcdtool_backups::changes::{ChangeFile, Changes};
use etcdtool_client::{Error, Result};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender};

use super::metrics::Work;
use super::{Failures, Follower};
use crate::commands::maintenance::backup::create::{self, CreateArgs};
use crate::commands::maintenance::backup::in_thread;

/// The longest backoff after a failed snapshot. It is long because each attempt puts load on a
/// member.
const SNAPSHOT_PAUSE: Duration = Duration::from_mins(5);

/// A background job. Each `u64` is the recorder's period in which the job was requested.
pub(super) enum Job {
    Snapshot(u64),
    /// Applies the retention policy, once a stored change file refers to this snapshot.
    Retention(BackupName),
    /// Checks whether this stored change file can be restored.
    Check(u64, ChangeFile),
}

/// Runs the jobs one at a time. Returns only on an error that retrying cannot fix.
pub(super) async fn run_jobs(
    follower: &Follower<'_>,
    mut jobs: UnboundedReceiver<Job>,
    results: UnboundedSender<Event>,
) -> Error {
    let Follower { args, cx, .. } = follower;
    let reporter = cx.reporter();
    let args = CreateArgs::new(&args.location, &args.encoding, &args.keep);
    let mut checks = Failures::new(Work::Check, Duration::ZERO, follower);
    // Sending cannot fail, because the recorder outlives this loop.
    let report = |event| drop(results.send(event));

    while let Some(job) = jobs.recv().await {
        match job {
            Job::Snapshot(period) => match save_snapshot(&args, period, follower).await {
                Ok(saved) => report(Event::Saved(saved)),
                Err(error) => return error,
            },
            Job::Retention(name) => {
                let removed =
                    async { create::retain(&args, &follower.location()?, name, cx).await };
                match removed.await {
                    Ok(names) => {
                        for name in names {
                            reporter.status(&format!("removed {name}"));
                        }
                    }
                    Err(error) => {
                        follower.metrics.progress().add_failure(Work::Retention);
                        reporter.warn_always(&format!("{} failed: {error}", Work::Retention))
                    }
                }
            }
            Job::Check(period, file) => match is_broken(file, follower).await {
                Ok(is_broken) => {
                    checks.end();
                    if is_broken {
                        report(Event::Broken { period });
                    }
                }
                Err(error) => checks.add(&error),
            },
        }
    }
    std::future::pending().await
}

async fn save_snapshot(
    args: &CreateArgs,
    period: u64,
    follower: &Follower<'_>,
) -> Result<SavedSnapshot> {
    let mut failures = Failures::new(Work::Snapshot, SNAPSHOT_PAUSE, follower);
    let (name, revision) = loop {
        match Box::pin(create::save_backup(args, follower.cx)).await {
            Ok((_, saved)) => break (saved.name, saved.record.revision),
            Err(error) => failures.pause_after(error).await?,
        }
    };
    follower.metrics.progress().snapshots += 1;
    let reporter = follower.cx.reporter();
    reporter.status(&format!("saved {name}: revision {revision}"));
    Ok(SavedSnapshot { period, name, revision })
}

async fn is_broken(file: ChangeFile, follower: &Follower<'_>) -> Result<bool> {
    let read = move |location: &Location| {
        let changes = Changes::read(&Catalog::read(location)?, file.cluster)?;
        Ok(changes.is_broken_at(file.id))
    };
    in_thread(&follower.location()?, read).await
}
