//! etcd's Maintenance module: a member's status, alarms, snapshots, defragmentation and downgrades,
//! and probes of a member.

mod alarm;
mod gateway;
mod metrics;
mod peer_port;
mod ping;

use std::convert::identity;
use std::time::{Duration, Instant};

use bytes::Bytes;
use etcd_client::proto::{PbAlarmMember, PbAlarmResponse, PbDowngradeResponse, PbStatusResponse};
use futures_util::stream;
use prost::Message;

pub use self::alarm::AlarmKind;
pub use self::peer_port::PeerPort;
pub use self::ping::{PingReport, StepOutcome, StepReport, TlsReport, Trust, ping};
use crate::Result;
use crate::connection::Connection;
use crate::connection::grpc::Messages;
use crate::rpc::{self, Rpc};

impl Connection {
    /// etcd-client's Maintenance client: hashes a member's data, and moves the leadership.
    pub async fn maintenance(&self) -> Result<etcd_client::MaintenanceClient> {
        Ok(self.client().await?.maintenance_client())
    }
}

#[derive(Clone, PartialEq, Message)]
pub struct SnapshotChunk {
    /// How many bytes follow this chunk, excluding the checksum.
    #[prost(uint64, tag = "2")]
    pub remaining_bytes: u64,
    #[prost(bytes = "bytes", tag = "3")]
    pub blob: Bytes,
    /// The storage version; empty before etcd 3.6.
    #[prost(string, tag = "4")]
    pub version: String,
}

/// The member's database, followed by its SHA-256.
pub async fn snapshot(connection: &Connection) -> Result<Messages<SnapshotChunk>> {
    // Bypasses etcd-client, which would copy each chunk of the database.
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
    // Bypasses etcd-client, because one RPC lists and changes alarms, so the list would count as a
    // write and not be retried.
    connection.call(rpc::ALARM_LIST, ()).await
}

/// Disarms an alarm. The response contains it, unless it had been disarmed before.
pub async fn disarm_alarm(
    connection: &Connection,
    alarm: &PbAlarmMember,
) -> Result<PbAlarmResponse> {
    // Bypasses etcd-client, whose enum cannot name a type of alarm that a later etcd adds.
    let request = AlarmRequest { action: DEACTIVATE, member: alarm.member_id, alarm: alarm.alarm };
    connection.call(rpc::ALARM, request).await
}

pub async fn status(connection: &Connection) -> Result<PbStatusResponse> {
    let mut client = connection.maintenance().await?;
    Ok(Box::pin(client.status()).await?.0)
}

/// Checks that the member's process responds, with a call that needs neither the disk nor other
/// members.
pub async fn check_process(connection: &Connection) -> Result<()> {
    // etcd-client lacks this call, which belongs to gRPC's health service.
    match connection.try_call::<_, ()>(rpc::PROCESS_CHECK, ()).await {
        Err(error) if !error.is_refusal() => Err(error.into()),
        _ => Ok(()),
    }
}

/// Defragments the database of the connected member, which serves no other request meanwhile.
/// Returns how long the request took, without the check of the member before it.
pub async fn defragment(connection: &Connection) -> Result<Duration> {
    if connection.member().is_some() {
        Box::pin(connection.require_one_member()).await?;
    }
    let mut maintenance = connection.maintenance().await?;
    let start = Instant::now();
    maintenance.defragment().await?;
    Ok(start.elapsed())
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

/// Bypasses etcd-client, because the three actions share one RPC, so a validation would count as a
/// write and not be retried.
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
