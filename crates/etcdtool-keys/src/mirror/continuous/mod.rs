//! The `mirror` command: resumes from a checkpoint, and waits out outages of either cluster.

mod checks;
mod following;
mod missed;
mod preview;
mod repair;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::{Reporter, Unit, counted, printable};
use etcdtool_client::cluster::{Listing, Position, list_members};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result};
use tokio::time::{Instant, sleep};

use self::following::{Following, Gap};
use super::checkpoint::{Checkpoint, CheckpointData, CheckpointLocation, Cluster};
use super::comparison::{Comparison, Delete, Differences};
use super::leases::{LeaseHandling, LeaseIds, LeaseState, Leases};
use super::{Phase, SharedStats};
use crate::PrefixRewrite;
use crate::retry::{RETRY_DELAY, Repetition, retry_unreachable};
use crate::write::bulk::{BulkOptions, BulkWriter};

/// How long changes wait for a nearby source to report the TTL of their lease.
const TTL_TIMEOUT: Duration = Duration::from_secs(1);
/// How often `--once` compares all keys if copies keep expiring meanwhile.
const MAX_PASSES: usize = 3;

#[derive(Clone, Debug)]
pub struct MirrorOptions {
    pub rewrite: PrefixRewrite,
    /// Whether to delete keys that exist only at the destination.
    pub prune: bool,
    /// Whether a refusal is only a warning.
    pub force: bool,
    /// Whether the mirror ends after the first comparison.
    pub once: bool,
    pub leases: LeaseHandling,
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
    /// Which of the keys that only the destination has are deleted.
    fn deletions(&self, checkpoint: &CheckpointData) -> Delete {
        match checkpoint.revision {
            _ if self.options.prune => Delete::All,
            0 => Delete::None,
            // The checkpoint shows which keys this mirror has written.
            first => Delete::Mirrored { first, last: first + i64::from(checkpoint.within > 0) },
        }
    }

    /// Mirrors until an error occurs, or until the first comparison is complete.
    pub async fn run(&self) -> Result<Differences> {
        let source_cluster = self.source_cluster().await?;
        let leases = self.leases(source_cluster);
        // Track the source's position separately, because the checkpoint has none until a
        // comparison completes.
        let mut source = Position::default();
        let mut checkpoint = self.resume(source_cluster, &mut source, &leases).await?;

        if !self.options.once {
            let work = self.run_forever(source_cluster, &mut checkpoint, &mut source, &leases);
            return leases.keep_during(Box::pin(work)).await;
        }
        for _ in 0..MAX_PASSES {
            let work = self.synchronize(source_cluster, &mut checkpoint, &mut source, &leases);
            let differences = leases.keep_during(Box::pin(work)).await?;
            Box::pin(leases.finish()).await?;
            if !leases.needs_repair() {
                leases.report_expiry();
                return Ok(differences);
            }
        }
        Err(Error::failed("copies of leased keys keep expiring before all keys are copied")
            .hint("raise --lease-ttl"))
    }

    /// Compares all keys and writes the differences, until one comparison is complete.
    async fn synchronize(
        &self,
        source_cluster: u64,
        checkpoint: &mut Checkpoint,
        source: &mut Position,
        leases: &Leases,
    ) -> Result<Differences> {
        let earlier_deletes = self.stats.get().deletes;
        let differences = loop {
            if let Some(differences) = self.write_differences(checkpoint, source, leases).await? {
                break differences;
            }
            // Claim a new checkpoint before retrying, so that transactions still in flight have no
            // effect.
            *checkpoint = self.read_checkpoint(source_cluster).await?;
            checkpoint.claim().await?;
            self.check_source(checkpoint, source).await?;
        };

        // Count deletions from the stats, because `differences` covers only the last attempt.
        let stats = self.stats.get();
        if stats.deletes > earlier_deletes {
            let keys = counted(stats.deletes - earlier_deletes, "key", "keys");
            let bound = if stats.is_lower_bound { "at least " } else { "" };
            self.reporter.status(&format!("deleted {bound}{keys} that only the destination had"));
        }
        Ok(differences)
    }

    /// Follows the source until an error occurs, and compares all keys after each gap.
    async fn run_forever(
        &self,
        source_cluster: u64,
        checkpoint: &mut Checkpoint,
        source: &mut Position,
        leases: &Leases,
    ) -> Result<Differences> {
        // Only a comparison finds the keys that `--prune` deletes, or that a gap has left behind.
        let mut must_compare = self.options.prune || checkpoint.data().has_gap;
        loop {
            if std::mem::take(&mut must_compare) || checkpoint.data().revision == 0 {
                self.synchronize(source_cluster, checkpoint, source, leases).await?;
            }

            let following = Following::new(self, checkpoint, leases).await;
            match following.run().await? {
                // A restore that raises the revision looks like a compaction, so check for a
                // restore first.
                Gap::Compacted if self.check_source(checkpoint, source).await? => {}
                Gap::Compacted => {
                    checkpoint.note_gap();
                    self.reporter.status(
                        "changes were compacted before they were mirrored: comparing all keys",
                    );
                }
                Gap::SourceRestored => {
                    self.accept_restored_source(checkpoint).await?;
                    *source = self.source_position().await?;
                    checkpoint.set_source(source);
                }
            }
            checkpoint.save(0).await?;
        }
    }

