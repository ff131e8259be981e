//! Unary calls and simple streams.
//!
//! prost encodes a plain value like a message with that value in field 1, and `()` like an empty message, so
//! that most requests need no type of their own.

use std::convert::identity;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use etcd_client::proto::{
    PbAlarmMember, PbAlarmResponse, PbDowngradeResponse, PbLeaseGrantResponse,
    PbLeaseKeepAliveResponse, PbLeaseLeasesResponse, PbLeaseRevokeResponse,
    PbLeaseTimeToLiveResponse, PbMemberListResponse, PbResponseHeader, PbStatusResponse,
};
use futures_util::{StreamExt, stream};
use prost::Message;
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::mpsc::Receiver;
use tonic::Streaming;

use crate::base::error::{Result, ServerError};
use crate::connection::Connection;
use crate::request::{HEALTH_KEY, RangeRequest};
use crate::rpc::{self, Rpc};

#[derive(Clone, PartialEq, Message)]
pub struct AuthStatusResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<PbResponseHeader>,
    #[prost(bool, tag = "2")]
    pub enabled: bool,
    #[prost(uint64, tag = "3")]
    pub auth_revision: u64,
}

pub async fn auth_status(connection: &Connection) -> Result<AuthStatusResponse> {
    connection.call(rpc::AUTH_STATUS, ()).await
}

/// Whether authentication is on. Unlike the call for its status, a log-in without a name shows that on etcd 3.4, too.
pub async fn has_authentication(connection: &Connection) -> Result<bool> {
    match connection.try_call::<_, ()>(rpc::AUTHENTICATE, ()).await {
        Err(error) if error.is(ServerError::AuthDisabled) => Ok(false),
        Err(error) if !error.refuses_request() => Err(error.into()),
        _ => Ok(true),
    }
}

/// prost's `Debug` would show the hash.
#[derive(Clone, PartialEq, Message)]
#[prost(skip_debug)]
struct PasswordHashRequest {
    #[prost(string, tag = "1")]
    name: String,
    #[prost(string, tag = "3")]
    hash_base64: String,
}

