//! Continues a cluster that has lost its majority from the files of one member.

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
pub use steps::{Directories, Site, Step};
pub use survivor::{Survivor, are_quorum, best};
