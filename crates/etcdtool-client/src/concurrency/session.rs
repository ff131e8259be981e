//! The lease of a contender.

use std::time::Duration;

use tokio::time::{self, Instant};

use crate::base::error::{Kind, ServerError};
use crate::base::{Suggestion, message};
use crate::lease::{self, Keeper, hex_id, new_id};
use crate::{Connection, Error, Result};

/// The TTL in seconds that etcd's clients use instead of an invalid one.
pub const DEFAULT_TTL: i64 = 60;

/// Timeout of the first attempt to revoke the lease, on a near cluster.
const TIMEOUT: Duration = Duration::from_secs(1);

/// How long to wait for an unanswered grant to reach the server before revoking the lease.
const GRANT_DELAY: Duration = Duration::from_millis(250);

/// The minimum timeout of the drop-in's grant. The drop-in repeats a grant until it gets a
/// response, so with a `--command-timeout` that is shorter than a write it would never end.
const DROP_IN_GRANT_TIMEOUT: Duration = Duration::from_secs(10);

/// A contender's lease. Any operation that uses it can be cancelled safely, because
/// [`Session::close`] removes its result.
pub struct Session {
    connection: Connection,
    id: i64,
    state: State,
}

enum State {
    New,
    Requested,
    Open(Keeper),
}

impl Session {
    /// The connection should have no deadline. The lease gets a random ID, so that it can be
    /// revoked even if the answer to its grant is lost.
    pub fn new(connection: Connection) -> Result<Self> {
        Ok(Self { connection, id: new_id()?, state: State::New })
    }

    /// Grants the lease. After the lease was lost, grants the same ID again, or renews the lease if
    /// it still exists.
    pub async fn open(&mut self, ttl: i64) -> Result<()> {
        let is_new = matches!(self.state, State::New);
        self.connection.confirm("granting the lease").await?;
        self.state = State::Requested;
        let requested_at = Instant::now();
        let mut timeout = self.connection.command_timeout();
        if !self.connection.is_native() {
            timeout = timeout.max(DROP_IN_GRANT_TIMEOUT);
        }
        let connection = self.connection.with_stall_timeout(timeout);
        let keeper = match lease::grant_lease_repeatedly(&connection, ttl, self.id).await {
            // The keeper counts the TTL from the request, so after a slow grant it would have too
            // little time left, or none. A renewal starts that count again.
            Ok(granted) if requested_at.elapsed().as_secs_f64() > granted.ttl as f64 / 3.0 => {
                Keeper::keep(self.connection.clone(), self.id).await?
            }
            Ok(granted) => Keeper::granted(self.connection.clone(), granted, requested_at),
            // An earlier attempt granted the lease, but its response was lost.
            Err(error) if error.is(ServerError::LeaseExists) => {
                Keeper::keep(self.connection.clone(), self.id).await?
            }
            Err(error) => {
                if is_new && error.kind() != Kind::OutcomeUnknown {
                    self.state = State::New;
                }
                return Err(error);
            }
        };
        self.state = State::Open(keeper);
        Ok(())
    }

    pub fn connection(&self) -> &Connection {
        &self.connection
    }

    pub fn id(&self) -> i64 {
        self.id
    }

    /// Whether a member has confirmed the lease, so that a key may have been attached to it.
    pub fn is_granted(&self) -> bool {
        matches!(self.state, State::Open(_))
    }

    /// Waits until the lease is lost; returns the reason.
    pub async fn lost(&self) -> Error {
        match &self.state {
            State::Open(keeper) => keeper.lost().await,
            State::New | State::Requested => std::future::pending().await,
        }
    }

    /// Revokes the lease, which deletes its key. Requests in flight under the lease then fail.
    /// Returns false if the lease was lost before.
    pub async fn close(self) -> Result<bool> {
        if matches!(self.state, State::New) {
            return Ok(true);
        }

        let is_granted = self.is_granted();
        // Dropping the keeper stops the renewals.
        drop(self.state);
        let connection = self.connection.with_command_timeout();
        let id = self.id;
        if !is_granted {
            // Wait first, because the last grant may still be in flight and would create the lease
            // again.
            time::sleep(GRANT_DELAY).await;
        }

        let allowed = connection.side_timeout(TIMEOUT);
        match time::timeout(allowed, lease::release_lease(&connection, id)).await {
            Ok(Ok(_)) => return Ok(true),
            Ok(Err(error)) if error.kind() == Kind::NotFound => return Ok(false),
            _ => {}
        }

        match lease::release_lease_repeatedly(&connection, id).await {
            Ok(_) => Ok(true),
            // An earlier attempt revoked the lease, but its response was lost.
            Err(error) if error.kind() == Kind::NotFound => Ok(true),
            Err(error) => {
                let id = hex_id(id);
                let message = format!("the lease {id} was not revoked");
                Err(Error::new(Kind::OutcomeUnknown, message)
                    .because(&error)
                    .hint(message!(
                        "`{}` revokes it now",
                        Suggestion::on_cluster("lease revoke").arg(id)
                    ))
                    .etcdctl_message(error.etcdctl_text()))
            }
        }
    }
}
