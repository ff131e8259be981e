//! A stream that renews a lease at one member.

use std::time::Duration;

use etcd_client::proto::PbLeaseKeepAliveResponse;
use tokio::sync::mpsc;
use tokio::time;

use super::{hex_id, time_to_live};
use crate::base::error::{Kind, Reason, Stage};
use crate::base::no_response_within;
use crate::{Connection, Error, Messages, Result};

/// The usual reason why a server takes writes, but renews no lease.
pub const PROXY_LIMIT: &str = "with authentication, `etcd grpc-proxy` does not renew leases: if the endpoint is such a proxy, connect to the members instead";

/// Whether a single renewal waits for the end of its stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StreamEnd {
    /// For a command that exits next, which would cancel the stream.
    Awaited,
    /// For a command that keeps running. It saves a round trip.
    InBackground,
}

/// Renews the lease once, within the command timeout; [`Kind::NotFound`] if there is none.
pub async fn renew_unchecked(
    connection: &Connection,
    id: i64,
    end: StreamEnd,
) -> Result<PbLeaseKeepAliveResponse> {
    connection.with_command_timeout().connect().await?;
    let allowed = connection.command_timeout();
    let renew = async {
        let mut stream = Renewals::start(connection, id).await?;
        let renewed = stream.answer().await;
        Ok((stream, renewed))
    };
    let answered = time::timeout(allowed, renew).await;
    let (stream, renewed) = answered.unwrap_or_else(|_| Err(too_late(connection, id, allowed)))?;

    // End the stream only after the response, because `etcd grpc-proxy` would otherwise drop it.
    let limit = renewed.as_ref().map_or(allowed, |renewed| allowed.min(until_due(renewed)));
    let ended = time::timeout(limit, stream.end());
    match end {
        StreamEnd::Awaited => drop(ended.await),
        StreamEnd::InBackground => drop(tokio::spawn(ended)),
    }
    renewed
}

/// The time until the next renewal is due.
fn until_due(renewed: &PbLeaseKeepAliveResponse) -> Duration {
    Duration::from_secs(renewed.ttl.unsigned_abs()) / 3
}

/// Like [`renew_unchecked`], but also fails if a proxy is found to have ignored the renewal.
pub async fn renew(
    connection: &Connection,
    id: i64,
    end: StreamEnd,
) -> Result<PbLeaseKeepAliveResponse> {
    let renewed = renew_unchecked(connection, id, end).await?;
    if can_be_ignored(connection) {
        // Give up before the next renewal is due, because the granted TTL is only for a check.
        let limit = connection.command_timeout().min(until_due(&renewed));
        if let Ok(Ok(lease)) = time::timeout(limit, time_to_live(connection, id, false)).await {
            require_full_ttl(connection, &renewed, lease.granted_ttl)?;
        }
    }
    Ok(renewed)
}

/// Whether to suspect that a proxy ignores a renewal. The drop-in trusts each response, as etcdctl
/// does.
fn can_be_ignored(connection: &Connection) -> bool {
    connection.is_native() && (connection.has_user() || connection.has_fixed_token())
}

/// Fails if the response has only the remaining time of a lease that was not renewed.
pub(super) fn require_full_ttl(
    connection: &Connection,
    renewed: &PbLeaseKeepAliveResponse,
    granted_ttl: i64,
) -> Result<()> {
    if renewed.ttl >= granted_ttl || !can_be_ignored(connection) {
        return Ok(());
    }

    let message = format!(
        "the lease {} was not renewed: it has {} of its {granted_ttl} seconds left",
        hex_id(renewed.id),
        renewed.ttl
    );
    Err(Error::failed(message).cause(Stage::ServerRefusal, connection.endpoint(), PROXY_LIMIT))
}

pub struct Renewals {
    id: i64,
    requests: mpsc::Sender<i64>,
    answers: Messages<PbLeaseKeepAliveResponse>,
}

impl Renewals {
    /// Opens the stream with a first renewal; [`Kind::NotFound`] if there is no such lease.
    pub async fn open(
        connection: &Connection,
        id: i64,
    ) -> Result<(Self, PbLeaseKeepAliveResponse)> {
        let mut this = Self::start(connection, id).await?;
        let renewed = this.answer().await?;
        Ok((this, renewed))
    }

    /// Opens the stream, and sends the first renewal.
    async fn start(connection: &Connection, id: i64) -> Result<Self> {
        // One slot is enough, because only one renewal is in flight at a time.
        let (requests, ids) = mpsc::channel(1);
        requests.try_send(id).map_err(|_| ended(id))?;
        let answers = crate::lease::keep_leases(connection, ids).await?;
        Ok(Self { id, requests, answers })
    }

    /// Ends our side of the stream, and waits until the server has ended its side. etcd 3.4 to 3.6
    /// count a stream that is dropped as a failed call, which can trigger their standard alert.
    async fn end(self) {
        let Self { requests, mut answers, .. } = self;
        drop(requests);
        while let Ok(Some(_)) = answers.message().await {}
    }

    /// Renews another lease, which the stream keeps from then on. After [`Kind::NotFound`] the
    /// stream is still usable.
    pub async fn renew_other(&mut self, id: i64) -> Result<PbLeaseKeepAliveResponse> {
        self.id = id;
        self.renew().await
    }

    pub(super) async fn renew(&mut self) -> Result<PbLeaseKeepAliveResponse> {
        self.requests.send(self.id).await.map_err(|_| ended(self.id))?;
        self.answer().await
    }

    pub(super) async fn broken(&mut self) -> Error {
        loop {
            if let Err(error) = self.answer().await {
                return error;
            }
        }
    }

    async fn answer(&mut self) -> Result<PbLeaseKeepAliveResponse> {
        match self.answers.message().await? {
            Some(answer) if answer.ttl > 0 => Ok(answer),
            Some(_) => Err(lost(self.id)),
            None => Err(ended(self.id)),
        }
    }
}

fn lost(id: i64) -> Error {
    let message = format!("the lease {} has expired or was revoked", hex_id(id));
    Error::new(Kind::NotFound, message)
        .with_reason(Reason::LeaseNotFound)
        .etcdctl_message("etcdserver: requested lease not found")
}

pub(super) fn too_late(connection: &Connection, id: i64, allowed: Duration) -> Error {
    let message = format!("renewing the lease {} failed", hex_id(id));
    let mut reason = no_response_within(allowed);
    // The proxy tries for several seconds before it responds, so a timeout is its usual symptom.
    if can_be_ignored(connection) {
        reason = format!("{reason}; {PROXY_LIMIT}");
    }
    Error::new(Kind::Unreachable, message).cause(Stage::Timeout, None, reason)
}

fn ended(id: i64) -> Error {
    let message = format!("the server closed the renewal stream for the lease {}", hex_id(id));
    Error::new(Kind::Unreachable, message)
}
