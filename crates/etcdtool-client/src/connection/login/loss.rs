//! Detects that a login in flight may be lost.
//!
//! A member passes a checked login on to the leader, so the login is lost if the leader fails. Time
//! alone does not show that: a slow member is usually busy, and each copy would cost it another
//! bcrypt.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::login_calls::read_header;
use crate::base::error::ServerError;
use crate::connection::session::Session;

/// The pause before each probe. Most logins are answered before the first one, and an election
/// after a failure takes longer.
const INTERVAL: Duration = Duration::from_millis(400);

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

    /// Waits for the next election, or until a request turns out to have reached a frozen member.
    pub(super) async fn next_loss(&mut self) {
        loop {
            sleep(INTERVAL).await;
            let term = tokio::select! {
                biased;
                header = read_header(self.session) => header.raft_term,
                () = overtake(self.session) => return,
            };

            // etcd's gRPC proxy reports no term.
            let had_election = match term {
                0 => read_meets_election(self.session).await,
                _ => self.is_new_term(term),
            };
            if had_election {
                return;
            }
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

/// Whether a linearizable read fails in an election, or waits for one. etcd reports a changed
/// leader only to its oldest reads, so the error alone is missed if there are other readers.
async fn read_meets_election(session: &Session) -> bool {
    let start = Instant::now();
    if let Err(error) = session.read_health_key(None, false).await
        && (error.is(ServerError::LeaderChanged) || error.is(ServerError::NoLeader))
    {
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
