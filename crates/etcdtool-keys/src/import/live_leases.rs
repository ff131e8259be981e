//! Looks up which leases of a file are alive in the cluster.

use std::collections::{HashMap, HashSet};

use etcd_client::GetOptions;
use etcd_client::proto::PbResponseHeader;
use etcdtool_client::base::error::Kind;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result, kv, lease};
use futures_util::{StreamExt, stream};

use crate::records::{Header, Record};
use crate::retry::retry_unreachable;

/// The number of leases that are looked up at once.
const CONCURRENT_LOOKUPS: usize = 128;

#[derive(Debug, Default)]
pub(super) struct LiveLeases {
    live: HashSet<i64>,
    /// Whether the cluster has listed its leases. A user without permission gets no list.
    is_listed: bool,
    /// The leases that were looked up, and not found.
    missing: HashSet<i64>,
    /// The header of the last lookup.
    cluster: Option<PbResponseHeader>,
    /// For the revision of each export that was compared, whether this cluster's past differs.
    is_of_twin: HashMap<i64, bool>,
}

impl LiveLeases {
    /// Lists the cluster's leases, so that only other leases need a request of their own.
    pub(super) async fn list(connection: &Connection) -> Self {
        let connection = connection.with_command_timeout();
        let list = async {
            kv::read_from_majority(&connection).await?;
            lease::list_leases(&connection).await
        };
        let Ok(listed) = list.await else {
            return Self::default();
        };
        let live = listed.leases.iter().map(|lease| lease.id).collect();
        Self { live, is_listed: true, ..Self::default() }
    }

    /// False only if the cluster is known to have no lease.
    pub(super) fn may_have_any(&self) -> bool {
        !self.is_listed || !self.live.is_empty()
    }

    /// Looks up the leases of the records that are not known yet. They can be newer than the list
    /// if the records come from a stream.
    pub(super) async fn look_up(
        &mut self,
        records: &[Record],
        connection: &Connection,
        retry_policy: RetryPolicy,
    ) -> Result<()> {
        let leases = records.iter().map(|record| record.lease);
        let unknown: HashSet<_> =
            leases.filter(|lease| !self.allows(*lease) && !self.missing.contains(lease)).collect();
        let lookups = stream::iter(unknown).map(async |id| {
            let call =
                async || lease::time_to_live(&connection.with_command_timeout(), id, false).await;
            (id, retry_unreachable(connection, retry_policy, call).await)
        });

        let mut lookups = std::pin::pin!(lookups.buffer_unordered(CONCURRENT_LOOKUPS));
        while let Some((id, found)) = lookups.next().await {
            match found {
                Ok(found) if found.ttl >= 0 => {
                    self.live.insert(id);
                }
                Ok(found) => {
                    self.missing.insert(id);
                    self.cluster = found.header;
                }
                Err(error) if error.kind() == Kind::Unreachable => return Err(error),
                // The lease stays unknown, as on kine, so its keys are left out and reported.
                Err(_) => {}
            }
        }
        Ok(())
    }

    /// Whether a key can be written with this lease, which is 0 for none.
    pub(super) fn allows(&self, lease: i64) -> bool {
        lease == 0 || self.live.contains(&lease)
    }

    /// Whether the lease is known to have ended: the cluster lacks it, and `export` is from this
    /// cluster's past. After a restore, the cluster's revision can be lower than the export's.
    pub(super) fn has_ended(&self, lease: i64, export: Option<&Header>) -> bool {
        let (Some(export), Some(cluster)) = (export, &self.cluster) else {
            return false;
        };
        self.missing.contains(&lease)
            && export.cluster_id == cluster.cluster_id
            && export.revision <= cluster.revision
            && self.is_of_twin.get(&export.revision) != Some(&true)
    }

    /// Checks once for each export that `key` had this lease here, too, because all servers with
    /// default settings have the same cluster ID. A failed read, as after a compaction, shows
    /// nothing.
    pub(super) async fn compare_past(
        &mut self,
        key: Vec<u8>,
        lease: i64,
        export: &Header,
        connection: &Connection,
    ) {
        if self.is_of_twin.contains_key(&export.revision) {
            return;
        }
        // Read the value, too, because etcd 3.7 can leave out the lease otherwise.
        let options = GetOptions::new().with_revision(export.revision);
        let read = async {
            let mut kv = connection.with_command_timeout().kv().await?;
            Ok::<_, Error>(kv.get(key, Some(options)).await?)
        };
        let differs = read.await.is_ok_and(|past| past.kvs().iter().all(|kv| kv.lease() != lease));
        self.is_of_twin.insert(export.revision, differs);
    }
}
