//! When the next request of a load may start.

use std::cell::Cell;
use std::time::Duration;

use tokio::time::{self, Instant};

/// How late a request may start and still count as on time, because timers are not exact.
const SLACK: Duration = Duration::from_millis(10);

/// The size of a load.
#[derive(Clone, Copy, Debug)]
pub struct LoadPlan {
    /// Maximum number of concurrent requests.
    pub clients: usize,
    /// Requests per second; without a limit if `None`.
    pub rate: Option<u32>,
    pub until: Until,
    /// What to do with late requests when a rate is set. If true, they are still sent, and their
    /// latency counts from when they were due, so a hung cluster is measured as slow. If false,
    /// requests without a free client are skipped.
    pub catches_up: bool,
}

/// The end of a load.
#[derive(Clone, Copy, Debug)]
pub enum Until {
    Elapsed(Duration),
    Requests(u64),
}

impl LoadPlan {
    /// The number of requests, if it is known in advance.
    pub fn requests(&self) -> Option<u64> {
        match self.until {
            Until::Requests(requests) => Some(requests),
            Until::Elapsed(time) => Some((f64::from(self.rate?) * time.as_secs_f64()) as u64),
        }
    }
}

/// A load in progress.
#[derive(Debug)]
pub struct Schedule {
    plan: LoadPlan,
    interval: Option<Duration>,
    next: Cell<Instant>,
    end: Option<Instant>,
    started: Cell<u64>,
    is_stopped: Cell<bool>,
}

impl Schedule {
    pub(super) fn new(plan: LoadPlan) -> Self {
        let now = Instant::now();
        Self {
            plan,
            interval: plan.rate.map(|rate| Duration::from_secs(1) / rate.max(1)),
            next: Cell::new(now),
            end: match plan.until {
                Until::Elapsed(time) => now.checked_add(time),
                Until::Requests(_) => None,
            },
            started: Cell::new(0),
            is_stopped: Cell::new(false),
        }
    }

    /// Whether requests in flight should come to an end.
    pub fn is_over(&self) -> bool {
        self.is_stopped.get() || self.end.is_some_and(|end| Instant::now() >= end)
    }

    /// Waits until the next request may start, and returns when it was due; `None` at the end of
    /// the load.
    pub(super) async fn next(&self) -> Option<Instant> {
        let mut due = None;
        if let Some(interval) = self.interval {
            let mut start = self.next.get();
            if !self.plan.catches_up
                && let Some(earliest) = Instant::now().checked_sub(SLACK)
            {
                start = start.max(earliest);
            }
            self.next.set(start + interval);
            time::sleep_until(start).await;
            due = self.plan.catches_up.then_some(start);
        }
        let is_enough =
            matches!(self.plan.until, Until::Requests(all) if self.started.get() >= all);
        if self.is_over() || is_enough {
            return None;
        }
        self.started.set(self.started.get() + 1);
        Some(due.unwrap_or_else(Instant::now))
    }

    /// Waits until the load has been over for `time`; for ever if it has no time limit.
    pub(super) async fn over_for(&self, time: Duration) {
        match self.end.and_then(|end| end.checked_add(time)) {
            Some(end) => time::sleep_until(end).await,
            None => std::future::pending().await,
        }
    }

    pub(super) fn stop(&self) {
        self.is_stopped.set(true);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Starts 20 requests at 100 per second; all clients are busy during the first 100 ms. Returns
    /// the time that the start took, and the longest delay of a request.
    async fn after_a_pause(catches_up: bool) -> (Duration, Duration) {
        let started = Instant::now();
        let schedule = Schedule::new(LoadPlan {
            clients: 1,
            rate: Some(100),
            until: Until::Requests(20),
            catches_up,
        });
        time::sleep(Duration::from_millis(100)).await;
        let mut longest = Duration::ZERO;
        while let Some(due) = schedule.next().await {
            longest = longest.max(due.elapsed());
        }
        (started.elapsed(), longest)
    }

    #[tokio::test]
    async fn late_requests_are_left_out_or_count_from_when_they_were_due() {
        let (left_out, caught_up) = tokio::join!(after_a_pause(false), after_a_pause(true));
        assert!(left_out.0 >= Duration::from_millis(270), "{left_out:?}");
        assert!(caught_up.1 >= Duration::from_millis(99), "{caught_up:?}");
        assert!(caught_up.0 < left_out.0, "{caught_up:?} {left_out:?}");
    }
}
