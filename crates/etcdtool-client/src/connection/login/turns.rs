//! Allows one login at a time at each endpoint, because each login costs the member a bcrypt.
//!
//! Behind a balancer, the login in flight can be at a member that is frozen or cut off. So a
//! connection that has waited for a second, and has reached another member, waits only for the
//! logins at that member.

use std::collections::HashMap;
use std::sync::{Arc, Mutex as Lock, MutexGuard, PoisonError, Weak};

use tokio::sync::{Mutex, OwnedMutexGuard};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::TIMEOUT;
use super::login_calls::read_header;
use crate::connection::session::Session;

/// An endpoint, and the member's ID for the logins that have passed the endpoint's own queue.
type Target = (String, Option<u64>);

#[derive(Default)]
pub(super) struct Turns(Lock<HashMap<Target, Arc<Queue>>>);

#[derive(Default)]
struct Queue {
    lock: Arc<Mutex<()>>,
    /// The session of the login in flight.
    holder: Lock<Weak<Session>>,
}

/// The permission to log in, until it is dropped.
pub(super) struct Turn {
    _guard: OwnedMutexGuard<()>,
    _session: Arc<Session>,
}

impl Turns {
    /// Waits until the session may log in.
    pub(super) async fn take(&self, session: &Session) -> Turn {
        let queue = self.queue(session, None);
        let member = tokio::select! {
            biased;
            turn = queue.take(session) => return turn,
            member = Box::pin(queue.other_member(session)) => member,
        };
        self.queue(session, Some(member)).take(session).await
    }

    fn queue(&self, session: &Session, member: Option<u64>) -> Arc<Queue> {
        let mut queues = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(queues.entry((session.endpoint().to_owned(), member)).or_default())
    }
}

impl Queue {
    async fn take(&self, session: &Session) -> Turn {
        let guard = Arc::clone(&self.lock).lock_owned().await;
        let session = Arc::new(session.clone());
        *self.holder() = Arc::downgrade(&session);
        Turn { _guard: guard, _session: session }
    }

    /// Returns the ID of the session's member, once the login in flight turns out to be at another
    /// member, or at one that does not respond. Each login is checked once.
    async fn other_member(&self, session: &Session) -> u64 {
        let earliest = Instant::now() + TIMEOUT;
        let mut checked = Weak::new();
        loop {
            sleep(TIMEOUT / 2).await;
            let current = self.holder().clone();
            let holder = match current.upgrade() {
                Some(holder) if !current.ptr_eq(&checked) => holder,
                _ => continue,
            };
            checked = current;

            let start = Instant::now();
            let own = read_header(session).await.member_id;
            // A busy member is slow on both sessions, so the limit grows with the first response.
            let limit = TIMEOUT / 2 + start.elapsed() * 4;
            let other = timeout(limit, read_header(&holder)).await;
            if !other.is_ok_and(|header| header.member_id == own) {
                sleep_until(earliest).await;
                return own;
            }
        }
    }

    fn holder(&self) -> MutexGuard<'_, Weak<Session>> {
        self.holder.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