    /// Claims the checkpoint, and checks that both clusters can continue from it.
    async fn resume(
        &self,
        source_cluster: u64,
        source: &mut Position,
        leases: &Leases,
    ) -> Result<Checkpoint> {
        self.refuse_other_source(source_cluster).await?;
        let mut checkpoint = self.read_checkpoint(source_cluster).await?;
        // Check before the claim, because a checkpoint of the wrong source would block the right
        // one.
        self.check_start(&checkpoint, leases).await?;
        checkpoint.claim().await?;
        self.check_source(&mut checkpoint, source).await?;

        // At revision 0, no comparison has judged the gap yet.
        let is_marked = checkpoint.data().has_gap && checkpoint.data().revision > 0;
        self.stats.update(|stats| stats.may_have_missed_deletions = is_marked);

        let state = checkpoint.data().leases.resumed(self.options.leases);
        checkpoint.set_leases(state);
        // Save this state before the first copy changes, so that any later run completes the work.
        if state == LeaseState::Mixed && checkpoint.data().revision > 0 {
            checkpoint.save_in_place().await?;
        }
        if state.needs_repair() {
            leases.request_repair();
        }
        Ok(checkpoint)
    }

    /// Returns whether the source was restored since the checkpoint or the `last` check. After a
    /// restore, it fails, or with `--force` resets the checkpoint so that all keys are compared
    /// next.
    async fn check_source(&self, checkpoint: &mut Checkpoint, last: &mut Position) -> Result<bool> {
        let source = self.source_position().await?;
        let is_restored =
            self.is_source_restored(checkpoint.data(), &source).await? || source.has_left(last);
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

    /// Whether the source, which is at `now`, lacks changes that the checkpoint has recorded.
    async fn is_source_restored(&self, saved: &CheckpointData, now: &Position) -> Result<bool> {
        let lacks_write = self.cluster(&self.source).lacks(saved.last_writes.as_ref()).await;
        let lacks_write = lacks_write.map_err(|error| error.about("querying the source"))?;
        Ok(lacks_write || saved.is_source_restored(now))
    }

    async fn read_checkpoint(&self, source_cluster: u64) -> Result<Checkpoint> {
        let destination = self.cluster(&self.destination);
        let place = &self.options.checkpoint;
        let rewrite = &self.options.rewrite;
        Checkpoint::read(destination, place, source_cluster, rewrite).await
    }

    fn leases(&self, source_cluster: u64) -> Leases {
        let ids = LeaseIds::new(source_cluster, &self.options.rewrite, self.options.leases);
        Leases::new(ids, self.source.clone(), self.destination.clone(), self.options.retry_policy)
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

    /// Prepares to compare all keys after the source was restored from a snapshot. Fails without
    /// `--force`.
    async fn accept_restored_source(&self, checkpoint: &mut Checkpoint) -> Result<()> {
        checkpoint.forget_write();
        if !self.options.force {
            checkpoint.save_restored_source().await?;
        }
        self.refuse_restored_source()?;
        self.reporter.status("comparing all keys");
        Ok(())
    }

    /// Warns once that the copies of leased keys do not expire with `--leases drop`.
    fn warn_of_leases(&self, keys: u64) {
        if keys > 0 && !self.stats.has_warned_of_leases.swap(true, Ordering::Relaxed) {
            let keys = counted(keys, "leased key has", "leased keys have");
            self.reporter.warn(&format!(
                "{keys} no lease at the destination; such copies do not expire unless the mirror is running"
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

    fn short_source_timeout(&self) -> Duration {
        self.source.side_timeout(TTL_TIMEOUT).min(self.source.command_timeout())
    }

    fn bulk_options(&self, checkpoint: &Checkpoint) -> BulkOptions {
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
        options
    }

    fn comparison<'a>(
        &'a self,
        delete: Delete,
        leases: &'a Leases,
        activity: &str,
    ) -> Comparison<'a> {
        Comparison {
            source: &self.source,
            destination: &self.destination,
            rewrite: &self.options.rewrite,
            leases,
            delete,
            is_conditional: false,
            bulk_options: BulkOptions::default(),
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
        leases: &Leases,
    ) -> Result<Option<Differences>> {
        // A comparison also writes each copy that has expired until now.
        leases.take_repair_request();
        let start = Instant::now();
        self.stats.update(|stats| {
            stats.phase = Phase::Comparing;
            stats.comparisons += 1;
            stats.behind_since = Some(start);
        });

        let revision = checkpoint.data().revision;
        let delete = self.deletions(checkpoint.data());
        let options = self.bulk_options(checkpoint);
        let mut bulk = BulkWriter::new(self.destination.clone(), options.clone());

        let comparison = Comparison {
            is_conditional: checkpoint.is_in_file(),
            bulk_options: options,
            ..self.comparison(delete, leases, "mirroring keys")
        };
        let compared = comparison.run_in(source, &mut bulk).await;
        if let Err(error) = &compared {
            checkpoint.note_error(error);
            if checkpoint.is_in_file() {
                let _ = bulk.finish().await;
            }
            comparison.count_after_error(&mut bulk);
        }

        let mut differences = match compared {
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
                checkpoint.note_gap();
                checkpoint.save(0).await?;
                return Ok(None);
            }
            Err(error) if error.is(ServerError::LeaseNotFound) => {
                leases.doubt_all();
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
        let has_gap = checkpoint.data().has_gap;
        differences.earlier_extra = self.exceeded_extra(checkpoint.data(), &differences);
        if differences.earlier_extra.is_none() || self.options.force {
            checkpoint.accept_extra(differences.lasting());
        }
        checkpoint.set_leases(leases.state(false));
        checkpoint.save(differences.revision).await?;

        let message = format!("copied all keys as of revision {}", differences.revision);
        self.reporter.status(&message);
        self.warn_of_leases(differences.leases_dropped);
        self.stats.update(|stats| {
            stats.extra = Some(differences.kept());
            stats.may_have_missed_deletions = checkpoint.data().has_gap;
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
