//! Distinguishes two addresses of one server from two servers with the same IDs.
//!
//! The IDs depend only on the initial peer URLs and the token, so the same restore on two machines
//! produces the same IDs. The test needs no write: it reads a counter that never decreases at one
//! address, then at the other, then at the first again. If both lead to one server, the three
//! values are in order, however busy it is.

use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Connector, Deadline, Endpoint};

use super::time_for_step;
use crate::metrics::Sample;

/// Metrics that differ between two servers even if they have had the same number of writes.
const PROCESS: [&str; 2] = ["process_start_time_seconds", "go_memstats_alloc_bytes_total"];

/// Two endpoints that respond with the same IDs, and were not shown to be one server.
#[derive(Clone, Debug)]
pub struct Twins {
    /// The endpoint that stands for the member.
    pub first: Endpoint,
    pub other: Endpoint,
    /// Whether they were shown to be two servers.
    pub are_separate: bool,
}

impl Twins {
    /// Compares two endpoints, and returns `None` if both lead to one server. Each must be pinned
    /// to its member, because the address may be a load balancer.
    pub async fn find(
        first: &Endpoint,
        other: &Endpoint,
        connector: &Connector,
        deadline: Deadline,
    ) -> Option<Self> {
        // Each comparison sends up to six requests in a row, so allow the full timeout if the
        // deadline is soft. With a hard deadline, leave time for the later steps.
        let limit = Deadline::after(if deadline.is_soft() {
            deadline.allowed()
        } else {
            time_for_step(deadline, connector)
        });
        let both = [first, other].map(|it| connector.connection_to([it.clone()], limit));
        let (by_log, by_process) = tokio::join!(
            limit.limit(is_in_order(&both, log_position)),
            limit.limit(is_in_order(&both, process_age)),
        );
        let by_log = by_log.flatten();
        let by_process = by_process.flatten();
        let are_separate = by_log == Some(false) || by_process == Some(false);
        (are_separate || by_process.is_none()).then(|| Self {
            first: first.clone(),
            other: other.clone(),
            are_separate,
        })
    }
}

/// The description of two separate servers.
pub fn describe_copy(first: &str, other: &str) -> String {
    format!(
        "{first} and {other} are separate servers with the same IDs, which can happen if the same restore is run on two machines: a write to one does not reach the other"
    )
}

/// Whether the counters read through both connections can come from one server; `None` if they
/// cannot be read.
async fn is_in_order(
    [first, other]: &[Connection; 2],
    read: impl AsyncFn(&Connection) -> Option<[f64; 2]>,
) -> Option<bool> {
    // Try twice, because a restart or a clock jump can disturb one round.
    for _ in 0..2 {
        let before = read(first).await?;
        let between = read(other).await?;
        let after = read(first).await?;
        let mut numbers = before.into_iter().zip(between).zip(after);
        if numbers.all(|((before, between), after)| (before..=after).contains(&between)) {
            return Some(true);
        }
    }
    Some(false)
}

async fn log_position(connection: &Connection) -> Option<[f64; 2]> {
    let status = maintenance::status(connection).await.ok()?;
    Some([status.raft_index as f64, status.header?.revision as f64])
}

async fn process_age(connection: &Connection) -> Option<[f64; 2]> {
    let sample = Sample::take(connection).await.ok()?;
    // Require a member ID, because a proxy may serve its own metrics.
    sample.member()?;
    // Default to 0, because not every system reports the start time.
    Some(PROCESS.map(|name| sample.value(name).unwrap_or(0.0)))
}
