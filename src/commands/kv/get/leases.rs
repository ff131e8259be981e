//! Looks up when the keys of a result expire, without delaying that result noticeably.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use etcdtool_client::kv::Chunk;
use etcdtool_client::{Connection, Deadline, Result, lease};
use etcdtool_keys::KeySource;
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;

use crate::output::key_value::LeaseTimes;

/// The time for all lookups of a command together, on a near cluster.
const TOTAL_TIME: Duration = Duration::from_millis(500);
/// The maximum number of lookups. Further leases are shown with their IDs.
const MAX_LEASES: usize = 100;

pub(super) struct LeaseLookup {
    /// `None` for an earlier state of the keys, because a lease's remaining time says nothing about
    /// the past.
    connection: Option<Connection>,
    time_spent: Duration,
    /// The leases that were looked up, with or without success.
    requested: BTreeSet<i64>,
    pub(super) times: LeaseTimes,
}

impl LeaseLookup {
    /// `revision` is 0 for the current state.
    pub(super) fn new(source: &KeySource, revision: i64) -> Self {
        let connection = match source {
            KeySource::Cluster(connection) if revision == 0 => Some(connection.clone()),
            KeySource::Cluster(_) | KeySource::File(_) => None,
        };
        Self {
            connection,
            time_spent: Duration::ZERO,
            requested: BTreeSet::new(),
            times: LeaseTimes::default(),
        }
    }

    /// Whether the keys are the current ones, so that their leases are looked up.
    pub(super) fn is_active(&self) -> bool {
        self.connection.is_some()
    }

    /// Looks up the leases of these keys that are new. A lookup that fails only leaves its lease
    /// unknown.
    pub(super) async fn add(&mut self, keys: &Chunk) -> Result<()> {
        let Some(connection) = &self.connection else {
            return Ok(());
        };
        let time_left = connection.side_timeout(TOTAL_TIME).saturating_sub(self.time_spent);
        let mut lookups = FuturesUnordered::new();
        for pair in keys.pairs() {
            let id = pair?.lease;
            let has_budget = self.requested.len() < MAX_LEASES && !time_left.is_zero();
            if id != 0 && has_budget && self.requested.insert(id) {
                lookups.push(async move { (id, lease::time_to_live(connection, id, false).await) });
            }
        }
        let start = Instant::now();
        let deadline = Deadline::after(time_left);
        while let Some((id, response)) = deadline.limit(lookups.next()).await.flatten() {
            if let Ok(response) = response {
                self.times.0.insert(id, response.ttl);
            }
        }
        self.time_spent += start.elapsed();
        Ok(())
    }
}
