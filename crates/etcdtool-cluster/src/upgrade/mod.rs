//! Upgrades to the next minor version: what prevents one, and its steps.

mod flags;
mod gates;
mod processes;
mod steps;
mod v2_data;

pub use flags::{incompatible_flags, serves_v2_api};
pub use gates::{Upgrade, gates};
pub use processes::{LocalMember, local_members};
pub use steps::{RollingUpgradeStep, steps};
pub use v2_data::v2_data;
