//! etcd's KV module: reading, writing and deleting keys, transactions and compaction.
//!
//! A single write or transaction goes through etcd-client, from [`Connection::kv`]. Two types
//! bypass it. [`RangeCall`] decodes a response while it arrives, so that its size does not matter;
//! the command `get` uses it even for one key. [`Batch`] encodes writes once, so that a transaction
//! that is too large can be split.

mod batch;
mod key_range;
mod key_value;
pub(crate) mod kine;
mod nesting;
mod range;
mod request;

use etcd_client::proto::PbTxnResponse;

pub use self::batch::{Batch, BatchAnswer, NESTED_OPERATIONS, OPERATIONS, Write};
pub use self::key_range::KeyRange;
pub use self::key_value::KeyValue;
pub use self::kine::{is_of_kine, missing_in_kine};
pub use self::range::{Chunk, Pair, RangeCall, RangeSummary};
pub use self::request::{
    CompactRequest, Compare, CompareOperator, CompareTarget, DeleteRequest, GetRequest, Operation,
    PutRequest, Sort, TxnRequest,
};
use crate::Result;
use crate::base::error::ServerError;
use crate::connection::Connection;
pub use crate::protocol::HEALTH_KEY;
use crate::protocol::RangeRequest;
use crate::rpc;

impl Connection {
    /// etcd-client's KV client, with the size limits of the settings.
    pub async fn kv(&self) -> Result<etcd_client::KvClient> {
        let settings = &self.shared.settings;
        let client = self.client().await?.kv_client();
        Ok(client
            .max_decoding_message_size(settings.max_recv_bytes)
            .max_encoding_message_size(settings.max_request_bytes.unwrap_or(usize::MAX)))
    }
}

/// A linearizable read, which shows that the cluster has a quorum.
pub async fn read_from_majority(connection: &Connection) -> Result<()> {
    read_health_key(connection).await.map(drop)
}

/// Like [`read_from_majority`], but also shows that the connection's own member has served the
/// read.
pub async fn read_at_member(connection: &Connection) -> Result<()> {
    if read_health_key(connection).await? {
        return Ok(());
    }
    // A denial does not say which member has sent it, so rule out a balancer that picks another
    // one.
    Box::pin(connection.with_command_timeout().require_one_member()).await
}

/// Returns whether the user may read the key.
async fn read_health_key(connection: &Connection) -> Result<bool> {
    let connection = connection.expecting_denials();
    // Bypasses etcd-client, because the user's size limits must not apply to this check.
    let read = connection.call(rpc::RANGE, RangeRequest::for_health_key(false));
    match read.await {
        // A missing permission counts as success, because it is detected only after a majority has
        // confirmed the read.
        Err(error) if error.is(ServerError::PermissionDenied) => Ok(false),
        read => read.map(|()| true),
    }
}

/// The revision that the connected member has applied. The call needs no permission.
pub async fn applied_revision(connection: &Connection) -> Result<i64> {
    let response: PbTxnResponse = connection.call(rpc::TERM, ()).await?;
    Ok(response.header.map_or(0, |header| header.revision))
}
