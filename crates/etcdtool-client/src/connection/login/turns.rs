//! Allows one login at a time at each endpoint, because each login costs the member a bcrypt.
//!
//! The login in flight may never end. So after a second, a waiting connection passes a login whose
//! connection is silent. If a balancer has led it to another member, it waits only for the logins
//! at that member.

use std::collections::HashMap;
use std::sync::{Arc, Mutex as Lock, MutexGuard, PoisonError, Weak};

use tokio::sync::{Mutex, OwnedMutexGuard};
use tokio::time::{Instant, sleep, timeout};

use super::login_calls::{PATIENCE, read_header, time_to_respond};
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

/// Why a connection need not wait for the login in flight.
enum Bypass {
    Silent,
    /// The waiting connection has reached this other member.
    OtherMember(u64),
}

impl Turns {
    /// Waits until the session may log in.
    pub(super) async fn take(&self, session: &Session) -> Turn {
        let mut member = None;
        loop {
            let queue = self.queue(session, member);
            let bypass = tokio::select! {
                biased;
                turn = queue.take(session) => return turn,
                bypass = Box::pin(queue.bypass(session, member.is_none())) => bypass,
            };
            match bypass {
                Bypass::Silent => self.queues().retain(|_, other| !Arc::ptr_eq(other, &queue)),
                Bypass::OtherMember(id) => member = Some(id),
            }
        }
    }

    fn queues(&self) -> MutexGuard<'_, HashMap<Target, Arc<Queue>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn queue(&self, session: &Session, member: Option<u64>) -> Arc<Queue> {
        Arc::clone(self.queues().entry((session.endpoint().to_owned(), member)).or_default())
    }
}

impl Queue {
    async fn take(&self, session: &Session) -> Turn {
        let guard = Arc::clone(&self.lock).lock_owned().await;
        let session = Arc::new(session.clone());
        *self.holder() = Arc::downgrade(&session);
        Turn { _guard: guard, _session: session }
    }

    /// Waits for a reason to pass the login in flight. Each login is checked once.
    async fn bypass(&self, session: &Session, compares_members: bool) -> Bypass {
        let mut checked = Weak::new();
        loop {
            sleep(PATIENCE).await;
            let current = self.holder().clone();
            let holder = match current.upgrade() {
                Some(holder) if !current.ptr_eq(&checked) => holder,
                _ => continue,
            };
            checked = current;

            let start = Instant::now();
            let own = read_header(session).await.member_id;
            match timeout(time_to_respond(start.elapsed()), read_header(&holder)).await {
                Err(_) => return Bypass::Silent,
                Ok(other) if compares_members && other.member_id != own => {
                    sleep(PATIENCE).await;
                    return Bypass::OtherMember(own);
                }
                Ok(_) => {}
            }
        }
    }

    fn holder(&self) -> MutexGuard<'_, Weak<Session>> {
        self.holder.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
