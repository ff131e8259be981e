//! Gives each lease of the source a *counterpart* at the destination, so that the copies of locks
//! and registrations expire after the mirror has stopped.

mod id;
mod renewal;
mod repair_rules;
mod state;
mod table;

use std::cell::{Cell, RefCell};
use std::collections::HashSet;
use std::time::Duration;

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::lease::{grant_lease, time_to_live};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use tokio::sync::Notify;
use tokio::time::Instant;

pub(super) use self::id::{Counterpart, LeaseIds};
pub(super) use self::renewal::renew_listed;
pub(super) use self::repair_rules::{Action, Finding, Rules};
pub(super) use self::state::LeaseState;
use self::table::Table;
use super::write_error;
use crate::retry::retry_unreachable;

/// The number of concurrent calls for leases. Each lease needs calls of its own, so fewer would
/// fall behind on a distant link.
pub(super) const CONCURRENT_CALLS: usize = 512;

/// What a mirror does with the leases of the source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseHandling {
    /// The copies get counterparts with a TTL of at least this number of seconds.
    Keep { min_ttl: i64 },
    /// The copies are permanent.
    Drop,
}

/// The counterparts of a running mirror.
pub(super) struct Leases {
    pub(super) ids: LeaseIds,
    handling: LeaseHandling,
    source: Connection,
    destination: Connection,
    retry_policy: RetryPolicy,
    table: RefCell<Table>,
    /// Whether copies can have expired since the last repair or comparison began.
    needs_repair: Cell<bool>,
    repair_requested: Notify,
}

impl Leases {
    pub(super) fn new(
        ids: LeaseIds,
        source: Connection,
        destination: Connection,
        retry_policy: RetryPolicy,
    ) -> Self {
        Self {
            handling: ids.handling,
            ids,
            source,
            destination,
            retry_policy,
            table: RefCell::default(),
            needs_repair: Cell::new(false),
            repair_requested: Notify::new(),
        }
    }

    /// Records that the copy has the counterpart `id`; with 0, that it has none or is deleted.
    pub(super) fn set_copy(&self, key: &[u8], id: i64) {
        let mut table = self.table.borrow_mut();
        if id != 0 || !table.is_empty() {
            table.set_copy(key, id, Instant::now());
        }
    }

    /// Records a use of the counterpart, which delays its revocation. Returns whether a copy can be
    /// written with it; otherwise [`Self::grant`] must come first.
    pub(super) fn note_use(&self, id: i64) -> bool {
        id == 0 || self.table.borrow_mut().note_use(id, Instant::now())
    }

    /// Has each counterpart granted again before its next use. Call it if the destination refuses a
    /// write for a missing lease, because the error does not name that lease.
    pub(super) fn doubt_all(&self) {
        self.table.borrow_mut().doubt_all();
    }

    pub(super) fn request_repair(&self) {
        self.needs_repair.set(true);
        self.repair_requested.notify_one();
    }

    pub(super) fn take_repair_request(&self) -> bool {
        self.needs_repair.take()
    }

    pub(super) fn needs_repair(&self) -> bool {
        self.needs_repair.get()
    }

    pub(super) async fn wait_for_repair_request(&self) {
        while !self.needs_repair() {
            self.repair_requested.notified().await;
        }
    }

    /// The state for the checkpoint, once all copies were checked. `adds_lease` is whether the same
    /// transaction writes a copy with a lease.
    pub(super) fn state(&self, adds_lease: bool) -> LeaseState {
        let has_leases = adds_lease || self.needs_repair() || !self.table.borrow().is_empty();
        LeaseState::checked(self.handling, has_leases)
    }

    /// Grants the counterparts that are not known to exist. The source has `source_timeout` to
    /// report the TTLs.
    pub(super) async fn grant(
        &self,
        wanted: impl Iterator<Item = Counterpart>,
        source_timeout: Duration,
    ) -> Result<()> {
        let missing: HashSet<_> = wanted.filter(|lease| !self.note_use(lease.id)).collect();
        let is_source_down = Cell::new(false);
        let grants = stream::iter(missing).map(async |lease| {
            let ttl = self.source_ttl(lease.source_id, source_timeout, &is_source_down).await;
            self.grant_one(lease.id, ttl.max(self.min_ttl())).await
        });
        let granted = grants.buffer_unordered(CONCURRENT_CALLS).try_collect::<()>();
        Box::pin(granted).await.map_err(write_error)
    }

    fn min_ttl(&self) -> i64 {
        match self.handling {
            LeaseHandling::Keep { min_ttl } => min_ttl,
            LeaseHandling::Drop => 0,
        }
    }

    /// The granted TTL of the source's lease; 0 if the source cannot report it. A source that is
    /// down gets no further request, because each would delay the changes that it has already sent.
    async fn source_ttl(&self, id: i64, timeout: Duration, is_down: &Cell<bool>) -> i64 {
        if is_down.get() {
            return 0;
        }
        match time_to_live(&self.source.with_fixed_timeout(timeout), id, false).await {
            Ok(lease) => lease.granted_ttl,
            Err(error) => {
                is_down.set(is_down.get() || error.kind() == Kind::Unreachable);
                0
            }
        }
    }

    async fn grant_one(&self, id: i64, ttl: i64) -> Result<()> {
        let sent = Instant::now();
        let granted = retry_unreachable(&self.destination, self.retry_policy, async || {
            grant_lease(&self.destination.with_command_timeout(), ttl, id).await.map_err(repeatable)
        });
        let granted = match granted.await {
            Err(error) if error.is(ServerError::LeaseExists) => None,
            granted => Some(granted?),
        };

        let mut table = self.table.borrow_mut();
        table.confirm(id, Instant::now());
        if let Some(granted) = granted {
            table.renewed(id, granted.ttl, sent);
            // The lease was missing, so its earlier copies have expired with it.
            if table.has_copies(id) {
                self.request_repair();
            }
        }
        Ok(())
    }
}

/// Turns a transient error into [`Kind::Unreachable`], so that the call is retried. A second grant
/// of an ID and a second renewal do no harm.
fn repeatable(error: Error) -> Error {
    if error.kind() == Kind::OutcomeUnknown || error.is(ServerError::TooManyRequests) {
        return Error::new(Kind::Unreachable, "a lease request failed").because(&error);
    }
    error
}
