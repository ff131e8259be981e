//! Checks that all endpoints belong to one cluster before a lock is used. Otherwise each cluster
//! would have its own holder.

use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::time::Instant;

use crate::base::Reporter;
use crate::connection::cluster_id::check_ids;
use crate::{Connection, ConnectionSettings, Deadline, Endpoint, Result, maintenance, watch};

/// After the first response, the other endpoints get this long, plus twice the time that the first
/// one took.
const GRACE: Duration = Duration::from_millis(250);

impl Connection {
    /// Fails if endpoints belong to different clusters. Those that are down or much slower than the
    /// first one are not waited for; later calls refuse them if they are of another cluster. Sends
    /// nothing if there is only one endpoint.
    pub async fn require_one_cluster(&self) -> Result<()> {
        if self.shared.endpoints.len() < 2 {
            return Ok(());
        }
        let ids = Box::pin(self.cluster_ids()).await;
        check_ids(ids.iter().copied())?;
        if let Some((endpoint, id)) = ids.first() {
            // Record the cluster as the expected one. If an earlier response has already set one,
            // that stays.
            let _ = self.shared.cluster.check(endpoint, *id);
        }
        Ok(())
    }

    /// The endpoints that respond in time, with their clusters.
    async fn cluster_ids(&self) -> Vec<(&str, u64)> {
        // Probe without logging in, because credentials are valid in only one cluster, and a login
        // is slow.
        let settings = Arc::new(ConnectionSettings {
            identity: None,
            retries: Some(0),
            is_native: false,
            ..(*self.shared.settings).clone()
        });
        let mut answers = FuturesUnordered::new();
        for endpoint in &self.shared.endpoints {
            answers.push(ask(endpoint, Arc::clone(&settings)));
        }
        // Use at most half of the command timeout. If no endpoint responds, the command's own call
        // reports the reason.
        let start = Instant::now();
        let mut limit = Deadline::after(self.interval() * 2);
        let mut ids = Vec::new();
        while let Some(Some(answer)) = limit.limit(answers.next()).await {
            if ids.is_empty() && answer.is_some() {
                limit = Deadline::after(self.interval().min(GRACE + start.elapsed() * 2));
            }
            ids.extend(answer);
        }
        ids
    }
}

async fn ask(endpoint: &Endpoint, settings: Arc<ConnectionSettings>) -> Option<(&str, u64)> {
    let endpoints = vec![endpoint.clone()];
    let member = Connection::new(endpoints, settings, Deadline::never(), Reporter::silent());
    if maintenance::status(&member).await.is_err() && member.is_open() {
        // The status may require a user, so fall back to a watch: even a refused watch has a header
        // with the cluster ID.
        watch::open_any_watch(&member).await.ok()?;
    }
    Some((endpoint.as_str(), member.cluster_id()?))
}
