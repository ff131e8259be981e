//! The IDs of a member and of its cluster.

use etcd_client::proto::{PbMemberListResponse, PbResponseHeader, PbStatusResponse};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberId {
    pub cluster: u64,
    pub member: u64,
}

impl MemberId {
    /// `None` if either ID is 0, the placeholder that the gRPC proxy and kine send.
    pub fn new(cluster: u64, member: u64) -> Option<Self> {
        (cluster != 0 && member != 0).then_some(Self { cluster, member })
    }

    /// The member that has returned this status.
    pub fn of(status: &PbStatusResponse) -> Option<Self> {
        let PbResponseHeader { cluster_id, member_id, .. } = status.header?;
        Self::new(cluster_id, member_id)
    }

    /// A member of this list.
    pub fn listed(list: &PbMemberListResponse, member: u64) -> Option<Self> {
        Self::new(list.header?.cluster_id, member)
    }
}
