//! Detects that a login in flight may be lost.
//!
//! A member passes a checked login on to the leader, so the login is lost if the leader fails or
//! the link to it breaks. Time alone does not show that: a slow member is usually busy, and each
//! copy would cost it another bcrypt.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::login_calls::read_header;
use crate::base::error::ServerError;
use crate::connection::session::Session;

/// The pause between two probes.
const INTERVAL: Duration = Duration::from_millis(450);

/// A request was held up, and not just slowed by load, if it takes longer than `HELD_UP`, and
/// `HELD_UP_FACTOR` times as long as the next one.
const HELD_UP: Duration = Duration::from_millis(300);
const HELD_UP_FACTOR: u32 = 20;

pub(super) struct LossDetector<'a> {
    session: &'a Session,
    /// The highest raft term so far.
    term: Option<u64>,
}

impl<'a> LossDetector<'a> {
    pub(super) fn new(session: &'a Session) -> Self {
        Self { session, term: None }
    }

    /// Waits for the next sign of a loss.
    pub(super) async fn next_loss(&mut self) {
        let session = self.session;
        tokio::select! {
            () = self.next_election() => {}
            () = next_interruption(session) => {}
        }
    }

    /// Waits for a new term, or until a request turns out to have reached a frozen member. The
    /// first probe goes with the login, because an election can end at any time after that.
    async fn next_election(&mut self) {
        loop {
            let term = tokio::select! {
                biased;
                header = read_header(self.session) => header.raft_term,
                () = overtake(self.session) => return,
            };
            if self.is_new_term(term) {
                return;
            }
            sleep(INTERVAL).await;
        }
    }

    fn is_new_term(&mut self, term: u64) -> bool {
        let is_new = self.term.is_some_and(|known| term > known);
        self.term = self.term.max(Some(term));
        is_new
    }
}

/// Returns well after a second probe was answered. If the first one is still waiting then, a
/// balancer picks a member for each request, and one of its members is frozen.
async fn overtake(session: &Session) {
    sleep(INTERVAL / 2).await;
    let start = Instant::now();
    read_header(session).await;
    sleep(HELD_UP.max(start.elapsed() * HELD_UP_FACTOR)).await;
}

/// Waits until a linearizable read fails in an election, or has been held up. That also works
/// through etcd's gRPC proxy, which reports no term, and if a link breaks without an election.
async fn next_interruption(session: &Session) {
    sleep(INTERVAL).await;
    while !is_read_interrupted(session).await {
        sleep(INTERVAL).await;
    }
    // Wait, because a login that was only held up is answered now.
    sleep(INTERVAL).await;
}

/// etcd reports a changed leader only to its oldest reads, so the error alone is missed if there
/// are other readers.
async fn is_read_interrupted(session: &Session) -> bool {
    let start = Instant::now();
    let read = session.read_health_key(None, false).await;
    if read.is_err_and(|error| error.is(ServerError::LeaderChanged)) {
        return true;
    }
    let took = start.elapsed();
    if took <= HELD_UP {
        return false;
    }

    let start = Instant::now();
    let _ = session.read_health_key(None, false).await;
    took > start.elapsed() * HELD_UP_FACTOR
}
