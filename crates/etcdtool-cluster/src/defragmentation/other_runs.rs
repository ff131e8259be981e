//! Waits for defragmentations that others have started, as from one crontab on several machines.
//!
//! Two runs at once would stop two members, and take each other's busy member for an unhealthy one.
//! This is no lock: runs that start a member at the same moment still overlap.

use std::cell::Cell;
use std::time::Duration;

use etcdtool_client::base::readable_duration;
use etcdtool_client::cluster::Listing;
use etcdtool_client::{Connection, Connector, Deadline, Endpoint, cluster};
use tokio::time::{Instant, sleep};

use super::DefragTarget;
use crate::activity::DEFRAG_IN_FLIGHT;
use crate::metrics::Sample;

/// The default limit of a wait. A member with a hung disk reports its defragmentation forever.
const MAX_WAIT: Duration = Duration::from_mins(5);
/// The timeout for the metrics and the member list, which the command can do without.
const SIDE_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// After this many milliseconds without a defragmentation, the other run has ended and is not just
/// between two members. The time is random, so that two waiting runs do not continue together.
const QUIET_MS: std::ops::Range<u64> = 3000..5000;

/// Watches the members of one run for the defragmentations of other runs.
pub struct OtherRuns<'a> {
    connector: &'a Connector,
    members: Vec<Endpoint>,
    /// The addresses from `--metrics-url`.
    metrics: &'a [Endpoint],
    /// The members' IDs, if they are known. An advertised URL such as localhost can lead to another
    /// cluster.
    ids: Option<Vec<u64>>,
    has_warned: Cell<bool>,
    /// Whether a defragmentation has outlasted a wait, so that further waits would be useless.
    has_given_up: Cell<bool>,
    waited: Cell<Duration>,
}

impl<'a> OtherRuns<'a> {
    /// Watches the members at --endpoints.
    pub fn at_endpoints(connector: &'a Connector) -> Self {
        Self {
            connector,
            members: connector.settings().endpoints.clone(),
            metrics: &[],
            ids: None,
            has_warned: Cell::new(false),
            has_given_up: Cell::new(false),
            waited: Cell::new(Duration::ZERO),
        }
    }

    /// Watches all members, or those at --endpoints if the members cannot be listed.
    pub async fn in_cluster(connector: &'a Connector, metrics: &'a [Endpoint]) -> Self {
        let mut runs = Self { metrics, ..Self::at_endpoints(connector) };
        let connection = connector.connection_within(runs.side_deadline());
        if let Ok(list) = Box::pin(cluster::list_members(&connection, Listing::Local)).await {
            runs.members = crate::endpoints(&list.members, connector);
            runs.ids = Some(list.members.iter().map(|member| member.id).collect());
        }
        runs
    }

    /// Watches only the members that a survey has found. Their endpoints are pinned, so they also
    /// work through a load balancer.
    pub fn narrow_to(&mut self, members: &[DefragTarget]) {
        self.members = members.iter().map(|member| member.endpoint.clone()).collect();
    }

    /// The total time by which [`Self::when_idle`] has delayed its steps.
    pub fn waited(&self) -> Duration {
        self.waited.get()
    }

    /// Runs `step` once no member defragments. `step` must change nothing: if a defragmentation
    /// begins meanwhile, it is cancelled before it can time out, and is repeated later.
    pub async fn when_idle<T>(&self, step: impl AsyncFn() -> T) -> T {
        let start = Instant::now();
        let waited_before = self.waited.get();
        let run_step = || {
            self.waited.set(waited_before + start.elapsed());
            Box::pin(step())
        };
        if self.has_given_up.get() {
            return run_step().await;
        }

        let mut limit = None;
        let mut busy = self.find_busy().await;
        loop {
            if let Some(address) = &busy {
                let limit = *limit.get_or_insert_with(|| Deadline::after(self.max_wait()));
                self.warn_once(address);
                if limit.limit(self.wait_until_quiet()).await.is_none() {
                    self.has_given_up.set(self.find_busy().await.is_some());
                    return run_step().await;
                }
            }

            tokio::select! {
                biased;
                result = run_step() => return result,
                address = self.wait_until_busy() => busy = Some(address),
            }
        }
    }

    fn max_wait(&self) -> Duration {
        self.connector.settings().explicit_timeout().unwrap_or(MAX_WAIT)
    }

    fn side_deadline(&self) -> Deadline {
        let connector = self.connector;
        Deadline::after(connector.side_timeout(SIDE_TIMEOUT).min(connector.command_timeout()))
    }

    fn warn_once(&self, address: &str) {
        if !self.has_warned.replace(true) {
            let limit = readable_duration(self.max_wait());
            self.connector.reporter().warn(&format!(
                "another defragmentation is running at {address}: waiting up to {limit} for it to finish"
            ));
        }
    }

    async fn wait_until_busy(&self) -> String {
        loop {
            sleep(POLL_INTERVAL).await;
            if let Some(address) = self.find_busy().await {
                return address;
            }
        }
    }

    async fn wait_until_quiet(&self) {
        let quiet = Duration::from_millis(fastrand::u64(QUIET_MS));
        while Deadline::after(quiet).limit(self.wait_until_busy()).await.is_some() {}
    }

    /// The address of a member that reports a defragmentation. Ignores members whose metrics
    /// cannot be read.
    async fn find_busy(&self) -> Option<String> {
        let is_busy = async |connection: Connection| {
            let sample = Sample::take(&connection).await;
            sample.is_ok_and(|it| self.is_of_member(&it) && it.value(DEFRAG_IN_FLIGHT) > Some(0.0))
        };
        let addresses = [&self.members, self.metrics].concat();
        let answers = self.connector.ask_each_within(self.side_deadline(), &addresses, is_busy);
        let (address, _) = Box::pin(answers).await.into_iter().find(|(_, is_busy)| *is_busy)?;
        Some(address)
    }

    fn is_of_member(&self, sample: &Sample) -> bool {
        let Some(ids) = &self.ids else {
            return true;
        };
        sample.member().is_some_and(|id| ids.contains(&id))
    }
}
