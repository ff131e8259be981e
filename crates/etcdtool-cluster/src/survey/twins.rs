//! Distinguishes two addresses of one server from two servers with the same IDs.
//!
//! The IDs depend only on the first peer URLs and the token, so the same restore on two machines gives both the same ones.
//! The test needs no write: a number that never decreases is read at one address, at the other, and at the first again. The
//! three values of one server are in order, however busy it is.

use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Connector, Deadline, Endpoint};

use super::time_for_step;
use crate::metrics::Sample;

/// These differ between servers that have had the same number of writes.
const PROCESS: [&str; 2] = [
    "process_start_time_seconds",
    "go_memstats_alloc_bytes_total",
];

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
    /// `None` if both endpoints lead to one server. Each endpoint must name its member, since the address may be a balancer.
    pub async fn find(
        first: &Endpoint,
        other: &Endpoint,
        connector: &Connector,
        deadline: Deadline,
    ) -> Option<Self> {
        // Up to six requests follow each other, so they get all the time that no later step needs.
        let limit = Deadline::after(if deadline.is_soft() {
            deadline.allowed()
        } else {
            time_for_step(deadline)
        });
        let both = [first, other].map(|it| connector.connection_to([it.clone()], limit));
        let (by_log, by_process) = tokio::join!(
            limit.limit(is_in_order(&both, log_position)),
            limit.limit(is_in_order(&both, process_age)),
        );
        let (by_log, by_process) = (by_log.flatten(), by_process.flatten());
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
        "{first} and {other} are separate servers with the same IDs, as after the same restore on two machines: a write to one does not reach the other"
    )
}

/// Whether the numbers can be those of one server; `None` if they cannot be read.
async fn is_in_order(
    [first, other]: &[Connection; 2],
    read: impl AsyncFn(&Connection) -> Option<[f64; 2]>,
) -> Option<bool> {
    // A restart or a step of the clock can disturb one round.
    for _ in 0..2 {
        let (before, between, after) = (read(first).await?, read(other).await?, read(first).await?);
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
    // A proxy can have metrics of its own.
    sample.member()?;
    // Not every system has the start time.
    Some(PROCESS.map(|name| sample.value(name).unwrap_or(0.0)))
}
