//! etcd's Cluster module: the members, their versions, and whether the cluster was restored.

mod match_pods;
pub(crate) mod minor;
mod one_cluster;
pub(crate) mod position;
pub(crate) mod startup;
pub(crate) mod version;

use etcd_client::proto::PbMemberListResponse;

pub use self::minor::{Minor, Release};
pub use self::position::{Break, Continuity, Position, Witness};
pub use self::version::{has_fix, version_numbers};
use crate::Result;
use crate::connection::Connection;
use crate::protocol::MemberListRequest;
pub use crate::protocol::is_of_proxy;
use crate::rpc;

impl Connection {
    /// etcd-client's Cluster client: adds, promotes, updates and removes members.
    pub async fn cluster(&self) -> Result<etcd_client::ClusterClient> {
        Ok(self.client().await?.cluster_client())
    }
}

/// Which list of members to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    /// The list as the leader knows it, which needs a quorum.
    Linearizable,
    /// The connected member's own list.
    Local,
}

pub async fn list_members(
    connection: &Connection,
    listing: Listing,
) -> Result<PbMemberListResponse> {
    // Bypasses etcd-client, which never asks for a linearizable list.
    let request = MemberListRequest { linearizable: listing == Listing::Linearizable };
    let list = connection.call(rpc::MEMBER_LIST, request).await?;
    if let Some(tunnel) = &connection.shared.settings.tunnel {
        Box::pin(connection.match_pods(tunnel, &list)).await;
    }
    Ok(list)
}
