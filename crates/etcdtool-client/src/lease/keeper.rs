//! Keeps a lease alive in the background, through any member that responds.

use std::time::Duration;

use etcd_client::proto::{PbLeaseGrantResponse, PbLeaseKeepAliveResponse};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{self, Instant};

use super::hex_id;
use super::renewals::{Renewals, renew, require_full_ttl, too_late};
use crate::base::error::Kind;
use crate::{Connection, Error, Result};

/// Maximum response time before another member is tried; less for a short TTL.
const TIMEOUT: Duration = Duration::from_secs(5);
/// Interval between two attempts to renew; less for a short TTL.
const PAUSE: Duration = Duration::from_millis(500);
/// While a member refuses a renewal, the pause between retries is at most the TTL divided by this.
/// A longer one could lose a lease that had time left when the quorum returned.
const RETRIES_PER_TTL: u32 = 50;

/// Keeps a lease alive until the keeper is dropped or the lease is lost.
///
/// The lease is renewed after each third of its TTL. If the stream breaks or its member does not
/// respond, other members are tried until one TTL after the last successful renewal was sent. Until
/// then the lease cannot have expired.
pub struct Keeper {
    id: i64,
    state: watch::Receiver<State>,
    task: JoinHandle<()>,
}

#[derive(Clone, Debug)]
enum State {
    Kept(PbLeaseKeepAliveResponse),
    /// The lease has expired or was revoked, or could not be renewed in time.
    Lost(Error),
}

impl Keeper {
    /// Keeps a new lease that was requested at `requested_at`. The connection should have no
    /// deadline.
    pub fn granted(
        connection: Connection,
        granted: PbLeaseGrantResponse,
        requested_at: Instant,
    ) -> Self {
        let as_renewed =
            PbLeaseKeepAliveResponse { header: granted.header, id: granted.id, ttl: granted.ttl };
        Self::start(connection, as_renewed, requested_at)
    }

    /// Renews and keeps an existing lease; [`Kind::NotFound`] if there is none. The connection
    /// should have no deadline.
    pub async fn keep(connection: Connection, id: i64) -> Result<Self> {
        let requested_at = Instant::now();
        let renewed = renew(&connection, id, super::StreamEnd::InBackground).await?;
        Ok(Self::start(connection, renewed, requested_at))
    }

    /// Starts the background task. `requested_at` is when the request that returned `renewed` was
    /// sent.
    fn start(
        connection: Connection,
        renewed: PbLeaseKeepAliveResponse,
        requested_at: Instant,
    ) -> Self {
        let id = renewed.id;
        let granted_ttl = renewed.ttl;
        let clock = Clock::new(requested_at, ttl(&renewed));
        let (sender, mut state) = watch::channel(State::Kept(renewed));
        // Mark the initial state as new, so that `next` also returns the first renewal.
        state.mark_changed();
        let task = Task { id, granted_ttl, clock, sender, connection };
        Self { id, state, task: tokio::spawn(task.run()) }
    }

    /// The latest renewal since the last call, or the reason why the lease is lost.
    pub async fn next(&mut self) -> Result<PbLeaseKeepAliveResponse> {
        if self.state.changed().await.is_err() {
            return Err(self.lost().await);
        }
        match self.state.borrow_and_update().clone() {
            State::Kept(renewed) => Ok(renewed),
            State::Lost(error) => Err(error),
        }
    }

    /// Waits until the lease is lost: [`Kind::NotFound`] if it has expired or was revoked,
    /// [`Kind::Unreachable`] if no member renewed it in time.
    pub async fn lost(&self) -> Error {
        let mut state = self.state.clone();
        let lost = state.wait_for(|state| matches!(state, State::Lost(_))).await;
        match lost.as_deref() {
            Ok(State::Lost(error)) => error.clone(),
            _ => Error::failed(format!("no client is renewing the lease {}", hex_id(self.id))),
        }
    }
}

