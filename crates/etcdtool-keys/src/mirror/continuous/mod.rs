//! The `mirror` command: resumes from a checkpoint, and waits out outages of either cluster.

mod following;

use std::sync::Arc;
use std::sync::atomic::Ordering;

use etcd_client::proto::PbRangeResponse;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::{Reporter, Suggestion, Unit, counted, message, printable};
use etcdtool_client::cluster::{Listing, Position, list_members};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result};
use tokio::time::{Instant, sleep};

use self::following::{Following, Gap};
use super::checkpoint::{Checkpoint, CheckpointData, CheckpointLocation, Cluster, OtherMirror};
use super::comparison::{Comparison, Delete, Differences};
use super::{Phase, SharedStats};
use crate::PrefixRewrite;
use crate::bulk::{BulkOptions, BulkWriter};
use crate::pruning::empties_target;
use crate::retry::{RETRY_DELAY, Repetition, retry_unreachable};

#[derive(Clone, Debug)]
pub struct MirrorOptions {
    pub rewrite: PrefixRewrite,
    /// Whether to delete keys that exist only at the destination.
    pub prune: bool,
    /// Whether the mirror ends after the first comparison.
    pub once: bool,
    pub checkpoint: CheckpointLocation,
    /// The maximum number of changes in a transaction; none for the limit of the destination.
    pub max_changes: Option<usize>,
    pub retry_policy: RetryPolicy,
}

pub struct ContinuousMirror {
    pub source: Connection,
    pub destination: Connection,
    pub options: MirrorOptions,
    pub stats: Arc<SharedStats>,
    pub reporter: Reporter,
}

impl ContinuousMirror {
    /// Compares both clusters without writing anything. Refuses what `run` would refuse.
    pub async fn preview(&self) -> Result<Differences> {
        if self.options.prune {
            let source_cluster = self.source_cluster().await?;
            self.refuse_other_source(source_cluster).await?;
            if !self.is_started().await? {
                self.refuse_empty_source().await?;
            }
            return self.compare(Delete::All).await;
        }
        let delete = match self.completed_checkpoint().await? {
            Some(checkpoint) => self.deletions(&checkpoint),
            None => Delete::None,
        };
        match self.compare(delete).await {
            // A run would no longer know which keys the mirror wrote, and so would delete none.
            Err(error) if error.is(ServerError::Compacted) && delete != Delete::None => {
                let differences = self.compare(Delete::None).await?;
                self.warn_of_missed_deletions(&differences);
                Ok(differences)
            }
            // The source was restored from a snapshot, after which a run deletes nothing either.
            Err(error) if error.is(ServerError::FutureRevision) => self.compare(Delete::None).await,
            compared => compared,
        }
    }

    async fn compare(&self, delete: Delete) -> Result<Differences> {
        self.report_emptied_key().await?;
        let comparison = self.comparison(delete, "comparing");
        comparison.run(None).await
    }

    /// Which of the keys that only the destination has are deleted.
    fn deletions(&self, checkpoint: &CheckpointData) -> Delete {
        match checkpoint.revision {
            _ if self.options.prune => Delete::All,
            0 => Delete::None,
            // The checkpoint shows which keys this mirror has written.
            first => Delete::Mirrored { first, last: first + i64::from(checkpoint.within > 0) },
        }
    }

    /// Warns of the keys that stay at the destination after a compaction has hidden changes of the
    /// source.
    fn warn_of_missed_deletions(&self, differences: &Differences) {
        if differences.kept() > 0 {
            let keys = counted(differences.kept(), "key exists", "keys exist");
            self.reporter.warn(&format!(
                "deletions may have been missed, because the source has compacted its history: {keys} only at the destination; --prune deletes such keys"
            ));
        }
    }

