//! Times small requests to a member during the sample.

use std::time::{Duration, Instant};

use etcdtool_client::base::error::Kind;
use etcdtool_client::kv;
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Result};
use serde::{Deserialize, Serialize};

/// The upper limit for a random pause between requests. A fixed pause would synchronize with the
/// 100 ms period of a CPU limit, and make all requests equally slow.
const MAX_PAUSE_MS: u64 = 100;
/// Writes pause for longer, because each one adds an entry to every member's log.
const MAX_WRITE_PAUSE_MS: u64 = 200;
/// The minimum number of responses for a meaningful median.
const MIN_RESPONSES: usize = 4;
/// TCP's minimum retransmission timeout, in seconds.
const RETRANSMISSION: f64 = 0.2;

/// Which requests to time in addition to the CPU-only request.
#[derive(Clone, Copy, Debug)]
pub(super) struct Probes {
    pub(super) reads: bool,
    /// Whether to time `alarm list` as a write: it passes through raft and all disks, but changes
    /// no key.
    pub(super) writes: bool,
}

/// A member's timings in seconds. A value is `None` if the sample is too short or a request fails.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Timing {
    /// The median minus the fastest time of a request that needs only the member's CPU.
    pub(super) delay: Option<f64>,
    /// The fastest linearizable read minus the fastest CPU-only request.
    pub(super) confirmation: Option<f64>,
    pub(super) latency: Latency,
}

/// The durations of the requests to a member, in seconds.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Latency {
    /// The slowest CPU-only request.
    pub slowest_check: Option<f64>,
    /// The mean of the linearizable reads.
    pub read: Option<f64>,
    pub fastest_read: Option<f64>,
    pub reads: usize,
    /// Number of reads that took 200 ms more than the fastest one.
    pub late_reads: usize,
    /// The median extra time of the late reads.
    pub late_by: Option<f64>,
    /// Whether a read got no response.
    pub has_stalled: bool,
    /// The median write time. Measured only at the leader.
    pub write: Option<f64>,
}

impl Timing {
    pub(super) async fn measure(connection: &Connection, sample: Duration, probes: Probes) -> Self {
        let connection = connection.expecting_denials();
        let bounded = || connection.with_fixed_timeout(connection.command_timeout());
        if sample.is_zero() || bounded().connect().await.is_err() {
            return Self::default();
        }

        // Start now, because connecting to a distant member can take as long as the sample.
        let start = Instant::now();
        let end = |is_wanted| if is_wanted { start + sample } else { start };
        let check = async || maintenance::check_process(&bounded()).await;
        let read = async || kv::read_from_majority(&bounded()).await;
        let write = async || maintenance::list_alarms(&bounded()).await.map(drop);
        let (checks, reads, writes) = tokio::join!(
            times(start + sample, MAX_PAUSE_MS, check),
            times(end(probes.reads), MAX_PAUSE_MS, read),
            times(end(probes.writes), MAX_WRITE_PAUSE_MS, write),
        );

        let has_stalled = reads.as_ref().is_err_and(|it| it.kind() != Kind::Refused);
        let checks = checks.unwrap_or_default();
        let reads = reads.unwrap_or_default();
        let writes = writes.unwrap_or_default();

        let fastest = reads.first().copied().unwrap_or_default();
        let late: Vec<_> =
            reads.iter().map(|it| it - fastest).filter(|it| *it >= RETRANSMISSION).collect();
        let latency = Latency {
            slowest_check: checks.last().copied(),
            read: (!reads.is_empty()).then(|| reads.iter().sum::<f64>() / reads.len() as f64),
            fastest_read: reads.first().copied(),
            reads: reads.len(),
            late_reads: late.len(),
            late_by: median(&late),
            has_stalled,
            write: median(&writes),
        };

        let shortest = if checks.len() >= MIN_RESPONSES { checks.first() } else { None };
        // Require two reads, so that a single slow response cannot determine the minimum.
        let read = if reads.len() > 1 { reads.first() } else { None };
        Self {
            delay: median(&checks).zip(shortest).map(|(median, shortest)| median - shortest),
            confirmation: read.zip(shortest).map(|(read, shortest)| (read - shortest).max(0.0)),
            latency,
        }
    }
}

fn median(sorted: &[f64]) -> Option<f64> {
    sorted.get(sorted.len() / 2).copied()
}

/// Repeats a request until `end`, and returns the sorted durations.
async fn times(
    end: Instant,
    max_pause_ms: u64,
    request: impl AsyncFn() -> Result<()>,
) -> Result<Vec<f64>> {
    let mut times = Vec::new();
    while Instant::now() < end {
        let start = Instant::now();
        request().await?;
        times.push(start.elapsed().as_secs_f64());
        let pause = Duration::from_millis(fastrand::u64(..max_pause_ms));
        tokio::time::sleep_until(end.min(Instant::now() + pause).into()).await;
    }
    times.sort_by(f64::total_cmp);
    Ok(times)
}
