//! Leases of imported keys.

use std::collections::HashMap;
use std::time::Duration;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::lease::{self, new_id};
use etcdtool_client::{Connection, Result};

use crate::retry::retry_repeatable;
use crate::write::bulk::BulkOptions;

/// What happens to the leases in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseMode {
    /// Keys keep a lease that is alive in the cluster, and are left out otherwise.
    Live,
    Drop,
    /// Keys keep their lease. With a TTL in seconds, missing leases are granted.
    Keep(Option<i64>),
    /// Each lease is replaced by a new one with this TTL in seconds.
    New(i64),
}

pub(super) struct Leases {
    mode: LeaseMode,
    /// How long a grant is retried.
    timeout: Duration,
    /// Maps each lease ID in the file to the lease granted for it.
    granted: HashMap<i64, i64>,
}

impl Leases {
    pub(super) fn new(mode: LeaseMode, bulk: &BulkOptions) -> Self {
        let timeout = bulk.give_up_after.unwrap_or(Duration::MAX);
        Self { mode, timeout, granted: HashMap::new() }
    }

    /// Returns the lease that replaces the one in the file, and grants it if necessary.
    pub(super) async fn replace(&mut self, connection: &Connection, lease: i64) -> Result<i64> {
        if lease == 0 {
            return Ok(0);
        }
        if let Some(id) = self.granted.get(&lease) {
            return Ok(*id);
        }
        let (id, ttl) = match self.mode {
            LeaseMode::Drop => return Ok(0),
            LeaseMode::Live | LeaseMode::Keep(None) => return Ok(lease),
            LeaseMode::Keep(Some(ttl)) => (lease, ttl),
            LeaseMode::New(ttl) => (new_id()?, ttl),
        };
        self.grant(connection, id, ttl).await?;
        self.granted.insert(lease, id);
        Ok(id)
    }

    /// Grants the lease. An existing lease counts as success, so the grant can be retried after a
    /// lost response.
    async fn grant(&self, connection: &Connection, id: i64, ttl: i64) -> Result<()> {
        let connection = connection.clone();
        let grant =
            async move || lease::grant_lease(&connection.with_command_timeout(), ttl, id).await;
        match retry_repeatable(self.timeout, grant).await {
            Err(error) if !error.is(ServerError::LeaseExists) => Err(error),
            _ => Ok(()),
        }
    }
}
