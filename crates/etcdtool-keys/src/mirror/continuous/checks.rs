//! The checks and warnings before a mirror starts. They write nothing, so the preview shares them.

use etcd_client::proto::PbRangeResponse;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Error, Result};

use super::ContinuousMirror;
use crate::mirror::checkpoint::{Checkpoint, OtherMirror};
use crate::mirror::comparison::Delete;
use crate::pruning::empties_target;
use crate::retry::retry_unreachable;

impl ContinuousMirror {
    /// Warns if a mirror in the opposite direction exists, because the two would echo each other's
    /// changes forever.
    pub async fn warn_of_reverse_mirror(&self) -> Result<()> {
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

    /// Reports a restored destination and a key that cannot be mirrored, and refuses to prune with
    /// an empty source.
    pub(super) async fn check_start(&self, checkpoint: &Checkpoint) -> Result<()> {
        if checkpoint.is_destination_restored() {
            self.reporter.status(
                "the destination lacks mirrored changes, probably because it was restored from a snapshot: comparing all keys",
            );
        }
        self.report_emptied_key().await?;

        if self.options.prune && checkpoint.data().revision == 0 {
            self.refuse_empty_source().await?;
        }
        Ok(())
    }

    /// Reports that the source was restored from a snapshot. Fails with `--prune`, which would
    /// delete the keys that the snapshot lacks.
    pub(super) fn report_restored_source(&self) -> Result<()> {
        let message = "the source lacks changes that were mirrored, probably because it was restored from a snapshot";
        if self.options.prune {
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