    /// Mirrors until an error occurs, or until the first comparison is complete.
    pub async fn run(&self) -> Result<Differences> {
        let source_cluster = self.source_cluster().await?;
        // Track the source's position separately, because the checkpoint has none until a
        // comparison completes.
        let mut source = Position::default();
        let mut checkpoint = self.resume(source_cluster, &mut source).await?;
        self.warn_of_reverse_mirror().await?;

        // `--prune` starts with a comparison, because only that finds keys that the source lacks.
        let mut must_compare = self.options.once || self.options.prune;
        loop {
            if std::mem::take(&mut must_compare) || checkpoint.data().revision == 0 {
                let earlier_deletes = self.stats.get().deletes;
                let differences = loop {
                    match self.write_differences(&mut checkpoint, &source).await? {
                        Some(differences) => break differences,
                        // Claim a new checkpoint before retrying, so that transactions still in
                        // flight have no effect.
                        None => {
                            checkpoint = self.claim(source_cluster).await?;
                            self.check_source(&mut checkpoint, &mut source).await?;
                        }
                    }
                };

                // Count deletions from the stats, because `differences` covers only the last
                // attempt.
                let stats = self.stats.get();
                if stats.deletes > earlier_deletes {
                    let keys = counted(stats.deletes - earlier_deletes, "key", "keys");
                    let bound = if stats.is_lower_bound { "at least " } else { "" };
                    let message = format!("deleted {bound}{keys} that only the destination had");
                    self.reporter.status(&message);
                }
                if self.options.once {
                    return Ok(differences);
                }
            }

            let following = Following::new(self, &mut checkpoint).await;
            match following.run().await? {
                // A restore that raises the revision looks like a compaction, so check for a
                // restore first.
                Gap::Compacted if self.check_source(&mut checkpoint, &mut source).await? => {}
                Gap::Compacted => {
                    self.stats.update(|stats| stats.has_gap = true);
                    self.reporter.status(
                        "changes were compacted before they were mirrored: comparing all keys",
                    );
                }
                Gap::SourceRestored => {
                    self.accept_restored_source(&mut checkpoint).await?;
                    source = self.source_position().await?;
                    checkpoint.set_source(&source);
                }
            }
            checkpoint.save(0).await?;
        }
    }

    /// Claims the checkpoint, and checks that both clusters can continue from it.
    async fn resume(&self, source_cluster: u64, source: &mut Position) -> Result<Checkpoint> {
        if self.options.prune {
            self.refuse_other_source(source_cluster).await?;
        }
        let mut checkpoint = self.claim(source_cluster).await?;
        if checkpoint.is_destination_restored() {
            self.reporter.status(
                "the destination lacks mirrored changes, probably because it was restored from a snapshot: comparing all keys",
            );
        }
        self.report_emptied_key().await?;
        self.check_source(&mut checkpoint, source).await?;
        if self.options.prune && checkpoint.data().revision == 0 {
            self.refuse_empty_source().await?;
        }
        Ok(checkpoint)
    }

    /// Returns whether the source was restored since the checkpoint or the `last` check. After a
    /// restore, it fails with `--prune`, and otherwise resets the checkpoint so that all keys are
    /// compared next.
    async fn check_source(&self, checkpoint: &mut Checkpoint, last: &mut Position) -> Result<bool> {
        let source = self.source_position().await?;
        let saved = checkpoint.data();
        let cluster = self.cluster(&self.source);
        let lacks_write = cluster.lacks(saved.last_writes.as_ref()).await;
        let is_restored = lacks_write.map_err(|error| error.about("querying the source"))?
            || saved.is_source_restored(&source)
            || source.has_left(last);
        *last = source;
        if is_restored {
            self.accept_restored_source(checkpoint).await?;
        }
        checkpoint.set_source(&source);
        if is_restored {
            checkpoint.save(0).await?;
        }
        Ok(is_restored)
    }

    /// Whether an earlier run has completed the first comparison.
    pub async fn is_started(&self) -> Result<bool> {
        Ok(self.completed_checkpoint().await?.is_some())
    }

    async fn completed_checkpoint(&self) -> Result<Option<CheckpointData>> {
        let source_cluster = self.source_cluster().await?;
        let destination = self.cluster(&self.destination);
        let place = &self.options.checkpoint;
        let rewrite = &self.options.rewrite;
        destination.completed_checkpoint(place, source_cluster, rewrite).await
    }

    async fn claim(&self, source_cluster: u64) -> Result<Checkpoint> {
        let destination = self.cluster(&self.destination);
        let place = &self.options.checkpoint;
        let rewrite = &self.options.rewrite;
        Checkpoint::claim(destination, place, source_cluster, rewrite).await
    }

    fn cluster(&self, connection: &Connection) -> Cluster {
        Cluster {
            connection: connection.clone(),
            retry_policy: self.options.retry_policy,
            stats: Arc::clone(&self.stats),
        }
    }

    async fn source_cluster(&self) -> Result<u64> {
        let id = self.cluster_id(&self.source).await;
        id.map_err(|error| error.about("querying the source"))
    }

    async fn cluster_id(&self, connection: &Connection) -> Result<u64> {
        let members = retry_unreachable(connection, self.options.retry_policy, async || {
            list_members(&connection.with_command_timeout(), Listing::Local).await
        });
        let header = members.await?.header;
        Ok(header.map_or(0, |header| header.cluster_id))
    }

