//! Allows one login at a time at each endpoint, because each login costs the member a bcrypt.
//!
//! A login keeps its turn even if its member answers nothing for seconds. A saturated member looks
//! like that, and more logins would only slow it down further.

use std::collections::HashMap;
use std::sync::{Arc, Mutex as Lock, MutexGuard, PoisonError, Weak};

use tokio::sync::{Mutex, OwnedMutexGuard};

use crate::connection::session::Session;

/// The queue of each endpoint.
#[derive(Default)]
pub(super) struct Turns(Lock<HashMap<String, Queue>>);

#[derive(Default)]
struct Queue {
    lock: Arc<Mutex<()>>,
    /// The sessions that wait for their turn, newest last.
    waiting: Vec<Weak<Session>>,
}

/// The permission to log in, until it is dropped.
pub(super) type Turn = OwnedMutexGuard<()>;

impl Turns {
    /// Waits until the session may log in.
    pub(super) async fn take(&self, session: &Session) -> Turn {
        // The session counts as waiting until this reference is dropped.
        let waiting = Arc::new(session.clone());
        let lock = {
            let mut queues = self.queues();
            let queue = queues.entry(session.endpoint().to_owned()).or_default();
            queue.waiting.retain(|other| other.strong_count() > 0);
            queue.waiting.push(Arc::downgrade(&waiting));
            Arc::clone(&queue.lock)
        };
        lock.lock_owned().await
    }

    /// The newest session that waits for its turn at this endpoint.
    pub(super) fn newest_waiting(&self, endpoint: &str) -> Option<Session> {
        let waiting = self.queues().get(endpoint)?.waiting.iter().rev().find_map(Weak::upgrade)?;
        Some(Session::clone(&waiting))
    }

    fn queues(&self) -> MutexGuard<'_, HashMap<String, Queue>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
