//! etcd's range request: etcd-client's own type is private.

use bytes::Bytes;
use prost::Message;

use super::GetRequest;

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

impl From<&GetRequest> for RangeRequest {
    fn from(request: &GetRequest) -> Self {
        let bytes = Bytes::copy_from_slice;
        Self {
            key: bytes(request.range.key()),
            range_end: bytes(request.range.end().unwrap_or_default()),
            limit: request.limit,
            revision: request.revision,
            sort_order: request.sort.order_on_the_wire() as i32,
            sort_target: request.sort.target as i32,
            serializable: request.serializable,
            keys_only: request.keys_only,
            count_only: request.count_only,
            min_mod_revision: request.mod_revision.0,
            max_mod_revision: request.mod_revision.1,
            min_create_revision: request.create_revision.0,
            max_create_revision: request.create_revision.1,
        }
    }
}
