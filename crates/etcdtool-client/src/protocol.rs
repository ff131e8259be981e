//! The parts of etcd's protocol that both `connection/` and the six modules use. The requests are
//! defined here because etcd-client's own types are private.

use bytes::Bytes;
use etcd_client::proto::PbMemberListResponse;
use prost::Message;

/// The key that is read to check a member. It need not exist.
pub const HEALTH_KEY: &str = "health";

#[derive(Clone, PartialEq, Message)]
pub(crate) struct RangeRequest {
    #[prost(bytes = "bytes", tag = "1")]
    pub(crate) key: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    pub(crate) range_end: Bytes,
    #[prost(int64, tag = "3")]
    pub(crate) limit: i64,
    #[prost(int64, tag = "4")]
    pub(crate) revision: i64,
    #[prost(int32, tag = "5")]
    pub(crate) sort_order: i32,
    #[prost(int32, tag = "6")]
    pub(crate) sort_target: i32,
    #[prost(bool, tag = "7")]
    pub(crate) serializable: bool,
    #[prost(bool, tag = "8")]
    pub(crate) keys_only: bool,
    #[prost(bool, tag = "9")]
    pub(crate) count_only: bool,
    #[prost(int64, tag = "10")]
    pub(crate) min_mod_revision: i64,
    #[prost(int64, tag = "11")]
    pub(crate) max_mod_revision: i64,
    #[prost(int64, tag = "12")]
    pub(crate) min_create_revision: i64,
    #[prost(int64, tag = "13")]
    pub(crate) max_create_revision: i64,
}

impl RangeRequest {
    pub(crate) fn for_health_key(serializable: bool) -> Self {
        Self { key: HEALTH_KEY.into(), serializable, ..Self::default() }
    }
}

#[derive(Clone, Copy, PartialEq, Message)]
pub(crate) struct MemberListRequest {
    #[prost(bool, tag = "1")]
    pub(crate) linearizable: bool,
}

/// Whether the list comes from etcd's gRPC proxy, which lists itself instead of the members and
/// sends no header.
pub fn is_of_proxy(list: &PbMemberListResponse) -> bool {
    list.header.is_none() && !list.members.is_empty()
}
