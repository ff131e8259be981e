//! Rebuilds a cluster that has lost its majority, using one member's files.

mod files;
mod machine;
mod old_cluster;
mod steps;
mod survivor;
#[cfg(test)]
mod tests;

pub use files::SurvivorFiles;
pub use machine::{Owner, settings_file};
pub use old_cluster::{Sighting, look_for_members};
pub use steps::{Directories, RecoveryStep, Site};
pub use survivor::{Survivor, are_quorum, best, corruption};
