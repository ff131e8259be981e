//! Grants, revokes, reads and renews leases.

use std::convert::identity;

use etcd_client::LeaseGrantOptions;
use etcd_client::proto::{
    PbLeaseGrantResponse, PbLeaseKeepAliveResponse, PbLeaseLeasesResponse, PbLeaseRevokeResponse,
    PbLeaseTimeToLiveResponse,
};
use futures_util::stream;
use prost::Message;
use tokio::sync::mpsc::Receiver;

use crate::Result;
use crate::connection::Connection;
use crate::connection::grpc::Messages;
use crate::rpc;

impl Connection {
    /// etcd-client's Lease client.
    async fn lease(&self) -> Result<etcd_client::LeaseClient> {
        Ok(self.client().await?.lease_client())
    }
}

/// Grants a lease of `ttl` seconds. With ID 0 the server chooses the ID.
///
/// Unlike `grant_lease_repeatedly`, this never resends a grant that may have been applied. A second
/// grant would create another lease if the server chooses the ID, and would fail for a given ID.
pub async fn grant_lease(
    connection: &Connection,
    ttl: i64,
    id: i64,
) -> Result<PbLeaseGrantResponse> {
    // Uses etcd-client, because `Connection::call` would report a malformed response differently:
    // it lacks etcd-client's limit of 4 MiB, and names the call in the error for an empty response.
    let mut client = connection.lease().await?;
    let options = LeaseGrantOptions::new().with_id(id);
    Ok(Box::pin(client.grant(ttl, Some(options))).await?.0)
}

#[derive(Clone, Copy, PartialEq, Message)]
struct LeaseGrantRequest {
    #[prost(int64, tag = "1")]
    ttl: i64,
    #[prost(int64, tag = "2")]
    id: i64,
}

/// Grants a lease with a given ID, and repeats the call until it is answered. If an earlier attempt
/// was applied, the server reports that the lease exists.
pub(crate) async fn grant_lease_repeatedly(
    connection: &Connection,
    ttl: i64,
    id: i64,
) -> Result<PbLeaseGrantResponse> {
    // Bypasses etcd-client, which cannot mark a write as safe to repeat.
    let request = LeaseGrantRequest { ttl, id };
    connection.call(rpc::LEASE_GRANT.repeatable(), request).await
}

pub async fn revoke_lease(connection: &Connection, id: i64) -> Result<PbLeaseRevokeResponse> {
    let mut client = connection.lease().await?;
    Ok(Box::pin(client.revoke(id)).await?.0)
}

/// Revokes the lease of a lock or a candidate. Unlike [`revoke_lease`], the request can still be
/// delivered after the program has ended, so that others need not wait for the TTL.
pub(crate) async fn release_lease(
    connection: &Connection,
    id: i64,
) -> Result<PbLeaseRevokeResponse> {
    // Bypasses etcd-client, which cannot mark a write as harmless if it is late.
    connection.call(rpc::LEASE_RELEASE, id).await
}

/// Like [`release_lease`], and repeats the call until it is answered.
pub(crate) async fn release_lease_repeatedly(
    connection: &Connection,
    id: i64,
) -> Result<PbLeaseRevokeResponse> {
    connection.call(rpc::LEASE_RELEASE.repeatable(), id).await
}

#[derive(Clone, Copy, PartialEq, Message)]
struct LeaseTimeToLiveRequest {
    #[prost(int64, tag = "1")]
    id: i64,
    #[prost(bool, tag = "2")]
    keys: bool,
}

/// The remaining time of a lease, -1 if it does not exist, and its keys if requested.
pub async fn time_to_live(
    connection: &Connection,
    id: i64,
    keys: bool,
) -> Result<PbLeaseTimeToLiveResponse> {
    // Bypasses etcd-client, whose limit of 4 MiB for a response is too low for a lease with many
    // keys.
    let request = LeaseTimeToLiveRequest { id, keys };
    let mut left: PbLeaseTimeToLiveResponse =
        connection.call(rpc::LEASE_TIME_TO_LIVE, request).await?;
    // Sort the keys, because etcd's order changes from call to call.
    left.keys.sort_unstable();
    Ok(left)
}

/// Lists the connected member's leases. A lagging member misses the newest ones, unless
/// [`read_from_majority`](crate::kv::read_from_majority) is called first.
pub async fn list_leases(connection: &Connection) -> Result<PbLeaseLeasesResponse> {
    // Bypasses etcd-client, whose limit of 4 MiB for a response is too low for many leases.
    connection.call(rpc::LEASE_LEASES, ()).await
}

/// Renews each lease whose ID is received, once. The TTL in the response is 0 if the lease does not
/// exist.
pub(crate) async fn keep_leases(
    connection: &Connection,
    mut ids: Receiver<i64>,
) -> Result<Messages<PbLeaseKeepAliveResponse>> {
    // Bypasses etcd-client, which keeps the first response to itself, and turns a TTL of 0 in it
    // into an error.
    let requests = stream::poll_fn(move |cx| ids.poll_recv(cx));
    let opened = connection.open_messages(rpc::LEASE_KEEP_ALIVE, requests, usize::MAX, identity);
    Ok(opened.await?)
}