/// Sets the bcrypt hash of a user's password. Every member must have etcd 3.5 or later: 3.4 sets the empty password.
pub async fn set_password_hash(
    connection: &Connection,
    user: &str,
    hash: &SecretString,
) -> Result<()> {
    let request = PasswordHashRequest {
        name: user.to_owned(),
        hash_base64: STANDARD.encode(hash.expose_secret()),
    };
    connection.call(rpc::USER_CHANGE_PASSWORD, request).await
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

#[derive(Clone, Copy, PartialEq, Message)]
struct LeaseGrantRequest {
    #[prost(int64, tag = "1")]
    ttl: i64,
    #[prost(int64, tag = "2")]
    id: i64,
}

/// Grants a lease of `ttl` seconds. With ID 0 the server chooses the ID.
pub async fn grant_lease(
    connection: &Connection,
    ttl: i64,
    id: i64,
) -> Result<PbLeaseGrantResponse> {
    let request = LeaseGrantRequest { ttl, id };
    connection.call(rpc::LEASE_GRANT, request).await
}

/// Grants a lease with a given ID, and repeats the call until it is answered. If an earlier attempt was
/// applied, the server reports that the lease exists.
pub(crate) async fn grant_lease_repeatedly(
    connection: &Connection,
    ttl: i64,
    id: i64,
) -> Result<PbLeaseGrantResponse> {
    let request = LeaseGrantRequest { ttl, id };
    connection
        .call(rpc::LEASE_GRANT.repeatable(), request)
        .await
}

pub async fn revoke_lease(connection: &Connection, id: i64) -> Result<PbLeaseRevokeResponse> {
    connection.call(rpc::LEASE_REVOKE, id).await
}

/// Revokes a lease, and repeats the call until it is answered.
pub(crate) async fn revoke_lease_repeatedly(
    connection: &Connection,
    id: i64,
) -> Result<PbLeaseRevokeResponse> {
    connection.call(rpc::LEASE_REVOKE.repeatable(), id).await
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
    let request = LeaseTimeToLiveRequest { id, keys };
    let mut left: PbLeaseTimeToLiveResponse =
        connection.call(rpc::LEASE_TIME_TO_LIVE, request).await?;
    // etcd's order changes from call to call.
    left.keys.sort_unstable();
    Ok(left)
}

/// The leases that the member has. A member that lags lacks the newest ones, unless [`read_from_majority`] has waited for it.
pub async fn list_leases(connection: &Connection) -> Result<PbLeaseLeasesResponse> {
    connection.call(rpc::LEASE_LEASES, ()).await
}

/// Renews each lease whose ID is received, once. The TTL in the response is 0 if the lease does not exist.
pub(crate) async fn keep_leases(
    connection: &Connection,
    mut ids: Receiver<i64>,
) -> Result<Streaming<PbLeaseKeepAliveResponse>> {
    let requests = stream::poll_fn(move |cx| ids.poll_recv(cx));
    let opened = connection.open_messages(rpc::LEASE_KEEP_ALIVE, requests, usize::MAX, identity);
    Ok(opened.await?)
}

#[derive(Clone, PartialEq, Message)]
pub struct SnapshotPiece {
    /// Bytes after this piece, without the checksum.
    #[prost(uint64, tag = "2")]
    pub remaining_bytes: u64,
    #[prost(bytes = "bytes", tag = "3")]
    pub blob: Bytes,
    /// The storage version; empty before etcd 3.6.
    #[prost(string, tag = "4")]
    pub version: String,
}

/// The member's database, followed by its SHA-256.
pub async fn snapshot(connection: &Connection) -> Result<Streaming<SnapshotPiece>> {
    let opened = connection.open_messages(rpc::SNAPSHOT, stream::iter([()]), usize::MAX, identity);
    Ok(opened.await?)
}

/// An empty request lists all alarms.
#[derive(Clone, Copy, PartialEq, Message)]
struct AlarmRequest {
    #[prost(int32, tag = "1")]
    action: i32,
    #[prost(uint64, tag = "2")]
    member: u64,
    #[prost(int32, tag = "3")]
    alarm: i32,
}

const DEACTIVATE: i32 = 2;

/// The alarms of all members. The call needs a majority.
pub async fn list_alarms(connection: &Connection) -> Result<PbAlarmResponse> {
    connection.call(rpc::ALARM_LIST, ()).await
}

/// Disarms an alarm. The response contains it, unless it had been disarmed before.
pub async fn disarm_alarm(
    connection: &Connection,
    alarm: &PbAlarmMember,
) -> Result<PbAlarmResponse> {
    let request = AlarmRequest {
        action: DEACTIVATE,
        member: alarm.member_id,
        alarm: alarm.alarm,
    };
    connection.call(rpc::ALARM, request).await
}

pub async fn status(connection: &Connection) -> Result<PbStatusResponse> {
    connection.call(rpc::STATUS, ()).await
}

/// A linearizable read, which shows that the cluster has a quorum.
pub async fn read_from_majority(connection: &Connection) -> Result<()> {
    let read = connection.call(rpc::RANGE, RangeRequest::for_health_key(false));
    match read.await {
        // A missing permission is noticed only after a majority has confirmed the read.
        Err(error) if !error.is(ServerError::PermissionDenied) => Err(error),
        Ok(()) | Err(_) => Ok(()),
    }
}

/// A call that needs neither the disk nor other members.
pub async fn check_process(connection: &Connection) -> Result<()> {
    match connection.try_call::<_, ()>(rpc::PROCESS_CHECK, ()).await {
        Err(error) if !error.is_refusal() => Err(error.into()),
        _ => Ok(()),
    }
}

/// Requests a watch, and ends it after the first response, which confirms or refuses it.
pub(crate) async fn open_any_watch(connection: &Connection) -> Result<()> {
    // The key is field 1 of `create_request`, which is field 1 of the request.
    let request = HEALTH_KEY.to_owned().encode_to_vec();
    let requests = stream::iter([request]).chain(stream::pending());
    let opened = connection.open_messages::<_, ()>(rpc::WATCH, requests, usize::MAX, identity);
    Ok(opened.await.map(drop)?)
}

/// Defragments the database of the connected member, which serves no other request meanwhile.
pub async fn defragment(connection: &Connection) -> Result<()> {
    if connection.member().is_some() {
        Box::pin(connection.require_one_member()).await?;
    }
    let mut maintenance = connection.client().await?.maintenance_client();
    maintenance.defragment().await?;
    Ok(())
}

#[derive(Clone, PartialEq, Message)]
struct DowngradeRequest {
    #[prost(int32, tag = "1")]
    action: i32,
    #[prost(string, tag = "2")]
    version: String,
}

pub async fn validate_downgrade(
    connection: &Connection,
    version: &str,
) -> Result<PbDowngradeResponse> {
    downgrade(connection, rpc::DOWNGRADE_VALIDATE, 0, version).await
}

pub async fn enable_downgrade(
    connection: &Connection,
    version: &str,
) -> Result<PbDowngradeResponse> {
    downgrade(connection, rpc::DOWNGRADE_ENABLE, 1, version).await
}

pub async fn cancel_downgrade(connection: &Connection) -> Result<PbDowngradeResponse> {
    downgrade(connection, rpc::DOWNGRADE_CANCEL, 2, "").await
}

async fn downgrade(
    connection: &Connection,
    rpc: Rpc,
    action: i32,
    version: &str,
) -> Result<PbDowngradeResponse> {
    let version = version.to_owned();
    let request = DowngradeRequest { action, version };
    connection.call(rpc, request).await
}
