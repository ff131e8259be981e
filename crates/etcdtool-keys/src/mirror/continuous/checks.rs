//! The checks and warnings before a mirror starts. They write nothing, so the preview shares them.

use etcd_client::proto::PbRangeResponse;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Refusal, Suggestion, counted, message, shell_bytes};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Error, Result};

use super::ContinuousMirror;
use crate::mirror::checkpoint::{Checkpoint, OtherMirror};
use crate::mirror::comparison::{Delete, Differences};
use crate::mirror::leases::Leases;
use crate::retry::retry_unreachable;
use crate::write::pruning::{doubled_prefix, empties_target};

impl ContinuousMirror {
    /// Looks for the checkpoint of a mirror in the opposite direction. The source then has only
    /// copies, which can be older than the originals at the destination.
    pub async fn wrong_direction(&self) -> Result<Option<Refusal>> {
        let destination = self.cluster_id(&self.destination).await;
        let destination = destination.map_err(|error| error.about("querying the destination"))?;
        let source = self.cluster(&self.source);
        let reverse = source.reverse_mirror(destination, &self.options.rewrite).await?;
        let Some(OtherMirror { key, description }) = reverse else {
            return Ok(None);
        };

        let danger = format!(
            "the source has been the destination of a mirror ({description}): mirroring in this direction can overwrite the originals with older copies"
        );
        let remedy = message!(
            "swap the source and the destination; or, if this direction is right, stop the other mirror and delete its checkpoint at the source: `{}`",
            Suggestion::on_cluster("del").operand(key)
        );
        Ok(Some(Refusal::new(danger, remedy)))
    }

    /// Reports a restored destination and a key that cannot be mirrored, and refuses to prune with
    /// an empty source or a wrong prefix.
    pub(super) async fn check_start(&self, checkpoint: &Checkpoint, leases: &Leases) -> Result<()> {
        if checkpoint.is_destination_restored() {
            self.reporter.status(
                "the destination is missing mirrored changes, probably because it was restored from a snapshot: comparing all keys",
            );
        }
        self.report_emptied_key().await?;

        if self.options.prune && checkpoint.data().revision == 0 {
            self.refuse_empty_source(leases).await?;
        }
        // Later, the source may have deleted a neighbour on purpose, and the mirror must go on.
        if self.options.prune && !checkpoint.is_started() {
            self.refuse_wrong_prefix(leases).await?;
            self.refuse_doubled_prefix(leases).await?;
        }
        Ok(())
    }

    /// Refuses prefixes with which `--prune` would delete keys that the source does not cover.
    async fn refuse_wrong_prefix(&self, leases: &Leases) -> Result<()> {
        let (from, to) = (self.options.rewrite.from(), self.options.rewrite.to());
        // Save the comparison if both are folders or whole stores, so that no slash can be missing.
        if (from.is_empty() || from.ends_with(b"/")) && to.ends_with(b"/")
            || self.options.rewrite.is_empty()
        {
            return Ok(());
        }
        let Some(mistake) = self.compare_with_retry(Delete::All, leases).await?.mistake else {
            return Ok(());
        };

        let mut remedy = format!("use --prefix {}", shell_bytes(&mistake.source_prefix));
        if from != to {
            remedy = format!("{remedy} --dest-prefix {}", shell_bytes(&mistake.target_prefix));
        }
        mistake.refusal(remedy).unless_forced(self.options.force, &self.reporter)
    }

    /// Refuses `--dest-prefix` without `--prefix` if all source keys have that prefix already.
    async fn refuse_doubled_prefix(&self, leases: &Leases) -> Result<()> {
        let to = self.options.rewrite.to();
        if !self.options.rewrite.from().is_empty() || to.is_empty() {
            return Ok(());
        }
        let with_prefix = self.count_source(KeyRange::prefix(to)).await?.count;
        if with_prefix == 0 || with_prefix < self.count_source(KeyRange::prefix(b"")).await?.count {
            return Ok(());
        }

        let found = self.compare_with_retry(Delete::All, leases).await?;
        let deleted = counted(found.removed, "key", "keys");
        match doubled_prefix("--dest-prefix", to, &to.repeat(2), deleted) {
            Some(refusal) if found.removed > 0 && found.equal + found.changed == 0 => {
                refusal.unless_forced(self.options.force, &self.reporter)
            }
            _ => Ok(()),
        }
    }