    /// Warns if a mirror in the opposite direction exists, because the two would echo each other's
    /// changes forever.
    async fn warn_of_reverse_mirror(&self) -> Result<()> {
        let destination = self.cluster_id(&self.destination).await;
        let destination = destination.map_err(|error| error.about("querying the destination"))?;
        let source = self.cluster(&self.source);
        let reverse = source.reverse_mirror(destination, &self.options.rewrite);
        if let Some(OtherMirror { key, description }) = reverse.await? {
            self.reporter.warn(&message!(
                "the source has been the destination of a mirror, {description}: is this the right direction? If that mirror is still running, the two will copy each change back and forth forever. If it is not, remove its checkpoint at the source: `{}`",
                Suggestion::on_cluster("del").operand(key)
            ));
        }
        Ok(())
    }

    /// Prepares to compare all keys after the source was restored from a snapshot. Fails with
    /// `--prune`, which would delete the keys that the snapshot lacks.
    async fn accept_restored_source(&self, checkpoint: &mut Checkpoint) -> Result<()> {
        let message = "the source lacks changes that were mirrored, probably because it was restored from a snapshot";
        checkpoint.forget_write();
        if self.options.prune {
            checkpoint.save_restored_source().await?;
            let message = format!("{message}: --prune would delete the keys that it lacks");
            return Err(Error::new(Kind::ConditionNotMet, message).hint(
                "run it without --prune, which compares all keys and deletes none; then --prune --dry-run counts the keys that only the destination has",
            ));
        }
        self.reporter.status(&format!("{message}: comparing all keys"));
        Ok(())
    }

    /// Fails if the destination holds keys mirrored from another cluster, which `--prune` would
    /// delete.
    async fn refuse_other_source(&self, source_cluster: u64) -> Result<()> {
        let destination = self.cluster(&self.destination);
        let other = destination.other_source(source_cluster, &self.options.rewrite);
        let Some(OtherMirror { key, description }) = other.await? else {
            return Ok(());
        };
        let message = format!(
            "the destination holds the keys of another mirror, {description}: --prune would delete the keys that this source, cluster {source_cluster:x}, lacks"
        );
        Err(Error::new(Kind::ConditionNotMet, message).hint(message!(
            "check that the source is the right cluster; if it replaces the previous source, delete the old mirror's checkpoint from the destination: `{}`",
            self.delete_at_destination(&key, "")
        )))
    }

    /// Fails if the source has no keys and `--prune` would empty the destination, because the
    /// source is probably the wrong cluster.
    async fn refuse_empty_source(&self) -> Result<()> {
        let keys = KeyRange::prefix(self.options.rewrite.from());
        let source_keys = self.count_source(keys).await?.count.unsigned_abs();
        if !empties_target(source_keys, None) {
            return Ok(());
        }
        let compared = retry_unreachable(&self.source, self.options.retry_policy, async || {
            self.compare(Delete::None).await
        });
        if !empties_target(source_keys, Some(compared.await?.extra)) {
            return Ok(());
        }
        let message = "the source has no keys to mirror, and --prune would delete all of them at the destination";
        Err(Error::new(Kind::ConditionNotMet, message).hint(message!(
            "check that the source is the right cluster, and that --prefix is right; only then, delete the keys: `{}`",
            self.delete_at_destination(self.options.rewrite.to(), "--prefix")
        )))
    }

    /// Renders a `del` command with the destination's connection flags; the running command's own
    /// flags select the source. Always includes `--endpoints`, because a context may have none, and
    /// an environment variable would then select the source.
    fn delete_at_destination(&self, key: &[u8], options: &'static str) -> String {
        let command = Suggestion::on_cluster("--endpoints").without_endpoints();
        let command = command.arg(self.destination.endpoint_list());
        let command = command.words("del").operand(key).words(options);
        command.render(&self.destination.destination_flags())
    }

    /// Reports the key that would be empty at the destination, if it exists.
    async fn report_emptied_key(&self) -> Result<()> {
        if let Some(key) = self.options.rewrite.emptied_key()
            && self.count_source(KeyRange::single(key)).await?.count > 0
        {
            self.report_left_out(key);
        }
        Ok(())
    }

    /// Warns once that mirrored copies of leased keys do not expire.
    pub fn warn_of_leases(&self, keys: u64) {
        if keys > 0 && !self.stats.has_warned_of_leases.swap(true, Ordering::Relaxed) {
            self.reporter.warn(&format!(
                "keys without their lease at the destination: {keys}; they do not expire there unless the mirror is running"
            ));
        }
    }

    fn report_left_out(&self, key: &[u8]) {
        let key = printable(key);
        self.reporter.problem(&format!(
            "'{key}' is not mirrored: without its prefix, the key would be empty"
        ));
    }

    async fn source_position(&self) -> Result<Position> {
        let keys = KeyRange::single(self.options.rewrite.from());
        let position = self.cluster(&self.source).position(&keys).await;
        let position = position.map_err(|error| error.about("querying the source"))?;
        // Overwrite the revision instead of keeping the maximum, because a restored source has a
        // lower one.
        self.stats.update(|stats| stats.source_revision = position.revision);
        Ok(position)
    }

