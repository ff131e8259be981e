//! Continues a cluster that has lost its majority from the files of one member.

mod files;
mod old_cluster;
mod steps;
mod survivor;
#[cfg(test)]
mod tests;

pub use files::SurvivorFiles;
pub use old_cluster::{Sighting, look_for_members};
pub use steps::{Directories, Step, steps};
pub use survivor::{Survivor, are_quorum, best};
