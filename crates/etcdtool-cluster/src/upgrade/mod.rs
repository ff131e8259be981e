//! Upgrades to the next minor version: what prevents one, and its steps.

mod flags;
mod gates;
mod processes;
mod settings;
mod steps;
mod v2_data;

pub use flags::removed_flags;
pub use gates::{Upgrade, gates};
pub use processes::{LocalMember, local_members};
pub use settings::EtcdSettings;
pub use steps::{RollingUpgradeStep, steps};
pub use v2_data::v2_data;
