//! The commands for maintenance.

mod alarm;
pub(crate) mod backup;
mod bench;
mod check;
mod defrag;
pub(crate) mod diagnose;
mod endpoint;
pub(crate) mod health;
pub(crate) mod ping;
pub(crate) mod snapshot;
mod space;
mod top;