    /// Compares the clusters without writing, and waits for them if they are unreachable.
    async fn compare_with_retry(&self, delete: Delete, leases: &Leases) -> Result<Differences> {
        let compare = async || self.compare(delete, leases).await;
        retry_unreachable(&self.source, self.options.retry_policy, compare).await
    }

    /// Refuses a source that was restored from a snapshot, because the destination may have the
    /// only copy of the later changes.
    pub(super) fn refuse_restored_source(&self) -> Result<()> {
        let loss = if self.options.prune {
            "--prune would delete the keys that the source no longer has, and newer values would be overwritten"
        } else {
            "newer values at the destination would be overwritten"
        };
        let danger = format!(
            "the source is missing changes that were already mirrored, probably because it was restored from a snapshot: {loss}"
        );
        let export =
            self.at_destination("export").bytes([b"--prefix=", self.options.rewrite.to()].concat());
        let remedy = message!(
            "save the destination's keys first: `{}`",
            export.words("newer.jsonl").render(&self.destination.destination_flags())
        );
        Refusal::new(danger, remedy).unless_forced(self.options.force, &self.reporter)
    }

    /// Fails if the destination holds keys mirrored from another cluster, which `--prune` would
    /// delete.
    pub(super) async fn refuse_other_source(&self, source_cluster: u64) -> Result<()> {
        if !self.options.prune {
            return Ok(());
        }

        let destination = self.cluster(&self.destination);
        let other = destination.other_source(source_cluster, &self.options.rewrite);
        let Some(OtherMirror { key, description }) = other.await? else {
            return Ok(());
        };
        let message = format!(
            "the destination holds the keys of another mirror ({description}): --prune would delete the keys that this source (cluster {source_cluster:x}) does not have"
        );
        Err(Error::new(Kind::ConditionNotMet, message).hint(message!(
            "check that the source is the right cluster; if it replaces the previous source, delete the old mirror's checkpoint from the destination: `{}`",
            self.delete_at_destination(&key, "")
        )))
    }

    /// Fails if the source has no keys and `--prune` would empty the destination, because the
    /// source is probably the wrong cluster.
    async fn refuse_empty_source(&self, leases: &Leases) -> Result<()> {
        let keys = KeyRange::prefix(self.options.rewrite.from());
        let source_keys = self.count_source(keys).await?.count.unsigned_abs();
        if !empties_target(source_keys, None) {
            return Ok(());
        }
        let found = self.compare_with_retry(Delete::None, leases).await?;
        if !empties_target(source_keys, Some(found.extra)) {
            return Ok(());
        }
        let message = "the source has no keys to mirror, and --prune would delete all keys in the mirrored range at the destination";
        Err(Error::new(Kind::ConditionNotMet, message).hint(message!(
            "check the source cluster and --prefix; only if both are right, delete the keys: `{}`",
            self.delete_at_destination(self.options.rewrite.to(), "--prefix")
        )))
    }

    /// Renders a `del` command with the destination's connection flags; the running command's own
    /// flags select the source.
    fn delete_at_destination(&self, key: &[u8], options: &'static str) -> String {
        let command = self.at_destination("del").operand(key).words(options);
        command.render(&self.destination.destination_flags())
    }

    /// Begins a command for the destination. Always includes `--endpoints`, because a context may
    /// have none, and an environment variable would then select the source.
    fn at_destination(&self, command: &'static str) -> Suggestion {
        let flags = Suggestion::on_cluster("--endpoints").without_endpoints();
        flags.arg(self.destination.endpoint_list()).words(command)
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

    async fn count_source(&self, keys: KeyRange) -> Result<PbRangeResponse> {
        let request = GetRequest { count_only: true, ..GetRequest::of(keys.for_reading()) };
        let read = retry_unreachable(&self.source, self.options.retry_policy, async || {
            let mut kv = self.source.with_command_timeout().kv().await?;
            let options = Some(request.options());
            Ok(kv.get(request.range.key(), options).await?.0)
        });
        read.await.map_err(|error| error.about("querying the source"))
    }
}
