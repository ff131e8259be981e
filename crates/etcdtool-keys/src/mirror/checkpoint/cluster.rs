//! Reads a cluster's position and the checkpoints that are stored in the cluster.

use std::sync::Arc;

use etcd_client::proto::PbRangeResponse;
use etcdtool_client::cluster::{Position, Witness};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Result};

use super::CheckpointData;
use crate::PrefixRewrite;
use crate::mirror::{CHECKPOINT_PREFIX, SharedStats};
use crate::retry::retry_unreachable;

/// The checkpoint of another mirror.
pub(in crate::mirror) struct OtherMirror {
    pub(in crate::mirror) key: Vec<u8>,
    pub(in crate::mirror) description: String,
}

/// A cluster that can have checkpoints.
pub(in crate::mirror) struct Cluster {
    pub(in crate::mirror) connection: Connection,
    pub(in crate::mirror) retry_policy: RetryPolicy,
    pub(in crate::mirror) stats: Arc<SharedStats>,
}

impl Cluster {
    pub(super) async fn read(&self, keys: KeyRange) -> Result<PbRangeResponse> {
        let request = GetRequest::of(keys);
        let read = retry_unreachable(&self.connection, self.retry_policy, async || {
            let mut kv = self.connection.with_command_timeout().kv().await?;
            let options = Some(request.options());
            Ok(kv.get(request.range.key(), options).await?.0)
        });
        read.await.map_err(|error| error.about("reading the checkpoint"))
    }

    /// Asks for the cluster's position. `keys` must be a range that the user may read.
    pub(in crate::mirror) async fn position(&self, keys: &KeyRange) -> Result<Position> {
        let ask = async || Position::ask_for(&self.connection, keys).await;
        retry_unreachable(&self.connection, self.retry_policy, ask).await
    }

    pub(in crate::mirror) async fn lacks(&self, write: Option<&Witness>) -> Result<bool> {
        let Some(write) = write else {
            return Ok(false);
        };
        let ask = async || write.is_missing_in(&self.connection).await;
        retry_unreachable(&self.connection, self.retry_policy, ask).await
    }

    /// Finds a mirror from a different source cluster that writes to the same prefix in this
    /// cluster.
    pub(in crate::mirror) async fn other_source(
        &self,
        source_cluster: u64,
        rewrite: &PrefixRewrite,
    ) -> Result<Option<OtherMirror>> {
        let ours = CheckpointData::new(source_cluster, rewrite);
        self.find(|data| data.has_other_source(&ours)).await
    }

    /// Finds a mirror in the opposite direction, which copies the keys from `destination_cluster`
    /// back to this cluster.
    pub(in crate::mirror) async fn reverse_mirror(
        &self,
        destination_cluster: u64,
        rewrite: &PrefixRewrite,
    ) -> Result<Option<OtherMirror>> {
        let reverse = CheckpointData::new(destination_cluster, &rewrite.reversed());
        self.find(|data| data.overlaps(&reverse)).await
    }

    async fn find(&self, matches: impl Fn(&CheckpointData) -> bool) -> Result<Option<OtherMirror>> {
        let checkpoints = match self.read(KeyRange::prefix(CHECKPOINT_PREFIX)).await {
            // A user who may not read checkpoints cannot run a mirror that uses them, so skip the
            // check.
            Err(error) if error.is_denial() => return Ok(None),
            checkpoints => checkpoints?,
        };
        Ok(checkpoints.kvs.into_iter().find_map(|kv| {
            let data = CheckpointData::parse(&kv.value).ok().filter(&matches)?;
            Some(OtherMirror { key: kv.key, description: data.mirror() })
        }))
    }
}
