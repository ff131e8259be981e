//! Times small requests to a member during the sample.

use std::time::{Duration, Instant};

use crate::base::error::Result;
use crate::client::{self, Connection};

/// A CPU limit has a period of 100 ms. Fixed pauses would lock on to it, so that all requests are equally slow.
const MAX_PAUSE_MS: u64 = 100;
/// The number of responses from which on their median has a meaning.
const MIN_RESPONSES: usize = 4;

/// In seconds; `None` if the sample is too short, or if a request fails.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Timing {
    /// How much longer than at best the member typically takes for a request that needs only its CPU.
    pub(super) delay: Option<f64>,
    /// How much longer than that request a linearizable read takes at best.
    pub(super) confirmation: Option<f64>,
}

impl Timing {
    pub(super) async fn measure(connection: &Connection, sample: Duration, reads: bool) -> Self {
        let end = Instant::now() + sample;
        let bounded = || connection.with_fixed_timeout(connection.command_timeout());
        if sample.is_zero() || bounded().connect().await.is_err() {
            return Self::default();
        }
        let (checks, reads) = tokio::join!(
            times(end, async || client::check_process(&bounded()).await),
            async {
                let read = async || client::read_from_majority(&bounded()).await;
                if reads {
                    times(end, read).await
                } else {
                    Vec::new()
                }
            }
        );
        let Some(shortest) = checks.first().filter(|_| checks.len() >= MIN_RESPONSES) else {
            return Self::default();
        };
        // A single slow response changes neither the median nor the minimum of two.
        Self {
            delay: checks.get(checks.len() / 2).map(|median| median - shortest),
            confirmation: match reads[..] {
                [read, _, ..] => Some((read - shortest).max(0.0)),
                _ => None,
            },
        }
    }
}

/// The sorted durations of a request that is repeated until the end; none after a failure.
async fn times(end: Instant, request: impl AsyncFn() -> Result<()>) -> Vec<f64> {
    let mut times = Vec::new();
    while Instant::now() < end {
        let start = Instant::now();
        if request().await.is_err() {
            return Vec::new();
        }
        times.push(start.elapsed().as_secs_f64());
        let pause = Duration::from_millis(fastrand::u64(..MAX_PAUSE_MS));
        tokio::time::sleep_until(end.min(Instant::now() + pause).into()).await;
    }
    times.sort_by(f64::total_cmp);
    times
}
