//! Finds out which member is damaged while the alarm CORRUPT is raised.
//!
//! The alarm proves only that members differ. etcd's periodic check compares each follower with the
//! leader, so it names a healthy follower if the leader is damaged. `hashing.rs` asks the voters
//! for their hashes, and `rule.rs` decides.

mod hashing;
mod rule;
#[cfg(test)]
mod tests;

pub use self::hashing::{examine, hash_voters};
pub use self::rule::{Corruption, Hash, Standing, Voter, compare_members};
