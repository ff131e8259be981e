//! Locks and elections with the algorithm of etcd's own clients, so that all clients can compete
//! for a name.
//!
//! A contender holds a lease and puts the key `NAME/LEASE` on it. The keys below a name are a queue
//! in the order of their creation: the first one is the holder, and each of the others waits until
//! the key before its own is deleted.
//!
//! etcd's own Lock and Campaign calls are not used: a broken call loses its place in the queue, and
//! after a lost response the name is held until the lease expires.

mod election;
mod observer;
mod queue;
mod session;

pub use election::{leader, proclaim};
pub use observer::Observer;
pub use queue::{QueueEntry, join, lease_of_key};
pub use session::{DEFAULT_TTL, Session};
