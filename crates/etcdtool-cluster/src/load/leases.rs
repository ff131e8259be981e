//! The leases of a load, none of which is left at the end.

use std::cell::RefCell;
use std::collections::BTreeSet;

use etcdtool_client::base::error::Kind;
use etcdtool_client::lease;
use etcdtool_client::lease::new_id;
use etcdtool_client::{Connection, Connector, Error, Result};
use futures_util::{TryStreamExt, stream};

use super::clean_up::step;

/// Maximum number of leases that are granted or revoked at once.
pub const MAX_CONCURRENT: usize = 256;

/// Tracks the leases that may still exist, so that they can be revoked.
#[derive(Debug)]
pub struct Leases {
    /// The leases' TTL in seconds.
    ttl: i64,
    open: RefCell<BTreeSet<i64>>,
}

impl Leases {
    pub fn new(ttl: i64) -> Self {
        Self { ttl, open: RefCell::default() }
    }

    /// Grants a lease with an ID that is chosen here, so that it is known even if the response is
    /// lost.
    pub async fn grant(&self, connection: &Connection) -> Result<i64> {
        let id = new_id()?;
        self.open.borrow_mut().insert(id);
        lease::grant_lease(connection, self.ttl, id).await?;
        Ok(id)
    }

    pub async fn revoke(&self, connection: &Connection, id: i64) -> Result<()> {
        lease::revoke_lease(connection, id).await?;
        self.open.borrow_mut().remove(&id);
        Ok(())
    }

    /// Revokes the leases that are left.
    pub async fn revoke_all(&self, connector: &Connector) -> Result<i64> {
        let connection = connector.endless_connection();
        let left = self.open.take();
        stream::iter(left.into_iter().map(Ok))
            .try_for_each_concurrent(MAX_CONCURRENT, async |id| {
                match step(connector, lease::revoke_lease(&connection, id)).await {
                    Err(error) if error.kind() != Kind::NotFound => Err(error),
                    _ => Ok(()),
                }
            })
            .await?;
        Ok(0)
    }

    pub fn left(&self, error: &Error) -> Error {
        leases_left(error, self.ttl)
    }
}

/// The error for leases that could not be revoked.
pub fn leases_left(error: &Error, ttl: i64) -> Error {
    let hint = format!("they will expire on their own, {ttl} s after the cluster has a leader");
    Error::failed("not all leases could be revoked").because(error).hint(hint)
}
