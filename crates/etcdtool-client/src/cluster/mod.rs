//! etcd's Cluster module: the members, their versions, and whether the cluster was restored.

mod match_pods;
pub(crate) mod minor;
pub(crate) mod position;
pub(crate) mod version;

use etcd_client::proto::PbMemberListResponse;
use prost::Message;

pub use self::minor::{Minor, Release};
pub use self::position::{Break, Continuity, Position, Witness};
pub use self::version::{has_fix, version_numbers};
use crate::base::error::Result;
use crate::connection::Connection;
use crate::rpc;

impl Connection {
    /// etcd-client's Cluster client: adds, promotes, updates and removes members.
    pub async fn cluster(&self) -> Result<etcd_client::ClusterClient> {
        Ok(self.client().await?.cluster_client())
    }
}

#[derive(Clone, Copy, PartialEq, Message)]
pub(crate) struct MemberListRequest {
    #[prost(bool, tag = "1")]
    linearizable: bool,
}

/// The members as the leader knows them or, if not `linearizable`, as the connected member does.
pub async fn list_members(
    connection: &Connection,
    linearizable: bool,
) -> Result<PbMemberListResponse> {
    // Bypasses etcd-client, which never asks for a linearizable list.
    let request = MemberListRequest { linearizable };
    let list = connection.call(rpc::MEMBER_LIST, request).await?;
    if let Some(tunnel) = &connection.shared.settings.tunnel {
        Box::pin(connection.match_pods(tunnel, &list)).await;
    }
    Ok(list)
}

/// Whether this is the list of etcd's gRPC proxy, which has the proxy instead of the members, and no header.
pub fn is_of_proxy(list: &PbMemberListResponse) -> bool {
    list.header.is_none() && !list.members.is_empty()
}