    async fn count_source(&self, keys: KeyRange) -> Result<PbRangeResponse> {
        let request = GetRequest { count_only: true, ..GetRequest::of(keys.for_reading()) };
        let read = retry_unreachable(&self.source, self.options.retry_policy, async || {
            let mut kv = self.source.with_command_timeout().kv().await?;
            let options = Some(request.options());
            Ok(kv.get(request.range.key(), options).await?.0)
        });
        read.await.map_err(|error| error.about("querying the source"))
    }

    fn comparison(&self, delete: Delete, activity: &str) -> Comparison<'_> {
        Comparison {
            source: &self.source,
            destination: &self.destination,
            rewrite: &self.options.rewrite,
            delete,
            is_conditional: false,
            newest: Arc::default(),
            stats: &self.stats,
            progress: self.reporter.progress(activity, None, Unit::Items),
        }
    }

    /// Compares both clusters and writes the differences. Returns `None` if the comparison must be
    /// repeated.
    async fn write_differences(
        &self,
        checkpoint: &mut Checkpoint,
        source: &Position,
    ) -> Result<Option<Differences>> {
        let start = Instant::now();
        self.stats.update(|stats| {
            stats.phase = Phase::Comparing;
            stats.comparisons += 1;
            stats.behind_since = Some(start);
        });

        let revision = checkpoint.data().revision;
        let delete = self.deletions(checkpoint.data());
        let mut options = BulkOptions {
            max_entries: self.options.max_changes,
            guard: checkpoint.guard(),
            ..BulkOptions::default()
        };
        // With a checkpoint file, no guard disables lost transactions, so retry them until they are
        // answered.
        if let (true, RetryPolicy::Native { give_up_after }) =
            (checkpoint.is_in_file(), self.options.retry_policy)
        {
            options.repeats_lost = true;
            options.give_up_after = give_up_after;
        }
        let mut bulk = BulkWriter::new(self.destination.clone(), options);

        let comparison = Comparison {
            is_conditional: checkpoint.is_in_file(),
            ..self.comparison(delete, "mirroring keys")
        };
        let compared = comparison.run_in(source, &mut bulk).await;
        if let Err(error) = &compared {
            checkpoint.note_error(error);
            if checkpoint.is_in_file() {
                let _ = bulk.finish().await;
            }
            comparison.count_after_error(&mut bulk);
        }

        let differences = match compared {
            Ok(None) => return Ok(None),
            Ok(Some(differences)) if differences.unmet > 0 => {
                let message =
                    "comparing again: keys at the destination changed during the comparison";
                self.reporter.detail(message);
                return Ok(None);
            }
            Ok(Some(differences)) => differences,
            // The checkpoint's revision was compacted, so we no longer know which keys this mirror
            // wrote. Start from scratch.
            Err(error) if error.is(ServerError::Compacted) && revision > 0 => {
                self.stats.update(|stats| stats.has_gap = true);
                checkpoint.save(0).await?;
                return Ok(None);
            }
            Err(error)
                if is_transient(&error) && self.options.retry_policy.allows(start.elapsed()) =>
            {
                let message = format!("comparing again: {}", error.reason());
                self.reporter.detail(&message);
                if error.kind() == Kind::Unreachable {
                    self.source.report_wait(&error);
                }
                sleep(RETRY_DELAY).await;
                return Ok(None);
            }
            Err(error) => return Err(error),
        };

        let newest = comparison.newest_write().map(|write| write.read_at(differences.revision));
        checkpoint.note_write(source.usable_witness(newest.as_ref()));
        checkpoint.save(differences.revision).await?;

        let message = format!("all keys as of revision {} are copied", differences.revision);
        self.reporter.status(&message);
        self.warn_of_leases(differences.leases_dropped);
        let has_gap = self.stats.get().has_gap;
        self.stats.update(|stats| {
            stats.has_gap = false;
            stats.extra = Some(differences.kept());
        });
        if has_gap {
            self.warn_of_missed_deletions(&differences);
        } else if differences.kept() > 0 {
            self.reporter.status(&counted(
                differences.kept(),
                "key exists only at the destination; --prune deletes it",
                "keys exist only at the destination; --prune deletes them",
            ));
        }
        Ok(Some(differences))
    }
}

/// Whether repeating the comparison may succeed. The new claim of a checkpoint key fences the
/// writes without a response. With a checkpoint file, the bulk writer has repeated them and warned.
fn is_transient(error: &Error) -> bool {
    Repetition::Harmless.allows(error) || error.is(ServerError::Compacted)
}
