//! Commands that query and maintain members.

pub mod alarm;
pub mod backup;
pub mod bench;
pub mod check;
pub mod defrag;
pub mod diagnose;
pub mod endpoint;
pub mod hashkv;
pub mod health;
pub mod migrate;
pub mod ping;
pub mod shared;
pub mod snapshot;
pub mod space;
pub mod top;
