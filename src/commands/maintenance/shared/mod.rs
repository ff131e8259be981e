//! What several commands for maintenance use.

pub mod files;
pub mod load;
pub mod members;
pub mod names;
