//! `lock --detach`, `--renew` and `--release`: a lock that outlives the process.
//!
//! Its token is the key of the lock, `NAME/LEASE`, which other commands take as `--fence`.

use std::io::{self, Write};

use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, Suggestion, message, printable};
use etcdtool_client::concurrency::{Session, lease_of_key};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::lease::StreamEnd;
use etcdtool_client::{Connection, Error, Result, lease};
use schemars::JsonSchema;
use serde::Serialize;

use super::claim::Claim;
use super::holder;
use crate::output::done::text;
use crate::output::{Cell, DoneOutput, LeaseId, Output, Printer, Table, Text, table};
use crate::settings::context::Context;

/// Acquires the lock, prints its token, and leaves it held for its TTL.
pub(super) async fn detach(claim: &Claim<'_>, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DetachedLockOutput>()?;
    if claim.ttl <= 0 {
        return Err(Error::usage("--detach needs a TTL of at least 1 second"));
    }
    let mut signals = Signals::for_command()?;
    let mut session = Session::new(claim.cx.endless_connection())?;
    let place = match signals.until_signal(claim.acquire(&mut session)).await {
        Ok(place) => place,
        Err(error) if error.is_signal() => return session.close().await.and(Err(error)),
        Err(error) => return Err(not_detached(claim, error, session).await),
    };
    // Renew the lease, because waiting for the lock has used up part of the TTL.
    let connection = session.connection().with_command_timeout();
    let renewed = lease::renew_unchecked(&connection, session.id(), StreamEnd::Awaited).await;
    let printed = renewed.and_then(|renewed| {
        if renewed.ttl < claim.ttl {
            claim.cx.reporter().warn_always(&format!(
                "the lock will only last {}s because its renewal was ignored; `etcd grpc-proxy` does this when authentication is enabled",
                renewed.ttl
            ));
        }
        printer.print(&DetachedLockOutput {
            token: place.key.clone(),
            revision: Some(place.revision),
            lease: LeaseId(session.id()),
            ttl: renewed.ttl,
        })?;
        printer.require_written().map_err(|error| {
            Error::failed("the lock was released, because its token could not be printed")
                .because(&error)
        })
    });
    if let Err(error) = printed {
        // Release the lock, because the user has no token to release it with.
        session.close().await?;
        return Err(error);
    }
    Ok(Outcome::DONE)
}

/// Revokes the lease after a failed acquisition. If that fails too, the lock may be held under a
/// token that the user has not got, so exit code 3 would wrongly promise that nothing has changed.
async fn not_detached(claim: &Claim<'_>, error: Error, session: Session) -> Error {
    let is_granted = session.is_granted();
    let closed = session.close().await;
    let may_be_held = is_granted && closed.is_err();
    let error = claim.not_acquired(error, closed);
    if may_be_held && error.kind() == Kind::Unreachable {
        return error.with_kind(Kind::OutcomeUnknown);
    }
    error
}

pub(super) async fn renew(token: &[u8], cx: &Context) -> Result<DetachedLockOutput> {
    let connection = cx.connection();
    let lease = held(token, &connection).await?;
    let renewed = lease::renew(&connection, lease, StreamEnd::Awaited).await;
    let renewed = renewed.map_err(|error| explain(token, error))?;
    Ok(DetachedLockOutput {
        token: token.to_vec(),
        revision: None,
        lease: LeaseId(lease),
        ttl: renewed.ttl,
    })
}

pub(super) async fn release(token: &[u8], cx: &Context) -> Result<DoneOutput> {
    let connection = cx.connection();
    let lease = held(token, &connection).await?;
    let revoked = lease::revoke_lease(&connection, lease).await;
    let revoked = revoked.map_err(|error| explain(token, error))?;
    let message = [b"released ", token].concat();
    Ok(DoneOutput::new(revoked.header, message))
}

/// Returns the lease of a held lock. Keys that are not locks are rejected, because their lease may
/// belong to other data.
async fn held(token: &[u8], connection: &Connection) -> Result<i64> {
    let Some(lease) = lease_of_key(token) else {
        let message = format!("'{}' is not a lock token", printable(token));
        return Err(Error::usage(message).hint(message!(
            "use the token that `{}` prints",
            Suggestion::on_cluster("lock --detach")
        )));
    };
    connection.require_one_cluster().await?;
    let request = GetRequest::of(KeyRange::single(token));
    let mut kv = connection.kv().await?;
    let found = kv.get(token, Some(request.options())).await?.0;
    match found.kvs.first() {
        // A lock's value is empty or names its holder, so a key with another value is other data.
        Some(key)
            if key.lease == lease && (key.value.is_empty() || holder::of(&key.value).is_some()) =>
        {
            Ok(lease)
        }
        _ => {
            let found = lease::time_to_live(connection, lease, false).await;
            let has_ended = found.is_ok_and(|it| it.ttl < 0);
            Err(not_held(token, has_ended.then_some(Reason::LeaseNotFound)))
        }
    }
}

fn explain(token: &[u8], error: Error) -> Error {
    match error.kind() {
        Kind::NotFound => not_held(token, error.reason_code()),
        _ => error,
    }
}

fn not_held(token: &[u8], reason: Option<Reason>) -> Error {
    let message = format!("the lock '{}' is no longer held", printable(token));
    Error::new(Kind::NotFound, message)
        .with_reason(reason.unwrap_or(Reason::LockNotHeld))
        .hint("another client may hold it by now")
}

/// The output of `lock --detach` and `lock --renew`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DetachedLockOutput {
    /// Token for `--renew`, `--release` and `--fence`: the key of the lock.
    #[serde(serialize_with = "text")]
    #[schemars(with = "String")]
    pub token: Vec<u8>,
    /// Revision that increases with each holder; null after `--renew`.
    pub revision: Option<i64>,
    /// Lease ID in hex.
    pub lease: LeaseId,
    /// Time until the lock is released, in seconds.
    pub ttl: i64,
}

impl Output for DetachedLockOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.key(&self.token)?;
        out.write_all(b"\n")
    }

    fn table(&self) -> Table {
        let token = printable(&self.token);
        table!("TOKEN" => token, "LEASE" => self.lease, "TTL" => Cell::seconds(self.ttl))
    }
}
