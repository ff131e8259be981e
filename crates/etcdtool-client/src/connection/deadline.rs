//! The time limit of a command or of one of its steps. Only `call/slow_call.rs` extends one.

use std::time::Duration;

use tokio::time::Instant;

#[derive(Clone, Copy, Debug)]
pub struct Deadline {
    /// `None` for streams and other work without a limit.
    end: Option<Instant>,
    /// The total time allowed, for messages.
    allowed: Duration,
    /// Whether a call may continue past the deadline while its member makes progress.
    is_soft: bool,
}

impl Deadline {
    pub fn after(allowed: Duration) -> Self {
        Self { end: Instant::now().checked_add(allowed), allowed, is_soft: false }
    }

    pub fn never() -> Self {
        Self { end: None, allowed: Duration::MAX, is_soft: false }
    }

    /// A deadline that is extended, up to a limit, while the member makes progress on a call.
    pub fn soft(allowed: Duration) -> Self {
        Self { is_soft: true, ..Self::after(allowed) }
    }

    /// Restarts an expired soft deadline for the next call. Any other deadline is returned
    /// unchanged.
    pub fn renewed(self) -> Self {
        if self.is_soft && self.left().is_some_and(|left| left.is_zero()) {
            Self::soft(self.allowed)
        } else {
            self
        }
    }

    pub fn is_soft(&self) -> bool {
        self.is_soft
    }

    pub fn or(self, allowed: Duration) -> Self {
        match self.end {
            Some(_) => self,
            None => Self::after(allowed),
        }
    }

    pub fn capped(self, allowed: Duration) -> Self {
        match self.left() {
            Some(left) if left <= allowed => self,
            _ => Self::after(allowed),
        }
    }

    pub(crate) fn restarted_at(self, moment: Instant) -> Self {
        let restarted = |end: Instant| Some(end.max(moment.checked_add(self.allowed)?));
        Self { end: self.end.and_then(restarted), ..self }
    }

    pub fn allowed(&self) -> Duration {
        self.allowed
    }

    pub fn end(&self) -> Option<Instant> {
        self.end
    }

    /// The remaining time; `None` without a limit.
    pub fn left(&self) -> Option<Duration> {
        let end = self.end?;
        Some(end.saturating_duration_since(Instant::now()))
    }

    /// Waits until the time is up.
    pub async fn over(&self) {
        match self.end {
            Some(end) => tokio::time::sleep_until(end).await,
            None => std::future::pending().await,
        }
    }

    /// Waits for `work`; `None` if the time is up before.
    pub async fn limit<F: Future>(&self, work: F) -> Option<F::Output> {
        match self.end {
            Some(end) => tokio::time::timeout_at(end, work).await.ok(),
            None => Some(work.await),
        }
    }
}
