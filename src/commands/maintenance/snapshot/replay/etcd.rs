//! One run of etcd, which applies entries of a log to a database.

use std::fmt::Display;
use std::time::Duration;

use etcd_files::{Backend, LogContent, MappedFile, Replay};
use etcdtool_client::base::process::TemporaryFolder;
use etcdtool_client::base::{Reporter, Unit, go_duration};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::playground::{Cluster, Spec};
use etcdtool_keys::past::wal::WriteAheadLog;
use tokio::time::{Instant, sleep};

use crate::commands::local::playground;

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The program that applies the entries.
pub struct Etcd<'a> {
    pub spec: Spec,
    pub reporter: &'a Reporter,
}

pub(super) struct Replayer<'a> {
    pub(super) etcd: Etcd<'a>,
    pub(super) log: &'a WriteAheadLog,
}

/// A database in a temporary directory.
pub struct Replayed {
    pub file: MappedFile,
    /// The database size, without the space that etcd preallocates at the end of the file.
    pub(super) size: usize,
    pub(super) revision: i64,
    pub(super) index: u64,
    // This must be the last field, so that `file` is closed first: Windows can't remove open files.
    _folder: TemporaryFolder,
}

impl Replayer<'_> {
    pub(super) async fn run(&self, database: &MappedFile, until: u64) -> Result<Replayed> {
        self.etcd.apply(self.log.content(), database, until).await
    }
}

impl Etcd<'_> {
    /// Copies the database, and applies the log entries that it lacks, up to index `until`.
    pub async fn apply(
        &self,
        log: &LogContent,
        database: &MappedFile,
        until: u64,
    ) -> Result<Replayed> {
        let folder =
            TemporaryFolder::create(&std::env::temp_dir(), "etcdtool-replay-").map_err(failed)?;
        let data_dir = folder.path().join("data");
        let replay = Replay::prepare(database, log, until, &data_dir).map_err(failed)?;

        let mut spec = self.spec.clone();
        // Turn the quota off, so that the alarms in the log decide which writes are refused, not
        // the size of the copy.
        spec.etcd_arg =
            vec!["--quota-backend-bytes=-1".into(), "--data-dir".into(), data_dir.into()];
        let started = Cluster::start_first(&spec, |_| Ok(())).await;
        let mut cluster =
            started.map_err(|error| playground::explain(error).about("the replay failed"))?;

        tokio::select! {
            applied = self.wait_until_applied(&replay) => applied?,
            ended = cluster.next_ended() => {
                let lines = ended.map_err(playground::explain)?.map(|it| it.log_lines);
                let error = Error::failed("etcd exited during the replay");
                let add = |error: Error, line: String| error.local_cause(line);
                return Err(lines.into_iter().flatten().fold(error, add));
            }
        }
        cluster.stop().await.map_err(playground::explain)?;

        let file = replay.finish(database).map_err(failed)?;
        let backend = Backend::parse(&file).map_err(failed)?;
        Ok(Replayed {
            size: usize::try_from(backend.database().size()).map_err(failed)?,
            revision: backend.revision().map_err(failed)?,
            index: backend.applied_index().map_err(failed)?,
            file,
            _folder: folder,
        })
    }

    async fn wait_until_applied(&self, replay: &Replay) -> Result<()> {
        let bar = self.reporter.progress("replaying", Some(replay.entries()), Unit::Items);
        let timeout = self.spec.start_timeout;
        let mut applied = 0;
        let mut since = Instant::now();
        while since.elapsed() < timeout {
            match replay.progress() {
                Some(progress) if progress.is_done => return Ok(()),
                Some(progress) if progress.entries > applied => {
                    bar.advance(progress.entries - applied);
                    applied = progress.entries;
                    since = Instant::now();
                }
                _ => {}
            }
            sleep(POLL_INTERVAL).await;
        }
        Err(Error::failed(format!("etcd did not apply any entries for {}", go_duration(timeout))))
    }
}

fn failed(error: impl Display) -> Error {
    Error::failed("the replay failed")
        .local_cause(error.to_string())
        .hint("TMPDIR needs room for two copies of the database, and for the write-ahead log")
}
