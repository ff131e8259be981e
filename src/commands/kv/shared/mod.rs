//! Code shared by the key commands.

pub mod condition;
pub(super) mod expiry;
pub mod fence;
pub mod file_options;
pub mod kubernetes;
pub mod levels;
pub mod missing;
pub mod readable;
pub mod reading;
pub mod rows;
pub mod show;
pub mod stoppable;
pub mod undo;
