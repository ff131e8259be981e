//! Commands for the members and the version of the cluster.

pub mod downgrade;
pub mod member;
pub mod move_leader;
pub(crate) mod shared;
pub mod upgrade;