impl Drop for Keeper {
    fn drop(&mut self) {
        self.task.abort();
    }
}

fn ttl(renewed: &PbLeaseKeepAliveResponse) -> Duration {
    Duration::from_secs(u64::try_from(renewed.ttl).unwrap_or(0))
}

/// When to renew a lease, and until when it certainly exists.
#[derive(Clone, Copy, Debug)]
struct Clock {
    ttl: Duration,
    due: Instant,
    end: Instant,
}

impl Clock {
    fn new(requested_at: Instant, ttl: Duration) -> Self {
        // Count from the request, which is safe because the server starts counting later. A TTL
        // that overflows never expires.
        let after = |time| requested_at.checked_add(time).unwrap_or_else(far);
        Self { ttl, due: after(ttl / 3), end: after(ttl) }
    }

    fn timeout(&self) -> Duration {
        let left = self.end.saturating_duration_since(Instant::now());
        TIMEOUT.min(self.ttl / 3).min(left)
    }

    fn pause(&self) -> Duration {
        PAUSE.min(self.ttl / 12)
    }
}

fn far() -> Instant {
    Instant::now() + Duration::from_hours(100 * 365 * 24)
}

struct Task {
    id: i64,
    granted_ttl: i64,
    connection: Connection,
    clock: Clock,
    sender: watch::Sender<State>,
}

impl Task {
    async fn run(mut self) {
        let lost = self.keep().await;
        self.sender.send_replace(State::Lost(lost));
    }

    async fn keep(&mut self) -> Error {
        let mut connection = self.connection.clone();
        loop {
            let Err(problem) = self.keep_through(&connection).await;
            if problem.kind() == Kind::NotFound {
                return problem;
            }
            let pause = self.clock.pause();
            if Instant::now() + pause >= self.clock.end {
                time::sleep_until(self.clock.end).await;
                return self.out_of_time(&problem);
            }
            connection.report_refused_credentials(&problem);
            time::sleep(pause).await;
            let failed = connection.endpoint();
            connection = self.connection.elsewhere(failed.as_deref());
            self.clock.due = Instant::now();
        }
    }

    async fn keep_through(&mut self, connection: &Connection) -> Result<!> {
        time::sleep_until(self.clock.due).await;
        let requested_at = Instant::now();
        let urgent = connection.pausing_at_most(self.clock.ttl / RETRIES_PER_TTL);
        let opened = self.in_time(Renewals::open(&urgent, self.id)).await?;
        let (mut renewals, renewed) = opened;
        self.renewed(connection, renewed, requested_at)?;
        loop {
            tokio::select! {
                () = time::sleep_until(self.clock.due) => {}
                problem = renewals.broken() => return Err(problem),
            }
            let requested_at = Instant::now();
            let renewed = self.in_time(renewals.renew()).await?;
            self.renewed(connection, renewed, requested_at)?;
        }
    }

    async fn in_time<T>(&self, answer: impl Future<Output = Result<T>>) -> Result<T> {
        let allowed = self.clock.timeout();
        let answer = time::timeout(allowed, answer).await;
        answer.unwrap_or_else(|_| Err(too_late(&self.connection, self.id, allowed)))
    }

    fn renewed(
        &mut self,
        connection: &Connection,
        renewed: PbLeaseKeepAliveResponse,
        requested_at: Instant,
    ) -> Result<()> {
        require_full_ttl(connection, &renewed, self.granted_ttl)?;
        self.clock = Clock::new(requested_at, ttl(&renewed));
        self.sender.send_replace(State::Kept(renewed));
        Ok(())
    }

    fn out_of_time(&self, problem: &Error) -> Error {
        let message = format!(
            "the lease {} could not be renewed within its {} seconds: it has probably expired",
            hex_id(self.id),
            self.clock.ttl.as_secs(),
        );
        Error::new(Kind::Unreachable, message).because(problem)
    }
}
